"""Whoever is invited and has not accepted gets votes and tasks too, accepts by their link, and can be reminded."""

import re
from datetime import time, timedelta
from urllib.parse import urlsplit

import pyotp
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.meetings.actions.agreed import announce_tasks
from govern.meetings.actions.agreed import assign_task as assign_under_item
from govern.meetings.actions.minutes import circulate
from govern.meetings.queries.meetings import list_items
from govern.overview.mails import tell_results
from govern.people.accounts import keys
from govern.people.accounts.actions.ending import dismiss, end_appointment
from govern.people.accounts.actions.people import invite
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_appointment
from govern.people.accounts.rules.appointments import Awaits
from govern.people.interests.rules import InterestKind
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from govern.services.jobs.actions.queue import run_due
from govern.services.notifications.models import Mail
from govern.tasks.actions.reminders import remind_of_tasks
from govern.tasks.actions.tasks import assign_task
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.actions.closing import extend_vote
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.preparing import announce_vote, set_confidential
from govern.voting.votes.actions.reminders import remind_due
from govern.voting.votes.models import Ballot
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.conftest import D
from tests.support import factories, meetings
from tests.support import votes as story
from tests.support.accounts import replace_holder
from tests.support.audit import seal_all
from tests.support.competition import ticked_for
from tests.support.factories import ZONE
from tests.support.mailbox import Mailbox
from tests.support.motions import tie
from tests.support.pages import flashed, has, leads_to, text_in, to_do

pytestmark = pytest.mark.ci

NIA = "nia@clinic.example"
TITLE = "A bridge to the island"
WORDS = "The bridge costs EUR 90,000."


@pytest.fixture
def house(lite_app, at_d):
    """M02 has no delegate any more."""
    house = story.found(members=["M01", "M02", "M17"], weights=False)
    held = db.session.scalars(db.select(Appointment).filter_by(user_id=house.delegates["M02"].id)).one()
    end_appointment(house.staff, held)
    house.rule = story.adopt(house, story.simple())
    return house


def invite_to(actor, member_id, email=NIA, name="Nia Brook", role=Role.DELEGATE):
    given = {"target_name": "", "day": clock.now().date(), "document": "Letter"}
    return invite(actor, email=email, name=name, role=role, target=member_id, **given).id


def invite_nia(house, **given):
    return invite_to(house.staff, house.members["M02"].id, **given)


def open_vote(house, days=20, *, confidential=False, **given):
    vote = story.prepare(house, house.rule, title=TITLE, text=WORDS, **given)
    set_confidential(house.staff, vote, confidential=confidential)
    story.open_now(house, vote, days=days)
    remind_due()
    return vote


def path_of(address):
    return urlsplit(address).path


def waits(appointment_id):
    return get_appointment(appointment_id).awaits is Awaits.PERSON


def test_the_link_accepts_and_opens_that_ballot_alone_for_as_long_as_the_vote_runs(lite_app, house):
    appointment = invite_nia(house)
    vote = open_vote(house)
    page = f"/votes/{vote.id}"
    mail = Mailbox().one("vote", to=NIA)
    mail.says(TITLE, WORDS, "Member M02 (voting representative)")
    extend_vote(house.staff, vote, closes_at=D + timedelta(days=30), reason="A storm")
    link = path_of(mail.button)
    nia = lite_app.test_client()
    with clock.frozen_at(D + timedelta(days=30)):
        assert nia.get(link).status_code == 410
    with clock.frozen_at(D + timedelta(days=29)):
        assert "Member M02 (voting representative)" in text_in(nia.get(link), "accepts")
        assert waits(appointment), "mail programs open links automatically"
        assert nia.post(link).location == page
        assert not waits(appointment)
        assert nia.post(f"{page}/ballots", data={"choice": "yes"}).status_code == 303
        assert db.session.scalars(db.select(Ballot)).one()
        for other in ("/account", "/account/password", "/"):
            assert nia.get(other).location.startswith("/sign-in")
        assert get_appointment(appointment).user.password_hash is None
        assert lite_app.test_client().post(link).status_code == 410


