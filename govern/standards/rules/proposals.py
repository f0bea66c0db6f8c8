"""Whom each paragraph of a draft binds: as it was chosen, or as it is proposed while it is open. Pure."""

from collections import Counter
from collections.abc import Mapping, Sequence

from govern.standards.rules.audiences import (
    EVERY_MEMBER,
    NOBODY,
    UNSAID,
    Audience,
    CategoryNames,
    key_words,
    list_subjects,
)
from govern.standards.rules.blocks import Block, Kind, leads_at
from govern.standards.rules.clauses import Clause
from govern.standards.rules.explaining import find_start, is_explanation
from govern.standards.rules.sections import list_headings_above


def list_audiences(
    blocks: Sequence[Block], categories: Mapping[str, str], *, is_checklist: bool = False
) -> dict[int, Audience]:
    """Return whom each paragraph binds, by its index. A lead-in is part of its points, and is left out.

    Only a person takes a paragraph off the checklist of a document.
    """
    names = CategoryNames(categories)
    headings = list_headings_above(blocks)
    chosen = {at: Audience(frozenset(block.clause.binds)) for at, block in enumerate(blocks) if block.clause}
    by_section: dict[tuple[int, ...], set[Audience]] = {}
    for at, audience in chosen.items():
        by_section.setdefault(headings[at], set()).add(audience)
    in_text = set(chosen.values())
    start = find_start(blocks)
    by_heading = _read_headings(blocks, headings, names)

    audiences = {}
    for at, block in enumerate(blocks):
        above = headings[at]
        if block.kind is Kind.HEADING or leads_at(blocks, at):
            continue
        title = blocks[above[-1]].title if above else ""
        if block.pending is None:
            audiences[at] = chosen.get(at, NOBODY)
        elif not is_checklist and (at < start or is_explanation(block, title)):
            audiences[at] = NOBODY
        else:
            nearest = next((by_heading[place] for place in reversed(above) if place in by_heading), None)
            around = by_section.get(above, set())
            if not around and nearest is None:
                around = in_text
            given = nearest
            # The clauses around it bind others than its heading says, so it may well go with them.
            if around - {nearest or EVERY_MEMBER}:
                given = Audience(doubt=f"section {above}") if above in by_section else UNSAID
            audiences[at] = _propose(block.pending, given, names)
    # After "This code applies to clinics", even "members" may mean only those.
    if any(names.limits_scope(block.words) for block in blocks):
        general = [at for at, audience in audiences.items() if audience == EVERY_MEMBER and blocks[at].pending]
        return audiences | dict.fromkeys(general, UNSAID)
    return _with_default(audiences)


def _with_default(audiences: dict[int, Audience]) -> dict[int, Audience]:
    """Let the paragraphs that name nobody bind every member, unless the text mostly speaks to some members."""
    said = [audience for audience in audiences.values() if audience not in {UNSAID, NOBODY}]
    # One word that comes near a category may be chance.
    counts = Counter(said)
    particular = [audience for audience in said if audience.categories or (audience.doubt and counts[audience] > 1)]
    if len(particular) > counts[EVERY_MEMBER]:
        return audiences
    return {at: EVERY_MEMBER if audience == UNSAID else audience for at, audience in audiences.items()}


def _propose(pending: Clause, given: Audience | None, names: CategoryNames) -> Audience:
    """Return whom an open paragraph is proposed to bind. ``given`` is what its place in the text says."""
    if pending.binds:
        given = Audience(frozenset(pending.binds))
    said = names.read_paragraph(pending.words)
    if said is None or given is None:
        return said or given or UNSAID
    if names.agrees(said, given):
        return given
    if given.doubt and said.categories:
        return said
    if given.doubt and said == EVERY_MEMBER:
        return given
    # Its words and its place disagree. Paragraphs that disagree in the same way share one question.
    return Audience(said.categories, doubt=said.doubt or "its place says otherwise")


def _read_headings(
    blocks: Sequence[Block], headings: Sequence[tuple[int, ...]], names: CategoryNames
) -> dict[int, Audience]:
    """Return what each heading says about whom its section binds, by its index."""
    found = {}
    for at, block in enumerate(blocks):
        if block.kind is Kind.HEADING and (audience := names.read_phrase(block.title)):
            found[at] = audience
    # Beside a section "Hospitals", one called "Guest houses" may name a category by another word.
    divided = {headings[at] for at, audience in found.items() if audience.categories}
    for block, above in zip(blocks, headings, strict=True):
        if not block.pending or not above or above[:-1] not in divided:
            continue
        title = blocks[above[-1]].title
        if key_words(title) and key_words(title) <= key_words(" ".join(list_subjects(block.words))):
            found.setdefault(above[-1], Audience(doubt=title))
    return found
