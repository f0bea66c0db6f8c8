"""What each reader sees of a vote, before and after it closes; the secretariat's way from a draft to a decision."""

import json
import re
from datetime import timedelta

import lxml.html
import pytest

from govern.counting.electors import parse_motion
from govern.counting.motion import count_motion
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.models import Ballot, Decision, Elector, Motion, RollBlock, Vote
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.lifecycle import Choice
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story
from tests.support.competition import ticked_for
from tests.support.edits import post_seen
from tests.support.pages import has, leads_to, notices, refusal, text_in, wrong_fields
from tests.support.votes import ABSTAIN, BUDGET, NO, YES, cast_ballot, certify

pytestmark = pytest.mark.usefixtures("lite_app", "at_d")
TOKEN = re.compile(r'name="csrf_token" value="[^"]*"')
TEXT = "The secret recipe of line L3.\n\nSecond paragraph."


@pytest.fixture
def house(lite_app, at_d):
    return story.found()


def the_vote(house, rule=None, **given):
    department = factories.department()
    subject = SubjectDraft("budget_line", "L3", "Fairs", 12_345_00, {department.id: 54_321_00})
    profile = story.adopt(house, rule or story.simple(), **given)
    return story.prepare(house, profile, title="Line L3", text=TEXT, subjects=[subject])


def door(house, code):
    return house.delegates[code].id, f"member:{house.members[code].id}"


def reader(app, who):
    return app.test_client().as_user(*who)


def shown(answer):
    """Body and headers without what is random in every answer: the form token and the session that holds it."""
    return TOKEN.sub("", answer.text), sorted(item for item in answer.headers.items() if item[0] != "Set-Cookie")


def officers(house):
    auditor, liaison = factories.officer(Role.AUDITOR), factories.liaison(factories.department("health", "Health"))
    appointed = {"auditor": (auditor.id, "office"), "staff": (house.staff_user.id, "staff")}
    department = db.session.scalars(db.text("SELECT id FROM department WHERE code = 'health'")).one()
    return appointed | {"liaison": (liaison.id, f"liaison:{department}")}


@pytest.mark.slow
def test_pages_of_an_open_vote_do_not_depend_on_how_the_votes_fall(lite_app, house):
    vote = story.open_now(house, the_vote(house, BUDGET, counting="weight"))
    readers = officers(house) | {"M10": door(house, "M10"), "M19": door(house, "M19")}
    del readers["liaison"]
    address = f"/votes/{vote.id}"
    pages = [address, f"{address}/roll", "/votes/", "/votes/?view=all"]
    voters = [house.delegate(code) for code in ("M01", "M02", "M03", "M06", "M20")]
    vote_id, seen = vote.id, []
    for choice in (YES, NO, ABSTAIN):
        for voter in voters:
            cast_by_key(voter, vote_id, choice)
        answers = [reader(lite_app, who).get(page) for who in readers.values() for page in pages]
        assert {answer.status_code for answer in answers} == {200}
        seen.append([shown(answer) for answer in answers])
    assert seen[0] == seen[1] == seen[2]
    assert "18 of 58 votes" in seen[0][0][0]
    for who in readers.values():
        assert reader(lite_app, who).get(f"{address}/count-file").status_code == 403


def test_the_own_member_leads_the_list_of_named_votes(lite_app, house):
    vote = story.open_now(house, the_vote(house))
    story.cast_all(house, vote, YES, M10=NO)
    address, closes_at, codes = f"/votes/{vote.id}", vote.closes_at, sorted(house.members)
    people = {code: door(house, code) for code in ("M10", "M01")}
    with clock.frozen_at(closes_at):
        for code, who in people.items():
            tree = lxml.html.fromstring(reader(lite_app, who).get(address).text)
            names = [name.text_content() for name in tree.xpath('//section[@id="ballots"]//tbody//bdi')]
            assert names == [f"Member {code}", *(f"Member {each}" for each in codes if each != code)]


