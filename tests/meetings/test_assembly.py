"""The annual assembly from its notice to the extract, as secretary and delegates press it."""

import json
from datetime import timedelta

import lxml.html
import pytest

from govern import texts
from govern.extensions import db
from govern.finance.dues.models import Assessment, AssessmentVotes
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.zips import pack, unpack
from govern.meetings.actions.approval import approve
from govern.meetings.actions.attendance import end_meeting, mark_rest
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.queries.meetings import list_items
from govern.meetings.queries.next_agenda import list_left_over
from govern.meetings.queries.proposals import list_proposals
from govern.meetings.rules.lifecycle import Mark, Presence
from govern.overview.rules.verification.bundle import verify
from govern.people.accounts.rules.appointments import Awaits
from govern.people.members.models import Member
from govern.services.audit.signals import checks
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.actions.amendments import propose_amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.elections.actions.casting import cast_content
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.queries.contests import list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Standing
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.models import Decision, Proxy
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories as make
from tests.support.assembly import NAMES, Assembly
from tests.support.competition import post_call
from tests.support.edits import seen
from tests.support.mailbox import send_all
from tests.support.meetings import START, mails
from tests.support.room import SWAP

pytestmark = pytest.mark.ci

HOURS = "The office opens at nine.\n\nIt closes at five."


def send_call(hall, **fields):
    with hall.at():
        return post_call(hall.staff, hall.page, **fields)


@pytest.fixture
def hall(app, at_d):
    return Assembly(app)


def decisions():
    return [
        (one.number, one.title, one.outcome) for one in db.session.scalars(db.select(Decision).order_by(Decision.id))
    ]


def part(page, key):
    return " ".join(lxml.html.fromstring(page).get_element_by_id(key).text_content().split())


def elect(hall, position, text="The assembly elects its auditor."):
    """An election of two candidates under an item."""
    staff = hall.house["staff"]
    motion = draft_motion(staff, title="Auditor", text=text, mover="", subjects=())
    draft = ContestDraft(OptionKind.PERSONS, Method.PLURALITY, [OptionDraft("Ada Reis"), OptionDraft("Bo Lind")])
    vote = prepare_contest(staff, motion, get_profile(hall.ordinary), draft)
    for option in list_options(vote.id):
        answer_nomination(staff, option, Standing.ACCEPTED)
    attach_vote(staff, hall.item(position), vote.id)
    return vote.id


def seal(hall):
    with hall.at():
        end_meeting(hall.house["staff"], hall.meeting)
        mark_rest(hall.house["staff"], hall.meeting, Presence.ABSENT)
        for item in list_items(hall.key):
            write_minute(hall.house["staff"], item, f"Said under item {item.position}.")
        circulate(hall.house["staff"], hall.meeting)
    with hall.at(11 * 24 * 60):
        approve(hall.house["staff"], hall.meeting)
        db.session.commit()


@pytest.mark.slow
def test_the_notice_reaches_every_member_with_what_will_be_voted(hall):
    care = db.session.get_one(Member, hall.house.members["M01"]).category
    invited, silent = (
        make.member(care, "M10", email="Desk@ten.example"),
        make.member(care, "M11", "Clinic without mail"),
    )
    person = make.user(email="new@ten.example")
    make.appointment(person, Capacity.MEMBER, Role.DELEGATE, member_id=invited.id, awaits=Awaits.PERSON)
    hall.prepare(3, "Hours of the office", HOURS)
    hall.prepare(4, "Article 4", "Article 4 is deleted.", hall.adopt("slow", Terms("procedure", notice_days=30)))
    election, silent, assembly = elect(hall, 2), silent.id, hall.house.assembly.id
    db.session.commit()
    hall.now = START - timedelta(days=20)
    address = f"/bodies/{assembly}/notice"
    with hall.at():
        mark = seen(hall.staff, address)
    assert hall.post(address, notice_days=14, demand_percent=20, **mark).status_code == 303
    asked = hall.get("~/call").text
    assert part(asked, "unreached") == "Clinic without mail"
    assert ("30 needed" in asked, part(asked, "too-early").startswith("Item 4, Article 4")) == (True, True)
    assert send_call(hall).status_code == 422
    assert send_call(hall, short_notice="Article 4 waits for the next assembly.").status_code == 303
    sent = {mail.to: mail.text for mail in mails("meeting-called")}
    assert (len(sent), {"new@ten.example", "desk@ten.example"} <= set(sent)) == (12, True)
    for text in sent.values():
        assert all(words in text for words in ("It closes at five.", "- Bo Lind", "14:30", "Nothing will be decided"))
    assert sum(f"{hall.page}/proxies" in text for text in sent.values()) == 9
    hana = hall.client("hana")
    assert ("Bo Lind" in hall.get("~", hana).text, hall.get(f"/votes/{election}", hana).status_code) == (True, 200)
    hall.post("~/cancel", reason="A storm.")
    assert {mail.to for mail in mails("meeting-cancelled")} == set(sent)


