"""The meetings of the story, their minutes and tasks; one of them runs now."""

from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import partial
from pathlib import Path
from typing import NamedTuple

from govern.demo.founding import World
from govern.demo.meetings import GOALS
from govern.demo.people import RECORDS
from govern.demo.record import Record
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.approval import approve
from govern.meetings.actions.attendance import mark_attendee, record_attendance
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.competition import note_statement
from govern.meetings.actions.corrections import ask_correction
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.missed_goals import update_missed_goals_item
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.actions.replies import reply
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.corrections import CORRECTION_DAYS
from govern.meetings.rules.lifecycle import Answer, ItemKind, Mark, Mode, Presence
from govern.services.attachments.actions import Upload, add_papers, replace_paper
from govern.services.attachments.queries import find_place, get_paper
from govern.tasks.actions.reassigning import reassign_task
from govern.tasks.actions.tasks import complete_task, decline_task
from govern.tasks.models import Task
from govern.tasks.rules import Owner, Share
from tests.support.accepted_tasks import mark_accepted

FILES = Path(__file__).parent / "files"


class Paper(NamedTuple):
    """An agenda item with its minutes; ``minutes`` = planned length."""

    title: str
    purpose: str
    kind: ItemKind
    minute: str = ""
    minutes: int = 30

    @property
    def text(self) -> str:
        return "\n\n".join(" ".join(part.split()) for part in self.minute.split("\n\n"))


ACCOUNTS = Paper(
    "Accounts of the last year",
    "The treasurer presents income, spending and reserves; members ask.",
    ItemKind.INFORMATION,
    """Olga Brandão presented the accounts. Income of EUR 149,200 stood against spending of EUR 146,750; EUR 2,450 went
to the reserve.

Asked by Concordia Health Insurance Mutual, she explained that the fair in October was paid from two budget
years. The accounts were noted without further questions.""",
    40,
)
AUDIT = Paper(
    "Report of the internal auditors",
    "Walter Quin and Inês Duarte report on their audit of the accounts.",
    ItemKind.INFORMATION,
    """The auditors compared every bank statement with the ledger and forty vouchers with their decisions. They found
no difference. Two travel vouchers lacked the name of the traveller; both were completed during the audit.

They recommend that vouchers without a name are no longer paid.""",
)
DISCHARGE = Paper(
    "Discharge of the board",
    "The assembly decides whether it discharges the board for the last year.",
    ItemKind.DECISION,
    """Dr. Irene Sol left the chair to Clara Nogueira for this item. On the auditors' motion the assembly discharged
the board by show of hands, without a voice against. The members of the board did not vote.""",
    10,
)
ELECTION = Paper(
    "Election of two board seats of college II",
    "The members of college II elect by approval, with up to two marks each.",
    ItemKind.DECISION,
    """The members of college II voted on their own devices for one hour. Six of seven took part. Elena Marsh had five
marks, Jonas Feld four, Ruta Vale two. Elena Marsh and Jonas Feld are elected for two years and accepted.""",
)
COMMENTS = Paper(
    "Comments received on the Care Standard",
    "Go through the 41 comments of the consultation and answer each.",
    ItemKind.DISCUSSION,
    """The consultation of 60 days brought 41 comments from 14 members and one department. The committee accepted 23,
took over 9 in part, rejected 7 with a reason for each, and deferred 2 to the next version.

The reasons are published with the answers, so that whoever commented can see what became of it.""",
    90,
)
M_09 = Paper(
    "Clause M-09, advertising with outcomes",
    "Decide whether the clause can stay without a licence it rests on.",
    ItemKind.DISCUSSION,
    """The clause names no licence requirement and no gap it would fill. As long as this is so it cannot be put to a
vote. It stays out of version 1.0; the Medical Chamber proposes another wording.""",
)
HAND_OVER = Paper(
    "Hand-over at discharge",
    "Agree on how the discharge summary is tried before the standard takes effect.",
    ItemKind.DISCUSSION,
    """The summary is tried by one recovery place and by the nurses for four weeks. The committee looks at the findings
before the standard takes effect.""",
)
BRIGHT_ARCH = Paper(
    "Admission of Bright Arch Dental Studio",
    "Decide on the application by the published criteria of article 6.",
    ItemKind.DECISION,
    """The seats of Sorriso Dental Centre and BlueGate Medical Travel were recused; their holders left the room before
the papers were opened. The applicant meets every criterion. The two votes against asked for a site visit before
admission.""",
)
OBJECTION = Paper(
    "Objection of the Department of Tourism to line L3",
    "Hear the ground and the remedy, and agree on what is put to the assembly.",
    ItemKind.DISCUSSION,
    """The department objected to line L3 of the budget on the ground of equal access: two members supply what the line
buys. Its remedy is an open call.

The board follows the remedy. A call of 14 days is published on the cluster's page; every member and every
operator licensed in Calandria may answer it. The line goes back to the assembly as an item of its own, on which
both suppliers are recused.""",
    45,
)
BED_NIGHTS = Paper(
    "Bed nights after surgery, first half of the year",
    "Take note of the aggregated figures of the university.",
    ItemKind.INFORMATION,
    """Prof. Ivo Sander presented aggregated figures of eleven members. When the talk turned to the occupancy of single
houses, Jonas Feld objected; the chair closed the discussion at once. Nothing was agreed.""",
)
CORRECTION = "The call is open for 21 days, not 14. That is how the motion to the assembly reads."


