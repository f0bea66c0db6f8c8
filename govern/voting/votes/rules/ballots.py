"""What is written on a ballot: one canonical form for each kind, whoever stores it.

Options are numbered from 1, as frozen when the vote opened. A content is one of::

    {"choice": "yes"}    {"ranking": [[3], [1, 2]]}    {"approve": [1, 3]}    {"scores": {"1": 5}}

An empty ranking, list or object is a blank ballot, which is always allowed. An invalid ballot is refused, never stored.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from json import loads
from math import ceil

from govern.kernel.canonical import canonical_bytes
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.voting.votes.rules.lifecycle import Choice

Content = dict[str, object]
PADDING = 64
"""Sealed contents are a multiple of this many bytes."""
MOST_RANK = 9999


class ContentKind(StrEnum):
    """What a ballot asks for."""

    CHOICE = "choice"
    RANKING = "ranking"
    APPROVE = "approve"
    SCORES = "scores"


@dataclass(frozen=True, slots=True)
class BallotPaper:
    """A ballot paper. ``labels``: the options by number; ``most``: marks or ranks allowed, None for all.

    ``top``: the highest score; ``equal``: whether options may share a rank. With equal ranks, numbers may be left out
    (1, 1, 3); without, they may not, because a missing number is a slip nobody could read for sure.
    """

    kind: ContentKind
    labels: tuple[str, ...] = ()
    most: int | None = None
    top: int = 0
    equal: bool = False

    @property
    def limit(self) -> int:
        return len(self.labels) if self.most is None else min(self.most, len(self.labels))


MOTION = BallotPaper(ContentKind.CHOICE)
"""The paper of a motion: for, against, abstain."""


def blank(paper: BallotPaper) -> Content:
    """Return the ballot that marks nothing; on a motion that is an abstention."""
    empty: dict[ContentKind, object] = {
        ContentKind.CHOICE: Choice.ABSTAIN.value,
        ContentKind.RANKING: [],
        ContentKind.APPROVE: [],
        ContentKind.SCORES: {},
    }
    return {paper.kind.value: empty[paper.kind]}


def is_blank(content: Content) -> bool:
    """Return whether the ballot marks nothing, or abstains on a motion."""
    marks = next(iter(content.values()))
    return not marks or content == blank(MOTION)


def read_fields(paper: BallotPaper, fields: Mapping[str, Sequence[str]]) -> Content:
    """Read a ballot from its form fields; InputError with every fault, in words for the voter.

    The fields are ``choice`` (yes, no, abstain), ``mark`` (once for each marked option), ``rank-3`` and ``score-3``.
    """
    if paper.kind is ContentKind.CHOICE:
        return _read_choice(fields)
    if paper.kind is ContentKind.APPROVE:
        return _read_marks(paper, fields.get("mark", ()))
    if paper.kind is ContentKind.RANKING:
        return _read_ranks(paper, _read_option_fields(paper, fields, "rank-"))
    return _read_scores(paper, _read_option_fields(paper, fields, "score-"))


def _read_option_fields(paper: BallotPaper, fields: Mapping[str, Sequence[str]], prefix: str) -> dict[int, str]:
    """Return what was typed for each option, by its number; options left empty are left out."""
    sent = {name.removeprefix(prefix): values for name, values in fields.items() if name.startswith(prefix)}
    _refuse_unknown_options(paper, sent)
    faults = []
    entered = {}
    for number, values in sent.items():
        if len(values) > 1:
            faults.append(_("%(option)s was submitted twice.", option=_label_of(paper, int(number))))
        if text := "".join(values).strip():
            entered[int(number)] = text
    _refuse_faults(faults)
    return entered


def _refuse_unknown_options(paper: BallotPaper, numbers: Iterable[str]) -> None:
    _refuse_faults([_unknown_option_fault(number) for number in numbers if not _is_option(paper, number)])


def _read_choice(fields: Mapping[str, Sequence[str]]) -> Content:
    given = fields.get("choice", ())
    if len(given) != 1 or given[0] not in set(Choice):
        raise InputError(_("Choose For, Against or Abstain."))
    return {"choice": given[0]}


def _read_marks(paper: BallotPaper, sent: Sequence[str]) -> Content:
    """Read the options ticked on an approval ballot; InputError for unknown, doubled or too many marks."""
    _refuse_unknown_options(paper, sent)
    marks = sorted(int(number) for number in sent)
    marked_options = sorted(set(marks))
    faults = []
    for number in marked_options:
        if marks.count(number) > 1:
            faults.append(_("%(option)s is marked twice. Mark it once.", option=_label_of(paper, number)))
    if len(marked_options) > paper.limit:
        faults.append(
            _(
                "You marked %(number)s options. Mark no more than %(limit)s of them.",
                number=len(marked_options),
                limit=paper.limit,
            )
        )
    _refuse_faults(faults)
    return {"approve": marks}


def _read_ranks(paper: BallotPaper, entered: Mapping[int, str]) -> Content:
    """Read a ranked ballot from the rank typed for each option's number; InputError with every fault.

    The result lists the options of each rank, the first choice first. Unless the paper allows equal ranks, each rank is
    used once and none is skipped.
    """
    faults: list[str] = []
    options_by_rank: dict[int, list[int]] = {}
    for number, text in entered.items():
        if _is_number(text) and int(text) >= 1:
            options_by_rank.setdefault(int(text), []).append(number)
        else:
            faults.append(
                _(
                    "%(option)s: %(text)s is not a valid rank. Enter a number of 1 or more, or leave it empty.",
                    option=_label_of(paper, number),
                    text=repr(text[:20]),
                )
            )
    # While a rank is unreadable, complaints about gaps would only mislead.
    _refuse_faults(faults)
    ranks = sorted(options_by_rank)
    if not paper.equal:
        for rank in ranks:
            labels = [_label_of(paper, number) for number in options_by_rank[rank]]
            if len(labels) > 1:
                faults.append(
                    _(
                        "%(options)s have the same rank (%(rank)s). Give each a different rank.",
                        options=labels,
                        rank=rank,
                    )
                )
        faults += _gap_faults(ranks)
    if len(entered) > paper.limit:
        faults.append(
            _(
                "You ranked %(number)s options. Rank no more than %(limit)s of them.",
                number=len(entered),
                limit=paper.limit,
            )
        )
    _refuse_faults(faults)
    return {"ranking": [sorted(options_by_rank[rank]) for rank in ranks]}


def _gap_faults(ranks: Sequence[int]) -> list[str]:
    """Return a fault for the first gap in a ballot's sorted ranks, or nothing if they run 1, 2, 3 and so on."""
    for wanted, found in enumerate(ranks, 1):
        if wanted != found:
            return [
                _(
                    "No option has rank %(wanted)s, but one has rank %(found)s. Do not skip any ranks.",
                    wanted=wanted,
                    found=found,
                )
            ]
    return []


