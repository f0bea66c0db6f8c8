"""Who can be nominated, who stands, and whom the by-law bars."""

from collections.abc import Iterable

from sqlalchemy import exists, select

from govern.database import fetch
from govern.database.alphabet import alphabetical
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.leaving import list_acting
from govern.people.accounts.rules.leaving import Duty
from govern.people.bodies.rules import SOON
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.queries.roll import members_on
from govern.voting.elections.models import Contest, ContestOption, Seating
from govern.voting.elections.queries.contests import ContestDetail
from govern.voting.elections.rules.contests import Standing
from govern.voting.votes.holdings import list_running_votes
from govern.voting.votes.models import Vote


def get_nomination(option_id: int) -> ContestOption:
    """Return the option, or raise NotFoundError."""
    return fetch(ContestOption, option_id)


def list_nominations_of(user_id: int) -> list[ContestOption]:
    return list(db.session.scalars(select(ContestOption).where(ContestOption.user_id == user_id)))


def list_nominable() -> dict[int, str]:
    """Return the name of everybody who can be nominated by user id, in alphabetical order."""
    return dict(db.session.execute(select(User.id, User.name).order_by(alphabetical(User.name), User.id)).all())


def _name_with_reason(name: str, reason: str) -> Message:
    return Message("%(name)s: %(reason)s", "", {"name": name, "reason": reason})


def list_barred(options: Iterable[ContestOption], profile: RuleProfile) -> dict[int, str]:
    """Return, by option id, why a candidate could not stand today.

    Some by-laws let only persons stand whose members may all vote themselves. Under any other the result is empty, and
    a person who acts for no member is never barred.
    """
    option_ids = {option.user_id: option.id for option in options if option.user_id is not None}
    if not option_ids or not terms_of(profile).voters_stand:
        return {}
    today = today_here()
    roll = {line.member_id: line for line in members_on(today, by_weight=False)}
    acting = list_acting(option_ids, today)
    # A member that has left bars only those who act for no remaining one.
    with_current_member = {user_id for user_id, _member_id, _name, has_left in acting if not has_left}
    reasons: dict[int, str] = {}
    for user_id, member_id, name, has_left in acting:
        line = roll.get(member_id)
        if has_left and user_id not in with_current_member:
            reasons.setdefault(option_ids[user_id], _name_with_reason(name, _("The member has left the cluster.")))
        elif line is not None and line.reason:
            reasons.setdefault(option_ids[user_id], _name_with_reason(line.label, line.reason))
    return reasons


def is_same_person(one: ContestOption, other: ContestOption) -> bool:
    """Compare candidates of two elections: by account or, where one was entered without it, by name."""
    if one.user_id is not None and other.user_id is not None:
        return one.user_id == other.user_id
    return caseless(one.label) == caseless(other.label)


def list_just_elected(detail: ContestDetail) -> dict[int, str]:
    """Return, by option id, the candidates for an ordinary seat who have just won another seat of the body, in words.

    They may still stand for an office, since officers are often chosen from among those just elected.
    """
    contest = detail.contest
    if contest.body_id is None or detail.office_id is not None:
        return {}
    statement = (
        select(ContestOption)
        .join(Seating, Seating.option_id == ContestOption.id)
        .join(Contest, Contest.vote_id == ContestOption.vote_id)
        .join(Vote, Vote.id == Contest.vote_id)
        .outerjoin(Appointment, Appointment.id == Seating.appointment_id)
        .where(
            Contest.body_id == contest.body_id,
            Vote.id != contest.vote_id,
            Vote.declared_at > clock.now() - SOON,
            Appointment.ended_at.is_(None),
        )
    )
    winners = db.session.scalars(statement).all()
    reasons: dict[int, str] = {}
    for option in detail.options:
        if option.standing is not Standing.DECLINED and any(is_same_person(option, winner) for winner in winners):
            reasons[option.id] = _("%(name)s has just been elected to another seat on this body.", name=option.label)
    return reasons


def list_candidacies(user_id: int) -> list[Duty]:
    """Return a duty for each election in which the person stands."""
    stands = exists().where(
        ContestOption.vote_id == Vote.id,
        ContestOption.user_id == user_id,
        ContestOption.standing.in_((Standing.NOMINATED, Standing.ACCEPTED)),
    )
    votes = list_running_votes("candidate", stands)
    return [Duty(_("Is a candidate in the election “%(title)s”.", title=vote.title)) for vote in votes]
