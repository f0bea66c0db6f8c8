"""Mails about a case. They hold its number, the kind of step, a day and a link, and no word of it."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date

from flask_babel import gettext as _
from sqlalchemy import delete

from govern.conduct.models import Case
from govern.conduct.queries.notices import topic_of
from govern.conduct.queries.people import list_invited, list_readers, member_of
from govern.conduct.queries.position import position_of
from govern.conduct.rules.news import choose_headline
from govern.conduct.rules.terms import BENCHES, Side, State, Step
from govern.extensions import db
from govern.kernel.actor import Capacity
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.rules.appointments import capacity_key
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.notices import note_mails
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.models import Mail, NoticeMail
from govern.services.notifications.queries import list_queued
from govern.services.notifications.rules.shape import Fact, Facts, Part
from govern.tasks.mails.readers import Reader

BY_LINK = "link"
"""Stands in a key for the complainant who has no account, as a number does for other readers."""


@dataclass(frozen=True, slots=True)
class News:
    """What a mail says. ``last_day``: by when the reader has or had to act."""

    subject: str
    lead: str
    last_day: date | None = None


def send_news(  # noqa: PLR0913 - who hears what
    case: Case, key: str, sides: Collection[Side], turn: Collection[Side], *, but: int = 0, steps: Collection[Step] = ()
) -> None:
    """Mail the people of these ``sides`` that there is news, or on their ``turn`` that the case waits for them.

    Each reader gets one mail for a ``key``. ``but`` is the person who acted, and knows already. ``steps`` are
    what has happened.
    """
    # A sitter who has answered the draft is not waited for, though the panel as a whole still is.
    answered = {sitter.user_id for sitter in case.sitters if sitter.agrees is not None}
    for side in sorted(sides):
        last_day = _last_day_for(case, side)
        # A complainant without an account gets the private link, in the language stored with the case.
        if side is Side.COMPLAINANT and case.email:
            with translated_for(case):
                news = _arrived(case) if Step.COMPLAIN in steps else _news(case, steps, last_day, waits=side in turn)
                _queue_by_link(case, key, news)
        readers = [Reader(user, _role(case, side)) for user in list_readers(case, side)] + list_invited(case, side)
        for reader in readers:
            if reader.user.id != but:
                waits = side in turn and reader.user.id not in answered
                with translated_for(reader.user):
                    news = _news(case, steps, last_day, waits=waits)
                    _queue_for_reader(case, key, side, reader, _for_side(case, side, news))


def send_turn(case: Case, sides: Collection[Side], turn: Collection[Side]) -> None:
    """Mail these sides that the case now waits for them, although nobody has taken a step."""
    send_news(case, f"{case.state}:{today_here()}:turn", sides, turn)


def _last_day_for(case: Case, side: Side) -> date | None:
    if side is Side.OFFICE and case.days_wait:
        return None
    # Only during an undertaking, a request or a notice can a side's day differ from the stored one.
    if case.state is State.REMEDY or case.asked_step or case.days_wait:
        return position_of(case).last_day_for(side)
    return case.due_on


def _for_side(case: Case, side: Side, news: News) -> News:
    """Add what only a panel or the secretariat needs to read."""
    if side is BENCHES.get(case.state):
        # For a stand-in this may be the first mail from the cluster.
        return replace(news, lead=_("You are on the panel for this case.") + " " + news.lead)
    if side is Side.OFFICE and case.list_untold() and position_of(case).to_write:
        return replace(
            news, lead=news.lead + " " + _("One of the parties could not be reached by email. Send them a letter.")
        )
    return news


def send_link(case: Case, key: str) -> None:
    """Mail the complainant their new private link, if they have given an address."""
    if not case.email:
        return
    with translated_for(case):
        subject = _("Case %(number)s: your new private link", number=case.number)
        news = News(
            subject,
            _("Keep this email, as you will need the link in it to view your case. Earlier links no longer work."),
        )
        _queue_by_link(case, key, news)


def _role(case: Case, side: Side) -> str:
    """Return the key of the role in which a mail's link opens the case for this side, or "" if any role will do."""
    if side is Side.OFFICE:
        return Capacity.STAFF.value
    member_id = member_of(case, side)
    return capacity_key(Capacity.MEMBER, member_id) if member_id else ""


