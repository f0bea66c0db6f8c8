"""What the page beside a document takes from earlier meetings and the register, and what it warns of."""

from datetime import date, timedelta

import pytest
from lxml import html

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.rules.document_cues import suggest_decision
from govern.people.accounts.models import Appointment
from govern.tasks.models import Task
from tests.support.facts_page import Facts, upload
from tests.support.mailbox import Mailbox
from tests.support.moving_in import stored
from tests.support.pages import has, text_in

HEAD = "Tarea\tResponsable\tFecha\n"


def record(cluster, day, text):
    client = cluster.secretary.client()
    form = {"body": cluster.board_id, "title": "Sesión", "day": day, "starts": "9:00", "ends": "10:00"}
    answer = client.post("/meetings/record", data=form | {"text": text, "guided": "y", "as_document": "y"})
    return Facts(client, int(answer.location.split("/")[2]))


def with_tasks(cluster, day, due, *tasks):
    facts = record(cluster, day, HEAD + "\n".join(f"{title}\t{owner}\t{due}" for title, owner in tasks))
    facts.press("present")
    for _title, owner in tasks:
        facts.mark("Tarea", owner)
    return facts


@pytest.mark.slow
def test_a_task_that_is_carried_over_replaces_the_open_one(small_cluster):
    first = [("Directorio", "Tomás"), ("Cotizaciones", "Vicente"), ("Oficio", "Patricia")]
    with_tasks(small_cluster, "2026-10-15", "15/12/2026", *first).send()
    facts = with_tasks(small_cluster, "2026-11-16", "29/01/2027", ("directorio", "Tomás"), ("Cotizaciones", "Sara"))
    mailbox = Mailbox()
    mailbox.take()
    facts.send(done="3")

    tasks = stored(Task)
    assert [task.state for task in tasks] == ["cancelled", "cancelled", "done", "open", "open"]
    assert tasks[3].due_on == date(2027, 1, 29)
    assert len(mailbox.take(to=small_cluster.treasurer.email)) == 1, "only the minutes, as he keeps his task"
    assert len(mailbox.take(to=small_cluster.vice_chair.email)) == 2


@pytest.mark.slow
def test_she_chooses_between_open_tasks_with_the_same_title(small_cluster):
    with_tasks(small_cluster, "2026-10-15", "15/12/2026", ("Cifras", "Tomás"), ("Cifras", "Vicente")).send()
    facts = record(small_cluster, "2026-11-16", HEAD + "Cifras\tVicente\t29/01/2027")
    facts.press("present")
    key = facts.mark("Tarea", "Cifras")
    assert facts.why_refused()
    facts.send(**{f"{key}-replaces": 2})
    assert [task.state for task in stored(Task)] == ["open", "cancelled", "open"]


def test_who_has_resigned_since_is_named_before_the_attendance_is_ticked(small_cluster):
    db.session.get(Appointment, small_cluster.treasurer.appointment_id).ended_at = clock.now() - timedelta(hours=1)
    facts = record(small_cluster, "2026-11-16", "Acta")
    assert "Tomás Gil" in text_in(facts.page(), "left-out")


def test_her_yes_outlasts_a_refusal_but_not_a_change_of_what_was_shown(small_cluster):
    facts = record(small_cluster, "2026-11-16", "Acta")

    def stays_ticked(**changes):
        return html.fromstring(facts.press("send", may_read="y", **changes).text).get_element_by_id("may_read").checked

    assert stays_ticked()
    assert not stays_ticked(shown="another version")


def test_a_document_of_another_day_gets_a_warning(small_cluster):
    facts = record(small_cluster, "2026-11-16", "Acta del 20 de febrero de 2024")
    assert "2024" in text_in(facts.page(), "other-day")
    upload(facts.client, facts.meeting, "Convocada el 2/11/2026.\n\nActa del 16 de noviembre de 2026")
    assert not has(facts.page(), "other-day")


def test_an_appointment_proposes_its_outcome():
    assert suggest_decision("Se elige por unanimidad al Consejo.").outcome == "unanimous"
    assert suggest_decision("No se elige al Consejo.").outcome is None
