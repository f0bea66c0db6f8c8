"""One search over everything that a person may see. Within each kind the newest comes first."""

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

from govern.database import Instant, holds_text, in_year, start_of_day_here
from govern.database.titles import describe_title_correction
from govern.extensions import db
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.numbers import has_number
from govern.finance.ledger.rules.access import may_read_books
from govern.kernel.actor import VOTING_ROLES, Actor
from govern.meetings.models import AgendaItem, Meeting, OldMinutes
from govern.meetings.queries.access import readable_items, readable_meetings, wholly_readable_minutes
from govern.meetings.queries.document import searchable_documents
from govern.meetings.queries.old_minutes import readable_old_minutes
from govern.meetings.rules.document import MINUTES_FILE, SEARCHED_AS
from govern.meetings.rules.old_minutes import OLD_MINUTES
from govern.overview.queries.corrected_titles import hits_with_corrections
from govern.overview.queries.open_objects import open_objects
from govern.overview.rules.access import may_read_register, may_read_shelf_of
from govern.overview.rules.hits import SHORTEST_SEARCH, Search
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import valid_on
from govern.people.accounts.rules.access import may_read_person
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_bodies
from govern.people.members.queries.former_names import list_formerly_named
from govern.people.members.queries.register import member_card
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.search.queries import DOCUMENT
from govern.services.search.rules import words_of
from govern.tasks.queries.tasks import found_tasks
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.access import Barred, barred_by_role, barred_in_all
from govern.voting.votes.queries.decisions import readable_votes
from govern.voting.votes.rules.decisions import NOT_COUNTED


@dataclass(frozen=True, slots=True)
class SearchResult:
    """One object that was found. ``kind`` says which page ``key`` opens."""

    kind: str
    key: str
    title: str
    place: str
    """The body, meeting, owner or category that it belongs to."""
    text: str
    on: date | None
    """Its day or instant. Members and people have none."""
    total: int
    """How many objects of its kind were found in all."""
    title_note: str = ""


def readable_texts(by_role: Mapping[Actor, Barred]) -> list[ColumnElement[bool]]:
    """Return conditions on indexed texts. A person with these roles may find a text that meets one of them."""
    bodies = list_bodies()
    conditions = []
    for role, barred in by_role.items():
        conditions += _readable_in(role, barred, bodies)
    return conditions


def _readable_in(actor: Actor, barred: Barred, bodies: Sequence[Body]) -> list[ColumnElement[bool]]:
    """Return one condition for each kind of indexed text. The actor may find a text that meets one of them."""
    of_readable_vote = DOCUMENT.vote_id.in_(readable_votes(actor))
    item_ids = readable_items(actor, barred)
    in_readable_minutes = DOCUMENT.meeting_id.in_(readable_meetings(actor, minutes=True))

    # A motion can be voted on more than once. Being barred from one of its votes hides its attachments.
    barred_motion_ids = select(Vote.motion_id).where(Vote.id.in_(barred.votes)).correlate(None)
    motion_ids = select(Vote.motion_id).where(
        Vote.id.in_(readable_votes(actor)), Vote.motion_id.not_in(barred_motion_ids)
    )
    body_ids = [body.id for body in bodies if may_read_shelf_of(actor, body.id, body.kind)]
    attachment_ids = select(Attachment.id).where(
        or_(
            and_(Attachment.on_kind == "agenda_item", Attachment.on_id.in_(item_ids)),
            and_(Attachment.on_kind == "motion", Attachment.on_id.in_(motion_ids)),
            and_(Attachment.on_kind == MINUTES_FILE, Attachment.on_id.in_(wholly_readable_minutes(actor, barred))),
            and_(Attachment.on_kind == "body", Attachment.on_id.in_(body_ids)),
            and_(Attachment.on_kind == OLD_MINUTES, Attachment.on_id.in_(readable_old_minutes(actor, bodies))),
        )
    )
    return [
        # "vote" is the title, which a conflict of interest does not hide; "papers" is the text of the motion.
        and_(DOCUMENT.kind == "vote", of_readable_vote),
        and_(DOCUMENT.kind == "papers", of_readable_vote, DOCUMENT.vote_id.not_in(barred.votes)),
        and_(DOCUMENT.kind == "item", DOCUMENT.source_id.in_(item_ids)),
        and_(DOCUMENT.kind == "minute", DOCUMENT.source_id.in_(item_ids), in_readable_minutes),
        and_(DOCUMENT.kind == SEARCHED_AS, DOCUMENT.source_id.in_(searchable_documents(actor, barred))),
        and_(DOCUMENT.kind == "paper", DOCUMENT.source_id.in_(attachment_ids)),
    ]


