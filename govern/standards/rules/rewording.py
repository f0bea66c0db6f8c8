"""What somebody must be asked who gives a clause new words: its level, whom it binds, or its partner. Pure."""

import re

from govern.kernel.texts import plain_words
from govern.standards.rules.audiences import Audience, CategoryNames
from govern.standards.rules.clauses import Clause
from govern.standards.rules.levels import Level, levels_in
from govern.standards.rules.suggestions import count_negations, suggest_label, suggest_level


def propose_label(clause: Clause) -> Level:
    """Return advice or permission where the words plainly are that, as an import does. Others get no label."""
    return suggest_label(clause.written or clause.words, clause.lead) or Level.AS_WORDED


def needs_level(before: Clause, after: Clause) -> bool:
    """Return whether a level that was left standing may not fit the new words. A new clause had no words before."""
    has_other_signs = _signs(before) != _signs(after)
    if after.level is Level.AS_WORDED:
        return has_other_signs and sounds_optional(after.words)
    if after.level is not before.level:
        return False
    if has_other_signs or before.lead.split() != after.lead.split():
        return True
    if after.level is Level.MUST or suggest_level(after.written or after.words, after.lead):
        return False
    # A person chose the label for the old words, and nothing here can tell whether the new ones say the opposite.
    return _without_figures(before) != _without_figures(after)


def sounds_optional(words: str) -> bool:
    """Return whether the words say "should" or "may", and nothing stricter."""
    levels = levels_in(words)
    return bool(levels) and not any(level.is_binding for level in levels)


def _signs(clause: Clause) -> tuple[object, ...]:
    return propose_label(clause), levels_in(clause.words), count_negations(clause.words)


def _without_figures(clause: Clause) -> list[str]:
    return list(plain_words(re.sub(r"\d", "", clause.words)))


def needs_audience(before: Clause, after: Clause, names: CategoryNames) -> bool:
    """Return whether the new words address others than the old ones did, and than the clause binds."""
    said = names.read_paragraph(after.words)
    if said is None and not after.binds:
        return False
    return said not in {names.read_paragraph(before.words), Audience(frozenset(after.binds))}


def propose_audience(clause: Clause, names: CategoryNames) -> list[str]:
    """Return the categories that the words name beyond doubt, or else those that the clause binds."""
    said = names.read_paragraph(clause.words)
    if said is None or said.doubt:
        return list(clause.binds)
    return sorted(said.categories)


def needs_partner(before: Clause, after: Clause, names: CategoryNames) -> bool:
    """Return whether the new words ask for an agreement with others than the old ones did."""
    return names.read_partners(before.words) != names.read_partners(after.words)
