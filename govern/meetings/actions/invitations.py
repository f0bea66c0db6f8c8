"""The mails to whoever is invited, with their calendar entries and the address for the answer."""

from collections.abc import Callable, Collection, Iterable, Sequence
from datetime import UTC, datetime, timedelta
from email.utils import parseaddr
from functools import cache
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from flask_babel import get_locale, ngettext
from flask_babel import gettext as _
from itsdangerous import BadSignature, URLSafeSerializer

from govern import texts
from govern.config import address, secret, sender
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import NotFoundError
from govern.meetings import signals
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.attendance import Addressee
from govern.meetings.queries.meetings import VoteLine, get_meeting, list_items, votes_by_item
from govern.meetings.queries.votes import is_for_all, most_proxies
from govern.meetings.rules.competition import names_no_subject
from govern.meetings.rules.lifecycle import Participant
from govern.meetings.rules.presence import Needed
from govern.people.accounts.queries.people import list_holders
from govern.services.attachments.queries import papers_of
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import day_text, link, queue_mail, zone_text
from govern.services.notifications.actions.sending import Enclosure
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote, Words, parts_of
from govern.voting.votes.queries.motions import readable
from govern.voting.votes.rules.lifecycle import VoteState

# --- The address at which somebody invited answers without signing in: signed, not kept.


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(secret(), salt="meeting")


def reply_token(meeting_id: int, user_id: int) -> str:
    """Names a meeting and one person invited to it."""
    return str(_signer().dumps([meeting_id, user_id]))


def read_token(token: str) -> tuple[int, int]:
    """(meeting, person) of a token; NotFoundError for any other text."""
    try:
        meeting_id, user_id = _signer().loads(token)
    except (BadSignature, TypeError, ValueError):
        raise NotFoundError from None
    return int(meeting_id), int(user_id)


# --- A meeting as people's calendars know it (RFC 5545, RFC 5546).

if TYPE_CHECKING:
    from icalendar import Event

PRODUCT = "-//Govern//Meetings//EN"
INVITED, NOT_AWAITED = "meeting", "meeting-left"
"""What mails enclose: the meeting as it stands for somebody invited, or its end for who is off the list."""


def invitation(meeting_id: int, to: str) -> Enclosure:
    """The entry for somebody invited; it takes itself out of the calendar once the meeting is cancelled."""
    meeting = get_meeting(meeting_id)
    return _enclosed(meeting, "REQUEST" if meeting.cancelled_at is None else "CANCEL", to)


def not_awaited(meeting_id: int, to: str) -> Enclosure:
    """Takes the entry out of the calendar of somebody who is no longer invited."""
    return _enclosed(get_meeting(meeting_id), "CANCEL", to)


def _enclosed(meeting: Meeting, method: str, to: str) -> Enclosure:
    media_type = f"text/calendar; method={method}"
    return Enclosure(f"meeting-{meeting.id}.ics", media_type, calendar_entry(meeting, method, to=to))


def calendar_entry(meeting: Meeting, method: str = "PUBLISH", *, to: str = "") -> bytes:
    """A file with the entry alone. ``to``: whom a REQUEST or CANCEL is sent to."""
    from icalendar import Calendar  # noqa: PLC0415 - 4 MB for few mails

    found = Calendar()
    found.add("prodid", PRODUCT)
    found.add("version", "2.0")
    found.add("method", method)
    found.add_component(event_of(meeting, method, to=to))
    return bytes(found.to_ical())


def event_of(meeting: Meeting, method: str = "PUBLISH", *, to: str = "") -> "Event":
    """The entry, which replaces the one imported before."""
    from icalendar import Event, vCalAddress, vText  # noqa: PLC0415 - as above

    # The installation's own address, not the request's: whoever imports the file from elsewhere has the same meeting.
    link, cluster = address(f"/meetings/{meeting.id}"), get_cluster()
    organizer = vCalAddress(f"mailto:{cluster.help_email or parseaddr(sender())[1]}")
    organizer.params["CN"] = vText(cluster.name)
    event = Event()
    event.add("uid", f"meeting-{meeting.id}@{urlsplit(link).hostname}")
    event.add("dtstamp", clock.now())  # of this file, so that it is newer than any imported before
    event.add("dtstart", meeting.starts_at.astimezone(UTC))
    event.add("dtend", meeting.ends_at.astimezone(UTC))
    event.add("summary", meeting.title)
    event.add("location", vText(meeting.shown_place))
    event.add("organizer", organizer)
    event.add("url", link)
    event.add("description", f"{meeting.body.name}\n{link}")
    event.add("sequence", _sequence(meeting, method))
    dropped = meeting.cancelled_at is not None or method == "CANCEL"
    event.add("status", "CANCELLED" if dropped else "CONFIRMED" if meeting.called_at else "TENTATIVE")
    if to:
        attendee = vCalAddress(f"mailto:{to}")
        attendee.params["RSVP"] = vText("FALSE")  # people answer on the page, where the register is
        event.add("attendee", attendee)
    return event


