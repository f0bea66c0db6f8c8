"""The secretariat edits a person's name, and corrects an email address until that person has used it."""

from dataclasses import replace
from datetime import timedelta
from urllib.parse import urlsplit

import pytest

from govern.extensions import db
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.invoices.models import Invoice
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.reply_tokens import read_token, reply_token
from govern.meetings.queries.attendance import list_attendance
from govern.people.accounts.actions.corrections import correct_address, edit_person
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.appointments import Awaits
from govern.people.members.actions.importing import apply_import, upload_import
from govern.people.members.actions.invitations import invite_people
from govern.people.members.models import Contact, Member
from govern.services.audit.queries.payloads import find_last_payload
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.preferences import unsubscribe_address, unsubscriber
from govern.services.notifications.rules.mail import MailKind
from govern.system.queries.keys import check_may_make_key
from govern.tasks.actions.tasks import assign_task
from tests.support import dues, factories, meetings
from tests.support.edits import guarded, opened, post_seen, save
from tests.support.mailbox import Mailbox
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import flashed, has, leads_to, refusal

pytestmark = pytest.mark.ci

WRONG = "mira@cedrabay.example"
RIGHT = "mira@cedarbay.example"
STAFF = replace(SYSTEM, capacity=Capacity.STAFF, roles=frozenset({Role.SECRETARIAT}))


def import_list(house, email):
    content = f"Name,Category,Delegate,Email\nCedar Bay Clinic,Hospitals,Mira Holt,{email}\n".encode()
    run = upload_import(house["staff"], file_name="members.csv", content=content, given={}, today=today_here())
    return apply_import(house["staff"], run, today=today_here())


@pytest.fixture
def house(lite_app, at_d):
    """Cedar Bay and its delegate came from a list with one mistyped address."""
    house = meetings.found()
    import_list(house, WRONG)
    house.member_id = stored(Member)[-1].id
    house.secretary = lite_app.test_client().as_user(house.people["petra"])
    return house


def invite_mira(house):
    """Return the address of the form that edits her."""
    [appointment], _refusals = invite_people(house["staff"], {stored(Contact)[0].id: ""}, document="List")
    return f"/members/people/{appointment.user_id}/edit"


def edit(house, address, **typed):
    return save(house.secretary, opened(house.secretary, address), **typed)


def addresses():
    """The member's and the person's."""
    return stored(Member)[-1].email, db.session.scalar(db.select(User.email).filter_by(name="Mira Holt"))


@pytest.mark.reads_back("mail:address-corrected", "mail:address-withdrawn")
def test_a_correction_ends_the_old_links_and_sends_everything_again(lite_app, house):
    colleague = factories.staff("Samir Okoye").email
    form = invite_mira(house)
    call_meeting(house["staff"], meetings.plan(house, house.assembly, start=clock.now() + timedelta(days=40)))
    assign_task(house["staff"], title="Count the beds", due_on=today_here(), member_id=house.member_id)
    old_links = [urlsplit(mail.button).path for mail in Mailbox().take(to=WRONG) if mail.button]

    assert leads_to(house.secretary.get(f"/members/{house.member_id}"), form)
    assert edit(house, form, email=RIGHT).status_code == 303
    assert addresses() == (RIGHT, RIGHT)
    assert [lite_app.test_client().get(link).status_code for link in old_links] == [410, 410]
    logged = find_last_payload("user.address_corrected")["with"]
    assert (logged["before"], logged["after"]) == ({"email": WRONG}, {"email": RIGHT})

    box = Mailbox()
    [to_old] = box.take(to=WRONG)
    to_old.says("no longer work")
    to_old.never_says("http", RIGHT, "Mira")
    box.one("address-corrected", to=colleague).says("Mira Holt", WRONG, RIGHT, "Cedar Bay Clinic")
    assert {mail.kind for mail in box.take(to=RIGHT)} == {"invitation", "meeting-called", "task-reminder"}


