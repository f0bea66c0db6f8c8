"""Papers that hang on things: who reads, adds, replaces and takes them away, and when they are fixed."""

import json
from datetime import date, timedelta
from hashlib import sha256
from io import BytesIO

import pytest
from pypdf import PdfReader, PdfWriter

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import canonical_bytes
from govern.kernel.errors import InputError
from govern.kernel.zips import pack, unpack
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.rules.lifecycle import ItemKind
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import check_papers, find_place
from govern.services.attachments.rules.uploads import LARGEST, check_paper
from govern.services.audit.models import AuditEntry
from govern.services.files.models import FileContent
from govern.services.notifications.models import Mail
from govern.tasks.actions.tasks import assign_task
from govern.voting.discussion.actions.comments import write_comment
from govern.voting.discussion.models import Comment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.queries.votes import get_vote
from tests.support import meetings as material
from tests.support import votes as story
from tests.support.audit import seal_all
from tests.support.meetings import vote_on
from tests.support.pages import flashed, refusal

pytestmark = pytest.mark.ci

PHOTO = b"\xff\xd8\xff\xe0\x00\x10JFIF"


def pdf(pages=1, password=None, width=595):
    """A PDF with empty pages."""
    writer, out = PdfWriter(), BytesIO()
    for _ in range(pages):
        writer.add_blank_page(width, 842)
    if password:
        writer.encrypt(password, algorithm="AES-256")
    writer.write(out)
    return out.getvalue()


@pytest.fixture
def house(app):
    return material.found()


@pytest.fixture
def item(house):
    """Key of the first item of meeting 1, a board meeting that was called."""
    return list_items(material.hold(house).id)[0].id


@pytest.fixture
def staff(app, house):
    return app.test_client().as_user(house.people["petra"], "staff")


@pytest.fixture
def reader(app, house):
    """A member of the board."""
    return app.test_client().as_user(house.people["hana"], f"seat:{house.seats['hana_seat']}")


def send(client, item, *files, **more):
    sent = [(BytesIO(content), name) for name, content in files]
    return client.post(f"/papers/on/agenda_item-{item}", data={"files": sent} | more, follow_redirects=True)


def replace(client, paper_id, name, content, title=""):
    data = {"file": (BytesIO(content), name), "title": title}
    return client.post(f"/papers/{paper_id}/edit", data=data, follow_redirects=True)


def logged(action):
    return [row.payload for row in db.session.scalars(db.select(AuditEntry).where(AuditEntry.action == action))]


def test_several_files_are_added_at_once_and_read_by_the_board(staff, reader, item):
    send(staff, item, ("Offer of Évora.pdf", pdf(3)), ("عرض السعر.txt", "نص".encode()))
    page = reader.get("/meetings/1").text
    assert "Offer of Évora" in page
    assert "عرض السعر" in page
    got = reader.get("/papers/1")
    assert (got.status_code, got.mimetype, len(PdfReader(BytesIO(got.data)).pages)) == (200, "application/pdf", 3)
    assert reader.get("/papers/2").headers["Content-Disposition"].startswith("attachment")
    assert reader.post("/papers/on/agenda_item-1").status_code == 403


def test_what_cannot_be_taken_is_named_and_the_rest_is_kept(staff, item):
    faulty = {
        "empty.pdf": (b"", "is empty"),
        "locked.pdf": (pdf(password="secret"), "is password-protected"),
        "torn.pdf": (b"%PDF-1.7\nhalf a file", "is damaged"),
        "tool.exe": (b"MZ\x90\x00\x03", "here because of its file type"),
        "page.html": (b"<script>alert(1)</script>", "here because of its file type"),
        "letter.doc": (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "Save it as DOCX"),
        "IMG_1.heic": (b"\x00\x00\x00\x18ftypheic\x00", "as a JPEG"),
        "again.jpg": (PHOTO, "has already been added"),
    }
    files = [(name, content) for name, (content, _told) in faulty.items()]
    page = send(staff, item, ("table.jpg", PHOTO), *files).text
    assert [told for _content, told in faulty.values() if told not in page] == []
    assert db.session.scalars(db.select(Attachment.name)).all() == ["table.jpg"]
    refused = staff.post("/papers/on/agenda_item-1", data={"files": [(BytesIO(b""), "nothing.pdf")]})
    assert (refused.status_code, "nothing.pdf is empty" in refused.text) == (422, True)


