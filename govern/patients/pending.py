"""The to-do items of a round: a member's answer, and the secretariat's last step."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Select, bindparam, exists, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.patients.models import PatientAnswer, PatientRound
from govern.patients.queries.answers import find_own_member_id
from govern.patients.rules.access import may_answer_patient_round, may_manage_patient_rounds
from govern.patients.rules.rounds import first_day_of_result
from govern.pending import PendingItem, PendingKind
from govern.people.members.models import Member

ANSWER = PendingKind(name="patient_figures", menu_entry="patients", icon="activity", action=_("Submit your figures"))
RESULT = PendingKind(name="patient_result", menu_entry="patients", icon="activity", action=_("Calculate the totals"))


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    if may_answer_patient_round(actor):
        yield from _list_answers_to_give(actor, today)
    elif may_manage_patient_rounds(actor):
        yield from _list_results_to_show(today)


def _list_answers_to_give(actor: Actor, today: date) -> Iterator[PendingItem]:
    for row in fetch_rows(_select_unanswered(today), member_id=actor.member_id):
        categories = f"{row.patient_categories} {row.night_categories}".split()
        if str(row.category_id) in categories and find_own_member_id(actor, today) is not None:
            headline = _("Your %(year)s figures for patients from abroad", year=str(row.year))
            yield PendingItem(
                ANSWER, headline, link_to("patients.answer", patient_round_id=row.year), due_on=row.closes_on
            )


def _list_results_to_show(today: date) -> Iterator[PendingItem]:
    for year, closes_on in fetch_rows(_select_without_result()):
        if first_day_of_result(year, closes_on) <= today:
            headline = _("The %(year)s figures for patients from abroad are ready to release", year=str(year))
            yield PendingItem(RESULT, headline, link_to("patients.show_round", patient_round_id=year))


@build_once
def _select_unanswered(today: date) -> Select[*tuple[Any, ...]]:
    has_answered = exists().where(PatientAnswer.year == PatientRound.year, PatientAnswer.member_id == Member.id)
    asks = (PatientRound.patient_categories, PatientRound.night_categories)
    return (
        select(PatientRound.year, PatientRound.closes_on, *asks, Member.category_id)
        .join_from(PatientRound, Member, Member.id == bindparam("member_id"))
        .where(PatientRound.result_at.is_(None), PatientRound.closes_on >= today, ~has_answered)
        .order_by(PatientRound.year)
    )


@build_once
def _select_without_result() -> Select[*tuple[Any, ...]]:
    rounds = select(PatientRound.year, PatientRound.closes_on)
    return rounds.where(PatientRound.result_at.is_(None)).order_by(PatientRound.year)
