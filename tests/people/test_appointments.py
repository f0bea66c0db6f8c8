"""Appointments that cannot be taken: who was replaced is out, nobody gives himself a vote, all concerned are told."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.names import same_name
from govern.people.members.actions.staff_votes import tell_of_staff_votes
from govern.people.members.models import Category, Member
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.pages import leads_to, tags
from tests.support.seats import end_on_page

TODAY = date(2026, 11, 20)
LETTER = {"document": "Letter of 19 November"}


@pytest.fixture
def house(app, at_d):
    """St. Brannoc with a delegate who is its administrator too, sits on the board and keeps the dues of another."""
    factories.cluster()
    clinics = factories.category("CLI", "Clinics", factories.college())
    member, other = factories.member(clinics, name="St. Brannoc"), factories.member(clinics, name="Lumen Eye Clinic")
    conor = factories.delegate(member, "Conor Hale")
    for role in (Role.MEMBER_ADMIN, Role.DUES_CONTACT):
        factories.appointment(conor, Capacity.MEMBER, role, member_id=member.id)
    factories.appointment(conor, Capacity.MEMBER, Role.DUES_CONTACT, member_id=other.id)
    seat = factories.seat(factories.body("BO", "Board"), 1, "Board: clinics")
    factories.appointment(conor, Capacity.SEAT, Role.SEAT, seat_id=seat.id)
    people = {
        "conor": conor,
        "ana": factories.delegate(member, "Ana Reis", Role.ALTERNATE, rank=1),
        "owen": factories.delegate(other, "Owen Castell"),
        "petra": factories.staff("Petra Lund"),
        "samir": factories.staff("Samir Okoye"),
    }
    # Keys, not rows: a row belongs to a session, and each request ends one.
    return {name: user.id for name, user in people.items()} | {"member": member.id, "other": other.id}


def browse(app, user, capacity="staff"):
    return app.test_client().as_user(user, capacity)


def held(user_id, role, member_id):
    wanted = {"user_id": user_id, "role": role, "member_id": member_id, "ended_at": None}
    return db.session.scalar(select(Appointment.id).filter_by(**wanted))


def mails():
    """(reader, subject) of all mails, and their texts by reader."""
    found = db.session.scalars(select(Mail).order_by(Mail.id)).all()
    return sorted(mail.to.partition("@")[0] for mail in found), {mail.to: mail.text for mail in found}


def address_of(user_id):
    return db.session.get(User, user_id).email


def replace(app, house, also_ended=None, **given):
    """Petra replaces Conor by Nora Vance. His other roles at the member end too, unless others are named."""
    client = browse(app, house["petra"])
    appointment = held(house["conor"], Role.DELEGATE, house["member"])
    shown = client.get(f"/people/{house['conor']}/leaving?appointment={appointment}").text
    at_member = [held(house["conor"], role, house["member"]) for role in (Role.MEMBER_ADMIN, Role.DUES_CONTACT)]
    answers = {f"role-{key}": "ends" for key in also_ended or at_member}
    nora = {"email": "nora@example.org", "name": "Nora Vance"}
    return shown, end_on_page(client, appointment, **nora | answers | LETTER | given)


def test_who_is_replaced_has_no_rights_at_the_member(app, house):
    conor = browse(app, house["conor"], f"member:{house['member']}")
    assert conor.get("/people").status_code == 200
    shown, answer = replace(app, house)
    for other_role in ("Lumen Eye Clinic (dues contact)", "Board: clinics (seat holder)"):
        assert other_role in shown
    assert answer.status_code == 303
    left = select(Appointment.member_id, Appointment.role).filter_by(user_id=house["conor"], ended_at=None)
    assert sorted(db.session.execute(left).all(), key=str) == [(house["other"], "dues_contact"), (None, "seat")]
    assert conor.get("/people").status_code == 403
    assert conor.post("/people/invite", data={}).status_code == 403


def test_a_seat_ends_with_the_delegate_where_it_is_ticked(app, house):
    seat = db.session.scalar(select(Appointment.id).filter_by(role=Role.SEAT))
    _shown, answer = replace(app, house, also_ended=[seat])
    assert answer.status_code == 303
    left = select(Appointment.role).filter_by(user_id=house["conor"], ended_at=None, member_id=house["member"])
    assert set(db.session.scalars(left)) == {Role.MEMBER_ADMIN, Role.DUES_CONTACT}
    assert db.session.get(Appointment, seat).ended_at is not None


def test_everybody_concerned_hears_of_a_replacement_once(app, house):
    replace(app, house)
    to, texts = mails()
    people = {name: address_of(house[name]) for name in ("conor", "ana", "samir")}
    assert sorted(texts) == sorted([*people.values(), "nora@example.org"])
    assert len(to) == len(texts), "one mail each"
    assert "Nora Vance has been appointed in your place" in texts[people["conor"]]
    assert "- St. Brannoc (member administrator)" in texts[people["conor"]]
    for reader in ("ana", "samir"):
        assert "Petra Lund, Secretariat has recorded" in texts[people[reader]]
        assert "Conor Hale no longer acts for St. Brannoc (voting representative)" in texts[people[reader]]
        assert (
            "Nora Vance has been appointed to the following role: St. Brannoc (voting representative). Document: "
            "Letter of 19 November"
        ) in texts[people[reader]]


def test_the_replaced_cannot_replace_himself(app, house):
    _shown, answer = replace(app, house, email=address_of(house["conor"]), whose=str(house["conor"]))
    assert answer.status_code == 422
    assert "already has this role" in answer.text


@pytest.mark.parametrize("role", ["delegate", "alternate"])
def test_nobody_appoints_himself_to_a_vote(app, house, role):
    """As an administrator of the member, and as the secretariat: by the page of people and by that of the member."""
    own = browse(app, house["conor"], f"member:{house['member']}")
    me = {"email": address_of(house["conor"]), "name": "Conor Hale", "role": role, "document": "My own letter"}
    end_on_page(browse(app, house["petra"]), held(house["conor"], Role.DELEGATE, house["member"]))
    refused = own.post("/people/invite", data=me | {"target": f"member:{house['member']}"})
    assert (refused.status_code, "You cannot appoint yourself to a voting role" in refused.text) == (422, True)
    staff = browse(app, house["samir"])
    me |= {"email": address_of(house["samir"]), "name": "Samir Okoye", "valid_from": "2026-11-20"}
    for path in ("/people/invite", f"/members/{house['other']}/representatives/new"):
        refused = staff.post(path, data=me | {"target": f"member:{house['other']}"})
        assert (refused.status_code, "You cannot appoint yourself to a voting role" in refused.text) == (422, True)
    assert db.session.scalar(select(Appointment.id).filter_by(user_id=house["samir"], kind=Capacity.MEMBER)) is None


def test_an_ended_appointment_is_told_to_whom_it_was_taken(app, house):
    """A member's administrator ends the alternate: she, the rest of the member and the secretariat hear of it."""
    own = browse(app, house["conor"], f"member:{house['member']}")
    assert end_on_page(own, held(house["ana"], Role.ALTERNATE, house["member"])).status_code == 303
    to, texts = mails()
    assert sorted(texts) == sorted(address_of(house[name]) for name in ("ana", "petra", "samir"))
    assert len(to) == len(texts)
    assert "Conor Hale, St. Brannoc has recorded that your appointment" in texts[address_of(house["ana"])]
    assert db.session.get(Member, house["member"]).name in texts[address_of(house["petra"])]


