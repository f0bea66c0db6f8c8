"""What a text that is brought anew takes over from the one it replaces. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from govern.standards.rules.blocks import Block, Kind, clause_block, open_block
from govern.standards.rules.changes import pair
from govern.standards.rules.clauses import Clause


def inherit(found: Sequence[Block], earlier: Sequence[Block]) -> list[Block]:
    """Give each paragraph the code, sources and proof that it had. What has not changed is not asked about again."""
    pairs = pair(earlier, found)
    old_headings = list(_headings_above(earlier))
    explanations = {}
    for heading, block in zip(old_headings, earlier, strict=True):
        if block.kind is Kind.EXPLANATION:
            explanations[heading, block.text.strip()] = block
    taken = {block.point.code for block in found if block.point}
    result = []
    for index, (heading, block) in enumerate(zip(_headings_above(found), found, strict=True)):
        explained = explanations.get((heading, block.text.strip()))
        has_same_lead = not block.lead or (heading, block.lead) in explanations
        old = earlier[pairs[index]].point if index in pairs else None
        if explained and has_same_lead and not block.clause:
            result.append(explained)
        elif old is None or block.point is None or not block.point.written:
            result.append(block)
        else:
            clause = _with_details(block.point, old, taken)
            taken.add(clause.code)
            # Below another heading, words that name no level may mean the opposite.
            is_same_place = heading == old_headings[pairs[index]] or bool(block.suggested)
            result.append(_successor(block, clause, earlier[pairs[index]], is_same_place=is_same_place))
    return result


def _headings_above(blocks: Sequence[Block]) -> Iterator[str]:
    """Yield for each paragraph the words of the heading under which it stands."""
    heading = ""
    for block in blocks:
        if block.kind is Kind.HEADING:
            heading = block.words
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
    """Return ``clause`` in the place of ``block``. It stays open unless a level was chosen for these very words."""
    if block.clause:
        return clause_block(clause)
    old = predecessor.clause
    if old is None or old.words != clause.words or not is_same_place or not clause.code:
        return open_block(clause, block.suggested)
    # The earlier notation knew no bans, so its level counts only if the words agree.
    if not old.written and old.level != block.suggested:
        return open_block(clause, block.suggested)
    return clause_block(replace(clause, level=old.level))
