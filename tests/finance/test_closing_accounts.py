"""Somebody leaves: one act ends all it holds, and its account; a new invitation opens it again."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.actions.people import invite
from govern.people.accounts.queries.people import get_user, list_held
from govern.people.accounts.rules.appointments import Awaits
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support import votes as story
from tests.support.edits import post_seen
from tests.support.factories import ZONE
from tests.support.pages import text_in
from tests.support.seats import end_on_page, leave

pytestmark = pytest.mark.ci


@pytest.fixture
def house(app, at_d):
    """Two members; the first one's delegate sits on the board too and signs in with a password."""
    house = story.found(members=["M01", "M02"], weights=False)
    house.keeper = house.staff
    house.person = house.delegates["M01"].id
    house.keys = {code: member.id for code, member in house.members.items()}
    db.session.commit()
    return house


def today():
    return clock.today(ZONE)


def test_one_act_ends_all_that_a_person_holds(app, house):
    person, staff = house.person, app.test_client().as_user(house.keeper.user_id)
    own = app.test_client().as_user(person)
    assert "nobody can vote" in text_in(staff.get(f"/people/{person}/leaving"), "ends")
    assert own.get("/account").status_code == 200
    assert leave(staff, person).status_code == 303
    assert list_held(person, today()) == []
    assert own.get("/account").status_code in {302, 303}
    [told] = db.session.scalars(db.select(Mail.text).where(Mail.user_id == person))
    assert "Your account has been closed" in told


def test_a_closed_account_gets_no_link_and_a_new_invitation_opens_it(app, house):
    person = house.person
    leave(app.test_client().as_user(house.keeper.user_id), person)
    assert get_user(person).active is False
    user = get_user(person)
    invite(
        house.keeper,
        email=user.email,
        name=user.name,
        role=Role.ALTERNATE,
        target=house.keys["M02"],
        target_name="M02",
        day=today(),
        document="Letter",
    )
    assert get_user(person).active is True


def test_a_members_administrator_ends_what_is_the_members_alone(app, house):
    """The person also acts for somebody else: that, and the account, stay."""
    admin = factories.user("Administrator", "admin@example.org")
    factories.appointment(admin, Capacity.MEMBER, Role.MEMBER_ADMIN, member_id=house.keys["M01"])
    factories.appointment(get_user(house.person), Capacity.MEMBER, Role.DUES_CONTACT, member_id=house.keys["M02"])
    db.session.commit()
    client, person, rival = app.test_client().as_user(admin.id), house.person, house.delegates["M02"].id
    assert leave(client, person).status_code == 303
    assert [post.member_id for post, _label in list_held(person, today())] == [house.keys["M02"]]
    assert get_user(person).active is True
    assert client.get(f"/people/{rival}/leaving").status_code == 403


@pytest.mark.parametrize(
    ("acts_for", "invited_by", "answer"),
    [("M01", None, 303), ("M01", "M02", 303), ("M01 M02", None, 403), ("M02", "M01", 403), ("", "M01", 403)],
)
def test_an_administrator_signs_out_who_acts_for_its_member_alone(app, house, acts_for, invited_by, answer):
    admin, person = factories.user("Administrator", "admin@example.org"), factories.user("Somebody")
    factories.appointment(admin, Capacity.MEMBER, Role.MEMBER_ADMIN, member_id=house.keys["M01"])
    for code in acts_for.split():
        factories.appointment(person, Capacity.MEMBER, Role.DUES_CONTACT, member_id=house.keys[code])
    if invited_by:
        asked = {"member_id": house.keys[invited_by], "awaits": Awaits.PERSON}
        factories.appointment(person, Capacity.MEMBER, Role.DUES_CONTACT, **asked)
    db.session.commit()
    client, key = app.test_client().as_user(admin.id), person.id
    app.test_client().as_user(key)
    assert ("Sign out everywhere" in client.get(f"/people/{key}/leaving").text) is (answer == 303)
    assert client.post(f"/people/{key}/sign-out").status_code == answer
    leave(client, key)
    assert get_user(key).active is (answer == 403 or invited_by is not None)


def test_a_delegate_who_is_its_own_deputy_leaves_in_one_act(app, house):
    days = {"valid_from": today(), "valid_to": today() + timedelta(days=10)}
    own = {"member_id": house.keys["M01"]}
    factories.appointment(get_user(house.person), Capacity.MEMBER, Role.ALTERNATE, **own, **days)
    db.session.commit()
    assert leave(app.test_client().as_user(house.keeper.user_id), house.person).status_code == 303
    assert list_held(house.person, today()) == []


def test_the_last_administrator_stays(app, house):
    boss = factories.staff("Boss", Role.ADMIN).id
    db.session.commit()
    client, post = app.test_client().as_user(boss), list_held(boss, today())[0][0].id
    for refused in (leave(client, boss), end_on_page(client, post)):
        assert (refused.status_code, "There is no other administrator" in refused.text) == (422, True)


def test_an_erased_person_keeps_no_name_it_asked_for(app, house):
    person, keeper = house.person, app.test_client().as_user(house.keeper.user_id)
    post_seen(app.test_client().as_user(person), "/account", {"name": "Petra Lund", "theme": "dark", "locale": ""})
    leave(keeper, person)
    keeper.post(f"/people/{person}/privacy", data={"reason": "Letter"})
    second = app.test_client().as_user(factories.staff("Second").id)
    db.session.commit()
    assert second.post("/people/erasures/1/confirm").status_code == 303
    assert "Petra Lund" not in second.get(f"/people/{person}/privacy").text


def test_people_close_their_own_account_but_not_the_last_of_the_secretariat(app, house):
    person, staff = house.person, house.keeper.user_id
    assert leave(app.test_client().as_user(person), person).status_code == 303
    assert get_user(person).active is False
    refused = leave(app.test_client().as_user(staff), staff)
    assert (refused.status_code, "Invite a colleague first" in refused.text) == (422, True)


def test_whoever_has_a_lost_device_is_out_at_once(app, house):
    lost, staff = app.test_client().as_user(house.person), app.test_client().as_user(house.keeper.user_id)
    assert lost.get("/account").status_code == 200
    assert staff.post(f"/people/{house.person}/sign-out").status_code == 303
    assert lost.get("/account").status_code in {302, 303}
    assert list_held(house.person, today() + timedelta(days=1)) != []


def test_who_acts_for_nobody_is_found_among_the_people(app, house):
    factories.user("Idle Former Delegate", "idle@example.org")
    db.session.commit()
    assert "Idle Former Delegate" in app.test_client().as_user(house.keeper.user_id).get("/people").text