def test_a_recused_member_sees_no_papers_before_or_after(lite_app, house):
    vote = story.open_now(house, the_vote(house), recusals={"M17": "supplier for line L3"})
    address, closes_at, recused = f"/votes/{vote.id}", vote.closes_at, door(house, "M17")
    others = door(house, "M01")
    paper = ("secret recipe", "Second paragraph", "12,345", "54,321")
    page = reader(lite_app, others).get(address).text
    assert all(word in page for word in paper)
    page = reader(lite_app, recused).get(address).text
    assert "conflict of interest" in text_in(page, "ballot-h")
    assert "supplier for line L3" in page
    assert not any(word in page for word in paper)
    assert "<fieldset" not in page
    assert reader(lite_app, recused).post(f"{address}/ballots", data={"choice": "yes"}).status_code == 403
    with clock.frozen_at(closes_at):
        page = reader(lite_app, recused).get(address).text
        assert leads_to(page, f"{address}/count")
        assert not any(word in page for word in paper)


def test_locked_ballots_say_the_cause_and_the_way_out(lite_app, house):
    vote = story.open_now(house, the_vote(house))
    contact = factories.delegate(house.members["M01"], role=Role.DUES_CONTACT)
    board = factories.body("BOARD", "Board", BodyKind.BOARD)
    seat = factories.seat(board, 1, "Chair", is_chair=True)
    chair = factories.seat_holder(seat, role=Role.CHAIR)
    joined = factories.member(factories.category("NEW", "New", None), "M31")
    late = factories.delegate(joined)
    told = {
        "Ask the secretariat": door(house, "M19"),
        "Only the voting representative or a deputy can vote": (contact.id, f"member:{house.members['M01'].id}"),
        "on the day this vote opened": (late.id, f"member:{joined.id}"),
        "You cannot take part in this vote. It is open only": (chair.id, f"seat:{seat.id}"),
    }
    address = f"/votes/{vote.id}"
    for sentence, who in told.items():
        page = reader(lite_app, who).get(address).text
        assert sentence in page
        assert "<fieldset" not in page


def test_representatives_see_whose_ballot_stands(lite_app, house):
    vote, member = story.open_now(house, the_vote(house)), house.members["M01"]
    alternate = factories.delegate(member, "Ada Alternate", role=Role.ALTERNATE)
    address, capacity = f"/votes/{vote.id}", f"member:{member.id}"
    delegate, other = reader(lite_app, door(house, "M01")), reader(lite_app, (alternate.id, capacity))
    other.post(f"{address}/ballots", data={"choice": "no"})
    assert "You voted against" in other.get(address).text
    seen = delegate.get(address).text
    assert ("Member M01 voted against" in seen, "You voted" in seen, "<fieldset" in seen) == (True, False, True)
    delegate.post(f"{address}/ballots", data={"choice": "yes"})
    seen = other.get(address).text
    assert ("You cannot change that vote" in seen, "You voted" in seen, "<fieldset" in seen) == (True, False, False)


def test_after_closing_any_get_shows_the_result_whatever_a_job_did(lite_app, house):
    vote = story.open_now(house, the_vote(house, BUDGET, counting="weight"))
    story.cast_all(house, vote, YES, M02=NO, M20=ABSTAIN, M10=None)
    vote_id, closes_at, people = vote.id, vote.closes_at, officers(house)
    people |= {"M01": door(house, "M01")}
    with clock.frozen_at(closes_at):
        page = reader(lite_app, people["M01"]).get(f"/votes/{vote_id}").text
        assert re.search(r"Adopted: 92\.3% .* half", text_in(page, "main"))
        assert "You voted in favour" in page
        page = reader(lite_app, people["M01"]).get(f"/votes/{vote_id}/count").text
        assert "48 for out of" in page
        assert "Closed, awaiting declaration" in reader(lite_app, people["M01"]).get("/votes/?view=closed").text
        file = reader(lite_app, people["auditor"]).get(f"/votes/{vote_id}/count-file")
        read = parse_motion(json.loads(file.data))
        assert count_motion(read.rule, read.electors).outcome == "adopted"
        page = reader(lite_app, people["liaison"]).get(f"/votes/{vote_id}").text
        assert "Adopted" in page
        assert "Member M02" in reader(lite_app, people["M01"]).get(f"/votes/{vote_id}/roll").text
        assert "Member M02" not in page
        assert reader(lite_app, people["liaison"]).get(f"/votes/{vote_id}/count-file").status_code == 403
        assert reader(lite_app, people["M01"]).get(f"/votes/{vote_id}/roll").status_code == 200
        assert reader(lite_app, people["M01"]).post(f"/votes/{vote_id}/declare").status_code == 403
        client = reader(lite_app, people["staff"])
        assert client.post(f"/votes/{vote_id}/declare").status_code == 409, "it has not been read"
        assert certify(client, f"/votes/{vote_id}").status_code == 303
        assert "Decision 2026-001" in client.get(f"/votes/{vote_id}").text
    assert db.session.scalars(db.select(Decision.outcome)).all() == ["adopted"]


