"""Correcting a slip in a count that was typed in the room, until the minutes are approved."""

from collections.abc import Mapping
from dataclasses import asdict, replace
from json import loads
from secrets import token_hex

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, digest
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.attendance import refresh_open_pages
from govern.meetings.models import AgendaItem
from govern.meetings.queries.counts import read_entered
from govern.meetings.queries.votes import list_votes
from govern.meetings.rules.voting import may_correct_count
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.queries.counting import tally_of
from govern.voting.elections.rules.room_counts import RoomCount, check_room_count
from govern.voting.votes.models import InRoom, OptionBallot, Vote
from govern.voting.votes.queries.typed_counts import count_with_hands, count_with_numbers, get_typed_numbers
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, lock_vote
from govern.voting.votes.rules.count_corrections import CORRECTED, CountCorrection, check_correction
from govern.voting.votes.rules.lifecycle import Room
from govern.voting.votes.rules.room import Numbers

Count = Mapping[str, str | None] | Numbers | RoomCount
"""Hands by elector's code, the totals of a motion, or those of an election: whichever the vote was closed with."""
TOO_LATE = _("You can only correct a tally recorded at the meeting, and only until the minutes are approved.")


def correct_count(actor: Actor, item: AgendaItem, vote: Vote, count: Count, *, reason: str) -> None:
    """Add a dated correction to a result. Refuse one that changes nothing, or changes the outcome."""
    db.session.refresh(item.meeting, with_for_update=True)
    vote = lock_vote(vote.id)
    detail = get_vote_detail(vote.id)
    decision = detail.decision
    if decision is None or vote not in list_votes(item) or not may_correct_count(item.meeting, vote):
        raise RuleBrokenError(TOO_LATE)
    db.session.refresh(decision)
    before = read_entered(detail)
    if isinstance(count, Mapping):
        entered = {code: count.get(code, answer) for code, answer in before.items()}
        result = count_with_hands(detail, entered).to_dict()
    else:
        entered = asdict(count)
        result = _count_totals(detail, count)
    if canonical_text(entered) == canonical_text(before):
        raise InputError(_("You have not made any changes."))
    stored = loads(canonical_text(result))
    check_correction(loads(decision.result), stored, reason)
    correction = CountCorrection(
        on=today_here().isoformat(), reason=reason.strip(), entered=entered, result=stored, salt=token_hex(16)
    )
    decision.corrected_counts = canonical_text([*decision.count_corrections, correction])
    refresh_open_pages(item.meeting)
    record(actor, CORRECTED, "decision", decision.id, after={"number": decision.number, "hash": digest(correction)})


def _count_totals(detail: VoteDetail, count: Numbers | RoomCount) -> dict[str, object]:
    """Return the result of these totals, or refuse them if they cannot come from those who were in the room."""
    vote = detail.vote
    if isinstance(count, Numbers):
        hands = get_typed_numbers(vote).together
        if count.together != hands:
            raise InputError(_("The figures must add up to %(hands)s, the total counted at the meeting.", hands=hands))
        return count_with_numbers(detail, count).to_dict()
    on_phones = select(OptionBallot.elector_id).where(OptionBallot.vote_id == vote.id)
    others = select(func.count()).where(
        InRoom.vote_id == vote.id, ~InRoom.without_paper, InRoom.elector_id.not_in(on_phones)
    )
    contest = replace(get_contest(vote.id), corrected=loads(canonical_text(asdict(count))))
    check_room_count(contest.frozen, count, db.session.scalars(others).one(), on_paper=vote.room is Room.PAPER)
    return tally_of(vote, contest, detail.count).result.to_dict()