def test_reminders_go_to_the_invited_too_but_not_where_somebody_else_has_to_agree_first(house):
    factories.delegate(house.members["M02"], "Deputy", role=Role.ALTERNATE)
    invite_nia(house)
    others = {}
    for awaits in (Awaits.MEMBER, Awaits.SECRETARIAT):
        others[awaits] = factories.delegate(house.members["M01"], role=Role.ALTERNATE, awaits=awaits).email
    later = D.date() + timedelta(days=40)
    others["later"] = factories.delegate(house.members["M17"], awaits=Awaits.PERSON, valid_from=later).email
    open_vote(house)
    box = Mailbox()
    for day in (0, 17, 19):
        with clock.frozen_at(clock.at_local(D.date() + timedelta(days=day), time(10), ZONE)):
            remind_due()
            told = [mail.to for mail in box.take("vote")]
        assert NIA in told
        assert len(told) == 4, "two delegates, the invited one, and the deputy who can vote until then"
        assert not set(others.values()) & set(told)


def test_the_words_of_closed_matters_stay_out_until_the_person_has_accepted(house):
    invite_nia(house)
    delegate = house.delegates["M01"].email
    box = Mailbox()
    closed = open_vote(house, confidential=True)
    box.one("vote", to=delegate).says(TITLE, WORDS)
    mail = box.one("vote", to=NIA)
    mail.says(f"Vote {closed.id}")
    mail.never_says(TITLE, WORDS)

    tie(house, "M17", InterestKind.SUPPLIER, code="L3")
    open_vote(house, subjects=[SubjectDraft("budget_line", "L3", "Fairs", 12_000_00, {})])
    box.one("vote", to=delegate).says(WORDS)
    mail = box.one("vote", to=NIA)
    mail.says(TITLE)
    mail.never_says(WORDS)

    invite_nia(house, email="omar@clinic.example", name="Omar Reed", role=Role.ALTERNATE)
    assert box.one("invitation", to="omar@clinic.example").items == [f"- Vote {closed.id}", f"- {TITLE}"]


@pytest.mark.parametrize("closed", ["", "confidential", "conflict"])
@pytest.mark.slow
def test_notice_result_and_annulment_go_to_the_invited_without_closed_words(lite_app, house, closed):
    appointment = invite_nia(house)
    box = Mailbox()
    vote = story.prepare(house, house.rule, title=TITLE, text=WORDS)
    set_confidential(house.staff, vote, confidential=closed == "confidential")
    announce_vote(house.staff, vote)
    notice = box.one("vote-announced", to=NIA)
    story.open_now(house, vote, days=5, recusals={"M17": "landlord"} if closed == "conflict" else {})
    story.cast_all(house, vote, story.YES, M02=None, M17=None)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        db.session.commit()
        seal_all()
        tell_results()
        result = box.one("results", to=NIA)
        annul(house.staff, decision, reason="The notice was too short")
        annulment = box.one("vote-annulled", to=NIA)
        db.session.commit()
        nia = lite_app.test_client()
        assert nia.post(path_of(result.button), follow_redirects=True).request.path == "/decisions/2026-001"
    assert not waits(appointment)
    if closed:
        result.never_says(WORDS)
        annulment.never_says("too short")
    else:
        result.says(TITLE, WORDS)
        annulment.says(TITLE, "too short")
    if closed == "confidential":
        for mail in (notice, result, annulment):
            mail.never_says(TITLE)
    else:
        notice.says(TITLE)


def test_an_invited_delegate_hears_that_its_member_is_recused(lite_app, house):
    invite_nia(house)
    vote = story.prepare(house, house.rule, title=TITLE, text=WORDS)
    story.open_now(house, vote, days=5, recusals={"M02": "landlord"})
    (mail,) = [each for each in Mailbox().take(to=NIA) if each.kind == "recusal"]
    mail.says("conflict of interest", "landlord")
    mail.never_says(WORDS)


def test_opening_counts_the_invited_and_its_mail_keeps_the_lines(lite_app, house):
    invite_nia(house)
    points = "\n".join(f"{number}. It costs at most EUR 90,000." for number in range(3, 30))
    key = story.prepare(house, house.rule, text=points).id
    delegate = house.delegates["M01"].email
    db.session.commit()
    staff = lite_app.test_client().as_user(house.staff.user_id, "staff")
    answer = staff.post(f"/votes/{key}/open", data=ticked_for(key) | {"closes_on": "2026-12-04"}, follow_redirects=True)
    assert "3 voters are being notified" in answer.text
    remind_due()
    text = db.session.scalars(db.select(Mail.text).filter_by(to=delegate)).one()
    assert re.search(r"3\. It costs at most EUR 90,000\.\n\W*4\. It", text)
    assert "29. It" not in text


