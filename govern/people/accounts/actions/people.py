"""People, what they may act as, and inviting them."""

from collections.abc import Collection
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError, StepMissingError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.people.accounts import signals
from govern.people.accounts.actions import mails
from govern.people.accounts.actions.announcements import tell_others
from govern.people.accounts.actions.appointment_days import plan_days
from govern.people.accounts.actions.appointments import check_sole_holder, relieve
from govern.people.accounts.actions.consent import ask_member, ask_secretariat, awaited, awaited_then, tell_refused
from govern.people.accounts.actions.ending import dismiss, end_appointment, relieve_last_one
from govern.people.accounts.actions.identity import rename
from govern.people.accounts.actions.inviting import release_office, send_invitation
from govern.people.accounts.actions.liaison_mails import (
    ask_to_confirm_deputy,
    tell_deputy_confirmed,
    tell_deputy_refused,
)
from govern.people.accounts.actions.login import end_invitations, use_link
from govern.people.accounts.actions.mailboxes import tell_apart
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.accounts.queries.acting import list_members_of
from govern.people.accounts.queries.invited import is_covered, list_invitations_of
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.people import get_appointment, get_appointment_label, list_held, list_mandates
from govern.people.accounts.queries.sessions import find_link
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.validity import stands_on
from govern.people.accounts.rules import appointments
from govern.people.accounts.rules.appointments import AGREED_FIRST, CASTS_VOTES, KIND_OF, Awaits, Ending
from govern.people.accounts.rules.sign_in import INVITATION
from govern.people.accounts.rules.term_dates import TermDates
from govern.people.bodies.models import Seat
from govern.people.members.models import Member
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here


def add_user(actor: Actor, *, email: str, name: str) -> User:
    """Add a person without a password; IntegrityError when somebody has this address and name.

    Others with the same mailbox are asked to choose a password.
    """
    user = User(email=email.strip().lower(), name=name, created_at=clock.now())
    db.session.add(user)
    db.session.flush()
    record(actor, "user.added", "user", user.id, after={"email": user.email, "name": name})
    tell_apart(actor, user)
    return user


def appoint(  # noqa: PLR0913 - the fields of an appointment
    actor: Actor,
    user: User,
    kind: Capacity,
    role: Role,
    *,
    valid_from: date,
    valid_to: date | None = None,
    member_id: int | None = None,
    seat_id: int | None = None,
    department_id: int | None = None,
    rank: int = 0,
    title: str = "",
    document: str = "",
    awaits: Awaits | None = None,
) -> Appointment:
    """Let ``user`` act as ``role`` from ``valid_from`` (day of the cluster) on, by ``document``.

    ``awaits``: who has to agree before it gives any right. Without ``valid_to`` a seat is held for the term of its
    body, and the seat says which role it gives. RuleBrokenError where a body does not let the person sit.
    """
    term_to = None
    if seat_id is not None:
        # Locked, so that the seat is not given twice, or corrected meanwhile.
        role = db.session.get_one(Seat, seat_id, with_for_update=True).role
        ends = signals.seat_term.get()(user.id, seat_id, valid_from)
        if not valid_to:
            valid_to, term_to = ends
    appointment = Appointment(
        user_id=user.id,
        kind=kind,
        role=role,
        member_id=member_id,
        seat_id=seat_id,
        department_id=department_id,
        rank=rank,
        title=title,
        valid_from=valid_from,
        valid_to=valid_to,
        term_to=term_to,
        document=document,
        awaits=awaits,
        recorded_at=clock.now(),
    )
    db.session.add(appointment)
    if not user.active and awaits is not Awaits.INVITATION:  # whoever had left comes back
        user.active = True
        record(actor, "account.opened", "user", user.id)
    db.session.flush()
    target = member_id or seat_id or department_id
    after = {"user": user.id, "kind": kind, "role": role, "target": target, "from": valid_from, "document": document}
    if awaits:
        after["awaits"] = awaits
    record(actor, "appointment.made", "appointment", appointment.id, after=after)
    relieve(actor, appointment)
    plan_days(appointment)
    signals.roles_changed.send(user.id)
    signals.register_changed.send()
    return appointment