class Job(NamedTuple):
    """A task out of an item: owner's code ("" = secretariat), due as days relative to D.

    ``answer`` is what its owner did ``after`` so many days: "" nothing, "accept", "done", or "decline" (then given to
    ``then``).
    """

    item: int
    owner: str
    title: str
    due: int
    answer: str = ""
    after: int = 0
    note: str = ""
    then: str = ""


class Gathering(NamedTuple):
    """A meeting of the story. ``hours`` local; ``called`` relative to D; ``circulated`` and later days after it."""

    body: str
    title: str
    place: str
    day: date
    hours: tuple[int, int]
    called: int
    agenda: tuple[Paper, ...]
    in_the_room: int = 0
    circulated: int | None = None
    approved: bool = False
    jobs: tuple[Job, ...] = ()
    answers: tuple[Answer, ...] = ()


def plan(world: World, record: Record) -> None:
    line = world.timeline
    year = line.day.year
    spring = Gathering(
        "GA",
        f"Ordinary general assembly {line.on(-240).year}",
        "City hall of Port Aurel and online",
        line.working(-240),
        (10, 13),
        -262,
        (ACCOUNTS, AUDIT, DISCHARGE, ELECTION),
        in_the_room=20,
        circulated=4,
        approved=True,
        jobs=(
            Job(2, "M16", "Publish the auditors' report to all members", -225, "done", 12, "Sent to all delegates."),
            Job(1, "", "File the accounts with the registry of associations", -210, "done", 26, "Receipt 2213-A."),
            Job(1, "M11", "Report the number of affiliated physiotherapists with evidence", -60),
        ),
    )
    committee = Gathering(
        "STD",
        "Standards committee: comments on the Care Standard",
        "University of Calandria, room 2.14",
        line.working(-38),
        (9, 12),
        -47,
        (COMMENTS, M_09, HAND_OVER),
        in_the_room=5,
        circulated=2,
        approved=True,
        jobs=(
            Job(1, "M23", "Publish the answers to the 41 comments", -30, "done", 5, "On the page of the standard."),
            Job(2, "M10", "Propose a wording for M-09 that rests on a licence", 14, "accept", 4),
            Job(1, "M06", "Translate the consent form for dental treatment into four languages", 8),
            Job(3, "M12", "Draft the checklist for the hand-over at discharge", -9, "accept", 3),
            Job(
                3,
                "M14",
                "Try the discharge summary with ten guests",
                10,
                "decline",
                3,
                "We have no guests after surgery of class 2 this season.",
                then="M16",
            ),
        ),
    )
    board = Gathering(
        "BOARD",
        "Board meeting",
        "Secretariat, Rua do Cais 4",
        line.working(-11),
        (14, 16),
        -18,
        (BRIGHT_ARCH, OBJECTION, BED_NIGHTS),
        in_the_room=7,
        circulated=(line.on(-4) - line.working(-11)).days,
        jobs=(
            Job(1, "", "Send Bright Arch Dental Studio the letter of admission", -5, "done", 2, "Sent by post."),
            Job(2, "M13", "Draft the open call for line L3", 5, "accept", 1),
            Job(2, "M20", "Offer a room for the jury of the open call", 12),
            Job(1, "M01", "Name a mentor for Bright Arch Dental Studio", 25),
        ),
    )
    winter = Gathering(
        "GA",
        f"Budget and statutes general assembly {line.on(18).year}",
        "City hall of Port Aurel and online",
        line.working(18),
        (10, 13),
        -3,
        (
            Paper(
                "Associate class for start-ups: result of the second call",
                "The vote closes before the meeting; the assembly takes note of its result and of what follows.",
                ItemKind.DECISION,
                minutes=20,
            ),
            Paper(
                "Line L3 after the open call",
                "The board reports on the decision, on the review of the Department of Tourism and on the call.",
                ItemKind.INFORMATION,
                minutes=20,
            ),
            Paper(
                "Report of the conduct panel",
                "Number and kind of cases since the last assembly, without names.",
                ItemKind.INFORMATION,
                minutes=15,
            ),
            Paper(
                f"Plan {year + 1} to {year + 3}",
                "First reading: which goals the members want to carry, before the board drafts the text.",
                ItemKind.DISCUSSION,
                minutes=60,
            ),
        ),
        answers=(*[Answer.YES] * 8, Answer.NO, Answer.ONLINE, Answer.ONLINE),
    )
    for name, gathering in (("spring", spring), ("committee", committee), ("board", board), ("winter", winter)):
        _schedule(Story(world, record, name, gathering))


