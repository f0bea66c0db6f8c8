"""Adding bodies and seats, as the statutes say."""

from datetime import date, timedelta

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.mails import appointed as tell_appointed
from govern.people.accounts.actions.people import Days, appoint
from govern.people.accounts.queries.people import get_user, list_seat_holders
from govern.people.accounts.queries.terms import list_members_of
from govern.people.bodies import queries, rules, signals
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import College, Member
from govern.people.members.queries.register import get_member
from govern.people.members.rules import last_day
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def add_body(actor: Actor, *, code: str, name: str, kind: BodyKind) -> Body:
    """An organ; InputError when the code is taken."""
    code = code.strip().upper()
    if any(body.code == code for body in queries.list_bodies()):
        raise InputError(_("The code %(code)s is taken. Choose another one.", code=code))
    body = Body(code=code, name=name.strip(), kind=kind)
    db.session.add(body)
    db.session.flush()
    record(actor, "body.added", "body", body.id, after={"code": body.code, "name": body.name, "kind": kind})
    signals.body_added.send(actor, body)
    return body


def change_rules(actor: Actor, body: Body, *, most_seats: int, term_months: int, stays: bool) -> None:
    """How many seats one organisation may have and how long a term lasts, as in Body; nobody leaves a seat for it.

    Whoever sits there without a last day stays until somebody follows, and the end of the term is shown.
    """
    before = {"most_seats": body.most_seats, "term_months": body.term_months, "stays": body.stays}
    body.most_seats, body.term_months, body.stays = most_seats, term_months, stays
    for held, _user in list_seat_holders([seat.id for seat in queries.list_seats(body.id)], today_here()):
        if held.valid_to is None:
            held.term_to = last_day(held.valid_from, term_months)
    db.session.flush()
    after = {"most_seats": most_seats, "term_months": term_months, "stays": stays}
    record(actor, "body.changed", "body", body.id, before=before, after=after)


def change_calling(actor: Actor, body: Body, *, notice_days: int, demand_percent: int) -> None:
    """How its meetings are called, as in Body; a notice that has gone out keeps the days that were asked of it."""
    before = {"notice_days": body.notice_days, "demand_percent": body.demand_percent}
    body.notice_days, body.demand_percent = notice_days, demand_percent
    db.session.flush()
    after = {"notice_days": notice_days, "demand_percent": demand_percent}
    record(actor, "body.changed", "body", body.id, before=before, after=after)


def renew_terms(actor: Actor, body: Body, *, document: str) -> list[str]:
    """Another term for everybody whose term ends soon and whom nobody follows, by ``document``; their names."""
    ending = queries.list_ending(body.id, today_here())
    if not ending:
        raise RuleBrokenError(_("No term of office ends soon."))
    if not document.strip():
        raise RuleBrokenError(_("Name the decision that gives them another term."))
    for held, user, last in ending:
        first = last + timedelta(days=1)
        again = appoint(
            actor, user, held.kind, held.role, valid_from=first, seat_id=held.seat_id, document=document.strip()
        )
        tell_appointed(user, again, queries.get_seat(held.seat_id or 0).label)
    return list(dict.fromkeys(user.name for _held, user, _last in ending))


def check_sitter(user_id: int, seat_id: int, day: date) -> Days:
    """For accounts, before somebody takes a seat: its organisation has no more of them than the body allows.

    Returns the last day of the term, as the body says it.
    """
    seat = queries.get_seat(seat_id)
    theirs = {member_id for _user, member_id in list_members_of([user_id], day)} or {seat.member_id}
    for member_id in theirs:
        _check_share(seat.body, member_id, day, seat_id, get_user(user_id).name)
    last = last_day(day, seat.body.term_months)
    return (None, last) if seat.body.stays else (last, None)


def _check_share(body: Body, member_id: int | None, day: date, besides: int | None = None, who: str = "") -> None:
    if not body.most_seats or member_id is None:
        return
    db.session.refresh(body, with_for_update=True)
    held = queries.list_seats_of(member_id, body.id, day, besides=besides)
    rules.check_share(body.most_seats, get_member(member_id).name, held, who)


def add_seat(  # noqa: PLR0913 - the fields of a seat
    actor: Actor,
    body: Body,
    *,
    position: int,
    label: str,
    member: Member | None = None,
    college: College | None = None,
    votes: bool = True,
    is_chair: bool = False,
) -> Seat:
    """A seat of ``body``; RuleBrokenError for the assembly or a second chair, InputError for a taken position."""
    seats = queries.list_seats(body.id)
    has_chair = any(seat.is_chair for seat in seats)
    rules.check_seat(body.kind, votes=votes, is_chair=is_chair, has_chair=has_chair)
    taken = {seat.position for seat in seats}
    if position in taken:
        raise InputError(
            _(
                "Seat %(position)s exists already. The next free number is %(number)s.",
                position=position,
                number=rules.free_number(taken),
            )
        )
    _check_share(body, member.id if member else None, today_here())
    seat = Seat(
        body_id=body.id,
        position=position,
        label=label.strip(),
        member_id=member.id if member else None,
        college_id=college.id if college else None,
        votes=votes,
        is_chair=is_chair,
    )
    db.session.add(seat)
    db.session.flush()
    after = {"body": body.code, "position": position, "label": seat.label, "member": seat.member_id, "votes": votes}
    record(actor, "seat.added", "seat", seat.id, after=after | {"college": seat.college_id, "chair": is_chair})
    return seat


def change_seat(actor: Actor, seat: Seat, *, label: str, member: Member | None, college: College | None) -> None:
    """Its name, and whom it belongs to from now on. Rolls that were frozen keep what they say."""
    if member is not None and member.id != seat.member_id:
        _check_share(seat.body, member.id, today_here(), seat.id)
    before = {"label": seat.label, "member": seat.member_id, "college": seat.college_id}
    seat.label = label.strip()
    seat.member_id = member.id if member else None
    seat.college_id = college.id if college else None
    db.session.flush()
    after = {"label": seat.label, "member": seat.member_id, "college": seat.college_id}
    record(actor, "seat.changed", "seat", seat.id, before=before, after=after)