def _arrived(case: Case) -> News:
    subject = _("Case %(number)s: we have received your complaint", number=case.number)
    return News(
        subject,
        _("We have received your complaint. Keep this email, as you will need the link in it to view your case."),
    )


def _news(case: Case, steps: Collection[Step], last_day: date | None, *, waits: bool) -> News:
    """Word a mail about a case: what has happened and, if the case ``waits`` for the reader, by when they must act."""
    headline = choose_headline(steps)
    if not waits and headline:
        return News(_("Case %(number)s: %(news)s", number=case.number, news=headline), f"{headline}.")
    if not waits:
        return News(_("Case %(number)s: there is an update", number=case.number), _("There is an update on this case."))
    if last_day and last_day < today_here():
        subject = _("Case %(number)s: your deadline has passed", number=case.number)
        lead = _("Your deadline has passed, and the case still needs your attention.")
        return News(subject, f"{headline}. {lead}" if headline else lead, last_day)
    subject = _("Case %(title)s needs your attention", title=case.number)
    lead = _("This case needs your attention.")
    if case.state is State.RULED:
        lead = _("The ruling can be appealed. Open the case to see what you can do.")
    if headline:
        subject = f"{subject}: {headline}"
        lead = f"{headline}. {lead}"
    return News(subject, lead, last_day)


def _queue_by_link(case: Case, key: str, news: News) -> None:
    """Queue a mail to the complainant who has no account. Its link is their secret key."""
    mail_key = f"case:{case.id}:{key}:{BY_LINK}"
    queue_mail(
        key=mail_key,
        to=case.email,
        subject=news.subject,
        text=_text(case, news),
        button=(_("Open the case"), link(f"/complaint/{case.token}", "")),
        secret=True,
    )
    _note_carried(case, Side.COMPLAINANT, mail_key)


def _queue_for_reader(case: Case, key: str, side: Side, reader: Reader, news: News) -> None:
    """Queue a mail to somebody with an account. If they are only invited, its link accepts the invitation."""
    mail_key = f"case:{case.id}:{key}:{reader.user.id}"
    path = f"/cases/{case.id}"
    text = _text(case, news)
    button = (_("Open the case"), link(path, reader.role))
    small = _("To sign in, enter this email address and we will send you a link.")
    if reader.invitation:
        # The daily job comes with the same key again, and must not make a link each time.
        if list_queued([mail_key]):
            return
        text.append(link_accepts(reader.invitation))
        button = accepting_button(reader.invitation, path)
        small = _("If you prefer paper, ask the secretariat for a copy and respond by letter.")
    queue_mail(
        key=mail_key,
        to=reader.user.email,
        subject=news.subject,
        text=text,
        button=button,
        small=small,
        user_id=reader.user.id,
        secret=reader.invitation is not None,
    )
    _note_carried(case, side, mail_key)


def _text(case: Case, news: News) -> list[Part]:
    facts = [Fact(_("Case"), case.number), Fact(_("Last day"), news.last_day)]
    return [news.lead, Facts(facts), _("The case is confidential, so this email gives no details.")]


def _note_carried(case: Case, side: Side, mail_key: str) -> None:
    """Note that this mail tells its party all that it has yet to be told, because its link opens the whole case."""
    for notice in case.list_untold(side):
        note_mails(topic_of(notice), [(side.value, mail_key)])


def delete_mails(case: Case, ending: str = "") -> None:
    pattern = f"case:{case.id}:%{ending}"
    db.session.execute(delete(NoticeMail).where(NoticeMail.mail_key.like(pattern)))
    db.session.execute(delete(Mail).where(Mail.key.like(pattern)))