@dataclass
class Story:
    """One meeting while it is told."""

    world: World
    record: Record
    name: str
    gathering: Gathering
    meeting: Meeting | None = None
    tasks: dict[Job, Task] = field(default_factory=dict)

    @property
    def held(self) -> Meeting:
        if self.meeting is None:
            raise AssertionError("the story calls a meeting before it speaks of it")
        return self.meeting

    @property
    def clerk(self) -> Actor:
        return self.world.staff(RECORDS)


def _schedule(story: Story) -> None:
    line = story.world.timeline
    gathering = story.gathering
    line.add_on(gathering.called, 9, lambda: _call(story))
    if gathering.answers:
        line.add_on(gathering.called + 1, 9, lambda: _reply(story))
    if gathering.circulated is None:
        return
    line.add(line.at(gathering.day, 18), lambda: _minute(story))
    for job in gathering.jobs:
        at = line.at(gathering.day + timedelta(days=job.after), 15)
        if job.answer:
            line.add(at, partial(_answer, story, job))
        if job.then:
            line.add(at + timedelta(days=2), partial(_pass_on, story, job))
    circulated = gathering.day + timedelta(days=gathering.circulated)
    line.add(line.at(circulated, 10), lambda: circulate(story.clerk, story.held))
    if gathering.approved:
        over = circulated + timedelta(days=CORRECTION_DAYS + 1)
        line.add(line.at(over, 10), lambda: approve(story.clerk, story.held))
    else:
        line.add(line.at(circulated + timedelta(days=2), 16), lambda: _ask(story))


def _call(story: Story) -> None:
    line = story.world.timeline
    gathering = story.gathering
    start, end = gathering.hours
    meeting = plan_meeting(
        story.clerk,
        story.world.bodies[gathering.body],
        title=gathering.title,
        starts_at=line.at(gathering.day, start),
        ends_at=line.at(gathering.day, end),
        place=gathering.place,
        mode=Mode.HYBRID,
    )
    for number, paper in enumerate(gathering.agenda, 1):
        add_item(
            story.clerk,
            meeting,
            title=paper.title,
            kind=paper.kind,
            purpose=paper.purpose,
            minutes_planned=paper.minutes,
            vote_id=story.record.votes["associates again"].id if (story.name, number) == ("winter", 1) else None,
        )
    if story.name == "winter":
        _hand_out(story.clerk, *list_items(meeting.id)[1::2])
    update_missed_goals_item(story.clerk)
    call_meeting(story.clerk, meeting)
    story.meeting = meeting


def _hand_out(clerk: Actor, call: AgendaItem, plan: AgendaItem) -> None:
    add_papers(clerk, find_place("agenda_item", call.id), [_file(FILES / "open-call.pdf", "Answers to the open call")])
    first = add_papers(
        clerk, find_place("agenda_item", plan.id), [_file(FILES / "goals-1.pdf", "Goals that members name")]
    )
    replace_paper(clerk, get_paper(first.papers[0].id), _file(GOALS, "Goals, second list"), title="")


