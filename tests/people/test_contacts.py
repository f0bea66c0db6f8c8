"""People in member lists: read, shown, invited with one press, gone with the import that brought them."""

import io
import re
from datetime import date

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.invoices.queries.payers import contacts_of
from govern.kernel.actor import SYSTEM, Role
from govern.people.accounts.models import Appointment, User
from govern.people.members.actions.contacts import forget_contacts
from govern.people.members.actions.import_undo import undo_import
from govern.people.members.models import Contact, Member
from govern.people.members.queries.imports import last_run
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.edits import post_seen
from tests.support.pages import flashed, has
from tests.support.seats import end_on_page

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
LIST = (
    "Organisation;Tier;Ansprechpartner;Telefon;E-Mail;Delegierte(r);Rechnungs-E-Mail\n"
    "Lake Hospital;Gold;Ana Reis;+351 1;Reception <info@lake.example>;ja;\n"
    "Hotel Miramar;Gold;Rui Costa;;mailto:rui@miramar.example;Eva Lind <eva@miramar.example>;billing@miramar.example\n"
    "Villa Quieta;Gold;Ines Brandt;;;;\n"
    "Spa Baltic;Gold;;+372 5;not-an-address;;\n"
)


@pytest.fixture
def client(app, at_d):
    factories.cluster()
    return app.test_client().as_user(factories.staff(), "staff")


def upload(client, text=LIST):
    file = {"file": (io.BytesIO(text.encode()), "members.csv"), "mapping": ""}
    return client.post("/move-in/tables/members", data=file, content_type="multipart/form-data").location


def written(client, text=LIST):
    at = upload(client, text)
    assert client.post(at).status_code == 303
    return at


def keys():
    """Name -> key of everybody who waits to be invited."""
    return {row.name: row.id for row in db.session.execute(select(Contact.name, Contact.id))}


def posts():
    rows = db.session.execute(select(User.name, Appointment.role).join(User, User.id == Appointment.user_id))
    return {(name, role) for name, role in rows if role is not Role.SECRETARIAT}


def press(client, *, document="Letters of 2026", **given):
    page = client.get("/members/invitations").text
    ticked = [key for key in keys().values() if f'name="person" value="{key}" checked' in page]
    return client.post("/members/invitations", data={"person": ticked, "document": document} | given)


def test_the_preview_names_whom_a_list_brings_and_what_is_no_address(client):
    page = client.get(upload(client)).text
    for said in ("Ana Reis", "Eva Lind", "Rui Costa", "Ines Brandt", "+372 5"):
        assert said in page
    assert "&#39;not-an-address&#39; is not an email address" in page
    assert db.session.scalar(select(func.count()).select_from(Contact)) == 0


def test_the_import_invites_nobody_and_one_press_invites_all(client):
    written(client)
    assert db.session.scalar(select(func.count()).select_from(Mail)) == 0
    mails = select(Member.email).order_by(Member.code)
    assert db.session.scalars(mails).all() == ["info@lake.example", "rui@miramar.example", "", ""]
    page = client.get("/members/invitations").text
    assert "Invite 3 people" in page
    assert "Invite people" in client.get("/members/").text
    assert press(client, **{f"email-{keys()['Ines Brandt']}": "ines@quieta.example"}).status_code == 303
    assert posts() == {
        ("Ana Reis", Role.DELEGATE),
        ("Eva Lind", Role.DELEGATE),
        ("Billing", Role.DUES_CONTACT),
        ("Ines Brandt", Role.DELEGATE),
    }
    asked = set(db.session.scalars(select(Mail.to).where(Mail.key.like("invitation:%"))))
    assert asked == {"billing@miramar.example", "eva@miramar.example", "ines@quieta.example", "info@lake.example"}
    assert db.session.scalar(select(User.phone).where(User.name == "Ana Reis")) == "+351 1"
    assert "Rui Costa" in keys(), "somebody else votes for its member: a contact person stays one"


