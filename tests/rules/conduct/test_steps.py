"""Whose turn it is and which steps each side has, state by state."""

from datetime import date

import pytest

from govern.conduct.rules.letters import list_possible_letters
from govern.conduct.rules.procedure import Position, check_step, may_take_step, whose_turn
from govern.conduct.rules.terms import Exclusion, Outcome, Report, Side, Source, Stance, State, Step
from tests.support.rule_tables import ALLOWED, expect

BEFORE, TODAY = date(2027, 5, 2), date(2027, 5, 3)


def position(state, **changes):
    return Position(**{"state": State(state), "source": Source.MEMBER, "today": TODAY, "due_on": TODAY} | changes)


@pytest.mark.parametrize(
    ("state", "changes", "turn"),
    [
        ("received", {}, "office"),
        ("received", {"paused": True}, ""),
        ("received", {"erased": True}, ""),
        ("talks", {}, "complainant member"),
        ("talks", {"says": {Side.MEMBER: Stance.SETTLED}}, "complainant"),
        ("answer", {}, "member"),
        ("answer", {"due_on": BEFORE}, "member office"),
        ("panel", {"seated": 2}, "office"),
        ("panel", {"seated": 3}, "panel"),
        ("panel", {"seated": 3, "round": 1}, "member panel"),
        ("panel", {"seated": 3, "round": 1, "answered": True}, "panel"),
        ("appeal", {"seated": 3, "round": 1}, "appeal"),
        ("ruled", {"says": {Side.COMPLAINANT: Stance.ACCEPTS}}, "member"),
        ("ruled", {"source": Source.OFFICE}, "member"),
        ("remedy", {"rung": 2}, "member"),
        ("remedy", {"rung": 2, "proved": True}, "office"),
        ("remedy", {"rung": 3}, "member office"),
        ("closed", {"due_on": BEFORE}, ""),
        ("closed", {"rung": 0}, "office"),
        ("closed", {"rung": 1, "report": Report.KEPT_BACK}, ""),
        (
            "closed",
            {"rung": 1, "report": Report.SHOWN, "preview_by": TODAY, "says": {Side.MEMBER: Stance.SEEN}},
            "complainant",
        ),
        ("closed", {"rung": 1, "report": Report.SHOWN, "preview_by": BEFORE}, "office"),
        ("closed", {"rung": 4, "report": Report.PUBLISHED}, ""),
        ("closed", {"rung": 5, "report": Report.PUBLISHED}, "office"),
        ("closed", {"rung": 5, "report": Report.PUBLISHED, "exclusion": Exclusion.PROPOSED}, ""),
    ],
)
def test_whose_turn(state, changes, turn):
    assert " ".join(sorted(whose_turn(position(state, **changes)))) == turn


