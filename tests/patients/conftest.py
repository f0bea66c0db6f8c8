"""The cluster that the tests of patient figures share."""

from types import SimpleNamespace

import pytest

from govern.extensions import db
from tests.support import factories


@pytest.fixture
def house(lite_app):
    """Six clinics and a hotel on 20 November 2026."""
    factories.cluster(extras="")
    clinics = factories.category("CLI", "Clinics")
    hotels = factories.category("HOT", "Hotels")
    members = [factories.member(clinics) for _ in range(6)] + [factories.member(hotels)]
    people = [factories.delegate(member) for member in members]
    secretary = factories.staff()
    made = SimpleNamespace(
        app=lite_app, clinics=clinics.id, hotels=hotels.id, ids=[one.id for one in members], secretary=secretary.id
    )
    made.people = [person.id for person in people]
    made.emails = [person.email for person in people]
    db.session.commit()
    return made
