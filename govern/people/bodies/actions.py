"""Adding bodies and seats, as the statutes say."""

from collections.abc import Collection
from datetime import date, timedelta

from sqlalchemy import exists, select

from govern.database import find_referred
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.mails import appointed as tell_appointed
from govern.people.accounts.actions.people import appoint
from govern.people.accounts.queries.people import get_user, list_seat_holders
from govern.people.accounts.queries.posts import list_members_of
from govern.people.accounts.rules.appointments import Days
from govern.people.bodies import queries, rules, signals
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.editing import change_and_record
from govern.people.members.models import College, Member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.periods import last_day
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion, table_named


def add_body(actor: Actor, *, code: str, name: str, kind: BodyKind) -> Body:
    """Add an organ of the cluster; InputError when its code is taken."""
    code = code.strip().upper()
    if any(body.code == code for body in queries.list_bodies()):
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
        uses.append((_("The members, who need an assembly in which to vote"), ~has_another))
    return Deletion(body, body.name, ("seat", "rule_profile"), uses)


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
    body.most_seats = most_seats
    body.term_months = term_months
    body.stays = stays
    seat_ids = [seat.id for seat in queries.list_seats(body.id)]
    for appointment, _user in list_seat_holders(seat_ids, today_here()):
        # A holder without a last day stays until somebody follows. The new term only says when that is due.
        if appointment.valid_to is None:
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


def renew_terms(actor: Actor, body: Body, *, document: str) -> list[str]:
    """Give another term to everybody whose term ends soon and who has no successor, and return their names."""
    ending = queries.list_ending(body.id, today_here())
    if not ending:
        raise RuleBrokenError(_("No terms of office are ending soon."))
    if not document.strip():
        raise RuleBrokenError(_("Name the decision that gives them another term."))
    names = []
    for old, user, last_day_of_term in ending:
        first_day = last_day_of_term + timedelta(days=1)
        renewed = appoint(
            actor,
            user,
            old.kind,
            old.role,
            valid_from=first_day,
            seat_id=old.seat_id,
            document=document.strip(),
            awaits=old.awaits,  # another term is no way round accepting
        )
        if renewed.awaits is None:
            tell_appointed(user, renewed, queries.get_seat(old.seat_id or 0).label)
        if user.name not in names:
            names.append(user.name)
    return names


def check_sitter(user_id: int, seat_id: int, day: date) -> Days:
    """Refuse a person for a seat if that would give an organisation more seats than the body allows.

    The package of accounts calls this before every appointment to a seat. It returns (valid_to, term_to) for it.
    """
    seat = queries.get_seat(seat_id)
    # The seat counts for every member that the person acts for or, failing any, for the member it belongs to.
    member_ids: set[int | None] = {member_id for _user, member_id in list_members_of([user_id], day)}
    end_of_term = last_day(day, seat.body.term_months)
    for checked_day in [day, *_list_first_days(seat.body, after=day, until=end_of_term)]:
        for member_id in member_ids or {seat.member_id}:
            _check_share(seat.body, member_id, checked_day, besides=seat_id, person_name=get_user(user_id).name)
    if seat.body.stays:  # the appointment outlasts the term, until somebody follows
        return None, end_of_term
    return end_of_term, None


def _list_first_days(body: Body, *, after: date, until: date | None) -> list[date]:
    """Return the days within a term on which others take a seat, so that they count for the limit at once."""
    if not body.most_seats:
        return []
    holders = list_seat_holders([seat.id for seat in queries.list_seats(body.id)], after, coming=True)
    return sorted({post.valid_from for post, _user in holders if after < post.valid_from <= (until or date.max)})


def _check_share(
    body: Body, member_id: int | None, day: date, *, besides: int | None = None, person_name: str = ""
) -> None:
    """Refuse one more seat for a member that has as many as the body allows, not counting the seat ``besides``."""
    if not body.most_seats or member_id is None:
        return
    db.session.refresh(body, with_for_update=True)  # so that two appointments at once cannot both pass
    seat_names = queries.list_seats_of(member_id, body.id, day, besides=besides)
    rules.check_share(body.most_seats, get_member(member_id).name, seat_names, person_name)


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
    """Add a seat to ``body``; RuleBrokenError for the assembly or a second chair, InputError for a taken position."""
    seats = queries.list_seats(body.id)
    has_chair = any(seat.is_chair for seat in seats)
    rules.check_seat(body.kind, votes=votes, is_chair=is_chair, has_chair=has_chair)
    taken = {seat.position for seat in seats}
    if position in taken:
        raise InputError(
            _(
                "Seat %(position)s already exists. The next free number is %(number)s.",
                position=position,
                number=rules.free_number(taken),
            )
        )
    member_id = member.id if member else None
    college_id = college.id if college else None
    _check_share(body, member_id, today_here())
    seat = Seat(
        body_id=body.id,
        position=position,
        label=label.strip(),
        member_id=member_id,
        college_id=college_id,
        votes=votes,
        is_chair=is_chair,
    )
    db.session.add(seat)
    db.session.flush()
    after = {
        "body": body.code,
        "position": position,
        "label": seat.label,
        "member": member_id,
        "votes": votes,
        "college": college_id,
        "chair": is_chair,
    }
    record(actor, "seat.added", "seat", seat.id, after=after)
    return seat


def change_seat(actor: Actor, seat: Seat, *, label: str, member: Member | None, college: College | None) -> None:
    """Change a seat's name, and whom it belongs to from now on. Rolls that were frozen keep what they say."""
    if member is not None and member.id != seat.member_id:
        _check_share(seat.body, member.id, today_here(), besides=seat.id)
    before = {"label": seat.label, "member": seat.member_id, "college": seat.college_id}
    seat.label = label.strip()
    seat.member_id = member.id if member else None
    seat.college_id = college.id if college else None
    db.session.flush()
    after = {"label": seat.label, "member": seat.member_id, "college": seat.college_id}
    record(actor, "seat.changed", "seat", seat.id, before=before, after=after)


def delete_seat(actor: Actor, seat: Seat) -> None:
    delete_unused(Deletion(seat, seat.label))
    record(actor, "seat.removed", "seat", seat.id, before={"label": seat.label})


def remove_unused_seats(actor: Actor, seat_ids: Collection[int]) -> None:
    """Delete seats that an import added; RuleBrokenError for one that has had a holder, a vote or a meeting since."""
    referred = find_referred(Seat, seat_ids)
    for seat in db.session.scalars(select(Seat).where(Seat.id.in_(seat_ids)).order_by(Seat.id)).all():
        if seat.id in referred:
            raise RuleBrokenError(
                _(
                    "This import cannot be undone, because the following came into use after it: %(what)s.",
                    what=seat.label,
                )
            )
        delete_seat(actor, seat)