def test_a_pdf_that_only_forbids_printing_is_taken(staff, item):
    """Banks send such statements: they open without a password."""
    writer, out = PdfWriter(), BytesIO()
    writer.add_blank_page(595, 842)
    writer.encrypt("", "owner", algorithm="AES-128")
    writer.write(out)
    assert "1 document added" in send(staff, item, ("statement.pdf", out.getvalue())).text


def test_a_file_above_the_limit_is_refused_with_the_limit(staff, item):
    with pytest.raises(InputError, match="larger than 25 MB"):
        check_paper("scan.jpg", PHOTO + bytes(LARGEST))
    sent = {"content_type": "multipart/form-data; boundary=x", "environ_overrides": {"CONTENT_LENGTH": "60000000"}}
    answer = staff.post("/papers/on/agenda_item-1", data=b"--x", **sent)
    assert (answer.status_code, "up to 50 MB" in answer.text) == (413, True)


def test_a_replaced_paper_stays_readable_and_is_replaced_once(staff, reader, item):
    """Two people have the same page open; the second is told and loses nothing that was there."""
    send(staff, item, ("Offer.pdf", pdf(1)), title="Offer of Aurora")
    assert flashed(replace(staff, 1, "Offer 2.pdf", pdf(2), "Offer of Aurora"))
    second = replace(staff, 1, "Offer 3.pdf", pdf(4), "Offer of Aurora")
    assert "Petra Lund" in refusal(second), "who replaced it first"
    page = reader.get("/meetings/1").text
    assert (page.count("Offer of Aurora"), "version 2" in page) == (1, True)
    found = reader.get("/search?q=aurora").text
    assert ("/papers/2" in found, "/papers/1" in found) == (True, False)
    pages = [len(PdfReader(BytesIO(reader.get(f"/papers/{key}").data)).pages) for key in (1, 2)]
    assert pages == [1, 2]
    versions = db.session.scalars(db.select(Attachment.sha256).order_by(Attachment.id)).all()
    assert all(each.encode() in logged("paper.replaced")[0] for each in versions)


def test_a_title_can_be_corrected_without_the_file(staff, item):
    send(staff, item, ("scan0001.pdf", pdf()))
    page = staff.post("/papers/1/edit", data={"title": "Offer of Aurora"}, follow_redirects=True).text
    assert "Offer of Aurora" in page
    assert staff.get("/papers/2").data == staff.get("/papers/1").data
    nothing = staff.post("/papers/2/edit", data={"title": "Offer of Aurora"})
    assert (nothing.status_code, "Choose the new file" in nothing.text) == (422, True)


def test_what_is_taken_away_is_deleted_with_all_versions(staff, reader, item):
    """A list of patients hung up by mistake must be gone; who took it away and why stays."""
    send(staff, item, ("Patients.csv", b"name;room\nAna;4\n"))
    replace(staff, 1, "Patients.csv", b"name;room\nAna;5\n")
    assert staff.post("/papers/2/take-away", data={"reason": " "}).status_code == 422
    staff.post("/papers/2/take-away", data={"reason": "Names of patients"})
    assert db.session.scalar(db.select(db.func.count()).select_from(FileContent)) == 0
    assert "Patients" not in reader.get("/meetings/1").text
    assert "/papers/" not in reader.get("/search?q=patients").text
    for key in (1, 2):
        page = reader.get(f"/papers/{key}", follow_redirects=True)
        assert (page.mimetype, "Names of patients" in page.text) == ("text/html", True)
    assert b"Names of patients" in logged("paper.taken_away")[0]


