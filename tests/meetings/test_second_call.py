"""A second call that is ticked once the meeting is over."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.recording import record_held, record_planned
from govern.meetings.models import Correction
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.seal import facts_of, read_whole
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.votes.models import Decision
from govern.voting.votes.rules.minuted import Shortfall
from tests.support.assembly import ORDINARY
from tests.support.edits import seen
from tests.support.mailbox import Mailbox
from tests.support.meetings import START
from tests.support.moving_in import stored
from tests.support.pages import figures_in, has, text_in
from tests.support.paper_assembly import PaperAssembly

pytestmark = pytest.mark.ci

HALF_PAST = START + timedelta(minutes=30)
UNANNOUNCED = "The notice of this meeting did not announce a second call."
SAID = "The decision was taken at the second call."


@pytest.fixture
def hall(app, at_d):
    return PaperAssembly(app)


def write_up(hall):
    """Three of nine came."""
    hall.two_days_later()
    hall.tick("hana", "owen", "gil")
    hall.close_list()


def test_one_tick_makes_the_decisions_valid_and_every_paper_says_so(hall):
    hall.call()
    write_up(hall)
    hall.write()
    seen = hall.shown_to_confirmer()
    box = Mailbox()

    assert hall.tick_second_call().status_code == 303

    assert (hall.meeting.opened_at, hall.meeting.second_call_at) == (HALF_PAST, HALF_PAST)
    assert figures_in(hall.get("~/minutes/edit"), "opened") == ["14:30", "16:00"]
    assert figures_in(hall.get("~/decisions", hall.chair()), "second-call") == ["14:30"]
    assert hall.confirm(seen).status_code == 422
    hall.confirm()
    [result] = hall.results()
    assert (result.second_call, result.shortfalls) == (True, [])

    hall.work()
    hall.circulate()
    hall.approve()
    minutes = hall.get("~/minutes")
    assert figures_in(minutes, "quorum") == ["14:00", "14:30", "9", "3"]
    assert SAID in text_in(minutes, "main")
    assert SAID in hall.read("/decisions/2026-001")
    with hall.at():
        assert any(SAID in mail.shown for mail in box.take())


def test_a_rule_without_a_second_call_keeps_its_quorum(hall):
    hall.call()
    write_up(hall)
    hall.tick_second_call()
    hall.write(rule=hall.statutes)
    assert hall.shown_to_confirmer() == {}


def test_circulated_minutes_say_which_decision_lacked_its_quorum_and_cannot_take_effect(hall):
    hall.call()
    write_up(hall)
    hall.tick_second_call()
    hall.write()
    hall.write(position=4)
    ordinary, special = (decided.id for decided in list_decided(hall.key))
    box = Mailbox()
    hall.circulate()

    waits = "This decision will not take effect until it is confirmed."
    fails = "The decision was taken without a quorum. As recorded, it cannot be confirmed and will not take effect."
    minutes = hall.get("~/minutes", hall.client("hana"))
    assert text_in(minutes, f"decided-{ordinary}").endswith(waits)
    assert text_in(minutes, f"decided-{special}").endswith(fails)
    assert fails in text_in(hall.get("~", hall.client("hana")), "agreed")
    with hall.at():
        mails = [mail for mail in box.take() if "Decided:" in mail.shown]
    assert mails
    for mail in mails:
        mail.says(waits, fails)


def test_an_item_about_the_statutes_is_written_under_their_rule(hall):
    hall.call()
    write_up(hall)
    hall.tick_second_call()
    hall.write(position=4)
    assert [decided.profile_id for decided in list_decided(hall.key)] == [hall.statutes]
    assert hall.shown_to_confirmer() == {}


def test_a_time_that_is_too_early_is_refused_here_and_as_the_opening(hall):
    hall.call()
    write_up(hall)

    refused = hall.tick_second_call(opened="14:29")
    assert "14:30" in figures_in(refused, "second-call-refused")
    assert (hall.meeting.opened_at, hall.meeting.second_call_at) == (None, None)
    assert hall.tick_second_call(opened="16:00").status_code == 422

    hall.tick_second_call(opened="14:40")
    assert hall.post("~/times", opened="14:29", **seen(hall, "~/times")).status_code == 422
    hall.post("~/times", opened="14:30", **seen(hall, "~/times"))
    assert hall.meeting.second_call_at == HALF_PAST


def test_a_rule_that_is_dated_back_adds_no_second_call_to_a_notice_under_the_bodys_own_rule(hall):
    hall.adopt("ordinary", Terms())
    hall.call()
    write_up(hall)
    page = hall.get("~/minutes/edit")
    assert text_in(page, "second-call-unannounced") == UNANNOUNCED
    assert not has(page, "no-second-call")

    for terms in (ORDINARY, Terms(second_call=SecondCall(after_days=7))):
        hall.house.assembly = hall.meeting.body
        hall.adopt("ordinary", terms)
        db.session.commit()
        assert not has(hall.get("~/minutes/edit"), "second-call-form")
        assert hall.tick_second_call().status_code == 422


def test_a_second_call_that_was_not_announced_cannot_be_opened_in_the_room(hall):
    hall.adopt("ordinary", Terms())
    hall.call()
    hall.adopt("ordinary", ORDINARY)
    hall.at(31)
    hall.post("~/second-call")
    assert hall.meeting.second_call_at is None


def test_a_meeting_that_is_called_as_the_second_says_so_and_needs_that_quorum(hall):
    hall.adopt("ordinary", Terms(second_call=SecondCall(after_days=7)))
    assert 'name="reconvened"' in hall.get("~/call").text
    box = Mailbox()
    with clock.frozen_at(START - timedelta(days=10)):
        call_meeting(hall.house["staff"], hall.meeting, reconvened=True)
        db.session.commit()
        notices = box.take()
    assert notices
    assert all("This meeting is the second call" in mail.shown for mail in notices)

    hall.tick("hana", "owen", "grace")
    assert hall.quorum() == (3, 9, 0)
    hall.count(3, "Put to the vote", yes=2, no=1)
    assert [decision.outcome for decision in stored(Decision)] == ["adopted"]
    hall.circulate()
    assert "The meeting was held on second call." in text_in(hall.get("~/minutes"), "main")
    assert not hall.meeting.second_call_unannounced


def test_a_second_meeting_can_be_ticked_afterwards_until_a_decision_is_confirmed(hall):
    hall.adopt("ordinary", Terms(second_call=SecondCall(after_days=7)))
    hall.call()
    write_up(hall)
    assert hall.quorum() == (3, 9, 5)
    assert has(hall.get("~/minutes/edit"), "second-call-form")
    hall.tick_second_call()
    hall.write()
    assert UNANNOUNCED in text_in(hall.get("~/decisions", hall.chair()), "second-call")
    hall.confirm()

    assert [(result.second_call, result.shortfalls) for result in hall.results()] == [(True, [])]
    assert hall.tick_second_call(second_call="").status_code == 422


@pytest.mark.parametrize(("days_before", "is_refused"), [(6, True), (7, False)])
def test_a_second_meeting_waits_for_the_days_of_the_statutes(hall, days_before, is_refused):
    hall.adopt("ordinary", Terms(second_call=SecondCall(after_days=7)))
    hall.call()
    write_up(hall)
    first = START - timedelta(days=days_before)
    times = {"starts_at": first, "ends_at": first + timedelta(hours=1)}
    with hall.at():
        record_held(hall.house["staff"], hall.meeting.body, title="First call", place="Hall", people=[], **times)
    db.session.commit()
    assert hall.tick_second_call().status_code == (422 if is_refused else 303)
    assert hall.meeting.reconvened is not is_refused


@pytest.mark.parametrize("ticked", [True, False])
def test_it_is_fixed_with_the_first_confirmation(hall, ticked):
    hall.call()
    write_up(hall)
    if ticked:
        hall.tick_second_call()
    hall.write()
    hall.confirm()

    assert hall.tick_second_call(second_call="" if ticked else "y").status_code == 422
    assert hall.results()[0].shortfalls == ([] if ticked else [Shortfall.QUORUM])
    if ticked:
        assert hall.post("~/times", opened="14:45", **seen(hall, "~/times")).status_code == 422


def test_a_meeting_that_was_not_called_in_govern_goes_by_the_rule_and_says_its_first_call(hall):
    hall.two_days_later()
    with hall.at():
        record_planned(hall.house["staff"], hall.meeting)
    write_up(hall)

    assert hall.tick_second_call(first_call="13:45", opened="14:00").status_code == 422
    # The start that she entered is when it opened.
    hall.tick_second_call()
    hall.post("~/times", day="2026-11-29", opened="14:00", **seen(hall, "~/times"))

    day_before = START - timedelta(days=1)
    assert (hall.meeting.starts_at, hall.meeting.second_call_at) == (day_before - timedelta(minutes=30), day_before)
    assert hall.quorum() == (3, 9, 0)


def test_a_list_that_was_kept_in_the_room_gets_a_count_for_each_call(hall):
    hall.call()
    hall.tick("hana", "owen")
    hall.post("~/open")
    hall.at(10)
    hall.tick("gil")
    hall.two_days_later()

    hall.tick_second_call()

    with hall.at():
        counts = [call["quorum"] for call in facts_of(read_whole(hall.meeting))["roll_calls"]]
    assert counts == [[["heads", "", 2, 9, 5]], [["heads", "", 3, 9, 0]]]


def test_a_vote_that_govern_counted_keeps_its_call(hall):
    hall.call()
    hall.tick("hana", "owen")
    hall.at(30)
    hall.post("~/second-call")
    assert hall.tick_second_call(second_call="").status_code == 422
    hall.count(3, "Put to the vote", yes=2, no=0)
    hall.two_days_later()

    assert hall.tick_second_call(second_call="").status_code == 422
    assert hall.meeting.second_call_at is not None


def test_a_tick_in_circulated_minutes_is_listed_as_a_correction(hall):
    hall.call()
    write_up(hall)
    hall.circulate()

    hall.tick_second_call()
    hall.tick_second_call(second_call="")

    ticked, unticked = (each.text for each in stored(Correction))
    assert "14:30" in ticked
    assert unticked == "The meeting was not held on second call."