def test_what_has_not_left_yet_never_goes_to_the_wrong_address(house):
    edit(house, invite_mira(house), email=RIGHT)
    assert [mail.to for mail in Mailbox().take()] == [RIGHT]


def test_the_members_form_changes_the_persons_copy_too(house):
    invite_mira(house)
    edit(house, f"/members/{house.member_id}/edit", email=RIGHT)
    assert addresses() == (RIGHT, RIGHT)


def test_the_members_form_says_so_where_the_persons_copy_stays(house):
    invite_mira(house)
    answer = edit(house, f"/members/{house.member_id}/edit", email=RIGHT, with_people=False)
    assert addresses() == (RIGHT, WRONG)
    assert WRONG in flashed(house.secretary.get(answer.location), "warn")


def test_a_corrected_list_says_that_the_person_keeps_the_address(house):
    invite_mira(house)
    assert import_list(house, WRONG).warned == []
    [warning] = import_list(house, RIGHT).warned
    assert WRONG in warning.why


def test_a_contact_is_edited_before_the_invitation(house):
    edit(house, f"/members/contacts/{stored(Contact)[0].id}/edit", email=RIGHT)
    invite_mira(house)
    assert addresses() == (RIGHT, RIGHT)


def test_a_used_address_is_fixed_even_when_its_sessions_have_gone(lite_app, house):
    form = invite_mira(house)
    lite_app.test_client().post(urlsplit(Mailbox().one("invitation").button).path, data={"name": "Mira Holt"})
    db.session.execute(db.delete(SignInSession).where(SignInSession.method == "invitation"))
    assert has(house.secretary.get(form), "fixed-address")
    assert post_seen(house.secretary, form, {"name": "Mira Holt", "email": RIGHT}).status_code == 422
    assert addresses() == (WRONG, WRONG)
    assert edit(house, form, name="Mira Holte").status_code == 303
    Mailbox().one("account", to=WRONG).says("Mira Holte")


def test_a_refused_correction_leaves_the_invitation_working(lite_app, house):
    form = invite_mira(house)
    link = urlsplit(Mailbox().one("invitation").button).path
    assert edit(house, form, email=get_user(house.people["petra"]).email).status_code == 422
    assert addresses() == (WRONG, WRONG)
    assert lite_app.test_client().get(link).status_code == 200


def test_only_an_administrator_corrects_an_administrators_address(house):
    with pytest.raises(RuleBrokenError, match="system administrator"):
        correct_address(house["staff"], factories.staff("Ada Root", Role.ADMIN), RIGHT)


def test_offices_wait_for_the_new_address_and_signed_links_end(house):
    hana = get_user(house.people["hana"])
    meeting_id = meetings.plan(house).id
    reply = reply_token(meeting_id, hana.id)
    unsubscribe = unsubscribe_address(hana.id, MailKind.VOTES).rpartition("/")[2]
    with clock.frozen_at(clock.now() + timedelta(minutes=1)):
        correct_address(house["staff"], hana, RIGHT)
        assert read_token(reply_token(meeting_id, hana.id)) == (meeting_id, hana.id)
    assert [appointment.awaits for appointment in stored(Appointment) if appointment.user_id == hana.id] == [
        Awaits.PERSON
    ] * 2
    with pytest.raises(NotFoundError):
        read_token(reply)
    with pytest.raises(NotFoundError):
        unsubscriber(unsubscribe)


def test_the_wait_for_the_recovery_key_starts_again(house):
    """She is the only chair, so this must not pass for the first days of the cluster either."""
    corrected_at = clock.now() + timedelta(days=30)
    with clock.frozen_at(corrected_at):
        check_may_make_key(house["chair"])
        correct_address(house["staff"], get_user(house.people["irene"]), RIGHT)
    with clock.frozen_at(corrected_at + timedelta(days=14, seconds=-1)), pytest.raises(RuleBrokenError):
        check_may_make_key(house["chair"])
    with clock.frozen_at(corrected_at + timedelta(days=14)):
        check_may_make_key(house["chair"])


