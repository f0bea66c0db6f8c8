"""The secretary's document as the minutes, and the facts that she enters beside it."""

import json
from datetime import date, timedelta
from io import BytesIO
from zipfile import ZipFile

import pytest
from lxml import html
from PIL import Image
from pypdf import PdfReader
from pypdf.annotations import Text

from govern.kernel import clock
from govern.meetings.actions.approval import approve
from govern.meetings.actions.minutes import circulate
from govern.meetings.models import ItemDecision, MinutesDocument
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.sample import sample_minutes_path
from govern.meetings.queries.seal import is_altered, read_whole
from govern.meetings.routes.enclosure import enclose_minutes
from govern.meetings.rules.lifecycle import ItemKind
from govern.meetings.rules.seal import fits_seal
from govern.people.accounts.queries.people import get_user
from govern.people.members.models import Category
from govern.services.files.models import StoredFile
from govern.tasks.models import Task
from govern.texts._unseen import find_unseen
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.votes.models import Decision
from tests.support import factories as make
from tests.support.decided import confirm, rule_draft
from tests.support.documents import BLACK_BAR, pdf, with_annotation
from tests.support.facts_page import Facts, upload, written_up
from tests.support.mailbox import Mailbox
from tests.support.meetings import START, found, hold, minute
from tests.support.minutes_files import MINUTES, TITLES, minutes_as_odt, odt
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import has, refusal, text_in
from tests.support.seats import press
from tests.support.votes import simple
from tests.support.word_files import drawing, line, run, saved, word_with_pictures

AGENDA = [(title, ItemKind.DISCUSSION, "") for title in TITLES]
TABLE = "Action\tWho\tWhen\nBook the stand\tHana and Owen\t29 January 2027\nCall the bank\tIrene\tnext meeting"


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(START + timedelta(days=1)):
        made = found()
        store_version(made["staff"], rule_draft(made.board, "ordinary", simple()))
        yield made


@pytest.fixture
def petra(app, house):
    return app.test_client().as_user(house.people["petra"])


@pytest.fixture
def hana(app, house):
    return app.test_client().as_user(house.people["hana"], f"seat:{house.seats['hana_seat']}")


@pytest.fixture
def meeting(house):
    return hold(house, agenda=AGENDA).id


def test_nothing_is_ticked_or_placed_from_the_text(petra, hana, meeting):
    upload(petra, meeting, MINUTES)
    facts = Facts(petra, meeting)
    assert "Irene, Hana, Owen" in facts.why_refused()
    facts.press("present", attended3="excused", guests="Gil Mor, Port Authority")
    facts.send()

    listed = [(line.name, line.presence, line.duty) for line in list_attendance(meeting)]
    assert listed == [
        ("Irene", "present", "chair"),
        ("Hana", "present", None),
        ("Owen", "excused", None),
        ("Gil Mor", "present", None),
    ]
    assert {item.minute for item in list_items(meeting)} == {""}
    assert (stored(ItemDecision), stored(Task)) == ([], [])
    shown = text_in(hana.get(f"/meetings/{meeting}/minutes"), "document-1")
    assert " ".join(MINUTES.replace("## ", "").split()) in shown
    assert hana.get("/meetings/documents/1/file").data == MINUTES.encode()


def test_marks_are_kept_and_have_no_effect_until_she_says_yes(app, house, petra, meeting):
    facts = written_up(petra, meeting, MINUTES)
    facts.mark("Decision", "Vine", item=4)
    facts.mark("Task", "Irene to update", heading="Members")
    assert "Confirm that everybody listed" in facts.why_refused(may_read="", guests="Gil Mor")
    assert "not yet sent" in refusal(petra.post(f"/meetings/{meeting}/circulate"))
    assert "100" in refusal(upload(petra, meeting, "word " * 30_000))
    too_large = upload(petra, meeting, b"%PDF" + bytes(21 * 2**20), "scan.pdf")
    too_large.request.input_stream.close()  # the test client has put so large a request into a temporary file
    assert "20 MB" in refusal(too_large)
    assert (stored(ItemDecision), stored(Task)) == ([], [])

    upload(petra, meeting, "A new first line.\n\n" + MINUTES)
    facts.send()
    [decided] = stored(ItemDecision)
    assert (decided.item.title, decided.text, decided.result.figures.yes) == (
        "New accountant",
        "Vine keeps our books from April.",
        2,
    )
    assert [(task.person_id, task.due_on) for task in stored(Task)] == [(house.people["irene"], None)]
    added = list_items(meeting)[-1]
    assert (added.title, added.is_late, added.agreed_by) == ("Members", True, "")
    assert list_attendance(meeting)[-1].name == "Gil Mor"
    confirm(app.test_client().as_user(house.people["irene"]), meeting)
    assert len(stored(Decision)) == 1


