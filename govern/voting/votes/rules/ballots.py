"""What a ballot says, and who may cast or replace it. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from json import loads
from typing import Protocol

from govern import texts
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.canonical import canonical_bytes
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.interests.rules import check_confirmed
from govern.voting.votes.rules.lifecycle import Choice

# --- What is written on a ballot: one canonical form for each kind, whoever stores it.
#
# Options are numbered from 1 on, as frozen when the vote opened. A content is one of
#
#     {"choice": "yes"}    {"ranking": [[3], [1, 2]]}    {"approve": [1, 3]}    {"scores": {"1": 5}}
#
# An empty ranking, list or object is a blank ballot: it is always allowed, and nothing else can be invalid.
# ``to_bytes`` gives the one sequence of bytes of a content; ``padded`` makes all ballots of a vote equally long,
# so that a sealed one does not tell by its size what is in it.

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
    """The ballot that marks nothing; on a motion that is an abstention."""
    empty: dict[ContentKind, object] = {
        ContentKind.CHOICE: Choice.ABSTAIN.value,
        ContentKind.RANKING: [],
        ContentKind.APPROVE: [],
        ContentKind.SCORES: {},
    }
    return {paper.kind.value: empty[paper.kind]}


def is_blank(content: Content) -> bool:
    return not next(iter(content.values())) or content == blank(MOTION)


def read_fields(paper: BallotPaper, fields: Mapping[str, Sequence[str]]) -> Content:
    """The content from plain form fields; InputError with every fault, in the words of who filled it in.

    ``choice`` (yes, no, abstain); ``rank-3`` (1, 2, ... or empty); ``mark`` (numbers, several times); ``score-3``.
    """
    if paper.kind is ContentKind.CHOICE:
        return _choice(fields)
    if paper.kind is ContentKind.APPROVE:
        return _marked(paper, fields.get("mark", ()))
    prefix = "rank-" if paper.kind is ContentKind.RANKING else "score-"
    given = {name[len(prefix) :]: values for name, values in fields.items() if name.startswith(prefix)}
    entered = {number: "".join(values).strip() for number, values in given.items()}
    faults = [_unknown(number) for number in entered if _option(paper, number) is None]
    faults += [
        _("%(option)s was sent twice.", option=_shown(paper, int(n)))
        for n, v in given.items()
        if len(v) > 1 and not faults
    ]
    _refuse(faults)
    filled = {int(number): text for number, text in entered.items() if text}
    return _ranked(paper, filled) if paper.kind is ContentKind.RANKING else _scored(paper, filled)


def _choice(fields: Mapping[str, Sequence[str]]) -> Content:
    given = fields.get("choice", ())
    if len(given) != 1 or given[0] not in set(Choice):
        raise InputError(_("Choose For, Against or Abstain."))
    return {"choice": given[0]}


def _marked(paper: BallotPaper, given: Sequence[str]) -> Content:
    faults: list[str] = [_unknown(number) for number in given if _option(paper, number) is None]
    _refuse(faults)
    marks = sorted(int(number) for number in given)
    faults = [
        _("%(option)s is marked twice. Mark it once.", option=_shown(paper, number))
        for number in sorted(set(marks))
        if marks.count(number) > 1
    ]
    if len(set(marks)) > paper.limit:
        faults.append(
            _(
                "You marked %(number)s options. Mark at most %(limit)s.",
                number=len(set(marks)),
                limit=paper.limit,
            )
        )
    _refuse(faults)
    return {"approve": marks}


def _ranked(paper: BallotPaper, entered: Mapping[int, str]) -> Content:
    faults: list[str] = [
        _(
            "%(option)s: %(text)s is not a rank. Enter a number from 1 on, or leave it empty.",
            option=_shown(paper, number),
            text=repr(text[:20]),
        )
        for number, text in entered.items()
        if not _is_number(text) or not 1 <= int(text) <= MOST_RANK
    ]
    _refuse(faults)
    ranks: dict[int, list[int]] = {}
    for number, text in entered.items():
        ranks.setdefault(int(text), []).append(number)
    if not paper.equal:
        faults += [
            _(
                "%(options)s have the same rank %(rank)s. Give each its own rank.",
                options=[_shown(paper, number) for number in numbers],
                rank=rank,
            )
            for rank, numbers in sorted(ranks.items())
            if len(numbers) > 1
        ]
        faults += _gap(sorted(ranks))
    if len(entered) > paper.limit:
        faults.append(
            _(
                "You ranked %(number)s options. Rank at most %(limit)s.",
                number=len(entered),
                limit=paper.limit,
            )
        )
    _refuse(faults)
    return {"ranking": [sorted(numbers) for _rank, numbers in sorted(ranks.items())]}


def _gap(ranks: Sequence[int]) -> list[str]:
    for wanted, found in enumerate(ranks, 1):
        if wanted != found:
            return [
                _(
                    "No option has rank %(wanted)s, but one has rank %(found)s. Leave no gap.",
                    wanted=wanted,
                    found=found,
                )
            ]
    return []


def _scored(paper: BallotPaper, entered: Mapping[int, str]) -> Content:
    faults: list[str] = [
        _(
            "%(option)s: %(text)s is not a score. Enter a whole number from 0 to %(top)s.",
            option=_shown(paper, number),
            text=repr(text[:20]),
            top=paper.top,
        )
        for number, text in entered.items()
        if not _is_number(text) or int(text) > paper.top
    ]
    if len(entered) > paper.limit:
        faults.append(
            _(
                "You scored %(number)s options. Score at most %(limit)s.",
                number=len(entered),
                limit=paper.limit,
            )
        )
    _refuse(faults)
    return {"scores": {str(number): int(entered[number]) for number in sorted(entered)}}


def parse(paper: BallotPaper, data: bytes) -> Content:
    """The content in ``data`` (padding allowed); InputError unless it is the canonical form of an allowed content."""
    try:
        content = loads(data.rstrip(b" "))
        fields = _as_fields(paper, content)
    except (ValueError, TypeError, AttributeError, RecursionError) as error:
        raise InputError(_("This ballot does not belong to this vote.")) from error
    found = read_fields(paper, fields)
    if to_bytes(found) != data.rstrip(b" "):
        raise InputError(_("This ballot is not in canonical form."))
    return found


def _as_fields(paper: BallotPaper, content: dict[str, object]) -> dict[str, list[str]]:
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
    """The one form of ``content``: canonical JSON."""
    return canonical_bytes(content)


def largest(paper: BallotPaper) -> int:
    """How many bytes the longest content of ``paper`` has."""
    count = len(paper.labels)
    last = range(count, count - paper.limit, -1)
    longest: dict[ContentKind, Content] = {
        ContentKind.CHOICE: {"choice": Choice.ABSTAIN.value},
        ContentKind.RANKING: {"ranking": [[number] for number in last]},
        ContentKind.APPROVE: {"approve": list(last)},
        ContentKind.SCORES: {"scores": {str(number): paper.top for number in last}},
    }
    return len(to_bytes(longest[paper.kind]))


def padded(paper: BallotPaper, content: Content) -> bytes:
    """``to_bytes`` filled up with spaces: every ballot of a vote has the same length, a multiple of ``PADDING``."""
    return to_bytes(content).ljust(-(-largest(paper) // PADDING) * PADDING)


def numbers_of(content: Content) -> list[int]:
    """The options a content names: ranked ones best first, others by number."""
    value = next(iter(content.values()))
    if isinstance(value, dict):
        return [int(number) for number in value]
    if isinstance(value, list):
        return [number for each in value for number in (each if isinstance(each, list) else [each])]
    return []


def _option(paper: BallotPaper, number: str) -> int | None:
    known = _is_number(number) and str(int(number)) == number and 1 <= int(number) <= len(paper.labels)
    return int(number) if known else None


def _is_number(text: str) -> bool:
    return text.isascii() and text.isdigit() and len(text) <= len(str(MOST_RANK))


def _unknown(number: str) -> str:
    return _(
        "There is no option %(number)s in this vote. Reload the page and fill in the ballot again.",
        number=repr(number[:20]),
    )


def _shown(paper: BallotPaper, number: int) -> str:
    return paper.labels[number - 1]


def _refuse(faults: Sequence[str]) -> None:
    if faults:
        raise InputError(list(faults))


def spread(taken: Sequence[int], answers: Mapping[str, int]) -> Iterator[tuple[int, str, int]]:
    """Fill blocks of so many participants with the answers: (block place, answer, number), in no elector's order.

    Which block gets which answer means nothing (``check_alike``); only the sums do.
    """
    left = [(answer, number) for answer, number in sorted(answers.items()) if number]
    for place, wanted in enumerate(taken):
        free = wanted
        while free and left:
            answer, number = left.pop(0)
            used = min(free, number)
            yield place, answer, used
            free -= used
            if used < number:
                left.insert(0, (answer, number - used))


# --- Who ranks before whom among those who may cast one elector's ballot, and what stands before every ballot.
#
# The rule: the first valid ballot stands. Its own caster may replace it, and so may whoever ranks before the caster:
# the delegate (or the holder of a seat) before the deputies, a deputy before those behind it, all of them before the
# holder of a proxy. Nobody replaces the ballot of somebody who ranks before them or beside them.

FIRST = 0
PROXY = 1_000_000
"""The rank of ballots cast under a proxy: behind every representative of the member itself."""
ON_PAPER = _("This vote is held on paper. Give your ballot to the tellers.")
AWAY = _("Only those who take part in the meeting can vote. If you do, ask the secretariat to record you as present.")


class Gates(Protocol):
    """What a statement that casts has read.

    ``asked_at``: from when the cluster asks for confirmed interests; ``confirmed_until``: until when this person's
    confirmation counts. ``bound``: it also acts for somebody who is recused from the vote; ``away``: the vote is held
    in a meeting in which it does not take part. ``standing_rank``, ``standing_user``: of the ballot that stands.
    """

    asked_at: datetime | None
    confirmed_until: datetime | None
    bound: bool
    away: bool
    standing_rank: int | None
    standing_user: int | None


def rank_of(actor: Actor) -> int:
    """The rank the actor casts at for the member or seat it acts for: as it is appointed today."""
    if actor.capacity is not Capacity.MEMBER or actor.has(Role.DELEGATE):
        return FIRST
    return 1 + min(max(actor.rank, 0), PROXY - 2)


def may_replace(own: int, standing: int | None, *, same_person: bool) -> bool:
    """Whether somebody of rank ``own`` may put its ballot in the place of the one of rank ``standing``."""
    return standing is None or same_person or own == FIRST or own < standing


def check_rank(own: int, standing: int | None, *, same_person: bool) -> None:
    """RuleBrokenError, saying whose ballot stands and who may change it."""
    if may_replace(own, standing, same_person=same_person):
        return
    if own == PROXY:
        raise RuleBrokenError(_("The member has voted itself. Its own vote counts."))
    if standing == FIRST:
        raise RuleBrokenError(_("Your delegate has already voted. A deputy cannot change that vote."))
    raise RuleBrokenError(
        _("Another deputy has already voted. Only the delegate or a higher deputy can change that vote.")
    )


def check_final(standing_rank: int | None, *, may_change: bool) -> None:
    """RuleBrokenError where ballots are final and one was cast; the member's own still replaces its proxy's."""
    if not may_change and standing_rank not in {None, PROXY}:
        raise RuleBrokenError(_("You have already voted. The rule of this vote does not allow changes."))


def check_gates(actor: Actor, paper: Gates, now: datetime) -> int:
    """The rank the actor casts at; NotAllowedError or RuleBrokenError for whom a gate is shut."""
    check_confirmed(paper.asked_at, paper.confirmed_until, now)
    if paper.bound:
        raise RuleBrokenError(
            _(
                "You also act for somebody with a conflict of interest, so you cannot vote here. Another "
                "representative can."
            )
        )
    if paper.away:
        raise RuleBrokenError(AWAY)
    own = rank_of(actor)
    check_rank(own, paper.standing_rank, same_person=paper.standing_user == actor.user_id)
    return own


# --- Why somebody voted as it did, in its own words beside a named ballot.

LONGEST_STATEMENT = 1000


def check_statement(reason: str) -> str:
    """The reason given with a ballot as it is kept, "" for none; InputError when it is too long."""
    if not reason:
        return ""
    said = texts.tidy(reason)
    if len(said) > LONGEST_STATEMENT:
        raise InputError(_("Shorten the reason to %(longest_reason)s characters.", longest_reason=LONGEST_STATEMENT))
    return said