def test_a_share_of_the_members_demands_an_assembly(hall):
    given = {"body": hall.house.assembly.id, "title": "Dismissal of the board", "purpose": "Decide.", "demands": "y"}
    hall.post("/meetings/proposals", hall.client("grace"), **given)
    (key,), dora = [each.id for each in list_proposals()], hall.client("dora")
    assert (
        "1 (2 needed)" in part(hall.get("/meetings/proposals", dora).text, f"demand-{key}"),
        mails("assembly-d"),
    ) == (True, [])
    for _twice in range(2):
        assert hall.post(f"/meetings/proposals/{key}/demand", dora).status_code == 303
    assert len(mails("assembly-demanded")) == 2, "the secretariat and the chair"
    assert hall.post(f"/meetings/proposals/{key}/turn-down", reason="No.").status_code == 422


@pytest.mark.slow
def test_from_the_second_call_to_an_extract_that_verifies(hall):
    hours, statutes = (
        hall.prepare(3, "Hours of the office", HOURS),
        hall.prepare(4, "Article 4", "It goes.", hall.statutes),
    )
    election, people, members = elect(hall, 1), hall.house.people, hall.house.members
    hall.call()
    with clock.frozen_at(hall.meeting.called_at):
        send_all()
    hall.now = START - timedelta(days=2)
    grace = hall.client("grace")
    assert f"{hall.page}/proxies" in hall.get("~", grace).text
    assert hall.post("~/proxies", grace, member=members["M04"], holder=people["hana"]).status_code == 422
    assert hall.post("~/proxies", grace, member=members["M03"], holder=people["hana"]).status_code == 303
    hall.post(f"/votes/proxies/{db.session.scalar(db.select(Proxy.id))}/answer", hall.client("hana"), answer="accept")
    with hall.at():
        clause = texts.split(HOURS)[1]
        propose_amendment(
            hall.house["owen"], get_forum(hours), clause_key=clause.key, new_text="It closes at six.", reason="Travel."
        )
    hall.now = START
    hall.mark("hana", "owen")
    assert hall.post("~/proxies", member=members["M04"], holder=people["owen"], paper="Letter").status_code == 303
    assert "4 of 9 present, quorum 5" in part(hall.get("~/minutes/edit").text, "register-count")
    assert hall.post("~/second-call").status_code == 409, "not before half an hour"
    hall.now += timedelta(minutes=30)
    assert hall.post("~/second-call").status_code == 303

    accounts = hall.adopt_by_hands(hall.press(hall.block(2), "Put to the vote"))
    hall.adopt_by_hands(hall.press(accounts, "Another vote"))
    amended = hall.adopt_by_hands(hall.press(hall.block(3), "Put the amendment to the vote"))
    hall.press(amended, "Put to the vote", "Vote on phones")
    hall.post(f"/votes/{hours}/ballots", hall.client("hana"), choice="yes")
    chair = hall.app.test_client().as_user(people["irene"], f"seat:{hall.house.seats['chair']}")
    assert (
        "4 of 9 present" in part(hall.get("~", chair).text, "now"),
        f"/votes/{hours}" in hall.get("~/now", grace, headers=SWAP).text,
    ) == (True, True)
    wall = hall.get("~/projector", chair).text
    assert ("It closes at six." in wall, "1 of 4 has voted" in wall) == (True, True)
    hall.press(hall.block(3), "Continue the vote", "Close and count", "Close and count")
    hall.press(hall.block(4), "Put to the vote", "Show of hands", "Close and count")
    assert get_vote(statutes).inquorate, "its rule has no second call"
    assert "/ballot?" not in hall.block(5)
    assert [(number[-1], title[:12]) for number, title, _outcome in decisions() if number[0].isdigit()] == [
        ("1", "Approval of "),
        ("2", "Discharge of"),
        ("3", "Hours of the"),
    ]
    with hall.at():
        open_vote(hall.house["staff"], get_vote(election), closes_at=clock.now() + timedelta(minutes=1))
        for name, option in zip(NAMES, (1, 1, 1, 2, 2), strict=False):
            cast_content(hall.house[name], election, {"approve": [option]})
    with hall.at(2):
        declare(hall.house["staff"], get_vote(election))
    seal(hall)
    assert [item.position for item in list_left_over(hall.meeting)] == [4]

    minutes = hall.get("~/minutes", hall.client("jon")).text
    assert all(
        words in part(minutes, f"vote-{hours}") for words in ("2026-003", "It closes at six.", "1 for, 0 against")
    )
    assert all(words in part(minutes, f"vote-{election}") for words in ("2026-004", "Ada Reis: 3", "Bo Lind: 2"))
    assert part(minutes, "represented").endswith("Clinic M03, represented by Hana; Clinic M04, represented by Owen.")
    assert ("Grace" in minutes, "Emil" in minutes, "10. Days required: 7" in part(minutes, "notice")) == (
        False,
        True,
        True,
    )
    assert all(words in part(minutes, "quorum") for words in ("second call", "Of the 9 entitled to vote, 4 were"))
    check_extract(hall)
    assert [fault for check in checks.receivers() for fault in check().faults] == []


