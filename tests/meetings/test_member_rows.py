"""The attendance list of an assembly: a row for each member, with who came or who holds its proxy."""

import random

import lxml.html
import pytest

from govern.extensions import db
from govern.meetings.actions.conflicts import set_conflicts
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.conflicts import InterestedParty
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.minutes import list_corrections
from govern.meetings.queries.seal import facts_of, read_whole
from govern.people.accounts.queries.people import get_user
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.queries.room import list_voices
from govern.voting.votes.queries.votes import get_any_vote_detail
from govern.voting.votes.rules.minuted import Shortfall
from tests.support.assembly import NAMES
from tests.support.edits import post_seen, seen
from tests.support.facts_page import Facts, upload
from tests.support.mailbox import Mailbox
from tests.support.moving_in import faults_of_check
from tests.support.pages import figures, figures_in, has, is_empty, refusal, text_in, wrong_fields
from tests.support.paper_assembly import PAPER, PaperAssembly
from tests.support.readback import pdf_text

pytestmark = pytest.mark.ci


@pytest.fixture
def hall(app, at_d):
    hall = PaperAssembly(app)
    hall.call()
    return hall


@pytest.fixture
def written_up(hall):
    """Two days later: four came, one of them a colleague, and two of them held a proxy."""
    hall.two_days_later()
    hall.tick("hana", "owen", "gil")
    hall.send_colleague("dora", "Rui Paz")
    hall.give_proxy("emil", "gil")
    hall.give_proxy("ines", "rui paz")
    hall.close_list()
    return hall


def suspend(hall, name):
    db.session.get_one(Member, hall.members[name]).status = MemberStatus.SUSPENDED


def facts(hall):
    with hall.at(0):
        return facts_of(read_whole(hall.meeting))


def test_each_member_has_a_row_and_an_invited_delegate_is_not_retyped(hall):
    page = hall.get("~/minutes/edit")
    rows = lxml.html.fromstring(page.text).xpath("//ul[@id='attendees']/li")
    assert [row.findtext(".//bdi") for row in rows] == [*(f"Clinic M0{n}" for n in range(1, 10)), "Irene"]
    assert "Gil" in text_in(page, f"unlisted-{hall.members['gil']}")
    assert "Clinic M09" in text_in(hall.get("~/people"), "invited")

    hall.tick("gil", "jon")

    added = [(line.name, line.user_id, line.member_id) for line in list_attendance(hall.key)[-2:]]
    assert added == [("Gil", hall.house.people["gil"], hall.members["gil"]), ("Clinic M09", None, hall.members["jon"])]
    assert hall.quorum() == (2, 9, 5)


def test_everybody_else_is_every_row_without_an_entry(hall):
    hall.tick("hana")
    hall.give_proxy("ines", "hana")

    hall.post("~/attendance", rest="present")

    assert hall.quorum() == (9, 9, 5)
    assert "Ines" not in [line.name for line in list_attendance(hall.key)]


def test_proxies_that_are_entered_afterwards_reach_the_sealed_minutes(written_up):
    hall = written_up
    assert hall.quorum() == (6, 9, 5)
    assert hall.write(outcome="adopted", yes=4, no=1, abstain=1).status_code == 303
    assert hall.confirm().status_code == 303
    hall.circulate()
    hall.approve()

    sealed = facts(hall)
    assert [names for _key, *names in sealed["represented"]] == [["Clinic M05", "Gil"], ["Clinic M08", "Rui Paz"]]
    assert sealed["quorum"] == [["heads", "", 6, 9, 5]]
    assert sealed["unlisted"] == ["Clinic M09"]
    # Nobody said that the delegate had sent an apology.
    assert [line.presence for line in list_attendance(hall.key) if line.name == "Dora"] == ["absent"]
    assert hall.results()[0].shortfalls == []
    assert hall.give_proxy("fay", "hana").status_code == 422
    assert hall.quorum() == (6, 9, 5)


