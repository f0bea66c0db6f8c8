"""The answers of an earlier release's draft page, which asked for the level of each list and not whom it binds. Pure.

``list-START-HASH`` answers for the open paragraphs from that index on, and ``point-INDEX-MARK`` for one of them.
"""

import re
from collections.abc import Mapping, Sequence

from govern import texts
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.standards.rules.audiences import NOBODY, Audience
from govern.standards.rules.blocks import Block, Kind, open_block
from govern.standards.rules.choices import settle
from govern.standards.rules.clauses import Clause
from govern.standards.rules.levels import Level
from govern.standards.rules.suggestions import is_sentence, level_of_lead

_ANSWERS = (*Level, Kind.EXPLANATION)
_LIST = re.compile(r"list-(\d{1,5})-(\w+)")
PARAGRAPHS_IN_PART = 150
"""That page showed a longer draft in parts."""


def has_list_answers(fields: Mapping[str, str]) -> bool:
    """Return whether the fields come from that page."""
    for name, value in fields.items():
        if name.startswith("list-") or (name.startswith("point-") and value in {"", Kind.EXPLANATION}):
            return True
    return False


def settle_lists(blocks: Sequence[Block], fields: Mapping[str, str], *, confirm: bool, taken: set[str]) -> list[Block]:
    """Return the paragraphs as they were answered. ``confirm`` also takes the suggestions that the page showed."""
    answers = _read_answers(blocks, fields)
    result = list(blocks)
    audiences = {}
    levels = {}
    for at, block in enumerate(blocks):
        answer = answers.get(at)
        was_shown = len(blocks) <= PARAGRAPHS_IN_PART or _name_of(at, block) in fields
        if answer is None and confirm and was_shown:
            answer = block.suggested
        if block.pending is None or answer is None:
            continue
        if answer == Kind.EXPLANATION:
            audiences[at] = NOBODY
        else:
            audiences[at] = Audience(frozenset(block.pending.binds))
            levels[at] = Level(answer)
            result[at] = open_block(_without_opposite_lead(block.pending, levels[at]), block.suggested)
    return settle(result, audiences, levels=levels, taken=taken)


def _name_of(at: int, block: Block) -> str:
    return f"point-{at}-{block.mark}"


def _read_answers(blocks: Sequence[Block], fields: Mapping[str, str]) -> dict[int, str]:
    """Return the answer for each paragraph that has one, by index. Refuse one that belongs to no paragraph."""
    points = {_name_of(at, block): at for at, block in enumerate(blocks) if block.pending}
    for_lists: dict[int, str] = {}
    for_points = {}
    for name, value in fields.items():
        if not name.startswith(("list-", "point-")) or value not in _ANSWERS:
            continue
        if name in points:
            for_points[points[name]] = value
        elif places := _find_list(blocks, name):
            # The answer to a question does not overrule the points that name a level of their own.
            asked = [at for at in places if not blocks[at].suggested]
            for_lists |= dict.fromkeys(asked or places, value)
        else:
            raise RuleBrokenError(
                _("Your page was out of date, so nothing has been saved. Check the draft below and submit it again.")
            )
    return for_lists | for_points


def _find_list(blocks: Sequence[Block], name: str) -> list[int]:
    """Return the indexes of the open paragraphs from whose marks this name was made, if they are still there."""
    found = _LIST.fullmatch(name)
    if found is None:
        return []
    start = int(found[1])
    marks = []
    for at, block in enumerate(blocks[start:], start):
        if block.pending is None:
            break
        marks.append(block.mark)
        if texts.hash_of(" ".join(marks))[:12] == found[2]:
            return list(range(start, at + 1))
    return []


def _without_opposite_lead(pending: Clause, level: Level) -> Clause:
    """Part a sentence from a lead-in that says the opposite of it."""
    lead_level = level_of_lead(pending.lead)
    if lead_level and lead_level.is_negative != level.is_negative and is_sentence(pending.written):
        return pending.worded(pending.written.strip())
    return pending
