"""The public register is generated from the state of today."""

import pytest

from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import add_site
from govern.people.members.rules.status import MemberStatus
from govern.public.actions import set_public
from govern.public.rules import Published
from tests.support import factories

pytestmark = pytest.mark.ci


def test_the_public_register_shows_members_of_today_and_never_persons(app, at_d):
    factories.cluster()
    kind = factories.category("HOS", "Hospitals")
    north = factories.member(kind, "M01", "North Hospital")
    factories.member(kind, "M02", "Waiting Clinic", status=MemberStatus.ADMITTED, joined_on=None)
    add_site(SYSTEM, north, name="North quay", inside_territory=False)
    factories.delegate(north, "Mira Secret")
    set_public(SYSTEM, Published.FACE, 0, public=True)
    db.session.commit()
    answer = app.test_client().get("/members/register")
    assert answer.status_code == 200
    assert answer.headers["Cache-Control"] == "no-store"
    for said in ("North Hospital", "Hospitals", "North quay", "Outside the territory"):
        assert said in answer.text
    assert "Waiting Clinic" not in answer.text
    assert "Mira Secret" not in answer.text
