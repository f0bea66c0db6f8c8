"""Which clause of the edition before each clause is, and whether members must answer it again. Pure.

Govern proposes both from the words. What the drafter has saved holds through later versions of the draft: the pairing
for as long as the clause is recognised, and the mark until the clause, or a term that it uses, changes again.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.standards.rules.blocks import Block, clause_block
from govern.standards.rules.clauses import Clause
from govern.standards.rules.definitions import ChangedTerms
from govern.standards.rules.marks import asks_the_same, find_substantial
from govern.standards.rules.pairing import clauses_by_code, is_similar, pair_clauses
from govern.standards.rules.revision_notes import Mark, Origin

_PROOFS = ("why", "judged", "proof", "partner", "partner_categories")


class Correction(NamedTuple):
    """What the drafter says of a clause; None where she says nothing."""

    was: str | None = None
    answer_again: bool | None = None


def trace(
    earlier: Sequence[Block], blocks: Sequence[Block], previous: Sequence[Block], saved: Mapping[str, Origin]
) -> dict[str, Origin]:
    """Return by code where each clause comes from in the ``earlier`` edition.

    ``previous`` is the version of the draft that ``blocks`` replace, and ``saved`` has the origins of its clauses.
    """
    drafted = {code: clause for code, clause in pair_clauses(previous, blocks).items() if clause.code in saved}
    predecessors = _find_predecessors(earlier, blocks, drafted, saved)
    changed_terms = ChangedTerms(earlier, blocks)
    just_changed_terms = ChangedTerms(previous, blocks)
    origins = {}
    for code, clause in clauses_by_code(blocks).items():
        old = predecessors.get(code)
        if old is None:
            origins[code] = Origin()
            continue
        keeps = asks_the_same(old, clause) and not changed_terms.find_in(clause.words)
        before = drafted.get(code)
        if before and asks_the_same(before, clause) and not just_changed_terms.find_in(clause.words):
            keeps = saved[before.code].was == old.code and saved[before.code].keeps_answers
        origins[code] = _origin(old, clause, keeps=keeps)
    return origins


def _find_predecessors(
    earlier: Sequence[Block], blocks: Sequence[Block], drafted: Mapping[str, Clause], saved: Mapping[str, Origin]
) -> dict[str, Clause | None]:
    """Pair each clause through the previous draft or directly, whichever has the closer words. The draft wins a tie."""
    clauses = clauses_by_code(blocks)
    candidates = []
    for code, before in drafted.items():
        candidates.append((_distance(before, clauses[code]), code, saved[before.code].was))
    for code, old in pair_clauses(earlier, blocks).items():
        candidates.append((_distance(old, clauses[code]), code, old.code))
    free = clauses_by_code(earlier)
    predecessors: dict[str, Clause | None] = {}
    for _closeness, code, was in sorted(candidates, key=lambda candidate: candidate[0]):
        if code not in predecessors and (was in free or not was):
            predecessors[code] = free.pop(was, None)
    return predecessors


def _distance(old: Clause, new: Clause) -> int:
    """Return 0 for the same words, 1 for similar ones, and 2 for clauses that share only their code."""
    if old.words == new.words:
        return 0
    return 1 if is_similar(old.words, new.words) else 2


def _origin(old: Clause, new: Clause, *, keeps: bool) -> Origin:
    if keeps and asks_the_same(old, new):
        return Origin(old.code, Mark.SAME)
    if keeps and find_substantial(old, new) is None:
        return Origin(old.code, Mark.WORDING)
    return Origin(old.code, Mark.AGAIN)


def correct(
    earlier: Sequence[Block],
    blocks: Sequence[Block],
    proposed: Mapping[str, Origin],
    corrections: Mapping[str, Correction],
) -> dict[str, Origin]:
    """Return the origins as the drafter has corrected them; InputError for a pairing or a mark that cannot be."""
    old_clauses = clauses_by_code(earlier)
    claimed = _list_claims(old_clauses, proposed, corrections)
    origins = {}
    for code, clause in clauses_by_code(blocks).items():
        was, answer_again = corrections.get(code, Correction())
        if was is None:
            was = proposed[code].was
        # A clause has one successor, so the one that Govern had taken for it is new.
        if not was or claimed.get(was, code) != code:
            origins[code] = Origin()
        elif answer_again is None:
            origins[code] = proposed[code] if was == proposed[code].was else Origin(was)
        else:
            origins[code] = _origin(old_clauses[was], clause, keeps=not answer_again)
            if not answer_again and not origins[code].keeps_answers:
                raise InputError(
                    _(
                        "The level, a figure, the required evidence or the required type of partner has changed in "
                        "clause %(code)s. Select “Answer again”.",
                        code=code,
                    )
                )
    return origins


def _list_claims(
    old_clauses: Mapping[str, Clause], proposed: Mapping[str, Origin], corrections: Mapping[str, Correction]
) -> dict[str, str]:
    """Return, by its earlier code, the present code of each clause that the drafter has paired differently."""
    claimed: dict[str, str] = {}
    for code, (was, _answer_again) in corrections.items():
        if not was or was == proposed[code].was:
            continue
        if was not in old_clauses:
            raise InputError(
                _("%(code)s: the earlier edition has no clause %(was)s. Check the number.", code=code, was=was)
            )
        if claimed.setdefault(was, code) != code:
            raise InputError(
                _("Only one clause can replace clause %(was)s. Leave the field empty for the other clause.", was=was)
            )
    return claimed


def hand_on_proofs(earlier: Sequence[Block], blocks: Sequence[Block], paired: Mapping[str, str]) -> list[Block]:
    """Give each clause that was ``paired`` by hand the proof and partner that no file carries, unless it has some."""
    old_clauses = clauses_by_code(earlier)
    result = []
    for block in blocks:
        clause = block.clause
        old = old_clauses.get(paired.get(clause.code, "")) if clause else None
        if clause and old and not any(getattr(clause, name) for name in _PROOFS):
            result.append(clause_block(replace(clause, **{name: getattr(old, name) for name in _PROOFS})))
        else:
            result.append(block)
    return result