def test_the_page_that_circulates_minutes_names_who_does_not_get_them(lite_app, at_d):
    house = meetings.found()
    key = meetings.hold(house).id
    hana = db.session.scalars(db.select(Appointment.id).filter_by(user_id=house.people["hana"])).all()
    staff = lite_app.test_client().as_user(house.people["petra"])
    assert "Clinic M01" not in _left_out(staff, key)
    for appointment in hana:
        get_appointment(appointment).awaits = Awaits.PERSON
    db.session.commit()
    assert "Clinic M01" not in _left_out(staff, key)
    for appointment in hana:
        get_appointment(appointment).awaits = Awaits.INVITATION
    db.session.commit()
    assert "Clinic M01" in _left_out(staff, key)


def test_an_invited_delegate_gets_a_link_to_the_minutes_of_the_assembly(lite_app, at_d):
    house = meetings.found()
    with clock.frozen_at(meetings.START + timedelta(hours=3)):
        meeting = meetings.hold(house, body=house.assembly)
        db.session.execute(db.update(Appointment).filter_by(user_id=house.people["grace"]).values(awaits=Awaits.PERSON))
        meetings.minute(house, meeting)
        circulate(house["staff"], meeting)
        link = path_of(Mailbox().one("minutes-waiting").button)
        assert has(lite_app.test_client().post(link, follow_redirects=True), "ask")


def _left_out(client, meeting_id):
    shown = client.get(f"/meetings/{meeting_id}/circulate")
    return text_in(shown, "left-out") if has(shown, "left-out") else ""


@pytest.mark.parametrize("end", ["withdrawn", "invited again", "replaced", "left", "merged"])
def test_the_link_ends_with_the_invitation(lite_app, house, end):
    appointment = invite_nia(house)
    open_vote(house)
    link = path_of(Mailbox().one("vote", to=NIA).button)
    member, today = house.members["M02"], D.date()
    if end == "withdrawn":
        dismiss(house.staff, get_appointment(appointment))
    elif end == "invited again":
        invite_nia(house)
    elif end == "replaced":
        held = get_appointment(appointment)
        replace_holder(house.staff, held, factories.user())
    elif end == "left":
        move_member(house.staff, member, MemberStatus.EXCLUDED, on=today, reason="Fraud", document="Decision")
    else:
        merge_member(house.staff, member, house.members["M01"], on=today, reason="Bought", document="Deed")
    nia = lite_app.test_client()
    assert nia.get(link).status_code == 410
    assert nia.post(link).status_code == 410
    assert waits(appointment)


def test_nothing_is_accepted_before_the_second_step(lite_app, house):
    appointment = invite_nia(house)
    secret = keys.new_totp_secret()
    get_appointment(appointment).user.totp_secret = secret
    open_vote(house)
    nia = lite_app.test_client()
    step = nia.post(path_of(Mailbox().one("vote", to=NIA).button)).location
    assert waits(appointment)
    assert nia.post(step, data={"code": pyotp.TOTP(secret).at(clock.now())}).status_code == 303
    assert not waits(appointment)


def test_who_shares_a_mailbox_is_asked_for_a_password_after_accepting(lite_app, house):
    house.delegates["M01"].email = NIA
    house.delegates["M01"].password_hash = "set"
    invite_nia(house)
    open_vote(house)
    box = Mailbox()
    (mail,) = [mail for mail in box.take("vote") if mail.subject.startswith("Nia Brook")]
    lite_app.test_client().post(path_of(mail.button))
    box.one("password-link").says("Nia Brook")


@pytest.mark.slow
@pytest.mark.reads_back("mail:invitation-reminder")
def test_one_button_reminds_once_a_day_and_earlier_ballot_links_go_on_working(lite_app, house):
    invite_nia(house)
    invite_to(house.staff, house.members["M01"].id, "bea@clinic.example", "Bea Stone", Role.DUES_CONTACT)
    page = f"/votes/{open_vote(house).id}"
    staff_id = house.staff_user.id
    box = Mailbox()
    ballot = path_of(box.one("vote", to=NIA).button)
    with clock.frozen_at(D + timedelta(days=15)):
        petra = lite_app.test_client().as_user(staff_id, "staff")
        petra.post(f"{page}/remind", follow_redirects=True)
        box.one("vote", to=NIA).says("Accept and open your ballot")
        assert leads_to(petra.get("/people"), "/people/remind")
        petra.post("/people/remind")
        db.session.commit()
        run_due()
        to_nia, to_bea = box.take("invitation-reminder")
        assert to_nia.facts == {
            "Acts for": "Member M02",
            "Role": "Voting representative",
            "Start date": "Fri 20 Nov 2026",
        }
        assert to_nia.items == [f"- {TITLE}"]
        assert (to_bea.facts["Role"], to_bea.items) == ("Dues contact", [])
        assert "already been sent today" in flashed(petra.post("/people/remind", follow_redirects=True), "warn")

        assert lite_app.test_client().post(path_of(to_bea.button), data={"name": "Bea Stone"}).status_code == 303
        assert lite_app.test_client().post(ballot).location == page
        assert not leads_to(petra.get("/people"), "/people/remind")


