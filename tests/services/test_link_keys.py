"""After a restore, keys are given again. A link from the lost time must not open what has its key now."""

from datetime import timedelta
from urllib.parse import urlsplit

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.reply_tokens import reply_token
from govern.people.accounts.actions.people import add_user
from govern.people.members.actions.applications import submit_application
from govern.people.members.routes.applying import status_address
from govern.services.audit.actions import record
from govern.services.audit.rules.gaps import GAP_OBJECT, RENAMED
from govern.services.notifications.actions.preferences import unsubscribe_address
from govern.services.notifications.keys import address_signer
from govern.services.notifications.rules.mail import MailKind
from tests.support import factories as make
from tests.support import meetings as story

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("at_d")]


def an_hour_later():
    return clock.frozen_at(clock.now() + timedelta(hours=1))


def test_a_link_to_a_lost_person_does_not_open_the_next_with_that_key(app):
    make.cluster()
    kept = add_user(SYSTEM, email="kept@example.org", name="Kim Kept").id
    stamped = [urlsplit(unsubscribe_address(key, MailKind.TASKS)).path for key in (kept, kept + 1)]
    of_old_releases = [f"/unsubscribe/{address_signer('unsubscribe').dumps(key)}" for key in (kept, kept + 1)]
    since = clock.now()
    with an_hour_later():
        gap = {"since": since, "until": clock.now(), "old_name": "old", "name": "new"}
        record(SYSTEM, RENAMED, *GAP_OBJECT, after=gap)
        assert add_user(SYSTEM, email="next@example.org", name="Nora Next").id == kept + 1
        db.session.commit()
        for links in (stamped, of_old_releases):
            assert [app.test_client().get(link).status_code for link in links] == [200, 404]


def test_a_link_to_a_lost_meeting_does_not_answer_for_the_next_with_that_key(app):
    house = story.found()
    lost = reply_token(1, house.people["hana"])
    with an_hour_later():
        meeting = story.plan(house)
        call_meeting(house["staff"], meeting)
        tokens = (lost, reply_token(meeting.id, house.people["hana"]))
        assert meeting.id == 1
        assert [app.test_client().get(f"/meetings/replies/{token}").status_code for token in tokens] == [404, 200]


def test_a_link_to_a_lost_application_does_not_open_the_next_with_that_number(app):
    make.cluster()
    category = make.category()
    with app.test_request_context():
        lost = urlsplit(status_address("A-2026-001")).path
    with an_hour_later():
        given = {"contact": "Noor Halabi", "email": "noor@example.org", "street": "Quay 7", "town": "Faro"}
        application = submit_application(SYSTEM, name="Fern Dental", category=category, units=4, answers={}, **given)
        assert application.number == "A-2026-001"
        with app.test_request_context():
            own = urlsplit(status_address(application.number)).path
        assert [app.test_client().get(link).status_code for link in (lost, own)] == [404, 200]
