"""One choice for a whole text of whom it binds, which each section or paragraph can override. Pure.

Only paragraphs store whom they bind. What the text and its sections show is derived from them, so the same choices
serve to confirm a new text and to correct a draft.
"""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from govern.standards.rules.audiences import EVERY_MEMBER, NOBODY, UNSAID, Audience, CategoryNames
from govern.standards.rules.blocks import Block, Kind, as_explanation, clause_block, ends_in_colon, find_lead
from govern.standards.rules.clauses import Clause
from govern.standards.rules.codes import free_code, next_code
from govern.standards.rules.levels import Level
from govern.standards.rules.proposals import list_audiences
from govern.standards.rules.sections import codes_by_place, list_headings_above

TEXT = -1
"""The place of the choice for the whole text. That of a section is the index of its heading."""
PREVAILING = Fraction(3, 4)
"""A text or section shows the audience that this share of its binding paragraphs has."""


@dataclass(frozen=True, slots=True)
class Choice:
    """``own``: None where it is the same as that of the choice at the place ``above``."""

    own: Audience | None
    above: int = TEXT
    is_repeated: bool = False
    """``above`` is not its section, but where the same question was first asked."""


def list_choices(
    blocks: Sequence[Block], categories: Mapping[str, str], *, is_checklist: bool = False
) -> dict[int, Choice]:
    """Return the choices of the text, its sections and its paragraphs, by place and in their order."""
    audiences = list_audiences(blocks, categories, is_checklist=is_checklist)
    headings = list_headings_above(blocks)
    within: defaultdict[int, list[Audience]] = defaultdict(list)
    for at, audience in audiences.items():
        for place in (*headings[at], at):
            within[place].append(audience)

    shown = {TEXT: _prevailing(list(audiences.values())) or EVERY_MEMBER}
    if UNSAID in audiences.values():
        shown[TEXT] = UNSAID
    first_asked = {shown[TEXT]: TEXT}
    names = CategoryNames(categories)
    choices = {TEXT: Choice(shown[TEXT])}
    for place in sorted(within):
        # A heading above all of the text, such as its title, needs no choice of its own.
        if place not in audiences and len(within[place]) == len(audiences):
            continue
        above = max((heading for heading in headings[place] if heading in shown), default=TEXT)
        shown[place] = _prevailing(within[place]) or shown[above]
        # A section "Hospitals" stays theirs, however many of its paragraphs differ.
        named = names.read_phrase(blocks[place].title) if blocks[place].rank else None
        if named and named in within[place]:
            shown[place] = named
        # The same question is asked once. Wherever it comes up again, that answer holds.
        if shown[place].doubt and shown[place] != shown[above]:
            first = first_asked.setdefault(shown[place], place)
            if first != place:
                choices[place] = Choice(None, first, is_repeated=True)
                continue
        own = None if shown[place] == shown[above] else shown[place]
        choices[place] = Choice(own, above)
    return choices


def _prevailing(audiences: Sequence[Audience]) -> Audience | None:
    binding = Counter(audience for audience in audiences if not audience.is_nobody)
    if not binding:
        return NOBODY
    [(commonest, count)] = binding.most_common(1)
    return commonest if count >= PREVAILING * binding.total() else None


def resolve(choices: Mapping[int, Choice]) -> dict[int, Audience]:
    """Return the audience that holds at each place."""
    audiences: dict[int, Audience] = {}
    for place, choice in choices.items():
        audiences[place] = choice.own or audiences[choice.above]
    return audiences


def list_questions(choices: Mapping[int, Choice]) -> list[int]:
    """Return the places at which nothing is proposed, so that the drafter has to choose."""
    return [place for place, choice in choices.items() if choice.own and choice.own.doubt]


def settle(
    blocks: Sequence[Block], audiences: Mapping[int, Audience], *, levels: Mapping[int, Level], taken: set[str]
) -> list[Block]:
    """Return the paragraphs as clauses and explanations. One whose audience is still in doubt stays open.

    ``levels`` has those chosen in the place of a proposed one. New clauses get no code that is ``taken``.
    """
    result = list(blocks)
    own_codes = codes_by_place(blocks)
    in_text = {block.point.code for block in blocks if block.point}
    free = free_code(taken | in_text)
    for at, block in enumerate(blocks):
        audience = audiences.get(at)
        if audience is None or audience.doubt or block.kind is Kind.HEADING:
            continue
        if audience.is_nobody or _is_former_lead(blocks, at):
            result[at] = as_explanation(block)
            continue
        clause = block.clause or _as_clause(result, at, levels.get(at))
        if not clause.code and at in own_codes and own_codes[at] not in in_text:
            clause = replace(clause, code=own_codes[at])
        elif not clause.code:
            clause = replace(clause, code=free)
            free = next_code([free])
        if audience.categories != set(clause.binds):
            clause = replace(clause, binds=tuple(sorted(audience.categories)))
        if clause != block.clause:
            result[at] = clause_block(clause)
    return _without_idle_leads(blocks, result)


def keep_confirmed(before: Sequence[Block], after: Sequence[Block], taken: set[str]) -> list[Block]:
    """Let the paragraphs that a correction has opened bind whom they did, so that nothing is asked twice.

    One that was no clause before goes with the others, if they are all confirmed and bind the same members.
    """
    chosen = {block.clause.code: Audience(frozenset(block.clause.binds)) for block in before if block.clause}
    is_uniform = len(set(chosen.values())) == 1 and not any(block.pending for block in before)
    audiences = {}
    for at, block in enumerate(after):
        if block.pending and block.pending.code in chosen:
            audiences[at] = chosen[block.pending.code]
        elif block.pending and is_uniform:
            audiences[at] = next(iter(chosen.values()))
    return settle(after, audiences, levels={}, taken=taken)


def _is_former_lead(blocks: Sequence[Block], at: int) -> bool:
    """Return whether an explanation leads to the point below it. When that binds again, it needs these words."""
    if blocks[at].kind is not Kind.EXPLANATION or at + 1 == len(blocks) or not ends_in_colon(blocks[at].text):
        return False
    return blocks[at + 1].kind is Kind.EXPLANATION and bool(find_lead(blocks, at + 1))


def _as_clause(blocks: Sequence[Block], at: int, level: Level | None) -> Clause:
    """Return the clause that an open paragraph or an explanation becomes."""
    block = blocks[at]
    if block.pending:
        return replace(block.pending, level=level or block.suggested or Level.AS_WORDED)
    return Clause("", Level.AS_WORDED, "").worded(block.text.strip(), find_lead(blocks, at))


def _without_idle_leads(before: Sequence[Block], after: Sequence[Block]) -> list[Block]:
    """Make an explanation of each lead-in all of whose points have become explanations."""
    idle = {block.lead for block in before} - {block.lead for block in after}
    result = list(after)
    for at, block in enumerate(after):
        if block.kind is Kind.EXPLANATION and block.text.strip() in idle:
            result[at] = as_explanation(block)
    return result
