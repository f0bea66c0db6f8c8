"""Visitors, commands and the worker use the cluster's time."""

from datetime import UTC, date, datetime, timedelta

import pytest

from govern.cli.checking import run_checks
from govern.cli.health import examine
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.messages import shown
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.reply_tokens import reply_token
from govern.people.installation.handlers import confirm_restore
from govern.people.installation.rules.signs import waiting_sign
from govern.services.jobs.models import StuckWork
from tests.support import factories, meetings
from tests.support.audit import backed_up, write
from tests.support.client import counted_statements
from tests.support.mailbox import Mailbox

pytestmark = pytest.mark.ci

EVENING = datetime(2026, 12, 1, 1, 30, tzinfo=UTC)
"""In Chicago it is still Monday 30 November, 19:30."""


def test_the_reply_page_gives_a_visitor_the_hour_of_the_notice(lite_app, at_d):
    house = meetings.found()
    meeting = meetings.plan(house, start=EVENING)
    call_meeting(house["staff"], meeting)
    page = lite_app.test_client().get(f"/meetings/replies/{reply_token(meeting.id, house.people['hana'])}").text
    assert "Mon 30 Nov 2026" in page
    assert "19:30" in page
    assert "Times shown in Chicago" in page


def test_a_restore_that_a_command_confirms_names_the_clusters_hours(lite_app):
    with clock.frozen_at(EVENING):
        factories.cluster()
        address = factories.delegate(factories.member(factories.category())).email
        write(1)
        restore = backed_up()
    with clock.frozen_at(EVENING + timedelta(minutes=15)):
        restore()
        confirm_restore(SYSTEM)
        facts = Mailbox().one("record-gap", to=address).facts
        [note] = [note for finding in run_checks() for note in finding.notes]
    assert facts["Start of the gap in the records"] == "Mon 30 Nov 2026, 19:30 (Chicago)"
    assert facts["End of the gap in the records"] == "Mon 30 Nov 2026, 19:45 (Chicago)"
    assert "between 2026-11-30 19:30 and 2026-11-30 19:45 America/Chicago" in note


def test_the_doctor_gives_the_clusters_time(lite_app):
    factories.cluster()
    factories.add(
        StuckWork(kind="vote to declare", object_id=7, since=EVENING, last_at=EVENING, tries=2, error="No answer")
    )
    db.session.commit()
    with clock.frozen_at(EVENING):
        said = [sign.text for sign in examine(lite_app.config["GOVERN"])]
    assert "it shows 2026-11-30 19:30:00 America/Chicago" in said
    assert "vote to declare 7 fails since 2026-11-30 19:30 America/Chicago, 2 times: No answer" in said


def test_a_sentence_that_is_stored_or_printed_later_has_the_clusters_time(lite_app):
    factories.cluster()
    assert "Mon 30 Nov 2026, 19:30" in waiting_sign(EVENING, "Busy").text


def test_the_zone_follows_the_founding_and_a_change(lite_app):
    assert shown(EVENING) == "Tue 1 Dec 2026, 01:30"
    cluster = factories.cluster()
    assert shown(EVENING) == "Mon 30 Nov 2026, 19:30"
    cluster.zone = "Asia/Kolkata"
    assert shown(EVENING) == "Tue 1 Dec 2026, 07:00"


def test_writing_a_time_takes_no_write_lock(lite_app):
    factories.cluster()
    db.session.commit()
    assert shown(EVENING) == "Mon 30 Nov 2026, 19:30"
    assert not db.session().in_transaction()


@pytest.mark.parametrize(("value", "statements"), [(date(2026, 11, 30), 0), (12_000, 0), (EVENING, 1)])
def test_only_an_instant_asks_the_database_and_only_once_for_a_page(lite_app, value, statements):
    """So an error page is written while the database is down."""
    factories.cluster()
    db.session.commit()
    with lite_app.test_request_context(), counted_statements() as seen:
        shown([value, value])
    assert len(seen) == statements
