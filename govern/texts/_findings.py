"""What the check of a file can find beyond its pages. Pure."""

from enum import Enum, auto
from typing import NamedTuple


class Kind(Enum):
    COMMENT = auto()
    TEXT_BOX = auto()
    REDACTION = auto()
    COVERED = auto()
    DELETED = auto()
    LAYER = auto()
    FILE = auto()
    MARKUP = auto()
    """The comments, tracked changes and hidden text of a Word or OpenDocument file."""
    UNCHECKED = auto()


class Unseen(NamedTuple):
    """One finding. Its ``words`` are for the file's sender alone. ``span``: where they are in the text of the page."""

    kind: Kind
    words: str = ""
    page: int = 0
    span: tuple[int, int] | None = None