def test_a_mark_needs_its_item_and_its_paragraph(petra, meeting):
    facts = written_up(petra, meeting, MINUTES)
    key = facts.mark("Decision", "Vine")
    assert "Choose the item" in facts.why_refused()
    upload(petra, meeting, MINUTES.replace("April", "May"))
    assert "changed since you marked it" in facts.why_refused(**{f"{key}-item": 4})
    facts.press(f"unmark {key}")
    facts.send()
    assert stored(ItemDecision) == []


def test_a_yes_counts_only_for_the_version_that_was_shown(petra, meeting):
    facts = written_up(petra, meeting, MINUTES)
    [shown] = html.fromstring(facts.page().text).xpath("//input[@name='shown']/@value")
    upload(petra, meeting, "Something else.")
    assert "have changed" in facts.why_refused(shown=shown)


def test_a_bare_outcome_takes_the_paragraph_above(petra, meeting):
    facts = written_up(petra, meeting, "We rent the hall.\n\nMotion carries.")
    facts.press(f"above {facts.mark('Decision', 'Motion', item=1)}")
    facts.press("enter", may_read="y")
    [decided] = stored(ItemDecision)
    assert (decided.text, decided.result.outcome) == ("We rent the hall.\n\nMotion carries.", "adopted")
    assert get_meeting(meeting).minutes_state == "draft"


def test_a_row_gives_a_past_meeting_its_task_with_owners_and_date(house, petra):
    form = {"body": house.board.id, "title": "Board", "day": "2026-11-30", "starts": "9:00", "ends": "10:00"}
    petra.post("/meetings/record", data=form | {"text": TABLE})
    facts = Facts(petra, 1)
    facts.press("present")
    facts.mark("Task", "Book the stand")
    facts.mark("Task", "Call the bank")
    facts.send()
    stand, bank = [task for task in stored(Task) if task.parent_id is None]
    assert (stand.title, stand.due_on, bank.title, bank.due_on) == (
        "Book the stand",
        date(2027, 1, 29),
        "Call the bank",
        None,
    )
    assert {task.person_id for task in stored(Task)} - {None} == {
        house.people[name] for name in ("hana", "owen", "irene")
    }
    assert "Of the 3 entitled to vote, 3 were present" in text_in(petra.get("/meetings/1/minutes"), "quorum")


def test_one_email_has_her_file_the_tasks_and_the_unconfirmed_decisions(house, petra, meeting):
    mailbox = Mailbox()
    mailbox.take()
    content = minutes_as_odt()
    facts = written_up(petra, meeting, content, "board.odt")
    facts.mark("Decision", "Vine", item=4)
    facts.mark("Task", "chase", item=2, people=house.people["hana"])
    facts.send()
    [mail] = mailbox.take(to=get_user(house.people["hana"]).email)
    assert mail.files == {"board.odt": content}
    mail.says(
        "chase two late payers", "New accountant: adopted", "This decision will not take effect until it is confirmed"
    )


def test_a_file_with_a_comment_reaches_readers_only_as_its_rendering(petra, hana, meeting):
    content = odt("<p>We met.<o:annotation><p>quokka</p></o:annotation></p>")
    written_up(petra, meeting, content, "board.odt").send()
    assert petra.get("/meetings/documents/1/file").data == content
    assert hana.get("/meetings/documents/1/file").status_code == 403
    assert "quokka" not in hana.get(f"/meetings/{meeting}/minutes").text
    assert "/meetings/documents/1" not in hana.get("/search?q=quokka").text
    assert {name for mail in Mailbox().take("minutes-circulated") for name in mail.files} <= {"minutes-1.pdf"}


