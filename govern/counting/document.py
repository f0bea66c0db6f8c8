"""Reads a JSON file strictly, and its elements with a name for each, so that every fault can be placed."""

import json
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from os import fstat
from typing import Any

from govern.counting.errors import Faults, refuse
from govern.counting.numbers import (
    MOST_DIGITS,
    InexactNumber,
    NumberFormatError,
    kind_of,
    parse_number,
    parse_whole,
    shorten,
)

MOST_BYTES = 1 << 30
PIECE = 1 << 20
LONGEST_NAME = 500
# What is left of a dash or a quotation mark that was read in the wrong encoding: published files have it in names.
MISREAD = frozenset(map(chr, range(0x80, 0xA0))) - {"\x85"}
REQUIRED = sentinel("REQUIRED")
Plain = Callable[[Any, int], bool]
"""Takes an element by its place in the list, and returns whether it was one in which nothing is odd."""


def read_bytes(path: str) -> bytes:
    """Return the content of the file at `path`; refuse what cannot be opened, is empty or is larger than 1 GiB."""
    try:
        with open(path, "rb") as stream:
            # As large as the file says it is: asking for the limit would set a gigabyte aside.
            data = stream.read(min(fstat(stream.fileno()).st_size, MOST_BYTES) + 1)
            # A pipe reports no size, so read on to the end or the limit.
            while len(data) <= MOST_BYTES and (more := stream.read(PIECE)):
                data += more
    except (OSError, ValueError) as error:
        why = getattr(error, "strerror", None) or "the name is not a file name"
        raise refuse(path, "", f"cannot be read ({why})", "Check the name and that you may read it.") from error
    if len(data) > MOST_BYTES:
        raise refuse(path, "", "is larger than 1 GiB", "Group identical ballots with a count.")
    if not data.strip():
        raise refuse(path, "", "is empty", "Check that it was written to the end.")
    return data


def decode(data: bytes, file: str) -> str:
    """Return `data` as text; UTF-8 only, a byte order mark is allowed."""
    try:
        return data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        raise refuse(
            file, f"line {line}", f"byte {error.start} is not valid UTF-8", "Save the file as UTF-8."
        ) from error


def name_fault(text: str) -> str | None:
    """Say what makes `text` unfit as a name (``is ...``), or None: empty, too long, control or broken characters."""
    if not text.strip():
        return "is empty"
    if len(text) > LONGEST_NAME:
        return f"is longer than {LONGEST_NAME} characters"
    if text.isprintable():
        return None
    # Control characters, lone surrogates and line separators are refused. What is left of a wrongly encoded dash or
    # quotation mark (`MISREAD`) is let through, because published files have it in names.
    if any(
        unicodedata.category(character) in {"Cc", "Cs", "Zl", "Zp"} and character not in MISREAD for character in text
    ):
        return f"is {shorten(text)}, with control characters or broken characters in it"
    return None


class _Doubled(dict[str, Any]):
    """An object in which a key stood more than once."""

    doubled: tuple[str, ...] = ()


