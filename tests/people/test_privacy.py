"""A person's data given out whole and erased by two people; the organisation's record stays."""

import json
from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import Model, db
from govern.kernel import clock
from govern.people.accounts.models import Appointment, Erasure, SignInSession, User
from govern.people.members.actions.register import add_site
from govern.people.members.models import Member
from govern.services.audit.models import AuditEntry
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.models import Mail
from govern.voting.votes.actions.closing import withdraw_vote
from tests.support import factories
from tests.support import votes as story
from tests.support.edits import post_seen
from tests.support.votes import cast_ballot

pytestmark = pytest.mark.ci


@pytest.fixture
def house(app, at_d):
    factories.cluster()
    member = factories.member(factories.category(), "M01", "North")
    person = factories.delegate(member, name="Ada Bell")
    first, second = factories.staff("Petra Lund"), factories.staff("Samir Okoye")
    queue_mail(key="k", to=person.email, subject="Hello Ada", text="Dear Ada Bell", user_id=person.id)
    add_site(factories.actor_of(person), member, name="Pier")
    return {"person": person.id, "first": first.id, "second": second.id, "member": member.id}


def staff(app, house, name="first"):
    return app.test_client().as_user(house[name], "staff")


def end_appointments(house):
    held = db.session.scalar(select(Appointment).where(Appointment.user_id == house["person"]))
    held.valid_to = clock.now().date() - timedelta(days=1)
    db.session.commit()


def test_everything_about_a_person_is_in_one_file_without_secrets(app, house):
    client = app.test_client().as_user(house["person"], f"member:{house['member']}")
    answer = client.get("/account/data")
    found = json.loads(answer.text)
    assert found["user"][0]["name"] == "Ada Bell"
    assert found["mail"][0]["text"].startswith("Dear Ada Bell")
    assert found["audit_entry"][0]["action"] == "site.added"
    assert {"appointment", "sign_in_session"} <= found.keys()
    assert not {"password_hash", "token_hash"} & {name for rows in found.values() for row in rows for name in row}
    assert client.post(f"/people/{house['first']}/data").status_code == 403


def test_two_people_erase_and_the_record_stays(app, house):
    profile = {"name": "Ada Bell", "phone": "+351 1", "theme": "auto", "locale": ""}
    assert post_seen(app.test_client().as_user(house["person"]), "/account", profile).status_code == 303
    assert db.session.get(User, house["person"]).phone == "+351 1"
    end_appointments(house)
    at = f"/people/{house['person']}/privacy"
    assert staff(app, house).post(at, data={"reason": "Letter of Ada Bell"}).status_code == 303
    key = db.session.scalar(select(Erasure.id))
    alone = staff(app, house).post(f"/people/erasures/{key}/confirm")
    assert alone.status_code == 422
    assert "so a second person" in alone.text
    assert staff(app, house, "second").post(f"/people/erasures/{key}/confirm").status_code == 303
    person = db.session.get(User, house["person"])
    gone = (f"Anonymised person {person.id}", f"erased-{person.id}@erased.invalid", "", False)
    assert (person.name, person.email, person.phone, person.active) == gone
    mail = db.session.scalar(select(Mail))
    assert (mail.to, mail.subject, mail.text) == ("", "", "")
    assert db.session.scalar(select(SignInSession.id).where(SignInSession.user_id == person.id)) is None
    held = db.session.scalar(select(Appointment).where(Appointment.user_id == person.id))
    assert held.member_id == house["member"]
    assert db.session.get(Member, house["member"]).name == "North"
    kept = db.session.scalars(select(AuditEntry.user_id).where(AuditEntry.action == "site.added")).all()
    assert kept == [person.id]


def test_nobody_who_still_acts_is_erased(app, house):
    at = f"/people/{house['person']}/privacy"
    staff(app, house).post(at, data={"reason": "Letter"})
    key = db.session.scalar(select(Erasure.id))
    refused = staff(app, house, "second").post(f"/people/erasures/{key}/confirm")
    assert refused.status_code == 422
    assert "still has active roles" in refused.text
    assert staff(app, house, "second").post(f"/people/erasures/{key}/refuse").status_code == 303
    assert db.session.get(User, house["person"]).name == "Ada Bell"


def test_the_secretariat_fetches_ballots_of_closed_votes_only_and_the_person_is_told(app, at_d):
    house = story.found(members=["M01", "M02"])
    profile = story.adopt(house, story.simple())
    closing, running, withdrawn = (
        story.open_now(house, story.prepare(house, profile), days=days) for days in (1, 9, 9)
    )
    for vote in (closing, running, withdrawn):
        cast_ballot(house.delegate("M01"), vote, story.YES)
    withdraw_vote(house.staff, withdrawn)
    person, at = house.delegates["M01"], f"/people/{house.delegates['M01'].id}/data"
    queue_mail(key="link", to=person.email, subject="Sign in", text="https://x.test/1", user_id=person.id, secret=True)
    keys = {name: vote.id for name, vote in (("closing", closing), ("running", running), ("withdrawn", withdrawn))}
    own, staff_key, member = person.id, house.staff_user.id, house.members["M01"].id
    db.session.commit()
    with clock.frozen_at(clock.now() + timedelta(days=2)):
        staff = app.test_client().as_user(staff_key, "staff")
        assert staff.get(at).status_code == 405
        assert db.session.scalar(select(AuditEntry.id).where(AuditEntry.action == "person.data_fetched")) is None
        fetched = staff.post(at)
        assert [row["vote_id"] for row in json.loads(fetched.text)["ballot"]] == [keys["closing"]]
        assert "x.test" not in fetched.text
        entry = db.session.scalars(select(AuditEntry).where(AuditEntry.action == "person.data_fetched")).one()
        assert (entry.user_id, entry.object_kind, entry.object_id) == (staff_key, "user", str(own))
        told = db.session.scalars(select(Mail).where(Mail.subject.contains("downloaded"))).one()
        assert told.user_id == own
        assert "Petra Lund" in told.text
        mine = json.loads(app.test_client().as_user(own, f"member:{member}").get("/account/data").text)
        assert {row["vote_id"] for row in mine["ballot"]} == set(keys.values())


def test_every_table_of_ballots_says_which_vote_they_are_cast_in():
    """The file for others leaves out what is cast in a running vote by these two columns."""
    tables = [table for table in Model.metadata.sorted_tables if "ballot" in table.name and "user_id" in table.c]
    assert {"ballot", "option_ballot", "ballot_receipt"} <= {table.name for table in tables}
    assert all({"cast_at", "vote_id"} <= set(table.c.keys()) for table in tables)
