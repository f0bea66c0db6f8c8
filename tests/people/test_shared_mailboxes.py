"""Several people share office@: each is somebody of its own, and nobody comes in as a colleague."""

import re
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pyotp
import pytest
from sqlalchemy import select

from govern.cli.work import run_round
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts import keys
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.routes.session import find_present
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.accounts import CHEAP, PASSWORD, found_house, hash_cheaply, is_in, post, sign_in
from tests.support.pages import text_in, wrong_fields

pytestmark = pytest.mark.ci

OFFICE = "office@lumen.example"
HERS, HIS = "a lamp in the old harbour", "forty grey herons at noon"
LINK = re.compile(r"http://127\.0\.0\.1:8000(/\S+)")


@pytest.fixture
def house(app, monkeypatch):
    """Ana and Bruno of Lumen Eye Clinic at one address, each with a password; and Petra of the secretariat."""
    hash_cheaply(monkeypatch)
    app.config["WTF_CSRF_ENABLED"] = True
    _member, _delegate, staff = found_house()
    clinic = factories.member(factories.category("CLI", "Clinics"), name="Lumen Eye Clinic")
    ana = factories.delegate(clinic, "Ana Costa")
    bruno = factories.delegate(clinic, "Bruno Dias", Role.ALTERNATE, rank=1)
    ana.email = bruno.email = OFFICE
    ana.password_hash, bruno.password_hash = CHEAP.hash(HERS), CHEAP.hash(HIS)
    db.session.commit()
    return SimpleNamespace(clinic=clinic.id, ana=ana.id, bruno=bruno.id, staff=staff)


def name_in(client):
    return re.search(r'name="name"[^>]*value="([^"]*)"', client.get("/account").text)[1]


def newest_mail():
    return db.session.scalars(select(Mail).order_by(Mail.id.desc()).limit(1)).one()


def asked_link(app):
    post(app.test_client(), "/sign-in/link", {"email": OFFICE})
    assert run_round(app) == []
    return LINK.search(newest_mail().text)[1]


def test_the_password_says_who_of_them_it_is(app, house):
    for password, name in ((HERS, "Ana Costa"), (HIS, "Bruno Dias")):
        client = app.test_client()
        assert sign_in(client, OFFICE, password).status_code == 303
        assert name_in(client) == name


def test_the_same_password_of_two_lets_nobody_in_as_the_other(app, house):
    db.session.get(User, house.bruno).password_hash = CHEAP.hash(HERS)
    db.session.commit()
    client = app.test_client()
    answer = sign_in(client, OFFICE, HERS)
    assert "Ask for a sign-in link by email" in answer.text
    assert not is_in(client)


def test_a_link_asks_who_it_is_and_for_a_proof(app, house):
    path, client = asked_link(app), app.test_client()
    shown = client.get(path).text
    assert "Who are you?" in shown
    assert "Ana Costa" in shown
    assert "Bruno Dias" in shown
    assert post(client, path, page=path).status_code == 422, "the link alone is not enough"
    wrong = post(client, path, {"person": house.ana, "proof": HIS}, page=path)
    assert wrong_fields(wrong) == ["proof"], "his password does not open her account"
    assert post(client, path, {"person": house.staff.id, "proof": PASSWORD}, page=path).status_code == 422, (
        "somebody with another mailbox does not come in here"
    )
    assert not is_in(client)
    assert post(client, path, {"person": house.bruno, "proof": HIS}, page=path).status_code == 303
    assert name_in(client) == "Bruno Dias"
    assert app.test_client().get(path).status_code == 410


def test_the_code_of_the_own_authenticator_is_a_proof_too(app, house):
    secret = keys.new_totp_secret()
    db.session.get(User, house.bruno).totp_secret = secret
    db.session.commit()
    path, client = asked_link(app), app.test_client()
    code = pyotp.TOTP(secret).at(clock.now())
    assert (
        "password or current authenticator code"
        in post(client, path, {"person": house.ana, "proof": code}, page=path).text
    )
    post(client, path, {"person": house.bruno, "proof": code}, page=path)
    assert name_in(client) == "Bruno Dias"


