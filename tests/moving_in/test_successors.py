"""The second list of a board: its people follow those who stayed until they were replaced."""

import re
from datetime import date, timedelta

import lxml.html
import pytest

from govern.kernel import clock
from govern.people.accounts.queries.people import get_appointment, list_acting_holders
from govern.people.accounts.queries.signed_in import find_actor
from govern.people.accounts.queries.terms import list_terms
from govern.people.bodies.queries import get_body_by_id, get_seat
from govern.services.cluster.queries import get_cluster
from govern.services.notifications.models import Mail
from govern.tasks.actions.giving import give_task
from tests.support import factories
from tests.support.mailbox import Mailbox
from tests.support.moving_in import bring_in, faults_of_check, stored, upload
from tests.support.pages import has, refusal
from tests.support.paper import enter
from tests.support.seats import can_chair, holders_shown, leave, listed, press, write_up

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
DAY = timedelta(days=1)
HEAD = "Name,Office,Body,From,Until,Email,Stays until replaced\n"


@pytest.fixture
def small(small_cluster):
    """The terms of the chair and of two people in seats called Vocal have run out."""
    get_cluster().locale = "en"
    for person in (small_cluster.chair, small_cluster.vice_chair, small_cluster.treasurer):
        get_appointment(person.appointment_id).term_to = TODAY - 10 * DAY
    for person in (small_cluster.vice_chair, small_cluster.treasurer):
        get_seat(person.seat_id).label = "Vocal"
    return small_cluster


def row(office, first=TODAY, name="Nora Quill", email="nora@example.org", last="2028-12-31"):
    return f"{name},{office},BOARD,{first},{last},{email},yes\n"


def import_rows(small, *rows):
    return bring_in(small.secretary.client(), "offices", HEAD + "".join(rows), document="Minutes")


def chair_on(small, day):
    return holders_shown(small.secretary.client(), small.board_id, day).get("Presidenta")


@pytest.mark.parametrize("days", [0, 3])
def test_the_old_chair_leaves_although_the_new_one_is_not_invited_yet(small, days):
    first = TODAY + days * DAY
    secretary = small.secretary.client()
    preview = secretary.get(upload(secretary, "offices", HEAD + row("Presidenta", first)))
    assert "Nora Quill replaces Patricia Núñez (Presidenta)" in preview.text
    import_rows(small, row("Presidenta", first))
    [mail] = Mailbox().take(to=small.chair.email)
    mail.says("Nora Quill")
    assert can_chair(small.chair.client()) is bool(days)
    with clock.frozen_at(clock.now() + days * DAY):
        assert not can_chair(small.chair.client())
        assert chair_on(small, first - DAY) == small.chair.name
        assert chair_on(small, first) == "Nora Quill"


@pytest.mark.parametrize("others_stay", [True, False])
def test_undoing_the_import_lets_the_old_chair_stay_on(small, others_stay):
    get_body_by_id(small.board_id).stays = others_stay
    address = import_rows(small, row("Presidenta"))
    assert small.secretary.client().post(f"{address}/undo").status_code == 303
    assert can_chair(small.chair.client())
    assert chair_on(small, TODAY) == small.chair.name
    assert len(Mailbox().take(to=small.chair.email)) == 2
    assert faults_of_check() == []


def test_undoing_it_lets_somebody_stay_on_who_was_never_invited(small):
    import_rows(small, row("Presidenta", last=TODAY + DAY))
    address = import_rows(small, row("Presidenta", TODAY + 2 * DAY, "Omar Paz", "omar@example.org"))
    assert small.secretary.client().post(f"{address}/undo").status_code == 303
    with clock.frozen_at(clock.now() + 5 * DAY):
        assert chair_on(small, "") == "Nora Quill"


def test_a_chair_who_is_elected_again_keeps_her_rights_and_counts_once(small):
    import_rows(small, row("Presidenta", name=small.chair.name, email=small.chair.email))
    assert can_chair(small.chair.client())
    assert chair_on(small, TODAY) == small.chair.name
    assert Mailbox().take(to=small.chair.email) == []
    assert [user.id for _held, user in list_acting_holders([small.chair.seat_id], TODAY)] == [small.chair.id]


def test_a_day_that_two_terms_share_is_the_successors_on_that_day_too(small):
    appointment = get_appointment(small.chair.appointment_id)
    appointment.term_to = None
    appointment.valid_to = TODAY
    import_rows(small, row("Presidenta"))
    assert chair_on(small, TODAY) == "Nora Quill"


