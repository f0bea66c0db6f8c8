"""The secretariat enters what a member writes to her, on the member's own forms, and can undo a mistake."""

from io import BytesIO

import pytest

from govern.extensions import db
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.people.members.models import Member
from govern.services.attachments.queries import papers_of
from govern.services.audit.queries.facts import check_facts
from govern.services.cluster.queries import today_here
from govern.services.files.models import StoredFile
from govern.standards.models import Answer, Evidence, Gap, MemberLetter, Standard
from tests.support import factories as make
from tests.support.bills import fill, submit
from tests.support.commitments import CARE, TODAY, add, adopt, client_of, file, mails, say, staff_of, state
from tests.support.edits import seen
from tests.support.mailbox import Mailbox
from tests.support.pages import flashed, has, leads_to, refusal, text_in

pytestmark = pytest.mark.ci

UNDO = "/standards/letters/1/undo"


def letter(**given):
    return {"dated_on": "2026-11-18", "scan": (BytesIO(b"Dear secretariat"), "Signed letter.txt")} | given


def count(model):
    db.session.rollback()
    return db.session.scalar(db.select(db.func.count()).select_from(model))


def list_of(world, name="lumen"):
    return f"/standards/commitments/{world[name]}"


def clause_of(world, code, name="lumen"):
    return f"{list_of(world, name)}/{world['care']}/{code}"


def enter_all(world, *, but=(), **given):
    """Send the form on Lumen's list, with some clauses unticked."""
    staff = staff_of(world)
    action, data = fill(staff.get(list_of(world)), "enter-letter", **given)
    data.setlist("clauses", [tick for tick in data.getlist("clauses") if not tick.endswith(but)])
    return staff.post(action, data=data)


def only_invite(world, name):
    """Let the member's delegate never have accepted, and return the address."""
    appointment = db.session.scalars(db.select(Appointment).filter_by(member_id=world[name])).one()
    appointment.awaits = Awaits.PERSON
    address = appointment.user.email
    db.session.commit()
    return address


def agree(world, client=None, **given):
    client = client or client_of(world, "lumen")
    return add(client, world, "lumen", "A-01", source=f"member-{world['sorriso']}", title="Night cover", **given)


@pytest.mark.reads_back("mail:commitments-entered")
def test_one_letter_answers_many_clauses_and_the_invited_delegate_is_told(world):
    address = only_invite(world, "lumen")
    assert enter_all(world, but=("C-09",), **letter()).status_code == 303
    assert [state(world, "lumen", code) for code in ("C-01", "C-05", "C-09")] == ["kept", "unproven", "open"]
    mail = Mailbox().one("commitments-entered", to=address)
    mail.says("Petra Lund", "Lumen Eye Clinic", "Wed 18 Nov 2026", "We comply", "Accept the invitation")
    assert [item.split()[1] for item in mail.items] == ["C-01", "C-05", "A-01"]

    # The same letter goes on, and is not scanned again.
    assert say(staff_of(world), world, "lumen", "C-09", "dissent", reason="No", earlier_letter=1).status_code == 303
    assert (count(MemberLetter), count(StoredFile)) == (1, 1)
    history = text_in(staff_of(world).get(clause_of(world, "C-09")), "earlier")
    assert all(words in history for words in ("Petra Lund", "18 Nov 2026", "Signed letter"))


def test_the_scan_is_for_those_who_read_the_members_answers(world):
    agree(world)
    submit(staff_of(world), "/standards/evidence/1", "enter-letter", **letter())
    auditor = world["app"].test_client().as_user(world["auditor"])
    for client, reads in ((client_of(world, "sorriso"), True), (auditor, True), (client_of(world, "lumen"), False)):
        page = client.get("/standards/evidence/1")
        assert "Petra Lund" in text_in(page, "entered-confirmation")
        assert ("Signed letter" in page.text, client.get("/papers/1").status_code == 200) == (reads, reads)
        assert not leads_to(page, UNDO)


@pytest.mark.parametrize("field", ["files", "scan"])
def test_a_certificate_is_its_own_letter_and_she_can_check_it(world, field):
    staff = staff_of(world)
    page = add(staff, world, "lumen", "C-05", dated_on="2026-11-18", complies="y", **{field: file()}).location
    assert state(world, "lumen", "C-05") == "submitted"
    assert [len(papers_of(kind, 1)) for kind in ("evidence", "standard_letter")] == [1, 1]
    staff.post(f"{page}/verdict", data={"verdict": "accepted"})
    assert state(world, "lumen", "C-05") == "shown"
    assert "Petra Lund" in text_in(client_of(world, "lumen").get(page), "entered")
    assert staff.post(f"{page}/end").status_code == 403