def test_invoices_go_to_the_billing_address_though_nobody_there_has_accepted(client):
    written(client)
    member = db.session.scalar(select(Member.id).where(Member.name == "Hotel Miramar"))
    bills = [("Hotel Miramar", "billing@miramar.example")]
    for _invited in range(2):
        assert [(one.name, one.email) for one in contacts_of([member], TODAY)[member]] == bills
        press(client)


def test_a_list_imported_twice_invites_nobody_twice(client):
    written(client)
    press(client)
    before = posts()
    page = client.get(upload(client)).text
    assert (has(page, "apply"), has(page, "faults"), "nothing new to import" in page) == (False, False, True)
    assert client.get("/members/invitations").status_code == 200, "Ines Brandt still has no address"
    press(client)
    assert posts() == before


def test_an_address_that_was_missing_comes_with_the_next_list(client):
    written(client)
    written(client, LIST.replace("Ines Brandt;;", "Ines Brandt;;ines@quieta.example"))
    found = db.session.execute(select(Contact.name, Contact.email).where(Contact.name == "Ines Brandt")).all()
    assert found == [("Ines Brandt", "ines@quieta.example")]


def test_whoever_was_invited_elsewhere_is_a_contact_no_more(client):
    written(client)
    member = db.session.scalar(select(Member).where(Member.name == "Lake Hospital"))
    person = factories.delegate(member, "Ana Reis")
    person.email = "info@lake.example"
    db.session.commit()
    assert "Ana Reis" not in client.get("/members/invitations").text
    forget_contacts()
    assert "Ana Reis" not in keys()
    assert db.session.scalar(select(User.phone).where(User.name == "Ana Reis")) == "+351 1"


def test_a_row_for_each_person_is_one_member(client):
    """As address books export it."""
    text = "Organisation;Tier;Contact;E-Mail;Delegate\n"
    text += "Lake Hospital;Gold;Ana Reis;ana@lake.example;yes\nLake Hospital;Gold;Rui Costa;rui@lake.example;\n"
    page = client.get(upload(client, text)).text
    assert "Import 1 member<" in page
    written(client, text)
    assert set(keys()) == {"Ana Reis", "Rui Costa"}
    assert db.session.scalars(select(Member.email)).all() == ["ana@lake.example"]
    assert "is already in row 2" in client.get(upload(client, text + text.splitlines()[1])).text
    merged = text.replace("Lake Hospital;Gold;Rui", ";;Eva").replace("rui@", "eva@")
    assert "Eva Costa" in client.get(upload(client, merged)).text


def test_several_columns_are_said_to_name_people(client):
    at = upload(client, "Organisation;Tier;Wer;Auch\nLake Hospital;Gold;Ana Reis;Rui Costa\n")
    said = {"heading": ["Organisation", "Tier", "Wer", "Auch"], "field": ["name", "category", "contact", "contact"]}
    assert client.post(f"{at}/columns", data=said).status_code == 303
    client.post(at)
    assert set(keys()) == {"Ana Reis", "Rui Costa"}


def test_undoing_takes_those_away_who_were_never_invited(client):
    written(client, "Organisation;Tier\nLake Hospital;Gold\n")
    written(client, "Organisation;Ansprechpartner;Rechnungs-E-Mail\nLake Hospital;Ana Reis;pay@lake.example\n")
    press(client)
    assert set(keys()) == {"Ana Reis"}, "nobody could write to her"
    undo_import(SYSTEM, last_run())
    assert keys() == {}
    assert posts() == {("Pay", Role.DUES_CONTACT)}


def test_who_votes_already_is_not_replaced_by_a_list(client):
    written(client)
    press(client)
    written(client, "Organisation;Delegate\nLake Hospital;Tom Weber <tom@lake.example>\n")
    page = client.get("/members/invitations").text
    assert "the list names Tom Weber, but the current voting representative is Ana Reis." in page
    press(client)
    assert ("Tom Weber", Role.DELEGATE) not in posts()