def invite(  # noqa: PLR0913 - what an invitation says
    actor: Actor,
    *,
    email: str,
    name: str,
    role: Role,
    target: int | None,
    target_name: str,
    day: date,
    document: str,
    last_day: date | None = None,
    since: date | None = None,
    phone: str = "",
    alone: bool = True,
) -> Appointment:
    """Appoint the person with this address (added when new) from ``day`` on, and write to whoever has to agree.

    ``alone``: tell the member's people and the secretariat; whoever invites many does it once, by ``tell_others``.
    ``since``: the earlier first day of somebody who holds a seat already, from which its term is counted.

    ``target``: key of the member, seat or department the role is for, None for staff and offices. Inviting again sends
    a new link to whoever never signed in. NotAllowedError when the actor may not give this role; RuleBrokenError when
    the member has a delegate already, or the person casts the vote of another member, or invites itself to a vote.
    """
    kind = KIND_OF[role]
    check_invitation(actor, role, kind, target, document)
    if role is Role.CHAIR:
        check_is_chairs_seat(db.session.get_one(Seat, target))
    if last_day is not None and last_day < day:
        raise RuleBrokenError(_("The end date has passed. Choose a later one."))
    if since is not None and (kind not in {Capacity.SEAT, Capacity.OFFICE} or since > day):
        raise RuleBrokenError(
            _("Leave “In office since” empty. It only applies to a seat or office that the person already holds.")
        )
    user = find_person(email, name) or add_user(actor, email=email, name=name.strip())
    user.phone = user.phone or phone
    held = _find_same_appointment(user, kind, role, target, (day, last_day))
    if held is not None and since not in {None, held.valid_from}:
        raise RuleBrokenError(
            _("%(name)s is already recorded as holding this seat from %(day)s.", name=user.name, day=held.valid_from)
        )
    is_repeated = held is not None and held.awaits is Awaits.PERSON
    if held is None:
        appointments.check_other(role, actor, user.id)
        member_id = target if kind is Capacity.MEMBER else None
        seat_id = target if kind is Capacity.SEAT else None
        department_id = target if kind is Capacity.LIAISON else None
        if seat_id is not None:
            check_seat_owner(user, seat_id, day)
        if seat_id is not None and since is not None:
            _check_running_term(user, seat_id, since=since, day=day, last_day=last_day)
        if member_id is not None:
            check_mandate(user, role, member_id, (day, last_day))
        # A deputy with a last day stands in for one absence, and goes before the permanent ones.
        is_permanent_deputy = role is Role.ALTERNATE and last_day is None
        rank = 1 if is_permanent_deputy else 0
        title = "" if target else target_name  # otherwise the member, seat or department gives the name
        held = appoint(
            actor,
            user,
            kind,
            role,
            valid_from=since or day,
            valid_to=last_day,
            member_id=member_id,
            seat_id=seat_id,
            department_id=department_id,
            rank=rank,
            title=title,
            document=document,
            awaits=awaited(actor, user, role, target or 0),
        )
        if seat_id is not None:
            check_sole_holder(held, TermDates(held.valid_from, held.valid_to))
        if since is not None:
            signals.past_corrected.send(held)
        if alone and held.awaits not in AGREED_FIRST:
            tell_others(actor, began=[held])
    ask_or_tell(actor, user, held, again=is_repeated)
    return held


def check_is_chairs_seat(seat: Seat) -> None:
    if not seat.is_chair:
        raise StepMissingError(
            _(
                "%(seat)s is not the chair's seat. Choose the role of seat holder, or correct the seat first.",
                seat=seat.label,
            ),
            link=link_to("bodies.correct_seat", seat_id=seat.id),
            label=_("Correct the seat"),
        )


def ask_or_tell(actor: Actor, user: User, held: Appointment, *, again: bool = False) -> None:
    """Ask whoever has to agree to a new appointment, or tell the person where nobody has.

    ``again``: send an invitation even if the person has one that still works.
    """
    if again and not has_signed_in(user):
        # First, because releasing an office sends links of its own.
        end_invitations(user.id, held.id)
    if held.awaits is Awaits.INVITATION:
        release_office(actor, user, held)
    label = get_appointment_label(held)
    if held.awaits is Awaits.MEMBER:
        ask_member(actor, held)
    elif held.awaits is Awaits.SECRETARIAT and held.department_id:
        ask_to_confirm_deputy(actor, held)
    elif held.awaits is Awaits.SECRETARIAT:
        ask_secretariat(actor, held)
    elif held.awaits is None:
        mails.appointed(user, held, label)
    elif has_signed_in(user) and is_covered(held) and not again:
        mails.open_votes(user, held)
    elif has_signed_in(user):
        mails.new_capacity(actor, user, held, label)
    else:
        if actor.is_staff:
            _release_other_offices(actor, user)
        send_invitation(actor, user, held, again=again)