def _read_scores(paper: BallotPaper, entered: Mapping[int, str]) -> Content:
    """Read a score ballot from the score typed for each option's number; InputError with every fault."""
    faults: list[str] = [
        _(
            "%(option)s: %(text)s is not a valid score. Enter a whole number from 0 to %(top)s.",
            option=_label_of(paper, number),
            text=repr(text[:20]),
            top=paper.top,
        )
        for number, text in entered.items()
        if not _is_number(text) or int(text) > paper.top
    ]
    if len(entered) > paper.limit:
        faults.append(
            _(
                "You scored %(number)s options. Score no more than %(limit)s of them.",
                number=len(entered),
                limit=paper.limit,
            )
        )
    _refuse_faults(faults)
    return {"scores": {str(number): int(entered[number]) for number in sorted(entered)}}


def parse(paper: BallotPaper, data: bytes) -> Content:
    """Read a stored or unsealed ballot; InputError unless it is the canonical form of an allowed content."""
    try:
        # A sealed ballot is padded with spaces, to hide its length.
        content = loads(data.rstrip(b" "))
        fields = _as_fields(paper, content)
    except (ValueError, TypeError, AttributeError, RecursionError) as error:
        raise InputError(_("This ballot does not belong to this vote.")) from error
    found = read_fields(paper, fields)
    # Each content has exactly one form in which it may be stored.
    if to_bytes(found) != data.rstrip(b" "):
        raise InputError(_("This ballot is not in the expected format."))
    return found