def _file(path: Path, sent_as: str) -> Upload:
    return Upload(f"{sent_as}.pdf", path.read_bytes())


def _reply(story: Story) -> None:
    """The first people on the list say whether they come."""
    meeting = story.held
    for line, answer in zip(list_attendance(meeting.id), story.gathering.answers, strict=False):
        if line.user_id is not None:
            reply(Actor(line.user_id, line.name, label=line.organisation), meeting, line.user_id, answer)


def _minute(story: Story) -> None:
    meeting = story.held
    items = list_items(story.held.id)
    if story.name == "spring":
        attach_vote(story.clerk, items[3], story.record.votes["election"].id)
    if story.name == "board":
        attach_vote(story.clerk, items[0], story.record.votes["admission"].id)
    places = enumerate(list_attendance(meeting.id), 1)
    room = story.gathering.in_the_room
    came = {line.id: Presence.PRESENT if place <= room else Presence.ONLINE for place, line in places}
    record_attendance(story.clerk, meeting, came)
    for item, paper in zip(items, story.gathering.agenda, strict=True):
        write_minute(story.clerk, item, paper.text)
    for job in story.gathering.jobs:
        story.tasks[job] = assign_task(
            story.clerk,
            items[job.item - 1],
            title=job.title,
            due_on=story.world.timeline.on(job.due),
            member_id=story.world.members[job.owner].id if job.owner else None,
        )


def _answer(story: Story, job: Job) -> None:
    owner = story.world.delegate(job.owner) if job.owner else story.clerk
    task = story.tasks[job]
    if job.answer == "accept":
        mark_accepted(owner, task)
    elif job.answer == "done":
        complete_task(owner, task, note=job.note)
    else:
        decline_task(owner, task, reason=job.note)


def _pass_on(story: Story, job: Job) -> None:
    heir = story.world.members[job.then].id
    due_on = story.world.timeline.on(job.due)
    reassign_task(story.clerk, story.tasks[job], Share(Owner(heir)), due_on=due_on, note="Agreed by telephone.")


def _ask(story: Story) -> None:
    item = list_items(story.held.id)[1]
    ask_correction(story.world.seat("M13"), story.held, text=CORRECTION, item=item)


BEGAN = timedelta(minutes=20)
LASTS = timedelta(hours=2)
AGENDA = (
    (
        "Comments on the draft for day surgery",
        ItemKind.INFORMATION,
        "Hear what the members have written since the last meeting.",
        "Eleven comments came in, nine of them on discharge before 18:00.",
    ),
    (
        "Test of the discharge checklist",
        ItemKind.DECISION,
        "The committee tests the checklist in two clinics and one recovery hotel until the end of March.",
        "",
    ),
    (
        "Visit to the rehabilitation centre",
        ItemKind.DISCUSSION,
        "Choose what the committee wants to see there.",
        "",
    ),
)
ARRIVED = (Mark.HERE, Mark.HERE, Mark.ONLINE)


def plan_running(world: World) -> None:
    """A committee that began a few minutes ago: some are here, the first item is minuted, the second can be decided."""
    line = world.timeline
    began = clock.now().replace(second=0, microsecond=0) - BEGAN
    called: list[Meeting] = []

    def call() -> None:
        clerk = world.staff(RECORDS)
        meeting = plan_meeting(
            clerk,
            world.bodies["STD"],
            title="Standards committee: test of the checklist",
            starts_at=began,
            ends_at=began + LASTS,
            place="University of Calandria, room 2.14, and online",
            mode=Mode.HYBRID,
        )
        for title, kind, purpose, _told in AGENDA:
            add_item(clerk, meeting, title=title, kind=kind, purpose=purpose, minutes_planned=30)
        call_meeting(clerk, meeting, short_notice="The two clinics can only begin this month.")
        called.append(meeting)

    def begin() -> None:
        clerk = world.staff(RECORDS)
        meeting = called[0]
        note_statement(clerk, meeting, read=True)
        for person, made in zip(list_attendance(meeting.id), ARRIVED, strict=False):
            mark_attendee(clerk, person, made)
        for item, (_title, _kind, _purpose, told) in zip(list_items(meeting.id), AGENDA, strict=True):
            if told:
                write_minute(clerk, item, told)

    line.add_on(-2, 9, call)
    line.add(began + timedelta(minutes=5), begin)