@pytest.mark.slow
def test_papers_are_fixed_with_the_approved_minutes(app, house, staff):
    with clock.frozen_at(material.START + timedelta(hours=3)):
        meeting = material.circulated(house)
        item, key = list_items(meeting.id)[0].id, meeting.id
        assert "1 document added" in send(staff, item, ("Slides.pdf", pdf())).text
    with clock.frozen_at(material.START + timedelta(days=20)):
        staff.post(f"/meetings/{key}/approve")
        late = send(staff, item, ("More.pdf", pdf(2)))
        assert (late.status_code, "minutes have been approved" in late.text) == (422, True)
        assert staff.get("/papers/1/edit").status_code == 409


@pytest.mark.slow
def test_the_recused_see_neither_name_nor_file(house, staff, reader):
    """Hana's clinic competes with who is admitted: not on the agenda, not by address, not in the search."""
    with clock.frozen_at(material.START + timedelta(minutes=5)):
        meeting, vote = material.hold(house), vote_on(house, opened=False)
        attach_vote(house["staff"], list_items(meeting.id)[0], vote.id)
        page, motion, vote_id = f"/meetings/{meeting.id}", f"/papers/on/motion-{vote.motion_id}", vote.id
        item = list_items(meeting.id)[0].id
        send(staff, item, ("Price list.pdf", pdf()))
        staff.post(motion, data={"files": [(BytesIO(pdf(2)), "Licence.pdf")]})
        assert "Price list" in reader.get(page).text
        assert "/papers/1" in reader.get("/search?q=price").text
        refused = {f"S{house.seats['hana_seat']}": "competitor"}
        open_vote(house["staff"], get_vote(vote_id), closes_at=clock.now() + timedelta(hours=1), recusals=refused)
        hidden = ["/papers/1", "/papers/2", f"/papers/on/agenda_item-{item}", motion]
        assert [reader.get(address).status_code for address in hidden] == [403] * 4
        pages = (page, f"/votes/{vote_id}", "/search?q=Price", "/search?q=Licence")
        assert not any(name in reader.get(one).text for one in pages for name in ("Price list", "Licence.pdf"))
        owen = staff.application.test_client().as_user(house.people["owen"], f"seat:{house.seats['owen_seat']}")
        assert [owen.get(address).status_code for address in hidden] == [200] * 4
        late = [
            staff.post(address, data={"files": [(BytesIO(pdf(3)), "Late.pdf")]})
            for address in (motion, f"/papers/on/agenda_item-{item}")
        ]
        assert [answer.status_code for answer in late] == [422] * 2
        assert "has opened" in late[0].text
        assert "The vote on this item has opened." in late[1].text


def test_the_papers_of_a_motion_stand_in_its_exported_decision(app, at_d):
    """An auditor who was sent the file of the contract can tell that it is the one that was voted on."""
    house = story.found(members=["M01", "M05", "M13"], weights=False)
    vote = story.prepare(house, story.adopt(house, story.simple()))
    place, contract = find_place("motion", vote.motion_id), pdf(4)
    add_papers(house.staff, place, [Upload("Contract.pdf", contract)])
    story.cast_all(house, story.open_now(house, vote), story.YES)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        seal_all()
        data = build_bundle([decision], in_folders=False)
    assert verify(data).faults == []
    files = unpack(data)
    told = json.loads(files["papers.json"])
    assert told["papers"][0]["sha256"] == sha256(contract).hexdigest()
    told["papers"][0]["sha256"] = sha256(b"another contract").hexdigest()
    files["papers.json"] = canonical_bytes(told)
    assert any("papers.json: these are not the papers" in fault for fault in verify(pack(files)).faults)


