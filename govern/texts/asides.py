"""A text that somebody brought, and what its reader has to say about it. Pure."""

from enum import StrEnum
from typing import NamedTuple


class Why(StrEnum):
    """Why words of a file are named beside its text. Inserted and broken ones stand in the text as well."""

    MARGIN = "header or footer"
    CONTENTS = "table of contents"
    PROPERTIES = "properties of the file"
    COMMENT = "comment"
    PICTURE = "picture"
    DELETED = "deleted"
    INSERTED = "inserted"
    HYPHEN = "broken at the end of a line"
    CORRECTED = "corrected"


class Aside(NamedTuple):
    """Words of a file that are named beside its text. For a picture, they are its description or its page."""

    why: Why
    words: str


class Brought(NamedTuple):
    """The text of a file, as Markdown or plain text, and what was set aside in reading it."""

    text: str
    asides: tuple[Aside, ...] = ()
