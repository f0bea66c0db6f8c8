"""Messages to members, the shelf of statutes, the search over both, and the weekly summary."""

import re
from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from sqlalchemy import select

from govern.circulars.models import Circular
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.overview.routes.summaries import send_summaries
from govern.people.members.models import Category
from govern.services.attachments.models import Attachment
from govern.services.jobs.actions.queue import run_due
from govern.services.notifications.models import Mail
from govern.tasks.actions.reminders import remind_of_tasks
from govern.tasks.actions.tasks import assign_task
from tests.support import factories, votes
from tests.support.edits import post_seen
from tests.support.word_files import line, word

pytestmark = pytest.mark.ci

WORD = word(line("The deposit is paid back."))


@pytest.fixture
def people(app):
    """Ids of the bodies, and clients of the secretariat, a delegate and a holder of a seat on the board."""
    house = votes.found(members=[*votes.BOARD[1:], "M02"], weights=False, board=True)
    users = {"staff": house.staff_user.id, "delegate": house.delegates["M02"].id, "seat": house.holders["M01"].id}
    keys = {"assembly": house.assembly.id, "board": house.board.id, "member": house.members["M02"].id}
    return keys | {"users": users} | {name: app.test_client().as_user(key) for name, key in users.items()}


def found(client, words):
    return re.findall(r'class="t" href="([^"]+)', client.get("/search", query_string={"q": words}).text)


def mails(key):
    return db.session.scalars(select(Mail).where(Mail.key.startswith(key))).all()


def test_a_message_reaches_every_member_once_and_who_has_no_address_is_named(people):
    category = db.session.scalars(select(Category)).first()
    factories.member(category, "M90", "Silent Clinic")
    factories.member(category, "M91", "Lake Clinic", email="desk@lake.example.org")
    said = {"body": people["assembly"], "subject": "Office closed", "text": "We move to the <b>harbour</b>."}
    sent = people["staff"].post("/messages/new", data=said, follow_redirects=True)
    assert "Silent Clinic" in sent.text
    assert "&lt;b&gt;harbour" in sent.text
    assert people["staff"].post("/messages/new", data=said).status_code == 422
    addresses = [mail.to for mail in mails("circular:")]
    assert len(addresses) == len(set(addresses)) >= 10
    assert "desk@lake.example.org" in addresses
    assert found(people["delegate"], "harbour") == ["/messages/1"]


def test_a_message_to_the_board_about_prices_needs_a_reason_and_stays_with_the_board(people):
    said = {"body": people["board"], "subject": "Next year", "text": "Let us agree on minimum prices."}
    assert 'name="reason"' not in people["staff"].get("/messages/new").text
    assert 'name="reason"' in people["staff"].post("/messages/new", data=said).text
    assert mails("circular:") == []
    people["staff"].post("/messages/new", data=said | {"reason": "It warns against this."})
    assert db.session.scalars(select(Circular.release_reason)).all() == ["It warns against this."]
    assert len(mails("circular:")) == len(votes.BOARD)
    assert [people[who].get("/messages/1").status_code for who in ("seat", "delegate")] == [200, 403]
    assert [found(people[who], "minimum") for who in ("seat", "delegate")] == [["/messages/1"], []]


def test_the_words_of_a_contract_are_found_by_who_may_read_it_until_it_is_replaced_or_removed(people):
    def shelve(address, field, content, name):
        assert people["staff"].post(address, data={field: (BytesIO(content), name)}).status_code == 303
        run_due()
        return db.session.scalars(select(Attachment.id).order_by(Attachment.id.desc())).first()

    board = shelve(f"/papers/on/body-{people['board']}", "files", WORD, "contract.docx")
    assert [found(people[who], "deposit") for who in ("seat", "delegate")] == [[f"/papers/{board}"], []]
    assert people["delegate"].get(f"/papers/{board}").status_code == 403
    common = shelve(f"/papers/on/body-{people['assembly']}", "files", WORD, "statutes.docx")
    assert found(people["delegate"], "deposit") == [f"/papers/{common}"]
    newer = shelve(f"/papers/{common}/edit", "file", b"Article 1", "statutes.txt")
    assert (found(people["delegate"], "deposit"), found(people["delegate"], "statutes")) == ([], [f"/papers/{newer}"])
    assert re.findall(r'class="t" href="([^"]+)', people["delegate"].get("/statutes").text) == [f"/papers/{newer}"]
    people["staff"].post(f"/papers/{board}/take-away", data={"reason": "Wrong file"})
    assert found(people["staff"], "deposit") == []


def test_people_invoices_and_clauses_are_found_by_who_may_open_them(demo_app):
    staff, delegate = (
        demo_app.test_client().as_user(f"{name}@example.org") for name in ("petra.lund", "miguel.sarmento")
    )
    assert any(re.fullmatch(r"/people/\d+", href) for href in found(staff, "Idris Kaya"))
    assert [href.split("/")[1] for href in found(delegate, "Idris Kaya")][:1] == ["members"]
    assert "/dues/invoices/2" in found(staff, "2026-0002")
    assert "/dues/invoices/2" not in found(delegate, "2026-0002")
    assert len([href for href in found(delegate, "2026-00") if "invoices" in href]) == 1
    assert "/standards/CARE/C-01" in found(delegate, "C-01")


def test_who_wants_the_summary_gets_it_on_monday_instead_of_reminders(people):
    post_seen(people["delegate"], "/reminders", {"kinds": ["tasks", "votes"], "weekly": "y"})
    with clock.frozen_at(datetime(2026, 11, 22, 9, tzinfo=UTC)):
        assign_task(SYSTEM, title="Send the list", due_on=date(2026, 11, 24), member_id=people["member"])
        assign_task(SYSTEM, title="Book the hall", due_on=date(2026, 11, 24))
        send_summaries()
    assert mails("summary:") == []
    with clock.frozen_at(datetime(2026, 11, 30, 9, tzinfo=UTC)):
        send_summaries()
        remind_of_tasks()
    (summary,) = mails("summary:")
    assert summary.user_id == people["users"]["delegate"]
    assert ("Send the list" in summary.text, "Book the hall" in summary.text) == (True, False)
    assert [mail.user_id for mail in mails("task-reminder:")] == [people["users"]["staff"]]
    assert summary.user_id in {mail.user_id for mail in mails("task-assigned:")}
