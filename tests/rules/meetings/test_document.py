"""What a paragraph of minutes proposes, and how the released preview lays a text against the agenda."""

from dataclasses import astuple
from datetime import date

import pytest

from govern.meetings.rules.document_cues import decision_words, read_task, suggest_decision, suggest_due_day
from govern.texts.files import read_file
from govern.texts.layout import Piece
from tests.support.minutes_files import odt


def test_opendocument_keeps_numbers_and_sets_comments_and_deletions_aside():
    styles = '<list-style name="L"><list-level-style-number level="1" num-format="a" num-suffix=")"/></list-style>'
    body = (
        "<tracked-changes><deletion><p>Struck</p></deletion></tracked-changes>"
        '<list style-name="L"><list-item><p>One<o:annotation><p>Sure?</p></o:annotation><s/>more</p></list-item></list>'
        '<list style-name="L" continue-numbering="true"><list-item><p>Two</p></list-item></list>'
    )
    text, asides = read_file(odt(body, styles))
    assert (text, [aside.words for aside in asides]) == ("a) One more\n\nb) Two", ["Struck", "Sure?"])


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


@pytest.mark.parametrize(
    ("subject", "proposed"),
    [("Rent", "Rent\n\nWe move in May."), ("", "We move in May."), ("Long talk. " * 12, "We move in May.")],
    ids=["short", "none", "long"],
)
def test_a_row_proposes_its_decision_with_a_short_subject(subject, proposed):
    cells = ("4.", subject, "We move in May.", "Irene")
    row = Piece(0, " ".join(cells), cells, columns=("No.", "Subject", "Decision", "Who"))
    assert decision_words(row) == proposed
