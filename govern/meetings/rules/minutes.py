"""What minutes need before they are circulated, corrected, approved and signed; their hash and extracts. Pure.

Version 1 is one hash of the whole content. Version 2 is the hash of the hashes of its *parts* (head, attendance,
corrections, each item), so that an extract shows some parts and only the hashes of the others. Each part has a
salt of its own: nobody can guess a closed item from its hash.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from enum import StrEnum
from itertools import takewhile
from typing import Any, NamedTuple, Protocol, TypeVar

from babel import Locale

from govern.kernel.actor import Actor
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.access import chairs, may_approve, may_read_minutes
from govern.meetings.rules.lifecycle import (
    CAME,
    Acts,
    Duty,
    Head,
    MeetingState,
    MinutesState,
    Outcome,
    Presence,
    Running,
    state_of,
)

# --- What minutes need before they are circulated, corrected and approved.

ARRIVING = timedelta(hours=1)
SENTENCE_END = re.compile(r"[.!?؟]\s+|\n+")
LINK = re.compile(r"(?:\w+://(?P<host>[\w.-]+)|(?P<bare>[\w.-]+\.[a-z]{2,})/)\S*", re.IGNORECASE)
SECRET = re.compile(
    r"\b(?:(?:meeting|access|conference)[ -]?)?(?:pass(?:word|code|wort)?|pwd?|pin|(?<!postal )(?<!post )code|id"
    r"|kenn(?:wort|code)|zugangscode|senha|palavra.passe|c[oó]digo(?! postal)|contraseña|clave|mot de passe)\b.*",
    re.IGNORECASE | re.DOTALL,
)
CORRECTION_DAYS = 10
"""Days for corrections after circulation; silence is consent."""

CHANGED_SINCE = _(
    "This item was changed after you opened the page. The current text is shown next to yours. "
    "Combine them, then send the answer again."
)


class Minuted(Protocol):
    """What of an agenda item circulating looks at."""

    position: int
    minute: str
    outcome: Outcome | None


def check_minutable(state: MeetingState, minutes: MinutesState) -> None:
    """Minutes and attendance are written from the start of a meeting until they are circulated."""
    if state is not MeetingState.HELD:
        raise RuleBrokenError(_("Minutes can be written once the meeting has started."))
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes are approved and can no longer be changed."))
    if minutes is MinutesState.CIRCULATED:
        raise RuleBrokenError(_("The minutes are circulated. To change their text, answer a correction."))


def check_attendance(meeting: Acts, now: datetime, minutes: MinutesState, *, corrected: bool) -> None:
    """The register opens an hour before the meeting, when people arrive, and closes when the minutes are circulated.

    Then it changes only where a correction to it was accepted.
    """
    if minutes is MinutesState.CIRCULATED and corrected:
        return
    if not arrives(meeting, now):
        check_minutable(state_of(meeting, now), minutes)


def check_room(meeting: Running, now: datetime) -> None:
    """The page of a meeting at work opens when people arrive, and closes when the minutes are approved."""
    if arrives(meeting, now):
        return
    state = state_of(meeting, now)
    if state is not MeetingState.HELD:
        raise RuleBrokenError(_("Attendance is recorded from an hour before the meeting."))
    check_tasks(state, meeting.minutes_state)


def arrives(meeting: Acts, now: datetime) -> bool:
    """Whether people come in: the hour before a called meeting."""
    return state_of(meeting, now) is MeetingState.CALLED and meeting.starts_at - now <= ARRIVING


def check_tasks(state: MeetingState, minutes: MinutesState) -> None:
    """Tasks belong to the minutes and are assigned until these are approved."""
    if state is not MeetingState.HELD:
        raise RuleBrokenError(_("Tasks can be assigned once the meeting has started."))
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes are approved. Assign the task under Tasks instead."))


def check_circulating(meeting: Running, now: datetime, items: Sequence[Minuted], presences: Sequence[Presence]) -> None:
    """Minutes go out after the meeting, when every item and every person is accounted for.

    ``items``: those without a vote, whose result would speak for them. One that was not reached needs no words.
    """
    check_minutable(state_of(meeting, now), meeting.minutes_state)
    if meeting.ended_at is None and now < meeting.ends_at:
        raise RuleBrokenError(_("The meeting is still running. Press “End the meeting” first."))
    bare = [str(i.position) for i in items if not i.minute.strip() and i.outcome is None]
    if bare:
        raise RuleBrokenError(
            _(
                "Write the minutes of every item first, or mark it as not reached. Still empty: no. %(items)s.",
                items=bare,
            )
        )
    unmarked = sum(1 for presence in presences if presence is Presence.INVITED)
    if unmarked:
        raise RuleBrokenError(
            _(
                "Record the attendance first: %(unmarked)s of %(all)s people have no entry yet.",
                unmarked=unmarked,
                all=len(presences),
            )
        )


def last_day_for_corrections(circulated_on: date) -> date:
    """The last day on which a correction is taken; both days in the cluster's calendar."""
    return circulated_on + timedelta(days=CORRECTION_DAYS)


