"""Hands or papers that are added up in the room."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.kernel.texts import caseless
from govern.voting.elections.rules.contests import Method, plain_label
from govern.voting.elections.rules.freezing import Frozen, paper_of
from govern.voting.votes.rules.ballots import ContentKind

TELLERS = 2


@dataclass(frozen=True, slots=True)
class RoomCount:
    """Hands or papers as they were added up. ``marks`` is by name of the option; ``valid`` leaves out blank ones."""

    marks: Mapping[str, int]
    valid: int
    blank: int = 0
    invalid: int = 0
    tellers: Sequence[str] = ()


def is_added_up(frozen: Frozen) -> bool:
    """Return whether totals alone give the result, so that hands or papers can be entered as numbers."""
    # Ranks and scores need each ballot, and weighted votes need to know whose hand it was.
    only_marks = frozen["method"] in {Method.PLURALITY, Method.APPROVAL} or paper_of(frozen).kind is ContentKind.CHOICE
    return only_marks and frozen["counting"] == "heads"


def check_room_count(frozen: Frozen, count: RoomCount, voters: int, *, on_paper: bool) -> None:
    """Refuse numbers that cannot come from ``voters`` people in the room, and papers without two neutral tellers."""
    paper = paper_of(frozen)
    faults: list[str] = []
    if min(count.valid, count.blank, count.invalid, *count.marks.values()) < 0:
        faults.append(_("Each number must be 0 or more."))
    cast = count.valid + count.blank + count.invalid
    if cast > voters:
        faults.append(
            ngettext(
                "You counted %(num)s ballot, but the number of eligible voters in the room is %(voters)s. Count "
                "again, or correct the attendance list.",
                "You counted %(num)s ballots, but the number of eligible voters in the room is %(voters)s. Count "
                "again, or correct the attendance list.",
                cast,
                voters=voters,
            )
        )
    marks = sum(count.marks.values())
    # Every valid ballot has a mark, except one that votes against a single candidate.
    fewest_marks = 0 if paper.kind is ContentKind.CHOICE else count.valid
    most_marks = count.valid * paper.limit
    if max(count.marks.values()) > count.valid or not fewest_marks <= marks <= most_marks:
        faults.append(
            ngettext(
                "The number of marks (%(marks)s) is not possible with %(num)s valid ballot. Count again.",
                "The number of marks (%(marks)s) is not possible with %(num)s valid ballots. Count again.",
                count.valid,
                marks=marks,
            )
        )
    tellers = {caseless(plain_label(name)) for name in count.tellers} - {""}
    candidates = {caseless(label) for label in paper.labels}
    if on_paper and (len(tellers) < TELLERS or tellers & candidates):
        faults.append(_("Enter the names of two tellers who are not candidates."))
    if faults:
        raise InputError(faults)
