"""Add and change bodies."""

from sqlalchemy import exists, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.codes import make_code
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies import queries, signals
from govern.people.bodies.actions.seats import SEAT_PARTS
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.editing import change_and_record
from govern.people.members.rules.periods import last_day
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion, table_named


def add_body(actor: Actor, *, name: str, kind: BodyKind, code: str = "") -> Body:
    """Add an organ of the cluster. Without a ``code`` it gets one from its name; InputError for one that is taken."""
    taken = {body.code for body in queries.list_bodies()}
    code = code.strip().upper() or make_code(name, taken)
    if code in taken:
        raise InputError(_("The code %(code)s is already in use. Choose another one.", code=code))
    body = Body(code=code, name=name.strip(), kind=kind)
    db.session.add(body)
    db.session.flush()
    record(actor, "body.added", "body", body.id, after={"code": body.code, "name": body.name, "kind": kind})
    signals.body_added.send(actor, body)
    return body


def rename_body(actor: Actor, body: Body, *, name: str) -> None:
    old_name = body.name
    change_and_record(actor, "body.changed", body, {"name": name})
    signals.body_renamed.send(body, old_name)


def deletion_of_body(body: Body) -> Deletion:
    uses = []
    if body.kind is BodyKind.ASSEMBLY:
        has_another = exists().where(Body.kind == BodyKind.ASSEMBLY, Body.id != body.id)
        uses.append((_("Members' votes, which cannot be held without an assembly"), ~has_another))
    return Deletion(body, body.name, ("seat", *SEAT_PARTS, "rule_profile"), uses)


def delete_body(actor: Actor, body: Body) -> None:
    rule = table_named("rule_profile").c
    rule_ids = list(db.session.scalars(select(rule.id).where(rule.body_id == body.id)))
    delete_unused(deletion_of_body(body))
    before = {"code": body.code, "name": body.name}
    record(actor, "body.deleted", "body", body.id, before=before, after={"rules": rule_ids})


def change_rules(actor: Actor, body: Body, *, most_seats: int, term_months: int, stays: bool) -> None:
    """Set how many seats one organisation may have, how long a term lasts, and whether its holder then stays on.

    Nobody loses a seat through this change.
    """
    before = {"most_seats": body.most_seats, "term_months": body.term_months, "stays": body.stays}
    old_months = body.term_months
    body.most_seats = most_seats
    body.term_months = term_months
    body.stays = stays
    seat_ids = [seat.id for seat in queries.list_seats(body.id)]
    for appointment, _user in list_seat_holders(seat_ids, today_here()):
        # A holder without a last day stays until somebody follows. The new term only says when that is due.
        # An end of term that somebody has entered stays as it is.
        if appointment.valid_to is None and appointment.term_to in {None, last_day(appointment.valid_from, old_months)}:
            appointment.term_to = last_day(appointment.valid_from, term_months)
    db.session.flush()
    after = {"most_seats": most_seats, "term_months": term_months, "stays": stays}
    record(actor, "body.changed", "body", body.id, before=before, after=after)


def change_calling(actor: Actor, body: Body, *, notice_days: int, demand_percent: int) -> None:
    """Set the days of notice for meetings, and the share of members that can demand an assembly.

    A notice that has gone out is still judged by the days that applied then.
    """
    before = {"notice_days": body.notice_days, "demand_percent": body.demand_percent}
    body.notice_days = notice_days
    body.demand_percent = demand_percent
    db.session.flush()
    after = {"notice_days": notice_days, "demand_percent": demand_percent}
    record(actor, "body.changed", "body", body.id, before=before, after=after)