def test_a_pdf_with_a_note_and_a_black_bar_reaches_readers_only_as_its_pages(petra, hana, meeting):
    covered = pdf(["Greta Wendelin fell on the stairs."], over=BLACK_BAR)
    written_up(petra, meeting, with_annotation(covered, Text(rect=(1, 1, 9, 9), text="quokka")), "board.pdf").send()
    assert hana.get("/meetings/documents/1/file").status_code == 403
    assert stored(MinutesDocument)[0].layout.words == "fell on the stairs."
    [enclosed] = Mailbox().take("minutes-circulated")[0].files.values()
    for copy in (enclosed, hana.get(f"/meetings/{meeting}/minutes.pdf").data):
        pages = PdfReader(BytesIO(copy)).pages
        assert "Wendelin" not in "".join(page.extract_text() for page in pages)
        assert len(pages[-1].images) == 1
        assert find_unseen(copy) == []


def test_a_large_file_is_not_attached(petra, meeting, monkeypatch):
    monkeypatch.setattr("govern.meetings.routes.enclosure.LARGEST_ENCLOSURE", 100)
    written_up(petra, meeting, minutes_as_odt(), "board.odt").send()
    assert [mail.files for mail in Mailbox().take("minutes-circulated")] == [{}, {}, {}]
    # An error here would put a warning into the log for each reader.
    assert enclose_minutes(meeting, "") is None


def test_only_the_demo_offers_a_sample_file(petra, meeting):
    sample_minutes_path(meeting).write_bytes(minutes_as_odt())
    address = f"/meetings/{meeting}/minutes/upload"
    assert 'id="sample"' not in petra.get(address).text
    assert petra.post(address, data={"sample": "y"}).status_code == 422


def test_markup_links_and_pictures_stay_text(petra, hana, meeting):
    facts = written_up(
        petra,
        meeting,
        "We met. <script>alert(1)</script> ![x](https://pictures.invalid/x.png) [y](javascript:alert(2))",
    )
    facts.send()
    for page in (
        facts.page(),
        hana.get(f"/meetings/{meeting}/minutes"),
        hana.get(f"/meetings/{meeting}/minutes/print"),
    ):
        [layout] = html.fromstring(page.text).find_class("layout")
        assert "<script>alert(1)</script>" in layout.text_content()
        assert layout.xpath(".//script | .//*[@src or @href]") == []


def test_a_scan_is_shown_as_its_pages(petra, hana, meeting):
    scan = BytesIO()
    Image.new("RGB", (200, 300), "grey").save(scan, "PDF")
    facts = written_up(petra, meeting, scan.getvalue(), "scan.pdf")
    assert hana.get("/meetings/documents/1/page").status_code == 403
    facts.send()
    [picture] = html.fromstring(hana.get(f"/meetings/{meeting}/minutes").text).find_class("sheet-of-pdf")
    assert hana.get(picture.get("src")).mimetype == "image/jpeg"
    assert "data:image/jpeg" in hana.get(f"/meetings/{meeting}/minutes/print").text
    petra.post("/meetings/documents/1/remove")
    assert (stored(StoredFile), faults_of_check()) == ([], [])


def test_embedded_pictures_are_shown_to_readers_and_go_with_their_document(petra, hana, meeting):
    content = word_with_pictures(line("We met.") + drawing(1), saved(Image.new("RGB", (200, 100), "red")))
    facts = written_up(petra, meeting, content, "minutes.docx")
    assert not html.fromstring(facts.page().text).xpath("//*[@data-caveats]")
    assert hana.get("/meetings/documents/1/page").status_code == 403
    facts.send()
    [picture] = html.fromstring(hana.get(f"/meetings/{meeting}/minutes").text).find_class("layout-image")
    assert hana.get(picture.get("src")).mimetype == "image/png"
    [printed] = html.fromstring(hana.get(f"/meetings/{meeting}/minutes/print").text).find_class("layout-image")
    assert printed.get("src").startswith("data:image/png")
    petra.post("/meetings/documents/1/remove")
    assert (stored(StoredFile), faults_of_check()) == ([], [])


@pytest.mark.parametrize("lost", [drawing(1), f"<p><oMath>{run('1')}</oMath></p>"], ids=["picture", "equation"])
def test_the_preview_warns_of_placeholders(petra, meeting, lost):
    facts = written_up(petra, meeting, word_with_pictures(line("We met.") + lost, b"a chart"), "minutes.docx")
    assert html.fromstring(facts.page().text).xpath("//*[@data-caveats]")


