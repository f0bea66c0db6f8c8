"""Elections that were held outside Govern and are written under an item: whom they seat, and whether they can."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from typing import NamedTuple

from sqlalchemy import or_, select

from govern.database import start_of_day_here
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.meetings.models import AgendaItem, ItemDecision, Meeting, MinutedSeat, SettledElection
from govern.meetings.queries.votes import select_votes
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import is_registered, lost_by, stands_on
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.models import Contest, ContestOffice, ContestOption
from govern.voting.elections.queries.slates import check_slate, list_giving_way
from govern.voting.elections.rules.contests import OptionKind, Standing
from govern.voting.elections.rules.slates import Elected
from govern.voting.votes.models import Vote
from govern.voting.votes.rules.minuted import Shortfall, StatedOutcome, StatedResult

NOBODY_CHOSEN = _("Enter who was elected for at least one seat.")
NOBODY_UNELECTED = _(
    "Nobody can confirm their own election, and none of the other voters who attended can sign in. Go to People "
    "and invite one of them as their member's voting representative or deputy, using the name shown on the "
    "attendance list."
)


class PreparedElection(NamedTuple):
    """``body_id`` is None where it names no body to fill, and ``office_id`` where it names no single seat."""

    vote: Vote
    body_id: int | None
    office_id: int | None
    seats: int


def list_minuted_seats(decided_ids: Collection[int]) -> dict[int, list[MinutedSeat]]:
    """Return whom each of these written elections elects, by its id."""
    found: dict[int, list[MinutedSeat]] = defaultdict(list)
    if decided_ids:
        statement = select(MinutedSeat).where(MinutedSeat.decided_id.in_(decided_ids)).order_by(MinutedSeat.id)
        for row in db.session.scalars(statement):
            found[row.decided_id].append(row)
    return found


def list_seats_of(decided: ItemDecision) -> list[MinutedSeat]:
    return list_minuted_seats([decided.id])[decided.id]


def slate_of(rows: Sequence[MinutedSeat]) -> list[Elected]:
    return [Elected(row.user_id, row.seat_id, row.first_day, row.last_day, row.seat.body.stays) for row in rows]


def further_words_of(decided: ItemDecision, rows: Sequence[MinutedSeat]) -> str:
    """Return what its writer has added to the text, which begins with one paragraph for each seat."""
    return "\n\n".join(decided.text.split("\n\n")[len(rows) :])


class Handover(NamedTuple):
    """What confirming an election changes. ``outgoing``: the names of those who leave the body.

    ``met_since``: its meetings within the new term whose minutes are open. Their quorum goes by the seats then held.
    """

    outgoing: list[str]
    met_since: Sequence[Meeting]


def describe_handover(decided: ItemDecision) -> Handover:
    rows = list_seats_of(decided)
    if not rows:
        return Handover([], [])
    elected_ids = {row.user_id for row in rows}
    outgoing = [held.user.name for held in list_giving_way(slate_of(rows)) if held.user_id not in elected_ids]
    meetings = select(Meeting).where(
        Meeting.body_id == rows[0].seat.body_id,
        Meeting.starts_at > decided.item.meeting.starts_at,
        Meeting.starts_at.between(start_of_day_here(rows[0].first_day), clock.now()),
        Meeting.cancelled_at.is_(None),
        Meeting.approved_at.is_(None),
    )
    return Handover(list(dict.fromkeys(outgoing)), db.session.scalars(meetings.order_by(Meeting.starts_at)).all())


def check_seating(rows: Sequence[MinutedSeat], result: StatedResult, terms: Terms) -> None:
    """Refuse a written election that can seat nobody."""
    if not rows:
        raise RuleBrokenError(NOBODY_CHOSEN)
    if Shortfall.QUORUM_UNKNOWN in result.shortfalls:
        raise RuleBrokenError(_("The secretariat must first record which voters attended."))
    if Shortfall.QUORUM in result.shortfalls:
        raise RuleBrokenError(
            _("Nobody can be elected without a quorum. Correct the attendance list, or delete the election.")
        )
    if result.advisory:
        raise RuleBrokenError(_("Under its voting rule, this election is advisory and does not fill any seats."))
    check_majority(result, terms)
    for row in rows:
        if row.user.email.endswith(".invalid"):
            raise RuleBrokenError(_("Enter the email address of %(name)s, who has no account yet.", name=row.user.name))
    check_slate(rows[0].seat.body_id, slate_of(rows))


def check_majority(result: StatedResult, terms: Terms) -> None:
    """Refuse the figures of an election if its rule asks for more than the most votes, and they do not show that."""
    figures = result.figures
    if result.outcome is not StatedOutcome.ELECTED or figures is None or terms.majority == "none":
        return
    others = figures.no + figures.abstain if terms.majority == "all" else figures.no
    if figures.yes <= others:
        raise InputError(
            _(
                "Under the voting rule for this election, more than half of the votes are needed to win. "
                "Check the figures."
            )
        )


def list_bodies_to_elect(meeting: Meeting) -> list[Body]:
    """Return the bodies whose seats a meeting can fill, boards first. Only assembly and board fill those of others."""
    bodies = [body for body in list_bodies() if body.kind is not BodyKind.ASSEMBLY]
    if meeting.body_kind not in {BodyKind.ASSEMBLY, BodyKind.BOARD}:
        bodies = [body for body in bodies if body.id == meeting.body_id]
    return sorted(bodies, key=lambda body: body.kind is not BodyKind.BOARD)


def list_prepared_elections(item: AgendaItem) -> list[PreparedElection]:
    """Return the elections of persons under an item that never opened: those that wait, and those that were settled."""
    is_settled = Vote.id.in_(select(SettledElection.vote_id))
    statement = (
        select_votes()
        .with_only_columns(Vote, Contest.body_id, ContestOffice.seat_id, Contest.seats)
        .join(Contest, Contest.vote_id == Vote.id)
        .outerjoin(ContestOffice, ContestOffice.vote_id == Vote.id)
        .where(AgendaItem.id == item.id, Contest.asked == OptionKind.PERSONS, Vote.opens_at.is_(None))
        .where(or_(Vote.withdrawn_at.is_(None), is_settled))
    )
    return [PreparedElection(*row) for row in db.session.execute(statement)]


def count_announced_seats(prepared: Sequence[PreparedElection], body_id: int) -> int:
    """Return how many of the body's ordinary seats these elections are to fill."""
    return sum(each.seats for each in prepared if each.body_id == body_id and each.office_id is None)