@pytest.mark.parametrize(
    ("step", "state", "changes", "sides"),
    [
        ("admit", "received", {}, "office"),
        ("admit", "talks", {}, ""),
        ("admit", "received", {"paused": True}, ""),
        ("resume", "talks", {"paused": True}, "office"),
        ("write", "closed", {"erased": True, "report": Report.PUBLISHED}, ""),
        ("keep_back", "closed", {"erased": True, "report": Report.PUBLISHED}, "office"),
        ("keep_back", "closed", {"erased": True, "rung": 1}, ""),
        ("answer", "panel", {}, "member"),
        ("answer", "panel", {"answered": True}, ""),
        ("settle", "panel", {}, "complainant member"),
        ("settle", "received", {}, ""),
        ("settle", "talks", {"source": Source.OFFICE}, ""),
        ("settle", "talks", {"says": {Side.MEMBER: Stance.SETTLED}}, "complainant"),
        ("settle", "panel", {"round": 1}, ""),
        ("seat", "panel", {"seated": 2}, "office"),
        ("seat", "panel", {"seated": 3}, ""),
        ("seat", "answer", {}, ""),
        ("appeal", "ruled", {"appeal_by": TODAY}, "complainant member"),
        ("appeal", "ruled", {"appeal_by": BEFORE}, ""),
        ("appeal", "ruled", {}, ""),
        ("appeal", "closed", {"appeal_by": TODAY}, ""),
        ("appeal", "appeal", {"appeal_by": TODAY, "says": {Side.MEMBER: Stance.APPEALS}}, "complainant"),
        ("withdraw", "received", {}, "complainant"),
        ("withdraw", "ruled", {}, ""),
        ("withdraw", "received", {"source": Source.SELF}, "complainant member"),
        ("withdraw", "answer", {"source": Source.SELF}, "complainant"),
        ("reopen", "closed", {"outcome": Outcome.SETTLED}, "complainant office"),
        ("reopen", "closed", {"outcome": Outcome.REFUSED}, "office"),
        ("reopen", "closed", {"outcome": Outcome.BREACH}, ""),
        ("reopen", "closed", {"outcome": Outcome.ENDED, "source": Source.SANCTION}, ""),
        ("end", "talks", {}, "office"),
        ("end", "panel", {}, ""),
        ("end", "panel", {"source": Source.OFFICE}, "office"),
        ("end", "remedy", {"source": Source.OFFICE}, ""),
        ("end", "remedy", {"moot": True}, "office"),
        ("end", "appeal", {"moot": True}, ""),
        ("end", "ruled", {"source": Source.SANCTION}, ""),
        ("end", "ruled", {"source": Source.SANCTION, "moot": True}, "office"),
        ("end", "closed", {"source": Source.SANCTION, "moot": True}, ""),
        ("letter", "panel", {}, "office"),
        ("letter", "received", {"source": Source.OFFICE, "admitted": False}, ""),
        ("sent", "answer", {}, ""),
        ("sent", "answer", {"untold": {Side.MEMBER}, "paused": True}, "office"),
        ("sent", "ruled", {"untold": {Side.COMPLAINANT}, "by_post": {Side.MEMBER}}, "office"),
    ],
)
def test_who_may_take_a_step(step, state, changes, sides):
    at = position(state, **changes)
    assert " ".join(side for side in Side if may_take_step(at, Step(step), side)) == sides


@pytest.mark.parametrize(
    ("state", "changes", "of_member", "of_complainant"),
    [
        ("received", {"admitted": False}, "", ""),
        ("talks", {}, "answer", ""),
        ("answer", {}, "answer", ""),
        ("answer", {"paused": True}, "answer", ""),
        ("panel", {}, "answer", ""),
        ("panel", {"answered": True}, "last_word", ""),
        ("ruled", {}, "appeal", "appeal"),
        ("appeal", {"says": {Side.MEMBER: Stance.APPEALS}, "awaited": {Side.COMPLAINANT}}, "last_word", "reply appeal"),
        ("remedy", {"rung": 2}, "appeal prove", "appeal"),
        ("closed", {"source": Source.SANCTION, "outcome": Outcome.STANDS}, "appeal", ""),
        ("closed", {"rung": 5, "heard": True}, "plead", ""),
        ("closed", {"rung": 5, "exclusion": Exclusion.PROPOSED}, "", ""),
    ],
)
def test_what_a_letter_can_be_besides_a_message(state, changes, of_member, of_complainant):
    possible = list_possible_letters(position(state, **changes))
    for party, expected in ((Side.MEMBER, of_member), (Side.COMPLAINANT, of_complainant)):
        steps = [step for (side, _kind), step in possible.items() if side is party and step is not Step.WRITE]
        assert " ".join(steps) == expected


@pytest.mark.parametrize(
    ("step", "side", "appeal_by", "refusal"),
    [
        (Step.APPEAL, Side.MEMBER, TODAY, ALLOWED),
        (Step.APPEAL, Side.MEMBER, BEFORE, "The appeal deadline was …2"),
        (Step.APPEAL, Side.OFFICE, TODAY, "This step is no longer possible"),
        (Step.APPEAL, Side.MEMBER, None, "This step is no longer"),
        (Step.ANSWER, Side.MEMBER, BEFORE, "This step is no longer possible"),
    ],
)
def test_a_late_appeal_is_told_its_last_day(step, side, appeal_by, refusal):
    expect(refusal, check_step, position("ruled", appeal_by=appeal_by), step, side)
