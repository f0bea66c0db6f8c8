"""Mails about a case. They hold its number, a day and a link, and no word of it."""

from collections.abc import Collection

from flask_babel import gettext as _
from sqlalchemy import delete

from govern.conduct.models import Case
from govern.conduct.queries import list_readers, member_of
from govern.conduct.rules import Side
from govern.extensions import db
from govern.kernel.actor import Capacity
from govern.people.accounts.rules import capacity_key
from govern.services.cluster.queries import translated_for
from govern.services.notifications.actions.queue import day_text, link, queue_mail
from govern.services.notifications.models import Mail


def tell(case: Case, key: str, sides: Collection[Side], turn: Collection[Side], *, but: int = 0) -> None:
    """Write to the people of these sides, each once for ``key``. ``but``: who did it knows it already."""
    answered = {each.user_id for each in case.sitters if each.agrees is not None}
    for side in sorted(sides):
        if side is Side.COMPLAINANT and case.email:
            with translated_for(case):
                _queue(case, f"{key}:link", case.email, link(f"/complaint/{case.token}", ""), waits=side in turn)
        for reader in list_readers(case, side):
            if reader.id != but:
                address, waits = (
                    link(f"/cases/{case.id}", _role(case, side)),
                    side in turn and reader.id not in answered,
                )
                with translated_for(reader):
                    _queue(case, f"{key}:{reader.id}", reader.email, address, waits=waits, user_id=reader.id)


def _role(case: Case, side: Side) -> str:
    if side is Side.OFFICE:
        return Capacity.STAFF.value
    member_id = member_of(case, side)
    return capacity_key(Capacity.MEMBER, member_id) if member_id else ""


def _queue(case: Case, key: str, to: str, address: str, *, waits: bool, user_id: int | None = None) -> None:  # noqa: PLR0913
    subject = _("Case %(number)s: there is news", number=case.number)
    text = _("The case is confidential, so this e-mail says nothing about it.")
    if waits:
        subject = _("Case %(title)s waits for you", title=case.number)
        if case.due_on:
            text = _("Your last day is %(day)s.", day=day_text(case.due_on)) + " " + text
    queue_mail(
        key=f"case:{case.id}:{key}",
        to=to,
        subject=subject,
        text=text,
        button=(_("Open the case"), address),
        small=_("To sign in, enter this e-mail address: you get a link.") if user_id else "",
        user_id=user_id,
        secret=user_id is None,
    )


def forget(case: Case) -> None:
    db.session.execute(delete(Mail).where(Mail.key.startswith(f"case:{case.id}:")))
