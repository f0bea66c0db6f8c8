"""How the subjects of a motion are written in its text and in the log."""

import pytest

from govern.voting.votes.rules import figures
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.rules.voting.refusals import refusal, says

CODES = {1: "tourism"}
BUDGET = "- Budget line L2, Fair: own share EUR 0.00"
STANDARD = "- Standard S1, Care: reviewed by tourism"


@pytest.mark.parametrize(
    ("subject", "line"),
    [
        (SubjectDraft("budget_line", "L2", "Fair"), BUDGET),
        (SubjectDraft("standard", "S1", " Care ", shares={1: 0}), STANDARD),
        (SubjectDraft("tariff", "7", "New  dues", 100), "- Subject 7, New dues: own share EUR 1.00"),
        (SubjectDraft("admission", "A1", "Lake"), ""),
    ],
)
def test_only_subjects_with_figures_get_a_line(subject, line):
    assert figures.write("", [subject], "EUR", CODES) == line


@pytest.mark.parametrize(
    ("text", "name", "on_pages"),
    [
        (f" {BUDGET}", "Budget line L2", BUDGET),
        (STANDARD, "Standard S1", ""),
        ("- Budget line L2", "", "- Budget line L2"),
    ],
)
def test_pages_keep_only_budget_lines_in_the_text(text, name, on_pages):
    assert figures.name_of(text) == name
    assert figures.is_budget_line(text) is (on_pages == BUDGET)
    assert figures.words_for_pages(text) == on_pages


def test_the_words_end_where_the_figures_begin():
    text = f" We decide. \n\n{BUDGET}\n\n{STANDARD}\n"
    assert figures.split(text) == (" We decide.", [BUDGET, STANDARD])
    assert figures.words_for_pages(text) == f" We decide.\n\n{BUDGET}"


@pytest.mark.parametrize(
    ("shares", "expected"),
    [
        ("own share EUR 20,000", ""),
        ("nothing", "This line cannot be read: - Budget line L2"),
        ("health EUR 1.00", "No department has the code health. The codes are: tourism."),
        ("own share USD 1.00", "Use EUR for amounts, not USD."),
        ("own share EUR 20.000", "The amount 20.000 is ambiguous. Use the format EUR 20,000.00."),
    ],
)
def test_a_line_is_never_guessed_at(shares, expected):
    assert says(refusal(figures.read, [f"- Budget line L2, Fair: {shares}"], "EUR", CODES), expected)


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("Words.", "Other words.", ""),
        (BUDGET, "", ""),
        (BUDGET, f"{STANDARD}\n\n{BUDGET}", ""),
        (BUDGET, f"{BUDGET}\nWords.", f"You can only change the amounts in this line: {BUDGET}"),
    ],
)
def test_figures_are_replaced_only_by_figures(old, new, expected):
    assert says(refusal(figures.check_line, old, new), expected)


LOGGED = {"kind": "other", "code": "A", "title": "Lease", "own": 5, "shares": {"1": 7}, "cost": "rent"}


@pytest.mark.parametrize(
    ("logged", "matches"),
    [([LOGGED], True), ([{"code": "A"}], True), ([LOGGED | {"own": 6}], False), ([], False), ([LOGGED, LOGGED], False)],
)
def test_subjects_have_every_value_that_the_log_holds(logged, matches):
    assert figures.match_logged_subjects([SubjectDraft("other", "A", "Lease", 5, {1: 7}, "rent")], logged) is matches