@pytest.mark.reads_back("mail:proxy-entered")
def test_the_giver_is_told_even_if_its_delegate_never_accepted(hall):
    box = Mailbox()
    hall.two_days_later()
    hall.tick("hana", "owen")
    hall.give_proxy("emil", "hana")
    hall.give_proxy("ines", "owen")
    hall.give_proxy("ines", "owen")

    for name, member, holder in (("emil", "Clinic M05", "Hana"), ("ines", "Clinic M08", "Owen")):
        with hall.at():
            mail = box.one("proxy-entered", to=get_user(hall.house.people[name]).email)
        mail.says(member, holder, PAPER, "Annual assembly")


def test_only_somebody_who_came_for_another_member_holds_a_proxy_and_only_within_the_limit(written_up):
    hall = written_up
    hall.post("~/attendance", mark=f"{hall.line('irene')} here")
    for holder in ("irene", "grace", "fay"):  # the chair, somebody who stayed away, and the member's own delegate
        assert hall.give_proxy("fay", holder).status_code == 422
    assert wrong_fields(hall.say("fay", "proxy", paper=PAPER)) == ["holder"]
    assert hall.say("fay", "proxy", holder=hall.line("hana"), paper=" ").status_code == 422

    # The rule for statutes allows two, and the ordinary one counts only the first.
    assert hall.give_proxy("fay", "rui paz").status_code == 303
    third = hall.give_proxy("jon", "rui paz")

    assert "Clinic M06" in refusal(third)
    assert PAPER in third.text
    assert hall.quorum() == (6, 9, 5)


def test_no_proxy_is_offered_or_taken_where_no_rule_allows_any(hall):
    for code in ("ordinary", "statutes"):
        hall.adopt(code, Terms())
    hall.tick("hana")
    assert 'value="proxy"' not in hall.get(f"~/attendance/members/{hall.members['emil']}").text
    assert wrong_fields(hall.give_proxy("emil", "hana")) == ["came"]


def test_impossible_figures_name_who_did_not_count(written_up):
    hall = written_up
    suspend(hall, "owen")
    suspend(hall, "emil")

    refused = hall.write(outcome="adopted", yes=5, no=1)

    assert figures(refusal(refused))[:2] == ["6", "4"]
    assert "Owen (Clinic M02)" in refusal(refused)
    assert "Clinic M05" in refusal(refused)
    assert 'value="5"' in refused.text


def test_figures_are_not_lowered_against_the_words_of_their_decision(written_up):
    words = "The accounts are approved with 7 votes in favour."
    assert "7 votes in favour" in refusal(written_up.write(text=words, outcome="adopted", yes=6))
    assert written_up.write(text=words.replace("7", "6"), outcome="adopted", yes=6).status_code == 303


def test_another_answer_replaces_the_last_one(written_up):
    hall = written_up
    assert "Clinic M08" in refusal(hall.say("dora", f"line-{hall.line('dora')}"))
    hall.give_proxy("ines", "hana")
    hall.say("dora", f"line-{hall.line('dora')}")
    assert "Rui Paz" not in [line.name for line in list_attendance(hall.key)]
    assert hall.quorum() == (6, 9, 5)

    hall.say("emil", f"line-{hall.line('emil')}")
    hall.say("emil", "nobody")
    assert hall.quorum() == (5, 9, 5)


def test_a_corrected_name_reaches_the_proxy_that_the_person_holds(written_up):
    hall = written_up
    page = f"/meetings/attendance/{hall.line('rui paz')}"
    hall.post(f"{page}/name", name="Rui Vaz", organisation="Clinic M04", **seen(hall, page))
    assert [holder for *_member, holder in facts(hall)["represented"]] == ["Gil", "Rui Vaz"]


def test_somebody_who_was_typed_in_as_a_guest_is_not_listed_twice(hall):
    hall.two_days_later()
    hall.post("~/attendance/people", name="Rui Paz", organisation="M04 Ltd", presence="present")
    hall.send_colleague("dora", "rui paz")
    assert [line.member_id for line in list_attendance(hall.key) if "Paz" in line.name] == [hall.members["dora"]]