def test_an_address_of_somebody_else_is_not_taken_for_the_same_person(client):
    factories.user("Maria Lopes", "info@lake.example")
    db.session.commit()
    written(client)
    answer = press(client)
    assert re.search("info@lake.example .* Maria Lopes", flashed(client.get(answer.location), "warn"))
    assert ("Ana Reis", Role.DELEGATE) not in posts()
    assert ("Eva Lind", Role.DELEGATE) in posts(), "the others are invited all the same"


def test_an_address_typed_wrong_invites_nobody_and_loses_nothing(client):
    written(client)
    answer = press(client, **{f"email-{keys()['Ines Brandt']}": "ines@"})
    assert answer.status_code == 422
    assert "Ines Brandt: ines@ is not an email address." in answer.text
    assert 'value="ines@"' in answer.text
    assert posts() == set()
    assert press(client, document="").status_code == 422


def test_a_member_with_several_addresses_can_be_edited(client):
    written(client, "Organisation;Tier;E-Mail\nLake Hospital;Gold;a@lake.example / b@lake.example\n")
    key, address = db.session.execute(select(Member.id, Member.email)).one()
    assert address == "a@lake.example, b@lake.example"
    form = {"name": "Lake Hospital", "code": "M001", "category": "GOLD", "email": address}
    assert post_seen(client, f"/members/{key}/edit", form).status_code == 303
    refused = post_seen(client, f"/members/{key}/edit", form | {"email": "a@lake.example; nobody"})
    assert "Enter an email address" in refused.text


def test_somebody_named_is_appointed_alone_or_taken_off_on_the_page_of_the_member(client):
    written(client)
    key, member = keys()["Eva Lind"], db.session.scalar(select(Member.id).where(Member.name == "Hotel Miramar"))
    form = client.get(f"/members/{member}/representatives/new?contact={key}").text
    assert 'value="eva@miramar.example"' in form
    sent = {"email": "eva@miramar.example", "name": "Eva Lind", "role": "delegate", "document": "Letter"}
    made = client.post(f"/members/{member}/representatives/new", data=sent | {"valid_from": "2026-11-20"})
    assert made.status_code == 303
    assert "Eva Lind" not in keys()
    assert client.post(f"/members/contacts/{keys()['Rui Costa']}/remove").status_code == 303
    assert "Rui Costa" not in keys()


def test_somebody_named_who_replaces_the_delegate_is_a_contact_no_more(client):
    written(client)
    member = db.session.scalar(select(Member).where(Member.name == "Hotel Miramar"))
    before = factories.delegate(member, "Ivo Brandt")
    post = db.session.scalar(select(Appointment.id).filter_by(user_id=before.id))
    sent = {"email": "eva@miramar.example", "name": "Eva Lind"}
    assert "Eva Lind" in keys()
    assert end_on_page(client, post, **sent).status_code == 303
    assert "Eva Lind" not in keys()


def test_an_address_is_kept_whole_or_named_as_faulty(client):
    text = (
        "Name,Category,Email,Delegate,Delegate email\n"
        "Sul Tours,Gold,l'atelier@sul.example,Sean O'Brien,sean.o'brien@sul.example\n"
        "Pico Tours,Gold,,Paulo Pico,paulo pico@pico.example\n"
        "Mar Tours,Gold,,José Mar; Eva Mar,josé@mar.example; eva@mar.example\n"
        "Horta Tours,Gold,,Tó Horta,to@horta\n"
    )
    preview = client.get(upload(client, text)).text
    for faulty in ("paulo pico@pico.example", "josé@mar.example", "to@horta"):
        assert f"&#39;{faulty}&#39; is not an email address" in preview
    written(client, text)
    assert dict(db.session.execute(select(Contact.name, Contact.email)).all()) == {
        "Sean O'Brien": "sean.o'brien@sul.example",
        "Paulo Pico": "",
        "José Mar": "",
        "Eva Mar": "eva@mar.example",
        "Tó Horta": "",
    }
    assert db.session.scalar(select(Member.email).filter_by(name="Sul Tours")) == "l'atelier@sul.example"