def shall_vote(app, house, **given):
    """Petra appoints Samir, her colleague, alternate of St. Brannoc."""
    samir = {
        "email": address_of(house["samir"]),
        "name": "Samir Okoye",
        "role": "alternate",
        "document": "By telephone",
    }
    invited = samir | {"target": f"member:{house['member']}"} | given
    return browse(app, house["petra"]).post("/people/invite", data=invited, follow_redirects=True)


def test_a_colleague_votes_for_no_member_before_that_has_confirmed(app, house):
    told = shall_vote(app, house)
    assert "the member will be asked to confirm" in told.text
    assert "warn" in tags(told, "people")
    question = f"/appointments/{held(house['samir'], Role.ALTERNATE, house['member'])}"
    samir = browse(app, house["samir"], f"member:{house['member']}")
    assert "St. Brannoc" not in samir.get("/account").text, "he does not act for it in any way"
    assert samir.post(question, data={"answer": "yes"}).status_code == 403
    assert browse(app, house["ana"], f"member:{house['member']}").get(question).status_code == 403
    to, texts = mails()
    assert to == [address_of(house["conor"]).partition("@")[0]], "only who can confirm is asked"
    assert question in texts[address_of(house["conor"])]
    conor = browse(app, house["conor"], "seat:1")  # a question is for the person, whatever it acts as now
    assert "By telephone" in conor.get(question).text
    asked = "Appointment to confirm: Samir Okoye"
    assert [browse(app, house[who], "").get("/").text.count(asked) for who in ("conor", "ana", "samir")] == [1, 0, 0]
    assert conor.post(question, data={"answer": "yes"}).status_code == 303
    assert "St. Brannoc" in samir.get("/account").text
    assert conor.post(question, data={"answer": "no"}).status_code == 409, "answered once"
    to, texts = mails()
    assert "You now act for St. Brannoc" in "".join(db.session.scalars(select(Mail.subject)))
    assert {address_of(house[name]) for name in ("samir", "petra", "ana")} < set(texts)


