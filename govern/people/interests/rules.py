"""What is declared, how long a confirmation holds, and who reads and writes what. Pure."""

from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum
from typing import Protocol

from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.kernel.errors import InputError, NotAllowedError
from govern.kernel.messages import gettext as _

LONGEST_NAME = 200
LONGEST_NOTE = 2000
DAYS_AHEAD = 30
"""How long before its end a confirmation is asked for at home."""
MAYBE_OWNERSHIP = "maybe-ownership"
"""In the register's filter: entries of other kinds that could mean common ownership."""
CONFIRM_FIRST = _("Confirm your interests first. If nothing has changed, it only takes one click.")


class InterestKind(StrEnum):
    """How somebody is tied to the counterparty."""

    SUPPLIER = "supplier"
    COMPETITOR = "competitor"
    PARTNER = "partner"
    CONTRACTOR = "contractor"
    FUNDER = "funder"
    OFFICE = "office"
    FAMILY = "family"
    OWNERSHIP = "ownership"
    OTHER = "other"


class Counterparty(StrEnum):
    """What an interest points at."""

    MEMBER = "member"
    DEPARTMENT = "department"
    SUBJECT = "subject"
    OTHER = "other"


@dataclass(frozen=True, slots=True)
class InterestDraft:
    """An interest as it is declared. ``code``: of a subject; ``name``: the counterparty in words.

    ``member_id`` and ``department_id`` hold for those kinds of counterparty; ``until`` is the last day, None = open.
    """

    kind: InterestKind
    counterparty: Counterparty
    name: str
    since: date
    until: date | None = None
    member_id: int | None = None
    department_id: int | None = None
    code: str = ""
    note: str = ""


class Declared(Protocol):
    """Whose declaration it is, a member's or a person's, and when it was taken out of the register."""

    member_id: int | None
    user_id: int | None
    kind: InterestKind
    accepted_at: datetime | None
    ended_at: datetime | None


def check_draft(draft: InterestDraft) -> None:
    """Raise an InputError that names everything that is missing or too long."""
    faults: list[str] = []
    if draft.counterparty is Counterparty.SUBJECT and not draft.code:
        faults.append(_("Enter the code for the budget line or subject, such as L3."))
    if draft.counterparty is Counterparty.MEMBER and draft.member_id is None:
        faults.append(_("Choose a member."))
    if draft.counterparty is Counterparty.DEPARTMENT and draft.department_id is None:
        faults.append(_("Choose the department."))
    if draft.counterparty is Counterparty.OTHER and not draft.name:
        faults.append(_("Enter the name of the other party."))
    if len(draft.name) > LONGEST_NAME or len(draft.code) > LONGEST_NAME:
        faults.append(_("Enter a name of %(longest_name)s characters or fewer.", longest_name=LONGEST_NAME))
    if len(draft.note) > LONGEST_NOTE:
        faults.append(_("The note must be no longer than %(count)s characters.", count=LONGEST_NOTE))
    if draft.until is not None and draft.until < draft.since:
        faults.append(_("The end date is before the start date. Change one of them."))
    if faults:
        raise InputError(faults)


def check_ownership(draft: InterestDraft, member_id: int | None) -> None:
    """Raise an InputError unless the entry ties a member to another member, or to an owner by name."""
    if member_id is None:
        raise InputError(_("You can only declare common ownership for a member, not for a person."))
    by_name = draft.counterparty is Counterparty.OTHER and draft.name.strip()
    if not (by_name or draft.counterparty is Counterparty.MEMBER):
        raise InputError(_("Enter the name of the owner."))


def check_sale(sold_on: date, since: date, today: date) -> None:
    if sold_on > today:
        raise InputError(
            _("You can only record a sale after it has taken place. Enter today's date or an earlier one.")
        )
    if sold_on < since:
        raise InputError(
            _("This interest starts on %(day)s. Enter that date or a later one, or withdraw the entry.", day=since)
        )


def check_first_day(new: date, *, old: date, until: date | None, today: date) -> None:
    """Refuse a corrected first day of common ownership that is after its last, or would take it out of force."""
    if until is not None and new > until:
        raise InputError(_("This interest ends on %(day)s. Enter that date or an earlier one.", day=until))
    # Until that day the members could judge each other's cases, while the register still showed their owner.
    if old <= today < new:
        raise InputError(
            _("This interest already applies. Enter today's date or an earlier one, or withdraw the entry.")
        )


def is_unaccepted(declaration: Declared) -> bool:
    """Tell whether it is common ownership that makes no group: it waits for the secretariat, or was withdrawn."""
    return declaration.kind is InterestKind.OWNERSHIP and declaration.accepted_at is None


def confirmed_until(day: date, zone: str) -> datetime:
    """Return the first instant at which a confirmation given on ``day`` no longer counts: 00:00, a year later."""
    if (day.month, day.day) == (2, 29):
        anniversary = date(day.year + 1, 3, 1)
    else:
        anniversary = day.replace(year=day.year + 1)
    return clock.start_of_day(anniversary, zone)


def is_due(asked_at: datetime | None, valid_until: datetime | None, now: datetime) -> bool:
    """Tell whether the person has to confirm first. ``asked_at``: from when the cluster asks; None if it does not."""
    if asked_at is None or asked_at > now:
        return False
    return valid_until is None or valid_until <= now


def check_confirmed(asked_at: datetime | None, valid_until: datetime | None, now: datetime) -> None:
    """Raise NotAllowedError while a confirmation is due."""
    if is_due(asked_at, valid_until, now):
        raise NotAllowedError(CONFIRM_FIRST)


def may_declare_interests(actor: Actor) -> bool:
    """Everybody may declare interests, and confirm every year that they are complete."""
    return actor.capacity is not Capacity.NONE


def may_read_all_interests(actor: Actor) -> bool:
    """Members, holders of seats, the secretariat, auditors and observers may read the whole register."""
    return actor.capacity in {Capacity.MEMBER, Capacity.SEAT, Capacity.STAFF} or actor.has(Role.AUDITOR, Role.OBSERVER)


def has_to_confirm(actor: Actor) -> bool:
    """Tell whether the actor confirms every year: voting representatives, seats, liaisons and staff do."""
    return actor.has(*VOTING_ROLES, Role.LIAISON) or actor.is_staff


def may_declare_for_member(actor: Actor) -> bool:
    """A member's voting representative, deputies and administrator may declare the interests of that member."""
    return actor.member_id is not None and actor.has(Role.DELEGATE, Role.ALTERNATE, Role.MEMBER_ADMIN)


def may_manage_interests(actor: Actor) -> bool:
    """The secretariat may say from when interests have to be confirmed."""
    return actor.is_staff


def may_settle_ownership(actor: Actor, _declaration: Declared) -> bool:
    """The secretariat may accept, correct or withdraw an entry of common ownership."""
    return actor.is_staff


def may_end_interest(actor: Actor, declaration: Declared) -> bool:
    """The person or member that an interest is about, and the secretariat, may end it (accepted common ownership only
    the secretariat)."""
    if declaration.ended_at is not None:
        return False
    if actor.is_staff:
        return True
    if declaration.accepted_at is not None:
        return False
    if declaration.user_id is not None and declaration.user_id == actor.user_id:
        return True
    return may_declare_for_member(actor) and declaration.member_id == actor.member_id
