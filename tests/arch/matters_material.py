"""Matters that some may not read, as access_table._told names them: conflicts of interest and closed items."""

from datetime import timedelta

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.attendance import record_attendance
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.actions.whole_agenda import carry_over, write_agenda
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.next_agenda import first_items
from govern.meetings.rules.lifecycle import ItemKind, Presence
from govern.people.bodies.actions.bodies import add_body
from govern.people.bodies.actions.seats import add_seat
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.interests.actions import declare as declare_interest
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.audit.models import AuditEntry
from govern.tasks.actions.reminders import remind_of_tasks
from govern.voting.bylaws.queries.profiles import find_profile_for
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support.factories import seat_holder

DAY = timedelta(days=1)


def plant_matters(staff, own_id, seat_id):
    """Pages about what was made. ``own_id``: the member of the delegate; ``seat_id``: a persona's seat in the board."""
    now = clock.now()
    board = db.session.get_one(Body, db.session.get_one(Seat, seat_id).body_id)
    assembly = db.session.scalars(select(Body).where(Body.kind == BodyKind.ASSEMBLY)).one()
    with clock.frozen_at(now - 4 * DAY):
        votes = [_off_the_roll(staff, own_id), _vote(staff, board, "Mosstitle", "Mosstext")]
        votes.append(_vote(staff, board, "A van", "A van is bought."))
        held = [_plan(staff, body, now - 3 * DAY) for body in (board, assembly)]
        items = [
            _item(staff, held[0], "Mosstitle", "Moss", vote_id=votes[1].id, confidential=True),
            _item(staff, held[0], "A van", "Thyme", vote_id=votes[2].id),
            _item(staff, held[1], "Ivytitle", "Ivy", confidential=True),
        ]
        for meeting in held:
            call_meeting(staff, meeting, short_notice="It cannot wait.")
        for vote, recused in zip(votes, ({}, {}, {f"S{seat_id}": "Rushground"}), strict=True):
            open_vote(staff, vote, closes_at=now - 2 * DAY, recusals=recused)
    decisions = [declare(staff, vote) for vote in votes]  # nobody voted: there is no quorum
    for item, word in zip(items, ("Moss", "Thyme", "Ivy"), strict=True):
        write_minute(staff, item, f"{word}minute was said.")
        owner = {} if item.meeting_id == held[1].id else {"body_id": board.id}
        assign_task(staff, item, title=f"{word}task", due_on=now.date(), **owner)
    for meeting in held:
        for item in list_items(meeting.id):
            write_minute(staff, item, item.minute or "Noted.")
        record_attendance(staff, meeting, {line.id: Presence.PRESENT for line in list_attendance(meeting.id)})
        circulate(staff, meeting)
    held.append(_plan_next(staff, board, held[0]))
    remind_of_tasks()
    db.session.commit()
    return [
        *(f"/meetings/{one.id}{page}" for one in held for page in ("", "/minutes", "/minutes.pdf")),
        *(f"/papers/on/agenda_item-{item.id}" for item in (*items, *list_items(held[-1].id)[-2:])),
        f"/meetings/{held[1].id}/calendar.ics",
        f"/meetings/new?after={held[1].id}",
        *(f"/votes/{one.id}{page}" for one in votes for page in ("", "/certificate")),
        *(f"/decisions/{one.number}{page}" for one in decisions for page in ("", "/dossier.pdf", "/certificate.pdf")),
        f"/search?q={decisions[1].number}",
        *(f"/votes/{votes[1].id}/{page}" for page in ("discussion", "recusals", "annulment")),
        _entry("meeting.planned", held[1].id),
        _entry("agenda_item.added", items[2].id),
    ]


def _entry(action, key):
    """Its page in the log; left to the walk, chance would choose which entries are opened."""
    entries = db.session.scalars(select(AuditEntry).where(AuditEntry.action == action))
    return next(f"/audit/{entry.id}" for entry in entries if str(entry.object_id) == str(key))


def _off_the_roll(staff, member_id):
    """A committee in which the member has no seat votes on what it supplies."""
    body = add_body(staff, code="BUY", name="Committee for purchases", kind=BodyKind.COMMITTEE)
    seat_holder(add_seat(staff, body, position=1, label="Purchases: seat"))
    supplies = InterestDraft(InterestKind.SUPPLIER, Counterparty.SUBJECT, name="", code="Q7", since=clock.now().date())
    declare_interest(staff, supplies, member_id=member_id)
    return _vote(staff, body, "Chairs", "Sedgetext", [SubjectDraft("other", "Q7", "Chairs")])


def _vote(staff, body, title, text, subjects=()):
    motion = draft_motion(staff, title=title, text=text, mover="", subjects=subjects)
    return prepare_vote(staff, motion, find_profile_for("ordinary", clock.now().date() + 4 * DAY, body_id=body.id))


def _plan(staff, body, start):
    place = "Hall 3 and https://video.example.org/j/81?pwd=Nettlepass, password Nettlepass" if body.code == "GA" else ""
    return plan_meeting(staff, body, title="Late hour", starts_at=start, ends_at=start + DAY / 24, place=place)


def _item(staff, meeting, title, word, **given):
    item = add_item(staff, meeting, title=title, kind=ItemKind.DECISION, purpose=f"{word}purpose", **given)
    add_papers(staff, find_place("agenda_item", item.id), [Upload(f"{word}paper.txt", b"Two offers")])
    return item


def _plan_next(staff, body, last):
    """As the form proposes it, with nothing changed."""
    meeting = _plan(staff, body, clock.now() + 20 * DAY)
    write_agenda(staff, meeting, first_items(get_meeting(last.id)))
    carry_over(staff, meeting, last)
    call_meeting(staff, meeting)
    return meeting