def test_a_member_refuses_a_vote_of_the_secretariat(app, house):
    shall_vote(app, house)
    appointment = held(house["samir"], Role.ALTERNATE, house["member"])
    conor = browse(app, house["conor"], f"member:{house['member']}")
    assert conor.post(f"/appointments/{appointment}", data={"answer": "no"}).status_code == 303
    assert db.session.get(Appointment, appointment).ended_at is not None


def test_the_secretariat_cannot_confirm_for_a_member_by_another_capacity(app, house):
    """Samir, made administrator of the other member by a colleague, confirms nothing there and gives no votes."""
    shall_vote(app, house, role="member_admin", target=f"member:{house['other']}", document="")
    samir = browse(app, house["samir"], f"member:{house['other']}")
    petra = {"email": address_of(house["petra"]), "name": "Petra Lund", "role": "alternate", "document": "My letter"}
    samir.post("/people/invite", data=petra | {"target": f"member:{house['other']}"})
    appointment = held(house["petra"], Role.ALTERNATE, house["other"])
    assert db.session.get(Appointment, appointment).awaits is not None
    assert samir.get(f"/appointments/{appointment}").status_code == 403
    assert browse(app, house["owen"], f"member:{house['other']}").get(f"/appointments/{appointment}").status_code == 200


def test_a_member_nobody_can_confirm_for_gets_no_delegate_of_the_secretariat(app, house):
    category = db.session.get(Category, db.session.get(Member, house["member"]).category_id)
    member = factories.member(category, name="Bright Arch").id
    refused = shall_vote(app, house, target=f"member:{member}")
    assert refused.status_code == 422
    assert "Invite an administrator for the member first" in refused.text


def test_members_are_told_once_of_votes_the_secretariat_holds_already(app, house):
    samir = db.session.get(User, house["samir"])
    factories.appointment(samir, Capacity.MEMBER, Role.ALTERNATE, member_id=house["member"])
    for _run in range(2):
        tell_of_staff_votes({})
    to, texts = mails()
    assert sorted(texts) == sorted(address_of(house[name]) for name in ("ana", "conor"))
    assert len(to) == len(texts)
    assert "Samir Okoye, from the secretariat, can vote on behalf of St. Brannoc" in texts[address_of(house["ana"])]


def invite(client, email, name, member_id, **given):
    """Somebody's alternate, by the page of people."""
    typed = {"email": email, "name": name, "role": "alternate", "target": f"member:{member_id}"}
    return client.post("/people/invite", data=typed | LETTER | given)


def test_nobody_acts_before_accepting(app, house):
    """Owen, who represents another member, is asked to keep the dues of St. Brannoc too, and says no, then yes."""
    conor = browse(app, house["conor"], f"member:{house['member']}")
    owen, question = browse(app, house["owen"], f"member:{house['member']}"), None
    for answer, acts in (("no", False), ("yes", True)):
        to_owen = {"role": "dues_contact", "document": ""}
        assert invite(conor, address_of(house["owen"]), "Owen Castell", house["member"], **to_owen).status_code == 303
        question = f"/appointments/{held(house['owen'], Role.DUES_CONTACT, house['member'])}"
        assert "St. Brannoc" not in owen.get("/account").text.split('id="asked"')[0]
        assert leads_to(owen.get("/account"), question, "asked")
        assert conor.get(question).status_code == 403, "nobody accepts for somebody else"
        assert owen.post(question, data={"answer": answer}).status_code == 303
        assert ("<bdi>St. Brannoc</bdi>" in owen.get("/").text) is acts
    assert question not in owen.get("/account").text