def _sequence(meeting: Meeting, method: str) -> int:
    """Raised by every change (RFC 5546, 2.1.4); a notice after a CANCEL for one person stands above that one."""
    called, dropped = meeting.called_at is not None, meeting.cancelled_at is not None
    return meeting.moves + 2 * meeting.late_notices + called + (dropped or method == "CANCEL")


# --- The mails to whoever is invited: the notice, another time or place, the end of it. Each updates the calendar.

Letter = Callable[[Participant | None], Words]
"""Writes the mail in the language now in force: to a person, or to the address of a member without a delegate."""
LONGEST_TEXT = 20_000
"""Of one motion in a notice; a longer one is read on the page."""


def called(meeting: Meeting, people: Sequence[Participant], others: Sequence[Addressee] = ()) -> None:
    """The notice: the agenda with what will be voted, the second call, the way to a proxy."""
    if not people and not others:
        return
    items = list_items(meeting.id)
    count = len(papers_of("agenda_item", *(item.id for item in items)))
    votes = votes_by_item([item.id for item in items])
    prepared = [each for lines in votes.values() for each in lines if each.sheet.state is VoteState.PREPARED]
    for_all = {each.vote.id for each in prepared if is_for_all(each.sheet)}
    by_proxy = signals.proxies.find() is not None and most_proxies(meeting) > 0

    @cache
    def agenda(_language: str) -> Listing:
        return Listing([_agenda_item(item, votes.get(item.id, ()), for_all) for item in items], _("Agenda"))

    def letter(person: Participant | None) -> Words:
        invited = _("You are invited to a meeting of the %(body)s.", body=meeting.body.name)
        text: list[Part] = [invited, Facts(_facts(meeting)), _second_call(meeting)]
        papers = ngettext("%(num)s paper", "%(num)s papers", count) if count else _("Papers")
        more: list[Part] = [agenda(str(get_locale())), meeting.statement, f"{papers}:\n{_link(meeting, person)}"]
        if by_proxy and person and person.member_id:
            way = link(f"/meetings/{meeting.id}/proxies", person.role)
            more.insert(0, _("If you cannot come, another member can vote for you:\n%(link)s", link=way))
        subject = _("Notice: %(title)s, %(when)s", title=meeting.title, when=_when(meeting.starts_at))
        return _asking(meeting, person, Words(subject=subject, text=text, more=more))

    # Whoever is off the list in between, and comes after all, gets it again.
    _send(f"meeting-called:{meeting.id}:{clock.now():%Y%m%d%H%M%S}", meeting, people, letter, others)


def moved(meeting: Meeting, people: Iterable[Participant], others: Sequence[Addressee], *, was: datetime) -> None:
    """Another time or place. ``was``: when it was to begin."""

    def letter(person: Participant | None) -> Words:
        said = _("The meeting of the %(body)s has moved.", body=meeting.body.name)
        facts = [*_facts(meeting), Fact(_("Was planned for"), _when(was))]
        words = Words(
            subject=_("Moved: %(title)s, now %(when)s", title=meeting.title, when=_when(meeting.starts_at)),
            text=[said, Facts(facts), _second_call(meeting)],
            more=_("Agenda and papers:\n%(link)s", link=_link(meeting, person)),
        )
        return _asking(meeting, person, words)

    _send(f"meeting-moved:{meeting.id}:{meeting.moves}", meeting, people, letter, others)


def cancelled(meeting: Meeting, people: Iterable[Participant], others: Sequence[Addressee]) -> None:

    def letter(person: Participant | None) -> Words:
        return Words(
            subject=_("Cancelled: %(title)s, %(when)s", title=meeting.title, when=_when(meeting.starts_at)),
            text=[
                _("The meeting of the %(body)s does not take place.", body=meeting.body.name),
                Facts(_facts(meeting)),
                Quote(meeting.cancel_reason, _("Reason")),
            ],
            button=(_("See the meeting"), _link(meeting, person)),
        )

    _send(f"meeting-cancelled:{meeting.id}", meeting, people, letter, others)


