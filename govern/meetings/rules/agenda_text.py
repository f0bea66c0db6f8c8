"""Reading an agenda as people type or paste it, and writing it back as text."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from textwrap import dedent
from typing import Protocol

from govern.kernel.texts import fold
from govern.meetings.rules.lifecycle import ItemKind
from govern.words import any_of, words_of

Kinds = Mapping[str, ItemKind]
"""Words for the kinds of items, in small letters: "decision", "zur information"."""
DASH = re.compile(r"(?<!\s)\s+[-\u2013\u2014]+\s+")
_WORDS = words_of("meetings")
NUMBER = re.compile(
    rf"(?:(?P<word>{any_of(_WORDS['item'] | _WORDS['number'])})\.?\s*)?"
    r"(?P<number>\d{1,2})(?P<under>(?:\.\d{1,2})*)(?P<end>[.):]|\t|(?=\s))\s*(?=\S)",
    re.IGNORECASE,
)
BULLET = re.compile(r"(?:[-*+\u2022\u00b7\u25aa\u25e6\u2023\u2013\u2014]|[a-z]\))\s+")
ROMAN = re.compile(r"([IVX]{1,6})[.)]\s+(?=\S)")
# "Am" with one capital begins a German title.
AFTER_TIME = r"(?:\s*(?:[aApP]\.\s?[mM]\.?|[ap]m|[AP]M|Uhr|hrs?|h)(?=[\s:|\u2013\u2014-]))?"
TIME = rf"(\d{{1,2}})[:h](\d{{2}}){AFTER_TIME}"
CLOCK = re.compile(rf"{TIME}(?:\s*(?:[-\u2013\u2014]|to)\s*{TIME})?\s*(?:[-\u2013\u2014:|]\s*)?(?=\S)")
UNIT = r"(?:min(?:s|ut\w*)?\.?|dakika|dk\.?|['\u2032\u2019]|دقيقة|دقائق)"
DURATION = re.compile(rf"(?:(\d)\s*h(?:\s*(\d\d)\s*(?:{UNIT})?)?|(\d{{1,3}})\s*{UNIT})", re.IGNORECASE)
AT_END = re.compile(rf"(?<![\s,;:\u2013\u2014-])[\s,;:\u2013\u2014-]+(\d{{1,3}})\s*{UNIT}\s*$", re.IGNORECASE)
QUOTED = re.compile(r"^(?:> ?)+", re.MULTILINE)
BRACKETS = re.compile(r"(?:(?<!\s)\s+)?[(\[]([^()\[\]]*)[)\]]")
CLOSED = _WORDS["closed"]
"""Words in brackets that keep an item with the body, as ``fold`` gives them."""
LONGEST = 400
"""Nothing is looked for in a line that is longer: it is no title."""


class StoredItem(Protocol):
    """An item as it is stored on an agenda."""

    title: str
    purpose: str
    kind: ItemKind
    minutes_planned: int
    confidential: bool


@dataclass(frozen=True, slots=True)
class ItemText:
    """One item of a typed agenda, which begins on ``line``. Duration and kind are None where the text gives none."""

    title: str
    purpose: str = ""
    minutes_planned: int | None = None
    kind: ItemKind | None = None
    line: int = 0
    confidential: bool = False


def agenda_text(items: Iterable[StoredItem | ItemText], kinds: Kinds, closed: str = "closed") -> str:
    """Write the agenda as text that ``read_agenda`` understands. ``closed`` marks a confidential item."""
    word_for: dict[ItemKind, str] = {}
    for word, kind in kinds.items():
        word_for.setdefault(kind, word)

    lines = []
    for number, item in enumerate(items, 1):
        facts = []
        if item.minutes_planned:
            facts.append(f"{item.minutes_planned} min")
        if item.kind:
            facts.append(word_for[item.kind])
        if item.confidential:
            facts.append(closed)
        heading = f"{number}. {item.title}"
        if facts:
            heading += f" ({', '.join(facts)})"
        lines.append(heading)
        lines += [f"   {line}" for line in item.purpose.splitlines()]
    return "\n".join(lines)


@dataclass(slots=True)
class _Entry:
    """The lines of one item: the ``subject`` on line number ``line``, and what is written ``below`` it."""

    line: int
    subject: str
    below: list[str]
    lacks_number: bool = False


def read_agenda(text: str, kinds: Kinds, known: Sequence[str] = ()) -> tuple[list[ItemText], list[str]]:
    """Return the items of a typed agenda, and the lines that belong to none, such as the greetings of a mail.

    Each item has one line, which is numbered, bulleted or plain. What follows a dash or is written below it is the
    item's purpose. ``known`` are titles that Govern wrote into the text; a dash in them belongs to the title.
    """
    # Agendas are pasted from mails, with their quotation marks and non-breaking spaces.
    text = text.replace("\r", "").replace("\u00a0", " ")
    lines = dedent(QUOTED.sub("", text)).split("\n")
    read_subject = _detect_style(lines)

    entries: list[_Entry] = []
    left_out: list[str] = []
    for number, line in enumerate(lines, 1):
        if not line.strip():
            continue
        subject = read_subject(line, len(entries))
        if subject is not None:
            entries.append(_Entry(number, subject, []))
        elif entries and read_subject is _numbered and _is_added_title(lines, number - 1, entries[-1], known):
            entries.append(_Entry(number, line, [], lacks_number=True))
        elif entries:
            entries[-1].below.append(line.strip())
        else:
            left_out.append(line.strip())

    # In a plain list every line at the margin is an item, so the closing of a mail cannot be told from one.
    if read_subject not in (_plain, _roman):
        closing_at = _find_mail_closing(lines, [entry.line for entry in entries])
        if closing_at:
            closing = [line.strip() for line in lines[closing_at:] if line.strip()]
            del entries[-1].below[-len(closing) :]
            left_out += closing
    return [_read_item(entry, kinds, known) for entry in entries], left_out


def _is_added_title(lines: Sequence[str], index: int, above: _Entry, known: Sequence[str]) -> bool:
    """Return whether a line without a number in a numbered list is an item, and no part of the one ``above``."""
    line = lines[index]
    number = NUMBER.match(line)
    if _plain(line, 0) is None or (number and number["under"]):
        return False
    if above.lacks_number:
        return True
    # A purpose that is indented ends where the text returns to the margin.
    previous = lines[index - 1]
    if previous.strip() and previous[0].isspace():
        return True
    # The numbers are Govern's, so whoever types on below them has not chosen to number anything.
    ends_list = not any(_numbered(later, 1) for later in lines[index:])
    return ends_list and any(above.subject.startswith(f"{title} (") for title in known)


def _find_mail_closing(lines: Sequence[str], item_lines: Sequence[int]) -> int:
    """Return the index of the line at which the closing of a mail begins below the last item, or 0 if there is none."""
    # A detached paragraph is a closing only if other items show that this is not how the writer explains them.
    if len(item_lines) == 1:
        return 0
    for item_line, next_item_line in pairwise(item_lines):
        if _find_detached_text(lines, item_line, next_item_line - 1):
            return 0
    return _find_detached_text(lines, item_lines[-1], len(lines))


def _find_detached_text(lines: Sequence[str], first: int, last: int) -> int:
    """Return the index of the first line between two others that starts at the margin after an empty line, or 0.

    Such a line is text that belongs to no item, like the closing of a mail from which the agenda was pasted.
    """
    for index in range(first + 1, last):
        follows_empty_line = not lines[index - 1].strip()
        starts_at_margin = lines[index][:1].strip()
        if follows_empty_line and starts_at_margin:
            return index
    return 0


_Begins = Callable[[str, int], str | None]
"""Takes a line and the number of items above it. Returns the subject if the line begins an item, otherwise None."""


def _detect_style(lines: Sequence[str]) -> _Begins:
    """Return the reader for the way in which this text marks its items: numbers, bullets or nothing."""
    if any(_numbered(line, 0) for line in lines):
        return _numbered
    # A single "I." or "V." may be somebody's initial.
    numerals = [numeral[1] for numeral in map(ROMAN.match, lines) if numeral]
    if numerals[:2] == ["I", "II"]:
        return _roman
    first = next((line for line in lines if line.strip()), "")
    return _bulleted if BULLET.match(first) else _plain


def _numbered(line: str, items_above: int) -> str | None:
    """Return the subject if the line begins an item of a list that is numbered from 1 and has so many items above."""
    number = NUMBER.match(line)
    # "3.1" is a part of item 3, and "10:30" is a time.
    if number is None or number["under"] or CLOCK.match(line):
        return None
    is_next = int(number["number"]) == items_above + 1
    # A bare number out of order may just begin a sentence. With a dot or a word like "Item" it is still an item.
    is_marked = number["end"] or number["word"]
    if is_next or (items_above and is_marked):
        return line[number.end() :]
    return None


def _bulleted(line: str, _before: int) -> str | None:
    bullet = BULLET.match(line)
    if bullet is None:
        return None
    return line[bullet.end() :]


def _plain(line: str, _before: int) -> str | None:
    if line[0].isspace() or BULLET.match(line):
        return None
    return line


def _roman(line: str, before: int) -> str | None:
    """Read a plain list without its Roman numerals, because the agenda numbers its items itself."""
    if numeral := ROMAN.match(line):
        return line[numeral.end() :]
    return _plain(line, before)


def _read_item(entry: _Entry, kinds: Kinds, known: Sequence[str]) -> ItemText:
    """Take an item's line apart into title, purpose, duration, kind, and whether it is closed."""
    subject = " ".join(entry.subject.split())
    item = ItemText(subject, "\n".join(entry.below), line=entry.line)
    # So long a line is no title, and is refused later. Nothing is looked for in it.
    if len(subject) > LONGEST:
        return item
    if clock := CLOCK.match(subject):
        item = replace(item, title=subject[clock.end() :], minutes_planned=_minutes_between(*clock.groups()))
    item = _extract_facts(item, kinds)
    # The title is on the agenda already, so a dash in it is part of it.
    if item.title in known:
        return item

    title, *after_dashes = DASH.split(item.title)
    durations = []
    explanations = []
    for part in after_dashes:
        minutes = _read_duration(part)
        if minutes is None:
            explanations.append(part.strip())
        else:
            durations.append(minutes)
    if durations:
        item = replace(item, minutes_planned=durations[0])
    elif entry.below or any(part.isdecimal() for part in explanations):
        # The dash belongs to the title where the purpose is written below, or in a span like "2027 - 2030".
        return item

    purposes = [" \u2013 ".join(explanations), item.purpose]
    return replace(item, title=title.strip(), purpose="\n".join(filter(None, purposes)))


