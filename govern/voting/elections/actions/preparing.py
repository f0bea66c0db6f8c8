"""Preparing, revising and copying votes between options, and preparing further ballots."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import delete, func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.bodies.queries import get_seat
from govern.people.members.queries.categories import list_colleges
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.elections.actions.nominations import ask_nominees
from govern.voting.elections.models import Contest, ContestOffice, ContestOption, ContestReserve
from govern.voting.elections.queries.contests import ContestDetail, get_contest
from govern.voting.elections.rules.contests import (
    ContestDraft,
    Method,
    OptionDraft,
    OptionKind,
    Standing,
    plain_label,
    vacancies,
)
from govern.voting.elections.rules.drafts import check_bylaw, check_contest
from govern.voting.elections.rules.freezing import further_conditions
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.notice import hash_question, update_notice
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.votes import get_motion, lock_vote
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState, state_of

ADDRESSES_KEPT = timedelta(days=30)


def prepare_contest(actor: Actor, motion: Motion, profile: RuleProfile, draft: ContestDraft) -> Vote:
    """Prepare a vote between options for the body of ``profile``, or raise InputError with every fault of ``draft``.

    The quorum, the roll and the periods of the profile's rule apply. Its criteria do not: they are for motions.
    """
    draft = _checked(draft)
    check_bylaw(draft, terms_of(profile))
    vote = prepare_vote(actor, motion, profile)
    vote.kind = VoteKind.OPTIONS
    vote.electorate = draft.electorate
    contest = Contest(vote_id=vote.id, **_contest_columns(draft))
    db.session.add(contest)
    db.session.flush()
    _add_seats(vote.id, draft)
    _enter_options(vote.id, draft, [])
    record(actor, "contest.prepared", "vote", vote.id, after=_audit_values(draft))
    ask_nominees(vote)
    return vote


def revise_contest(actor: Actor, vote: Vote, draft: ContestDraft) -> None:
    """Change a contest that has not opened. Nominees who stay on it keep their answers."""
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has already opened and can no longer be changed."))
    detail = get_contest(vote.id)
    if detail.contest.follows:
        raise RuleBrokenError(_("This ballot cannot be changed because it follows on from an earlier ballot."))
    draft = _checked(draft)
    check_bylaw(draft, terms_of(get_profile(vote.profile_id)))
    before = detail.draft
    question = hash_question(vote)
    for name, value in _contest_columns(draft).items():
        setattr(detail.contest, name, value)
    vote.electorate = draft.electorate
    db.session.execute(delete(ContestReserve).where(ContestReserve.vote_id == vote.id))
    db.session.execute(delete(ContestOffice).where(ContestOffice.vote_id == vote.id))
    _add_seats(vote.id, draft)
    _enter_options(vote.id, draft, detail.options)
    update_notice(vote, question)
    ask_nominees(vote)
    record(actor, "contest.revised", "vote", vote.id, before=_audit_values(before), after=_audit_values(draft))


def add_nominee(actor: Actor, vote: Vote, nominee: OptionDraft) -> ContestOption:
    """Add one person to an election that has not opened. That needs no new notice, and the others keep their keys."""
    if state_of(lock_vote(vote.id), clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("Nominations are closed because this vote has already opened or has been withdrawn."))
    detail = get_contest(vote.id)
    if detail.contest.follows or detail.contest.asked is not OptionKind.PERSONS:
        raise RuleBrokenError(_("Candidates cannot be nominated for this vote."))
    draft = _checked(replace(detail.draft, options=[*detail.draft.options, nominee]))
    option = _add_option(vote.id, draft.options[-1], Standing.NOMINATED, answered_at=None)
    record(actor, "contest.revised", "vote", vote.id, before=_audit_values(detail.draft), after=_audit_values(draft))
    return option


def _checked(draft: ContestDraft) -> ContestDraft:
    """Return the draft with the accounts that its addresses belong to, or raise InputError with every fault."""
    options = []
    for option in draft.options:
        user_id = option.user_id
        if option.email and user_id is None and (person := find_person(option.email, option.label)):
            user_id = person.id
        needs_address = user_id is None and draft.asked is OptionKind.PERSONS
        options.append(replace(option, user_id=user_id, email=option.email.strip() if needs_address else ""))
    draft = replace(draft, options=options)
    check_contest(draft, {college.code for college in list_colleges()})
    if draft.office_id is not None and get_seat(draft.office_id).body_id != draft.body_id:
        raise InputError(_("Choose an office that belongs to the governing body this election is for."))
    return draft


def _contest_columns(draft: ContestDraft) -> dict[str, object]:
    return {
        "asked": draft.asked,
        "method": draft.method,
        "seats": draft.seats,
        "most": draft.most,
        "top": draft.top,
        "order_rule": draft.order,
        "budget_minor": draft.budget_minor if draft.asked is OptionKind.PROJECTS else 0,
        "body_id": draft.body_id if draft.asked is OptionKind.PERSONS else None,
        "public_input": " ".join(draft.public_input.split()),
    }


def _add_seats(vote_id: int, draft: ContestDraft) -> None:
    """Store the office that the contest fills, and its reserved seats."""
    if draft.office_id is not None and draft.asked is OptionKind.PERSONS:
        db.session.add(ContestOffice(vote_id=vote_id, seat_id=draft.office_id))
    for college, seats in draft.reserved.items():
        if seats:
            db.session.add(ContestReserve(vote_id=vote_id, college=college, seats=seats))
    db.session.flush()


def _enter_options(vote_id: int, draft: ContestDraft, earlier: Sequence[ContestOption]) -> None:
    """Replace the options of a contest with those of the draft. A nominee who is among ``earlier`` keeps its answer."""
    answers = {(plain_label(option.label), option.user_id): (option.standing, option.answered_at) for option in earlier}
    from_floor = {option.label for option in earlier if option.from_floor}
    db.session.execute(delete(ContestOption).where(ContestOption.vote_id == vote_id))
    # Only a person has to agree to stand.
    if draft.asked is OptionKind.PERSONS:
        first_standing = Standing.NOMINATED
    else:
        first_standing = Standing.ACCEPTED
    for option in draft.options:
        label = plain_label(option.label)
        standing, answered_at = answers.get((label, option.user_id), (first_standing, None))
        row = _add_option(vote_id, option, standing, answered_at)
        row.from_floor = label in from_floor


def _add_option(vote_id: int, option: OptionDraft, standing: Standing, answered_at: datetime | None) -> ContestOption:
    row = ContestOption(
        vote_id=vote_id,
        label=plain_label(option.label),
        detail=option.detail.strip(),
        sponsor=option.sponsor.strip(),
        college=option.college,
        cost_minor=option.cost_minor,
        user_id=option.user_id,
        email=option.email,
        standing=standing,
        answered_at=answered_at,
    )
    db.session.add(row)
    # Options are read in the order of their ids, so each gets its id before the next.
    db.session.flush()
    return row


def _audit_values(draft: ContestDraft) -> dict[str, object]:
    return {
        "asked": draft.asked,
        "method": draft.method,
        "seats": draft.seats,
        "office": draft.office_id,
        "reserved": dict(draft.reserved),
        "electorate": draft.electorate,
        "options": [plain_label(option.label) for option in draft.options],
    }


COPIED_CONTEST_COLUMNS = ("asked", "method", "seats", "most", "top", "order_rule", "budget_minor", "body_id", "follows")
COPIED_OPTION_COLUMNS = (
    "label",
    "detail",
    "sponsor",
    "college",
    "cost_minor",
    "user_id",
    "email",
    "standing",
    "answered_at",
    "from_floor",
)


def copy_contest(vote_id: int, further_id: int) -> None:
    """Copy a contest, with the options that stood, to a new vote. The public input of its lot is not copied."""
    detail = get_contest(vote_id)
    db.session.add(Contest(vote_id=further_id, **_copy_columns(detail.contest, COPIED_CONTEST_COLUMNS)))
    db.session.flush()
    _add_seats(further_id, detail.draft)
    for option in detail.standing:
        db.session.add(ContestOption(vote_id=further_id, **_copy_columns(option, COPIED_OPTION_COLUMNS)))
        db.session.flush()


def prepare_further(vote: Vote, count: Mapping[str, Any]) -> None:
    """Prepare the run-off, or the repeat of a tie, that the stored count of a ballot calls for."""
    detail = get_contest(vote.id)
    motion = get_motion(vote.motion_id)
    conditions = further_conditions(detail.frozen, count["winners"], count["further"]["for"])
    number = conditions["ballot"]
    first_title = motion.title.removesuffix(_ballot_title("", number - 1))
    title = _ballot_title(first_title, number)
    next_motion = draft_motion(SYSTEM, title=title, text=vote.text, mover=motion.mover, subjects=[], follows=motion)
    further = prepare_vote(SYSTEM, next_motion, get_profile(vote.profile_id), follows=vote)
    further.kind = vote.kind
    further.electorate = vote.electorate
    further.made_secret = vote.made_secret
    # The notice of the first ballot holds for all that follow.
    further.announced_at = vote.announced_at or clock.now()
    draft = _draft_further(detail, count)
    db.session.add(Contest(vote_id=further.id, follows=canonical_text(conditions), **_contest_columns(draft)))
    db.session.flush()
    _add_seats(further.id, draft)
    _enter_options(further.id, draft, detail.options)
    record(SYSTEM, "contest.prepared", "vote", further.id, after=_audit_values(draft) | {"follows": vote.id})


def forget_addresses(_arguments: Mapping[str, Any]) -> None:
    """Delete the addresses of candidates without an account, a while after their election has ended.

    Until then a loser may still get the seat, by a recount or because a winner declines.
    """
    ended_long_ago = func.coalesce(Vote.declared_at, Vote.withdrawn_at) < clock.now() - ADDRESSES_KEPT
    statement = select(ContestOption).join(Vote, Vote.id == ContestOption.vote_id)
    for option in db.session.scalars(statement.where(ContestOption.email != "", ended_long_ago)):
        option.email = ""
    db.session.flush()


def _draft_further(detail: ContestDetail, count: Mapping[str, Any]) -> ContestDraft:
    """Return the contest of the next ballot: the candidates that the count names, for the seats that are still open."""
    further = count["further"]
    colleges_of_winners = [option.college for option in detail.options if option.label in count["winners"]]
    still_open = vacancies(detail.contest.seats, detail.reserved, colleges_of_winners)
    most_marks = None
    if detail.contest.method is Method.APPROVAL:
        most_marks = further["seats"]
    return replace(
        detail.draft,
        options=[option for option in detail.draft.options if option.label in further["options"]],
        seats=further["seats"],
        most=most_marks,
        reserved={college: seats for college, seats in still_open.items() if college},
    )


def _ballot_title(title: str, number: int) -> str:
    return in_cluster_language(_("%(title)s, ballot %(number)s", title=title, number=number))


def _copy_columns(row: object, names: Iterable[str]) -> dict[str, Any]:
    return {name: getattr(row, name) for name in names}