def test_the_document_is_sealed_as_a_part_that_no_extract_shows(house, petra, meeting):
    facts = written_up(petra, meeting, MINUTES)
    facts.mark("Task", "Irene to update", item=5)
    facts.send()
    with clock.frozen_at(START + timedelta(days=20)):
        approve(house["staff"], get_meeting(meeting))
    address = f"/meetings/{meeting}/minutes/extract?item=5&form="
    extract = json.loads(ZipFile(BytesIO(petra.get(address + "file").data)).read("extract.json"))
    assert fits_seal(extract)
    assert "document" in extract["others"]
    assert "catamaran" not in str(extract) + petra.get(address + "print").text
    assert "approved" in refusal(petra.post("/meetings/documents/1/remove"))
    assert faults_of_check() == []

    [document] = stored(MinutesDocument)
    document.rendering = document.rendering.replace("39,356", "39,365")
    assert is_altered(read_whole(get_meeting(meeting)))


def test_a_past_meeting_is_deleted_with_its_document(house, petra):
    form = {"body": house.board.id, "title": "Board", "day": "2026-11-30", "starts": "9:00", "ends": "10:00"}
    petra.post("/meetings/record", data=form | {"text": MINUTES})
    Facts(petra, 1).mark("Decision", "Vine")
    assert petra.post("/meetings/1/delete").status_code == 303
    assert (stored(MinutesDocument), stored(StoredFile), faults_of_check()) == ([], [], [])


def test_an_owner_or_date_that_cannot_be_read_is_asked_for(house, petra, meeting):
    facts = written_up(petra, meeting, "Somebody should write.\n\nİş\tSorumlu\tTarih\nStant\tZihao Y\t05/04")
    letter = facts.mark("Task", "Somebody")
    stand = facts.mark("Task", "Stant", item=1)
    refused = facts.why_refused()
    assert "Choose who will do the task" in refused
    assert "says “05/04”" in refused
    facts.send(**{f"{letter}-people": house.people["petra"], f"{stand}-due_on": "2027-04-05"})
    task = stored(Task)[1]
    assert (task.title, task.outsider, task.due_on) == ("Stant", "Zihao Y", date(2027, 4, 5))
    assert "Zihao Y" in text_in(petra.get(f"/meetings/{meeting}"), "agreed")


def test_a_member_without_a_delegate_attends_an_assembly(house, petra):
    make.member(stored(Category)[0], "M04", "Clinic M04")
    written_up(petra, hold(house, body=house.assembly).id, "We met.").send()
    assert "Of the 4 entitled to vote, 4 were" in text_in(petra.get("/meetings/1/minutes"), "quorum")


def test_guests_are_added_to_the_list_once(petra, meeting):
    facts = written_up(petra, meeting, MINUTES)
    facts.press("guests", guests="Gil Mor, Port Authority")
    assert [line.name for line in list_attendance(meeting)] == ["Irene", "Hana", "Owen", "Gil Mor"]
    assert not html.fromstring(facts.page().text).xpath("string(//textarea[@name='guests'])").strip()


@pytest.mark.parametrize("is_circulated", [False, True])
def test_text_that_was_typed_before_the_document_came_is_left_out(house, petra, meeting, is_circulated):
    minute(house, get_meeting(meeting))
    if is_circulated:
        circulate(house["staff"], get_meeting(meeting))
    first = list_items(meeting)[0].id
    upload(petra, meeting, MINUTES)

    Facts(petra, meeting).press(f"untype {first}")

    assert [item.id for item in list_items(meeting) if not item.minute] == [first]
    assert f"Minutes of {TITLES[0]}." in petra.get(f"/meetings/items/{first}/versions").text


def test_a_task_whose_paragraph_has_gone_is_asked_about_until_she_edits_it(petra, meeting):
    facts = written_up(petra, meeting, MINUTES)
    facts.mark("Task", "Irene to update", heading="Members")
    facts.send()
    [task_id] = [task.id for task in stored(Task)]
    without_task = "\n".join(words for words in MINUTES.splitlines() if "Irene to update" not in words)

    with clock.frozen_at(clock.now() + timedelta(minutes=1)):
        upload(petra, meeting, without_task)
        assert "no longer in the document" in text_in(facts.page(), "tasks-to-check")
        facts.send()
        press(petra, petra.get(f"/tasks/{task_id}/edit"), "form-card", title="Update the list")
    with clock.frozen_at(clock.now() + timedelta(minutes=2)):
        upload(petra, meeting, without_task + "\n\nThe meeting closed.")
        assert not has(facts.page(), "tasks-to-check")