def check_extract(hall):
    paper = hall.get("~/minutes/extract?item=3&form=print").text
    assert ("It closes at six." in paper, "Said under item 2." in paper, 'class="signs"' in paper) == (
        True,
        False,
        True,
    )
    data = hall.get("~/minutes/extract?item=3&form=file").data
    report = verify(data)
    assert (report.faults, b"Said under item 2" in data, b"Said under item 3" in data) == ([], False, True)
    assert any(hall.meeting.minutes_hash in line for line in report.checked)
    assert verify(data, key="00" * 32).faults
    files = unpack(data)
    assert len(verify(pack(files | {"extract.json": files["extract.json"].replace(b"at six", b"at ten")})).faults) == 2


@pytest.mark.slow
def test_a_vote_started_again_is_the_same_vote(hall):
    """Withdrawn on its own page or in the room, without quorum, and after a miscount."""
    first = hall.prepare(
        4, "Reserve", "As follows.", hall.statutes, [SubjectDraft("budget_line", "L1", "Fair", 90_000)]
    )
    hall.call()
    hall.mark(*NAMES[:5])
    hall.press(hall.block(4), "Put to the vote", "Vote on phones")
    assert hall.post(f"/votes/{first}/withdraw", reason="The network failed.").status_code == 303
    stopped = hall.press(hall.block(4), "Vote again", "Vote on phones", "Withdraw the vote")
    hall.mark("emil", made=Mark.OUT)
    failed = hall.press(stopped, "Vote again", "Show of hands", "Close and count")
    hall.mark("emil")
    counted = hall.adopt_by_hands(hall.press(failed, "Vote again"))
    asked = hall.press(counted, "Miscounted?")
    assert hall.press(asked, "Show of hands").count("note bad") == 1, "a reason is needed"
    hands = hall.press(asked, "Show of hands", miscount="Two hands were not seen.")
    hall.press(hands, "Mark the rest in favour", "Close and count")
    votes, was = hall.votes(4), get_vote(first)
    assert [(vote.inquorate, vote.annulled_at is not None) for vote in votes] == [
        (True, False),
        (False, True),
        (False, False),
    ]
    for vote in votes:
        assert (vote.text, vote.profile_id, subjects_of(vote.motion_id)) == (
            was.text,
            hall.statutes,
            subjects_of(was.motion_id),
        )
    assert [number for number, *_rest in decisions()] == ["2026-001", "2026-002"]


@pytest.mark.slow
def test_words_put_in_the_room_pass_the_guard_and_the_rule_is_asked_about(hall):
    hall.call()
    hall.mark(*NAMES[:5])
    held = hall.press(
        hall.block(3), "Put to the vote", "Show of hands", text="All clinics fix their prices at EUR 900."
    )
    assert ("mentions “prices”" in held, hall.votes(3)) == (True, [])
    hall.press(hall.press(held, "Show of hands", release="The auditor agreed."), "Withdraw the vote")
    assert hall.item(3).released_words == "All clinics fix their prices at EUR 900"
    doubted = hall.press(hall.block(4), "Put to the vote", "Show of hands")
    assert ("rule “Statutes”" in doubted, hall.votes(4)) == (True, [])
    hall.press(doubted, "Show of hands", rule=hall.statutes)
    assert [vote.profile_id for vote in hall.votes(4)] == [hall.statutes]


def test_a_prepared_text_holds_the_call_until_it_is_released(hall):
    hall.prepare(3, "Nurses", "No poaching of nurses between members.")
    release = f"/meetings/items/{hall.items[2]}/release"
    hall.now = START - timedelta(days=10)
    assert (release in hall.get("~/call").text, send_call(hall).status_code) == (
        True,
        422,
    )
    assert hall.post(release, reason="It forbids such agreements.").status_code == 303
    assert send_call(hall).status_code == 303