class Pairs:
    """How JSON is read: numbers that are not integers of reasonable size come back as `InexactNumber`.

    `doubled`: whether a key stood more than once in any object read so far.
    """

    def __init__(self) -> None:
        self.doubled = False
        numbers = {"parse_int": _integer, "parse_float": InexactNumber, "parse_constant": InexactNumber}
        self.hooks: dict[str, Any] = {"object_pairs_hook": self.read} | numbers

    def read(self, pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        """Build a JSON object from its key-value pairs, and remember any key that occurs twice.

        The json module would silently keep the last one. The marked object lets `check_doubled` report where it is.
        """
        plain = dict(pairs)
        if len(plain) == len(pairs):
            return plain
        seen: set[str] = set()
        found = _Doubled(plain)
        found.doubled = tuple(dict.fromkeys(key for key, _ in pairs if key in seen or seen.add(key)))  # type: ignore[func-returns-value] # set.add is None: "first time"
        self.doubled = True
        return found


def _integer(text: str) -> int | InexactNumber:
    return InexactNumber(text) if len(text.lstrip("-")) > MOST_DIGITS else int(text)


def parse_json(data: bytes, file: str) -> dict[str, Any]:
    """Return the one object in `data`; refuse broken JSON, doubled keys, deep nesting and anything but an object.

    Numbers that are not integers of reasonable size come back as `InexactNumber`: whoever reads the element names it.
    """
    pairs = Pairs()
    value = _load(data, file, pairs.hooks)
    if pairs.doubled:
        check_doubled(value, file)
    return value


def check_syntax(data: bytes, file: str) -> None:
    """Refuse what `parse_json` refuses but for doubled keys, and hold nothing of it."""
    _load(data, file, Pairs().hooks | {"object_pairs_hook": lambda _pairs: {}})


def _load(data: bytes, file: str, hooks: dict[str, Any]) -> dict[str, Any]:
    """Parse the bytes as JSON with these `hooks` for `json.loads`; raise `CountingError` unless it is one object."""
    text = decode(data, file)
    try:
        value = json.loads(text, **hooks)
    except json.JSONDecodeError as error:
        where = f"line {error.lineno}, column {error.colno}"
        raise refuse(file, where, f"is not JSON ({error.msg})", "Check that the file is complete.") from error
    except RecursionError as error:
        raise refuse(file, "", "is nested too deeply", "Write it as the format says: a few levels.") from error
    if not isinstance(value, dict):
        raise refuse(file, "", f"holds {kind_of(value)}, not an object", 'Begin it with {"format": ...}.')
    return value


class Elements(Iterable[Any]):
    """A list that is not held, but read from its file each time."""


def check_doubled(value: dict[str, Any], file: str) -> None:
    """Refuse a JSON object in which, at any depth, a key occurs twice: one of its values would be lost silently.

    The parser has marked such objects as `_Doubled`. The faults come in the order of the file.
    """
    faults = Faults(file)
    # An explicit stack, so that deep nesting cannot exceed Python's recursion limit.
    stack: list[Iterator[tuple[str, Any]]] = [iter([("", value)])]
    while stack:
        found = next(stack[-1], None)
        if found is None:
            stack.pop()
            continue
        where, element = found
        for key in element.doubled if isinstance(element, _Doubled) else ():
            faults.add(join(where, key), "stands there more than once", "Keep one of them.")
        stack.append(_inside(where, element))
    faults.check()


def _inside(where: str, element: Any) -> Iterator[tuple[str, Any]]:
    """Yield the objects and lists in an object or list, each with its place."""
    parts = element.items() if isinstance(element, dict) else enumerate(element)
    for key, inner in parts:
        if isinstance(inner, dict | list | Elements):
            yield join(where, key) if isinstance(key, str) else f"{where}[{key}]", inner


def join(where: str, key: str) -> str:
    """Return the place of `key` inside the element at `where`."""
    shown = key if key.isidentifier() and len(key) <= LONGEST_NAME else shorten(key)
    return f"{where}.{shown}" if where else shown


@dataclass(frozen=True, slots=True)
class Node:
    """One object of a file with its place; its readers note a fault and return a harmless value, so reading goes on."""

    data: dict[str, Any]
    where: str
    faults: Faults

    def only(self, allowed: Sequence[str]) -> None:
        """Note every key that is not in `allowed`: a misspelt key must not drop a rule or a vote silently."""
        for key in self.data:
            if key not in allowed:
                self.note(key, "is not known here", "Use " + ", ".join(allowed) + ".")

    def note(self, key: str, wrong: str, remedy: str) -> None:
        self.faults.add(join(self.where, key), wrong, remedy)

    def _get(self, key: str, default: Any) -> tuple[bool, Any]:
        """Return whether the JSON object has `key`, and its value or else the default.

        If the default is `REQUIRED`, a missing key is noted as a fault and gives None.
        """
        if key in self.data:
            return True, self.data[key]
        if default is REQUIRED:
            self.note(key, "is missing", "Add it.")
        return False, None if default is REQUIRED else default

    def name(self, key: str, default: Any = REQUIRED, *, null: bool = False) -> Any:
        """Read the one-line text at `key`, or the default if it is missing. `null` allows JSON's null, read as None.

        After a fault, which is noted, return "" so that reading can go on.
        """
        given, value = self._get(key, default)
        if not given or (value is None and null):
            return "" if not given and default is REQUIRED else value
        # A number like 1.5 is kept as a subclass of str, and is no text.
        if not isinstance(value, str) or isinstance(value, InexactNumber):
            self.note(key, f"is {kind_of(value)}, not a text", "Write it in quotes.")
            return ""
        wrong = name_fault(value)
        if wrong:
            self.note(key, wrong, "Write it as one line of text.")
        return "" if wrong else value

    def title(self) -> str:
        """Read the document's title, which may be missing or empty."""
        return "" if self.data.get("title", "") == "" else str(self.name("title"))

    def choice(self, key: str, options: Sequence[str], default: Any = REQUIRED, *, null: bool = False) -> Any:
        """Read the value at `key`, or the default if it is missing, and note a fault unless it is one of `options`.

        `null` allows JSON's null, read as None.
        """
        given, value = self._get(key, default)
        if not given or (value is None and null):
            return value
        # A number like 1.5 is kept as a subclass of str, and is no text.
        if not isinstance(value, str) or isinstance(value, InexactNumber) or value not in options:
            shown = shorten(value) if isinstance(value, str) else kind_of(value)
            self.note(key, f"is {shown}", "Use " + ", ".join(options) + (" or null." if null else "."))
        return value

    def flag(self, key: str, *, default: bool) -> bool:
        """Read true or false at `key`.

        Anything else is noted as a fault and gives the default, so that reading can go on.
        """
        _, value = self._get(key, default)
        if not isinstance(value, bool):
            self.note(key, f"is {kind_of(value)}", "Use true or false.")
            return default
        return value

    def whole(self, key: str, default: Any = REQUIRED, *, least: int = 1) -> int:
        """Read the integer at `key`, or the default if it is missing, and note a fault unless it is at least `least`.

        After a fault return `least`, so that reading can go on and find the other faults too.
        """
        given, value = self._get(key, default)
        if not given:
            return least if value is None else int(value)
        try:
            number = parse_whole(value)
        except NumberFormatError as error:
            self.note(key, str(error), f"Use a whole number from {least} on.")
            return least
        if number < least:
            self.note(key, f"is {number}", f"Use a whole number from {least} on.")
        return max(number, least)

    def number(self, key: str, default: Any = REQUIRED, *, null: bool = False) -> Any:
        """Read the exact number at `key` as a Fraction, or the default if it is missing.

        Return None after a fault, which is noted, and for JSON's null if `null` allows that.
        """
        given, value = self._get(key, default)
        if not given or (value is None and null):
            return value
        try:
            return parse_number(value)
        except NumberFormatError as error:
            self.note(key, str(error), 'Use an integer or a text such as "5/2".')
            return None

    def share(self, key: str, default: Any = REQUIRED, *, null: bool = False) -> Any:
        """Read a share from 0 to 1 as a Fraction; None only where `null` allows it."""
        number = self.number(key, default, null=null)
        if isinstance(number, Fraction) and not 0 <= number <= 1:
            self.note(key, f"is {shorten(str(self.data[key]))}, not a share", "Use a share from 0 to 1, such as 2/3.")
        return number

    def items(self, key: str, default: Any = REQUIRED) -> Any:
        """Read the list at `key`, or the default if it is missing. Anything else is noted as a fault and gives [].

        A very long list comes as `Elements`, which stays in its file and can only be iterated over.
        """
        _, value = self._get(key, default)
        if isinstance(value, list | Elements):
            return value
        # A missing key has been noted already, if it is required.
        if key in self.data:
            self.note(key, f"is {kind_of(value)}, not a list", "Use [ ... ].")
        return []

    def inner(self, key: str, default: Any = REQUIRED) -> Node | None:
        """Return the JSON object at `key` as a node to read on in, or None if it is missing or no object."""
        _, value = self._get(key, default)
        if isinstance(value, dict):
            return Node(value, join(self.where, key), self.faults)
        # A missing key has been noted already, if it is required.
        if key in self.data:
            self.note(key, f"is {kind_of(value)}, not an object", "Use { ... }.")
        return None

    def nodes(self, key: str, default: Any = REQUIRED, *, plain: Plain | None = None) -> Iterator[Node]:
        """Yield each object of the list at `key` as a node to read on in, and note elements that are no objects.

        `plain` is a fast path for long lists: it gets each element and its index first, and those it takes are skipped.
        """
        for number, value in enumerate(self.items(key, default)):
            if plain is not None and plain(value, number):
                continue
            place = f"{join(self.where, key)}[{number}]"
            if isinstance(value, dict):
                yield Node(value, place, self.faults)
            else:
                self.faults.add(place, f"is {kind_of(value)}, not an object", "Use { ... }.")
