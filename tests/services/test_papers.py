"""Who is recused, or proposed to be, sees no papers of the item: on every page that could show them."""

from datetime import date, timedelta
from io import BytesIO

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.rules.lifecycle import ItemKind
from govern.people.bodies.rules import BodyKind
from govern.people.interests.actions import declare, end
from govern.people.interests.models import Interest
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.services.attachments.models import Attachment
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.votes.actions import declaring
from govern.voting.votes.actions.calls import open_call
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.actions.recusals import contest, rule_on
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import barred_for, find_ground
from govern.voting.votes.queries.calls import find_call_after
from govern.voting.votes.queries.votes import get_vote, list_recused
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories, reviews
from tests.support import votes as story
from tests.support.pages import has
from tests.support.votes import cast_ballot

pytestmark = pytest.mark.usefixtures("at_d")
L3 = SubjectDraft("budget_line", "L3", "Fairs", 12_000_00, {})
TEXT = "The zeppelin is rented."


def tie(house, who, kind=InterestKind.SUPPLIER, **given):
    values = {"counterparty": Counterparty.SUBJECT, "name": "", "code": "L3", "since": date(2026, 1, 1)}
    return declare(house.delegate(who), InterestDraft(kind, **values | given), member_id=house.members[who].id)


@pytest.fixture
def house():
    """M17 supplies line L3; its person also sits in the board."""
    found = story.found(members=["M01", "M17"], weights=False, board=True)
    tie(found, "M17")
    return found


def prepared(house, **given):
    profile = story.adopt(house, story.simple(), **given)
    return story.prepare(house, profile, title="Fairs of the year", text=TEXT, subjects=[L3])


def doors(app, house):
    """Opens the site as a delegate ("M01"), the holder of a seat ("seat M01") or the secretariat ("staff")."""
    keys = {"staff": (house.staff_user.id, "staff")}
    keys |= {code: (house.delegates[code].id, f"member:{house.members[code].id}") for code in house.members}
    keys |= {f"seat {name}": (house.holders[name].id, f"seat:{house.seats[name].id}") for name in house.holders}
    return lambda who: app.test_client().as_user(*keys[who])


def agenda_with(house, vote):
    """A called meeting of the assembly tomorrow that votes on it."""
    start = clock.now() + timedelta(days=30)
    meeting = plan_meeting(
        house.staff, house.assembly, title="Assembly", starts_at=start, ends_at=start + timedelta(hours=2), place="Hall"
    )
    given = {"kind": ItemKind.DECISION, "purpose": "Whether a zeppelin flies.", "vote_id": vote.id}
    add_item(house.staff, meeting, title="Fairs", **given)
    call_meeting(house.staff, meeting)
    return meeting.id


def shown_to(client, vote_id, meeting_id):
    """On which pages the reader finds the papers' own word."""
    pages = {
        "vote": f"/votes/{vote_id}",
        "discussion": f"/votes/{vote_id}/discussion",
        "versions": f"/votes/{vote_id}/versions",
        "agenda": f"/meetings/{meeting_id}",
        "minutes": f"/meetings/{meeting_id}/minutes",
        "search": "/search?q=zeppelin",
    }
    found = set()
    for name, address in pages.items():
        response = client.get(address)
        # The search names what was looked for; only a hit has an excerpt around it.
        word = "zeppelin flies" if name == "agenda" else "zeppelin is" if name != "search" else "eppelin is rented"
        if response.status_code == 200 and word in response.text:
            found.add(name)
    return found


@pytest.mark.slow
def test_a_proposed_recusal_hides_the_papers_on_every_page_until_the_chair_lifts_it(app, house):
    reader, staff, own = doors(app, house), house.staff, house.delegate("M17")
    vote = prepared(house)
    announce_vote(staff, vote)
    key, meeting = vote.id, agenda_with(house, vote)
    everything = {"vote", "discussion", "versions", "agenda", "search"}
    assert shown_to(reader("M01"), key, meeting) == everything
    assert shown_to(reader("staff"), key, meeting) >= everything
    for kept in ("M17", "seat M17"):
        client = reader(kept)
        assert shown_to(client, key, meeting) == set()
        page = client.get(f"/votes/{key}").text
        assert "Fairs of the year" in page
        assert "Reason: supplier for L3." in page
        assert f'href="/votes/{key}/recusals"' in page
        assert client.get(f"/votes/{key}/discussion").status_code == 403
        assert "supplier for L3" in client.get(f"/votes/{key}/recusals").text
    contest(own, db.session.get(Vote, key), "M17", reason="The contract ended")
    assert shown_to(reader("M17"), key, meeting) == set()
    rule_on(staff, db.session.get(Vote, key), "M17", lifted=True, reason="So it did")
    for free in ("M17", "seat M17"):
        assert shown_to(reader(free), key, meeting) == everything


