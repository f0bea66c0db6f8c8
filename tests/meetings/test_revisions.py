"""Minutes are corrected until they are approved, and nobody changes and seals them alone."""

from datetime import date, timedelta
from urllib.parse import urlsplit

import pytest
from lxml import html

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.models import ActionItem, Correction, ItemDecision, MinutesDocument
from govern.meetings.queries.approval import revision_mark
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.appointments import Awaits
from govern.services.notifications.models import Mail
from govern.tasks.actions.giving import give_task
from govern.voting.bylaws.actions.versions import store_version
from tests.support import factories as make
from tests.support.decided import confirm, rule_draft
from tests.support.edits import post_seen
from tests.support.facts_page import Facts, send_form, upload, written_up
from tests.support.mailbox import Mailbox, plain
from tests.support.meetings import START, circulated, found, hold, minute, pressed
from tests.support.minutes_files import MINUTES
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import has, refusal, text_in
from tests.support.votes import simple

pytestmark = pytest.mark.ci

NEXT = START + timedelta(weeks=5)
CORRECTED = MINUTES.replace("from April", "from May")


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(START + timedelta(days=1)):
        made = found()
        store_version(made["staff"], rule_draft(made.board, "ordinary", simple()))
        yield made


@pytest.fixture
def client_of(app, house):
    def sign_in(name):
        seat = house.seats.get(f"{name}_seat")
        return app.test_client().as_user(house.people[name], f"seat:{seat}" if seat else "")

    return sign_in


@pytest.fixture
def sent(house, client_of):
    """Meeting 1, whose document is circulated and whose decision is confirmed."""
    facts = written_up(client_of("petra"), hold(house).id, MINUTES)
    facts.mark("Decision", "Vine", item=1)
    facts.send()
    confirm(client_of("irene"), 1)
    return facts


def confirm_minutes(client):
    return pressed(client, client.get("/meetings/1/minutes").text, "Confirm and seal")


@pytest.mark.reads_back("mail:minutes-revised")
def test_a_new_version_is_announced_with_its_words_and_starts_the_days_again(house, client_of, sent):
    with clock.frozen_at(NEXT):
        petra, hana = client_of("petra"), client_of("hana")
        hana.post("/meetings/1/corrections", data={"item": -1, "text": "Vine starts in May."})
        assert "corrected document first" in refusal(
            petra.post("/meetings/corrections/1/answer", data={"accepted": "yes"})
        )
        upload(petra, 1, CORRECTED)
        assert "from May" not in hana.get("/meetings/1/minutes").text
        assert hana.get("/meetings/documents/2").status_code == 403
        assert "/meetings/documents/2" not in hana.get("/search?q=catamaran").text
        facts = Facts(petra, sent.meeting)
        facts.send(settles="1")

        mailbox = Mailbox()
        assert mailbox.take("correction-answered") == []
        mailbox.one("minutes-revised", to=get_user(house.people["hana"]).email).says("accepted", "Vine starts in May.")
        mail = mailbox.one("minutes-revised", to=get_user(house.people["owen"]).email)
        mail.says("books from May", "books from April", "14 Jan 2027")
        mail.never_says("catamaran", "Vine starts in May.")
        assert stored(Correction)[0].accepted
        confirm(client_of("irene"), 1)
        assert "14 Jan" in refusal(petra.post("/meetings/1/approve"))
        upload(petra, 1, CORRECTED.replace("May", "June"))
        assert has(facts.page(), "touched")
    with clock.frozen_at(NEXT + timedelta(days=11)):
        petra = client_of("petra")
        assert "not yet sent" in refusal(petra.post("/meetings/1/approve"))
        petra.post("/meetings/documents/3/remove")
        assert petra.post("/meetings/1/approve").status_code == 303


def test_one_tick_approves_the_last_minutes_on_the_day_of_the_meeting(house, client_of, sent):
    with clock.frozen_at(NEXT + timedelta(days=1)):
        petra = client_of("petra")
        written_up(petra, hold(house, body=get_meeting(1).body, start=NEXT).id, "We met.").send(approves=sent.meeting)
        assert get_meeting(1).approved_in_id == 2
        mailbox = Mailbox()
        assert mailbox.take("minutes-approved") == []
        mailbox.take("minutes-circulated")[-1].says("30 Nov 2026 are approved")
        head = html.fromstring(petra.get("/meetings/1/minutes/print").text).xpath("//dt[.='Approved']/following::dd")[0]
        assert head.text.split()[1:3] == ["4", "Jan"]
        assert "4 Jan" in plain(text_in(petra.get("/meetings/1"), "minutes"))
        assert "are approved" in petra.get("/meetings/2/minutes").text


