"""For whom a page acts stands in its address and its forms: two tabs, two members, each ballot where it was written."""

import re

import pytest

from govern.extensions import db
from govern.kernel.actor import Capacity, Role, under
from govern.people.accounts.models import Appointment
from govern.voting.votes.models import Ballot, Elector
from tests.conftest import D
from tests.support import factories
from tests.support import votes as story
from tests.support.pages import leads_to, notices


@pytest.fixture
def house(lite_app, at_d):
    return story.found(members=["M01", "M02", "M03"], weights=False)


@pytest.fixture
def vote(house):
    return story.open_now(house, story.prepare(house, story.adopt(house, story.simple())))


@pytest.fixture
def both(house):
    """The delegate of M01, who now acts for M02 too; the keys of the two roles."""
    person = house.delegates["M01"]
    factories.appointment(person, Capacity.MEMBER, Role.DELEGATE, member_id=house.members["M02"].id)
    db.session.commit()
    return person, [f"member:{house.members[code].id}" for code in ("M01", "M02")]


def ballots(vote_id):
    db.session.expire_all()
    rows = db.session.execute(db.select(Elector.code, Ballot.choice).join(Ballot).where(Ballot.vote_id == vote_id))
    return {code: choice.value for code, choice in rows}


def form_of(html):
    """Address and hidden fields of the form that casts a ballot."""
    action = re.search(r'action="(/votes/\d+/ballots[^"]*)"', html)[1].replace("&amp;", "&")
    return action, re.search(r'name="as" value="([^"]+)"', html)[1]


def test_two_tabs_cast_for_two_members(lite_app, house, vote, both):
    """Each ballot is the one of the member its page was opened for, whatever the other tab does meanwhile."""
    person, roles = both
    other = story.open_now(house, story.prepare(house, story.adopt(house, story.simple(), code="other")))
    db.session.commit()
    votes = [vote.id, other.id]
    client = lite_app.test_client().as_user(person, roles[0])
    tabs = [client.get(f"/votes/{key}", query_string={"as": role}).text for key, role in zip(votes, roles, strict=True)]
    for page, choice in ((tabs[1], "no"), (tabs[0], "yes")):
        action, role = form_of(page)
        assert client.post(action, data={"as": role, "choice": choice}).status_code == 303
    assert [ballots(key) for key in votes] == [{"M01": "yes"}, {"M02": "no"}]


def test_every_link_of_a_page_keeps_its_role(lite_app, house, vote, both):
    person, (first, second) = both
    client = lite_app.test_client().as_user(person, first)
    page = client.get("/", query_string={"as": second}).text
    links = re.findall(r'href="(/[^"#]*)"', page)
    assert all("as=member" in link for link in links if not link.startswith("/static")), links
    assert "Member M02" in page
    assert "as=" not in client.get("/votes/", query_string={"as": first}).text, "the role chosen last needs no name"
    answer = client.post(
        "/switch-hat", query_string={"as": second}, data={"as": second, "hat": first, "next": "/votes/"}
    )
    assert answer.location == "/votes/"


def test_what_was_written_for_somebody_else_is_not_saved(lite_app, house, vote, both):
    """The appointment for M02 ends while its page is open: the ballot does not become that of M01."""
    person, (first, second) = both
    client, vote_id = lite_app.test_client().as_user(person, first), vote.id
    action, role = form_of(client.get(f"/votes/{vote_id}", query_string={"as": second}).text)
    newest = db.session.scalars(db.select(Appointment).order_by(Appointment.id.desc())).first()
    newest.ended_at = D
    db.session.commit()
    answer = client.post(action, data={"as": role, "choice": "yes"})
    assert (answer.status_code, ballots(vote_id)) == (409, {})
    assert "a role that you no longer have" in answer.text


def test_an_office_is_never_taken_by_itself(lite_app, house, vote):
    person = house.delegates["M03"]
    factories.appointment(person, Capacity.STAFF, Role.SECRETARIAT, title="Secretariat")
    factories.appointment(person, Capacity.OFFICE, Role.AUDITOR, title="Auditor")
    db.session.commit()
    page = lite_app.test_client().as_user(person).get("/").text
    assert "Member M03" in page.partition("</h1>")[2][:60]


def test_home_lists_what_waits_under_every_role(lite_app, house, vote, both):
    person, (first, second) = both
    client = lite_app.test_client().as_user(person, first)
    page = client.get("/").text
    waiting = re.findall(r'href="(/votes/1[^"]*)"', page)
    assert waiting == ["/votes/1", f"/votes/1?as={second}"]
    assert "for Member M01" in page
    assert "for Member M02" in page
    assert "Voting on behalf" in client.get(waiting[1].replace("&amp;", "&")).text


def test_a_page_of_another_role_is_offered_in_that_role(lite_app, house):
    """Who opens a link of the secretariat as a delegate is not sent away, but shown the way."""
    person = house.delegates["M01"]
    factories.appointment(person, Capacity.STAFF, Role.SECRETARIAT, title="Secretariat: Records")
    client = lite_app.test_client().as_user(person, f"member:{house.members['M01'].id}")
    other = lite_app.test_client().as_user(house.delegates["M02"], f"member:{house.members['M02'].id}")
    refused = client.get("/bodies/new")
    assert refused.status_code == 403
    (address,) = re.findall(r'href="(/bodies/new\?as=staff)"', refused.text)
    assert client.get(address).status_code == 200
    assert other.get("/bodies/new").status_code == 403
    assert not leads_to(other.get("/bodies/new"), "/bodies/new?as=staff")


def test_the_receipt_is_shown_in_the_role_that_voted(lite_app, house, vote, both):
    """Not in the one chosen last, which has no ballot here or may not see the vote at all."""
    (person, roles), key = both, vote.id
    client = lite_app.test_client().as_user(person, roles[0])
    action, role = form_of(client.get(f"/votes/{key}", query_string={"as": roles[1]}).text)
    page = client.post(action, data={"as": role, "choice": "no"}, follow_redirects=True)
    assert ballots(key) == {"M02": "no"}
    assert "Against" in notices(page, "ok", "ballot")


@pytest.mark.parametrize(
    ("address", "meant"),
    [
        ("/votes/1", "/votes/1?as=member:3"),
        ("/people/2?as=seat:1", "/people/2?as=member:3"),
        ("/search?q=as%3D1&as=staff&year=2026#results", "/search?q=as%3D1&year=2026&as=member:3#results"),
    ],
)
def test_an_address_names_one_role(address, meant):
    assert under(address, "member:3") == meant
