"""Agendas and minutes in Turkish and Spanish, in capitals too."""

from datetime import date

import pytest

from govern.meetings.rules.agenda_text import read_agenda
from govern.meetings.rules.competition import names_no_subject
from govern.meetings.rules.document_cues import suggest_decision, suggest_due_day
from govern.meetings.rules.hints import days_in
from govern.meetings.rules.lifecycle import ItemKind
from govern.voting.votes.rules.minuted import StatedOutcome


@pytest.mark.parametrize("title", ["Dilek ve temenniler", "DİLEK VE TEMENNİLER", "GÜNDEM DIŞI KONULAR"])
def test_any_other_business_is_known(title):
    assert names_no_subject(title)


def test_the_facts_of_an_item_are_read():
    [item], _left_out = read_agenda("1. Bütçe (20 dk, BİLGİ, KAPALI)", {"bilgi": ItemKind.INFORMATION})
    assert (item.title, item.minutes_planned, item.confidential) == ("Bütçe", 20, True)
    assert item.kind is ItemKind.INFORMATION


@pytest.mark.parametrize("words", ["Se acuerda por unanimidad: alquilar la sala.", "Karar, oybirliğiyle: kiralanır."])
def test_a_unanimous_decision_is_suggested(words):
    assert suggest_decision(words).outcome is StatedOutcome.UNANIMOUS


def test_days_are_read():
    assert list(days_in("14 MAYIS 2027")) == [date(2027, 5, 14)]
    assert suggest_due_day("Enviarlo antes del 1 de marzo", date(2027, 1, 14)) == date(2027, 3, 1)
    assert suggest_due_day("01.03.2027 tarihine kadar yazacak", date(2027, 1, 14)) == date(2027, 3, 1)


@pytest.mark.parametrize(
    "words",
    [
        "KARAR: Araç alınması önerisi oy birliğiyle reddedildi.",
        "Karar: Aidat artışı kabul edilmedi.",
        "Acuerdo: no se aprueba la subida.",
        "Decisão: a proposta foi rejeitada.",
        "Decided, unanimously: the motion is not carried.",
    ],
)
def test_what_may_have_failed_is_not_suggested_as_adopted(words):
    assert suggest_decision(words).outcome is None