@pytest.mark.slow
def test_who_competes_with_an_applicant_sees_nothing_of_its_admission_from_the_day_it_is_proposed(app):
    """By the category alone, declared or not; its partner neither. What the chair lifts, the opening does not bring."""
    house = story.found(members=["M01", "M06", "M07", "M17"], weights=False, board=True)
    partner = {"counterparty": Counterparty.MEMBER, "member_id": house.members["M06"].id, "code": ""}
    tie(house, "M17", InterestKind.PARTNER, **partner)
    applicant = story.apply("CLI", "Bright Arch")
    vote = story.prepare(house, story.adopt(house, story.simple()), title="Admission", text=TEXT, subjects=[applicant])
    reader, staff, own = doors(app, house), house.staff, house.delegate("M07")
    announce_vote(staff, vote)
    key, meeting = vote.id, agenda_with(house, vote)
    everything = {"vote", "discussion", "versions", "agenda", "search"}
    assert shown_to(reader("M01"), key, meeting) == everything
    for kept in ("M06", "M07", "M17", "seat M06"):
        assert shown_to(reader(kept), key, meeting) == set()
    assert "Reason: competitor of Bright Arch." in reader("M07").get(f"/votes/{key}").text
    contest(own, db.session.get(Vote, key), "M07", reason="It has no dentist")
    rule_on(staff, db.session.get(Vote, key), "M07", lifted=True, reason="It has none")
    assert shown_to(reader("M07"), key, meeting) == everything
    open_vote(staff, db.session.get(Vote, key), closes_at=clock.now() + timedelta(days=14))
    assert list_recused(key) == {
        "M06": "competitor of Bright Arch",
        "M17": "partner of Member M06, a competitor of Bright Arch",
    }


@pytest.mark.slow
def test_once_opened_the_recusal_hides_them_from_delegates_and_seats_alike(app, house):
    reader, staff = doors(app, house), house.staff
    vote = prepared(house)
    announce_vote(staff, vote)
    key, meeting = vote.id, agenda_with(house, vote)
    closes_at = story.open_now(house, vote).closes_at
    assert shown_to(reader("M01"), key, meeting) == {"vote", "discussion", "versions", "agenda", "search"}
    assert shown_to(reader("M17"), key, meeting) == set()
    assert shown_to(reader("seat M17"), key, meeting) == set()
    with clock.frozen_at(closes_at):
        decided = declaring.declare(staff, db.session.get(Vote, key)).number
        for kept in ("M17", "seat M17"):
            client = reader(kept)
            assert shown_to(client, key, meeting) == set()
            dossier = client.get(f"/decisions/{decided}").text
            assert has(dossier, "recused")
            assert "zeppelin" not in dossier
            assert "12,000" not in dossier
            assert "Fairs of the year" not in client.get("/decisions?q=zeppelin").text
        assert "zeppelin is rented" in reader("seat M01").get(f"/decisions/{decided}").text
        assert "Fairs of the year" in reader("seat M01").get("/decisions?q=zeppelin").text


def test_what_can_be_chosen_is_hidden_too(app, house):
    reader, staff = doors(app, house), house.staff
    motion = draft_motion(house.staff, title="Fairs", text=TEXT, mover="", subjects=[L3])
    options = [OptionDraft("Airship hall", cost_minor=100), OptionDraft("Tent", cost_minor=50)]
    draft = ContestDraft(asked=OptionKind.PROPOSALS, method=Method.APPROVAL, options=options, seats=1)
    vote = prepare_contest(house.staff, motion, story.adopt(house, story.simple()), draft)
    announce_vote(house.staff, vote)
    key = vote.id
    address = f"/votes/{key}"
    assert "Airship hall" in reader("M01").get(address).text
    assert "Airship hall" not in reader("M17").get(address).text
    open_vote(staff, db.session.get(Vote, key), closes_at=clock.now() + timedelta(days=14))
    assert "Airship hall" in reader("M01").get(address).text
    assert "Airship hall" not in reader("M17").get(address).text


@pytest.mark.usefixtures("app")
def test_the_reading_for_one_person_is_the_proposal_itself(house):
    """By seat and by person, over partners, with too small a part, and over the end of an interest."""
    rest = SubjectDraft("budget_line", "L1", "Office", 140_000_00, {})
    rule = story.adopt(house, story.simple(), code="board", body=house.board)
    mine = {code: house.delegate(code) for code in ("M01", "M17")}
    both = story.prepare(house, story.adopt(house, story.simple()), subjects=[rest, L3])
    assert find_ground(mine["M17"], both) is None
    on_board = story.prepare(house, rule, subjects=[L3])
    assert barred_for(mine["M17"]).grounds == {on_board.id: "supplier for L3"}
    assert find_ground(house.seat("M17"), on_board) == "supplier for L3"
    assert find_ground(house.seat("M01"), on_board) is None
    partner = {"counterparty": Counterparty.MEMBER, "member_id": house.members["M17"].id, "code": ""}
    tie(house, "M01", InterestKind.PARTNER, **partner)
    assert find_ground(house.seat("M01"), on_board) is None
    tie(house, "M17", InterestKind.COMPETITOR)
    assert find_ground(house.seat("M01"), on_board) == "partner of Member M17, a competitor of Fairs"
    for interest in db.session.scalars(db.select(Interest).where(Interest.member_id == house.members["M17"].id)):
        end(house.staff, interest)
    tie(house, "M17", InterestKind.COMPETITOR, counterparty=Counterparty.OTHER, code="", name="Fairs")
    assert find_ground(house.seat("M01"), on_board) == "partner of Member M17, a competitor of Fairs"
    for interest in db.session.scalars(db.select(Interest).where(Interest.member_id == house.members["M17"].id)):
        if interest.ended_at is None:
            end(house.staff, interest)
    assert barred_for(mine["M17"]).grounds == barred_for(mine["M01"]).grounds == {}


