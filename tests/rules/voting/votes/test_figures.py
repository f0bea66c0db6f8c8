"""The figures of a motion as lines of its text."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from govern.kernel.errors import InputError
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.subjects import SubjectDraft

CODES = {1: "tourism", 2: "health"}
CAMPAIGN = "- Budget line L2, Campaign: abroad: own share EUR 18,000.00; tourism EUR 1,250.50"
STANDARD = "- Standard CARE-1.0, Care Standard v1.0: reviewed by health"
SUBJECTS = [
    SubjectDraft("budget_line", "L2", "Campaign: abroad", 18_000_00, {1: 1_250_50}),
    SubjectDraft("standard", "CARE-1.0", "Care Standard v1.0", 0, {2: 0}),
]


def test_the_lines_stand_below_the_words_and_are_read_back():
    text = figures.write("We decide.\n\n1. This.", SUBJECTS, "EUR", CODES)
    assert text == f"We decide.\n\n1. This.\n\n{CAMPAIGN}\n{STANDARD}"
    assert figures.split(text) == ("We decide.\n\n1. This.", [CAMPAIGN, STANDARD])
    assert figures.read([CAMPAIGN, STANDARD], "EUR", CODES) == SUBJECTS
    assert figures.name_of(CAMPAIGN) == "Budget line L2"


def test_the_kind_of_cost_stands_behind_the_shares():
    subject = SubjectDraft("budget_line", "L2", "Campaign: abroad", 18_000_00, {1: 1_250_50}, "printed matter")
    line = f"{CAMPAIGN}; kind of cost printed matter"
    assert figures.write("", [subject], "EUR", CODES) == line
    assert figures.read([line], "EUR", CODES) == [subject]


def test_what_has_no_figures_has_no_line():
    assert figures.write("We admit.", [SubjectDraft("admission", "A-1", "Bright Arch")], "EUR", CODES) == "We admit."


@pytest.mark.parametrize(
    "text",
    ["We decide.", "- Standard procedures, and more.", "Line L2 is EUR 60,000.", "", "- A: b\n- C, d: e EUR 5\n"],
)
def test_words_are_no_figures(text):
    assert figures.split(text) == (text, [])


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("- Budget line L2, Fairs: own share USD 5.00", "Use EUR"),
        ("- Budget line L2, Fairs: turism EUR 5.00", "code turism"),
        ("- Budget line L2, Fairs: own share EUR 20.000", "is ambiguous"),
        ("- Budget line L2, Fairs: own share EUR 15,5", "cannot be read"),
        ("Budget line L2 is 40,000", "cannot be read"),
    ],
)
def test_a_line_that_cannot_be_read_says_why(line, said):
    with pytest.raises(InputError, match=said):
        figures.read([line], "EUR", CODES)


def test_a_line_gives_way_to_lines_alone():
    figures.check_line(CAMPAIGN, CAMPAIGN.replace("18,000.00", "20000") + f"\n\n{STANDARD}\n")
    figures.check_line(CAMPAIGN, "")
    figures.check_line("Any words.", "Other words.")
    with pytest.raises(InputError, match="only change the amounts"):
        figures.check_line(CAMPAIGN, "Line L2 is EUR 40,000, of which Tourism 20,000.")


SIGNS = st.text("abcXYZ 0129:;.-'", min_size=1, max_size=12).map(lambda text: " ".join(f"x{text}x".split()))
DRAFTS = st.builds(
    SubjectDraft,
    st.sampled_from(sorted(figures.KINDS)),
    SIGNS,
    SIGNS,
    st.integers(0, 10**13 - 1),
    st.dictionaries(st.sampled_from([1, 2]), st.integers(0, 10**13 - 1), min_size=1),
)


@given(st.lists(DRAFTS, max_size=5), st.sampled_from(["EUR", "JPY", "KWD"]))
def test_whatever_is_written_is_read_back_to_the_minor_unit(subjects, currency):
    words, lines = figures.split(figures.write("We decide.", subjects, currency, CODES))
    assert (words, figures.read(lines, currency, CODES)) == ("We decide.", subjects)
