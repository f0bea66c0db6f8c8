"""Which of the changes between two editions bear on one clause. Pure."""

from functools import lru_cache

from govern.standards.rules.blocks import clause_block
from govern.standards.rules.changes import Change, list_changes
from govern.standards.rules.clauses import Clause
from govern.standards.rules.definitions import ChangedTerms
from govern.standards.rules.marks import asks_the_same


def compare_clause(old: Clause, new: Clause) -> list[Change]:
    """Return the change of the clause itself, or nothing if only its number or place differs."""
    change = Change(clause_block(old), clause_block(new), None, None)
    return [change] if change.is_reworded else []


def list_changed_meanings(
    old: Clause, new: Clause, old_text: str, new_text: str, *, is_asked_again: bool
) -> list[Change]:
    """Return the changed definitions that a clause uses.

    If nothing else shows why it is asked again, the drafter saw the reason in an explanation, so return all of those.
    """
    others = [(change, terms) for change, terms in _list_with_terms(old_text, new_text) if not _is_of(change, old, new)]
    words = f"{new.words} {new.judged} {new.proof}"
    definitions = [change for change, terms in others if terms.find_in(words)]
    if is_asked_again and not definitions and asks_the_same(old, new):
        return [change for change, _terms in others if change.rewords_explanation]
    return definitions


def _is_of(change: Change, old: Clause, new: Clause) -> bool:
    return any(block and block.clause in (old, new) for block in (change.old, change.new))


@lru_cache(maxsize=32)
def _list_with_terms(old_text: str, new_text: str) -> tuple[tuple[Change, ChangedTerms], ...]:
    """Return each changed explanation or definition, with the terms to which it gives another meaning."""
    found = []
    for change in list_changes(old_text, new_text):
        before = [change.old] if change.old else []
        after = [change.new] if change.new else []
        terms = ChangedTerms(before, after)
        if terms.terms or change.rewords_explanation:
            found.append((change, terms))
    return tuple(found)
