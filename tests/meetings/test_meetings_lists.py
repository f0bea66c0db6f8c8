"""Lists of meetings, and what they ask of whom."""

from datetime import UTC, date, datetime, timedelta

import pytest
from lxml import html
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.agenda import add_item, remove_item
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.corrections import answer_correction, ask_correction
from govern.meetings.actions.minutes import circulate
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.lists import PAGE_SIZE, MeetingFilter, View, find_next_meeting, list_meetings
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.access import may_read_meeting
from govern.meetings.rules.lifecycle import ItemKind
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import get_cluster
from tests.support import factories as make
from tests.support.meetings import START, found, minute, plan
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci

AFTER = START + timedelta(hours=3)


@pytest.fixture
def house(app, at_d):
    return found()


def test_needs_you_and_the_next_meeting(house, at_d):
    def needs(name):
        items = waiting_for(house[name], "meeting", "minutes", "approval")
        return sorted((item.kind.name, item.headline.partition(": ")[2], item.due_on) for item in items)

    plan(house, title="Not called")
    board, assembly = plan(house), plan(house, body=house.assembly, start=START + timedelta(days=1), title="Assembly")
    far = plan(house, body=house.assembly, start=at_d + timedelta(days=15), title="Far away")
    for meeting in (board, assembly, far):
        call_meeting(house["staff"], meeting)
    assert needs("grace") == [("meeting", "Assembly", None)]
    assert needs("hana_seat") == needs("staff") == [("meeting", "Assembly", None), ("meeting", "Board meeting", None)]
    assert find_next_meeting(house["grace"]).id == assembly.id
    assert find_next_meeting(house["chair"]).id == board.id
    liaison = make.actor_of(make.user(), Capacity.LIAISON, Role.LIAISON, department_id=1)
    assert find_next_meeting(liaison).id == assembly.id
    observer = make.actor_of(make.user(), Capacity.OFFICE, Role.OBSERVER)
    assert waiting_for(observer, "meeting") == []
    assert waiting_for(make.actor_of(make.user()), "meeting") == []
    with clock.frozen_at(AFTER):
        minute(house, board)
        circulate(house["staff"], board)
        until = date(2026, 12, 10)
        assert ("minutes", "Board meeting", until) in needs("owen_seat")
        assert not [row for row in needs("staff") + needs("grace") if row[0] == "minutes"]
        asked = ask_correction(house["chair"], board, text="A word.")
        assert ("minutes", "Board meeting", until) in needs("staff")
        answer_correction(house["staff"], asked, accepted=False, answer="No.")
        assert not [row for row in needs("staff") if row[0] == "minutes"]
    with clock.frozen_at(AFTER + timedelta(days=11)):
        assert not [row for row in needs("owen_seat") if row[0] == "minutes"]
        assert [row[0] for row in needs("staff") if row[0] in {"minutes", "approval"}] == ["approval"]


def test_lists_show_what_may_be_read(house, at_d):
    committee = make.body("STD", "Standards committee", BodyKind.COMMITTEE)
    seat = make.seat(committee, 1, "Standards committee: chair")
    make.seat_holder(seat, "Ivo")
    planned, board = plan(house, title="Planned"), plan(house)
    assembly = plan(house, body=house.assembly, title="Assembly 100%")
    closed = plan(house, body=committee, title="Committee")
    for meeting in (board, assembly, closed):
        call_meeting(house["staff"], meeting)

    def listed(actor, **given):
        found = {meeting.title for meeting, _body in list_meetings(actor, **given)}
        if not given:  # the condition of lists and papers says what the rule of pages says
            assert found == {one.title for one in (planned, board, assembly, closed) if may_read_meeting(actor, one)}
        return found

    everything = {planned.title, board.title, assembly.title, closed.title}
    assert listed(house["staff"]) == everything
    assert listed(house["chair"]) == everything - {closed.title}
    assert listed(house["owen_seat"]) == {board.title, assembly.title}
    assert listed(house["grace"]) == {assembly.title}
    auditor = make.actor_of(make.user(), Capacity.OFFICE, Role.AUDITOR)
    assert listed(auditor) == everything - {planned.title}
    assert listed(make.actor_of(make.user(), Capacity.LIAISON, Role.LIAISON)) == {assembly.title}
    assert listed(make.actor_of(make.user())) == set()
    assert listed(house["staff"], chosen=MeetingFilter(q="standards")) == {closed.title}
    assert listed(house["staff"], chosen=MeetingFilter(q="100%")) == {assembly.title}
    past = MeetingFilter(View.PAST)
    assert listed(house["staff"], chosen=past) == set()
    with clock.frozen_at(START + timedelta(hours=2)):
        assert len(list_meetings(house["staff"], chosen=past)) == 4


def test_past_meetings_are_cut_by_the_year_of_the_cluster(app, house, at_d):
    """The last minute of a year in New York belongs to that year, whatever the server's clock says."""
    get_cluster().zone = "America/New_York"
    meeting = plan(house, title="New Year's Eve", start=datetime(2027, 1, 1, 4, 59, tzinfo=UTC))
    plan(house, title="A year later", start=meeting.starts_at + timedelta(days=366))
    db.session.commit()
    with clock.frozen_at(at_d + timedelta(days=900)):
        client = app.test_client().as_user(house.people["petra"], "staff")
        everything = client.get("/meetings/?view=past").text
        assert everything.index("A year later") < everything.index("New Year&#39;s Eve")
        cut = client.get("/meetings/?view=past&year=2026").text
        assert ("New Year&#39;s Eve" in cut, "A year later" in cut) == (True, False)


def test_every_coming_meeting_is_on_some_page(app, house):
    start = {"body_id": house.board.id, "created_at": clock.now()}
    weeks = [(f"Board in week {week}", START + timedelta(weeks=week)) for week in range(PAGE_SIZE + 1)]
    rows = [start | {"title": title, "starts_at": at, "ends_at": at + timedelta(hours=1)} for title, at in weeks]
    db.session.execute(db.insert(Meeting), rows)
    client = app.test_client().as_user(house.people["petra"], "staff")
    [first] = html.fromstring(client.get("/meetings/").text).xpath('//a[@id="pager-older"]')
    later = client.get(first.get("href")).text
    assert ("Board in week 50" in later, "Board in week 49" in later) == (True, False)


def test_positions_hold_on_both_engines(house):
    meeting = plan(house, agenda=())
    for number in range(12):
        add_item(house["staff"], meeting, title=f"Item {number}", kind=ItemKind.DISCUSSION, purpose="P")
    for item in list(list_items(meeting.id))[::3]:
        remove_item(house["staff"], item)
    positions = db.session.scalars(select(AgendaItem.position).order_by(AgendaItem.position)).all()
    assert positions == list(range(1, 9))
