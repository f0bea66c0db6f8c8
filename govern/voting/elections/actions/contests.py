"""Preparing votes between options, and nominations."""

from collections.abc import Iterable, Sequence
from typing import Any

from sqlalchemy import delete

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import list_colleges
from govern.services.audit.actions import record
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import get_profile, terms_of
from govern.voting.elections.models import Contest, ContestOption, ContestReserve
from govern.voting.elections.queries import get_contest
from govern.voting.elections.rules import (
    Asked,
    ContestDraft,
    OptionDraft,
    Standing,
    check_answer,
    check_bylaw,
    check_contest,
    noticed,
    plain_label,
)
from govern.voting.votes.actions.opening import prepare_vote
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.records import lock_vote
from govern.voting.votes.rules.course import VoteKind, VoteState, state_of


def prepare_contest(actor: Actor, motion: Motion, profile: RuleProfile, draft: ContestDraft) -> Vote:
    """Put a choice between options to the body of ``profile``; InputError with every fault of ``draft``.

    Of the profile's rule the quorum, the roll and the days count; the criteria are for motions.
    """
    check_contest(draft, _colleges())
    check_bylaw(draft, terms_of(profile))
    vote = prepare_vote(actor, motion, profile)
    vote.kind, vote.electorate = VoteKind.OPTIONS, draft.electorate
    contest = Contest(vote_id=vote.id, **_values(draft))
    db.session.add(contest)
    db.session.flush()
    _add_reserves(vote.id, draft)
    _enter_options(vote.id, draft, [])
    record(actor, "contest.prepared", "vote", vote.id, after=_told(draft))
    return vote


def revise_contest(actor: Actor, vote: Vote, draft: ContestDraft) -> None:
    """Change a prepared contest; answers to nominations that stay are kept. RuleBrokenError once it has opened.

    Notice of it is taken back where it asks for something else.
    """
    _check_prepared(vote)
    check_contest(draft, _colleges())
    check_bylaw(draft, terms_of(get_profile(vote.profile_id)))
    sheet = get_contest(vote.id)
    before = sheet.draft
    for name, value in _values(draft).items():
        setattr(sheet.contest, name, value)
    vote.electorate = draft.electorate
    db.session.execute(delete(ContestReserve).where(ContestReserve.vote_id == vote.id))
    _add_reserves(vote.id, draft)
    _enter_options(vote.id, draft, sheet.options)
    if noticed(get_contest(vote.id).draft) != noticed(before):
        vote.announced_at = None
    record(actor, "contest.revised", "vote", vote.id, before=_told(before), after=_told(draft))


def answer_nomination(actor: Actor, option: ContestOption, standing: Standing, *, note: str = "") -> None:
    """Accept or decline; the person answers itself, or the secretariat records the answer it was given."""
    vote = lock_vote(option.vote_id)
    prepared = state_of(vote, clock.now()) is VoteState.PREPARED
    check_answer(standing, prepared=prepared)
    before = {"standing": option.standing}
    option.standing, option.answered_at = standing, clock.now()
    db.session.flush()
    after = {"option": option.label, "standing": standing, "note": note.strip()}
    record(actor, f"nomination.{standing}", "vote", vote.id, before=before, after=after)


def _check_prepared(vote: Vote) -> None:
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened and cannot be changed."))


def _colleges() -> set[str]:
    return {college.code for college in list_colleges()}


def _values(draft: ContestDraft) -> dict[str, object]:
    return {
        "asked": draft.asked,
        "method": draft.method,
        "seats": draft.seats,
        "most": draft.most,
        "top": draft.top,
        "order_rule": draft.order,
        "budget_minor": draft.budget_minor if draft.asked is Asked.PROJECTS else 0,
        "body_id": draft.body_id if draft.asked is Asked.PERSONS else None,
        "public_input": " ".join(draft.public_input.split()),
    }


def _add_reserves(vote_id: int, draft: ContestDraft) -> None:
    for college, seats in draft.reserved.items():
        if seats:
            db.session.add(ContestReserve(vote_id=vote_id, college=college, seats=seats))
    db.session.flush()


def _enter_options(vote_id: int, draft: ContestDraft, earlier: Sequence[ContestOption]) -> None:
    """The options anew, in the order given; who was nominated under the same name keeps its answer."""
    answers = {(_label(option), option.user_id): (option.standing, option.answered_at) for option in earlier}
    db.session.execute(delete(ContestOption).where(ContestOption.vote_id == vote_id))
    for option in draft.options:
        first = Standing.NOMINATED if draft.asked is Asked.PERSONS else Standing.ACCEPTED
        standing, answered_at = answers.get((_label(option), option.user_id), (first, None))
        values = {"college": option.college, "cost_minor": option.cost_minor, "user_id": option.user_id}
        texts = {"label": _label(option), "detail": option.detail.strip(), "sponsor": option.sponsor.strip()}
        db.session.add(ContestOption(vote_id=vote_id, standing=standing, answered_at=answered_at, **texts, **values))
        db.session.flush()


def _label(option: OptionDraft | ContestOption) -> str:
    return plain_label(option.label)


def _told(draft: ContestDraft) -> dict[str, object]:
    told = {"asked": draft.asked, "method": draft.method, "seats": draft.seats, "reserved": dict(draft.reserved)}
    return told | {"electorate": draft.electorate, "options": [_label(option) for option in draft.options]}


ASKED = ("asked", "method", "seats", "most", "top", "order_rule", "budget_minor", "body_id")


OFFERED = ("label", "detail", "sponsor", "college", "cost_minor", "user_id", "standing", "answered_at")


def copy_contest(old: int, new: int) -> None:
    """What was asked, with the options that stood. The public input of the lot is given anew."""
    sheet = get_contest(old)
    db.session.add(Contest(vote_id=new, **_kept(sheet.contest, ASKED)))
    db.session.flush()
    db.session.add_all(ContestReserve(vote_id=new, college=key, seats=seats) for key, seats in sheet.reserved.items())
    for option in sheet.standing:
        db.session.add(ContestOption(vote_id=new, **_kept(option, OFFERED)))
        db.session.flush()


def _kept(row: object, names: Iterable[str]) -> dict[str, Any]:
    return {name: getattr(row, name) for name in names}
