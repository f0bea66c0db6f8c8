"""Motions, votes and the ministries' answers."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial

from govern.demo.budget import replace_line_3
from govern.demo.founding import World
from govern.demo.people import HEALTH_LIAISON, RECORDS, TOURISM_DEPUTY, TOURISM_LIAISON
from govern.demo.record import Record
from govern.demo.votes import (
    CLOSING_HOUR,
    OBJECTION_TO_FAIRS,
    RESOLUTIONS,
    adopt_bylaws,
    all_but,
    ballots_of,
    write_to_departments,
)
from govern.kernel.actor import Actor
from govern.reviews.actions.letters import add_letter
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.voting.votes.actions.calls import open_call
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.calls import find_call_after
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.lifecycle import Choice
from tests.support.long_story import budget, consultation, membership
from tests.support.long_story.standards import move_care_standard
from tests.support.long_story.texts import ASSOCIATE_CLASS
from tests.support.long_story.timeline import by_day

SECOND_CALL = "associates again"
# Who voted how is free as long as outcomes, totals and majorities by college stay: what follows builds on them.
BALLOTS = {
    "standard": all_but(absent="M11 M15", no="M07 M09 M18", abstain="M12"),
    "budget": all_but(absent="M22", no="M02 M04 M09 M15", abstain="M11"),
    "fairs": all_but(absent="M09 M12 M23 M17 M18", no="M15 M02", abstain="M03"),
    "associates": all_but(absent="M02 M04 M08 M11 M15 M18 M22 M24", no="M07 M09 M16"),
    "associates again": ballots_of(yes="M01 M03 M05 M10 M13 M14 M20 M23", no="M15"),
    "admission": ballots_of(yes="chair M01 M10 M20 M23", no="M03 M13"),
}


@dataclass(frozen=True)
class Plan:
    """One vote of the story: ``name`` is its key in ``BALLOTS``; no motion: an application's."""

    name: str
    profile: str
    motion: Callable[[Record], Motion] | None
    opens: datetime
    closes: datetime
    voter: Callable[[str], Actor]


def plan(world: World) -> Record:
    line = world.timeline
    record = Record(world)
    line.add_on(-320, 10, lambda: adopt_bylaws(record))

    assemblies: tuple[tuple[str, str, Callable[[Record], Motion], tuple[int, int]], ...] = (
        ("associates", "statutes", _associate_class, (-50, -20)),
        ("budget", "budget", budget.find_budget, (-42, -28)),
        ("standard", "standard", _care_standard, (-39, -25)),
        ("fairs", "budget", partial(replace_line_3, title="Budget line L3 with an open call"), (-10, -6)),
        ("associates again", "statutes", _associate_class, (-6, 6)),
    )
    for name, profile, motion, (opens, closes) in assemblies:
        # The second call opens by itself, to the hour two weeks after the first one closed.
        hour = CLOSING_HOUR if name == SECOND_CALL else 9
        start = line.at(line.on(opens), hour)
        end = line.at(line.on(closes), CLOSING_HOUR)
        _schedule(record, Plan(name, profile, motion, start, end, world.delegate))
    board = line.working(-11)
    meeting = (line.at(board, 14, 30), line.at(board, 15))
    _schedule(record, Plan("admission", "admission", None, *meeting, world.seat))
    _answers(record)
    budget.plan(record)
    consultation.plan(record, _care_standard, _associate_class)
    return record


def _schedule(record: Record, vote: Plan) -> None:
    """Opening, ballots spread evenly until closing (or until this morning), declaration five minutes after closing."""
    line = record.world.timeline
    line.add(vote.opens, lambda: _open(record, vote))
    last = min(vote.closes, line.at(line.day, 8))
    step = (last - vote.opens) / (len(BALLOTS[vote.name]) + 1)
    for index, (code, choice) in enumerate(BALLOTS[vote.name].items(), 1):
        line.add(by_day(vote.opens + step * index), partial(_cast, record, vote, code, choice))
    if vote.closes < line.at(line.day, 0):
        line.add(vote.closes + timedelta(minutes=5), lambda: _declare(record, vote))


def _open(record: Record, vote: Plan) -> None:
    staff = record.world.staff(RECORDS)
    if vote.name == SECOND_CALL:
        open_call(record.votes[vote.name].id)
        return
    if vote.motion is None:
        record.votes[vote.name] = get_vote(membership.put_to_the_board(record.world))
    elif vote.name not in record.votes:  # those that were discussed are prepared
        record.votes[vote.name] = prepare_vote(staff, vote.motion(record), record.profiles[vote.profile])
    open_vote(staff, record.votes[vote.name], closes_at=vote.closes, competition_confirmed_by=staff.signature)


def _cast(record: Record, vote: Plan, code: str, choice: Choice) -> None:
    mandate = RESOLUTIONS.get(code, "")
    reason = consultation.REASONS.get((vote.name, code), "")
    cast_by_key(vote.voter(code), record.votes[vote.name].id, choice, mandate=mandate, reason=reason)


def _declare(record: Record, vote: Plan) -> None:
    record.decisions[vote.name] = declare(record.world.staff(RECORDS), record.votes[vote.name])
    write_to_departments(record, vote.name)
    further = find_call_after(record.votes[vote.name].id)
    if further is not None:
        record.votes[SECOND_CALL] = get_vote(further.vote_id)


def _care_standard(record: Record) -> Motion:
    return move_care_standard(record.world)


def _associate_class(record: Record) -> Motion:
    return draft_motion(
        record.world.staff(RECORDS),
        title="Statutes: associate class for start-ups",
        text=ASSOCIATE_CLASS.replace(consultation.YEARS, consultation.AT_FIRST),
        mover="Tarrega Aesthetic Surgery",
        subjects=[],
    )


def _answers(record: Record) -> None:
    """A line nobody answers (Tourism's part of L6) becomes final when its clock runs out."""
    line = record.world.timeline
    agreed = (
        (-24, TOURISM_LIAISON, ("budget", "tourism", "L2")),
        (-23, TOURISM_DEPUTY, ("budget", "tourism", "L4")),
        (-22, HEALTH_LIAISON, ("budget", "health", "L5")),
        (-21, HEALTH_LIAISON, ("budget", "health", "L7")),
        (-14, HEALTH_LIAISON, ("standard", "health", "CARE-1.0")),
    )
    for offset, name, place in agreed:
        line.add_on(offset, 11, partial(_write, record, name, place, LetterDraft(LetterKind.AGREES)))
    objection = partial(_write, record, TOURISM_LIAISON, ("budget", "tourism", "L3"), OBJECTION_TO_FAIRS)
    line.add_on(-19, 15, objection)
    question = LetterDraft(LetterKind.ASKS, "Which nurses staff the 24/7 line, and on whose licence?")
    line.add_on(-16, 10, partial(_write, record, HEALTH_LIAISON, ("budget", "health", "L6"), question))


def _write(record: Record, name: str, place: tuple[str, str, str], draft: LetterDraft) -> None:
    """Add a letter about one line alone, so that the story has lines in every state."""
    line_id = record.review(*place).id
    add_letter(record.world.liaison(place[1], name), line_id, replace(draft, line_ids=[line_id], leaves_others=True))
