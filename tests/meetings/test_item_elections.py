"""An election under an agenda item: preparing it, whom it would leave out, and what is said of a tie."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.opening import book_open_items
from govern.finance.dues.rules.opening import OpenItem
from govern.kernel import clock
from govern.meetings.queries import seal as sealing
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.lifecycle import Answer, Mode
from govern.meetings.rules.seal import describe_extract, extract_of
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.appointments import Awaits
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.queries.contests import get_contest, list_options
from govern.voting.elections.rules.contests import Standing
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import get_vote_detail
from govern.voting.votes.rules.ties import describe_ties
from tests.support.assembly import NAMES, Assembly
from tests.support.decided import rule_draft
from tests.support.mailbox import Mailbox
from tests.support.meetings import START, found, plan
from tests.support.moving_in import stored
from tests.support.pages import has, leads_to, text_in
from tests.support.reminders import remind_debtors
from tests.support.seats import press
from tests.support.votes import simple

pytestmark = pytest.mark.ci

CANDIDATES = {"options-0-label": "Ada", "options-1-label": "Bo", "options-2-label": "Cy"}
[BY_LOT] = describe_ties({"outcome": "elected", "count": {"steps": [". By the tie order "], "ties": []}})


@pytest.fixture
def hall(app, at_d):
    return Assembly(app)


def prepare(hall, position=3, **typed):
    page = hall.staff.get(f"/meetings/items/{hall.items[position - 1]}/election")
    return press(hall.staff, page, "contest-form", **CANDIDATES | typed)


def test_one_form_prepares_an_election_under_its_item(hall):
    hall.adopt("election", Terms("election", method="approval", seats=2))
    assert leads_to(hall.staff.get(hall.page), f"/meetings/items/{hall.items[2]}/election")
    assert prepare(hall).location == f"{hall.page}#item-{hall.items[2]}"
    [vote] = hall.votes(3)
    detail = get_vote_detail(vote.id)
    assert (detail.motion.title, detail.profile.code) == ("Opening hours", "election")
    assert (get_contest(vote.id).contest.seats, get_contest(vote.id).contest.most) == (2, 2)


def test_an_item_that_can_decide_nothing_refuses_it_and_keeps_what_was_typed(hall):
    answer = prepare(hall, 5, profile="ordinary")
    assert (answer.status_code, 'value="Ada"' in answer.text, stored(Vote)) == (422, True, [])


@pytest.mark.parametrize(
    ("typed", "most", "most_for_three"), [({}, 2, 3), ({"marks_as_seats": []}, None, None), ({"most": "1"}, 1, 1)]
)
def test_approval_has_as_many_marks_as_seats_unless_she_says_otherwise(hall, typed, most, most_for_three):
    prepare(hall, profile="ordinary", seats="2", **typed)
    vote_id = hall.votes(3)[0].id
    assert get_contest(vote_id).contest.most == most
    assert press(hall.staff, hall.staff.get(f"/votes/{vote_id}/options"), "contest-form", seats="3").location
    assert get_contest(vote_id).contest.most == most_for_three


def test_a_secret_election_in_a_hybrid_meeting_says_whom_it_would_leave_out(hall):
    hall.adopt("election", Terms("election", secrecy="secret"))
    hall.meeting.mode = Mode.HYBRID
    db.session.scalar(select(Appointment).filter_by(user_id=hall.house.people["jon"])).awaits = Awaits.PERSON
    prepare(hall)
    notice = f"unable-to-vote-{hall.votes(3)[0].id}"
    assert has(hall.staff.get(f"{hall.page}/call"), "unable-to-vote")
    said = text_in(hall.staff.get(hall.page), notice)
    assert ("Clinic M09" in said, "Clinic M08" in said) == (True, False)
    hall.call()
    next(line for line in list_attendance(hall.key) if line.name == "Dora").answer = Answer.ONLINE
    said = text_in(hall.staff.get(hall.page), notice)
    assert ("Clinic M09" in said, "Dora" in said, "Emil" in said) == (True, True, False)
    assert not has(hall.client("emil").get(hall.page), notice)
    hall.meeting.mode = Mode.IN_PERSON
    assert not has(hall.staff.get(hall.page), notice)


def test_the_notice_offers_a_suspended_member_no_proxy(hall):
    db.session.get_one(Member, hall.house.members["M04"]).status = MemberStatus.SUSPENDED
    debt = OpenItem(1, hall.house.members["M06"], date(2025, 6, 30), 900_00, "")
    book_open_items(hall.house["staff"], [debt], on=date(2026, 1, 1))
    remind_debtors(date(2026, 2, 1))
    box = Mailbox()
    hall.call()
    with clock.frozen_at(START - timedelta(days=9)):
        offers = {mail.to: "/proxies" in mail.text for mail in box.take("meeting-called")}
    offered = [offers[get_user(hall.house.people[name]).email] for name in ("dora", "emil", "fay")]
    assert offered == [False, True, False]


def hold_tied_election(hall):
    prepare(hall, profile="ordinary", method="plurality")
    vote_id = hall.votes(3)[0].id
    for option in list_options(vote_id):
        answer_nomination(hall.house["staff"], option, Standing.ACCEPTED)
    hall.call()
    hall.mark(*NAMES[:7])
    counting = hall.press(hall.block(3), "Put to the vote", "Show of hands")
    hall.press(counting, "Close with these totals", marks1=3, marks2=3, marks3=1, blank=0)
    return vote_id


def read_extract(hall):
    return "\n".join(describe_extract(extract_of(sealing.parts_of(sealing.read_whole(hall.meeting)), [3])))


@pytest.mark.slow
def test_every_paper_says_how_a_tie_was_broken(hall):
    vote_id = hold_tied_election(hall)
    number = get_vote_detail(vote_id).number
    pages = ["~", "~/minutes/edit", "~/projector", f"/decisions/{number}", f"/decisions/{number}/dossier"]
    for address in [*pages, f"/votes/{vote_id}", f"/votes/{vote_id}/certificate"]:
        assert BY_LOT in hall.read(address), address
    box = Mailbox()
    hall.circulate()
    hall.work()
    with hall.at(60):
        assert {mail.kind for mail in box.take() if BY_LOT in mail.text} == {"results", "minutes-circulated"}
    hall.approve()
    assert BY_LOT in hall.read("~/minutes")
    assert BY_LOT in read_extract(hall)


@pytest.mark.slow
def test_minutes_that_were_sealed_without_the_tie_keep_their_words(hall, monkeypatch):
    hold_tied_election(hall)
    hall.circulate()
    assert BY_LOT in hall.read("~/minutes")
    list_particulars = sealing.list_particulars

    def as_released(*given):
        particulars = list_particulars(*given)
        for vote in particulars.values():
            del vote["says_ties"]
        return particulars

    with monkeypatch.context() as patch:
        patch.setattr(sealing, "list_particulars", as_released)
        hall.approve()
    assert BY_LOT not in hall.read("~/minutes")
    assert BY_LOT not in read_extract(hall)
    assert sealing.check_minutes().faults == ()


def test_a_secret_election_of_a_board_names_the_seat_holders_who_have_not_accepted(app, at_d):
    house = found()
    meeting = plan(house)
    meeting.mode = Mode.HYBRID
    rule = replace(rule_draft(house.board, "election", simple()), terms=Terms("election", secrecy="secret"))
    store_version(house["staff"], rule)
    db.session.scalar(select(Appointment).filter_by(seat_id=house.seats["owen_seat"])).awaits = Awaits.PERSON
    address, item_id = f"/meetings/{meeting.id}", list_items(meeting.id)[0].id
    petra = app.test_client().as_user(house.people["petra"])
    press(petra, petra.get(f"/meetings/items/{item_id}/election"), "contest-form", **CANDIDATES)

    said = text_in(petra.get(address), f"unable-to-vote-{stored(Vote)[0].id}")
    assert ("Owen" in said, "Hana" in said) == (True, False)