def list_candidates(prepared: Sequence[PreparedElection]) -> dict[PreparedElection, list[ContestOption]]:
    """Return who stands in each of these elections that no written one settles yet."""
    by_vote = {election.vote.id: election for election in prepared}
    if not by_vote:
        return {}
    statement = select(ContestOption).where(
        ContestOption.vote_id.in_(by_vote),
        ContestOption.vote_id.not_in(select(SettledElection.vote_id)),
        ContestOption.standing.in_((Standing.NOMINATED, Standing.ACCEPTED)),
    )
    candidates: dict[PreparedElection, list[ContestOption]] = {}
    for option in db.session.scalars(statement.order_by(ContestOption.id)):
        candidates.setdefault(by_vote[option.vote_id], []).append(option)
    return candidates


def list_known_people() -> dict[int, str]:
    """Return everybody who holds a role or is invited to one, by id and in the order of their names."""
    today = today_here()
    statement = (
        select(User.id, User.name, User.email, Member.name)
        .join_from(Appointment, Appointment.user)
        .outerjoin(Member, Member.id == Appointment.member_id)
        .where(stands_on(today), is_registered(), ~lost_by(today), Appointment.kind != Capacity.LIAISON)
        .order_by(Appointment.member_id.is_(None), Appointment.role != Role.DELEGATE, Appointment.id)
    )
    rows = db.session.execute(statement).all()
    ids_by_name = defaultdict(set)
    for user_id, name, _email, _member in rows:
        ids_by_name[name].add(user_id)
    labels: dict[int, str] = {}
    for user_id, name, email, member in rows:
        note = member
        if not note and len(ids_by_name[name]) > 1:
            # Namesakes must be told apart.
            note = email
        labels.setdefault(user_id, f"{name} ({note})" if note else name)
    return dict(sorted(labels.items(), key=lambda each: fold(each[1])))