def _release_other_offices(actor: Actor, user: User) -> None:
    """Let the invitation that is about to go out cover the person's imported offices too."""
    for office, _label in list_held(user.id, today_here()):
        if office.awaits is not Awaits.INVITATION:
            continue
        try:
            check_imported_office(actor, user, office)
        except RuleBrokenError:
            # It stays among those to invite, and that page gives the reason.
            continue
        release_office(actor, user, office)
        tell_others(actor, began=[office])


def check_imported_office(actor: Actor, user: User, appointment: Appointment) -> None:
    """Refuse a running office from a list wherever an invitation to it would be refused."""
    check_invitation(actor, appointment.role, appointment.kind, appointment.target_id, appointment.document)
    appointments.check_other(appointment.role, actor, user.id)
    if appointment.seat_id is not None:
        day = max(today_here(), appointment.valid_from)
        check_seat_owner(user, appointment.seat_id, day)
        signals.seat_term.get()(user.id, appointment.seat_id, day)


def check_invitation(actor: Actor, role: Role, kind: Capacity, target: int | None, document: str) -> None:
    if role not in appointments.roles_to_give(actor):
        raise NotAllowedError(_("You cannot invite somebody to this role."))
    if not actor.is_staff and target != actor.member_id:
        raise NotAllowedError(_("You can only invite people from your own organisation."))
    if (target is not None) is not (kind in appointments.KINDS_WITH_TARGET):
        raise RuleBrokenError(
            _(
                "Choose the member, department or seat that this role is for. For a chair, choose a seat. "
                "For other offices, leave this field empty."
            )
        )
    if appointments.needs_document(role) and not document.strip():
        raise RuleBrokenError(_("Enter the details of this person's appointment document."))


def _find_same_appointment(
    user: User, kind: Capacity, role: Role, target: int | None, days: tuple[date, date | None]
) -> Appointment | None:
    """Return the person's appointment to this role and target with the same last day, so that inviting again adds
    none.
    """
    column = {
        Capacity.MEMBER: Appointment.member_id,
        Capacity.SEAT: Appointment.seat_id,
        Capacity.LIAISON: Appointment.department_id,
    }.get(kind)
    first_day, last_day = days
    statement = select(Appointment).where(Appointment.user_id == user.id, stands_on(first_day))
    if kind is not Capacity.SEAT:  # a seat has one role
        statement = statement.where(Appointment.role == role)
    if last_day or kind is not Capacity.SEAT:  # without a last day a seat is held for the term of its body
        statement = statement.where(Appointment.valid_to.is_not_distinct_from(last_day))
    if column is not None:
        statement = statement.where(column == target)
    return db.session.scalar(statement)


def check_mandate(user: User, role: Role, member_id: int, days: tuple[date, date | None]) -> None:
    """Refuse a voting role if, on one of these days, the person votes for another member or it is a second delegate.

    ``days``: the first and the last, which is None for an open end.
    """
    if role not in CASTS_VOTES:
        return
    first, last = days
    other_members = set()
    delegate_name = ""
    for appointment, member_name in list_mandates(user.id, member_id, first):
        ends_before = appointment.valid_to is not None and appointment.valid_to < first
        begins_after = last is not None and appointment.valid_from > last
        if ends_before or begins_after:
            continue
        if appointment.member_id != member_id:
            if appointment.user_id == user.id:
                other_members.add(member_name)
        elif appointment.role is Role.DELEGATE and not delegate_name:
            delegate_name = appointment.user.name
    appointments.check_mandate(role, votes_for=other_members, delegate=delegate_name)


def _check_running_term(user: User, seat_id: int, *, since: date, day: date, last_day: date | None) -> None:
    """Refuse a first day in the past where the term is over by ``day``."""
    # The limit of seats for one organisation must hold today, and not only on the first day.
    signals.seat_term.get()(user.id, seat_id, day)
    term_ends_on, _stays_after = signals.seat_term.get()(user.id, seat_id, since)
    if last_day is None and term_ends_on is not None and term_ends_on < day:
        raise RuleBrokenError(
            _(
                "A term starting on that date would have ended on %(day)s. Enter the first day of the current term.",
                day=term_ends_on,
            )
        )


def check_seat_owner(user: User, seat_id: int, day: date) -> None:
    """Refuse a seat that belongs to one member to a person who acts only for other members."""
    owner = db.session.execute(
        select(Seat.member_id, Member.name).join(Member, Member.id == Seat.member_id).where(Seat.id == seat_id)
    ).one_or_none()
    acts_for = {member_id for _user, member_id in list_members_of([user.id], day)}
    if owner is not None and acts_for and owner.member_id not in acts_for:
        raise RuleBrokenError(
            _(
                "This seat belongs to %(owner)s, but %(name)s acts for another member. "
                "Choose somebody from %(owner)s, or reassign the seat under “Board and committees”.",
                owner=owner.name,
                name=user.name,
            )
        )