@pytest.mark.reads_back("mail:minutes-approved")
def test_each_reader_hears_once_of_the_approval(app, house, client_of, sent):
    irene, hana, owen = (get_user(house.people[name]).email for name in ("irene", "hana", "owen"))
    db.session.execute(db.update(Appointment).filter_by(seat_id=house.seats["owen_seat"]).values(awaits=Awaits.PERSON))
    upload(sent.client, 1, MINUTES + " The quokka.")
    sent.send()
    mailbox = Mailbox()
    corrected = mailbox.one("minutes-revised", to=owen)
    corrected.never_says("quokka")
    assert corrected.files == {}
    mailbox.take()
    with clock.frozen_at(NEXT):
        client_of("petra").post("/meetings/1/approve")
        mailbox.one("minutes-to-sign", to=irene)
        mails = {mail.to: mail for mail in mailbox.take("minutes-approved")}
        assert set(mails) == {hana, owen}
        mails[hana].says("30 Nov 2026 are approved")
        assert app.test_client().post(urlsplit(corrected.button).path).status_code == 410, "it has expired"
        assert has(app.test_client().post(urlsplit(mails[owen].button).path, follow_redirects=True), "approved")


@pytest.mark.reads_back("mail:minutes-to-confirm")
def test_minutes_approved_as_corrected_wait_for_whoever_chaired(house, client_of, sent):
    with clock.frozen_at(NEXT + timedelta(days=1)):
        petra, hana = client_of("petra"), client_of("hana")
        upload(petra, sent.meeting, MINUTES + " Mostly.")
        Facts(petra, 1).send()
        facts = written_up(petra, hold(house, body=get_meeting(1).body, start=NEXT).id, "We met.")
        facts.send(approves=1, chaired=list_attendance(2)[1].id)
        assert get_meeting(1).minutes_state == "circulated"
        Mailbox().one("minutes-to-confirm", to=get_user(house.people["hana"]).email).says("4 Jan 2027")
        assert "Confirm the corrected minutes" in hana.get("/").text

        seen = {"seen": revision_mark(get_meeting(1))}
        for other in (petra, client_of("irene")):
            other.post("/meetings/1/approve/confirmation", data=seen)
        upload(petra, 1, MINUTES + " At all.")
        Facts(petra, 1).send()
        hana.post("/meetings/1/approve/confirmation", data=seen)
        assert get_meeting(1).minutes_state == "circulated"

        assert "as corrected" in text_in(confirm_minutes(hana), "approval")
        assert (get_meeting(1).approved_in_id, faults_of_check()) == (2, [])


CHANGES = {
    "text": ("/meetings/items/1/correction", {"minute": "Minutes of nothing."}),
    "attendance": ("/meetings/1/attendance/correction", {"person": 3, "presence": "excused"}),
    "times": ("/meetings/1/times", {"opened": "14:20"}),
    "task": ("/meetings/items/1/tasks", {"task1-title": "Pay Petra", "task1-owner": "0"}),
}


def post_change(client, change):
    address, fields = CHANGES[change]
    if change in {"text", "times"}:
        return post_seen(client, address, fields)
    return client.post(address, data=fields)


@pytest.mark.parametrize("change", CHANGES)
def test_a_chair_who_changed_typed_minutes_does_not_confirm_them(app, house, client_of, change):
    circulated(house)
    make.appointment(get_user(house.people["irene"]), Capacity.STAFF, Role.SECRETARIAT)
    with clock.frozen_at(NEXT + timedelta(days=1)):
        minute(house, hold(house, body=get_meeting(1).body, start=NEXT))
        irene = app.test_client().as_user(house.people["irene"], "staff")
        assert post_change(irene, change).status_code == 303
        irene.post("/meetings/1/corrections/sending")
        assert len(Mailbox().take("minutes-revised")) == 3
        irene.post("/meetings/1/approve", data={"decided_in": 2})
        assert "Hana, Owen" in text_in(irene.get("/meetings/1/minutes"), "as-corrected")
        confirm_minutes(client_of("hana"))
        assert get_meeting(1).minutes_state == "approved"


def test_corrections_wait_and_go_out_in_one_email_without_the_unchanged_file(house, client_of, sent):
    for change in ("attendance", "times"):
        assert post_change(sent.client, change).status_code == 303
    assert Mailbox().take("minutes-revised") == []
    with clock.frozen_at(NEXT):
        petra = client_of("petra")
        assert petra.post("/meetings/1/approve").status_code == 422
        assert "Send out the corrected minutes" in petra.get("/").text
        send_form(petra, "/meetings/1/approve", "send-corrections")
        petra.post("/meetings/1/corrections/sending")
        assert len(Mailbox().take("minutes-revised")) == 3
        assert [mail.enclosure for mail in stored(Mail) if mail.key.startswith("minutes-revised")] == [""] * 3
        assert get_meeting(1).corrections_until == date(2027, 1, 14)
    with clock.frozen_at(NEXT + timedelta(days=11)):
        assert client_of("petra").post("/meetings/1/approve").status_code == 303


