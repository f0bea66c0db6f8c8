"""The optional last passage of a stored text, which says how it was revised. It is voted on with the text. Pure.

    How this text was revised:
    Follows edition 1.0
    Clause 1.1 was 1.1: answers stay
    Clause 1.2 was 1.2: wording only
    Clause 2.3 is new
    Clause 2.4 was 2.3: answer again
    Revises version 2 of motion 7
    Undoes amendment 1 to motion 7

It stands apart from the clauses, so that it changes neither their hashes nor what comments and amendments refer to.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from functools import lru_cache
from typing import NamedTuple


class Mark(StrEnum):
    """What becomes of the answers to a clause. ``SAME``: it asks what it asked before."""

    SAME = "answers stay"
    WORDING = "wording only"
    AGAIN = "answer again"


class Origin(NamedTuple):
    """``was``: the code of a clause in the edition before, or "" if it is new."""

    was: str = ""
    mark: Mark = Mark.AGAIN

    @property
    def keeps_answers(self) -> bool:
        return self.mark is not Mark.AGAIN


class OfMotion(NamedTuple):
    """A version of a motion's text, or an amendment to it."""

    number: int
    motion_id: int


@dataclass(frozen=True, slots=True)
class RevisionNotes:
    """``follows``: the label of the edition that ``origins`` refer to. ``seen``: the draft that members saw before."""

    follows: str = ""
    origins: Mapping[str, Origin] = field(default_factory=dict)
    seen: OfMotion | None = None
    undone: frozenset[OfMotion] = frozenset()


NOTES = "How this text was revised:"
_FOLLOWS = r"\nFollows edition (\S+)"
_ORIGIN = rf"\nClause (\S+) (?:is new|was (\S+): ({'|'.join(Mark)}))"
_SEEN = r"\nRevises version (\d{1,9}) of motion (\d{1,9})"
_UNDONE = r"\nUndoes amendment (\d{1,9}) to motion (\d{1,9})"
_PASSAGE = re.compile(rf"(?:\A|\n\n){NOTES}(?:{_FOLLOWS}|{_ORIGIN}|{_SEEN}|{_UNDONE})+(?=\n\n|\n?\Z)")


@lru_cache(maxsize=64)
def read_notes(text: str) -> RevisionNotes:
    found = _PASSAGE.search(text)
    if found is None:
        return RevisionNotes()
    passage = found[0]
    follows = re.search(_FOLLOWS, passage)
    seen = re.search(_SEEN, passage)
    origins = {code: Origin(was, Mark(mark or Mark.AGAIN)) for code, was, mark in re.findall(_ORIGIN, passage)}
    undone = [OfMotion(int(number), int(motion_id)) for number, motion_id in re.findall(_UNDONE, passage)]
    return RevisionNotes(
        follows=follows[1] if follows else "",
        origins=origins,
        seen=OfMotion(int(seen[1]), int(seen[2])) if seen else None,
        undone=frozenset(undone),
    )


def without_notes(text: str) -> str:
    return _PASSAGE.sub("", text)


def with_notes(text: str, notes: RevisionNotes) -> str:
    """Return the text with these notes in the place of any that it has."""
    lines = []
    if notes.follows:
        lines.append(f"Follows edition {notes.follows}")
    for code, origin in notes.origins.items():
        if origin.was:
            lines.append(f"Clause {code} was {origin.was}: {origin.mark}")
        else:
            lines.append(f"Clause {code} is new")
    if notes.seen:
        lines.append(f"Revises version {notes.seen.number} of motion {notes.seen.motion_id}")
    for amendment in sorted(notes.undone):
        lines.append(f"Undoes amendment {amendment.number} to motion {amendment.motion_id}")
    if not lines:
        return without_notes(text)
    return "\n".join([without_notes(text), "", NOTES, *lines]).strip()