def test_an_outcome_names_the_condition_that_was_missed(lite_app, house):
    """Most votes are in favour, and only one of two colleges."""
    vote = story.open_now(house, the_vote(house, BUDGET, counting="weight"))
    others = {code: NO for code in house.members if code not in {f"M{n:02}" for n in range(1, 13)}}
    story.cast_all(house, vote, YES, **others | {"M23": ABSTAIN, "M19": None})
    address, who = f"/votes/{vote.id}", door(house, "M01")
    with story.after_closing(vote):
        assert "Rejected: 1 college agreed, 2 needed" in reader(lite_app, who).get(address).text


def test_a_result_is_counted_again_in_the_page(lite_app, house):
    vote = story.open_now(house, the_vote(house))
    story.cast_all(house, vote, YES, M02=NO)
    vote_id, who = vote.id, door(house, "M02")
    with story.after_closing(vote):
        number = declare(house.staff, vote).number
        client = reader(lite_app, who)
        assert "You voted against" in client.get(f"/decisions/{number}").text
        assert client.get("/decisions").status_code == 200
        assert notices(client.get(f"/votes/{vote_id}/count"), "ok")
        db.session.execute(db.update(Ballot).where(Ballot.vote_id == vote_id), {"choice": NO})
        assert notices(client.get(f"/votes/{vote_id}/count"), "bad")


def test_where_silence_agrees_nobody_is_counted_twice(lite_app, house):
    entitled = {"name": "Members", "count": "heads", "base": "entitled", "threshold": "2/3", "comparison": "at_least"}
    vote = story.open_now(house, the_vote(house, {"criteria": [entitled], "quorum": [], "silence": "consent"}))
    cast_ballot(house.delegate("M01"), vote, NO)
    address = f"/votes/{vote.id}"
    with story.after_closing(vote):
        page = lxml.html.fromstring(reader(lite_app, door(house, "M01")).get(address).text)
    parts = page.xpath("//section[@id='result']//div[@class='meta']/span")
    told = [" ".join(part.text_content().split()) for part in parts]
    assert told == ["For 22", "Against 1", "Abstained 0", "Did not vote 0"]


@pytest.mark.slow
def test_who_may_see_which_vote(lite_app, house):
    story.seat_board(house)
    assembly = the_vote(house)
    board = story.prepare(house, story.adopt(house, story.simple(), code="b", body=house.board), title="Board matter")
    people = officers(house) | {"M01": door(house, "M01")}
    people["holder"] = (house.holders["M01"].id, f"seat:{house.seats['M01'].id}")
    people["chair"] = (house.holders["chair"].id, f"seat:{house.seats['chair'].id}")
    ids, closes_at = (assembly.id, board.id), clock.now() + timedelta(days=14)
    open_to = {"staff": (200, 200), "auditor": (200, 200), "chair": (200, 200), "liaison": (403, 403)}

    def codes(name):
        return tuple(reader(lite_app, people[name]).get(f"/votes/{key}").status_code for key in ids)

    assert {name: codes(name) for name in people} == open_to | {"M01": (403, 403), "holder": (403, 403)}
    for key in ids:
        open_vote(factories.actor_of(factories.user()), get_vote(key), closes_at=closes_at)
    assert {name: codes(name) for name in people} == open_to | {"M01": (200, 403), "holder": (403, 200)}
    listed = reader(lite_app, people["M01"]).get("/votes/").text
    assert "Line L3" in listed
    assert "Board matter" not in listed
    with clock.frozen_at(closes_at):
        assert set(map(codes, people)) == {(200, 200)}


