"""Who is reminded when, and in which words."""

from datetime import date, timedelta

import pytest

from govern.finance.dunning.rules import schedule, texts
from govern.finance.dunning.rules.schedule import Case, LateInstalment, Level, Terms, decide_step
from govern.kernel.currency import Money
from govern.kernel.messages import shown
from tests.rules.finance.refusals import refusal, says

TODAY = date(2026, 6, 1)
TERMS = Terms((Level(15), Level(45, 7_00)), tolerance_minor=5_00)


def ago(days):
    return TODAY - timedelta(days=days)


def late(days, minor=100_00, sent=0, sent_ago=None):
    return LateInstalment(1, "2026-0001", "Dues", ago(days), minor, sent, ago(sent_ago) if sent else None)


@pytest.mark.parametrize(
    ("parts", "exceptions", "level", "fee", "why_not"),
    [
        pytest.param([late(15, 5_00)], {}, 0, 0, f"{shown(Money(5_00, 'EUR'))} or less", id="at the tolerance"),
        pytest.param([late(15, 5_01)], {}, 1, 0, "", id="a cent above it"),
        ([late(14)], {}, 0, 0, f"Next reminder on {shown(ago(-1))}."),
        ([late(99)], {}, 1, 0, ""),
        ([late(99)], {"held": "Paused"}, 0, 0, "Paused"),
        ([late(16)], {"extra_days": 3}, 0, 0, f"on {shown(ago(-2))}."),
        ([late(18)], {"extra_days": 3}, 1, 0, ""),
        ([late(45, sent=1, sent_ago=14)], {}, 2, 7_00, ""),
        ([late(45, sent=1, sent_ago=14)], {"no_fee": True}, 2, 0, ""),
        (
            [late(45, sent=1, sent_ago=13)],
            {},
            0,
            0,
            f"on {shown(ago(13))}. The next can be sent from {shown(ago(-1))}.",
        ),
        ([late(44, sent=1, sent_ago=4)], {}, 0, 0, f"Next reminder on {shown(ago(-10))}."),
        ([late(99, sent=2, sent_ago=30)], {}, 0, 0, f"final reminder was sent on {shown(ago(30))}."),
        ([late(99, sent=2, sent_ago=30), late(15)], {}, 1, 0, ""),
        ([late(99, sent=2, sent_ago=30), late(14)], {}, 0, 0, f"on {shown(ago(-1))}."),
    ],
)
def test_the_next_step(parts, exceptions, level, fee, why_not):
    case = Case(1, "M1", "Clinic", tuple(parts), **exceptions)
    step = decide_step(case, TERMS, TODAY, "EUR")
    assert (step.case, step.level, step.fee_minor, step.ended) == (case, level, fee, "final reminder" in why_not)
    assert says(step.why_not, why_not)
    if level:
        assert step.parts == ((parts[-1], level),)


@pytest.mark.parametrize(
    ("accounts", "waiting", "bank_days", "words"),
    [
        ([("Main", ago(5))], 0, 5, ""),
        ([("Main", ago(6))], 0, 5, f"Main after {shown(ago(6))}. Import the statements up to {shown(ago(5))}"),
        ([("Main", ago(6)), ("Second", None)], 0, 5, f"statements for Second. Import statements up to {shown(ago(5))}"),
        ([], 0, 5, ""),
        ([], 0, None, ""),
        ([], 1, None, "1 payment has not been matched"),
        ([("Main", TODAY)], 2, 5, "2 payments have not been matched"),
    ],
)
def test_nobody_is_reminded_who_may_have_paid(accounts, waiting, bank_days, words):
    assert says(schedule.why_bank_is_behind(accounts, waiting, Terms((), bank_days=bank_days), TODAY), words)


@pytest.mark.parametrize(("days", "known"), [([], None), ([TODAY, None], None), ([TODAY, ago(2)], ago(2))])
def test_the_bank_is_known_as_far_as_its_oldest_account(days, known):
    assert schedule.known_until([("Account", day) for day in days]) == known


@pytest.mark.parametrize(
    ("days", "more", "words"),
    [
        ([1], {"bank_days": None, "gap_days": 0}, ""),
        ([1, 2, 3, 4, 1000], {}, ""),
        ([], {}, "between 1 and 5"),
        ([1, 2, 3, 4, 5, 6], {}, "between 1 and 5"),
        *[(days, {}, "start later than the one before") for days in ([5, 5], [6, 5])],
        *[(days, {}, "between 1 and 1000 days") for days in ([0, 5], [1, 2, 1001])],
        *[([1], {name: -1}, "cannot be negative") for name in ("tolerance_minor", "gap_days", "bank_days")],
    ],
)
def test_terms(days, more, words):
    assert says(refusal(schedule.check_terms, Terms(tuple(map(Level, days)), **more)), words)


def test_a_fee_is_not_negative():
    assert says(refusal(schedule.check_terms, Terms((Level(15, -1),))), "cannot be negative")


def test_levels_are_stored_and_read_back():
    assert schedule.levels_of(schedule.levels_text(TERMS.levels)) == TERMS.levels


@pytest.mark.parametrize(
    ("subject", "body", "words"),
    [
        ("{amount}", "To {member}", ""),
        (" ", "Text", "subject and a message"),
        ("Subject", " ", "subject and a message"),
        ("{sum}", "{total}", "{sum} is not a valid placeholder. Use one of these: {member}, {amount}, "),
    ],
)
def test_own_texts(subject, body, words):
    assert says(refusal(texts.check_text, subject, body), words)


@pytest.mark.parametrize(
    ("level", "suspended", "words"),
    [
        (1, True, "Reminder:"),
        (2, False, "Second"),
        (5, False, "to keep your voting rights"),
        (3, True, "are suspended"),
    ],
)
def test_default_texts(level, suspended, words):
    subject, _body = texts.default_text(level, is_suspended=suspended)
    assert words in subject
    assert texts.default_text(3) == texts.TEXTS[2]


def test_placeholders_and_languages():
    assert texts.text_of("{member} {other}", {"member": "Clinic"}) == "Clinic {other}"
    assert [texts.find_language(code) for code in (" PT ", "pt-BR", "fi", "??")] == ["pt_PT", "pt_PT", "fi", ""]
    assert texts.check_language("pt") == "pt_PT"
    assert says(refusal(texts.check_language, "zz"), "zz is not a valid language code")
