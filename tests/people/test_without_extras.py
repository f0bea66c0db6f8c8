"""Forms that hide a field in a cluster without extras are saved as a browser sends them."""

import lxml.html
import pytest

from govern.counting.rule import parse_rule
from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.bodies.models import Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Category
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.queries.profiles import find_newest_profile, rule_data
from govern.voting.bylaws.rules.patterns import ORDINARY
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.queries.votes import find_certificate
from tests.support import factories
from tests.support import votes as story

pytestmark = pytest.mark.ci


def save(client, address, **typed):
    form = next(form for form in lxml.html.fromstring(client.get(address).text).forms if set(typed) <= set(form.fields))
    assert "college" not in form.fields
    return client.post(address.partition("?")[0], data=dict(form.form_values()) | typed).status_code


def test_seats_categories_and_the_usual_rule_for_the_budget(app):
    factories.cluster(extras="")
    factories.body("GA", "Assembly", BodyKind.ASSEMBLY)
    board, staff = factories.body("BOARD", "Board", BodyKind.BOARD).id, factories.officer(Role.SECRETARIAT).id
    db.session.commit()
    client = app.test_client().as_user(staff, "staff")
    assert save(client, f"/bodies/{board}/seats/new", label="First seat", member="0") == 303
    assert save(client, f"/bodies/seats/{db.session.scalar(db.select(Seat.id))}", label="Chair", member="0") == 303
    assert save(client, "/members/categories/new", code="HOS", name="Hospital") == 303
    assert save(client, f"/members/categories/{db.session.scalar(db.select(Category.id))}/edit", name="Clinic") == 303
    assert save(client, "/votes/rules/new?like=budget", code="budget", source="Statutes") == 303
    profile = find_newest_profile("budget")
    assert (profile.counting, parse_rule(rule_data(profile))) == ("heads", parse_rule(ORDINARY))


def test_no_page_of_a_first_vote_or_tariff_speaks_of_what_is_not_used(app):
    factories.cluster(extras="")
    factories.body("GA", "Assembly", BodyKind.ASSEMBLY)
    staff = factories.officer(Role.SECRETARIAT).id
    db.session.commit()
    client = app.test_client().as_user(staff, "staff")
    assert save(client, "/votes/rules/new?like=budget", code="budget", source="Statutes") == 303
    for address in ("/votes/rules", "/meetings/new", "/people/invite", "/cases/figures", "/dues/tariffs/drafts/new"):
        shown = lxml.html.fromstring(client.get(address).text).xpath("//main//text()[not(ancestor::*[@hidden])]")
        said = " ".join(shown).lower()
        assert [word for word in ("department", "college", "weighted by dues") if word in said] == [], address


@pytest.mark.parametrize("extras", ["", "ministries"])
def test_a_certificate_speaks_of_reviews_only_where_there_are_ministries(app, at_d, extras):
    house = story.found(weights=False)
    db.session.execute(db.delete(Department))
    get_cluster().extras = extras
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple())))
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
    assert ("15 days to review" in find_certificate(decision.id).document) == bool(extras)
