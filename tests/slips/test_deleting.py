"""Delete what nothing rests on, and end a duplicate member that something does rest on."""

import io
from datetime import date

import pytest

from govern.finance.dues.models import Assessment
from govern.finance.invoices.models import Invoice
from govern.meetings.actions.calling import call_meeting
from govern.meetings.models import Meeting, Proposal
from govern.people.accounts.models import Appointment, SignInLink, User
from govern.people.members.models import Member
from govern.people.members.queries.payers import list_payers
from govern.people.members.queries.register import list_roll
from govern.services.notifications.models import Mail
from govern.tasks.models import Task
from govern.voting.votes.models import Vote
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import cases, dues, meetings, tasks, votes
from tests.support.moving_in import faults_of_check, found_cluster, mails_after_work, stored
from tests.support.pages import has, leads_to, refusal, text_in

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("at_d")]
REASON = {"reason": "Entered twice"}


def import_members(secretary, *names):
    content = "\n".join(["Name,Category,Units", *[f"{name},HOS,5" for name in names]]).encode()
    address = secretary.post("/move-in/tables/members", data={"file": (io.BytesIO(content), "list.csv")}).location
    assert secretary.post(address).status_code == 303
    return address


def test_a_member_goes_with_its_appointments_and_its_delegate_is_told(app):
    secretary = found_cluster(app)
    assert secretary.post("/members/3/delete").status_code == 303
    assert [member.code for member in stored(Member)] == ["V01", "V02"]
    assert {appointment.member_id for appointment in stored(Appointment)} == {1, 2, None}
    mails_after_work()
    assert any(mail.user_id == 3 and "Hotel Seerose" in mail.text for mail in stored(Mail))
    assert faults_of_check() == []


def test_a_new_member_never_gets_the_address_of_a_deleted_one(app):
    secretary = found_cluster(app)
    secretary.post("/members/3/delete")
    secretary.post("/members/new", data={"name": "Hill Spa", "code": "V03", "category": "HOS", "status": "active"})
    assert secretary.post("/members/3/delete").status_code == 404
    assert secretary.post("/members/4/delete").status_code == 303
    import_members(secretary, "Shore Dental")
    assert [member.id for member in stored(Member)] == [1, 2, 5]


def test_an_import_can_be_undone_after_one_of_its_members_was_deleted(app):
    secretary = found_cluster(app)
    first = import_members(secretary, "Hill Spa", "Hill Spa Inc.")
    assert secretary.post("/members/5/delete").status_code == 303
    import_members(secretary, "Shore Dental")
    assert secretary.post(f"{first}/undo").status_code == 303
    assert [(member.name, len(member.unit_reports)) for member in stored(Member)[3:]] == [("Shore Dental", 1)]


@pytest.mark.parametrize("has_resigned", [False, True])
def test_an_invoiced_duplicate_ends_as_a_mistake(app, has_resigned):
    ids = dues.billed(2)
    secretary = dues.browse(app, ids["staff"])
    if has_resigned:
        leaving = {"how": "resigned", "on": "2026-11-01", **REASON}
        assert secretary.post("/members/2/leaving", data=leaving).status_code == 303
    refused = secretary.post("/members/2/delete")
    assert "Invoices" in text_in(refused, "uses")
    assert leads_to(refused, "/members/2/mistake")

    assert secretary.post("/members/2/mistake", data=REASON).status_code == 303
    assert secretary.post("/members/2/mistake", data=REASON).status_code == 422
    assert [invoice.cancels_id for invoice in stored(Invoice)] == [None, None, ids["invoice"]]
    assert [member.id for member in list_roll(date(2026, 6, 1))] == [1]
    assert [payer.id for payer in list_payers(2026)] == [1]
    assert [assessment.member_id for assessment in stored(Assessment)] == [1]
    assert "Entered by mistake" in secretary.get("/members/2").text
    assert leads_to(secretary.get("/members/?status=mistaken"), "/members/2")
    for address in ("/members/", "/members/?show=former", "/members/?on=2026-06-01", "/search?q=Clinic"):
        assert not leads_to(secretary.get(address), "/members/2")
    for address in ("/", "/dues/", "/dues/years/2026", "/dues/invoices/2", "/members/2/history"):
        assert secretary.get(address).status_code == 200
    mails_after_work()
    assert any(mail.user_id == ids["contact"] and "Entered twice" in mail.text for mail in stored(Mail))
    assert faults_of_check() == []


