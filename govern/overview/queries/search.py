"""One search over everything this person may see: of each kind the newest first."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from flask_babel import gettext as _
from sqlalchemy import (
    ColumnElement,
    Date,
    Float,
    Integer,
    Select,
    String,
    and_,
    case,
    cast,
    func,
    literal,
    null,
    nulls_last,
    or_,
    select,
    union_all,
)

from govern.database import Instant, holds_text, in_year
from govern.extensions import db
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.rules import may_read_books
from govern.kernel.actor import VOTING_ROLES, Actor
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.lists import readable_items, readable_meetings
from govern.meetings.queries.meetings import conflicted_items
from govern.overview.rules import reads_shelf
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import valid_on
from govern.people.accounts.rules import may_read_person
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.queries import list_bodies
from govern.people.members.queries.register import member_card
from govern.reviews.models import Review
from govern.reviews.queries import readable_reviews
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.search.queries import DOCUMENT, hits
from govern.services.search.rules import words_of
from govern.tasks.queries import Sources, found_tasks, readable_tasks
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.access import Barred, barred_for
from govern.voting.votes.queries.decisions import readable_votes

# --- Which objects somebody may open, by kind: what the pages show, for the log and for all that hangs on them.


def open_objects(actor: Actor, barred: Barred | None = None) -> Sources:
    """Kind -> keys of the objects that the actor may open, and of those in which it has a conflict of interest.

    Kinds that are missing here are open to nobody but the secretariat and the auditor.
    """
    barred = barred or barred_for(actor)
    conflicts = sorted(barred.grounds)
    return Sources(
        open={
            "vote": readable_votes(actor).where(Vote.id.not_in(barred.votes)),
            "decision": select(Decision.id).where(Decision.vote_id.not_in(barred.votes)),
            "review": readable_reviews(actor, barred),
            "meeting": readable_meetings(actor),
            "agenda_item": readable_items(actor, barred),
            "body": select(Body.id),
            "seat": select(Seat.id),
        },
        conflicts={
            "vote": select(Vote.id).where(Vote.id.in_(conflicts)),
            "decision": select(Decision.id).where(Decision.vote_id.in_(conflicts)),
            "review": select(Review.id).join(Decision).where(Decision.vote_id.in_(conflicts)),
            "agenda_item": select(AgendaItem.id).where(conflicted_items(barred)),
        },
    )


def open_with_tasks(actor: Actor) -> Mapping[str, Select[int]]:
    """What the actor may open, with the tasks that came from it."""
    found = open_objects(actor)
    return {**found.open, "task": readable_tasks(actor, found)}


# --- One search over everything this person may see: of each kind the newest first.

SHORTEST = 2
EACH, MOST = 10, 200
"""How many hits of each kind are shown, and how many of one kind alone."""


@dataclass(frozen=True, slots=True)
class Search:
    """What is asked for: ``words``, all years or one, every ``kind`` or one."""

    words: str
    year: int | None = None
    kind: str = ""


@dataclass(frozen=True, slots=True)
class Found:
    """One hit: ``kind`` says which page ``key`` opens. ``on``: its day, an instant for some, None for members.

    ``place``: the body, meeting, owner or category it belongs to; ``total``: how many of its kind were found.
    """

    kind: str
    key: str
    title: str
    place: str
    text: str
    on: date | None
    total: int


def readable(actor: Actor, barred: Barred) -> list[ColumnElement[bool]]:
    """Which texts the actor may find: one condition for each kind, one of them must hold."""
    open_to, items = DOCUMENT.vote_id.in_(readable_votes(actor)), readable_items(actor, barred)
    minutes = DOCUMENT.meeting_id.in_(readable_meetings(actor, minutes=True))
    motions = select(Vote.motion_id).where(Vote.id.in_(readable_votes(actor)))
    places: dict[str, Any] = {
        "agenda_item": items,
        "motion": motions.where(
            Vote.motion_id.not_in(select(Vote.motion_id).where(Vote.id.in_(barred.votes)).correlate(None))
        ),
        "body": [body.id for body in list_bodies() if reads_shelf(actor, body.id, body.kind)],
    }
    attached = (and_(Attachment.on_kind == kind, Attachment.on_id.in_(keys)) for kind, keys in places.items())
    papers = select(Attachment.id).where(or_(*attached))
    return [
        and_(DOCUMENT.kind == "vote", open_to),
        and_(DOCUMENT.kind == "papers", open_to, DOCUMENT.vote_id.not_in(barred.votes)),
        and_(DOCUMENT.kind == "item", DOCUMENT.source_id.in_(items)),
        and_(DOCUMENT.kind == "minute", DOCUMENT.source_id.in_(items), minutes),
        and_(DOCUMENT.kind == "paper", DOCUMENT.source_id.in_(papers)),
    ]


def search_everything(actor: Actor, asked: Search) -> Sequence[Found]:
    """Everything that holds the words, of the kinds that lie below this package; empty below two letters."""
    if len(asked.words) < SHORTEST:
        return []
    words, barred = words_of(asked.words), barred_for(actor)
    parts = [
        *([_texts(words, readable(actor, barred))] if words else []),
        _numbers(asked.words, barred),
        _members(asked.words),
        _people(actor, asked.words),
        _invoices(actor, asked.words),
        _meetings(actor, asked.words),
        _tasks(actor, asked.words, barred),
    ]
    rows = db.session.execute(_newest(union_all(*parts).subquery("found"), asked)).all()
    return [_found(row) for row in rows]


def _found(row: Any) -> Found:
    return Found(row.kind, row.key, row.title, row.place or "", row.body or "", row.at or row.day, row.total)


def _newest(found: Any, asked: Search) -> Select[*tuple[Any, ...]]:
    """Each object once, with its best text; of each kind the newest."""
    best = func.row_number().over(partition_by=[found.c.kind, found.c.key], order_by=found.c.worse).label("best")
    once = select(found, best).subquery("once")
    day = func.coalesce(func.date(once.c.at), once.c.day)
    newest = func.row_number().over(
        partition_by=once.c.kind, order_by=[nulls_last(day.desc()), once.c.title, once.c.key]
    )
    total = func.count().over(partition_by=once.c.kind)
    ranked = select(once, newest.label("nth"), total.label("total")).where(once.c.best == 1)
    if asked.kind:
        ranked = ranked.where(once.c.kind == asked.kind)
    if asked.year:
        zone = get_cluster().zone
        ranked = ranked.where(or_(in_year(once.c.at, asked.year, zone), in_year(once.c.day, asked.year, zone)))
    rows = ranked.subquery("ranked")
    return (
        select(rows, DOCUMENT.body)
        .outerjoin(DOCUMENT.id.table, DOCUMENT.id == rows.c.document_id)
        .where(rows.c.nth <= (MOST if asked.kind else EACH))
        .order_by(rows.c.kind, rows.c.nth)
    )


def _hit(kind: Any, key: Any, title: Any, place: Any, **more: Any) -> Select[*tuple[Any, ...]]:
    """A part of the union; ``at`` an instant or ``day``, ``document`` the text that holds the words."""
    return select(
        cast(kind, String).label("kind"),
        cast(key, String).label("key"),
        cast(title, String).label("title"),
        cast(place, String).label("place"),
        more.get("at", cast(null(), Instant)).label("at"),
        more.get("day", cast(null(), Date)).label("day"),
        cast(more.get("document", null()), Integer).label("document_id"),
        cast(more.get("worse", literal(0)), Float).label("worse"),
    )


def _texts(words: list[str], open_to: Sequence[ColumnElement[bool]]) -> Select[*tuple[Any, ...]]:
    """Texts of votes lead to the decision once there is one, the others to their meeting."""
    hit, of_vote = hits(words), DOCUMENT.kind.in_(["vote", "papers"])
    kind = case((and_(of_vote, Decision.id.is_not(None)), "decision"), (of_vote, "vote"), else_=DOCUMENT.kind)
    key = case(
        (and_(of_vote, Decision.id.is_not(None)), Decision.number),
        (of_vote, cast(DOCUMENT.vote_id, String)),
        else_=cast(DOCUMENT.source_id, String),
    )
    title = case((of_vote, func.coalesce(Decision.title, DOCUMENT.title)), else_=DOCUMENT.title)
    at = case((of_vote, func.coalesce(Decision.decided_at, Vote.closes_at)), else_=Meeting.starts_at)
    place = case((of_vote, Body.name), else_=Meeting.title)
    return (
        _hit(kind, key, title, place, at=at, document=DOCUMENT.id, worse=hit.c.worse)
        .select_from(DOCUMENT.id.table)
        .join(hit, hit.c.document_id == DOCUMENT.id)
        .outerjoin(Vote, Vote.id == DOCUMENT.vote_id)
        .outerjoin(Body, Body.id == Vote.body_id)
        .outerjoin(Decision, Decision.vote_id == DOCUMENT.vote_id)
        .outerjoin(Meeting, Meeting.id == DOCUMENT.meeting_id)
        .where(or_(*open_to))
    )


def _numbers(words: str, barred: Barred) -> Select[*tuple[Any, ...]]:
    title = case((Decision.vote_id.in_(barred.closed), str(_("Closed to others"))), else_=Decision.title)
    found = _hit(literal("decision"), Decision.number, title, Body.name, at=Decision.decided_at)
    return (
        found.join_from(Decision, Vote, Vote.id == Decision.vote_id)
        .join(Body, Body.id == Vote.body_id)
        .where(Decision.number.contains(words, autoescape=True))
    )


def _members(words: str) -> Select[*tuple[Any, ...]]:
    card = member_card.c
    named = holds_text(words, card.name, card.code)
    return _hit(literal("member"), card.id, card.name, card.category_name).where(named)


def _people(actor: Actor, words: str) -> Select[*tuple[Any, ...]]:
    """Who may open the pages of people finds them, also by address; the others find for which member somebody acts."""
    if may_read_person(actor):
        return _hit(literal("person"), User.id, User.name, "").where(holds_text(words, User.name, User.email))
    card = member_card.c
    found = _hit(literal("member"), card.id, card.name, User.name).select_from(Appointment).join(Appointment.user)
    found = found.join(member_card, card.id == Appointment.member_id)
    return found.where(holds_text(words, User.name), Appointment.role.in_(VOTING_ROLES), valid_on(today_here()))


def _invoices(actor: Actor, words: str) -> Select[*tuple[Any, ...]]:
    card = member_card.c
    found = _hit(literal("invoice"), Invoice.id, Invoice.number, card.name, day=Invoice.issued_on)
    found = found.join_from(Invoice, member_card, card.id == Invoice.member_id).where(holds_text(words, Invoice.number))
    return found if may_read_books(actor) else found.where(Invoice.member_id == (actor.pays_for or 0))


def _meetings(actor: Actor, words: str) -> Select[*tuple[Any, ...]]:
    named = holds_text(words, Meeting.title, Body.name)
    return (
        _hit(literal("meeting"), Meeting.id, Meeting.title, Body.name, at=Meeting.starts_at)
        .join_from(Meeting, Body, Body.id == Meeting.body_id)
        .where(named, Meeting.id.in_(readable_meetings(actor)))
    )


def _tasks(actor: Actor, words: str, barred: Barred) -> Select[*tuple[Any, ...]]:
    task = found_tasks(actor, words, open_objects(actor, barred)).subquery("found_task")
    return _hit(literal("task"), task.c.id, task.c.title, task.c.owner, day=task.c.due_on)