def test_the_notice_says_how_many_papers_there_are(house):
    meeting = material.plan(house)
    for item, name in zip(list_items(meeting.id), ("Offer A.txt", "Offer B.txt"), strict=True):
        add_papers(house["staff"], find_place("agenda_item", item.id), [Upload(name, name.encode())])
    call_meeting(house["staff"], meeting)
    assert (
        "2 documents:\n"
        in db.session.scalars(db.select(Mail.text).where(Mail.key.startswith("meeting-called"))).first()
    )


def test_the_owner_of_a_task_adds_evidence_that_others_read(app, house, staff):
    task = assign_task(house["staff"], title="Book the room", due_on=date(2027, 1, 9), member_id=house.members["M01"])
    place = f"/papers/on/task-{task.id}"
    hana = app.test_client().as_user(house.people["hana"], f"member:{house.members['M01']}")
    owen = app.test_client().as_user(house.people["owen"], f"member:{house.members['M02']}")
    sent = {"files": [(BytesIO(PHOTO), "Booking.jpg")]}
    assert owen.post(place, data={"files": [(BytesIO(PHOTO), "Booking.jpg")]}).status_code == 403
    assert hana.post(place, data=sent).status_code == 303
    assert "Booking" in staff.get(place.replace("/papers/on/task-", "/tasks/")).text
    assert staff.get("/papers/1").mimetype == "image/jpeg"


def test_a_comment_carries_papers_of_its_author_until_it_is_answered(app, at_d):
    house = story.found(members=["M01", "M05", "M13"], weights=False)
    vote = story.prepare(house, story.adopt(house, story.simple()))
    announce_vote(house.staff, vote)
    forum = get_forum(vote.id)
    comment = write_comment(house.delegate("M05"), forum, text="See our figures.")
    place, page = f"/papers/on/comment-{comment.id}", f"/votes/{vote.id}/discussion"
    keys = [house.delegates[code].id for code in ("M05", "M01")]
    author, other = (app.test_client().as_user(key) for key in keys)
    assert other.post(place, data={"files": [(BytesIO(b"a;b\n"), "Figures.csv")]}).status_code == 403
    assert author.post(place, data={"files": [(BytesIO(b"a;b\n"), "Figures.csv")]}).status_code == 303
    assert "Figures" in other.get(page).text
    db.session.execute(db.update(Comment).values(disposition=Disposition.ACCEPTED))
    assert author.post(place, data={"files": [(BytesIO(b"a;c\n"), "More.csv")]}).status_code == 422


def test_an_item_in_the_place_of_a_removed_one_inherits_nothing(house, staff):
    """SQLite gives the key of the last row anew."""
    meeting = material.plan(house)
    last = list_items(meeting.id)[-1]
    key, page = last.id, f"/papers/on/agenda_item-{last.id}"
    add_papers(house["staff"], find_place("agenda_item", key), [Upload("Wrong.txt", b"a")])
    staff.post("/papers/1/take-away", data={"reason": "Named a patient"})
    assert "Named a patient" in staff.get(page).text
    staff.post(f"/meetings/items/{key}/remove")
    new = add_item(house["staff"], get_meeting(1), title="Another matter", kind=ItemKind.INFORMATION)
    assert "Named a patient" not in staff.get(f"/papers/on/agenda_item-{new.id}").text


def test_a_paper_that_was_exchanged_in_the_database_is_found(staff, item):
    send(staff, item, ("Offer.pdf", pdf(1)))
    replace(staff, 1, "Offer.pdf", pdf(2))
    send(staff, item, ("Other.pdf", pdf(3)))
    assert (check_papers().count, check_papers().faults) == (3, ())
    db.session.execute(db.update(Attachment).where(Attachment.id == 2).values(file_id=3))
    db.session.execute(db.update(Attachment).where(Attachment.id == 3).values(title="Offer of another"))
    assert [fault.partition(":")[0] for fault in check_papers().faults] == ["Paper 2", "Paper 3"]
