"""Agendas as people write them in mails and in Word."""

from datetime import date

import pytest

from govern.meetings.rules.agenda_text import ItemText, agenda_text, read_agenda
from govern.meetings.rules.lifecycle import ItemKind
from govern.meetings.rules.next_meeting import next_day, next_title

KINDS = {"decision": ItemKind.DECISION, "discussion": ItemKind.DISCUSSION, "for information": ItemKind.INFORMATION}
MONTHS = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
]


def read(text):
    items, _left_out = read_agenda(text, KINDS)
    return [(item.title, item.purpose, item.minutes_planned) for item in items]


@pytest.mark.parametrize(
    ("text", "items"),
    [
        ("Welcome\nBudget 2027", [("Welcome", "", None), ("Budget 2027", "", None)]),
        (
            "1. Welcome (5 min)\n2. Budget - adopt the draft, 20 min\n3) Elections\n   Elect two members.\n",
            [("Welcome", "", 5), ("Budget", "adopt the draft", 20), ("Elections", "Elect two members.", None)],
        ),
        (
            "• Welcome 5'\n• Budget: draft (20 minutes)\n  Adopt it.",
            [("Welcome", "", 5), ("Budget: draft", "Adopt it.", 20)],
        ),
        ("1. Welcome (1h)\n2. Budget (1 h 30, decision)", [("Welcome", "", 60), ("Budget", "", 90)]),
        ("   1\tWelcome\t5 min\n   2\tBudget\t10 Min.", [("Welcome", "", 5), ("Budget", "", 10)]),
        ("TOP 1: Begrüßung\nTOP 2: Haushalt (10 Minuten)", [("Begrüßung", "", None), ("Haushalt", "", 10)]),
        (
            "14:00-14:10 Welcome\n14:10 \u2013 14:40 Budget \u2013 adopt it",
            [("Welcome", "", 10), ("Budget", "adopt it", 30)],
        ),
        ("Budget \u2013 20 min \u2013 Adopt it", [("Budget", "Adopt it", 20)]),
        (
            "1. Reports\n1.1 Treasurer\n1.2 Auditor\n2. 20 years of the cluster",
            [("Reports", "1.1 Treasurer\n1.2 Auditor", None), ("20 years of the cluster", "", None)],
        ),
        ("Plan 2026 \u2013 2028", [("Plan 2026 \u2013 2028", "", None)]),
        ("7:45 p.m. Grant\n8:00PM - Close", [("Grant", "", None), ("Close", "", None)]),
        ("11:45 am to 12:45 pm Budget\n12:45-1:15 Lunch", [("Budget", "", 60), ("Lunch", "", 30)]),
        ("9:00 amendments\n9:30 Am Markt", [("amendments", "", None), ("Am Markt", "", None)]),
        ("23:50-0:10 Uhr Ende", [("Ende", "", 20)]),
        ("I. Welcome\nII. Reports\n   A. Treasurer", [("Welcome", "", None), ("Reports", "A. Treasurer", None)]),
        ("I. Costa reports", [("I. Costa reports", "", None)]),
        ("", []),
    ],
)
def test_agendas_are_read_as_they_are_written(text, items):
    assert read(text) == items


def test_what_stands_above_item_1_is_told():
    items, left_out = read_agenda("Dear all,\n\nAgenda\n1. Welcome (decision)\n2. End", KINDS)
    assert left_out == ["Dear all,", "Agenda"]
    assert [item.kind for item in items] == [ItemKind.DECISION, None]


def test_a_text_without_lines_is_no_trouble():
    [item] = read_agenda("Budget" + " ,-" * 30_000 + " 5 min", KINDS)[0]
    assert item.minutes_planned is None


def test_our_own_text_reads_the_same():
    text = "1. Plan \u2013 first reading (60 min, discussion)\n   Which goals?\n   - tourism\n"
    text += "2. Report (5 min, for information)"
    items, _left_out = read_agenda(text, KINDS)
    assert agenda_text(items, KINDS) == text