def test_the_administrator_of_a_member_reminds_its_own_people_alone(lite_app, house):
    invite_nia(house)
    invite_to(house.staff, house.members["M01"].id, "bea@clinic.example", "Bea Stone", Role.DUES_CONTACT)
    admin = factories.delegate(house.members["M01"], role=Role.MEMBER_ADMIN)
    lite_app.test_client().as_user(admin).post("/people/remind")
    run_due()
    assert [mail.to for mail in Mailbox().take("invitation-reminder")] == ["bea@clinic.example"]


def test_home_tells_somebody_invited_to_accept(lite_app, house):
    appointment = invite_nia(house)
    nobody = factories.user().id
    assert "You do not currently have a role" in lite_app.test_client().as_user(nobody).get("/").text
    home = lite_app.test_client().as_user(NIA).get("/")
    assert "no role" not in home.text
    assert f"/appointments/{appointment}" in to_do(home)


def test_a_task_reaches_the_invited_and_its_link_accepts_and_opens_that_task(lite_app, house):
    member_id, due_on = house.members["M02"].id, D.date() + timedelta(days=30)
    petra = lite_app.test_client().as_user(house.staff_user, "staff")
    staff = house.staff
    form = {"title": "Send the list", "owner": member_id, "due_on": due_on}
    assert "has no representative" in flashed(petra.post("/tasks/new", data=form, follow_redirects=True), "warn")

    appointment = invite_to(staff, member_id)
    page = f"/tasks/{assign_task(staff, title='Send the report', member_id=member_id, due_on=due_on).id}"
    box = Mailbox()
    mail = box.one("task-assigned", to=NIA)
    mail.says("Send the report", "Sun 20 Dec 2026")
    with clock.frozen_at(D + timedelta(days=31)):
        remind_of_tasks()
        assert box.one("task-reminder", to=NIA).items == ["- Send the list", "- Send the report"]
        assert not db.session.scalars(db.select(Mail).where(Mail.layout.contains("ballot-link"))).all()
        nia = lite_app.test_client()
        assert "Open your task" in nia.get(path_of(mail.button)).text
        assert nia.post(path_of(mail.button)).location == page
        assert not waits(appointment)
        assert nia.post(f"{page}/comments", data={"comment-note": "On its way."}).location.startswith(page)
        assert nia.get("/tasks/1").location.startswith("/sign-in")


def test_a_task_from_a_closed_item_reaches_the_invited_without_its_words(lite_app, at_d):
    house = meetings.found()
    invite_to(house["staff"], house.members["M03"], role=Role.MEMBER_ADMIN)
    grace = db.session.get(User, house.people["grace"]).email
    meeting = meetings.hold(house, body=house.assembly)
    closed, open_item = list_items(meeting.id)
    closed.confidential = True
    box = Mailbox()
    with clock.frozen_at(meetings.START + timedelta(hours=1)):
        given = {"member_id": house.members["M03"], "due_on": D.date() + timedelta(days=40), "detail": "By post."}
        assign_under_item(house["staff"], open_item, title="Publish the dates", **given)
        announce_tasks(house["staff"], meeting, told=())
        box.one("task-assigned", to=NIA).says("Publish the dates", "By post.")
        box.take()
        assign_under_item(house["staff"], closed, title="Dismiss the director", **given)
        announce_tasks(house["staff"], meeting, told=())
        box.one("task-assigned", to=grace).says("Dismiss the director", "By post.")
        mail = box.one("task-assigned", to=NIA)
    mail.never_says("Dismiss the director", "By post.", closed.title)
    assert re.fullmatch(r"Task due Wed 30 Dec 2026: Task \d+", mail.subject)


def test_the_secretariat_hears_of_a_task_of_the_invited_only_when_it_falls_due_and_is_told_why(house):
    invite_nia(house)
    olga = factories.staff("Olga Reis").email
    assign_task(house.staff, title="Send the report", member_id=house.members["M02"].id, due_on=D.date())
    box = Mailbox()
    assert [mail.to for mail in box.take("task-assigned")] == [NIA]
    with clock.frozen_at(D + timedelta(days=1)):
        remind_of_tasks()
        box.one("task-reminder", to=olga).says(
            "The task's owner does not have a representative yet", "assigned to others. They get their own reminders"
        )
