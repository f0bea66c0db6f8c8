"""Minutes that an earlier release took apart: the text that belongs to no item, and the original file."""

from datetime import timedelta

import pytest
from lxml import html

from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.approval import approve
from govern.meetings.actions.decided import close_item
from govern.meetings.actions.minutes import circulate
from govern.meetings.models import Correction
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.minutes import get_minutes
from govern.meetings.queries.seal import is_altered, read_whole
from govern.meetings.routes.documents import get_minutes_copy
from govern.meetings.rules.document import MINUTES_FILE
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from tests.support import factories as make
from tests.support.edits import post_seen
from tests.support.meetings import START, found, hold, minute
from tests.support.moving_in import faults_of_check, mails_after_work, stored

pytestmark = pytest.mark.ci

OTHER_TEXT = "Held on the catamaran."


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(START + timedelta(days=1)):
        yield found()


def test_other_text_and_original_are_only_for_those_who_read_every_item(app, house):
    meeting = hold(house, body=house.assembly)
    key = meeting.id
    close_item(house["staff"], list_items(key)[1], closed=True)
    minute(house, meeting)
    meeting.other_text = OTHER_TEXT
    add_papers(house["staff"], find_place(MINUTES_FILE, key), [Upload("minutes.txt", OTHER_TEXT.encode())])
    observer = make.officer(Role.OBSERVER)
    outsider = make.actor_of(observer, Capacity.OFFICE, Role.OBSERVER)
    clients = [app.test_client().as_user(user_id) for user_id in (observer.id, house.people["grace"])]
    mails_after_work()
    page = app.test_client().as_user(house.people["petra"]).get(f"/meetings/{key}/minutes")
    original = html.fromstring(page.text).xpath("//*[@id='original']//a/@href")[0]
    assert clients[1].get(original).status_code == 403, "still a draft"

    circulate(house["staff"], get_meeting(key))
    with clock.frozen_at(START + timedelta(days=20)):
        approve(house["staff"], get_meeting(key))
    for address in (f"/meetings/{key}/minutes", "/search?q=catamaran", original):
        assert ["Held on the" in client.get(address).text for client in clients] == [False, True]
    copies = [get_minutes_copy(get_minutes(reader, get_meeting(key))) for reader in (outsider, house["grace"])]
    assert ["catamaran" in str(copy.issued.wording.parts) for copy in copies] == [False, True]
    assert faults_of_check() == []
    get_meeting(key).other_text = "Held ashore."
    assert is_altered(read_whole(get_meeting(key)))


def test_a_change_to_the_other_text_is_dated_once_the_minutes_are_circulated(app, house):
    meeting = hold(house)
    key = meeting.id
    minute(house, meeting)
    meeting.other_text = OTHER_TEXT
    petra = app.test_client().as_user(house.people["petra"])
    address = f"/meetings/{key}/minutes/other"

    post_seen(petra, address, {"other_text": "Held ashore."})
    assert get_meeting(key).other_text == "Held ashore."

    circulate(house["staff"], get_meeting(key))
    post_seen(petra, address, {"other_text": "Held aboard."})
    assert get_meeting(key).other_text == "Held aboard.\n\nThis text was corrected on Tue 1 Dec 2026."
    assert [each.text for each in stored(Correction)] == ["The secretariat has corrected the text."]