@pytest.mark.usefixtures("app")
def test_the_same_text_put_to_the_vote_again_stays_hidden(house):
    terms = Terms(second_call=SecondCall(after_days=7))
    profile = story.adopt(house, story.simple(quorum=[{"count": "heads", "share": "1/2"}]), terms=terms)
    vote = story.open_now(house, story.prepare(house, profile), recusals={"M17": "owns the hall"})
    with story.after_closing(vote):
        declaring.declare(house.staff, vote)
        further = find_call_after(vote.id).vote_id
        hidden = {code: barred_for(house.delegate(code)).hides(further) for code in ("M01", "M17")}
        grounds = [find_ground(house.delegate(code), get_vote(further)) for code in ("M01", "M17")]
    assert hidden == {"M01": False, "M17": True}
    assert grounds == [None, "owns the hall"]


def test_a_recusal_that_the_chair_lifts_does_not_come_back_with_the_second_call(app, house):
    terms = Terms(second_call=SecondCall(after_days=7))
    profile = story.adopt(house, story.simple(quorum=[{"count": "heads", "share": "1/2"}]), terms=terms)
    vote = story.open_now(house, story.prepare(house, profile, subjects=[L3]))
    with story.after_closing(vote):
        declaring.declare(house.staff, vote)
        call = find_call_after(vote.id)
        further = get_vote(call.vote_id)
        contest(house.delegate("M17"), further, "M17", reason="The contract ended")
        rule_on(house.staff, further, "M17", lifted=True, reason="So it did")
        assert find_ground(house.delegate("M17"), further) is None
        assert not barred_for(house.delegate("M17")).hides(further.id)
    with clock.frozen_at(call.opens_at):
        open_call(further.id)
    assert not call.trouble
    assert list_recused(further.id) == {}


@pytest.mark.usefixtures("app")
def test_nobody_votes_for_one_member_while_acting_for_a_recused_one(house):
    both = house.delegates["M01"]
    factories.appointment(both, Capacity.MEMBER, Role.ALTERNATE, member_id=house.members["M17"].id)
    vote = story.open_now(house, prepared(house))
    with pytest.raises(RuleBrokenError, match="you also represent somebody with a conflict of interest"):
        cast_ballot(house.delegate("M01"), vote, story.YES)


@pytest.mark.usefixtures("app")
def test_nor_while_sitting_elsewhere_for_the_recused_one(house):
    committee = factories.body("STD", "Standards committee", BodyKind.COMMITTEE)
    theirs = factories.seat(committee, 1, "Travel", member_id=house.members["M17"].id)
    factories.appointment(house.holders["M01"], Capacity.SEAT, Role.SEAT, seat_id=theirs.id)
    vote = story.open_now(house, prepared(house, body=house.board))
    with pytest.raises(RuleBrokenError, match="you also represent somebody with a conflict of interest"):
        cast_ballot(house.seat("M01"), vote, story.YES)


@pytest.mark.usefixtures("app")
def test_whose_seat_it_was_before_binds_nobody_who_acts_for_another_member(house):
    factories.appointment(house.delegates["M01"], Capacity.SEAT, Role.SEAT, seat_id=house.seats["M17"].id)
    vote = story.open_now(house, prepared(house))
    assert cast_ballot(house.delegate("M01"), vote, story.YES)


@pytest.mark.usefixtures("app")
def test_who_acted_for_the_recused_one_before_or_will_afterwards_votes(house):
    for term in ({"valid_to": date(2026, 11, 19)}, {"valid_from": date(2027, 1, 1)}):
        given = {"member_id": house.members["M17"].id} | term
        factories.appointment(house.delegates["M01"], Capacity.MEMBER, Role.ALTERNATE, **given)
    vote = story.open_now(house, prepared(house))
    assert cast_ballot(house.delegate("M01"), vote, story.YES)


def test_documents_of_a_review_can_be_changed_until_it_has_ended(app):
    with reviews.on_day(0):
        world = reviews._world()
        address = f"/papers/on/review-{reviews.review(world, 'tourism', 'L3').id}"
        staff = app.test_client().as_user(factories.staff(), "staff")
        assert staff.post(address, data={"files": (BytesIO(b"Our view"), "view.txt")}).status_code == 303
    with reviews.on_day(30):
        staff = app.test_client().as_user(factories.staff(), "staff")
        late = staff.post(address, data={"files": (BytesIO(b"Too late"), "late.txt")}, follow_redirects=True)
        assert "The review has ended." in late.text
    assert len(db.session.scalars(select(Attachment)).all()) == 1
