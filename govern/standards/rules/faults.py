"""What must be put right in the text of a standard before notice of it is given."""

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.standards.rules.blocks import Block, Kind, clause_block, ends_in_colon, find_lead, sounds_binding
from govern.standards.rules.clauses import Clause, Relation
from govern.standards.rules.levels import Level, is_denial, levels_in
from govern.standards.rules.suggestions import is_two_sided, level_of_lead, suggest_level
from govern.texts.markers import without_marker

REASONED = {Relation.EXCEEDS, Relation.GAP}


def faults_in(
    clauses: Sequence[Clause], *, instruments: Collection[str], categories: Collection[str], retired: Mapping[str, str]
) -> list[str]:
    """Return a sentence for each fault of these clauses. ``instruments`` and ``categories`` are the codes that exist.

    ``retired`` has the codes that only earlier editions used, each with the hash of what it said.
    """
    faults: list[str] = []
    counts = Counter(clause.code for clause in clauses)
    for code in sorted(counts):
        if counts[code] > 1:
            faults.append(_("Two clauses have the code %(code)s.", code=code))
    for clause in clauses:
        faults += _clause_faults(clause, instruments, categories, retired)
    return faults


def lacks_source(clause: Clause) -> str:
    return _(
        "Clause %(code)s has no source. Enter the law it is based on, or explain what gap in the law it fills.",
        code=clause.code,
    )


def _clause_faults(
    clause: Clause, instruments: Collection[str], categories: Collection[str], retired: Mapping[str, str]
) -> Iterator[str]:
    """Yield a sentence for each fault of one clause: in its code, its sources and its categories."""
    code = clause.code
    # A dropped clause may come back under its code, but no other one may take it. An author's numbers only count.
    if code[0].isalpha() and retired.get(code, clause.hash) != clause.hash:
        yield _("%(code)s was used for a different clause in an earlier edition. Choose a new code.", code=code)
    if clause.level.is_binding and not clause.bases:
        yield lacks_source(clause)
    for basis in clause.bases:
        if basis.relation is not Relation.GAP and basis.instrument not in instruments:
            yield _("%(code)s: add “%(law)s” to the list of laws first.", code=code, law=basis.instrument)
        if basis.relation in REASONED and not basis.reason:
            yield _("Explain why clause %(code)s goes beyond the law, or what gap in the law it fills.", code=code)
    for category in dict.fromkeys(clause.binds + clause.partner_categories):
        if category not in categories:
            yield _(
                "%(code)s: “%(name)s” is not a known category. The categories are %(all)s.",
                code=code,
                name=category,
                all=sorted(categories),
            )


SHORT = 80


def stray_duties(blocks: Sequence[Block]) -> list[Block]:
    """Return the explanations that sound like a duty or a ban and lead to no clause."""
    leads = {block.lead for block in blocks}
    return [
        block
        for block in blocks
        if block.kind is Kind.EXPLANATION and block.text.strip() not in leads and sounds_binding(block.text)
    ]


def turned_round(blocks: Sequence[Block]) -> list[Clause]:
    """Return the clauses whose level says the opposite of their words, or of the words that lead to them."""
    turned = []
    for index, block in enumerate(blocks):
        clause = block.clause
        if clause is None or clause.level is Level.AS_WORDED or clause.is_insisted_on:
            continue
        if clause.written:
            agrees = _agrees(clause)
        else:
            agrees = _agrees_in_earlier_notation(clause, find_lead(blocks, index))
        if not agrees:
            turned.append(clause)
    return turned


def insist(blocks: Sequence[Block], marks: Collection[str]) -> list[Block]:
    """Return the paragraphs with the level of the clauses with these ``marks`` confirmed, whatever their words say."""
    result = []
    for block in blocks:
        if block.clause and block.clause.mark in marks:
            result.append(clause_block(replace(block.clause, confirmed=block.clause.mark)))
        else:
            result.append(block)
    return result


def says_opposite(clause: Clause) -> str:
    return _(
        "The level of clause %(code)s seems to contradict its wording. Change or confirm the level.", code=clause.code
    )


def _agrees(clause: Clause) -> bool:
    """Return whether the words allow the level that was chosen. Where they are in doubt, the drafter's choice holds."""
    if is_denial(clause.lead) and not is_two_sided(clause.lead):
        return clause.level.is_negative
    # A lead-in in unknown words may forbid whatever its points say.
    if clause.lead and not level_of_lead(clause.lead) and clause.level.is_negative:
        return True
    suggested = suggest_level(clause.written, clause.lead)
    return suggested is None or suggested.is_negative == clause.level.is_negative


def _agrees_in_earlier_notation(clause: Clause, lead: str) -> bool:
    """Return the same for a clause of the time when "MUST not ..." was read as a duty whose words begin with "not"."""
    words = without_marker(clause.words)
    if re.match(r"(?i)(?:not|never)\b", words):
        words = f"{clause.level} {words}"
    lead = without_marker(lead)
    if is_denial(lead):
        return clause.level.is_negative
    levels = levels_in(f"{lead} {words}")
    return not levels or any(level.is_negative == clause.level.is_negative for level in levels)


def idle_leads(blocks: Sequence[Block]) -> Iterator[Block]:
    """Yield the settled paragraphs that end in a colon and have nothing under them."""
    rank = 0
    for block, following in zip(blocks, [*blocks[1:], None], strict=False):
        rank = block.rank or rank
        if block.kind in {Kind.HEADING, Kind.OPEN} or not ends_in_colon(block.text):
            continue
        # What is announced may follow as sections of this one, but not as those below the title.
        has_sections = following is not None and 1 < rank < following.rank
        is_last = following is None or (following.kind is Kind.HEADING and not has_sections)
        # A label such as "Signed:" leads to nothing, once the drafter has called it an explanation.
        is_label = block.is_note and not sounds_binding(block.text)
        # A clause is answered by itself, so what it announces has to be in it.
        if (block.clause and not has_sections) or (is_last and not is_label):
            yield block


def still_open(blocks: Sequence[Block]) -> str:
    """Return the sentence that says how many paragraphs are not confirmed yet, or "" if all are."""
    count = sum(block.kind is Kind.OPEN for block in blocks)
    if not count:
        return ""
    return ngettext(
        "%(num)s paragraph needs you to confirm who it applies to.",
        "%(num)s paragraphs need you to confirm who they apply to.",
        count,
    )


def faults_in_blocks(blocks: Sequence[Block]) -> Iterator[str]:
    """Yield a sentence for open paragraphs, idle lead-ins, duties outside a clause and levels against the words."""
    if unsettled := still_open(blocks):
        yield unsettled
    for block in idle_leads(blocks):
        yield _(
            "“%(words)s” introduces a list, but no points follow. "
            "Add the points, or change or delete the introduction.",
            words=_shortened(block),
        )
    for block in stray_duties(blocks):
        # A note is an explanation of which the drafter has confirmed that it binds nobody.
        if not block.is_note:
            words = _shortened(block)
            yield _(
                "“%(words)s” looks like an obligation, but is not part of a clause. "
                "No member would be asked to respond to it.",
                words=words,
            )
    for clause in turned_round(blocks):
        yield says_opposite(clause)


def _shortened(block: Block) -> str:
    words = block.words
    return f"{words[:SHORT]}…" if len(words) > SHORT else words
