"""Declared interests: who reads and writes them, and the yearly confirmation that ballots and reviews wait for."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import InputError, NotAllowedError
from govern.people.interests import actions, queries, rules
from govern.people.interests.models import Interest, InterestConfirmation
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.people.interests.ties import list_ties
from govern.public.actions import set_public
from govern.public.rules import Published
from govern.voting.votes.models import Ballot
from tests.support import factories
from tests.support import votes as story
from tests.support.factories import ZONE
from tests.support.todo import waiting_for
from tests.support.votes import YES, cast_ballot

pytestmark = pytest.mark.usefixtures("at_d")
LINE = InterestDraft(InterestKind.SUPPLIER, Counterparty.SUBJECT, "Fairs", date(2026, 1, 1), code="L3")


def opened(house, **given):
    return story.open_now(house, story.prepare(house, story.adopt(house, story.simple())), **given)


def as_delegate(app, house, code):
    return app.test_client().as_user(house.delegates[code].id, f"member:{house.members[code].id}")


def test_a_confirmation_counts_to_the_same_day_of_the_next_year():
    assert rules.confirmed_until(date(2026, 11, 20), ZONE) == datetime(2027, 11, 20, 6, tzinfo=UTC)
    assert rules.confirmed_until(date(2028, 2, 29), ZONE) == datetime(2029, 3, 1, 6, tzinfo=UTC)
    now = datetime(2027, 11, 20, tzinfo=UTC)
    assert rules.is_due(now, now, now)
    assert not rules.is_due(now, now + timedelta(microseconds=1), now)
    assert not rules.is_due(None, None, now)
    assert not rules.is_due(now + timedelta(days=1), None, now)


@pytest.mark.usefixtures("app")
def test_the_next_ballot_waits_for_the_yearly_confirmation():
    house = story.found(members=["M01", "M02"], weights=False)
    actions.ask_yearly(house.staff, date(2026, 11, 1))
    vote = opened(house)
    with pytest.raises(NotAllowedError, match="Confirm your interests first"):
        cast_ballot(house.delegate("M01"), vote, YES)
    actions.confirm(house.delegate("M01"))
    cast_ballot(house.delegate("M01"), vote, YES)
    with clock.frozen_at(clock.start_of_day(date(2027, 11, 20), ZONE)):
        later = opened(house)
        with pytest.raises(NotAllowedError, match="it only takes one click"):
            cast_ballot(house.delegate("M01"), later, YES)


def test_the_ballot_page_shows_the_gate_and_one_click_leads_back(app):
    house = story.found(members=["M01", "M02"], weights=False)
    actions.ask_yearly(house.staff, date(2026, 11, 1))
    address = f"/votes/{opened(house).id}"
    client = as_delegate(app, house, "M01")
    page = client.get(address)
    assert 'id="gate"' in page.text
    assert "Submit vote" not in page.text
    refused = client.post(f"{address}/ballots", data={"choice": "yes"})
    assert refused.status_code == 403
    assert "Confirm your interests first" in refused.text
    back = client.post("/interests/confirmation", data={"next": address})
    assert back.location == address
    assert "Submit vote" in client.get(address).text
    answer = client.post(f"{address}/ballots", data={"choice": "yes"})
    assert answer.status_code == 303
    assert len(client.statements) <= 4, "\n".join(client.statements)
    assert db.session.scalars(db.select(Ballot.choice)).all() == [YES]


def test_the_way_back_stays_within_this_site(app):
    house = story.found(members=["M01"], weights=False)
    client = as_delegate(app, house, "M01")
    for elsewhere in ("https://example.org/", "//example.org", "/\\example.org"):
        assert client.post("/interests/confirmation", data={"next": elsewhere}).location == "/interests/"


@pytest.mark.usefixtures("app")
def test_who_declares_for_whom():
    house = story.found(members=["M01", "M02"], weights=False)
    own, other = house.members["M01"].id, house.members["M02"].id
    mine = actions.declare(house.delegate("M01"), LINE, member_id=own)
    assert (mine.code, mine.member_id) == ("l3", own)
    # Who declares for its member has looked at its interests: that counts as a confirmation.
    assert db.session.get(InterestConfirmation, house.delegates["M01"].id) is not None
    with pytest.raises(NotAllowedError, match="your own interests"):
        actions.declare(house.delegate("M01"), LINE, member_id=other)
    actions.declare(house.staff, LINE, member_id=other)
    contact = factories.actor_of(house.delegates["M01"], Capacity.MEMBER, Role.DUES_CONTACT, member_id=own)
    with pytest.raises(NotAllowedError):
        actions.declare(contact, LINE, member_id=own)
    with pytest.raises(NotAllowedError, match="You can only mark an interest as ended if it is your own"):
        actions.end(house.delegate("M02"), mine)
    actions.end(house.delegate("M01"), mine)
    assert [holder for holder, *_tie in list_ties(date(2026, 11, 20))] == [("member", other)]


@pytest.mark.parametrize(
    ("changed", "said"),
    [
        ({"code": ""}, "Enter the code"),
        ({"counterparty": Counterparty.MEMBER}, "Choose a member"),
        ({"counterparty": Counterparty.DEPARTMENT}, "Choose the department"),
        ({"counterparty": Counterparty.OTHER, "name": ""}, "Enter the name of the other party"),
        ({"until": date(2025, 1, 1)}, "The end date is before the start date"),
        ({"name": "x" * 201}, "200 characters or fewer"),
    ],
)
def test_a_declaration_says_what_is_missing(changed, said):
    values = {name: getattr(LINE, name) for name in LINE.__slots__} | changed
    with pytest.raises(InputError, match=said):
        rules.check_draft(InterestDraft(**values))


def test_the_form_declares_and_the_register_shows_it_to_members_and_not_to_liaisons(app):
    house = story.found(members=["M01", "M02"], weights=False)
    department = factories.department()
    liaison, capacity = factories.liaison(department).id, f"liaison:{department.id}"
    member_id = house.members["M01"].id
    client, reader = as_delegate(app, house, "M01"), as_delegate(app, house, "M02")
    form = {
        "whose": f"member:{member_id}",
        "kind": "supplier",
        "counterparty": "subject",
        "code": "L3",
        "member": "0",
        "department": "0",
        "name": "Fairs",
        "since": "2026-01-01",
        "note": "Stands",
    }
    assert client.post("/interests/new", data=form | {"code": ""}).status_code == 422
    assert client.post("/interests/new", data=form).status_code == 303
    assert "L3 Fairs" in reader.get("/interests/?q=M01").text
    assert "L3 Fairs" not in app.test_client().as_user(liaison, capacity).get("/interests/").text
    interest_id = db.session.scalars(db.select(Interest.id)).one()
    assert reader.post(f"/interests/{interest_id}/end").status_code == 403
    assert client.post(f"/interests/{interest_id}/end").status_code == 303
    assert "L3 Fairs" not in reader.get("/interests/").text
    assert "L3 Fairs" in reader.get("/interests/?past=yes").text


@pytest.mark.usefixtures("app")
def test_what_has_had_its_last_day_is_neither_in_force_nor_confirmed():
    house = story.found(members=["M01"], weights=False)
    who, last = house.delegate("M01"), clock.today(ZONE)
    actions.declare(who, replace(LINE, until=last), member_id=house.members["M01"].id)
    assert len(queries.list_own(who)) == 1
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        assert queries.list_own(who) == []
        assert len(db.session.execute(queries.interests_statement(who, past=True)).all()) == 1


def test_the_public_reads_the_offices_alone(app):
    house = story.found(members=["M01"], weights=False)
    office = InterestDraft(InterestKind.OFFICE, Counterparty.OTHER, "Port authority, board", date(2026, 1, 1))
    for draft in (LINE, office):
        actions.declare(house.delegate("M01"), draft, member_id=house.members["M01"].id)
    set_public(SYSTEM, Published.FACE, 0, public=True)
    page = app.test_client().get("/interests/offices")
    assert "Port authority, board" in page.text
    assert "Fairs" not in page.text


@pytest.mark.usefixtures("app")
def test_home_asks_for_what_is_due():
    house = story.found(members=["M01"], weights=False)

    def waiting(actor):
        return [item.kind.name for item in waiting_for(actor, "interests")]

    assert waiting(house.delegate("M01")) == []
    actions.ask_yearly(house.staff, date(2026, 11, 1))
    assert waiting(house.delegate("M01")) == ["interests"]
    actions.confirm(house.delegate("M01"))
    assert waiting(house.delegate("M01")) == []
    with clock.frozen_at(clock.now() + timedelta(days=340)):
        assert waiting(house.delegate("M01")) == ["interests"]
    contact = factories.actor_of(
        house.delegates["M01"], Capacity.MEMBER, Role.DUES_CONTACT, member_id=house.members["M01"].id
    )
    assert waiting(contact) == []
    actions.ask_yearly(house.staff, None)
    assert waiting(house.staff) == []
