"""Home asks the secretariat for the minutes of a meeting that is over."""

from datetime import timedelta

import pytest

from govern.kernel import clock
from govern.meetings.actions.corrections import ask_correction
from govern.meetings.actions.minutes import circulate
from tests.support.meetings import START, circulated, found, hold, minute, plan
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci


def is_asked(actor, **after_start):
    with clock.frozen_at(START + timedelta(**after_start)):
        return bool(waiting_for(actor, "minutes_to_write"))


def test_minutes_are_asked_for_from_the_end_of_the_meeting_for_sixty_days(app, at_d):
    house = found()
    hold(house)
    assert not is_asked(house["staff"], hours=1)
    assert is_asked(house["staff"], hours=2)
    assert is_asked(house["staff"], days=60)
    assert not is_asked(house["staff"], days=61)
    assert not is_asked(house["chair"], days=1)


def test_none_are_asked_for_once_circulated_or_if_the_meeting_was_never_called(app, at_d):
    house = found()
    plan(house)
    meeting = hold(house)
    with clock.frozen_at(START + timedelta(hours=3)):
        minute(house, meeting)
        circulate(house["staff"], meeting)
    assert not is_asked(house["staff"], days=1)


def test_an_unanswered_correction_is_named(app, at_d):
    house = found()
    with clock.frozen_at(START + timedelta(days=1)):
        ask_correction(house["hana_seat"], circulated(house), text="I was online.")
        [item] = waiting_for(house["staff"], "minutes")
        assert "correction" in str(item.headline)
