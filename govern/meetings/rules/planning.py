"""An agenda as people write it, what a meeting needs before it is called, and when the body meets again. Pure."""

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from itertools import pairwise
from textwrap import dedent
from typing import Protocol

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.lifecycle import CAME, ItemKind, MeetingState, MinutesState, Presence
from govern.meetings.rules.minutes import check_minutable
from govern.voting.bylaws.rules.roll import days_between
from govern.voting.bylaws.rules.terms import Terms

# --- What a meeting needs before it is called, and when it is cancelled.


def check_period(starts_at: datetime, ends_at: datetime) -> None:
    """A meeting ends after it starts, within the same day and night."""
    if ends_at <= starts_at:
        raise InputError(_("The meeting must end after it starts."))
    if ends_at - starts_at > timedelta(hours=24):
        raise InputError(_("A meeting can last one day at most. Plan one meeting for each day."))


def check_prepared(state: MeetingState) -> None:
    """Date, place and agenda are fixed by the call."""
    if state is not MeetingState.PREPARED:
        raise RuleBrokenError(_("The agenda can be changed only until the meeting is called."))


def check_late_item(state: MeetingState, minutes: MinutesState, agreed_by: str) -> None:
    """What nobody could foresee is added in the meeting, where those present agree to take it."""
    check_minutable(state, minutes)
    if not agreed_by.strip():
        raise InputError(_("Say who agreed to add this item. It was not in the notice."))


def days_for_vote(terms: Terms, announced: date | None, today: date, holidays: Collection[date]) -> int:
    """How many days from today must pass before a vote may open, if notice of it is given today at the latest."""
    since = announced or today
    first = since + timedelta(days=max(terms.notice_days, terms.consultation_days))
    while days_between(since, first, terms, holidays) < terms.notice_days:
        first += timedelta(days=1)
    return (first - today).days


