"""What a text that is brought anew takes over from the one it replaces. Pure."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from govern.standards.rules.audiences import NOBODY, Audience, list_subjects
from govern.standards.rules.blocks import (
    Block,
    Kind,
    as_explanation,
    ask_about,
    clause_block,
    explanation,
    open_block,
    sounds_binding,
)
from govern.standards.rules.clauses import Clause
from govern.standards.rules.faults import turned_round
from govern.standards.rules.pairing import code_of_block, pair
from govern.standards.rules.sections import with_codes
from govern.standards.rules.suggestions import signs_of_level, suggest_level
from govern.texts.markers import without_marker

_FIRST_LEVEL = re.compile(r"\n {4}(?=\S)")
"""Where the points of a paragraph begin, apart from those nested in them."""


class Placed(NamedTuple):
    """A paragraph with the words of the heading under which it stands."""

    heading: str
    block: Block


def inherit(found: Sequence[Block], earlier: Sequence[Block], in_force: Sequence[Block] = ()) -> list[Block]:
    """Give each paragraph the code, sources and proof that it had. What has not changed is not asked about again.

    Where ``earlier`` is a draft, ``in_force`` is the edition in force, which supplies what that draft has lost.
    """
    found = _with_earlier_points(found, [*earlier, *in_force])
    predecessors = _list_predecessors(found, earlier, in_force)
    old_headings = [each.heading for each in predecessors]
    earlier = [each.block for each in predecessors]
    pairs = pair(earlier, found)
    explanations = {}
    for heading, block in predecessors:
        if block.kind is Kind.EXPLANATION:
            explanations[heading, block.text.strip()] = block
    taken = {block.point.code for block in found if block.point}
    audiences = _list_lost_audiences(predecessors, set(pairs.values()))
    result = []
    for index, (heading, block) in enumerate(zip(_headings_above(found), found, strict=True)):
        explained = explanations.get((heading, block.text.strip()))
        has_same_lead = not block.lead or (heading, block.lead) in explanations
        old = earlier[pairs[index]].point if index in pairs else None
        if explained and has_same_lead and not block.clause:
            result.append(explained)
        elif old is None and (audience := audiences.get(heading)):
            result.append(_like_its_section(block, audience))
        elif old is None or block.point is None or not block.point.written:
            result.append(block)
        else:
            clause = _with_details(block.point, old, taken)
            taken.add(clause.code)
            # Below another heading, the same words may bind others.
            is_same_place = heading == old_headings[pairs[index]]
            result.append(_successor(block, clause, earlier[pairs[index]], is_same_place=is_same_place))
    return result


def _list_lost_audiences(predecessors: Sequence[Placed], paired: set[int]) -> dict[str, Audience | None]:
    """Return by heading whom each section bound of which no clause is left to show it."""
    sections = defaultdict(list)
    for heading, block in predecessors:
        if heading and block.kind is not Kind.HEADING:
            sections[heading].append(block)
    alive = {predecessors[index].heading for index in paired if predecessors[index].block.clause}
    return {heading: _find_common_audience(blocks) for heading, blocks in sections.items() if heading not in alive}


def _find_common_audience(section: Sequence[Block]) -> Audience | None:
    """Return whom a whole section was chosen to bind, or None if its paragraphs differ or are not confirmed."""
    chosen = {Audience(frozenset(block.clause.binds)) for block in section if block.clause}
    if len(chosen) > 1 or any(block.pending for block in section):
        return None
    return chosen.pop() if chosen else NOBODY


def _like_its_section(block: Block, audience: Audience) -> Block:
    """Propose for a new paragraph whom its section bound before. One that sounds like a duty stays open."""
    if block.pending is None or block.pending.binds:
        return block
    if not audience.is_nobody:
        return open_block(replace(block.pending, binds=tuple(sorted(audience.categories))), block.suggested)
    if block.lead or sounds_binding(block.words):
        return block
    return as_explanation(block)


def _list_predecessors(found: Sequence[Block], draft: Sequence[Block], in_force: Sequence[Block]) -> list[Placed]:
    """Return the paragraphs of the draft, and before them those in force that a wrong file has put out of it."""
    drafted = list(map(Placed, _headings_above(draft), draft, strict=True))
    brought = {block.words for block in found}
    # What the drafter has decided about the very same words goes before the edition in force.
    decided = {(heading, block.words) for heading, block in drafted if block.kind is not Kind.OPEN}
    still_drafted = set(pair(in_force, draft).values())
    restored = []
    for index, (heading, block) in enumerate(zip(_headings_above(in_force), in_force, strict=True)):
        is_brought_back = block.words in brought and (heading, block.words) not in decided
        if is_brought_back or index not in still_drafted:
            restored.append(Placed(heading, block))
    # A code goes back to the words that have it in force, so another wording must not hand it on as well.
    codes = {block.clause.code for _heading, block in restored if block.clause and block.words in brought}
    kept = [each for each in drafted if code_of_block(each.block) not in codes or each.block.words in brought]
    return restored + kept


def _with_earlier_points(found: Sequence[Block], earlier: Sequence[Block]) -> list[Block]:
    """Divide the lists as the earlier text did, because sources, answers and evidence belong to its points."""
    leads = {block.lead for block in earlier}
    headings = {block.text for block in earlier if block.kind is Kind.HEADING}
    unled = {block.point.words for block in earlier if block.point and not block.lead}
    result = []
    for block in found:
        pending = block.pending
        lead, *points = _FIRST_LEVEL.split(block.text)
        if pending and pending.lead and pending.own_words in unled and pending.lead in headings:
            result.append(ask_about(pending.worded(pending.written)))
        elif pending and points and lead in leads and not pending.lead:
            result.append(explanation(lead))
            result += [ask_about(replace(pending, code="").worded(point, lead)) for point in points]
        else:
            result.append(block)
    return with_codes(result)


def _headings_above(blocks: Sequence[Block]) -> Iterator[str]:
    """Yield for each paragraph the words of the heading under which it stands."""
    heading = ""
    for block in blocks:
        if block.kind is Kind.HEADING:
            heading = block.title
        yield heading


def _with_details(new: Clause, old: Clause, taken: set[str]) -> Clause:
    """Return the new words with what was decided about the old ones."""
    code = new.code
    if not code and old.code not in taken:
        code = old.code
    # A clause that names sources or categories itself is in the notation, and complete.
    if new.bases or new.binds or new.partner_categories:
        return replace(new, code=code)
    confirmed = new.confirmed or old.confirmed
    return replace(old, code=code, level=new.level, confirmed=confirmed).worded(new.written, new.lead)


def _successor(block: Block, clause: Clause, predecessor: Block, *, is_same_place: bool) -> Block:
    """Return ``clause`` in the place of ``block``. It stays open unless it plainly binds the same members as before."""
    if block.clause:
        return clause_block(clause)
    old = predecessor.clause
    if old is None:
        return open_block(clause, block.suggested)
    old_signs = signs_of_level(without_marker(old.written or old.words), old.lead)
    keeps_level = old_signs == signs_of_level(without_marker(clause.written), clause.lead)
    # The earlier notation knew no bans, so its level counts only if the words agree.
    if not keeps_level or turned_round([predecessor]):
        return open_block(clause, block.suggested)
    if is_same_place and clause.code and list_subjects(old.words) == list_subjects(clause.words):
        return clause_block(replace(clause, level=old.level))
    # Below another heading, words that name no level may mean the opposite.
    if old.level == suggest_level(clause.written, clause.lead):
        return open_block(clause, old.level)
    return open_block(clause, block.suggested)
