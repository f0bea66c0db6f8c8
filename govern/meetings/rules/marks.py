"""What the secretary enters beside her document. None of it has any effect, or any reader, until she sends it."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass, field
from enum import StrEnum
from json import dumps, loads
from textwrap import shorten
from typing import Self

MOST_MARKS = 100
Typed = dict[str, list[str]]
"""The fields of a form as the browser sent them, by name."""


class MarkKind(StrEnum):
    DECISION = "decision"
    TASK = "task"


@dataclass(slots=True)
class ParagraphMark:
    """Paragraphs in a row that are to become a decision or task. ``key`` is the prefix of its fields.

    ``item_id`` names the item in whose own document they stand, and ``index`` the last of them there. A mark
    ``is_placed`` while a document still has its paragraphs.
    """

    key: str
    kind: str
    item_id: int | None
    index: int
    paragraphs: list[str]
    typed: Typed = field(default_factory=dict)
    is_placed: bool = False

    @property
    def short_words(self) -> str:
        return shorten(" ".join(self.paragraphs), 60, placeholder=" …")

    def extend(self, paragraphs: Sequence[str], *, upwards: bool) -> None:
        """Add the paragraph of its document above or below to the words of a decision, if there is one."""
        name = f"{self.key}-text"
        text = "".join(self.typed.get(name, ())).strip()
        above = self.index - len(self.paragraphs)
        if upwards and above >= 0:
            self.paragraphs.insert(0, paragraphs[above])
            self.typed[name] = [f"{paragraphs[above]}\n\n{text}"]
        elif not upwards and self.index + 1 < len(paragraphs):
            self.index += 1
            self.paragraphs.append(paragraphs[self.index])
            self.typed[name] = [f"{text}\n\n{paragraphs[self.index]}"]

    def find_in(self, paragraphs: Sequence[str]) -> int | None:
        """Return the index of its last paragraph among these, or None. Of equal passages the nearest counts."""
        length = len(self.paragraphs)
        if not length:
            return None
        ends = [
            end - 1 for end in range(length, len(paragraphs) + 1) if paragraphs[end - length : end] == self.paragraphs
        ]
        return min(ends, key=lambda end: abs(end - self.index), default=None)


@dataclass(slots=True)
class Notes:
    """The marks, and what is ``typed`` in the other fields of the page."""

    marks: list[ParagraphMark] = field(default_factory=list)
    typed: Typed = field(default_factory=dict)

    def to_text(self) -> str:
        return dumps(asdict(self))

    @classmethod
    def from_text(cls, text: str) -> Self:
        stored = loads(text)
        return cls([ParagraphMark(**mark) for mark in stored["marks"]], stored["typed"])
