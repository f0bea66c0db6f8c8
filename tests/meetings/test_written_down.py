"""What is written down for everybody is in the cluster's language, whoever presses the button."""

import csv
import io
from datetime import date, timedelta

import pytest
from flask_babel import force_locale
from openpyxl import load_workbook
from sqlalchemy import select, update

from govern.extensions import db
from govern.finance.dues.rules.standing import Standing
from govern.kernel import clock
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import agreed as agreed_actions
from govern.meetings.actions.corrections import answer_correction, ask_correction
from govern.meetings.actions.proposals import propose_item
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.item_lines import get_item_line
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.minutes import list_corrections
from govern.meetings.queries.next_agenda import first_items
from govern.meetings.rules.corrections import ListChange
from govern.meetings.rules.lifecycle import Presence
from govern.people.accounts.actions.auth_methods import stop_second_step
from govern.people.accounts.models import User
from govern.services.cluster.models import Cluster
from govern.services.cluster.queries import in_cluster_language
from govern.services.notifications.models import Mail
from govern.tasks.actions.messages import ask_for_time
from govern.tasks.actions.reassigning import reassign_task
from govern.tasks.actions.tasks import assign_task
from govern.tasks.models import TaskEvent
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import SECRETARIAT, Share
from govern.voting.bylaws.rules.roll import member_line
from govern.web.sheets import csv_file, xlsx_file
from tests.support.counting import MEMBER
from tests.support.meetings import START, circulated, found, hold, plan

pytestmark = pytest.mark.ci

OWED = "Nothing is owed."


@pytest.fixture
def house(app, at_d):
    """An English cluster whose people read Portuguese."""
    house = found()
    db.session.execute(update(User).values(locale="pt_PT"))
    db.session.commit()
    return house


@pytest.fixture
def petra(app, house):
    return app.test_client().as_user(house.people["petra"])


def test_more_time_for_a_task(house, petra):
    task = assign_task(house["staff"], title="Send the report", due_on=date(2026, 12, 1))
    ask_for_time(house["staff"], task, until=date(2026, 12, 20), reason="Holidays")
    db.session.commit()
    assert petra.post(f"/tasks/{task.id}/longer/answer", data={"grant": "y"}).status_code == 303
    assert "Until the end of Sun 20 Dec 2026" in db.session.scalars(select(TaskEvent.note)).all()


def test_the_release_of_an_own_purchase(house, petra):
    meeting_id = plan(house).id
    item = {"title": "Price of the auditor's offer", "purpose": "Choose.", "kind": "discussion", "minutes_planned": "5"}
    petra.post(f"/meetings/{meeting_id}/items/new", data=item)
    assert petra.post(f"/meetings/items/{list_items(meeting_id)[2].id}/release").status_code == 303
    assert list_items(meeting_id)[2].release_reason == "A purchase by the cluster itself"


def test_the_agenda_that_writes_itself(house):
    last = hold(house)
    with clock.frozen_at(START + timedelta(hours=3)), force_locale("pt_PT"):
        asked = first_items(get_meeting(last.id))[0]
    assert asked.purpose == "Do the minutes reflect what was said and agreed?"


def test_what_is_put_right_in_circulated_minutes(house):
    db.session.execute(update(Cluster).values(locale="pt_PT"))
    staff, day = house["staff"], date(2027, 1, 31)
    with clock.frozen_at(START + timedelta(hours=3)):
        meeting = circulated(house)
        item = list_items(meeting.id)[0]
        agreed_actions.assign_task(staff, item, title="Brochures", due_on=day, member_id=house.members["M01"])
        [agreed] = get_item_line(staff, item).agreed
        task = get_task(agreed.task_id)
        reassign_task(staff, task, Share(SECRETARIAT), due_on=day)
        agreed_actions.correct_line(staff, task)
        asked = ask_correction(house["chair"], meeting, text="Not there.")
        absent = ListChange(line_id=list_attendance(meeting.id)[0].id, presence=Presence.ABSENT)
        answer_correction(staff, asked, accepted=True, change=absent)
    _added, owed, there = (correction.text_after for correction in list_corrections(meeting.id))
    assert owed.startswith("Brochures. Responsável: Secretariado, prazo ")
    assert there.endswith(": Ausente")


def test_a_mail_is_in_the_language_of_its_reader(house, petra):
    """Not in that of whoever causes it."""
    db.session.execute(update(User).where(User.id == house.people["irene"]).values(locale="en"))
    propose_item(house["chair"], house.board, title="Shared ambulance", purpose="Talk.")
    plan(house)
    db.session.commit()
    assert petra.post("/meetings/proposals/1/take").status_code == 303
    mail = db.session.scalars(select(Mail).where(Mail.key.startswith("proposal:"))).one()
    assert (mail.language, "Your proposal is on the agenda for this meeting: Board meeting." in mail.text) == (
        "en",
        True,
    )


def test_the_role_in_an_invitation(house, petra):
    typed = {"email": "ana@example.org", "name": "Ana Reis", "role": "treasurer", "target": "", "document": ""}
    assert petra.post("/people/invite", data=typed).status_code == 303
    assert " as treasurer (" in db.session.scalars(select(Mail.text).where(Mail.to == "ana@example.org")).one()


def test_what_has_changed_about_an_account(house):
    """A lost second step goes at a sign-in, where nobody's language is known yet."""
    irene = db.session.get(User, house.people["irene"])
    irene.locale = "en"
    with force_locale("pt_PT"):
        stop_second_step(house["staff"], irene)
    told = db.session.scalars(select(Mail.text).where(Mail.key.startswith("account:"))).one()
    assert told.startswith("You no longer need a code")


def test_why_something_was_refused(app, at_d, house):
    with force_locale("pt_PT"):
        assert str(RuleBrokenError(_(OWED))) == "Nada é devido."
        assert in_cluster_language(RuleBrokenError(_(OWED))) == in_cluster_language(InputError(_(OWED))) == OWED
    db.session.execute(update(Cluster).values(locale="pt_PT"))
    assert in_cluster_language(InputError([_(OWED), _(OWED)])) == "Nada é devido.\nNada é devido."


def test_two_sentences_together_are_still_the_readers(app):
    late = Standing(good=False, days_overdue=9, owed_minor=1, overdue_minor=1, reason=_(OWED), way_out=_(OWED))
    line = member_line(MEMBER, late, 1)
    assert line.reason == f"{OWED} {OWED}", "as it is stored"
    with app.test_request_context(), force_locale("pt_PT"):
        assert str(line.reason) == "Nada é devido. Nada é devido."


def test_a_table_is_in_the_language_of_whoever_takes_it(app):
    with app.test_request_context(), force_locale("pt_PT"):
        plain = csv_file([_(OWED)], [[_(OWED)]])
        book = xlsx_file("Table", [_(OWED)], [[_(OWED)]])
    assert list(csv.reader(io.StringIO(plain.decode("utf-8-sig")))) == [["Nada é devido."]] * 2
    assert [row[0].value for row in load_workbook(io.BytesIO(book)).active.rows] == ["Nada é devido."] * 2
