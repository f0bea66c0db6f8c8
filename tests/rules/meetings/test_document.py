"""What a paragraph of minutes proposes, and how the released preview lays a text against the agenda."""

import re
from dataclasses import astuple
from datetime import date

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from govern.meetings.routes.released_preview import join_paragraphs, lay_out, suggest_attendance
from govern.meetings.rules.document_cues import read_task, suggest_decision, suggest_due_day
from govern.texts.files import read_file
from govern.texts.layout import Piece
from tests.support.minutes_files import MINUTES, TITLES, odt

STYLES = {
    "headings": MINUTES,
    "pasted": MINUTES.replace("## ", "").replace("\n\n", "\n"),
    "bare titles": re.sub(r"## \d\. ", "", MINUTES),
    "bold": re.sub(r"## (.*)", r"**\1**", MINUTES),
    "item": re.sub(r"## (\d)\.", r"Item \1:", MINUTES),
    "reworded": MINUTES.replace("3. Insurance", "3. Our cover"),
    "one unstyled": MINUTES.replace("## 3. Insurance", "INSURANCE"),
    "agenda first": "".join(f"{n}. {title}\n" for n, title in enumerate(TITLES, 1)) + "\n" + MINUTES,
    "table": re.sub(r"## (\d)\. (.*)\n\n(.*)\n*", r"| \1 | \2 | \3 |\n", MINUTES),
    "inner list": MINUTES.replace("## ", "").replace("Decided, u", "1. One offer\n2. Another\n\nDecided, u"),
}


@pytest.mark.parametrize("style", STYLES)
def test_each_part_finds_its_item(style):
    sections = lay_out(STYLES[style], TITLES)
    assert [section.position for section in sections] == [None, 1, 2, 3, 4, 5, 6]
    assert [paragraph.words for paragraph in sections[3].paragraphs[-2:]] == [
        "Decided, unanimously: we take the liability policy.",
        "Action: Petra to sign it.",
    ]


def test_without_an_agenda_the_items_are_found_inside_the_frame():
    text = (
        "1. Agenda:\n   1. Lease\n      1. Decision: sign\n   2. Staff\n2. Approval:\n   1. Ana\n3. Next meeting: May"
    )
    assert [section.heading.title for section in lay_out(text, []) if section.is_business] == ["Lease", "Staff"]


PIECES = ["## ", "1. ", "3) ", "- ", "\n", "\n\n", "   ", "| ", "**", "Finances ", "Action: ", "so. ", "---\n", "2 "]


@settings(derandomize=True, max_examples=150, deadline=None)
@given(st.lists(st.sampled_from(PIECES), max_size=30))
def test_no_word_is_lost_or_moved(pieces):
    text = "".join([*pieces, "End"]).strip()
    sections = lay_out(text, TITLES)
    laid_out = " ".join(join_paragraphs(section.paragraphs) for section in sections)
    assert re.findall(r"\w+", laid_out) == re.findall(r"\w+", text)


def test_only_those_listed_as_present_are_suggested():
    text = "Attendees:\n\n* Ana Reis\n\nAbsent:\n\n* Rui Sá\n\nEva Lund was thanked."
    assert suggest_attendance(text, ["Ana Reis", "Rui Sá", "Eva Lund"]) == {"Ana Reis": "present", "Rui Sá": "absent"}


def test_opendocument_keeps_numbers_and_sets_comments_and_deletions_aside():
    styles = '<list-style name="L"><list-level-style-number level="1" num-format="a" num-suffix=")"/></list-style>'
    body = (
        "<tracked-changes><deletion><p>Struck</p></deletion></tracked-changes>"
        '<list style-name="L"><list-item><p>One<o:annotation><p>Sure?</p></o:annotation><s/>more</p></list-item></list>'
        '<list style-name="L" continue-numbering="true"><list-item><p>Two</p></list-item></list>'
    )
    text, asides = read_file(odt(body, styles))
    assert (text, [aside.words for aside in asides]) == ("a) One more\n\nb) Two", ["Struck", "Sure?"])


@pytest.mark.parametrize("rest", [". Finn Fern was ill.", "; Finn Fern sent apologies.", "\nFinn Fern (absent)"])
def test_what_follows_the_list_is_not_part_of_it(rest):
    assert suggest_attendance(f"Present: Dr. Ana Reis{rest}", ["Ana Reis", "Finn Fern"]) == {"Ana Reis": "present"}


def test_a_due_day_without_a_year_is_the_next_one():
    days = [suggest_due_day(words, date(2026, 11, 30)) for words in ("by 1 March", "by 5 December", "by 3 votes")]
    assert days == [date(2027, 3, 1), date(2026, 12, 5), None]


@pytest.mark.parametrize(
    ("words", "outcome", "figures"),
    [
        ("Motion carries.", "adopted", None),
        ("The budget was approved (unanimous).", "unanimous", None),
        ("Se acuerda por unanimidad mantener la reserva.", "unanimous", None),
        ("Bütçe 4 kabul, 1 ret, 2 çekimser oyla kabul edildi.", "adopted", (4, 1, 2)),
        ("Approved with 4 for, 1 against and two abstentions.", "adopted", None),
        ("The budget will be approved in May.", None, None),
        ("The budget was not approved.", None, None),
        ("The item was carried over.", None, None),
    ],
)
def test_only_a_plainly_stated_outcome_is_proposed(words, outcome, figures):
    proposed = suggest_decision(words)
    assert (proposed.text, proposed.outcome, proposed.figures and astuple(proposed.figures)) == (
        words,
        outcome,
        figures,
    )


@pytest.mark.parametrize(
    ("words", "owners"),
    [
        ("Rui and Ana Reis will write to Eva.", [3, 1]),
        ("Ana will write.", []),
        ("Rui's report is to be printed.", []),
        ("Write to Eva.", []),
        ("Reservar el puesto. Responsable: Eva Lund.", [4]),
    ],
)
def test_only_a_plainly_stated_owner_is_proposed(words, owners):
    names = {1: "Ana Reis", 2: "Ana Paz", 3: "Rui Sá", 4: "Eva Lund"}
    assert read_task(Piece(0, words), names, date(2026, 11, 30)).user_ids == owners


def test_a_deadline_below_a_task_is_asked_about():
    task = read_task(Piece(0, "Reservar el puesto"), {}, date(2026, 11, 30), ["Responsable: Eva", "Plazo: 30/01/2027"])
    assert (task.due_on, task.when) == (None, "Plazo: 30/01/2027")