def _read_duration(text: str) -> int | None:
    """Return the minutes of a duration like "15 min" or "1 h 30", or None if the text is no duration."""
    duration = DURATION.fullmatch(text.strip())
    if duration is None:
        return None
    hours, further_minutes, minutes_alone = duration.groups()
    if minutes_alone:
        return int(minutes_alone)
    return int(hours) * 60 + int(further_minutes or 0)


def _extract_facts(item: ItemText, kinds: Kinds) -> ItemText:
    """Move facts out of the title into their fields: "(15 min, decision, closed)", or "15 min" at its end."""
    for brackets in BRACKETS.finditer(item.title):
        with_facts = _apply_facts(item, brackets[1], kinds)
        if with_facts is not None:
            rest = item.title[: brackets.start()] + item.title[brackets.end() :]
            return _extract_facts(replace(with_facts, title=rest.strip()), kinds)
    if at_end := AT_END.search(item.title):
        return replace(item, title=item.title[: at_end.start()], minutes_planned=int(at_end[1]))
    return replace(item, title=item.title.strip())


def _apply_facts(item: ItemText, bracketed: str, kinds: Kinds) -> ItemText | None:
    """Return the item with the facts from one pair of brackets, or None if they hold anything else."""
    kind_of = {fold(word): kind for word, kind in kinds.items()}
    # Read backwards, so that the first of two durations or kinds wins.
    for part in reversed(re.split(r"[,;/]", bracketed)):
        word = fold(part.strip())
        minutes = _read_duration(part)
        if minutes is not None:
            item = replace(item, minutes_planned=minutes)
        elif word in kind_of:
            item = replace(item, kind=kind_of[word])
        elif word in CLOSED:
            item = replace(item, confidential=True)
        else:
            return None
    return item


def _minutes_between(hour: str, minute: str, to_hour: str | None, to_minute: str | None) -> int | None:
    """Return the length of a slot like "10:00-10:20", or None if it has no length."""
    if to_hour is None or to_minute is None:
        return None
    start = int(hour) * 60 + int(minute)
    end = int(to_hour) * 60 + int(to_minute)
    # No item takes half a day, so this holds past midnight, and past noon on a 12-hour clock: "12:45-1:15".
    return (end - start) % (12 * 60) or None
