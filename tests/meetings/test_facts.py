"""What the page beside a document takes from earlier meetings and the register, and what it warns of."""

from datetime import date, timedelta
from urllib.parse import urlsplit

import pytest
from lxml import html

from govern.extensions import db
from govern.finance.dues.actions.tariffs import adopt_document, save_draft
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.meetings.actions.attendance import record_attendance
from govern.meetings.models import ActionItem, Attendance, Correction, ItemConflict, ItemDecision
from govern.meetings.queries.decided_checks import DecisionChecker
from govern.meetings.queries.document import get_notes
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.seal import parts_of, read_whole
from govern.meetings.rules.document_cues import suggest_decision
from govern.meetings.rules.lifecycle import Presence
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_user
from govern.tasks.models import Task
from govern.voting.votes.models import Decision
from tests.support.bills import scale
from tests.support.decided import confirm
from tests.support.factories import actor_of
from tests.support.facts_page import Facts, upload
from tests.support.mailbox import Mailbox
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import figures_in, has, leads_to, text_in, to_do
from tests.support.paper import undo
from tests.support.seats import press, write_up

pytestmark = pytest.mark.ci

FLAT_FEE = scale(rules=[{"name": "Cuota", "components": [{"formula": "1000"}]}])
HEAD = "Tarea\tResponsable\tFecha\n"


def record(cluster, day, text):
    client = cluster.secretary.client()
    form = {"body": cluster.board_id, "title": "Sesión", "day": day, "starts": "9:00", "ends": "10:00"}
    answer = client.post("/meetings/record", data=form | {"text": text})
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


def test_the_minutes_do_not_repeat_the_tasks_of_their_document(small_cluster):
    facts = with_tasks(small_cluster, "2026-10-15", "15/12/2026", ("Cifras", "Tomás"), ("Oficio", "Sara"))
    facts.send()
    client = facts.client
    assert (stored(ActionItem), list_items(1)) == ([], [])
    assert {task.source_label for task in stored(Task)} == {"Sesión"}
    assert "Cifras" in text_in(small_cluster.chair.client().get("/meetings/1"), "agreed")
    assert small_cluster.treasurer.client().get("/tasks/1").status_code == 200
    assert client.get("/meetings/items/1").location.startswith("/meetings/1/minutes")
    assert client.get("/meetings/items/1/conflicts").status_code == 404

    edit_task(client, 1, title="Cifras anuales")
    facts.press("task 1")
    key = get_notes(1).marks[0].key
    facts.send(**{f"{key}-title": "Informe", f"{key}-people": small_cluster.treasurer.id})
    assert (len(stored(Task)), stored(Correction), get_meeting(1).revised_at) == (3, [], None)
    assert leads_to(facts.page(), f"/tasks/3/edit?next={facts.address}", "entered")
    with clock.frozen_at(clock.now() + timedelta(days=11)):
        client = small_cluster.secretary.client()
        assert client.post("/meetings/1/approve").status_code == 303
        assert client.get("/meetings/1/minutes/print").text.count("Cifras") == 1
    assert [name for name in parts_of(read_whole(get_meeting(1))) if "item" in name] == []
    assert faults_of_check() == []


def test_a_corrected_file_keeps_its_tasks_and_asks_to_check_the_changed_one(small_cluster):
    facts = with_tasks(small_cluster, "2026-10-15", "15/12/2026", ("Cifras del año", "Tomás"), ("Oficio", "Sara"))
    facts.send()
    rows = "Cifras del año\tVicente\t15/12/2026\nOficio\tSara\t15/12/2026\nStand\tSara\t15/12/2026"
    with clock.frozen_at(clock.now() + timedelta(minutes=1)):
        upload(facts.client, 1, HEAD + rows)
        page = facts.page()
        offered = html.fromstring(page.text).xpath("//button[starts-with(@value, 'task 2.')]/@aria-label")
        assert [label for label in offered if "2026" in label and "Stand" not in label] == []
        assert any("Stand" in label for label in offered)
        assert leads_to(page, f"/tasks/2/edit?next={facts.address}", "task-2")
        assert "Oficio" not in text_in(page, "tasks-to-check")
        facts.send()
        assert leads_to(
            facts.client.get("/meetings/1/minutes"), "/tasks/1/edit?next=/meetings/1/minutes", "tasks-to-check"
        )
        edit_task(facts.client, 1, title="Cifras")
    with clock.frozen_at(clock.now() + timedelta(minutes=2)):
        upload(facts.client, 1, HEAD + rows + " o antes")
        assert not has(facts.page(), "tasks-to-check")


