"""What browsers and people do at the edges: NUL characters, reloaded addresses, files others must not read."""

from io import BytesIO

import pytest
from sqlalchemy import select

from govern.cli.application import make_app
from govern.cli.archives import write_private
from govern.cli.migrating import migrate_database
from govern.database import WRITE, set_mode
from govern.extensions import db
from govern.people.accounts.actions.login import mail_sign_in_link
from tests.support import factories
from tests.support import votes as story
from tests.support.edits import opened, post_seen, save
from tests.support.mailbox import Mailbox
from tests.support.pages import refusal, wrong_fields

pytestmark = pytest.mark.ci

TOLD = "A field contains a character that cannot be saved"


@pytest.fixture
def petra(app):
    factories.cluster()
    return app.test_client().as_user(factories.staff())


def test_a_nul_character_is_refused_with_a_sentence(petra):
    for url in ("/members/?q=a%00b", "/search?q=%00", "/people?q=%00"):
        answer = petra.get(url)
        assert answer.status_code == 400, url
        assert TOLD in answer.text


def test_what_is_typed_holds_no_control_characters(petra):
    category = factories.category()
    key = factories.member(category, "M01").id
    typed = {
        "name": "Grand\x07 Promenade\x0b Hotel\x00",
        "code": "M01",
        "category": category.code,
        "address": "Rua do Farol 12\x0b8000 Faro\r\nAlgarve",
    }
    assert post_seen(petra, f"/members/{key}/edit", typed).status_code == 303
    member = db.session.get(factories.Member, key)
    assert (member.name, member.address) == ("Grand Promenade Hotel", "Rua do Farol 12\r\n8000 Faro\r\nAlgarve")


def test_a_name_cannot_turn_the_words_after_it(petra):
    category = factories.category()
    key = factories.member(category, "M01").id
    typed = {"name": "Grand\u202e Hotel", "code": "M01", "category": category.code}
    assert post_seen(petra, f"/members/{key}/edit", typed).status_code == 303
    table = "Name,Category\nQuay\u2067 Clinic,Hospitals\n".encode()
    run = petra.post("/move-in/tables/members", data={"file": (BytesIO(table), "members.csv"), "mapping": ""}).location
    assert petra.post(run).status_code == 303
    assert set(db.session.scalars(select(factories.Member.name))) == {"Grand Hotel", "Quay Clinic"}


def test_a_line_that_is_far_too_long_is_refused_before_it_is_read(app):
    factories.cluster()
    refused = app.test_client().post("/sign-in", data={"email": " " * 20_000 + "a@example.org", "password": "x"})
    assert refusal(refused) == "Email address: use 2000 characters or fewer."


@pytest.mark.parametrize("address", ["josé@mar.example", "to@horta", "ana..reis@mar.example", "ana reis@mar.example"])
def test_forms_refuse_the_addresses_that_imports_leave_out(petra, address):
    category = factories.category()
    member = {"name": "Mar Tours", "code": "M01", "category": category.code, "email": address}
    assert "email" in wrong_fields(petra.post("/members/new", data=member))
    invitation = {"name": "Ana Reis", "role": "auditor", "email": address}
    assert "email" in wrong_fields(petra.post("/people/invite", data=invitation))


def test_an_address_of_an_earlier_release_still_signs_in_and_stops_no_other_change(app, petra):
    member = factories.member(factories.category(), "M01", email="office@mail.local")
    factories.delegate(member).email = "ana@intranet"
    db.session.commit()
    assert save(petra, opened(petra, f"/members/{member.id}/edit"), name="Mar Tours").status_code == 303
    assert app.test_client().post("/sign-in/link", data={"email": "ana@intranet"}).status_code == 303
    set_mode(WRITE)
    mail_sign_in_link({"email": "ana@intranet", "address": "http://localhost/sign-in/link/", "next": ""})
    assert len(Mailbox().take(to="ana@intranet")) == 1


def test_blanks_alone_are_no_name(petra):
    category = factories.category()
    refused = petra.post("/members/new", data={"name": " \x07 ", "code": "M01", "category": category.code})
    assert (refused.status_code, "Name: fill in this field" in refused.text) == (422, True)


def test_an_empty_field_is_named_by_its_label(petra):
    factories.category()
    refused = petra.post("/members/new", data={"name": "Grand Hotel", "code": "M01", "category": ""})
    assert '<a href="#category">Category: choose one.</a>' in refused.text


def test_reloading_the_address_of_a_ballot_leads_back_to_the_vote(app):
    house = story.found(members=["M01", "M02"], weights=False)
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple()))).id
    client = app.test_client().as_user(house.delegates["M01"], f"member:{house.members['M01'].id}")
    assert client.post(f"/votes/{vote}/ballots", data={}).status_code == 422
    answer = client.get(f"/votes/{vote}/ballots")
    assert (answer.status_code, answer.location) == (303, f"/votes/{vote}")


@pytest.mark.slow
def test_what_is_written_is_for_its_owner_only(tmp_path, monkeypatch):
    path = tmp_path / "bundle.zip"
    path.write_text("older")
    path.chmod(0o644)
    write_private(path, b"newer")
    assert path.read_bytes() == b"newer"
    assert path.stat().st_mode & 0o777 == 0o600
    folder = tmp_path / "instance"
    monkeypatch.setenv("GOVERN_INSTANCE", str(folder))
    monkeypatch.setenv("GOVERN_SECRET_KEY", "t" * 40)
    monkeypatch.delenv("GOVERN_DATABASE_URL", raising=False)
    app = make_app()
    migrate_database(app)
    with app.app_context():
        db.engine.dispose()
    assert folder.stat().st_mode & 0o777 == 0o700
    rights = {each.name: each.stat().st_mode & 0o777 for each in folder.glob("govern.db*")}
    assert rights["govern.db"] == 0o600
    assert set(rights.values()) == {0o600}


def test_an_address_breaks_before_its_at_sign_only(petra):
    page = petra.get("/people").text
    assert '<bdi class="email">person' in page
    assert "<wbr>@example<wbr>.org</bdi>" in page


def test_a_stroke_at_the_end_of_an_address_does_no_harm(app):
    factories.cluster()
    client = app.test_client().as_user(factories.staff())
    assert client.get("/year/?year=2026").location == "/year?year=2026"
    assert client.get("/search/").location == "/search"
    assert client.get("/nowhere/").status_code == 404
