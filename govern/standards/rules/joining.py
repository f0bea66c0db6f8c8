"""Paragraphs that a correction puts together or takes apart. Pure."""

import re
from collections.abc import Sequence
from dataclasses import replace
from textwrap import dedent, indent

from govern import texts
from govern.standards.rules.blocks import Block, ask_about, ends_in_colon, explanation, lead_of_heading
from govern.standards.rules.clauses import Clause
from govern.standards.rules.levels import Level
from govern.standards.rules.lines import look_of
from govern.texts.markers import read_marker

POINT_INDENT = " " * 4


def open_paragraph(words: str, lead: str = "", details: Clause | None = None) -> Block:
    """Return a paragraph to be confirmed, which keeps the code, sources and proof of ``details``."""
    clause = details or Clause("", Level.AS_WORDED, "")
    return ask_about(clause.worded(words.strip(), lead))


def reworded(block: Block, words: str) -> Block:
    if block.point:
        return open_paragraph(words, block.lead, block.point)
    return explanation(words.strip(), confirmed=True)


def is_unled_point(block: Block) -> bool:
    return block.point is not None and not block.lead and bool(look_of(block.text).numbering)


def lead_below(block: Block, points: Sequence[str]) -> str:
    """Return the lead-in that a reader would see for points right below this paragraph."""
    if block.rank:
        return lead_of_heading(block.text, points)
    if not block.point and ends_in_colon(block.text):
        return block.text.strip()
    return block.lead


def continues(above: Block, block: Block) -> bool:
    """Return whether a paragraph plainly is the rest of the sentence or list above it."""
    if above.rank or block.rank or block.lead == above.text.strip():
        return False
    look = look_of(block.text)
    earlier_lines, _break, last_line = above.text.rpartition("\n")
    last = look_of(last_line)
    if not look.numbering:
        return look.begins_small and not last.stop
    if look.numbering == look_of(above.text).numbering:
        return False
    if last.stop == ":":
        return above.point is not None and look.begins_small
    marker = read_marker(texts.plain(block.text).strip())
    begins_list = marker is not None and marker.label in {"1", "a", "i"}
    return bool(earlier_lines) and look.numbering == last.numbering and not begins_list


def join_words(above: Block, block: Block) -> str:
    """Return two paragraphs as one. A point keeps a line of its own, and a table an empty line beside it."""
    first = above.text.strip()
    second = block.text.strip()
    if first.endswith("|") or second.startswith("|"):
        return f"{first}\n\n{second}"
    numbering = look_of(second).numbering
    last = look_of(first.rpartition("\n")[2])
    # In "(see article / 9) below", the number only closes a bracket.
    is_in_brackets = first.rfind("(") > first.rfind(")")
    if numbering and not is_in_brackets and (last.stop or last.numbering == numbering):
        return f"{first}\n{indent(second, POINT_INDENT)}"
    return f"{first} {second}"


def split_points(block: Block, start: int, lead: str) -> list[Block]:
    """Return the outermost points of a paragraph from line ``start`` on, each with what is nested in it."""
    text = dedent("\n".join(block.text.split("\n")[start:])).strip()
    points = re.split(r"\n+(?=\S)", text) if text else []
    if block.point is None:
        return [explanation(point, confirmed=True) for point in points]
    return [open_paragraph(point, lead, replace(block.point, code="")) for point in points]


def needs_first_line(lines: Sequence[str], start: int) -> bool:
    """Return whether the lines from ``start`` on have points of the list that the first line of a paragraph opens."""
    lead, first_point = look_of(lines[0]), look_of(lines[1])
    numberings = [look_of(line).numbering for line in lines[start:]]
    opens_list = lead.stop == ":" or (bool(first_point.numbering) and not lead.stop)
    is_next_paragraph = bool(lead.numbering) and numberings[0] == lead.numbering != first_point.numbering
    return opens_list and not is_next_paragraph and (any(numberings) or not first_point.numbering)
