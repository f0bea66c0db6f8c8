"""Which amendments collide, and in which order they are decided: the one that goes furthest comes first."""

from collections.abc import Iterable, Sequence
from enum import StrEnum
from itertools import combinations
from typing import Protocol

from govern import texts
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.texts.markers import without_marker
from govern.voting.votes.rules import figures


class AmendmentState(StrEnum):
    """Where an amendment stands. ``voting``: put to a vote of its own."""

    PROPOSED = "proposed"
    VOTING = "voting"
    ADOPTED = "adopted"
    REJECTED = "rejected"
    WITHDRAWN = "withdrawn"
    FALLEN = "fallen"


UNDECIDED = frozenset({AmendmentState.PROPOSED, AmendmentState.VOTING})


class StoredAmendment(Protocol):
    """What the rules need of an amendment. ``distance`` says how far it goes from the text."""

    id: int
    number: int
    user_id: int
    clause_key: str
    old_text: str
    new_text: str
    distance: int
    state: AmendmentState


def is_to_document(amendment: StoredAmendment) -> bool:
    """Return whether it amends the motion's document. It then replaces no words, and joins the text as it is."""
    return not amendment.old_text


def may_withdraw_amendment(actor: Actor, amendment: StoredAmendment) -> bool:
    """Its author and the secretariat may withdraw an amendment until it is decided or put to the vote."""
    return amendment.state is AmendmentState.PROPOSED and (actor.is_staff or amendment.user_id == actor.user_id)


def check_change(old: str, new: str) -> None:
    if texts.tidy(old) == texts.tidy(new):
        raise InputError(_("You have not changed the text. Change it, or write a comment instead."))


def conflicts(amendments: Sequence[StoredAmendment]) -> dict[int, list[int]]:
    """Return, by id of each amendment, the ids of those that it collides with. Decided ones collide with none."""
    rivals: dict[int, list[int]] = {amendment.id: [] for amendment in amendments}
    undecided = [amendment for amendment in amendments if amendment.state in UNDECIDED]
    for first, second in combinations(undecided, 2):
        if collides(first, second):
            rivals[first.id].append(second.id)
            rivals[second.id].append(first.id)
    return rivals


def collides(first: StoredAmendment, second: StoredAmendment) -> bool:
    """Return whether two amendments change the same words of a clause, so that only one can be adopted."""
    # Only people can tell whether two changes in free words clash.
    if first.clause_key != second.clause_key or is_to_document(first):
        return False
    # Changes to different versions of the clause cannot be merged.
    if first.old_text != second.old_text:
        return True
    return _merge(first.old_text, first.new_text, second.new_text) is None


def furthest_first[P: StoredAmendment](amendments: Iterable[P]) -> list[P]:
    """Return the amendments in voting order: the one that goes furthest first, and of equal ones the earlier."""
    return sorted(amendments, key=lambda amendment: (-amendment.distance, amendment.id))


def check_turn(amendment: StoredAmendment, others: Iterable[StoredAmendment]) -> None:
    """Refuse to vote on an amendment while one that goes further on the same words is undecided."""
    rivals = [other for other in others if other.state in UNDECIDED and collides(other, amendment)]
    first, *_later = furthest_first([amendment, *rivals])
    if first.id != amendment.id:
        raise RuleBrokenError(
            _(
                "Amendment %(id)s makes wider changes to the same wording. It must be decided first.",
                id=str(first.number),
            )
        )


def check_undecided(amendment: StoredAmendment) -> None:
    """Refuse an amendment that is decided, withdrawn or being voted on."""
    if amendment.state is not AmendmentState.PROPOSED:
        raise RuleBrokenError(_("This amendment has already been decided or withdrawn."))


def carry_over(amendment: StoredAmendment, now_reads: str) -> str | None:
    """Return the amendment's new words for a clause that has changed since, or None if the same words were changed."""
    return _merge(amendment.old_text, now_reads, amendment.new_text)


def still_fits(amendment: StoredAmendment, clause: texts.Clause | None) -> bool:
    """Return whether an amendment can be applied to what has become of its clause, and would still change it."""
    if clause is None:
        return False
    words = carry_over(amendment, clause.text)
    return words is not None and texts.tidy(words) != clause.text


def _merge(base: str, first: str, second: str) -> str | None:
    """Return the clause ``base`` with two changes to it combined, or None if they touch the same words."""
    # A line of figures, or a clause with a code, changes only as a whole. Merged word by word, it could add up to an
    # amount, or state a duty, that nobody proposed.
    changes_as_whole = figures.is_line(base) or texts.is_coded(base)
    if changes_as_whole and _hash_unnumbered(first) not in {_hash_unnumbered(base), _hash_unnumbered(second)}:
        return None
    # A clause that was only renumbered can still be struck, though both changes touch its number.
    if changes_as_whole and not second:
        return ""
    return texts.carry(base, first, second)


def _hash_unnumbered(passage: str) -> str:
    """Return the hash of a passage without its code, and without the number with which its author's words begin."""
    head, sign, words = passage.partition("\n> ")
    return texts.hash_of(head + sign + without_marker(words))