def edit_task(client, task_id, **changes):
    assert press(client, client.get(f"/tasks/{task_id}/edit"), "form-card", **changes).status_code == 303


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
    assert text_in(facts.page(), "left-out").endswith("Tomás Gil, Tesorero")
    db.session.execute(db.update(Attendance).values(organisation=""))
    assert text_in(facts.page(), "left-out").endswith("Tomás Gil")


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
    spelled_out = "A los dieciséis días del mes de {month} de dos mil veintiséis.\n\nPlazo: 30 de noviembre de 2026"
    for month, is_other in (("noviembre", False), ("octubre", True)):
        upload(facts.client, facts.meeting, spelled_out.format(month=month))
        assert has(facts.page(), "other-day") == is_other


def test_an_appointment_proposes_its_outcome():
    assert suggest_decision("Se elige por unanimidad al Consejo.").outcome == "unanimous"
    assert suggest_decision("No se elige al Consejo.").outcome is None


SARA_FOR_TOMAS = {"attended3": "excused", "substitute6-holder": 3}


def with_decision(cluster, words="Se aprueba la feria, con 4 votos a favor y 1 en contra."):
    facts = record(cluster, "2026-11-16", words)
    facts.press("present")
    facts.mark("Resolución", "Se aprueba")
    return facts


def count_voters():
    [decided] = stored(ItemDecision)
    return DecisionChecker(get_meeting(1)).read(decided).attended


@pytest.mark.slow
def test_a_substitute_counts_for_an_absent_voter(small_cluster):
    facts = with_decision(small_cluster)
    assert "Sara Nieto" in facts.why_refused(**{"substitute6-holder": 3})
    assert "Tomás Gil" in facts.why_refused(**SARA_FOR_TOMAS, **{"substitute7-holder": 3})
    facts.send(**{"substitute7-holder": 0})
    minutes = facts.client.get("/meetings/1/minutes")
    assert figures_in(minutes, "quorum")[:2] == ["5", "5"]
    assert text_in(minutes, "without-vote").endswith(": Ulises Paz.")

    confirm(small_cluster.chair.client(), 1)
    assert len(stored(Decision)) == 1
    assert has(facts.press("substitutes", **{"substitute6-holder": 0}), "error-summary")
    assert count_voters() == 5


@pytest.mark.slow
def test_who_stood_in_can_be_corrected_in_circulated_minutes(small_cluster):
    facts = with_decision(small_cluster)
    facts.send(**SARA_FOR_TOMAS)
    facts.press("substitutes")
    assert (count_voters(), len(stored(Correction))) == (5, 0)
    facts.press("substitutes", **{"substitute6-holder": 0})
    assert (count_voters(), len(stored(Correction))) == (4, 1)


@pytest.mark.slow
def test_a_substitute_with_a_conflict_of_interest_does_not_count(small_cluster):
    with_decision(small_cluster).send(**SARA_FOR_TOMAS)
    sara = small_cluster.substitute
    db.session.add(ItemConflict(item_id=1, user_id=sara.id, name=sara.name, ground="Su feria", at=clock.now()))
    db.session.commit()
    assert count_voters() == 4


@pytest.mark.slow
def test_billing_points_to_a_decision_on_dues_until_a_fee_scale_names_it(small_cluster):
    secretary = actor_of(get_user(small_cluster.secretary.id), Capacity.STAFF, Role.SECRETARIAT)
    adopt_document(secretary, FLAT_FEE, from_year=2026, adopted_by="Asamblea")
    draft = f"/dues/tariffs/drafts/{save_draft(secretary, FLAT_FEE, from_year=2027).id}"
    facts = with_decision(small_cluster, "Se aprueba aumentar las cuotas 10% a partir de 2027.")
    facts.send(**{html.fromstring(facts.page().text).xpath("//select[contains(@name, '-matter')]/@name")[0]: "none"})
    confirm(small_cluster.chair.client(), 1)
    number = stored(Decision)[0].number
    assert leads_to(facts.client.get("/dues/years/2027"), f"/decisions/{number}", "dues-decisions")

    offered = html.fromstring(facts.client.get(draft).text).get_element_by_id("dues-decisions")
    facts.client.post(next(offered.iterancestors("form")).action, data={"adopted_by": offered[0].get("value")})
    assert not has(facts.client.get("/dues/years/2027"), "dues-decisions")