def test_the_confirmer_confirms_the_list_that_she_saw(written_up):
    hall = written_up
    hall.write()
    page = hall.get("~/decisions", hall.chair())
    assert "Rui Paz (Clinic M04)" in text_in(page, "came")
    assert "Clinic M05" in text_in(page, "represented")
    seen = hall.shown_to_confirmer()

    hall.give_proxy("emil", "hana")

    assert hall.confirm(seen).status_code == 422
    assert hall.confirm().status_code == 303


def test_a_correction_rechecks_a_confirmed_decision_and_is_listed_in_circulated_minutes(written_up):
    hall = written_up
    hall.write(outcome="adopted", yes=5, no=1)
    hall.confirm()
    hall.circulate()

    hall.say("emil", "nobody")
    assert hall.results()[0].shortfalls == [Shortfall.ATTENDANCE]
    [correction] = list_corrections(hall.key)
    assert "Gil" in correction.text_before
    assert "Gil" not in correction.text_after
    assert hall.meeting.has_unsent_changes
    assert not lxml.html.fromstring(hall.get("~/minutes/edit").text).xpath("//*[@id='attendees']//button")

    hall.give_proxy("emil", "hana")
    assert hall.results()[0].shortfalls == []


@pytest.mark.parametrize("correct", [lambda hall: hall.tick("gil"), lambda hall: hall.give_proxy("gil", "hana")])
def test_a_decision_without_a_quorum_cannot_be_sealed_beside_a_list_with_one(hall, correct):
    hall.two_days_later()
    hall.tick(*NAMES[:4])
    hall.close_list()
    hall.write()
    hall.confirm()

    correct(hall)

    assert hall.results()[0].shortfalls == [Shortfall.QUORUM, Shortfall.ATTENDANCE]


def test_a_confirmed_voter_cannot_become_another_members_by_renaming(written_up):
    hall = written_up
    hall.write()
    hall.confirm()
    page = f"/meetings/attendance/{hall.line('owen')}"
    renamed = hall.post(f"{page}/name", name="Owen", organisation="Clinic M01", **seen(hall, page))
    assert renamed.status_code == 422


def test_a_later_proxy_counts_from_the_opening_and_leaves_a_counted_vote_alone(hall):
    hall.tick(*NAMES[:5])
    hall.give_proxy("fay", "hana")
    hall.post("~/open")
    hall.count(3, "Put to the vote", yes=4, no=2)
    counted = get_any_vote_detail(hall.votes(3)[0].id).decision.result
    hall.two_days_later()

    hall.give_proxy("gil", "owen")
    hall.give_proxy("ines", "dora")
    hall.say("fay", "nobody")

    assert facts(hall)["roll_calls"][0]["quorum"] == [["heads", "", 7, 9, 5]]
    assert get_any_vote_detail(hall.votes(3)[0].id).decision.result == counted


def test_a_colleague_whose_member_has_a_conflict_of_interest_carries_no_proxy(hall):
    with hall.at():
        set_conflicts(hall.house["staff"], hall.item(3), {InterestedParty(None, hall.members["dora"]): "Supplier"})
    hall.tick("hana", "owen", "grace", "fay", "gil")
    hall.send_colleague("dora", "Rui Paz")
    hall.give_proxy("emil", "rui paz")

    hall.press(hall.block(3), "Put to the vote", "Show of hands")

    with hall.at():
        assert len(list_voices(hall.votes(3)[0])) == 5
    assert hall.write(yes=6).status_code == 422


def test_the_page_beside_a_document_leads_to_the_list_and_the_times(hall):
    hall.two_days_later()
    with hall.at():
        upload(hall.staff, hall.key, "Minutes\n\nIt was decided to rent the room.")
        page = Facts(hall.staff, hall.key)
        to_list = page.press("list").location
        assert has(hall.staff.get(to_list), "continue")
        assert figures_in(page.page(), "times") == ["14:00", "16:00"]
        corrected = post_seen(hall.staff, page.press("times").location, {"opened": "14:00", "ended": "15:45"})
        assert figures_in(hall.staff.get(corrected.location), "times") == ["14:00", "15:45"]