def test_a_member_that_has_paid_is_no_mistake(app):
    secretary = dues.browse(app, dues.billed(2)["staff"])
    assert text_in(secretary.post("/members/1/mistake", data=REASON), "uses") == "Payments"
    assert len(stored(Invoice)) == 2


def test_a_member_that_has_voted_is_no_mistake_but_one_on_the_roll_can_be(app):
    house = votes.found(members=("M01", "M02"), weights=False)
    vote = votes.open_now(house, votes.prepare(house, votes.adopt(house, votes.simple())))
    votes.cast_all(house, vote, Choice.YES, M02=None)
    secretary = dues.browse(app, house.staff_user)
    assert text_in(secretary.post("/members/1/mistake", data=REASON), "uses") == "Votes"
    assert text_in(secretary.post("/members/2/delete"), "uses") == "Votes"
    assert secretary.post("/members/2/mistake", data=REASON).status_code == 303
    assert leads_to(secretary.post("/votes/1/delete"), "/votes/1/withdraw", "ways-on")
    assert len(stored(Vote)) == 1
    assert faults_of_check() == []


def test_a_mistake_drops_out_of_a_meeting_that_was_called(app):
    house = meetings.found()
    call_meeting(house["staff"], meetings.plan(house, house.assembly))
    secretary = dues.browse(app, house.people["petra"])
    secretary.post("/tasks/new", data={"title": "Report", "owner": "3", "due_on": "2026-12-31"})
    assert "Clinic M03" in secretary.get("/meetings/1/people").text
    assert "Tasks" in text_in(secretary.post("/members/3/delete"), "uses")
    assert secretary.post("/members/3/mistake", data=REASON).status_code == 303
    assert "Clinic M03" not in secretary.get("/meetings/1/people").text
    assert leads_to(secretary.post("/meetings/1/delete"), "/meetings/1/cancel", "ways-on")
    mails_after_work()
    assert faults_of_check() == []


def test_a_proposed_item_outlives_the_draft_that_took_it_up(app):
    house = meetings.found()
    meetings.plan(house, house.assembly)
    secretary = dues.browse(app, house.people["petra"])
    secretary.post("/meetings/proposals", data={"body": 1, "title": "A fair", "purpose": "Agree."})
    secretary.post("/meetings/proposals/1/take")
    assert stored(Proposal)[0].item_id is not None
    assert secretary.post("/meetings/1/delete").status_code == 303
    assert (stored(Meeting), stored(Proposal)[0].answered_at) == ([], None)


def test_a_case_keeps_its_parties_without_being_named(app):
    cluster = cases.Cluster(app)
    cluster.complain()
    secretary = dues.browse(app, cluster.people["office"])
    for way in ("delete", "mistake"):
        refused = secretary.post(f"/members/{cluster.members['clinic']}/{way}", data=REASON)
        assert refused.status_code == 422
        assert has(refused, "ways-on")
        assert not has(refused, "uses")


def test_an_invited_person_goes_with_their_links_and_emails(app):
    secretary = found_cluster(app)
    invitation = {"name": "Ana Reis", "email": "ana@wrong.example", "role": "seat", "target": "seat:2", "document": "A"}
    assert secretary.post("/people/invite", data=invitation).status_code == 303
    (link,) = stored(SignInLink)
    assert secretary.post(f"/people/{link.user_id}/delete").status_code == 303
    assert stored(SignInLink) == []
    assert "ana@wrong.example" not in [mail.to for mail in stored(Mail)] + [user.email for user in stored(User)]
    assert faults_of_check() == []


def test_somebody_whose_seat_was_counted_in_a_vote_stays(app):
    house = votes.found(weights=False, board=True)
    votes.open_now(house, votes.prepare(house, votes.adopt(house, votes.simple(), body=house.board)))
    address = f"/people/{house.holders['chair'].id}/delete"
    assert text_in(dues.browse(app, house.staff_user).post(address), "uses") == "Votes"


@pytest.mark.parametrize("thing", ["/people/4", "/bodies/1", "/members/categories/1"])
def test_the_secretary_the_only_assembly_and_a_category_with_members_stay(app, thing):
    assert "is in use and cannot be deleted" in refusal(found_cluster(app).post(f"{thing}/delete"))


def test_a_mistake_loses_its_part_of_a_shared_task(app):
    house = meetings.found()
    tasks.share(house)
    dues.browse(app, house.people["petra"]).post("/members/3/mistake", data=REASON)
    assert [task.state for task in stored(Task) if task.member_id] == ["open", "open", "cancelled"]