def search_everything(actor: Actor, search: Search) -> Sequence[SearchResult]:
    """Search the packages below the overview. Those above it answer through ``signals.searches``."""
    if len(search.words) < SHORTEST_SEARCH:
        return []
    by_role = barred_by_role(actor)
    selects = []
    # What was typed may be all punctuation, such as part of a number. The index of texts has no words for that.
    indexed_words = words_of(search.words)
    if indexed_words:
        selects.append(_texts(indexed_words, readable_texts(by_role)))
    selects += [
        _numbers(search.words, barred_in_all(by_role)),
        _members(search.words),
        _meetings(actor, search.words),
    ]
    # What two roles find is listed once, like an object that is found through two of its texts.
    for role, barred in by_role.items():
        if may_read_register(role):
            selects += [_people(role, search.words), _invoices(role, search.words), _tasks(role, search.words, barred)]
    statement = _newest_of_each_kind(union_all(*selects).subquery("found"), search)
    return [_result_of(row) for row in db.session.execute(statement)]


def _result_of(row: Any) -> SearchResult:
    return SearchResult(
        kind=row.kind,
        key=row.key,
        title=row.corrected_title or row.title,
        title_note=describe_title_correction(row.title, row.corrected_on),
        place=row.place or "",
        text=row.body or "",
        on=row.at or row.day,
        total=row.total,
    )


def _newest_of_each_kind(found: Any, search: Search) -> Select[*tuple[Any, ...]]:
    """Select the first hits of each kind, with their total and the text that matched."""
    # An object can be found through several of its texts. Only the best match is kept.
    match_rank = func.row_number().over(partition_by=[found.c.kind, found.c.key], order_by=found.c.worse)
    matches = select(found, match_rank.label("best")).subquery("once")

    at = func.coalesce(matches.c.at, start_of_day_here(matches.c.day))
    newest_first = [nulls_last(at.desc()), matches.c.title, matches.c.key]
    position = func.row_number().over(partition_by=matches.c.kind, order_by=newest_first)
    total = func.count().over(partition_by=matches.c.kind)
    ranked = select(matches, position.label("nth"), total.label("total")).where(matches.c.best == 1)
    if search.kind:
        ranked = ranked.where(matches.c.kind == search.kind)
    if search.year:
        zone = get_cluster().zone
        ranked = ranked.where(or_(in_year(matches.c.at, search.year, zone), in_year(matches.c.day, search.year, zone)))

    # The long texts are joined last, for the few rows that are shown.
    rows = ranked.subquery("ranked")
    return (
        select(rows, DOCUMENT.body)
        .outerjoin(DOCUMENT.id.table, DOCUMENT.id == rows.c.document_id)
        .where(rows.c.nth <= search.most_hits)
        .order_by(rows.c.kind, rows.c.nth)
    )


def _hit(kind: Any, key: Any, title: Any, place: Any, **more: Any) -> Select[*tuple[Any, ...]]:
    """Select the columns that every part of the search's UNION has. PostgreSQL needs the same types in each.

    ``more`` may give the object's instant ``at`` or its ``day``, the indexed ``document`` that matched, and its rank
    ``worse``, of which the lowest is the best. ``corrected`` and ``corrected_on`` are a correction of its title.
    """
    return select(
        cast(kind, String).label("kind"),
        cast(key, String).label("key"),
        cast(title, String).label("title"),
        cast(place, String).label("place"),
        more.get("at", cast(null(), Instant)).label("at"),
        more.get("day", cast(null(), Date)).label("day"),
        cast(more.get("document", null()), Integer).label("document_id"),
        cast(more.get("worse", literal(0)), Float).label("worse"),
        cast(more.get("corrected", null()), String).label("corrected_title"),
        more.get("corrected_on", cast(null(), Date)).label("corrected_on"),
    )


