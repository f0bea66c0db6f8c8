"""The yearly statement of what a member gave and had."""

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.overview.queries.contribution import get_contribution
from govern.people.accounts.models import Appointment
from govern.people.members.models import Member
from tests.support.dues import browse, pdf_text

pytestmark = pytest.mark.ci


@pytest.fixture
def member(demo_app):
    return db.session.scalars(select(Member.id).where(Member.code == "M03")).one()


def test_a_year_adds_up_to_what_other_pages_say(demo_app, member):
    found = get_contribution(db.session.get(Member, member), clock.now().year)
    assert found.sums["invoiced"] > 0
    assert found.statement.closing_minor == found.statement.opening_minor + found.sums.total()
    for done, of in (found.votes, found.meetings, found.tasks):
        assert 0 <= done <= of
    assert found.votes[1] > 0


def test_the_member_has_it_on_paper_and_others_have_not(demo_app, member):
    def delegate(of):
        chosen = select(Appointment.user_id).where(Appointment.role == Role.DELEGATE, Appointment.member_id == of)
        return db.session.scalars(chosen.where(Appointment.kind == Capacity.MEMBER).limit(1)).one()

    own, path = browse(demo_app, delegate(member), f"member:{member}"), f"/members/{member}/contribution"
    assert "Participation" in own.get(path).text
    assert "Contributions and benefits in" in pdf_text(own.get(f"{path}/pdf").data)
    other = db.session.scalars(select(Member.id).where(Member.code == "M05")).one()
    strange = browse(demo_app, delegate(other), f"member:{other}")
    assert strange.get(path).status_code == strange.get(f"{path}/pdf").status_code == 403