def check_asking(minutes: MinutesState, until: date | None, today: date, text: str) -> None:
    """Corrections are asked for while the window runs."""
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes are approved and can no longer be changed."))
    if minutes is not MinutesState.CIRCULATED or until is None:
        raise RuleBrokenError(_("The minutes are not circulated yet."))
    if today > until:
        raise RuleBrokenError(_("Corrections were possible until %(day)s.", day=until))
    if not text.strip():
        raise RuleBrokenError(_("Say what should be corrected."))


def check_answering(minutes: MinutesState, *, answered: bool, accepted: bool, answer: str, lacks_text: bool) -> None:
    """A correction is answered once; refusing needs a reason, accepting the corrected text where an item has one."""
    if minutes is not MinutesState.CIRCULATED:
        raise RuleBrokenError(_("Corrections can be answered only while the minutes are circulated."))
    if answered:
        raise RuleBrokenError(_("This correction has already been answered."))
    if accepted and lacks_text:
        raise RuleBrokenError(_("Write the corrected text of the item."))
    if not accepted and not answer.strip():
        raise RuleBrokenError(_("Say why you refuse the correction. The person who asked for it reads the reason."))


@dataclass(frozen=True, slots=True)
class ListChange:
    """What a correction changes on the attendance list: one person's line, or (no ``line_id``) a line that is missing.

    Empty text and no ``presence`` keep what stands; ``off`` takes the person off the list.
    """

    line_id: int | None
    name: str = ""
    organisation: str = ""
    presence: Presence | None = None
    off: bool = False

    @property
    def is_empty(self) -> bool:
        return not (self.name or self.organisation or self.presence or self.off)


def check_unchanged(written_on: str | None, text: str) -> None:
    """A corrected text replaces only the text it was written on (None: whoever writes has just read it)."""
    if written_on is not None and written_on != text_mark(text):
        raise RuleBrokenError(CHANGED_SINCE)


def check_corrected(text: str, new_text: str, answer: str) -> None:
    """Nobody is told that a correction was taken over while the text stays; a task put right is named in the answer."""
    if new_text.split() == text.split() and not answer.strip():
        raise RuleBrokenError(
            _(
                "The text of the item has not changed. Correct it below. If you corrected something else, such "
                "as a task, say so in the answer."
            )
        )


def check_list_change(change: ListChange | None) -> ListChange:
    """Taking a correction to the attendance over changes the list at once. The change, when there is one."""
    if change is None or change.is_empty:
        raise RuleBrokenError(
            _("Choose the person and write the correction, so that the list changes with your answer.")
        )
    if change.line_id is None and not change.name:
        raise RuleBrokenError(_("Give the name of the person who is missing from the list."))
    return change


def check_approving(
    minutes: MinutesState, *, until: date | None, today: date | None, unanswered: int, undeclared: Sequence[int]
) -> None:
    """Minutes are approved when every correction is answered, every embedded vote declared, and the window over.

    ``today``: None where a meeting approves them, which may do so at any time.
    """
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes are already approved."))
    if minutes is not MinutesState.CIRCULATED or until is None:
        raise RuleBrokenError(_("Circulate the minutes before you approve them."))
    if unanswered:
        raise RuleBrokenError(_("Answer the corrections first. Still open: %(unanswered)s.", unanswered=unanswered))
    if undeclared:
        raise RuleBrokenError(_("Declare the results first. Items with an open vote: %(items)s.", items=undeclared))
    if today is not None and today <= until:
        raise RuleBrokenError(
            _("Corrections can be asked for until %(day)s. You can approve the minutes after that day.", day=until)
        )


def without_access(place: str) -> str:
    """The place without the way into a video call: of a link its host, and nothing from a word like "password" on.

    Whatever has a digit and stands behind a link goes too: passwords are pasted there without a word.
    """
    link = LINK.search(place)
    if link is not None:
        parts = re.split(r"(?<=[,;|])", LINK.sub("", place[link.end() :]))
        rest = "".join(part for part in parts if not re.search(r"\d", part))
        place = place[: link.start()] + (link["host"] or link["bare"]) + rest
    found = SECRET.sub("", place).rstrip(" ,;|:(/-")
    return found if link or found != place.rstrip(" ,;|:(/-") else place


def join_texts(theirs: str, own: str) -> str:
    """Both texts; the sentences with which they begin alike stand there once."""
    alike = "".join(sign for sign, same in takewhile(lambda pair: pair[0] == pair[1], zip(theirs, own, strict=False)))
    begins = max((found.end() for found in SENTENCE_END.finditer(alike)), default=0)
    return f"{theirs}\n\n{own[begins:]}".strip()