def test_a_newcomer_takes_the_seat_of_whoever_is_not_elected_again(small):
    again = small.vice_chair
    import_rows(small, row("Vocal"), row("Vocal", name=again.name, email=again.email))
    assert get_appointment(again.appointment_id).valid_to is None
    assert get_appointment(small.treasurer.appointment_id).valid_to == TODAY - DAY


def test_nobody_is_put_out_while_a_seat_of_that_name_is_free(small):
    factories.seat(get_body_by_id(small.board_id), 8, "Vocal")
    again = small.treasurer
    import_rows(small, row("Vocal", name=again.name, email=again.email), row("Vocal"))
    for person in (small.vice_chair, again):
        assert get_appointment(person.appointment_id).valid_to is None


def test_a_list_from_last_week_corrects_the_meeting_since_and_can_be_undone(small):
    meeting_id = write_up(small.board_id, TODAY - DAY).id
    before = set(listed(meeting_id))
    address = import_rows(small, row("Presidenta", TODAY - 5 * DAY))
    assert [chair_on(small, TODAY - days * DAY) for days in (6, 5)] == [small.chair.name, "Nora Quill"]
    assert set(listed(meeting_id)) ^ before == {small.chair.name, "Nora Quill"}
    assert small.secretary.client().post(f"{address}/undo").status_code == 303
    assert set(listed(meeting_id)) == before


def test_a_meeting_whose_whole_board_had_left_gets_the_next_one(small):
    meeting_id = write_up(small.board_id, TODAY - DAY).id
    for user_id in [term.user.id for term in list_terms(body_id=small.board_id)]:
        leave(small.secretary.client(), user_id, last_day=TODAY - 6 * DAY)
    assert listed(meeting_id) == []
    import_rows(small, row("Presidenta", TODAY - 5 * DAY))
    assert listed(meeting_id) == ["Nora Quill"]


def test_the_second_list_needs_no_body_and_says_who_stays(small):
    secretary = small.secretary.client()
    preview = secretary.get(upload(secretary, "offices", HEAD + row("Presidenta").replace("BOARD", "")))
    assert not has(preview, "faults")
    assert "Tomás Gil keeps the seat Vocal" in preview.text


def test_whoever_goes_on_in_the_body_need_not_accept_again(small):
    vice = small.vice_chair
    vice.client()
    import_rows(small, row("Presidenta", name=vice.name, email=vice.email), row("Vocal"))
    mailbox = Mailbox()
    mailbox.take(to=vice.email)[0].says("your new seat: Presidenta")
    secretary = small.secretary.client()
    give_task(
        find_actor(small.secretary.id, "staff"), title="Read the report", due_on=TODAY + 9 * DAY, body_id=small.board_id
    )
    assert press(secretary, secretary.get("/people/uninvited"), "uninvited").status_code == 303
    assert can_chair(vice.client())
    texts = " ".join(mail.text for mail in stored(Mail) if mail.to == vice.email)
    assert "Read the report" in texts
    assert "not accepted" not in texts
    assert list_acting_holders([vice.seat_id], TODAY) == []


def test_the_outgoing_chair_confirms_last_weeks_election_and_one_person_cannot_backdate_the_next(small):
    secretary, chair = small.secretary.client(), small.chair.client()
    first = TODAY - 5 * DAY
    upload(secretary, "offices", HEAD + row("Presidenta", first, last=first + DAY))
    page = enter(secretary, decided_on=str(first), kind="election", draft=1).location
    assert has(chair.get(page), "who-leaves")
    [form] = lxml.html.fromstring(chair.get(page).text).xpath("//form[contains(@action, '/confirm')]")
    assert chair.post(form.action, data=dict(form.form_values()), follow_redirects=True).status_code == 200
    assert chair_on(small, first) == "Nora Quill"

    address = upload(secretary, "offices", HEAD + row("Presidenta", TODAY - DAY, "Omar Paz", "omar@example.org"))
    assert "Record these rows as an election" in refusal(secretary.post(address, data={"document": "Minutes"}))
    assert chair_on(small, TODAY) == "Nora Quill"


def test_the_links_that_go_out_with_an_invitation_work(app, small):
    import_rows(small, row("Presidenta"))
    staff = find_actor(small.secretary.id, "staff")
    give_task(staff, title="Read the report", due_on=TODAY + 9 * DAY, body_id=small.board_id)
    secretary = small.secretary.client()
    press(secretary, secretary.get("/people/uninvited"), "uninvited")
    texts = " ".join(mail.text for mail in Mailbox().take(to="nora@example.org"))
    paths = re.findall(r"/(?:ballot-link|invitations)/[\w-]+", texts)
    assert [app.test_client().get(path).status_code for path in paths] == [200, 200]