def test_a_name_follows_into_lists_whose_minutes_have_not_gone_out(house):
    with clock.frozen_at(meetings.START + timedelta(hours=3)):
        sent = meetings.circulated(house)
        draft = meetings.hold(house, title="Second meeting")
        edit_person(house["staff"], get_user(house.people["hana"]), name="Hanna", phone="")
    assert "Hana" in [line.name for line in list_attendance(sent.id)]
    assert "Hanna" in [line.name for line in list_attendance(draft.id)]


def test_an_unpaid_invoice_is_sent_again(lite_app, at_d):
    keys = dues.billed(2)
    invoice = db.session.get_one(Invoice, keys["invoice"])
    number = invoice.number
    send_invoices(SYSTEM, [invoice], on=today_here())
    correct_address(STAFF, get_user(keys["contact"]), RIGHT)
    [mail] = meetings.mails("invoice-sending")
    assert mail.to == RIGHT
    assert number in mail.subject


def test_home_offers_the_invitations_while_the_cluster_is_still_moving_in(lite_app, house):
    answer = lite_app.url_map.bind("").build("overview.answer_past", {"answer": "moving_in"})
    house.secretary.post(answer)
    home = house.secretary.get("/")
    assert leads_to(home, "/move-in/", "setup")
    assert leads_to(home, "/members/invitations", "setup")


@pytest.mark.parametrize("has_password", [True, False])
def test_somebody_who_is_also_registered_at_the_right_address_becomes_one_person(house, has_password):
    chair = get_user(house.people["irene"])
    chair.name = "Mira Holt"
    chair.email = RIGHT
    chair.password_hash = "hash" if has_password else None
    form = invite_mira(house)
    assign_task(house["staff"], title="Count the beds", due_on=today_here(), member_id=house.member_id)
    Mailbox().take()
    assert edit(house, form, email=RIGHT).location == f"/people/{house.people['irene']}"
    appointment = stored(Appointment)[-1]
    assert (appointment.user_id, appointment.awaits) == (house.people["irene"], Awaits.PERSON)
    assert stored(Member)[-1].email == RIGHT
    assert not stored(User)[-1].active
    box = Mailbox()
    assert {mail.kind for mail in box.take(to=RIGHT)} == {"accept" if has_password else "invitation", "task-reminder"}
    assert box.one("address-withdrawn").to == WRONG
    assert faults_of_check() == []


def test_a_correction_gives_nobody_the_votes_of_two_members(house):
    form = invite_mira(house)
    answer = edit(house, form, name="Grace", email=get_user(house.people["grace"]).email)
    assert "two members" in refusal(answer)
    assert addresses() == (WRONG, WRONG)


@pytest.mark.parametrize("edited", ["contact", "person", "member"])
def test_the_address_of_somebody_else_is_saved_only_as_a_shared_mailbox(house, edited):
    hana, grace = (get_user(house.people[key]).email for key in ("hana", "grace"))
    form = f"/members/contacts/{stored(Contact)[0].id}/edit"
    if edited != "contact":
        form = invite_mira(house)
    if edited == "member":
        form = f"/members/{house.member_id}/edit"
    before = addresses()
    asked = edit(house, form, email=hana.upper())
    name = get_user(house.people["hana"]).name
    assert f"This email address is already used by {name}. Is it a shared mailbox?" in refusal(asked)
    assert save(house.secretary, guarded(asked)).status_code == 422
    asked_again = save(house.secretary, guarded(asked), email=grace, shares_mailbox=True)
    assert (asked_again.status_code, addresses()) == (422, before)
    assert Mailbox().take(to=hana) == []
    assert save(house.secretary, guarded(asked_again), shares_mailbox=True).status_code == 303
    assert addresses() == (grace, None if edited == "contact" else grace)
