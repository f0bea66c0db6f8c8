"""For whom a page acts stands in its address and its forms: two tabs, two members, each ballot where it was written."""

import re
from urllib.parse import urlsplit

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel.actor import Capacity, Role, under
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.models import Appointment
from govern.people.bodies.rules import BodyKind
from govern.services.audit.models import AuditEntry
from govern.tasks.actions.tasks import assign_task
from govern.voting.votes.models import Ballot, Elector
from tests.conftest import D
from tests.support import factories
from tests.support import votes as story
from tests.support.pages import has, leads_to, notices

pytestmark = pytest.mark.ci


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
    assert "Member M03" in page.partition("</h1>")[2].partition("</b>")[0]


def test_home_lists_what_waits_under_every_role(lite_app, house, vote, both):
    person, (first, second) = both
    client = lite_app.test_client().as_user(person, first)
    page = client.get("/").text
    waiting = list(dict.fromkeys(re.findall(r'href="(/votes/1[^"]*)"', page)))
    assert waiting == ["/votes/1", f"/votes/1?as={second}"]
    assert "for Member M01" in page
    assert "for Member M02" in page
    assert "Voting on behalf" in client.get(waiting[1].replace("&amp;", "&")).text


def test_a_page_opens_in_the_role_that_may_but_a_post_never_does(lite_app, house):
    person = house.delegates["M01"]
    factories.appointment(person, Capacity.STAFF, Role.SECRETARIAT, title="Secretariat: Records")
    member_role = f"member:{house.members['M01'].id}"
    client = lite_app.test_client().as_user(person, member_role)
    other = lite_app.test_client().as_user(house.delegates["M02"])
    assert 'name="as" value="staff"' in client.get("/bodies/new").text
    assert other.get("/bodies/new").status_code == 403
    assert client.post("/bodies/new").status_code == 403
    assert client.post("/bodies/new", data={"as": member_role}).status_code == 403
    assert client.post("/bodies/new", data={"as": "staff"}).status_code == 422


def test_for_whom_is_asked_only_where_there_is_a_choice(lite_app, house, vote, both):
    person, (first, second) = both
    client = lite_app.test_client().as_user(person, first)
    assert leads_to(client.get("/votes/1"), f"/votes/1?as={second}", "for-whom")
    assert not has(client.get("/votes/"), "for-whom")


def test_a_chair_who_is_a_delegate_gets_the_ballot_unasked(lite_app, house, vote):
    seat = factories.seat(factories.body("BOARD", "Board", BodyKind.BOARD), 1, "Chair", is_chair=True)
    factories.appointment(house.delegates["M01"], Capacity.SEAT, Role.CHAIR, seat_id=seat.id)
    client = lite_app.test_client().as_user(house.delegates["M01"], f"seat:{seat.id}")
    page = client.get("/votes/1")
    assert not has(page, "for-whom")
    action, role = form_of(page.text)
    client.post(action, data={"as": role, "choice": "yes"})
    assert ballots(1) == {"M01": "yes"}


def test_a_button_in_a_list_acts_in_the_role_of_its_row(lite_app, house, both):
    person, (first, second) = both
    assign_task(house.staff, title="Count the beds", due_on=D.date(), member_id=house.members["M02"].id)
    client = lite_app.test_client().as_user(person, first)
    [form] = lxml.html.fromstring(client.get("/tasks/").text).xpath("//tr//form")
    assert client.post(form.action, data=dict(form.form_values())).status_code == 303
    hats = db.select(AuditEntry.hat).filter_by(object_kind="task").order_by(AuditEntry.id.desc())
    assert db.session.scalars(hats).first() == second


def test_the_link_to_a_ballot_opens_no_other_role(lite_app, house, vote):
    """It may have been passed on."""
    person = house.delegates["M01"]
    post = db.session.scalars(db.select(Appointment).filter_by(user_id=person.id)).one()
    factories.appointment(person, Capacity.STAFF, Role.SECRETARIAT)
    link = make_ballot_link(person, post, next_url="/votes/1", expires_at=vote.closes_at)
    signed_in = lite_app.test_client().as_user(person)
    by_link = lite_app.test_client()
    by_link.post(urlsplit(link).path)
    withdraw = lite_app.url_map.bind("").build("votes.withdraw", {"vote_id": 1})
    assert signed_in.get(withdraw).status_code == 200
    assert by_link.get(withdraw).status_code == 403
    assert by_link.get(f"{withdraw}?as=staff").status_code == 403


def test_the_receipt_is_shown_in_the_role_that_voted(lite_app, house, vote, both):
    """Not in the one chosen last, which has no ballot here or may not see the vote at all."""
    (person, roles), key = both, vote.id
    client = lite_app.test_client().as_user(person, roles[0])
    action, role = form_of(client.get(f"/votes/{key}", query_string={"as": roles[1]}).text)
    page = client.post(action, data={"as": role, "choice": "no"}, follow_redirects=True)
    assert ballots(key) == {"M02": "no"}
    assert "You voted against" in notices(page, "ok", "ballot")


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