@pytest.mark.slow
def test_from_draft_to_decision(lite_app, house):
    story.adopt(house, story.simple(), code="simple")
    department = factories.department()
    staff, delegate, share = (house.staff_user.id, "staff"), door(house, "M01"), f"share_{department.id}"
    client = reader(lite_app, staff)
    form = {
        "title": "Shall we?",
        "text": "We shall.",
        "mover": "Board",
        "profile": "simple",
        "subjects-0-kind": "other",
        "subjects-0-code": "L3",
        "subjects-0-title": "Fairs",
        "subjects-0-own": "100.00",
        f"subjects-0-{share}": "50",
        "subjects-1-kind": "other",
    }
    assert client.get("/votes/new").status_code == 200
    refused = client.post("/votes/new", data=form | {"title": "", "subjects-0-own": "12,5"})
    assert refused.status_code == 422
    assert "Question: fill in this field." in refused.text
    assert "We shall." in refused.text
    refused = client.post("/votes/new", data=form | {"subjects-0-own": "1.0055"})
    assert "1.0055" in refusal(refused)
    assert refused.status_code == 422
    address = client.post("/votes/new", data=form).location
    (subject,) = subjects_of(db.session.scalars(db.select(Motion.id)).one())
    assert (subject.own_minor, list(subject.shares.values())) == (100_00, [50_00])
    assert "Shall we?" in client.get(f"{address}/edit").text
    assert post_seen(client, f"{address}/edit", form | {"title": "Shall we now?"}).status_code == 303
    assert "Open the vote" in client.get(address).text
    assert client.get(f"{address}/opening").status_code == 200
    opening = {"closes_on": "2026-12-04", "closes_at": "", "recusals": "M17 supplier for line L3\nM77"}
    refused = client.post(f"{address}/check", data=opening)
    assert refused.status_code == 422
    assert "M77" in refusal(refused)
    name = db.session.scalar(db.select(Member.name).where(Member.code == "M17"))
    opening["recusals"] = f"{name.upper()}: supplier for line L3"
    check = client.post(f"{address}/check", data=opening).text
    assert "Fri 4 Dec 2026, 24:00" in check
    assert "supplier for line L3" in check
    assert "The member is suspended" in check
    assert db.session.scalars(db.select(Elector)).all() == []
    too_early = opening | ticked_for(address) | {"closes_on": "2026-11-01"}
    assert client.post(f"{address}/open", data=too_early).status_code == 422
    [last_look] = lxml.html.fromstring(check).xpath("//form[@action=$action]", action=f"{address}/open")
    unconfirmed = client.post(last_look.action, data=dict(last_look.form_values()))
    assert unconfirmed.status_code == 422
    assert wrong_fields(unconfirmed) == ["competition"]
    assert client.post(f"{address}/open", data=ticked_for(address) | opening).status_code == 303
    assert "Confirmed by" in client.get(address).text
    vote = db.session.scalars(db.select(Vote)).one()
    assert vote.closes_at.isoformat() == "2026-12-05T06:00:00+00:00"
    assert client.get(f"{address}/edit").status_code == 403
    assert reader(lite_app, delegate).post(f"{address}/ballots", data={"choice": "yes"}).status_code == 303
    follow = client.get(f"/votes/new?follows={address.rsplit('/', 1)[1]}").text
    assert "Shall we now?" in follow


def test_a_standard_is_reviewed_by_the_departments_that_are_ticked(lite_app, house):
    story.adopt(house, story.simple(), code="simple")
    health = factories.department("health", "Health").id
    factories.department("tourism", "Tourism")
    client = reader(lite_app, (house.staff_user.id, "staff"))
    ticked = "//input[@name='subjects-0-reviewers' and @checked]/@value"
    assert lxml.html.fromstring(client.get("/votes/new").text).xpath(ticked) == []
    form = {
        "title": "Shall we?",
        "text": "We shall.",
        "profile": "simple",
        "subjects-0-kind": "standard",
        "subjects-0-code": "CARE-1",
        "subjects-0-title": "Care",
        "subjects-0-reviewers": [str(health)],
        "subjects-1-kind": "other",
        "subjects-1-code": "L1",
        "subjects-1-title": "Office",
        "subjects-1-own": "5",
        "subjects-2-kind": "other",
        "subjects-2-reviewers": [str(health)],
    }
    address = client.post("/votes/new", data=form).location
    key, text = db.session.execute(db.select(Motion.id, Motion.text)).one()
    assert [subject.shares for subject in subjects_of(key)] == [{health: 0}, {}]
    assert "reviewed by health" in text
    # Who reviewed one standard is ticked for the next.
    assert lxml.html.fromstring(client.get("/votes/new").text).xpath(ticked) == [str(health)]
    page = lxml.html.fromstring(client.get(f"{address}/edit").text)
    assert page.xpath(ticked) == [str(health)]
    assert page.xpath("//textarea[@name='text']")[0].text.strip() == "We shall."
    post_seen(client, f"{address}/edit", form | {"subjects-0-reviewers": []})
    assert [subject.shares for subject in subjects_of(key)] == [{}, {}]


