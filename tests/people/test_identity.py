"""Nobody takes another's name by himself, and an address changes only when both mailboxes agree."""

import re

import pytest

from govern.extensions import db
from govern.people.accounts.queries.mailboxes import list_people_at
from govern.people.accounts.queries.people import get_user
from govern.services.notifications.models import Mail
from tests.support import votes as story
from tests.support.edits import post_seen
from tests.support.pages import text_in

pytestmark = pytest.mark.ci


@pytest.fixture
def house(app, at_d):
    house = story.found(members=["M01", "M02"], weights=False)
    house.keeper = house.staff.user_id
    house.person = house.delegates["M01"].id
    db.session.commit()
    return house


def save(client, name):
    return post_seen(client, "/account", {"name": name, "theme": "dark", "locale": ""})


def name_of(person):
    db.session.expire_all()
    return get_user(person).name


def test_the_name_of_somebody_else_waits_for_the_secretariat(app, house):
    own, staff = app.test_client().as_user(house.person), app.test_client().as_user(house.keeper)
    save(own, "Dr. Irene Sol")
    assert name_of(house.person) == "Delegate M01"
    assert "New name for Delegate M01" in staff.get("/").text
    assert "Dr. Irene Sol" in text_in(staff.get(f"/people/{house.person}/privacy"), "name")
    staff.post(f"/people/{house.person}/name/confirm")
    assert name_of(house.person) == "Dr. Irene Sol"
    assert "New name for" not in staff.get("/").text


def test_a_refused_name_changes_nothing_and_accents_need_nobody(app, house):
    own, staff = app.test_client().as_user(house.person), app.test_client().as_user(house.keeper)
    save(own, "Petra Lund")
    answer = staff.post(f"/people/{house.person}/name/refuse", follow_redirects=True)
    assert "You have refused the change of name. Delegate M01 will be notified" in answer.text
    assert (name_of(house.person), get_user(house.person).asked_name) == ("Delegate M01", "")
    save(own, "Délegate M01")
    assert name_of(house.person) == "Délegate M01"


def test_nobody_reaches_another_name_word_by_word(app, house):
    own = app.test_client().as_user(house.person)
    for name in ("Delegate M01 Irene Sol", "Irene Sol"):
        save(own, name)
    assert name_of(house.person) == "Delegate M01"


def link_to(address):
    db.session.expire_all()
    text = db.session.scalars(db.select(Mail.text).where(Mail.to == address).order_by(Mail.id.desc())).first()
    return re.search(r"/address/\S+", text).group()


def test_an_address_changes_when_both_mailboxes_agree(app, house):
    own, anybody = app.test_client().as_user(house.person), app.test_client()
    old, new = get_user(house.person).email, "new@example.org"
    assert own.post("/account/address", data={"email": new}).status_code == 303
    first = link_to(new)
    assert new in anybody.get(first).text
    anybody.post(first)
    assert list_people_at(new) == []
    second = link_to(old)
    anybody.post(second)
    assert [user.id for user in list_people_at(new)] == [house.person]
    assert anybody.get(second).status_code == 404


def test_an_address_where_a_namesake_is_known_is_refused(app, house):
    own, taken = app.test_client().as_user(house.person), get_user(house.person).email
    refused = own.post("/account/address", data={"email": taken.upper()})
    assert (refused.status_code, "already your email address" in refused.text) == (422, True)