def text_mark(text: str) -> str:
    """Tells one text from another: what a page holds of the text that it was opened with."""
    return sha256_hex(text.encode())[:16]


# --- How minutes end: who signs them, and what may still be said afterwards.


class Attended(Protocol):
    """What of a line of the attendance list says who presided."""

    duty: Duty | None
    seat_id: int | None
    user_id: int | None
    presence: Presence


Line = TypeVar("Line", bound=Attended)


class Held(Protocol):
    """When which body met."""

    body_id: int
    starts_at: datetime


class Signing(Protocol):
    """A meeting with the account of who presided over it, None where nobody is noted."""

    @property
    def meeting(self) -> Head:
        """The meeting."""

    @property
    def signatory(self) -> int | None:
        """The account of that person."""


def who_presided(lines: Iterable[Line]) -> Line | None:
    """Whoever is noted as chair; else the first seat, in their order, whose holder came.

    None in an assembly of which nothing is noted.
    """
    listed = list(lines)
    noted = next((line for line in listed if line.duty is Duty.CHAIR), None)
    return noted or next((line for line in listed if line.seat_id and line.presence in CAME), None)


def may_sign(actor: Actor, signing: Signing) -> bool:
    """Whoever presided over a meeting may sign its minutes (chairs, where that is not known)."""
    if signing.signatory is not None:
        return actor.user_id == signing.signatory
    return chairs(actor, signing.meeting)


def may_upload_signed(actor: Actor, signing: Signing) -> bool:
    """The secretariat, chairs and whoever presided may upload and withdraw a signed PDF of minutes or an extract."""
    if may_approve(actor, signing.meeting):
        return True
    return may_sign(actor, signing) and may_read_minutes(actor, signing.meeting)


def check_signing(minutes: MinutesState, signed_at: datetime | None) -> None:
    """Approved minutes are signed once."""
    if minutes is not MinutesState.APPROVED:
        raise RuleBrokenError(_("Minutes can be signed once they are approved."))
    if signed_at is not None:
        raise RuleBrokenError(_("The minutes are already signed."))


def check_addendum(minutes: MinutesState, text: str) -> None:
    """Sealed minutes do not change; what is to be said later stands beside them."""
    if minutes is not MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes are not approved yet. Correct them instead."))
    if not text.strip():
        raise RuleBrokenError(_("Write what is to be added."))


def check_deciding(of: Held, by: Held, now: datetime) -> None:
    """Minutes are approved by a later meeting of the same body, from its start on."""
    if of.body_id != by.body_id or by.starts_at <= of.starts_at:
        raise RuleBrokenError(_("Choose a later meeting of the same body."))
    if by.starts_at > now:
        raise RuleBrokenError(_("That meeting has not begun yet."))


# --- Where minutes contradict themselves. Hints for whoever is about to circulate them, never an obstacle.

LANGUAGES = ("en", "de", "es", "fr", "pt")
"""Languages whose names of months are understood in a day that is written out."""
_NUMBERS = re.compile(
    r"\b(?P<y>\d{4})-(?P<m>\d{1,2})-(?P<d>\d{1,2})\b|\b(?P<D>\d{1,2})[./](?P<M>\d{1,2})[./](?P<Y>\d{4})\b"
)
_WORDS = re.compile(r"\b(\d{1,2})\.?(?:st|nd|rd|th)?\s+(?:de\s+|of\s+)?([^\W\d_]{3,})\s+(?:de\s+)?(\d{4})\b")


class Doubt(StrEnum):
    """What does not fit together."""

    SILENT = "silent"
    VOTED_AWAY = "voted_away"
    NAMED_AWAY = "named_away"
    OTHER_DAY = "other_day"
    NO_CHAIR = "no_chair"


class Hint(NamedTuple):
    """``item``: the number of the agenda item, 0 for the attendance; ``who``: names, or a day."""

    doubt: Doubt
    item: int
    who: str


class Listed(NamedTuple):
    """Somebody on the attendance list; ``key``: whose vote it stands for (a member or a seat)."""

    name: str
    key: int | None
    came: bool
    presides: bool


class Told(NamedTuple):
    """An item with its minutes, the days of the tasks agreed under it, and who took part in its vote (by key).

    ``voters``: key -> (name, whether it voted), of a vote that was held in the meeting.
    """

    position: int
    minute: str
    due: Sequence[date]
    voters: Mapping[int, tuple[str, bool]]


