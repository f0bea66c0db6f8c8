"""The to-do items about interests: the yearly confirmation, and common ownership that waits to be accepted."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Select, bindparam, or_, select

from govern.database import at_this_instant
from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingItem, PendingKind, RareItems
from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.people.interests.ownership import ANY_OWNER_WAITS
from govern.people.interests.rules import DAYS_AHEAD, InterestKind, has_to_confirm, may_manage_interests

INTERESTS = PendingKind(
    name="interests", menu_entry="interests", icon="handshake", action=_("Review and confirm"), personal=True
)
OWNERSHIP = PendingKind(name="ownership", menu_entry="interests", icon="handshake", action=_("Review and confirm"))


def list_pending_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    if not has_to_confirm(actor):
        return
    for confirmation in fetch_rows(_select_due_confirmation(), user_id=actor.user_id):
        yield PendingItem(
            INTERESTS,
            headline=_("Confirm your interests"),
            link=link_to("interests.confirmation"),
            due_at=confirmation.valid_until,
        )


@build_once
def _select_due_confirmation() -> Select[*tuple[Any, ...]]:
    """Select one row if the cluster asks for confirmations and the person's own is missing or ends soon."""
    never_confirmed = InterestConfirmation.valid_until.is_(None)
    ends_soon = InterestConfirmation.valid_until <= at_this_instant(timedelta(days=DAYS_AHEAD))
    return (
        select(InterestConfirmation.valid_until)
        .select_from(InterestDuty)
        .outerjoin(InterestConfirmation, InterestConfirmation.user_id == bindparam("user_id"))
        .where(InterestDuty.asked_at <= at_this_instant(), or_(never_confirmed, ends_soon))
    )


def _list_declared_owners(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    link = link_to("interests.index", kind=InterestKind.OWNERSHIP.value, past="yes")
    yield PendingItem(OWNERSHIP, _("A member has declared who owns it"), link)


DECLARED_OWNERS = RareItems(may_manage_interests, ANY_OWNER_WAITS, _list_declared_owners)