def test_the_next_meeting_keeps_rhythm_and_weekday():
    met = [date(2026, 11, 30), date(2026, 9, 28)]
    assert next_day(met, date(2026, 12, 8)) == date(2027, 1, 25), "the last Monday"
    assert next_day(met[:1], date(2026, 12, 8)) == date(2026, 12, 28)
    assert next_day(met, date(2027, 5, 4)) == date(2027, 5, 10), "a Monday again, with notice"
    title = next_title("Board in November 2026", met[0], date(2027, 2, 1), MONTHS)
    assert title == "Board in February 2027"


def test_an_answered_mail_is_read_without_its_greetings():
    mail = """> Dear all,
>
> here is our agenda:
>
> 1. Welcome
> 2. Budget 2027
>    The draft is attached.
>
> Best regards,
> Petra Lund, Secretariat"""
    items, left_out = read_agenda(mail, KINDS)
    assert [(item.title, item.purpose) for item in items] == [
        ("Welcome", ""),
        ("Budget 2027", "The draft is attached."),
    ]
    assert left_out == ["Dear all,", "here is our agenda:", "Best regards,", "Petra Lund, Secretariat"]


def test_what_stands_apart_below_every_item_belongs_to_it():
    apart = "1. Welcome\n\nThe chair opens.\n\n2. Budget 2027\n\nAdopt the draft.\n"
    assert read(apart) == [("Welcome", "The chair opens.", None), ("Budget 2027", "Adopt the draft.", None)]


@pytest.mark.parametrize(
    ("text", "items", "left_out"),
    [
        ("1.\u00a0Rooms\r\n2. Cars", [ItemText("Rooms", line=1), ItemText("Cars", line=2)], []),
        (
            "Rooms (Closed; 5 min/9 min, Decision) (old)",
            [ItemText("Rooms (old)", "", 5, ItemKind.DECISION, 1, confidential=True)],
            [],
        ),
        ("Rooms (5 min) (closed) 7 min", [ItemText("Rooms", "", 7, None, 1, confidential=True)], []),
        (
            "Rooms - rent - 5 min - or buy - 9 min\n Now.\n Here.",
            [ItemText("Rooms", "rent \u2013 or buy\nNow.\nHere.", 5, line=1)],
            [],
        ),
        ("Rooms - north\n- Rent one.", [ItemText("Rooms - north", "- Rent one.", line=1)], []),
        ("Known - title", [ItemText("Known - title", line=1)], []),
        (
            "23:50-00:10 Rooms\n9:00 Cars\n9:00-9:00 End",
            [ItemText("Rooms", "", 20, line=1), ItemText("Cars", line=2), ItemText("End", line=3)],
            [],
        ),
        (
            "1 Rooms\n5 are free\nItem 7 Cars\n9. End",
            [ItemText("Rooms", "5 are free", line=1), ItemText("Cars", line=3), ItemText("End", line=4)],
            [],
        ),
        ("3. Floor\n1. Rooms\n\nRent one.", [ItemText("Rooms", "Rent one.", line=2)], ["3. Floor"]),
        (
            "\n- Rooms\n- Cars\nBuy.\n\n Two.\n\nRegards\nAna",
            [ItemText("Rooms", line=2), ItemText("Cars", "Buy.\nTwo.", line=3)],
            ["Regards", "Ana"],
        ),
        ("1. Rooms\n\n2. Cars\n\nRegards", [ItemText("Rooms", line=1), ItemText("Cars", line=3)], ["Regards"]),
        (
            "1. Rooms\n\nRent.\n2. Cars\n\nBuy.",
            [ItemText("Rooms", "Rent.", line=1), ItemText("Cars", "Buy.", line=4)],
            [],
        ),
        ("x" * 394 + " 5 min", [ItemText("x" * 394, "", 5, line=1)], []),
        ("x" * 395 + " 5 min", [ItemText("x" * 395 + " 5 min", line=1)], []),
    ],
)
def test_each_fact_is_read_only_where_it_cannot_be_meant_otherwise(text, items, left_out):
    assert read_agenda(text, KINDS, ["Known - title"]) == (items, left_out)


def test_an_agenda_is_written_with_the_first_word_for_each_kind():
    items = [ItemText("Rooms", "Rent.\nNow.", 5, ItemKind.DECISION, confidential=True), ItemText("Cars")]
    text = agenda_text(items, KINDS | {"decisão": ItemKind.DECISION})
    assert text == "1. Rooms (5 min, decision, closed)\n   Rent.\n   Now.\n2. Cars"