def find_hints(people: Sequence[Listed], items: Sequence[Told]) -> list[Hint]:
    """Everything that the reader of the minutes would stumble over, in the order of the agenda."""
    found = [] if any(one.presides for one in people) else [Hint(Doubt.NO_CHAIR, 0, "")]
    came = {one.key for one in people if one.came}
    away = [one for one in people if not one.came]
    for item in items:
        found += _of_votes(item, came, {one.key for one in away} - came)
        named = [one.name for one in away if re.search(rf"\b{re.escape(_surname(one.name))}\b", item.minute)]
        found += [Hint(Doubt.NAMED_AWAY, item.position, name) for name in named]
        days = set(days_in(item.minute))
        if days and item.due and days.isdisjoint(item.due):
            found.append(Hint(Doubt.OTHER_DAY, item.position, min(days).isoformat()))
    return found


def _of_votes(item: Told, came: Collection[int | None], away: Collection[int | None]) -> Iterator[Hint]:
    silent = [name for key, (name, voted) in item.voters.items() if key in came and not voted]
    if silent:
        yield Hint(Doubt.SILENT, item.position, ", ".join(silent))
    for key, (name, voted) in item.voters.items():
        if voted and key in away:
            yield Hint(Doubt.VOTED_AWAY, item.position, name)


def _surname(name: str) -> str:
    return name.rsplit(maxsplit=1)[-1] if name.split() else name


def days_in(text: str) -> Iterator[date]:
    """The days that a text names with their year: 2027-01-31, 31.1.2027, 31 January 2027, 31 de janeiro de 2027."""
    for found in _NUMBERS.finditer(text):
        parts = found.groupdict()
        yield from _day(*(int(parts[small] or parts[small.upper()]) for small in "ymd"))
    for day, month, year in _WORDS.findall(text):
        if number := MONTHS.get(month.casefold()):
            yield from _day(int(year), number, int(day))


def _day(year: int, month: int, day: int) -> Iterator[date]:
    try:
        yield date(year, month, day)
    except ValueError:
        return


def _months() -> dict[str, int]:
    names = [Locale(language).months["format"][width] for language in LANGUAGES for width in ("wide", "abbreviated")]
    return {name.rstrip(".").casefold(): number for known in names for number, name in known.items()}


MONTHS = _months()


FIRST, FORMAT, EXTRACT = "govern-minutes/1", "govern-minutes/2", "govern-extract/1"
EXTRACT_FILE = "extract.json"
MINUTES_DOCUMENT = "minutes"
EXTRACT_DOCUMENT = "extract"
"""The kinds of issued documents that approved minutes are stored as."""
HEAD = "head"
Parts = Mapping[str, Mapping[str, Any]]


def hash_of_first(content: Mapping[str, object]) -> str:
    """The hash of minutes of version 1."""
    return digest({"format": FIRST, **content})


def item_part(position: int) -> str:
    return f"item {position}"


def salted(parts: Parts, salt: str) -> Parts:
    """Each part with its own salt, which tells nothing of the others'."""
    return {name: {**part, "salt": sha256_hex(f"{salt}|{name}".encode())} for name, part in parts.items()}


def hash_of(parts: Parts, others: Mapping[str, str] | None = None) -> str:
    """The hash of minutes of version 2; ``others``: the hashes of the parts that are not at hand."""
    hashes = {**(others or {}), **{name: digest(part) for name, part in parts.items()}}
    return digest({"format": FORMAT, "parts": hashes})


def extract_of(parts: Parts, positions: Collection[int]) -> dict[str, object]:
    """The head and these items, with the hashes of everything else."""
    shown = {HEAD, *map(item_part, positions)}
    return {
        "format": EXTRACT,
        "minutes_hash": hash_of(parts),
        "parts": {name: part for name, part in parts.items() if name in shown},
        "others": {name: digest(part) for name, part in parts.items() if name not in shown},
    }


def fits_seal(extract: Mapping[str, Any]) -> bool:
    """Whether what an extract shows belongs to the minutes whose hash it names."""
    return bool(hash_of(extract["parts"], extract["others"]) == extract["minutes_hash"])


def tell_extract(extract: Mapping[str, Any]) -> Iterator[str]:
    """What an extract says, to be compared with the paper."""
    head = extract["parts"][HEAD]
    yield f"Minutes of {head['title']} ({head['body']}, {head['cluster']}), {head['starts_at']}."
    yield f"They are sealed with the fingerprint {extract['minutes_hash']}."
    items = (part for name, part in extract["parts"].items() if name != HEAD)
    for item in sorted(items, key=lambda part: part["position"]):
        yield f"Item {item['position']}: {item['title']}"
        for vote in item["votes"]:
            number = f"Decision {vote['number']}" if vote["number"] else "No decision"
            winners = f": {'; '.join(vote['winners'])}" if vote["winners"] else ""
            yield f"  {number}, {vote['title']}: {'annulled' if vote['annulled'] else vote['outcome']}{winners}"
            yield from (f"    {line}" for line in vote["text"].splitlines() if line.strip())