def _texts(words: list[str], readable: Sequence[ColumnElement[bool]]) -> Select[*tuple[Any, ...]]:
    """Select the indexed texts with these words. The text of a vote leads to its decision once there is one."""
    hit = hits_with_corrections(words)
    of_vote = DOCUMENT.kind.in_(["vote", "papers"])
    of_decision = and_(of_vote, Decision.numbered)
    kind = case((of_decision, "decision"), (of_vote, "vote"), else_=DOCUMENT.kind)
    key = case(
        (of_decision, Decision.number),
        (of_vote, cast(DOCUMENT.vote_id, String)),
        else_=cast(DOCUMENT.source_id, String),
    )
    title = case((of_vote, func.coalesce(Decision.title, DOCUMENT.title)), else_=DOCUMENT.title)
    # Not by its closing, which for a vote until 24:00 is an instant of the next day.
    dated_at = func.coalesce(Decision.decided_at, Vote.withdrawn_at, Vote.opens_at)
    at = case((of_vote, dated_at), else_=Meeting.starts_at)
    place = case((of_vote, _body_of_vote()), else_=Meeting.shown_title)
    corrected = case(
        (of_decision, Decision.corrected_title), (of_vote, Motion.corrected_title), else_=AgendaItem.corrected_title
    )
    corrected_on = case(
        (of_decision, Decision.title_corrected_on),
        (of_vote, Motion.title_corrected_on),
        else_=AgendaItem.title_corrected_on,
    )
    day_of_old_minutes = (
        select(OldMinutes.held_on)
        .join(Attachment, and_(Attachment.on_kind == OLD_MINUTES, Attachment.on_id == OldMinutes.id))
        .where(DOCUMENT.kind == "paper", Attachment.id == DOCUMENT.source_id)
        .scalar_subquery()
    )
    return (
        _hit(
            kind,
            key,
            title,
            place,
            at=at,
            day=day_of_old_minutes,
            document=DOCUMENT.id,
            worse=hit.c.worse,
            corrected=corrected,
            corrected_on=corrected_on,
        )
        .select_from(DOCUMENT.id.table)
        .join(hit, hit.c.document_id == DOCUMENT.id)
        .outerjoin(Vote, Vote.id == DOCUMENT.vote_id)
        .outerjoin(Body, Body.id == Vote.body_id)
        .outerjoin(Decision, Decision.vote_id == DOCUMENT.vote_id)
        .outerjoin(Meeting, Meeting.id == DOCUMENT.meeting_id)
        .outerjoin(Motion, Motion.id == Vote.motion_id)
        .outerjoin(AgendaItem, and_(DOCUMENT.kind.in_(["item", "minute"]), AgendaItem.id == DOCUMENT.source_id))
        .where(or_(*readable))
    )


def _body_of_vote() -> ColumnElement[str]:
    """Select the name of the body that voted, with the mark of a decision that Govern only recorded."""
    return case((Vote.recorded, Body.name + f" · {NOT_COUNTED}"), else_=Body.name)


def _numbers(words: str, barred: Barred) -> Select[*tuple[Any, ...]]:
    """Select decisions by their number. Everybody may know that a closed decision exists, but not its title."""
    title = case((Decision.vote_id.in_(barred.closed), str(_("Confidential"))), else_=Decision.title)
    is_open = Decision.vote_id.not_in(barred.closed)
    return (
        _hit(
            literal("decision"),
            Decision.number,
            title,
            _body_of_vote(),
            at=Decision.decided_at,
            corrected=case((is_open, Decision.corrected_title)),
            corrected_on=case((is_open, Decision.title_corrected_on)),
        )
        .join_from(Decision, Vote, Vote.id == Decision.vote_id)
        .join(Body, Body.id == Vote.body_id)
        .where(Decision.numbered, Decision.number.contains(words, autoescape=True))
    )


def _members(words: str) -> Select[*tuple[Any, ...]]:
    card = member_card.c
    was_named = card.id.in_(list_formerly_named(words))
    named = or_(holds_text(words, card.name, card.code), was_named)
    return _hit(literal("member"), card.id, card.name, card.category_name).where(named, card.is_real)


def _people(actor: Actor, words: str) -> Select[*tuple[Any, ...]]:
    """Select people by name or address. Somebody who may not open their pages finds the member they vote for."""
    if may_read_person(actor):
        return _hit(literal("person"), User.id, User.name, "").where(holds_text(words, User.name, User.email))
    card = member_card.c
    return (
        _hit(literal("member"), card.id, card.name, User.name)
        .select_from(Appointment)
        .join(Appointment.user)
        .join(member_card, card.id == Appointment.member_id)
        .where(holds_text(words, User.name), Appointment.role.in_(VOTING_ROLES), valid_on(today_here()))
    )


def _invoices(actor: Actor, words: str) -> Select[*tuple[Any, ...]]:
    card = member_card.c
    statement = (
        _hit(literal("invoice"), Invoice.id, Invoice.number, card.name, day=Invoice.known_date)
        .join_from(Invoice, member_card, card.id == Invoice.member_id)
        .where(has_number(lambda number: holds_text(words, number)))
    )
    if may_read_books(actor):
        return statement
    # Everybody else finds only their own member's invoices. No member has the id 0.
    return statement.where(Invoice.member_id == (actor.pays_for or 0))


def _meetings(actor: Actor, words: str) -> Select[*tuple[Any, ...]]:
    named = holds_text(words, Meeting.title, Meeting.shown_title, Body.name)
    return (
        _hit(
            literal("meeting"),
            Meeting.id,
            Meeting.title,
            Body.name,
            at=Meeting.starts_at,
            corrected=Meeting.corrected_title,
            corrected_on=Meeting.title_corrected_on,
        )
        .join_from(Meeting, Body, Body.id == Meeting.body_id)
        .where(named, Meeting.id.in_(readable_meetings(actor)))
    )


def _tasks(actor: Actor, words: str, barred: Barred) -> Select[*tuple[Any, ...]]:
    task = found_tasks(actor, words, open_objects(actor, barred)).subquery("found_task")
    return _hit(literal("task"), task.c.id, task.c.title, task.c.owner, day=task.c.due_on)
