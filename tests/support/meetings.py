"""A small cluster that meets: an assembly of three members, a board of a chair and two members' seats."""

from dataclasses import dataclass, field
from datetime import date, time, timedelta

from lxml import html
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.attendance import record_attendance
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.lifecycle import ItemKind, Presence
from govern.people.bodies.rules import BodyKind
from govern.services.notifications.models import Mail
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote
from tests.support import factories as make
from tests.support.worlds import copied

START = clock.at_local(date(2026, 11, 30), time(14), make.ZONE)
AGENDA = (
    ("Room for the secretariat", ItemKind.DECISION, "Choose between two offers."),
    ("Calendar", ItemKind.INFORMATION, "Take note of the dates."),
)


@dataclass
class House:
    """What a test gets: keys of people, and the capacities they wear."""

    people: dict = field(default_factory=dict)
    members: dict = field(default_factory=dict)
    seats: dict = field(default_factory=dict)
    board: object = None
    assembly: object = None
    capacities: dict = field(default_factory=dict)

    def __getitem__(self, name):
        return self.capacities[name]


@copied
def found():
    """petra: staff; irene: chair; hana (M01) and owen (M02): delegates with a seat; grace (M03): delegate alone."""
    make.cluster()
    house = House()
    care = make.category(in_college=make.college())
    house.assembly, house.board = make.body(), make.body("BOARD", "Board", BodyKind.BOARD)
    petra = make.staff()
    house.people["petra"] = petra.id
    house.capacities["staff"] = make.actor_of(petra, Capacity.STAFF, Role.SECRETARIAT, label="Secretariat")
    for code, name in (("M01", "hana"), ("M02", "owen"), ("M03", "grace")):
        member = make.member(care, code, f"Clinic {code}")
        person = make.delegate(member, name.title())
        house.members[code], house.people[name] = member.id, person.id
        house.capacities[name] = make.actor_of(
            person, Capacity.MEMBER, Role.DELEGATE, member_id=member.id, label=member.name
        )
        if code != "M03":
            _seat(house, person, len(house.seats) + 2, f"Board: {member.name}", member_id=member.id)
    irene = make.user("Irene")
    house.people["irene"] = irene.id
    _seat(house, irene, 1, "Board: independent chair", is_chair=True)
    return house


def _seat(house, person, position, label, **given):
    seat = make.seat(house.board, position, label, **given)
    roles = (Role.SEAT, Role.CHAIR) if given.get("is_chair") else (Role.SEAT,)
    for role in roles:
        make.appointment(person, Capacity.SEAT, role, seat_id=seat.id)
    name = "chair" if given.get("is_chair") else f"{person.name.lower()}_seat"
    house.seats[name] = seat.id
    house.capacities[name] = make.actor_of(
        person, Capacity.SEAT, *roles, seat_id=seat.id, body_id=house.board.id, label=label
    )


def plan(house, body=None, start=START, agenda=AGENDA, title="Board meeting"):
    """A planned meeting of two hours with its agenda."""
    meeting = plan_meeting(
        house["staff"],
        body or house.board,
        title=title,
        starts_at=start,
        ends_at=start + timedelta(hours=2),
        place="Rua do Cais 4",
    )
    for item_title, kind, purpose in agenda:
        add_item(house["staff"], meeting, title=item_title, kind=kind, purpose=purpose)
    return meeting


def hold(house, **given):
    """A meeting that was called and has begun: to be used under ``clock.frozen_at(START + ...)``."""
    with clock.frozen_at(given.get("start", START) - timedelta(days=10)):
        meeting = plan(house, **given)
        call_meeting(house["staff"], meeting)
    return meeting


def minute(house, meeting):
    """Everybody present, every item minuted."""
    marks = {line.id: Presence.PRESENT for line in list_attendance(meeting.id)}
    record_attendance(house["staff"], meeting, marks)
    for item in list_items(meeting.id):
        write_minute(house["staff"], item, f"Minutes of {item.title}.")


def circulated(house, **given):
    """A meeting whose minutes went out at the present instant."""
    meeting = hold(house, **given)
    minute(house, meeting)
    circulate(house["staff"], meeting)
    return meeting


def mails(prefix):
    statement = select(Mail.to, Mail.subject, Mail.text).where(Mail.key.startswith(prefix)).order_by(Mail.id)
    return db.session.execute(statement).all()


def vote_on(house, *, recusals=None, opened=True):
    """A vote of the board on an admission, open for an hour."""
    rule = {
        "criteria": [
            {"name": "seats", "count": "heads", "base": "cast", "threshold": "1/2", "comparison": "more_than"}
        ],
        "quorum": [],
    }
    profile = store_version(
        house["staff"],
        ProfileDraft(
            code="admission",
            name="Admission",
            body=house.board,
            rule=rule,
            counting="heads",
            opening_days=0,
            review_days=0,
            source="article 7",
            in_force_from=date(2020, 1, 1),
        ),
    )
    motion = draft_motion(house["staff"], title="Admit X", text="X is admitted.", mover="Board", subjects=[])
    vote = prepare_vote(house["staff"], motion, profile)
    if opened:
        open_vote(house["staff"], vote, closes_at=clock.now() + timedelta(hours=1), recusals=recusals or {})
    return vote


def pressed(client, page, button):
    """Press a link or a button of a page as it stands there, with every field as it is filled in."""
    page = html.fromstring(page)
    if links := [link for link in page.iter("a") if button in link.text_content()]:
        return client.get(links[0].get("href")).text
    form = next(form for form in page.forms if any(button in each.text_content() for each in form.iter("button")))
    fields = {name: value for name, value in form.fields.items() if value is not None}
    if "competition" in form.fields:
        fields["competition"] = "y"  # whoever calls a meeting has to tick it
    answer = client.post(form.action, data=fields)
    assert answer.status_code == 303, button
    return client.get(answer.location).text