def test_a_correction_that_was_sent_only_after_the_approving_meeting_must_be_confirmed(house, client_of):
    circulated(house)
    post_seen(client_of("petra"), "/meetings/items/1/correction", {"minute": "We pay the quokka."})
    with clock.frozen_at(NEXT + timedelta(days=1)):
        minute(house, hold(house, body=get_meeting(1).body, start=NEXT))
        petra = client_of("petra")
        petra.post("/meetings/1/approve", data={"decided_in": 2})
        assert (get_meeting(1).corrected_for_id, get_meeting(1).approved_at) == (None, None)
        petra.post("/meetings/1/corrections/sending")
        petra.post("/meetings/1/approve", data={"decided_in": 2})
        assert "quokka" in text_in(client_of("irene").get("/meetings/1/minutes"), "as-corrected")


def test_a_correction_shows_only_the_words_that_changed(house, client_of):
    circulated(house)
    post_seen(client_of("petra"), "/meetings/items/1/correction", {"minute": "Minutes of Hall for the secretariat."})
    page = html.fromstring(client_of("hana").get("/meetings/1/minutes").text)
    assert [words.strip() for words in page.xpath("//del/text() | //ins/text()")] == ["Room", "Hall"]


def test_a_wrong_version_goes_with_its_differences(client_of, sent):
    petra = sent.client
    for text in (MINUTES + " The quokka is dismissed.", CORRECTED):
        upload(petra, 1, text)
        sent.send()
    assert "quokka" in client_of("hana").get("/meetings/1/minutes").text
    petra.post("/meetings/documents/2/remove")

    assert petra.get("/meetings/documents/2/file").status_code == 404
    for table in db.metadata.tables.values():
        assert "quokka" not in str([tuple(row) for row in db.session.execute(table.select())]), table.name
    assert "removed the document" in text_in(client_of("hana").get("/meetings/1/minutes"), "corrections")
    assert faults_of_check() == []


def test_minutes_without_their_document_cannot_be_approved(client_of, sent):
    sent.client.post("/meetings/documents/1/remove")
    with clock.frozen_at(NEXT):
        assert "Upload the correct one" in refusal(client_of("petra").post("/meetings/1/approve"))


def test_the_meeting_that_approved_corrected_minutes_cannot_be_deleted(client_of, sent):
    with clock.frozen_at(NEXT + timedelta(days=1)):
        petra = client_of("petra")
        upload(petra, sent.meeting, CORRECTED)
        Facts(petra, 1).send()
        form = {
            "body": get_meeting(1).body_id,
            "title": "Board",
            "day": "2027-01-04",
            "starts": "9:00",
            "ends": "10:00",
        }
        petra.post("/meetings/record", data=form | {"text": "We met."})
        Facts(petra, 2).press("present")
        petra.post("/meetings/1/approve", data={"decided_in": 2})
        petra.post("/meetings/2/delete")
        assert "Irene" in text_in(petra.get("/meetings/1/minutes"), "as-corrected")


def test_a_changed_outcome_is_noticed_although_another_motion_has_the_old_one(house, client_of):
    petra = client_of("petra")
    text = "We rent the hall.\n\nMotion carries.\n\nWe sell the van.\n\nMotion carries."
    facts = written_up(petra, hold(house).id, text)
    facts.press(f"above {facts.mark('Decision', 'Motion', item=1)}")
    facts.send()
    assert not has(facts.page(), "touched")
    upload(petra, 1, text.replace("carries", "fails", 1))
    assert has(facts.page(), "touched")
    post_seen(petra, "/meetings/decided/1/edit", {"text": "We rent the hall.", "outcome": "rejected"})
    assert not has(facts.page(), "touched")


def test_a_task_of_an_earlier_release_is_named_when_its_paragraph_changes(house, sent):
    item = list_items(1)[0]
    task = give_task(house["staff"], title="Ask Vine", due_on=NEXT.date(), member_id=house.members["M01"])
    make.add(
        ActionItem(item_id=item.id, task_id=task.id, title=task.title, paragraphs=stored(ItemDecision)[0].paragraphs)
    )
    upload(sent.client, 1, CORRECTED)
    sent.send()
    assert stored(MinutesDocument)[-1].touched == "Task: Ask Vine"
