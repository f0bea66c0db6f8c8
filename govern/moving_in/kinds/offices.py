"""The table of who holds and held which seat or office."""

import json
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import date, timedelta

from flask import url_for
from flask_babel import lazy_gettext as _l
from wtforms import StringField
from wtforms.validators import Length

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.moving_in.forms import ImportForm
from govern.moving_in.kinds.office_plan import KEEPS_BOOKS, Office, list_offices, plan_offices
from govern.moving_in.models import TableImport
from govern.moving_in.queries import list_imported
from govern.moving_in.rules.rows import Column, Holds
from govern.moving_in.rules.seating import PlannedBody, PlannedSeat
from govern.moving_in.signals import Cells, Made, Options, TableKind
from govern.paper_decisions.queries import find_entry_of
from govern.people.accounts.actions.earlier_offices import (
    add_without_account,
    enter_office,
    relieve_predecessors,
    remove_offices,
    remove_unused_people,
)
from govern.people.accounts.forms import LONGEST_NAME
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.rules.access import may_invite_holders, may_read_person
from govern.people.accounts.rules.appointments import KIND_OF
from govern.people.bodies.actions.bodies import add_body, change_rules
from govern.people.bodies.actions.seats import add_seat, remove_unused_seats
from govern.people.bodies.forms.bodies import LONGEST
from govern.people.bodies.queries import get_body_by_id, get_seat
from govern.people.bodies.rules import SeatKind
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from govern.tables.headings import key_of
from govern.voting.elections.actions.slates import forget_slate, list_gave_way, seat_slate
from govern.voting.elections.rules.slates import Elected

COLUMNS = (
    Column("name", _("Name"), required=True, longest=LONGEST_NAME),
    Column(
        "office", _("Office held"), required=True, hint=_("For example, President, Member or Auditor."), longest=LONGEST
    ),
    Column(
        "body",
        _("Body"),
        hint=_("Leave empty for the treasurer, auditors and observers."),
        longest=LONGEST,
        expected=True,
    ),
    Column("first_day", _("Start date"), Holds.DAY, required=True),
    Column(
        "last_day",
        _("Last day"),
        Holds.DAY,
        hint=_("Leave this empty to use the governing body's usual term of office."),
    ),
    Column("email", _("Email address"), hint=_("Required for current office holders."), expected=True),
    Column("document", _("Appointment document"), rare=True),
    Column(
        "stays",
        _("Stays until replaced"),
        hint=_("Enter yes if the holder keeps the seat after the end date."),
        rare=True,
    ),
    Column("position", _("Seat number"), rare=True),
    Column(
        "chair",
        _("Chairs the body"),
        hint=_("If you leave this empty, Govern assumes yes for a president or chair."),
        rare=True,
    ),
    Column("votes", _("Seat has a vote"), rare=True),
    Column("member", _("Seat belongs to"), rare=True),
    Column(
        "body_kind",
        _("Kind of body"),
        hint=_("The kind of body can be “board”, “committee”, “panel” or “appeal”."),
        rare=True,
    ),
    Column("term_months", _("Length of a term in months"), rare=True),
    Column(
        "other_office",
        _("Other office"),
        hint=_("An office, such as treasurer, that is filled separately from the election for ordinary seats."),
        rare=True,
    ),
    Column(KEEPS_BOOKS, _("Carries the role of treasurer"), rare=True),
)


class OfficesForm(ImportForm):
    document = StringField(
        _l("Appointment document"),
        [Length(max=300)],
        description=_l("For example: minutes of 20 May 2025."),
    )


def store_offices(actor: Actor, _run: TableImport, items: Sequence[Office], options: Options) -> Made:
    made: dict[str, list[int]] = defaultdict(list)
    added: dict[tuple[str, str], User] = {}
    slate: dict[Elected, str] = {}
    for office in items:
        name = office.row["name"]
        person = (office.email, key_of(name))
        user = office.user or added.get(person) or find_person(office.email, name)
        if user is None:
            user = add_without_account(actor, name=name, email=office.email)
            added[person] = user
            made["people"].append(user.id)
        try:
            if office.body and office.seat and office.seat.id is None:
                office.seat.id = _store_seat(actor, office.body, office.seat)
                made["seats"].append(office.seat.id)
            appointment = _draft(office, options["document"] or "")
            is_running = appointment.valid_to is None or appointment.valid_to >= today_here()
            if options.get("by_decision") and appointment.seat_id and is_running:
                elected = Elected(user.id, appointment.seat_id, appointment.valid_from, office.last, office.stays)
                slate[elected] = appointment.document
                continue
            enter_office(actor, user, appointment)
        except RuleBrokenError as refusal:
            why = _("Row %(row)s, %(name)s: %(why)s", row=office.row.number, name=name, why=str(refusal))
            raise InputError(why) from refusal
        made["running" if appointment.awaits else "past"].append(appointment.id)
    if slate:
        made["running"] += [appointment.id for appointment in seat_slate(actor, slate, invites=False)]
    relieved_ids = [earlier.appointment_id for earlier in list_gave_way(made.get("running", []))]
    changed_ids = [*made.get("past", []), *made.get("running", []), *relieved_ids]
    relieve_predecessors(actor, changed_ids, by_decision=bool(options.get("by_decision")))
    return made