def test_a_ballot_link_is_for_its_addressee(app, house):
    """Bruno opens the mail to Ana: her ballot stays closed to him, and with her password it alone is open."""
    ana = db.session.get(User, house.ana)
    delegate = db.session.scalar(select(Appointment).filter_by(user_id=ana.id))
    address = make_ballot_link(ana, delegate, next_url="/votes/1", expires_at=clock.now() + timedelta(days=1))
    db.session.commit()
    path, client = LINK.search(address)[1], app.test_client()
    assert "Ana Costa" in text_in(client.get(path), "main")
    assert "password or current authenticator code" in post(client, path, {"proof": HIS}, page=path).text
    with client:
        client.get(path)
        assert find_present() is None
    assert post(client, path, {"proof": HERS}, page=path).location.startswith("/votes/1")
    assert client.get("/account").status_code != 200, "a ballot link opens the ballot and nothing else"


def test_a_second_person_of_the_member_joins_the_mailbox(app, house):
    """Carla is invited to the address of Ana and Bruno: a third person, who needs a password of her own."""
    client = app.test_client()
    sign_in(client, house.staff.email)
    typed = {"email": OFFICE, "name": "Carla Reis", "role": "dues_contact", "target": f"member:{house.clinic}"}
    asked = post(client, "/people/invite", typed, page="/people/invite")
    assert asked.status_code == 422
    assert wrong_fields(asked) == ["whose"]
    assert post(client, "/people/invite", typed | {"whose": "new"}, page="/people/invite").status_code == 303
    assert db.session.scalars(select(User.name).filter_by(email=OFFICE).order_by(User.id)).all() == [
        "Ana Costa",
        "Bruno Dias",
        "Carla Reis",
    ]
    db.session.commit()
    assert run_round(app) == []
    path, carla = LINK.search(newest_mail().text)[1], app.test_client()
    without = post(carla, path, {"name": "Carla Reis"}, page=path)
    assert wrong_fields(without) == ["password"]
    assert post(carla, path, {"name": "Carla Reis", "password": PASSWORD}, page=path).status_code == 303
    assert name_in(carla) == "Carla Reis"


def test_whoever_signed_in_by_links_is_asked_to_choose_a_password(app, house):
    """Miguel has an address for himself and no password; the day a colleague shares it he gets a link to choose one."""
    miguel = db.session.scalar(select(User).filter_by(name="Miguel Sarmento"))
    miguel.password_hash = None
    member = db.session.scalar(select(Appointment.member_id).filter_by(user_id=miguel.id))
    email, key = miguel.email, miguel.id
    db.session.commit()
    client = app.test_client()
    sign_in(client, house.staff.email)
    typed = {"email": email, "name": "Rita Sá", "role": "dues_contact", "target": f"member:{member}", "whose": "new"}
    assert post(client, "/people/invite", typed, page="/people/invite").status_code == 303
    told = db.session.scalars(select(Mail).filter_by(user_id=key, secret=True)).one()
    assert "Rita Sá also uses this mailbox" in told.text
    path, his = LINK.search(told.text)[1], app.test_client()
    assert post(his, path, {"name": "Miguel Sarmento", "password": HIS}, page=path).status_code == 303
    assert sign_in(app.test_client(), email, HIS).status_code == 303


def test_the_secretariat_sends_a_link_for_a_forgotten_password(app, house):
    client = app.test_client()
    sign_in(client, house.staff.email)
    page = f"/people/{house.ana}/privacy"
    assert post(client, f"/people/{house.ana}/password-link", page=page).status_code == 303
    path = LINK.search(newest_mail().text)[1]
    new = "nine boats without a name"
    assert post(app.test_client(), path, {"name": "Ana Costa", "password": new}, page=path).status_code == 303
    hers = app.test_client()
    sign_in(hers, OFFICE, new)
    assert name_in(hers) == "Ana Costa"
    assert sign_in(app.test_client(), OFFICE, HIS).status_code == 303, "a colleague's password stays as it was"


def test_a_mail_says_in_its_subject_for_whom_of_them_it_is(app, house):
    client = app.test_client()
    sign_in(client, house.staff.email)
    post(client, f"/people/{house.bruno}/password-link", page=f"/people/{house.bruno}/privacy")
    app.config["GOVERN"] = replace(app.config["GOVERN"], mode="demo")
    db.session.commit()
    assert run_round(app) == []
    written = next((app.config["GOVERN"].instance / "mail").glob("*.eml")).read_text()
    assert "Subject: Bruno Dias: Choose your password" in written