def test_withdrawing_asks_for_a_reason(lite_app, house):
    vote = story.open_now(house, the_vote(house))
    address, staff = f"/votes/{vote.id}", (house.staff_user.id, "staff")
    client = reader(lite_app, staff)
    assert client.get(f"{address}/withdraw").status_code == 200
    assert client.post(f"{address}/withdraw", data={"reason": ""}).status_code == 422
    assert client.post(f"{address}/withdraw", data={"reason": "Wrong year"}).status_code == 303
    assert has(client.get(address), "withdrawn")
    assert client.get(f"{address}/withdraw").status_code == 403


def crowd(vote, count):
    """Add electors to the roll until it has ``count``, each with a ballot."""
    now = clock.now()
    like = {"vote_id": vote.id, "kind": ElectorKind.MEMBER, "college": "I", "weight": 1}
    story.thaw()
    factories.add(RollBlock(number=99, category=None, recused=False, casting=False, electors=count, **like))
    for number in range(count):
        elector = factories.add(Elector(code=f"X{number:05}", label=f"Crowd {number}", block=99, **like))
        choice = (Choice.YES, Choice.NO)[number % 2]
        cast = {"vote_id": vote.id, "block": 99, "choice": choice, "cast_at": now, "user_id": -number}
        db.session.add(Ballot(elector_id=elector.id, salt="", receipt="", **cast))
    db.session.flush()


@pytest.mark.slow
@pytest.mark.parametrize("moment", ["open", "closed"])
def test_statements_do_not_grow_with_the_roll(lite_app, house, moment):
    needed = {}
    for size in (10, 100, 1000):
        vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple(), code=f"r{size}")))
        crowd(vote, size)
        needed[size] = vote.id
    closes_at, who = vote.closes_at, door(house, "M01")
    with clock.frozen_at(closes_at if moment == "closed" else clock.now()):
        for page in ("", "/roll"):
            client, counts = reader(lite_app, who), set()
            for key in needed.values():
                assert client.get(f"/votes/{key}{page}").status_code == 200
                counts.add(len(client.statements))
            assert len(counts) == 1


@pytest.mark.slow
def test_statements_do_not_grow_with_the_list(lite_app, house):
    profile = story.adopt(house, story.simple())
    people = {"staff": (house.staff_user.id, "staff"), "M01": door(house, "M01")}
    made, counts = 0, {}
    for size in (10, 100, 1000):
        for number in range(made, size):
            motion = factories.add(Motion(title=f"Motion {number}", text="x", created_at=clock.now()))
            factories.add(
                Vote(
                    motion_id=motion.id,
                    profile_id=profile.id,
                    body_id=profile.body_id,
                    counting="heads",
                    rule=profile.rule,
                    opens_at=clock.now(),
                    closes_at=clock.now() + timedelta(days=1),
                    created_at=clock.now(),
                )
            )
        made = size
        db.session.flush()
        for name, who in people.items():
            client = reader(lite_app, who)
            page = client.get("/votes/")
            assert page.status_code == 200
            counts.setdefault(name, set()).add(len(client.statements))
        profile = db.session.get(RuleProfile, 1)
    assert all(len(found) == 1 and found.pop() <= 8 for found in counts.values())
    older = re.search(r'href="(/votes/\?[^"]*before=[^"]*)"', page.text)
    assert older
    second = reader(lite_app, people["M01"]).get(older[1].replace("&amp;", "&")).text
    assert re.findall(r"Motion (\d+)<", second) == [str(number) for number in range(50, 100)]
