"""The tiles of Home, and the way through setting up."""

import io
from datetime import date, timedelta

import pytest

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_document
from govern.insights.actions import count_figures
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.meetings.models import Meeting
from govern.overview.queries.todo import list_pending
from govern.people.members.models import Category
from govern.people.members.queries.register import get_member
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import contests, factories
from tests.support import votes as story
from tests.support.bills import bill_year
from tests.support.dues import on_day
from tests.support.moving_in import found_cluster, stored
from tests.support.pages import flashed, has, leads_to, text_in, to_do

pytestmark = pytest.mark.ci

TARIFF = """{"format": "govern-tariff/1", "name": "Dues", "currency": "EUR",
"rules": [{"name": "Members", "components": [1200]}]}"""
MEMBERS = b"""Name;Type;Beds;Contact person;E-mail
Riverbend;Hospital;260;Colm Avery;colm@riverbend.example
Hillside;Hospital;;Una Breck;una@hillside.example
Fenwick;Practice;;Hugh Marr;hugh@fenwick.example
"""


@pytest.fixture
def house(app, at_d):
    return story.found(members=["M01", "M02"], weights=False)


def test_a_delegate_is_told_whether_the_member_has_voted(app, house):
    vote = story.prepare(house, story.adopt(house, story.simple()))
    story.open_now(house, vote)
    cast_by_key(house.delegate("M01"), vote.id, Choice.YES)
    clients = [app.test_client().as_user(house.delegates[code]) for code in ("M01", "M02")]
    tiles = [text_in(client.get("/"), "open-votes") for client in clients]
    assert ["Vote cast" in tile for tile in tiles] == [True, False]
    assert ["Vote now" in tile for tile in tiles] == [False, True]
    assert "1 of 2 has voted" in tiles[0]


def test_an_open_election_shows_its_turnout(app, house):
    options = [OptionDraft("Hall"), OptionDraft("Boat")]
    vote = contests.opened(house, ContestDraft(asked=OptionKind.PROPOSALS, method=Method.APPROVAL, options=options))
    contests.mark(house, vote, "M01", "Hall")
    tile = text_in(app.test_client().as_user(house.delegates["M01"]).get("/"), "open-votes")
    assert "1 of 2 has voted" in tile
    assert "Vote cast" in tile


def test_a_ballot_that_has_no_room_in_the_tile_is_in_the_to_do_list(app, house):
    rule = story.adopt(house, story.simple())
    for days, title in enumerate(("Hall", "Logo", "Fair"), 20):
        story.open_now(house, story.prepare(house, rule, title=title, text=title), days=days)
    home = app.test_client().as_user(house.delegates["M01"]).get("/")
    assert "and 1 more" in text_in(home, "open-votes")
    assert [title in text_in(home, "needs") for title in ("Hall", "Logo", "Fair")] == [False, False, True]


def test_a_running_meeting_leads_the_secretariat_to_its_minutes(app, house):
    now = clock.now()
    times = {"starts_at": now - timedelta(minutes=5), "ends_at": now + timedelta(hours=1)}
    db.session.add(Meeting(body_id=house.assembly.id, title="Assembly", created_at=now, called_at=now, **times))
    clients = [app.test_client().as_user(user) for user in (house.staff_user, house.delegates["M01"])]
    homes = [client.get("/") for client in clients]
    assert all("Meeting in progress" in text_in(home, "next") for home in homes)
    assert [leads_to(home, "/meetings/1/minutes/edit") for home in homes] == [True, False]


def test_dues_that_are_invoiced_for_next_year_show(app, at_d):
    secretary = found_cluster(app)
    adopt_document(SYSTEM, TARIFF, from_year=2027, adopted_by="Assembly")
    open_year(SYSTEM, 2027)
    issue_invoices(SYSTEM, 2027, issued_on=date(2026, 11, 20))
    assert "Dues 2027" in text_in(secretary.get("/"), "money")
    assert "3,600.00 paid" in text_in(secretary.get("/"), "money")


def test_a_cluster_is_not_late_with_invoices_on_its_first_day(app, at_d):
    secretary = found_cluster(app)
    adopt_document(SYSTEM, TARIFF, from_year=2026, adopted_by="Assembly")
    todo = text_in(secretary.get("/"), "needs")
    assert "Send the invoices for 2026" in todo
    assert "months late" not in todo


def test_an_only_rule_is_chosen_and_one_of_two_is_not(app, house):
    staff = app.test_client().as_user(house.staff_user)
    forms = ("/votes/new", "/votes/options/new", "/budgets/2027/draft")
    assert [has(staff.get(form), "no-rule") for form in forms[:2]] == [True, True]
    db.session.add_all([house.staff_user, house.assembly])
    story.adopt(house, story.simple(), code="first")
    assert [has(staff.get(form), "no-rule") for form in forms[:2]] == [False, False]
    assert ["Choose a rule" in staff.get(form).text for form in forms] == [False, False, False]
    db.session.add_all([house.staff_user, house.assembly])
    story.adopt(house, story.simple(), code="second")
    assert ["Choose a rule" in staff.get(form).text for form in forms] == [True, True, True]


def test_each_save_leads_to_the_next_step(app, at_d):
    factories.cluster(extras="")
    secretary = app.test_client().as_user(factories.staff(), "staff")
    answer = secretary.post("/set-up/past/is_new", data={"extras": ["standards"]})
    assert answer.location == "/move-in/tables/members"
    assert leads_to(secretary.get("/"), "/standards/")

    preview = secretary.post("/move-in/tables/members", data={"file": (io.BytesIO(MEMBERS), "members.csv")}).location
    assert secretary.get(preview).text.count("no figure is given") == 1, "practices have no beds"
    assert secretary.post(preview).location == "/members/invitations"
    assert "Next: Invite voting representatives" in flashed(secretary.get("/members/invitations"), "info")


def test_no_verdict_from_old_figures_or_in_the_first_days(app, at_d):
    secretary = found_cluster(app)
    count_figures()
    assert "once the cluster is set up" in text_in(secretary.get("/how-we-stand/"), "no-verdict")
    factories.member(stored(Category)[0], "V04", "Newcomer")
    page = secretary.get("/how-we-stand/")
    assert "out of date" in text_in(page, "no-verdict")
    assert not has(page, "answer")
    assert not has(page, "tests")


def test_last_months_dues_are_shown_with_their_day(small_cluster):
    bill_year(small_cluster)
    with on_day(date(2027, 3, 20)):
        assert "as of" not in text_in(small_cluster.secretary.client().get("/"), "money")
        assert "as of Sun 28 Feb 2027" in text_in(small_cluster.chair.client().get("/"), "money")


def test_the_bill_of_a_member_that_joins_in_march_is_not_late_since_january(small_cluster):
    bill_year(small_cluster)
    with on_day(date(2027, 3, 20)):
        factories.member(get_member(small_cluster.delegates[0].member_id).category, joined_on=date(2027, 3, 20))
        secretary = factories.actor_of(small_cluster.secretary, Capacity.STAFF, Role.SECRETARIAT)
        assert [item.due_on for item in list_pending(secretary) if item.kind.name == "year"] == [None]


def test_a_delegate_sees_her_bill_once_and_not_the_dues_of_the_whole_cluster(small_cluster):
    bill_year(small_cluster)
    with on_day(date(2027, 1, 20)):
        home = small_cluster.delegates[0].client().get("/")
        assert "/dues/mine" in to_do(home)
        assert [has(home, tile) for tile in ("standing", "money", "late-tasks")] == [False] * 3
        assert has(small_cluster.secretary.client().get("/"), "money")