def members_needed(members: int, percent: int) -> int:
    """How many members it takes to demand an assembly."""
    return max(-(-members * percent // 100), 1)


def check_call(  # noqa: PLR0913 - all that a call rests on
    state: MeetingState, *, given: int, asked: int, items: int, participants: int, short_notice: str
) -> None:
    """A call needs an agenda, somebody to invite, and the days of notice ``asked`` or a reason for fewer."""
    check_prepared(state)
    if given < 0:
        raise RuleBrokenError(_("The day of the meeting has passed. Change the date first."))
    if not items:
        raise RuleBrokenError(_("The agenda is empty. Add at least one item before you call the meeting."))
    if not participants:
        raise RuleBrokenError(
            _("Nobody can be invited: all seats of this body are vacant, and no member has a delegate.")
        )
    _check_notice(given, asked, short_notice)


def _check_notice(given: int, asked: int, reason: str) -> None:
    if given < asked and not reason.strip():
        raise RuleBrokenError(
            _(
                "The by-laws ask for %(asked)s days of notice. This leaves %(given)s. Choose a later day, or say "
                "why the notice is shorter. The reason is recorded.",
                asked=asked,
                given=given,
            )
        )


def check_moving(state: MeetingState, *, given: int, asked: int, same_day: bool, short_notice: str) -> None:
    """A called meeting moves until it begins; another day needs the notice of a call, or a reason for less."""
    if state is not MeetingState.CALLED:
        raise RuleBrokenError(_("This meeting can no longer be moved."))
    if given < 0:
        raise RuleBrokenError(_("This day has passed. Choose a later one."))
    if not same_day:
        _check_notice(given, asked, short_notice)


def check_answerable(state: MeetingState) -> None:
    """People answer from the call until the meeting begins."""
    if state is not MeetingState.CALLED:
        raise RuleBrokenError(_("You can answer only until the meeting begins."))


def took_place(minutes: MinutesState, presences: Iterable[Presence], said: Iterable[str]) -> bool:
    """Whether somebody is noted as having come, or anything is minuted."""
    return minutes is not MinutesState.DRAFT or bool(CAME.intersection(presences)) or any(said)


def may_be_cancelled(state: MeetingState, *, took_place: bool) -> bool:
    """Until it starts; afterwards where it did not take place."""
    return state in {MeetingState.PREPARED, MeetingState.CALLED} or (state is MeetingState.HELD and not took_place)


def check_cancelling(state: MeetingState, reason: str, *, took_place: bool) -> None:
    """A meeting that does not take place is cancelled, with a reason."""
    if not may_be_cancelled(state, took_place=took_place):
        raise RuleBrokenError(_("This meeting can no longer be cancelled."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the meeting is cancelled. Everybody invited reads the reason."))


# --- When a body meets again, and what that meeting is called.

USUAL = timedelta(weeks=8)
SHORTEST = timedelta(weeks=1)


def next_day(days: Sequence[date], earliest: date) -> date:
    """As long after the last meeting as that one was after the one before, on the same weekday, ``earliest`` or later.

    ``days``: on which the body met, the last first.
    """
    last, *before = days
    gap = max(last - before[0], SHORTEST) if before else USUAL
    found = last + timedelta(weeks=round(gap / SHORTEST))
    while found < earliest:
        found += SHORTEST
    return found


def next_title(title: str, was: date, now: date, months: Sequence[str]) -> str:
    """The same title; a year or the name of a month in it is that of the new day. ``months``: January first."""
    before, after = months[was.month - 1], months[now.month - 1]
    title = re.sub(rf"\b{was.year}\b", str(now.year), title)
    return re.sub(rf"\b{re.escape(before)}\b", after, title)


Kinds = Mapping[str, ItemKind]
"""Words for the kinds of items, in small letters: "decision", "zur information"."""
DASH = re.compile(r"\s+[-\u2013\u2014]+\s+")
NUMBER = re.compile(
    r"(?:(?P<word>item|point|top|punkt|punto|ponto|no|nr|tagesordnungspunkt|بند)\.?\s*)?"
    r"(?P<number>\d{1,2})(?P<under>(?:\.\d{1,2})*)(?P<end>[.):]|\t|(?=\s))\s*(?=\S)",
    re.IGNORECASE,
)
BULLET = re.compile(r"(?:[-*+\u2022\u00b7\u25aa\u25e6\u2023\u2013\u2014]|[a-z]\))\s+")
CLOCK = re.compile(
    r"(\d{1,2})[:h](\d{2})(?:\s*[-\u2013\u2014]\s*(\d{1,2})[:h](\d{2}))?\s*(?:[-\u2013\u2014:|]\s*)?(?=\S)"
)
UNIT = r"(?:min(?:s|ut\w*)?\.?|['\u2032\u2019]|دقيقة|دقائق)"
LASTS = re.compile(rf"(?:(\d)\s*h(?:\s*(\d\d)\s*(?:{UNIT})?)?|(\d{{1,3}})\s*{UNIT})", re.IGNORECASE)
AT_END = re.compile(rf"[\s,;:\u2013\u2014-]+(\d{{1,3}})\s*{UNIT}\s*$", re.IGNORECASE)
QUOTED = re.compile(r"^(?:> ?)+", re.MULTILINE)
BRACKETS = re.compile(r"\s*[(\[]([^()\[\]]*)[)\]]")


CLOSED = ("closed", "closed session", "confidential", "reservado", "confidencial")
"""Words in brackets that keep an item with the body."""
LONGEST = 400
"""Nothing is looked for in a line that is longer: it is no title."""


class Written(Protocol):
    """An item as it stands on the agenda."""

    title: str
    purpose: str
    kind: ItemKind
    minutes_planned: int
    confidential: bool


@dataclass(frozen=True, slots=True)
class ItemText:
    """One item of a typed agenda. ``minutes_planned`` and ``kind``: None where nothing is said; ``line`` names it."""

    title: str
    purpose: str = ""
    minutes_planned: int | None = None
    kind: ItemKind | None = None
    line: int = 0
    confidential: bool = False


def agenda_text(items: Iterable[Written | ItemText], kinds: Kinds, closed: str = CLOSED[0]) -> str:
    """The agenda as text that ``read_agenda`` understands; ``closed``: one of CLOSED."""
    names = {kind: word for word, kind in reversed(list(kinds.items()))}
    return "\n".join(_text_of(number, item, names, closed) for number, item in enumerate(items, 1))


def _text_of(number: int, item: Written | ItemText, names: Mapping[ItemKind, str], closed: str) -> str:
    facts = [f"{item.minutes_planned} min"] if item.minutes_planned else []
    facts += [names[item.kind]] if item.kind else []
    facts += [closed] if item.confidential else []
    head = f"{number}. {item.title}" + (f" ({', '.join(facts)})" if facts else "")
    return "\n".join([head, *(f"   {line}" for line in item.purpose.splitlines())])


def read_agenda(text: str, kinds: Kinds, known: Sequence[str] = ()) -> tuple[list[ItemText], list[str]]:
    """The items, and lines that belong to none: greetings above item 1 and below the last one.

    One line an item, numbered, with bullets or plain; what is indented or follows without a number says what the item
    is for, as does what stands after a dash. ``known``: titles that stand on the agenda already, dashes included.
    """
    lines = dedent(QUOTED.sub("", text.replace("\r", "").replace("\u00a0", " "))).split("\n")
    begins = _beginning(lines)
    items: list[tuple[int, str, list[str]]] = []
    left_out: list[str] = []
    for number, line in enumerate(lines, 1):
        subject = begins(line, len(items)) if line.strip() else None
        if subject is not None:
            items.append((number, subject, []))
        elif line.strip() and items:
            items[-1][2].append(line.strip())
        elif line.strip():
            left_out.append(line.strip())
    if begins is not _plain and (end := _mail_ends(lines, [number for number, *_rest in items])):
        closing = [line.strip() for line in lines[end:] if line.strip()]
        del items[-1][2][-len(closing) :]
        left_out += closing
    return [_item(*item, kinds, known) for item in items], left_out


def _mail_ends(lines: Sequence[str], items: Sequence[int]) -> int:
    """Where the end of a mail stands apart below the last item; 0 where items are explained in this way."""
    if len(items) == 1 or any(_apart(lines, item, after - 1) for item, after in pairwise(items)):
        return 0
    return _apart(lines, items[-1], len(lines))


def _apart(lines: Sequence[str], first: int, last: int) -> int:
    """Where text begins at the margin behind an empty line, 0 for nowhere."""
    return next((at for at in range(first + 1, last) if not lines[at - 1].strip() and lines[at][:1].strip()), 0)


_Begins = Callable[[str, int], str | None]
"""Of a line, after so many items: the subject when an item begins with it, None where it belongs to the one above."""


def _beginning(lines: Sequence[str]) -> _Begins:
    """How the items of this text begin."""
    if any(_numbered(line, 0) for line in lines):
        return _numbered
    first = next((line for line in lines if line.strip()), "")
    return _bulleted if BULLET.match(first) else _plain


def _numbered(line: str, before: int) -> str | None:
    """Numbered from 1; "3.1" is part of item 3, and a number without a dot counts only where it is the next."""
    found = NUMBER.match(line)
    if found is None or found["under"] or CLOCK.match(line):
        return None
    is_next = int(found["number"]) == before + 1
    return line[found.end() :] if is_next or (before and (found["end"] or found["word"])) else None


def _bulleted(line: str, _before: int) -> str | None:
    found = BULLET.match(line)
    return line[found.end() :] if found else None


def _plain(line: str, _before: int) -> str | None:
    return None if line[0].isspace() or BULLET.match(line) else line


def _item(line: int, subject: str, below: Sequence[str], kinds: Kinds, known: Sequence[str]) -> ItemText:
    subject = " ".join(subject.split())
    found = ItemText(subject, "\n".join(below), line=line)
    if len(subject) > LONGEST:
        return found
    if clock := CLOCK.match(subject):
        found = replace(found, title=subject[clock.end() :], minutes_planned=_between(*clock.groups()))
    found = _facts(found, kinds)
    title, *parts = DASH.split(found.title)
    lasts: list[int | None] = [each for part in parts if (each := _minutes(part)) is not None]
    if found.title in known or (not lasts and (below or any(part.strip().isdecimal() for part in parts))):
        return found
    told = " \u2013 ".join(part.strip() for part in parts if _minutes(part) is None)
    purpose = "\n".join(part for part in (told, found.purpose) if part)
    return replace(found, title=title.strip(), purpose=purpose, minutes_planned=(lasts or [found.minutes_planned])[0])


def _minutes(said: str) -> int | None:
    """``15 min`` or ``1 h 30``; None for what is no duration."""
    found = LASTS.fullmatch(said.strip())
    if found is None:
        return None
    return int(found[3]) if found[3] else int(found[1]) * 60 + int(found[2] or 0)


def _facts(item: ItemText, kinds: Kinds) -> ItemText:
    """Take what is said of the item out of its title: "(15 min, decision, closed)", or "15 min" at its end."""
    for found in BRACKETS.finditer(item.title):
        parts = [part.strip() for part in re.split(r"[,;/]", found[1])]
        lasts = [each for part in parts if (each := _minutes(part)) is not None]
        kind = [kinds[part.casefold()] for part in parts if part.casefold() in kinds]
        closed = [part for part in parts if part.casefold() in CLOSED]
        if len(lasts) + len(kind) + len(closed) == len(parts):
            rest = item.title[: found.start()] + item.title[found.end() :]
            minutes, found_kind = next(iter(lasts), item.minutes_planned), next(iter(kind), item.kind)
            item = replace(item, title=rest.strip(), minutes_planned=minutes, kind=found_kind)
            return _facts(replace(item, confidential=item.confidential or bool(closed)), kinds)
    if found_end := AT_END.search(item.title):
        return replace(item, title=item.title[: found_end.start()], minutes_planned=int(found_end[1]))
    return replace(item, title=item.title.strip())


def _between(hour: str, minute: str, to_hour: str | None, to_minute: str | None) -> int | None:
    if to_hour is None or to_minute is None:
        return None
    return (int(to_hour) * 60 + int(to_minute) - int(hour) * 60 - int(minute)) % 1440 or None