def has_signed_in(user: User) -> bool:
    statement = select(SignInSession.id).where(SignInSession.user_id == user.id).limit(1)
    return user.password_hash is not None or db.session.scalar(statement) is not None


def agree(actor: Actor, appointment: Appointment) -> None:
    """Record the agreement that an appointment was waiting for, and tell or ask whoever is next.

    Usually it gives its rights from now on. After the secretariat has seen the document, the person may still have
    to accept. Raise RuleBrokenError if it was answered or has ended.
    """
    _check_asked(appointment)
    user = appointment.user
    by_secretariat = appointment.awaits is Awaits.SECRETARIAT
    by_others = appointment.awaits in AGREED_FIRST  # and not by the appointed person
    if by_secretariat:
        appointment.awaits = awaited_then(actor, user, appointment.member_id or 0)
    else:
        appointment.awaits = None
    db.session.flush()
    if appointment.awaits is None:
        # Earlier releases let the predecessor stay until now.
        relieve(actor, appointment)
        relieve_last_one(actor, appointment)
    signals.roles_changed.send(user.id)
    signals.register_changed.send()
    if by_others:
        record(actor, "appointment.confirmed", "appointment", appointment.id)
        ask_or_tell(actor, user, appointment)
    else:
        # The person needs no email: the one that asked them has the dates and the open votes.
        record(actor, "appointment.accepted", "appointment", appointment.id)
    if appointment.seat_id and appointment.awaits is None and appointment.valid_from > today_here():
        signals.accepted_early.send(user, [appointment])
    if by_secretariat and appointment.department_id:
        tell_deputy_confirmed(appointment)
    if by_others:  # an appointment that only waited for the person was announced when it was made
        tell_others(actor, began=[appointment])


def refuse(actor: Actor, appointment: Appointment, reason: str = "") -> None:
    """End an appointment that was waiting for agreement, and tell those who knew of it.

    The secretariat must give the ``reason`` why it does not accept the document.
    """
    _check_asked(appointment)
    if appointment.awaits is Awaits.SECRETARIAT:  # the person has not heard of it yet
        if not reason.strip():
            raise RuleBrokenError(_("Give a reason. The member will see it."))
        end_appointment(
            actor,
            appointment,
            document=in_cluster_language(_("Refused: %(reason)s", reason=reason.strip())),
            ending=Ending.DECLINED,
        )
        tell_refused(appointment, reason.strip())
    else:
        dismiss(actor, appointment, document=in_cluster_language(_("Refused")), ending=Ending.DECLINED)
    if appointment.department_id and appointment.rank:
        secretariats_reason = ""
        if appointment.awaits is Awaits.SECRETARIAT:
            secretariats_reason = reason.strip()
        tell_deputy_refused(appointment, secretariats_reason)


def _check_asked(appointment: Appointment) -> None:
    db.session.refresh(appointment, with_for_update=True)
    if appointment.awaits is None or appointment.ended_at is not None:
        raise RuleBrokenError(_("This appointment is no longer waiting for a response."))


def accept_invitation(
    token: str, *, name: str, hashed: str | None, also: Collection[int] = ()
) -> tuple[User, str] | None:
    """Use the link up, store name and password hash (None: signs in by links), and accept what it invites to.

    Returns the person and the key of the capacity it accepted ("" for none), or None when the link was used before or
    is too old. ``also``: the person's other appointments that they accept with it.
    """
    found = find_link(token, INVITATION)
    used = use_link(token, INVITATION)
    if found is None or used is None:
        return None
    user, *_way = used
    rename(user, name)
    if hashed is not None:
        user.password_hash = hashed
    db.session.flush()
    self_actor = Actor(user_id=user.id, name=user.name)
    record(self_actor, "invitation.accepted", "user", user.id, after={"password": hashed is not None})
    if found.appointment_id is None:
        return user, ""
    appointment = get_appointment(found.appointment_id)
    if appointment.awaits is Awaits.PERSON:
        agree(self_actor, appointment)
    accept_roles(self_actor, user.id, also)
    return user, capacity_of(appointment)


def accept_roles(actor: Actor, user_id: int, appointment_ids: Collection[int]) -> list[Appointment]:
    """Accept, and return, those of these appointments that are the person's own and wait for nobody else."""
    accepted = [each for each in list_invitations_of(user_id) if each.id in appointment_ids]
    for appointment in accepted:
        agree(actor, appointment)
    return accepted