@pytest.mark.slow
def test_a_decision_that_is_marked_in_a_corrected_document_says_what_it_replaces(small_cluster):
    facts = with_decision(small_cluster, "Se aprueba por unanimidad la feria de 80,000.")
    facts.send()
    confirm(small_cluster.chair.client(), 1)
    upload(facts.client, 1, "Se aprueba por unanimidad la feria de 60,000.")
    key = facts.mark("Resolución", "Se aprueba")
    assert facts.why_refused()
    facts.send(**{f"{key}-replaces": "2026-001"})
    assert [decided.replaces_number for decided in stored(ItemDecision)] == [None, "2026-001"]


@pytest.mark.slow
@pytest.mark.parametrize("is_undone", [False, True])
def test_home_points_from_a_minuted_election_to_the_seats_until_dismissed_or_undone(small_cluster, is_undone):
    facts = with_decision(small_cluster, "Se aprueba por unanimidad la feria.\n\nSe elige por unanimidad a Sara.")
    facts.mark("Resolución", "Se elige")
    facts.send()
    office = facts.client

    def pointers():
        return [link for link in to_do(office.get("/")) if link.startswith("/meetings/decided/")]

    assert pointers() == []
    confirm(small_cluster.chair.client(), 1)
    assert pointers() == ["/meetings/decided/2/seats"]
    page = office.get("/meetings/decided/2/seats")
    assert leads_to(page, "/meetings/decided/2/elected", "form-card")
    if is_undone:
        undo(office, small_cluster.chair.client(), "/votes/on-paper/2")
    else:
        press(office, page, "form-card")
    assert pointers() == []


@pytest.mark.slow
def test_a_substitute_stands_in_without_a_document(small_cluster):
    write_up(small_cluster.board_id, date(2026, 11, 16))
    office = small_cluster.secretary.client()
    record_attendance(SYSTEM, get_meeting(1), dict.fromkeys(range(1, 8), Presence.PRESENT) | {3: Presence.ABSENT})
    assert leads_to(office.get("/meetings/1/minutes/edit"), "/meetings/1/substitutes", "register")
    page = office.get("/meetings/1/substitutes")
    assert press(office, page, "form-card", **{"substitute6-holder": 2}).status_code == 422
    answer = press(office, page, "form-card", **{"substitute6-holder": 3})
    assert "Sara Nieto suplió a Tomás Gil" in text_in(office.get(answer.location), "main")
    assert figures_in(office.get("/meetings/1/minutes/edit"), "register-count")[:2] == ["5", "5"]


@pytest.mark.slow
def test_an_older_answer_beside_the_document_does_not_undo_who_stood_in(small_cluster):
    facts = with_decision(small_cluster)
    facts.press(attended3="excused")
    facts.client.post("/meetings/1/substitutes", data={"substitute6-holder": 3})
    facts.send()
    assert count_voters() == 5


@pytest.mark.slow
def test_earlier_tasks_are_offered_with_their_due_date_and_age(small_cluster):
    with_tasks(small_cluster, "2026-10-15", "15/12/2026", ("Cifras", "Tomás")).send()
    offered = text_in(record(small_cluster, "2026-11-16", "Acta").page(), "earlier-tasks")
    assert "15 dic 2026 · asignada hace 36 días" in offered


def test_a_secretary_who_is_also_administrator_takes_minutes_for_the_secretariat(small_cluster):
    record(small_cluster, "2026-11-16", "Acta").client.post("/meetings/1/attendance", data={"minutes": "1"})
    assert stored(Attendance)[-1].organisation == "Secretaría"


@pytest.mark.reads_back("mail:minutes-waiting")
def test_whoever_has_not_accepted_a_seat_gets_their_tasks_and_a_link_to_the_minutes(app, small_cluster):
    ramon = small_cluster.unaccepted_director
    get_user(ramon.id).locale = "en"
    facts = with_tasks(small_cluster, "2026-11-16", "15/12/2026", ("Directorio", "Ramón"), ("Oficio", "Sara"))
    key = facts.press("task 1").location.partition("#")[2]
    closed = {"title": "Despido", "people": ramon.id, "heading": "Personal (closed)"}
    assert not has(facts.page(), "left-out")
    facts.send(**{f"{key}-{name}": value for name, value in closed.items()})
    [mail] = Mailbox().take(to=ramon.email)
    mail.says("The minutes of the Consejo Directivo are ready.", "Directorio, by Tue 15 Dec 2026", "Task 1,")
    mail.never_says("Despido", "Oficio")
    assert mail.files == {}
    link = urlsplit(mail.button).path
    assert "Oficio" in text_in(app.test_client().post(link, follow_redirects=True), "document-1")
    assert db.session.get(Appointment, ramon.appointment_id).awaits is None
    assert app.test_client().post(link).status_code == 410