def test_an_address_known_under_another_name_is_asked_about(app, house):
    """Only the secretariat reads whose it is; a member's administrator learns nothing about a rival's people."""
    owen = address_of(house["owen"])
    refused = invite(browse(app, house["conor"], f"member:{house['member']}"), owen, "Olivia Costa", house["member"])
    assert refused.status_code == 422
    assert "Contact the secretariat" in refused.text
    assert "Castell" not in refused.text
    staff = browse(app, house["petra"])
    for path in ("/people/invite", f"/members/{house['member']}/representatives/new"):
        typed = {"email": owen, "name": "Olivia Costa", "role": "dues_contact", "valid_from": "2026-11-20"}
        asked = staff.post(path, data=typed | LETTER | {"target": f"member:{house['member']}"})
        assert asked.status_code == 422
        assert "Owen Castell (Lumen Eye Clinic)" in asked.text
        assert "Olivia Costa, who uses the same mailbox" in asked.text
    assert held(house["owen"], Role.DUES_CONTACT, house["member"]) is None
    meant = typed | LETTER | {"whose": str(house["owen"])}
    assert staff.post(f"/members/{house['member']}/representatives/new", data=meant).status_code == 303
    assert held(house["owen"], Role.DUES_CONTACT, house["member"])


def test_a_name_is_the_same_with_title_accents_and_fewer_words():
    for typed in ("Irene Sol", "dr irene sol", "SOL, Irene", "Iréne Sol"):
        assert same_name("Dr. Irene Sol", typed)
    for typed in ("Irene Luna", "", "Olivia Costa"):
        assert not same_name("Dr. Irene Sol", typed)


@pytest.fixture
def clerk(app, house):
    """Ines, an administrator of Lumen Eye Clinic who does not vote; its delegate Owen has left."""
    ines = factories.delegate(db.session.get(Member, house["other"]), "Ines Faro", Role.MEMBER_ADMIN).id
    delegate = held(house["owen"], Role.DELEGATE, house["other"])
    assert end_on_page(browse(app, house["petra"]), delegate).status_code == 303
    return browse(app, ines, f"member:{house['other']}")


def named(house, email="bruno@example.org"):
    return held(db.session.scalar(select(User.id).filter_by(email=email)), Role.DELEGATE, house["other"])


def test_the_secretariat_sees_the_document_before_a_named_delegate_votes(app, house, clerk):
    told = invite(clerk, "bruno@example.org", "Bruno Dias", house["other"], role="delegate")
    assert "The secretariat will check the appointment document first" in clerk.get(told.location).text
    question = f"/appointments/{named(house)}"
    _to, texts = mails()
    assert "bruno@example.org" not in texts, "the person is asked once the document is seen"
    assert question in texts[address_of(house["petra"])]
    petra = browse(app, house["petra"])
    assert question in petra.get("/").text
    assert leads_to(petra.get(question), question, "main")
    assert clerk.post(question, data={"answer": "yes"}).status_code == 403
    assert petra.post(question, data={"answer": "yes"}).status_code == 303
    assert question not in petra.get("/").text
    _to, texts = mails()
    link = re.search(r"/invitations/\S+", texts["bruno@example.org"])[0]
    assert (
        "Bruno Dias has been appointed"
        in texts[address_of(db.session.scalar(select(User.id).filter_by(name="Ines Faro")))]
    )
    visitor = app.test_client()
    assert visitor.post(link, data={"name": "Bruno Dias"}).status_code == 303
    assert "Lumen Eye Clinic" in visitor.get("/account").text


def test_the_secretariat_refuses_a_document_with_a_reason(app, house, clerk):
    invite(clerk, "bruno@example.org", "Bruno Dias", house["other"], role="delegate")
    appointment, petra = named(house), browse(app, house["petra"])
    without = petra.post(f"/appointments/{appointment}", data={"answer": "no"})
    assert (without.status_code, 'href="#reason"' in without.text) == (422, True)
    refused = {"answer": "no", "reason": "The letter is not signed"}
    assert petra.post(f"/appointments/{appointment}", data=refused).status_code == 303
    assert db.session.get(Appointment, appointment).ended_at is not None
    _to, texts = mails()
    ines = address_of(db.session.scalar(select(User.id).filter_by(name="Ines Faro")))
    assert "The letter is not signed" in texts[ines]
    assert "bruno@example.org" not in texts


def test_who_votes_itself_names_alternates_without_the_secretariat(app, house, clerk):
    """An administrator without a vote gives none away unseen; the delegate, who outranks alternates, does."""
    invite(clerk, "bruno@example.org", "Bruno Dias", house["other"])
    invite(browse(app, house["conor"], f"member:{house['member']}"), "rui@example.org", "Rui Costa", house["member"])
    waits = {
        email: db.session.scalar(
            select(Appointment.awaits).join(User, User.id == Appointment.user_id).filter_by(email=email)
        )
        for email in ("bruno@example.org", "rui@example.org")
    }
    assert waits == {"bruno@example.org": Awaits.SECRETARIAT, "rui@example.org": Awaits.PERSON}