def test_evidence_alone_is_no_answer_and_can_be_the_scan_of_an_earlier_letter(world):
    say(staff_of(world), world, "lumen", "C-01", **letter())
    add(staff_of(world), world, "lumen", "C-05", earlier_letter=1)
    assert state(world, "lumen", "C-05") == "open"
    assert [paper.title for paper in papers_of("evidence", 1)] == ["Signed letter"]


def test_a_letter_never_replaces_what_the_member_answered_in_govern(world):
    staff, lumen = staff_of(world), client_of(world, "lumen")
    _action, opened_before = fill(staff.get(clause_of(world, "C-05")), "answer-form", choice="kept", **letter())
    say(lumen, world, "lumen", "C-05", "exempt", reason="We do no surgery.")
    # Not even by somebody who has seen that answer.
    opened_before["seen"] = "".join(opened_before["seen"]) + seen(lumen, clause_of(world, "C-05"))["seen"]
    assert "C-05" in str(refusal(staff.post(clause_of(world, "C-05"), data=opened_before)))
    assert has(staff.get(clause_of(world, "C-05")), "own-answer")

    # A refused request waits again, and is still the member's own answer.
    staff.post("/standards/requests/1", data={"verdict": "returned", "note": "You do."})
    assert enter_all(world, **letter()).status_code == 303
    letter_id = db.session.scalar(db.select(MemberLetter.id))
    entered = add(staff, world, "lumen", "C-05", earlier_letter=letter_id, complies="y")
    assert "C-05" in str(flashed(staff.get(entered.location), "warn"))
    assert [state(world, "lumen", code) for code in ("C-01", "C-05")] == ["kept", "refused"]
    say(lumen, world, "lumen", "C-01", "dissent", reason="That is not what we wrote.")
    assert state(world, "lumen", "C-01") == "dissent"


def test_a_letter_needs_its_scan_and_a_possible_date(world):
    say(staff_of(world), world, "general", "C-01", **letter())
    say(staff_of(world), world, "lumen", "C-01", **letter())
    for given in (
        letter(dated_on=""),
        letter(dated_on="2026-11-21"),
        letter(dated_on="2026-11-09"),  # before the standard was adopted
        letter(scan=(BytesIO(b"%PDF-1.7 broken"), "letter.pdf")),
        {"dated_on": "2026-11-18"},
        {"earlier_letter": 1},  # of another member
        letter(earlier_letter=2),
        letter(shown="other clauses"),
    ):
        assert enter_all(world, **given).status_code == 422, given
    assert (count(Answer), count(MemberLetter)) == (2, 2)


def test_she_enters_nothing_for_a_competitor_of_her_own_member(world):
    add(client_of(world, "lumen"), world, "lumen", "A-01", source=f"member-{world['general']}")
    say(staff_of(world), world, "lumen", "C-01", **letter())
    clinic = db.session.get_one(Member, world["sorriso"])
    make.appointment(
        db.session.get_one(User, world["staff"]), make.Capacity.MEMBER, make.Role.DELEGATE, member_id=clinic.id
    )
    db.session.commit()
    staff = staff_of(world)
    assert not has(staff.get(list_of(world)), "enter-letter")
    assert has(staff.get(list_of(world, "general")), "enter-letter")
    closed = (list_of(world), clause_of(world, "C-05"), f"{list_of(world)}/evidence/new", UNDO)
    for address in (*closed, "/standards/evidence/1/confirmation"):
        assert staff.post(address, data=letter()).status_code == 403
    assert add(staff, world, "general", "C-01", source=f"member-{world['sorriso']}", **letter()).status_code == 422


