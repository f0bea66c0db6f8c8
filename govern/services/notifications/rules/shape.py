"""The parts of which a mail is made, and how they read as plain text. Pure.

A mail is stored as these parts, and its HTML is written from them. Nothing is read back out of text, so whatever
somebody has typed stays a paragraph or a value, however much it looks like a list, a button or small print.
"""

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any, NotRequired, TypedDict

from govern.kernel.messages import shown

SMALL_PRINT = "\n\n-- \n"
"""The line before what mail programs show in small letters."""


@dataclass(frozen=True, slots=True)
class Fact:
    """A line in a box. ``value``: an amount as ``Money``, a day as a ``date``, or text such as an IBAN.

    A value is never broken across lines, unless it ``wraps``, as a title, a name or a place must.
    """

    label: str
    value: object
    wraps: bool = False


@dataclass(frozen=True, slots=True)
class Facts:
    """A box of what the reader acts on. A fact without a value is left out."""

    facts: Sequence[Fact]


@dataclass(frozen=True, slots=True)
class Item:
    """A line of a list. ``number``: the one it has in the record. ``note`` and ``link`` (an address) stand below it."""

    text: str
    number: int | None = None
    note: str = ""
    link: str = ""
    premise: str = ""
    """If this has changed when the mail leaves, the note says so instead. See ``signals.premises``."""


@dataclass(frozen=True, slots=True)
class Listing:
    """A list, numbered where its items have numbers. Without items it is left out, with its heading."""

    items: Sequence[Item]
    heading: str = ""


@dataclass(frozen=True, slots=True)
class Outcome:
    """A result, in bold beside a bar. ``good``: the bar is green or red; grey where the result is neither."""

    text: str
    detail: str = ""
    good: bool | None = None


@dataclass(frozen=True, slots=True)
class Quote:
    """Words that are not ours, such as those of a motion or somebody's reason. Without words it is left out."""

    text: str
    heading: str = ""


Part = str | Facts | Listing | Outcome | Quote
"""Text is one paragraph, or several with empty lines between them."""
Parts = str | Sequence[Part]
Block = dict[str, Any]
"""A part in the reader's words, as it is stored; "is" says which."""


class Words(TypedDict):
    """What ``queue_mail`` needs of a mail's words, where one function writes them and another sends them."""

    subject: str
    text: Parts
    button: NotRequired[tuple[str, str] | None]
    more: NotRequired[Parts]
    small: NotRequired[str]


@dataclass(frozen=True, slots=True)
class Layout:
    """A whole mail. ``small``: the lines of its small print. ``proof``: lines below them, kept to the letter."""

    blocks: Sequence[Block]
    small: Sequence[str] = ()
    proof: str = ""

    def as_json(self) -> str:
        return json.dumps({"blocks": self.blocks, "small": self.small, "proof": self.proof}, ensure_ascii=False)

    def as_text(self) -> str:
        """Write the plain-text part, which says the same as the HTML."""
        text = "\n\n".join(_block_as_text(block) for block in self.blocks)
        below = "\n".join(self.small)
        if self.proof:
            below = f"{below}\n\n{self.proof}".strip()
        if below:
            text += SMALL_PRINT + below
        return f"{text}\n"


def read_layout(stored: str) -> Layout:
    return Layout(**json.loads(stored))


def layout_of_old_mail(text: str, button: str) -> Layout:
    """Rebuild the layout of a mail queued before layouts were stored: paragraphs, one of them the button."""
    body, found, small = text.rpartition(SMALL_PRINT)
    if not found:
        body = text
        small = ""
    blocks = blocks_of(body)
    for position, block in enumerate(blocks):
        if block["text"] == button:
            label, address = button.split(":\n")
            blocks[position] = button_block(label, address)
    return Layout(blocks, small.strip().splitlines())


def parts_of(parts: Parts) -> list[Part]:
    return [parts] if isinstance(parts, str) else list(parts)


def blocks_of(parts: Parts) -> list[Block]:
    """Put the parts into the words of the language now in force, and leave out the empty ones."""
    blocks: list[Block] = []
    for part in parts_of(parts):
        if isinstance(part, Facts):
            blocks += _box(part.facts)
        elif isinstance(part, Listing):
            blocks += _list(part)
        elif isinstance(part, Outcome):
            blocks.append({"is": "outcome", "text": _line(part.text), "detail": str(part.detail), "good": part.good})
        elif isinstance(part, Quote):
            blocks += _quote(part)
        else:
            blocks += _paragraphs(str(part))
    return blocks


def button_block(label: str, address: str) -> Block:
    return {"is": "button", "label": _line(label), "address": address}


def _paragraphs(text: str) -> list[Block]:
    paragraphs = text.strip().split("\n\n")
    return [{"is": "paragraph", "text": paragraph} for paragraph in paragraphs if paragraph.strip()]


def _box(facts: Iterable[Fact]) -> list[Block]:
    rows = []
    for fact in facts:
        if fact.value is None or fact.value == "":
            continue
        rows.append({"label": _line(fact.label), "value": _line(shown(fact.value)), "wraps": fact.wraps})
    if not rows:
        return []
    return [{"is": "facts", "rows": rows}]


def _list(listing: Listing) -> list[Block]:
    rows = []
    for item in listing.items:
        row = {"text": _line(item.text), "number": item.number, "note": str(item.note).strip(), "link": item.link}
        if item.premise:
            row["premise"] = item.premise
        rows.append(row)
    if not rows:
        return []
    return [{"is": "list", "heading": _line(listing.heading), "rows": rows}]


def _quote(quote: Quote) -> list[Block]:
    text = str(quote.text).strip()
    if not text:
        return []
    return [{"is": "quote", "heading": _line(quote.heading), "text": text}]


def _line(text: str) -> str:
    """Without line breaks, so that a typed value cannot pose as the next fact or item of the plain text."""
    return " ".join(str(text).strip().splitlines())


def _block_as_text(block: Block) -> str:
    match block["is"]:
        case "button":
            lines = [f"{block['label']}:", block["address"]]
        case "facts":
            lines = [f"{row['label']}: {row['value']}" for row in block["rows"]]
        case "list":
            lines = [block["heading"], *map(_item_as_text, block["rows"])]
        case "outcome":
            lines = [block["text"], block["detail"]]
        case "quote":
            quoted = [f"> {line}".rstrip() for line in block["text"].splitlines()]
            lines = [block["heading"], *quoted]
        case _:
            lines = [block["text"]]
    return "\n".join(line for line in lines if line)


def _item_as_text(row: Block) -> str:
    mark = "- " if row["number"] is None else f"{row['number']}. "
    below = [*row["note"].splitlines(), row["link"]]
    indented = [" " * len(mark) + line for line in below if line.strip()]
    return "\n".join([mark + row["text"], *indented])