def _as_fields(paper: BallotPaper, content: dict[str, object]) -> dict[str, list[str]]:
    """Turn a stored content back into form fields, so that it passes the same checks as a typed ballot."""
    (kind, value), *more = content.items()
    if more or kind != paper.kind.value:
        raise ValueError(kind)
    if isinstance(value, str):
        return {"choice": [value]}
    if isinstance(value, dict):
        return {f"score-{number}": [_digits(score)] for number, score in value.items()}
    if not isinstance(value, list):
        raise TypeError(kind)
    if paper.kind is ContentKind.APPROVE:
        return {"mark": [_digits(number) for number in value]}
    fields: dict[str, list[str]] = {}
    for rank, numbers in enumerate(value, 1):
        for number in numbers:
            fields.setdefault(f"rank-{_digits(number)}", []).append(str(rank))
    return fields


def _digits(number: object) -> str:
    if type(number) is not int:
        raise TypeError(number)
    return str(number)


def to_bytes(content: Content) -> bytes:
    """Return the only sequence of bytes that ``content`` may be stored as: canonical JSON."""
    return canonical_bytes(content)


def largest(paper: BallotPaper) -> int:
    """Return the size in bytes of the longest ballot that ``paper`` allows.

    Secret ballots are padded to this size, so that their length does not tell what is in them.
    """
    count = len(paper.labels)
    # The options with the highest numbers take the most digits.
    last = range(count, count - paper.limit, -1)
    longest: dict[ContentKind, Content] = {
        ContentKind.CHOICE: {"choice": Choice.ABSTAIN.value},
        ContentKind.RANKING: {"ranking": [[number] for number in last]},
        ContentKind.APPROVE: {"approve": list(last)},
        ContentKind.SCORES: {"scores": {str(number): paper.top for number in last}},
    }
    return len(to_bytes(longest[paper.kind]))


def padded(paper: BallotPaper, content: Content) -> bytes:
    """Return ``to_bytes`` filled up with spaces, so that the size of a sealed ballot does not tell what is in it."""
    blocks = ceil(largest(paper) / PADDING)
    return to_bytes(content).ljust(blocks * PADDING)


def numbers_of(content: Content) -> list[int]:
    """Return the options that a ballot names: ranked ones best first, others by number."""
    marks = next(iter(content.values()))
    if isinstance(marks, dict):
        return [int(number) for number in marks]
    if not isinstance(marks, list):
        return []
    numbers = []
    for mark in marks:
        # A ranking holds a list of options for each rank; an approval holds the options themselves.
        if isinstance(mark, list):
            numbers += mark
        else:
            numbers.append(mark)
    return numbers


def _is_option(paper: BallotPaper, number: str) -> bool:
    # "01" is refused, or one option could be sent under two names.
    return _is_number(number) and str(int(number)) == number and 1 <= int(number) <= len(paper.labels)


def _is_number(text: str) -> bool:
    return text.isascii() and text.isdigit() and len(text) <= len(str(MOST_RANK))


def _unknown_option_fault(number: str) -> str:
    return _(
        "There is no option %(number)s in this vote. Reload the page and fill in the ballot again.",
        number=repr(number[:20]),
    )


def _label_of(paper: BallotPaper, number: int) -> str:
    return paper.labels[number - 1]


def _refuse_faults(faults: Sequence[str]) -> None:
    if faults:
        raise InputError(list(faults))