def _draft(office: Office, usual_document: str) -> Appointment:
    appointment = Appointment(
        kind=KIND_OF[office.role],
        role=office.role,
        seat_id=office.seat.id if office.seat else None,
        valid_from=office.row["first_day"],
        document=office.row["document"],
    )
    if office.stays:
        appointment.term_to = office.last
    else:
        appointment.valid_to = office.last
    if appointment.valid_to is None or appointment.valid_to >= today_here():
        appointment.document = appointment.document or usual_document.strip()
    return appointment


def _store_seat(actor: Actor, planned: PlannedBody, seat: PlannedSeat) -> int:
    if planned.id is None:
        planned.id = add_body(actor, name=planned.name, kind=planned.kind).id
    body = get_body_by_id(planned.id)
    if body.term_months != planned.term_months:
        change_rules(actor, body, most_seats=body.most_seats, term_months=planned.term_months, stays=body.stays)
    member = get_member(seat.member_id) if seat.member_id else None
    stored = add_seat(
        actor,
        body,
        position=seat.position,
        label=seat.label,
        member=member,
        votes=seat.facts.votes,
        is_chair=seat.facts.is_chair,
        is_office=seat.facts.kind is SeatKind.OFFICE,
        carries_treasurer=seat.carries_treasurer,
    )
    return stored.id


def undo_offices(actor: Actor, run: TableImport) -> None:
    # Terms that gave way to an election were only staying on, so removing their successors lets them stay again.
    forget_slate(run.ids_of("running"))
    remove_offices(actor, past_ids=run.ids_of("past"), running_ids=run.ids_of("running"))
    remove_unused_seats(actor, run.ids_of("seats"))
    remove_unused_people(run.ids_of("people"))


def index_past_terms() -> dict[int, TableImport]:
    """Return the import of each past term, by its id; not of those that two people recorded as an election."""
    runs: dict[int, TableImport] = {}
    for run in list_imported(OFFICES.key):
        if run.undone_at is None and find_entry_of("election", run.id) is None:
            runs |= dict.fromkeys(run.ids_of("past"), run)
    return runs


def remove_past_term(actor: Actor, appointment_id: int) -> None:
    """Undo one row, which stays possible after the invitations for the other rows have gone out."""
    run = index_past_terms().get(appointment_id)
    if run is None:
        raise RuleBrokenError(_("This import does not exist, or has already been undone."))
    db.session.refresh(run, with_for_update=True)
    remove_offices(actor, past_ids=[appointment_id], running_ids=[])
    # SQLite may give the id to a new appointment, which undoing the rest of the import must not delete.
    made = json.loads(run.made)
    made["past"] = [key for key in made["past"] if key != appointment_id]
    run.made = canonical_text(made)
    run.row_count = len(made["past"]) + len(run.ids_of("running"))


def invitations_address(run: TableImport) -> str | None:
    return url_for("people.uninvited") if run.ids_of("running") else None


def election_address(run: TableImport) -> str | None:
    """Return the record of the election that brought these offices in. It takes two people to undo that."""
    entry = find_entry_of("election", run.id)
    return url_for("paper_votes.show", paper_vote_id=entry.paper_vote_id) if entry else None


def is_any_elected_on_paper(appointment_ids: Collection[int]) -> bool:
    for run in list_imported(OFFICES.key):
        imported = {*run.ids_of("past"), *run.ids_of("running")}
        if not imported.isdisjoint(appointment_ids) and find_entry_of("election", run.id) is not None:
            return True
    return False


def list_office_rows(actor: Actor) -> Iterator[Cells]:
    if not may_read_person(actor):
        return
    today = today_here()
    for term in list_offices():
        last = term.ends
        if term.appointment.ended_at is not None and last == today:
            # Whoever was dismissed today must not come in as being in office until tonight.
            last = today - timedelta(days=1)
        if last is not None and last < term.first:
            continue
        has_address = actor.is_staff and not term.user.email.endswith(".invalid")
        cells: dict[str, str | int | date] = {
            "name": term.user.name,
            "office": term.appointment.role.value,
            "first_day": term.first,
            "last_day": last or "",
            "email": term.user.email if has_address else "",
            "document": term.appointment.document if actor.is_staff else "",
        }
        if term.appointment.seat_id is not None:
            seat = get_seat(term.appointment.seat_id)
            cells |= {
                "office": seat.label,
                "body": seat.body.name,
                "stays": _("Yes") if term.last is None else "",
                "position": seat.position,
                "chair": _("Yes") if seat.is_chair else _("No"),
                "other_office": _("Yes") if seat.kind is SeatKind.OFFICE else _("No"),
                KEEPS_BOOKS: _("Yes") if seat.carries_treasurer else _("No"),
                "votes": _("Yes") if seat.votes else _("No"),
                "member": get_member(seat.member_id).code if seat.member_id else "",
                "body_kind": seat.body.kind.value,
                "term_months": seat.body.term_months or "",
            }
        yield [cells.get(column.key, "") for column in COLUMNS]


OFFICES = TableKind(
    key="offices",
    title=_("Offices and seats"),
    lead=_("Import current and former office holders. Any new governing bodies and their seats will be added too."),
    columns=COLUMNS,
    may_import=may_invite_holders,
    plan=plan_offices,
    store=store_offices,
    undo=undo_offices,
    undo_text=_(
        "The terms of office, and the seats and people imported with them, will be removed. New governing bodies "
        "will be kept."
    ),
    list_rows=list_office_rows,
    list_page="bodies.index",
    form=OfficesForm,
    undo_address=election_address,
    next_address=invitations_address,
)
