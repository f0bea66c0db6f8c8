"""Add, rename and delete seats, and check who may take one."""

from collections.abc import Collection
from datetime import date

from sqlalchemy import select

from govern.database import find_referred
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.acting import list_members_of
from govern.people.accounts.queries.people import get_user, list_seat_holders
from govern.people.accounts.rules.appointments import Days
from govern.people.bodies import mails, queries, rules
from govern.people.bodies.models import Body, Seat
from govern.people.members.models import College, Member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.periods import last_day
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion

SEAT_PARTS = ("seat_version", "seat_request")


def check_sitter(user_id: int, seat_id: int, day: date) -> Days:
    """Refuse a person for a seat if that would give an organisation more seats than the body allows.

    The package of accounts calls this before every appointment to a seat. It returns (valid_to, term_to) for it.
    """
    seat = queries.get_seat(seat_id)
    versions = queries.list_versions(seat_id)
    if versions and versions[-1].abolished:
        raise RuleBrokenError(_("This seat has been abolished. Choose another one."))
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
    return sorted(
        {
            appointment.valid_from
            for appointment, _user in holders
            if after < appointment.valid_from <= (until or date.max)
        }
    )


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
    is_office: bool = False,
    carries_treasurer: bool = False,
) -> Seat:
    """Add a seat to ``body``; RuleBrokenError for the assembly or a second chair, InputError for a taken position."""
    seats = queries.list_seats(body.id)
    has_chair = queries.has_chair_from(body.id, today_here())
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
        is_office=is_office,
        carries_treasurer=carries_treasurer,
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
        "kind": seat.kind,
    }
    if carries_treasurer:
        after["treasurer"] = True
    record(actor, "seat.added", "seat", seat.id, after=after)
    mails.tell_chair(actor, seat, _("Seat added"))
    return seat


def add_elected_seat(actor: Actor, body: Body, office: str = rules.ORDINARY_OFFICE) -> Seat:
    """Add a seat that an election fills: an ordinary one, or one of the ``USUAL_OFFICES``."""
    kind = rules.USUAL_OFFICES[office]
    position = rules.free_number({seat.position for seat in queries.list_seats(body.id)})
    label = office
    if kind is rules.SeatKind.ORDINARY and body.kind is not rules.BodyKind.BOARD:
        label = _("Seat %(number)s", number=position)
    return add_seat(
        actor,
        body,
        position=position,
        label=in_cluster_language(label),
        is_chair=kind is rules.SeatKind.CHAIR,
        is_office=kind is rules.SeatKind.OFFICE,
    )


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
    if after != before:
        mails.tell_chair(actor, seat, _("Seat changed"))


def deletion_of_seat(seat: Seat) -> Deletion:
    return Deletion(seat, seat.label, SEAT_PARTS)


def delete_seat(actor: Actor, seat: Seat) -> None:
    mails.tell_chair(actor, seat, _("Seat deleted"))
    delete_unused(deletion_of_seat(seat))
    record(actor, "seat.removed", "seat", seat.id, before={"label": seat.label})


def delete_untouched_seats(actor: Actor, seat_ids: Collection[int]) -> None:
    """Delete those of these seats to which nothing refers, and keep the others."""
    for seat_id in sorted(set(seat_ids) - find_referred(Seat, seat_ids)):
        delete_seat(actor, queries.get_seat(seat_id))


def remove_unused_seats(actor: Actor, seat_ids: Collection[int]) -> None:
    """Delete seats that an import added; RuleBrokenError for one that has had a holder, a vote or a meeting since."""
    referred = find_referred(Seat, seat_ids)
    for seat in db.session.scalars(select(Seat).where(Seat.id.in_(seat_ids)).order_by(Seat.id)).all():
        if seat.id in referred:
            raise RuleBrokenError(
                _(
                    "You cannot undo this import, because the following records have since been used: %(what)s.",
                    what=seat.label,
                )
            )
        delete_seat(actor, seat)
