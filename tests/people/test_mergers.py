"""Members merged into others; licences that end and classes that are corrected."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.members.actions.classes import assign_class, save_class
from govern.people.members.actions.licence_warnings import warn_of_licences
from govern.people.members.actions.licences import add_licence, end_licence
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.register import add_site
from govern.people.members.actions.status import move_member
from govern.people.members.models import Licence, Member, Site
from govern.people.members.queries.licences import list_expiring
from govern.people.members.queries.mergers import list_heirs
from govern.people.members.queries.register import list_roll
from govern.people.members.rules.status import MemberStatus
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.pages import leads_to
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)


@pytest.fixture
def house(app, at_d):
    """Keys of two clinics, and of somebody in the secretariat."""
    factories.cluster()
    clinics = factories.category("CLI", "Clinics", factories.college(), "chair")
    rows = {name: factories.member(clinics, f"M0{n}", name) for n, name in enumerate(("North", "South"), 1)}
    return {name: row.id for name, row in rows.items()} | {"staff": factories.staff().id}


def member(house, name):
    return db.session.get(Member, house[name])


def test_a_merger_moves_sites_and_licences_with_its_day_and_links_the_dues(app, house):
    north, south = member(house, "North"), member(house, "South")
    add_site(SYSTEM, north, name="Pier")
    add_licence(SYSTEM, north, number="CL-9", valid_from=date(2020, 1, 1))
    merge_member(SYSTEM, north, south, on=TODAY, reason="One owner", document="Deed 7")
    assert "North" not in {row.name for row in list_roll(TODAY)}
    assert "North" in {row.name for row in list_roll(TODAY - timedelta(days=1))}
    assert (list_heirs(TODAY - timedelta(days=1)), list_heirs(TODAY)) == ({}, {house["North"]: house["South"]})
    moved = db.session.scalars(select(Licence).order_by(Licence.id)).all()
    assert [(row.member_id, row.valid_from, row.valid_to) for row in moved] == [
        (house["North"], date(2020, 1, 1), TODAY - timedelta(days=1)),
        (house["South"], TODAY, None),
    ]
    assert [site.member_id for site in db.session.scalars(select(Site).order_by(Site.id))] == [
        house["North"],
        house["South"],
    ]
    db.session.commit()
    staff = app.test_client().as_user(house["staff"], "staff")
    text = staff.get(f"/members/{house['South']}/history").text
    assert leads_to(text, "/members/1#dues", "mergers")
    assert "notice dated" not in staff.get(f"/members/{house['North']}/history").text


def test_a_merger_taken_back_on_its_day_leaves_everything_where_it_was(house):
    north, south = member(house, "North"), member(house, "South")
    add_site(SYSTEM, north, name="Pier")
    add_licence(SYSTEM, north, number="CL-9", valid_to=TODAY + timedelta(days=20))
    on = TODAY + timedelta(days=5)
    merge_member(SYSTEM, north, south, on=on, reason="One owner", document="Deed 7")
    move_member(SYSTEM, north, MemberStatus.ACTIVE, on=on, reason="The contract was not signed")
    assert list_heirs(on) == {}
    for kind in (Site, Licence):  # without a gap: to the day before, and from that day
        before, back = db.session.scalars(select(kind).order_by(kind.id)).all()
        assert (before.member_id, back.member_id) == (north.id, north.id)
        assert before.valid_to + timedelta(days=1) == back.valid_from == on
    merge_member(SYSTEM, north, south, on=on, reason="One owner", document="Deed 8")
    with pytest.raises(RuleBrokenError, match="Add it as a new member"):
        move_member(SYSTEM, north, MemberStatus.ACTIVE, on=on + timedelta(days=1), reason="Founded again")


def test_a_licence_renewed_before_a_merger_stays_renewed(house):
    north, south, year = member(house, "North"), member(house, "South"), timedelta(days=365)
    old = add_licence(SYSTEM, north, number="CL-9", valid_to=TODAY + timedelta(days=20))
    begins = TODAY + timedelta(days=21)
    add_licence(SYSTEM, north, number="CL-10", valid_from=begins, valid_to=begins + year, renews=old)
    merge_member(SYSTEM, north, south, on=TODAY, reason="One owner", document="Deed 7")
    held = db.session.scalars(select(Licence).where(Licence.member_id == south.id).order_by(Licence.id)).all()
    assert [(row.number, row.valid_from) for row in held] == [("CL-9", TODAY), ("CL-10", begins)]
    assert list_expiring(TODAY) == [], "nobody is asked for a renewal that is there"


def test_a_class_given_by_mistake_is_corrected_on_the_same_day(house):
    guest = save_class(SYSTEM, None, code="GUEST", name="Guest", votes=False, fee_exempt=True, guest_months=1)
    full = save_class(SYSTEM, None, code="FULL", name="Full", votes=True, fee_exempt=False, guest_months=0)
    staff = factories.actor_of(db.session.get(factories.User, house["staff"]), Capacity.STAFF, Role.SECRETARIAT)

    def waiting():
        return [item.kind.name for item in waiting_for(staff, "guest")]

    given = assign_class(SYSTEM, member(house, "North"), guest, valid_from=date(2026, 11, 1), reason="Board")
    assert (given.until, waiting()) == (date(2026, 11, 30), ["guest"])
    assign_class(SYSTEM, member(house, "North"), full, valid_from=date(2026, 11, 1), reason="A slip")
    assert waiting() == []


def test_a_licence_with_another_last_day_is_told_of_again(house):
    factories.delegate(member(house, "North"), name="Ada Bell")
    licence = add_licence(SYSTEM, member(house, "North"), number="CL-9", valid_to=TODAY + timedelta(days=20))
    warn_of_licences()
    end_licence(SYSTEM, licence, valid_to=TODAY + timedelta(days=385))
    with clock.frozen_at(clock.now() + timedelta(days=365)):
        warn_of_licences()
        warn_of_licences()
    assert len(db.session.scalars(select(Mail.id).where(Mail.key.startswith("licence:"))).all()) == 2


def test_a_site_stands_once_and_with_the_successor_only_from_the_day(app, house):
    north, south = member(house, "North"), member(house, "South")
    add_site(SYSTEM, north, name="Pier", address="1 Quay Lane")
    on = TODAY + timedelta(days=5)
    merge_member(SYSTEM, north, south, on=on, reason="One owner", document="Deed 7")
    client = app.test_client().as_user(house["staff"], "staff")

    def shown():
        return [client.get(f"/members/{house[name]}").text.count("1 Quay Lane") for name in ("North", "South")]

    assert shown() == [1, 0]
    move_member(SYSTEM, member(house, "North"), MemberStatus.ACTIVE, on=on, reason="The contract was not signed")
    db.session.commit()
    assert shown() == [1, 0]