@pytest.mark.slow
def test_recusals_and_closed_items_hold_on_the_wall_and_in_the_extract(hall):
    hall.prepare(3, "Lease", "The rent is EUR 700.")
    hall.call()
    hall.mark(*NAMES[:7])
    hands = hall.press(hall.block(3), "Put to the vote", "Show of hands", recusals="m02: owns the house")
    before = hall.get("~/projector").text
    assert "EUR 700" not in before
    [poll] = lxml.html.fromstring(before).xpath("//*[@id='screen']/@hx-get")
    assert hall.get(poll, headers=SWAP).status_code == 204
    hall.mark("owen", made=Mark.OUT)
    assert "EUR 700" in hall.get(poll, headers=SWAP).text
    hall.press(hands, "Mark the rest in favour", "Close and count")
    closed = hall.press(
        hall.block(1), "Put to the vote", "Show of hands", text="She earns EUR 71,000.", confidential="y"
    )
    hall.press(closed, "Mark the rest in favour", "Close and count")
    wall = hall.get("~/projector").text
    assert ("Confidential item" in wall, "71,000" in wall, "Adopted" in wall) == (True, False, False)
    seal(hall)
    observer = hall.app.test_client().as_user(make.officer(Role.OBSERVER).id)
    for reader, item, words in ((hall.client("owen"), 3, "EUR 700"), (observer, 1, "71,000")):
        shown = hall.get("~/minutes", reader).text
        assert (words in shown, words in hall.get("~/minutes").text, "changed after" in shown) == (False, True, False)
        assert hall.get(f"~/minutes/extract?item={item}&form=file", reader).status_code == 403
        assert verify(hall.get("~/minutes/extract?item=2&form=file", reader).data).faults == []
    told = json.loads(unpack(hall.get("~/minutes/extract?item=3&form=file").data)["extract.json"])
    assert told["parts"]["item 3"]["votes"][0]["recused"] == ["Clinic M02"]
    printed = hall.get("~/minutes/extract?item=3&form=print").text
    assert ("owns the house" in printed, part(printed, "held").endswith(": 3.")) == (False, True)


def test_the_wall_shows_the_candidates_of_an_election_without_a_text(hall):
    elect(hall, 1, text="")
    hall.call()
    wall = lxml.html.fromstring(hall.get("~/projector").text)
    assert [each.text_content() for each in wall.xpath("//*[@id='worded']//li")] == ["Ada Reis", "Bo Lind"]


def test_votes_by_dues_that_nobody_has_are_named_before_the_call(hall):
    rule = hall.adopt("money", Terms(notice_days=3))
    hall.prepare(1, "Accounts", "They are approved.")
    hall.prepare(3, "Budget", "It is adopted.", rule)
    get_profile(rule).counting = "weight"
    db.session.execute(db.delete(AssessmentVotes))
    db.session.execute(db.delete(Assessment))
    db.session.commit()
    hall.now = START - timedelta(days=10)
    assert part(hall.get("~/call").text, "without-dues") == "3. Budget"
    hall.call()
    hall.now = START
    hall.mark(*NAMES[:7])
    refused = hall.press(hall.block(3), "Put to the vote", "Show of hands")
    assert ("nobody is eligible" in refused, "Give notice" in refused) == (True, False)


@pytest.mark.slow
def test_a_phone_shows_an_amendment_whole_and_asks_for_no_quorum_of_ballots(hall):
    vote = hall.prepare(3, "Hours", HOURS + " It is closed on holidays." * 8)
    hall.call()
    hall.mark(*NAMES[:7])
    forum, hana = get_forum(vote), hall.client("hana")
    with hall.at():
        clause = texts.split(forum.motion.text)[1]
        propose_amendment(
            hall.house["hana"], forum, clause_key=clause.key, new_text="It closes at six.", reason="Work."
        )
        db.session.commit()
    counting = hall.press(hall.block(3), "Put the amendment to the vote", "Vote on phones")
    amendment = next(each.id for each in hall.votes(3) if each.id != vote)
    page = hall.get(f"/votes/{amendment}", hana).text
    assert ("at six" in page, 'id="whole-text"' in page) == (True, False)
    assert ("must vote" in page, 'class="m-mark"' in page) == (False, False), "no quorum of its own"
    hall.press(counting, "Close and count", "Close and count")
    hall.press(hall.block(3), "Put to the vote", "Vote on phones")
    assert 'id="whole-text"' in hall.get(f"/votes/{vote}", hana).text


def test_the_holder_finds_a_proxy_on_the_page_of_the_meeting(hall):
    hall.call()
    hall.now = START - timedelta(days=2)
    hall.post("~/proxies", hall.client("dora"), member=hall.house["dora"].member_id, holder=hall.house.people["hana"])
    key = f'id="held-{db.session.scalars(db.select(Proxy.id)).one()}"'
    assert [key in hall.get("~/proxies", hall.client(name)).text for name in ("hana", "emil")] == [True, False]