def test_an_agreement_is_confirmed_by_letter_and_offered_again_by_letter(world):
    staff = staff_of(world)
    page = agree(world, staff, complies="y", **letter()).location
    assert staff.post(f"{page}/confirmation", data={"dated_on": "2026-11-18"}).status_code == 422
    submit(staff, page, "enter-letter", **letter())
    assert staff.post(f"{page}/confirmation", data=letter()).status_code == 422
    staff.post(f"{page}/verdict", data={"verdict": "accepted"})
    assert state(world, "lumen", "A-01") == "shown"
    Mailbox().one("agreement-confirmed").says("Sorriso Dental", "in a letter", "Petra Lund")
    assert "Entered by the secretariat" in text_in(staff.get(clause_of(world, "A-01")), "proofs")
    assert "Entered by the secretariat" in text_in(staff.get(list_of(world, "sorriso")), "with-us")

    adopt(db.session.get_one(Standard, world["care"]), "2.0", CARE.replace("after surgery", "after any surgery"), TODAY)
    db.session.commit()
    enter_all(world, again=f"{world['care']}-A-01", **letter(dated_on="2026-11-20"))
    assert state(world, "lumen", "A-01") == "submitted"
    assert has(staff.get("/standards/evidence/2"), "entered-confirmation")


@pytest.mark.reads_back("mail:commitments-undone", "mail:agreement-undone")
def test_undoing_an_entry_leaves_nothing_of_it_and_both_sides_are_told(world):
    staff, box = staff_of(world), Mailbox()
    say(client_of(world, "lumen"), world, "lumen", "C-01")
    enter_all(world, **letter())
    page = agree(world, staff, earlier_letter=1, files=file()).location
    assert leads_to(staff.get(page), UNDO)
    assert leads_to(staff.get(clause_of(world, "C-05")), UNDO)
    submit(staff, UNDO)
    assert [state(world, "lumen", code) for code in ("C-01", "C-05")] == ["kept", "open"]
    assert [count(model) for model in (MemberLetter, Evidence, StoredFile)] == [0, 0, 0]
    box.one("commitments-undone").says("Petra Lund", "Wed 18 Nov 2026")
    box.one("agreement-undone").says("Lumen Eye Clinic", "Night cover")
    # The next agreement has another address, and its partner is asked anew.
    assert agree(world).location != page
    assert len(box.take("agreement-asked")) == 2


def test_undoing_never_ends_an_agreement_that_a_member_has_confirmed(world):
    staff = staff_of(world)
    page = agree(world, staff, complies="y", **letter()).location
    client_of(world, "sorriso").post(f"{page}/confirmation")
    assert leads_to(staff.get(UNDO), page, "staying")
    submit(staff, UNDO)
    assert [count(model) for model in (Answer, Evidence, MemberLetter)] == [0, 1, 1]
    assert not has(staff.get(UNDO), "removed")
    assert staff.post(UNDO).status_code == 422


def test_an_undone_confirmation_waits_again_and_must_be_checked_again(world):
    staff = staff_of(world)
    say(client_of(world, "lumen"), world, "lumen", "A-01")
    page = agree(world).location
    submit(staff, page, "enter-letter", **letter())
    staff.post(f"{page}/verdict", data={"verdict": "accepted"})
    submit(staff, UNDO)
    assert state(world, "lumen", "A-01") == "no_partner"
    assert db.session.scalars(db.select(Gap).filter_by(member_id=world["lumen"])).one().awaits_confirmation
    client_of(world, "sorriso").post(f"{page}/confirmation")
    assert state(world, "lumen", "A-01") == "submitted"
    assert mails(world["people"]["lumen"]).count("Your agreement has been confirmed: Night cover") == 2


def test_she_learns_that_a_member_without_people_was_not_told(world):
    world["new"] = make.member(db.session.get_one(Member, world["lumen"]).category, name="New Clinic").id
    db.session.commit()
    staff = staff_of(world)
    assert flashed(staff.get(say(staff, world, "new", "C-01", **letter()).location), "warn")
    assert mails(world["staff"]) == []


@pytest.mark.slow
def test_a_member_of_the_small_cluster_that_never_signs_in_shows_that_it_complies(story):
    story.adopt()
    member_id = story.partner.member_id
    db.session.get_one(Appointment, story.partner.appointment_id).awaits = Awaits.PERSON
    db.session.commit()
    own_list = f"/standards/commitments/{member_id}"
    dated = {"dated_on": str(today_here())}
    submit(story.office, own_list, "enter-letter", **letter(**dated))
    submit(story.office, UNDO)
    submit(story.office, own_list, "enter-letter", **letter(**dated))
    form = {"source": "papers", "title": "Policy", "covers_from": "2026-01-01", "clauses": "1-2.2", "files": file()}
    page = story.office.post(f"{own_list}/evidence/new", data=form | dated).location
    story.press(f"{page}/verdict", verdict="accepted")
    assert "With evidence" in text_in(story.member.get("/standards/matrix"), f"member-{member_id}")
    assert not check_facts().faults
