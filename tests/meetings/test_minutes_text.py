"""Typed words stand in the minutes as sentences, and sealed minutes keep theirs."""

from datetime import timedelta

import pytest

from govern.kernel import clock
from govern.meetings.actions.approval import approve
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.minutes import circulate
from govern.meetings.queries import seal
from tests.support.assembly import NAMES, Assembly
from tests.support.mailbox import send_all
from tests.support.meetings import START, found, minute, plan
from tests.support.pages import text_in

pytestmark = pytest.mark.ci


@pytest.mark.parametrize(
    ("typed", "by_earlier_release", "shown"),
    [("All agreed", False, "All agreed."), ("All agreed.", False, "All agreed."), ("All agreed", True, "All agreed")],
)
def test_the_reason_for_a_shorter_notice_ends_its_sentence(lite_app, at_d, typed, by_earlier_release, shown):
    house = found()
    meeting = plan(house)
    address = f"/meetings/{meeting.id}/minutes"
    with clock.frozen_at(START - timedelta(days=1)):
        call_meeting(house["staff"], meeting, short_notice=typed)
        send_all()
    with clock.frozen_at(START + timedelta(days=1)):
        minute(house, meeting)
        circulate(house["staff"], meeting)
    with clock.frozen_at(START + timedelta(days=20)):
        with pytest.MonkeyPatch.context() as patch:
            if by_earlier_release:
                # Any ending passed for that of a sentence.
                patch.setattr(seal, "SENTENCE_ENDS", ("",))
            approve(house["staff"], meeting)
        page = lite_app.test_client().as_user(house.people["petra"], "").get(address)
    assert text_in(page, "notice").endswith(f": {shown}")
    assert seal.check_minutes().faults == ()


def test_minutes_that_were_sealed_in_the_first_format_give_figures_without_the_words(app, at_d):
    hall = Assembly(app)
    vote_id = hall.prepare(3, "Hours", "We open at eight.")
    hall.call()
    hall.mark(*NAMES[:7])
    hall.count(3, "Put to the vote", yes=5, no=2)
    hall.circulate()
    hall.approve()
    hall.meeting.sealed_facts = None

    said = text_in(hall.get("~/minutes"), f"vote-{vote_id}")
    assert "5 for, 2 against, 0 abstained. Decision 2026-001" in said
    assert "We open at eight." not in said