@pytest.mark.reads_back("pdf:meetings/sign_in_sheet.html")
def test_the_sign_in_sheet_has_invited_names_and_does_not_say_why_a_member_has_no_vote(hall):
    hall.tick("hana")
    hall.give_proxy("emil", "hana")
    suspend(hall, "owen")

    page = hall.get("~/attendance/sheet")

    rows = {name: text_in(page, f"member-{member}") for name, member in hall.members.items()}
    assert (rows["gil"], rows["owen"], rows["jon"]) == (
        "Clinic M07 Gil",
        "Clinic M02 no voting rights Owen",
        "Clinic M09",
    )
    assert "Hana" in rows["emil"]
    assert "Clinic M08 Ines" in " ".join(pdf_text(hall.get("~/attendance/sheet.pdf").data).split())


def test_a_meeting_that_was_recorded_by_mistake_takes_its_proxies_with_it(app, at_d):
    hall = PaperAssembly(app)
    hall.two_days_later()
    hall.post("~/held")
    hall.tick("hana")
    assert hall.give_proxy("emil", "hana").status_code == 303

    assert hall.post("~/delete").status_code == 303

    assert is_empty(hall.get("/votes/proxies"))
    with hall.at():
        assert not [fault for fault in faults_of_check() if "proxy" in fault]


def enter_sheet(hall, rng):
    """Enter a random sign-in sheet, and return how many count by it."""
    came = rng.sample(NAMES, rng.randint(2, 6))
    without_vote = rng.choice(NAMES)
    suspend(hall, without_vote)
    holders = []
    for name in came:
        if name == "jon" or rng.random() < 0.3:
            hall.send_colleague(name, f"Colleague of {name}")
            holders.append(f"colleague of {name}")
        else:
            hall.tick(name)
            holders.append(name)
    counted = set(came) - {without_vote}
    carrying = set()
    # The ordinary rule counts one proxy a person, and the list takes two.
    for name, holder in zip([name for name in NAMES if name not in came], rng.sample(holders * 2, 3), strict=False):
        assert hall.give_proxy(name, holder).status_code == 303
        if name != without_vote and holder not in carrying:
            carrying.add(holder)
            counted.add(name)
    hall.close_list()
    return len(counted)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, *[pytest.param(seed, marks=pytest.mark.sweep) for seed in range(2, 12)]])
@pytest.mark.parametrize("when", ["live", "afterwards"])
def test_the_same_sheet_gives_the_same_quorum_and_result_live_and_afterwards(hall, when, seed):
    rng = random.Random(seed)  # noqa: S311 - no secret
    if when == "afterwards":
        hall.two_days_later()
    counted = enter_sheet(hall, rng)
    yes = rng.randint(1, counted)
    no = counted - yes
    on_second_call = counted < 5

    if when == "live":
        hall.at(30)
        if on_second_call:
            hall.post("~/second-call")
        hall.count(3, "Put to the vote", yes=yes, no=no)
    else:
        if on_second_call:
            hall.tick_second_call()
        assert hall.write(outcome="adopted", yes=yes, no=no + 1).status_code == 422
        assert hall.write(outcome="rejected" if yes > no else "adopted", yes=yes, no=no).status_code == 422
        hall.write(outcome="adopted" if yes > no else "rejected", yes=yes, no=no)
        hall.confirm()
        assert hall.results()[0].shortfalls == []

    assert hall.quorum() == (counted, 8, 0 if on_second_call else 5)
    assert get_any_vote_detail(hall.votes(3)[0].id).decision.outcome == ("adopted" if yes > no else "rejected")


def test_whoever_confirms_a_change_of_the_statutes_is_told_that_no_rule_in_govern_changes(written_up):
    hall = written_up
    hall.write(text="The statutes now ask for two thirds.", outcome="adopted", yes=4, no=1, abstain=1)
    [decided] = list_decided(hall.key)
    assert f'id="changes-no-rule-{decided.id}"' in hall.get("~/decisions", hall.chair()).text


def test_a_decision_under_an_earlier_item_brings_the_chair_no_second_email(written_up):
    hall = written_up
    box = Mailbox()
    for position in (3, 2):
        assert hall.write(position, outcome="adopted", yes=4, no=1, abstain=1).status_code == 303
    with hall.at():
        assert len(box.take("decisions-to-confirm")) == 1