def not_invited(meeting: Meeting, people: Iterable[Participant]) -> None:
    """To who is off the list: its post has changed hands, or whoever sent it comes after all."""

    def letter(_person: Participant | None) -> Words:
        return Words(
            subject=_("No longer invited: %(title)s, %(when)s", title=meeting.title, when=_when(meeting.starts_at)),
            text=[
                _("You need not come to this meeting any more. Somebody else represents your organisation."),
                Facts(_facts(meeting)),
            ],
            more=_("Is this wrong? Write to %(help)s.", help=get_cluster().help_email or get_cluster().name),
        )

    key = f"meeting-left:{meeting.id}:{clock.now():%Y%m%d%H%M%S}"
    _send(key, meeting, people, letter, enclosed=NOT_AWAITED)


def quorum_in_danger(meeting: Meeting, needed: Needed) -> None:
    """To the secretariat, once: too few have said that they come."""
    for user in list_holders({Role.SECRETARIAT}, today_here()):
        with translated_for(user):
            subject = _("Quorum at risk: %(title)s, %(when)s", title=meeting.title, when=_when(meeting.starts_at))
            text = _(
                "%(here)s of %(entitled)s said yes, %(least)s are needed. Ask those who have not answered.",
                here=needed.here,
                entitled=needed.entitled,
                least=needed.least,
            )
            queue_mail(
                key=f"quorum-danger:{meeting.id}:{meeting.moves}:{user.id}",
                to=user.email,
                subject=subject,
                text=text,
                button=(_("See who has answered"), link(f"/meetings/{meeting.id}", Capacity.STAFF)),
                user_id=user.id,
            )


def _send(  # noqa: PLR0913 - who gets what
    key: str,
    meeting: Meeting,
    people: Iterable[Participant],
    letter: Letter,
    others: Sequence[Addressee] = (),
    *,
    enclosed: str = INVITED,
) -> None:
    """To everybody once, also who represents several organisations."""
    for person in {each.user_id: each for each in people}.values():
        with translated_for(person):
            queue_mail(
                key=f"{key}:{person.user_id}",
                to=person.email,
                user_id=person.user_id,
                enclosure=f"{enclosed}:{meeting.id}",
                **letter(person),
            )
    with translated_for():
        for to in dict.fromkeys(to for member in others for to in member.addresses):
            queue_mail(
                key=f"{key}:{sha256_hex(to.encode())[:16]}", to=to, enclosure=f"{enclosed}:{meeting.id}", **letter(None)
            )


def _asking(meeting: Meeting, person: Participant | None, words: Words) -> Words:
    """With the way to answer."""
    if person is not None:
        token = reply_token(meeting.id, person.user_id)
        words["button"] = (_("Say whether you are coming"), address(f"/meetings/replies/{token}"))
    else:
        no_delegate = _(
            "Your organisation has no delegate in Govern yet. If another mail invited you to Govern, open its link. "
            "Otherwise tell the secretariat who comes."
        )
        words["text"] = [*parts_of(words["text"]), no_delegate]
    return words


def _second_call(meeting: Meeting) -> str:
    if not meeting.second_call_after:
        return ""
    said: str = _(
        "Without a quorum the meeting is held on second call, in the same place and with the same agenda: %(when)s.",
        when=_when(meeting.starts_at + timedelta(minutes=meeting.second_call_after)),
    )
    return said


def _facts(meeting: Meeting) -> list[Fact]:
    return [
        Fact(_("Meeting"), meeting.title, wraps=True),
        Fact(_("When"), _when(meeting.starts_at)),
        Fact(_("Place"), meeting.shown_place, wraps=True),
    ]


def _agenda_item(item: AgendaItem, votes: Sequence[VoteLine], for_all: Collection[int]) -> Item:
    """Words that are closed, or that a conflict of interest may hide from somebody, stay on the agenda's page."""
    if item.confidential:
        return Item(item.title, item.position)
    guarded = item.earlier_vote_id is not None or votes  # somebody may still be recused when a vote opens
    told = [
        "" if guarded else item.purpose,
        _("Nothing is decided under this item.") if names_no_subject(item.title) else "",
    ]
    for each in (each for each in votes if each.sheet.state is VoteState.PREPARED):
        shown = each.vote.id in for_all and len(each.sheet.text) <= LONGEST_TEXT
        told.append(_("Vote: %(title)s", title=each.sheet.motion.title))
        told.append(texts.plain(readable(each.sheet.text)) if shown else _("The text is on the page of the meeting."))
        told += [f"- {option}" for option in each.options if shown]
    return Item(item.title, item.position, note="\n".join(filter(None, told)))


def _when(instant: datetime) -> str:
    zone = get_cluster().zone
    hour = f"{instant.astimezone(clock.zone_of(zone)):%H:%M}"
    return f"{day_text(clock.local_day(instant, zone))}, {hour} ({zone_text(zone)})"


def _link(meeting: Meeting, person: Participant | None) -> str:
    return link(f"/meetings/{meeting.id}", person.role if person else "")
