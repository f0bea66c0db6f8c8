"""Reads a JSON object piece by piece where a list in it, such as a million ballots, is too large to be held.

The list stays in the file: whoever walks over it reads one element after the other, each time from the beginning.
"""

import re
from codecs import getincrementaldecoder
from collections.abc import Iterator
from json import JSONDecodeError, JSONDecoder
from os import stat
from stat import S_ISREG
from typing import IO, Any

from govern.counting.document import MOST_BYTES, Elements, Pairs, check_doubled, check_syntax, parse_json, read_bytes
from govern.counting.errors import CountingError, refuse

# Bytes of a file that is simply read at once, and of a piece.
WHOLE = 4 << 20
PIECE = 1 << 18
_SPACE = re.compile(r"[ \t\n\r]*")


def read_json(path: str, large: str) -> dict[str, Any]:
    """Return the JSON object in the file at `path`; raise `CountingError` if it is none.

    In a large file, the list under the key `large` is not loaded. It is read from the file whenever it is iterated.
    """
    if not _is_large(path):
        return parse_json(read_bytes(path), path)
    data = _outline(path, large)
    if data is None:
        # The file is broken. The ordinary parser says where; if that finds no fault, the file has changed meanwhile.
        check_syntax(read_bytes(path), path)
        raise _changed(path)
    return data


def _is_large(path: str) -> bool:
    """Return whether the file is worth reading piece by piece.

    That takes a regular file, which can be read twice. One that is missing or too large goes the ordinary way, which
    reports that.
    """
    try:
        found = stat(path)
    except OSError, ValueError:
        return False
    return S_ISREG(found.st_mode) and WHOLE < found.st_size <= MOST_BYTES


def _changed(path: str) -> CountingError:
    return refuse(path, "", "was changed while it was read", "Count it again.")


def _outline(path: str, large: str) -> dict[str, Any] | None:
    """Read the JSON object of a large file without holding its list `large`, which is only checked for syntax.

    In its place comes an object that reads the list from the file again. Return None if the file is no JSON object.
    """
    pairs = Pairs()
    members: list[tuple[str, Any]] = []
    try:
        with open(path, "rb") as stream:
            pieces = _Pieces(stream, pairs)
            for key in pieces.members():
                if key == large and pieces.skip_list():
                    members.append((key, _Stored(path, key)))
                else:
                    members.append((key, pieces.value()))
            # Something follows the end of the object.
            if pieces.next():
                return None
    except OSError, _OddError, UnicodeDecodeError, RecursionError:
        return None
    data = pairs.read(members)
    if pairs.doubled:
        check_doubled(data, path)
    return data


class _Stored(Elements):
    """A list in a file."""

    def __init__(self, path: str, key: str) -> None:
        self._path = path
        self._key = key

    def __iter__(self) -> Iterator[Any]:
        """Yield the list's elements from its JSON file one by one, skipping the other keys.

        The file was checked before, so any fault now means that it has changed: raise `CountingError`.
        """
        try:
            with open(self._path, "rb") as stream:
                pieces = _Pieces(stream, Pairs())
                for key in pieces.members():
                    if key == self._key:
                        yield from pieces.elements()
                        return
                    pieces.value()
        except (OSError, _OddError, UnicodeDecodeError, RecursionError) as error:
            raise _changed(self._path) from error


class _OddError(Exception):
    """The text is no JSON object."""


class _Pieces:
    """The text of a stream, of which only what is being read is held."""

    def __init__(self, stream: IO[bytes], pairs: Pairs) -> None:
        """Prepare to read JSON from a stream piece by piece, with the strict hooks of `pairs` for numbers and keys."""
        self._stream = stream
        self._decode = getincrementaldecoder("utf-8-sig")().decode
        decoder: Any = JSONDecoder(**pairs.hooks)
        self._scan = decoder.scan_once
        # The piece that is held, and the index up to which it has been read.
        self._text = ""
        self._at = 0

    def _more(self) -> bool:
        """Drop what has been read and append the next piece of the stream; return False at its end."""
        rest = self._text[self._at :]
        # The buffer doubles for a value that is longer than a piece, so that it is not parsed anew too often.
        data = self._stream.read(max(PIECE, len(rest)))
        self._text = rest + self._decode(data, final=not data)
        self._at = 0
        return bool(data)

    def next(self) -> str:
        """Return the next character that is no space, without taking it; an empty text at the end."""
        while True:
            self._at = _SPACE.match(self._text, self._at).end()  # type: ignore[union-attr]  # it matches anything
            if self._at < len(self._text):
                return self._text[self._at]
            if not self._more():
                return ""

    def _take(self) -> str:
        found = self.next()
        self._at += 1
        return found

    def value(self) -> Any:
        """Parse and return the next JSON value, reading on in the stream until it is complete.

        It must be inside an object or list, so that something follows it. Otherwise raise `_OddError`.
        """
        # Skip white space.
        self.next()
        while True:
            try:
                value, end = self._scan(self._text, self._at)
            except StopIteration, JSONDecodeError:
                end = len(self._text)
            # A value that reaches the end of the piece may be cut off, so it counts only once something follows it.
            if end < len(self._text):
                self._at = end
                return value
            if not self._more():
                raise _OddError

    def members(self) -> Iterator[str]:
        """Yield the keys of the JSON object that comes next in the stream; raise `_OddError` if it is malformed.

        The caller must read each key's value before asking for the next key.
        """
        if self._take() != "{":
            raise _OddError
        if self.next() == "}":
            self._take()
            return
        while True:
            key = self.value()
            if type(key) is not str or self._take() != ":":
                raise _OddError
            yield key
            if not self._goes_on("}"):
                return

    def elements(self) -> Iterator[Any]:
        """Yield the elements of the JSON list that comes next in the stream, holding only one at a time."""
        # The opening bracket, which the caller has seen.
        self._take()
        if self.next() == "]":
            self._take()
            return
        while True:
            yield self.value()
            if not self._goes_on("]"):
                return

    def skip_list(self) -> bool:
        """Take a list without keeping it; return whether there was one."""
        if self.next() != "[":
            return False
        for _element in self.elements():
            pass
        return True

    def _goes_on(self, end: str) -> bool:
        mark = self._take()
        if mark not in {",", end}:
            raise _OddError
        return mark == ","
