"""Mails about a case. They hold its number, a day and a link, and no word of it."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from flask_babel import gettext as _
from sqlalchemy import delete

from govern.conduct.models import Case
from govern.conduct.queries import list_readers, member_of
from govern.conduct.rules import Side
from govern.extensions import db
from govern.kernel.actor import Capacity
from govern.people.accounts.rules import capacity_key
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import link, queue_mail
from govern.services.notifications.models import Mail
from govern.services.notifications.rules.shape import Fact, Facts

BY_LINK = "link"
"""Stands in a key for the complainant who has no account, as a number does for other readers."""


@dataclass(frozen=True, slots=True)
class News:
    """What a mail says. ``last_day``: by when the reader has or had to act."""

    subject: str
    lead: str
    last_day: date | None = None


def tell(  # noqa: PLR0913 - who hears what
    case: Case, key: str, sides: Collection[Side], turn: Collection[Side], *, but: int = 0, is_new: bool = False
) -> None:
    """Write to the people of these sides, each once for ``key``.

    ``but``: who did it knows it already. ``is_new``: the complaint has only just arrived.
    """
    answered = {each.user_id for each in case.sitters if each.agrees is not None}
    for side in sorted(sides):
        if side is Side.COMPLAINANT and case.email:
            with translated_for(case):
                news = _arrived(case) if is_new else _news(case, waits=side in turn)
                _queue(case, f"{key}:{BY_LINK}", case.email, link(f"/complaint/{case.token}", ""), news)
        for reader in list_readers(case, side):
            if reader.id != but:
                address = link(f"/cases/{case.id}", _role(case, side))
                waits = side in turn and reader.id not in answered
                with translated_for(reader):
                    _queue(
                        case, f"{key}:{reader.id}", reader.email, address, _news(case, waits=waits), user_id=reader.id
                    )


def _role(case: Case, side: Side) -> str:
    if side is Side.OFFICE:
        return Capacity.STAFF.value
    member_id = member_of(case, side)
    return capacity_key(Capacity.MEMBER, member_id) if member_id else ""


def _arrived(case: Case) -> News:
    subject = _("Case %(number)s: we have received your complaint", number=case.number)
    return News(subject, _("We have received your complaint. Keep this e-mail: its link opens your case."))


def _news(case: Case, *, waits: bool) -> News:
    if not waits:
        return News(_("Case %(number)s: there is news", number=case.number), _("There is news in this case."))
    if case.due_on and case.due_on < today_here():
        subject = _("Case %(number)s: your last day has passed", number=case.number)
        return News(subject, _("Your last day has passed, and the case still waits for you."), case.due_on)
    return News(_("Case %(title)s waits for you", title=case.number), _("This case waits for you."), case.due_on)


def _queue(case: Case, key: str, to: str, address: str, news: News, *, user_id: int | None = None) -> None:  # noqa: PLR0913
    facts = [Fact(_("Case"), case.number), Fact(_("Last day"), news.last_day)]
    confidential = _("The case is confidential, so this e-mail says nothing about it.")
    queue_mail(
        key=f"case:{case.id}:{key}",
        to=to,
        subject=news.subject,
        text=[news.lead, Facts(facts), confidential],
        button=(_("Open the case"), address),
        small=_("To sign in, enter this e-mail address: you get a link.") if user_id else "",
        user_id=user_id,
        secret=user_id is None,
    )


def forget(case: Case) -> None:
    db.session.execute(delete(Mail).where(Mail.key.startswith(f"case:{case.id}:")))
