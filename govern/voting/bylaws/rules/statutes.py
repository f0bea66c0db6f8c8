"""What nearly all statutes say, read from a by-law and written back into it without touching the rest. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass, fields, replace
from enum import StrEnum
from fractions import Fraction
from math import ceil, floor

from govern.counting.choices import Base, Comparison, Count
from govern.counting.rule import Criterion, Quorum, Rule
from govern.voting.bylaws.rules.choices import STRICTER, OutsideMeeting
from govern.voting.bylaws.rules.roll import BY_HEADS, BY_WEIGHT
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.bylaws.rules.terms import SecondCall, Terms


class Votes(StrEnum):
    """How many votes a member has, and what the quorum then counts."""

    ONE_EACH = "heads"
    WEIGHTED = "weight"
    WEIGHTED_QUORUM = "weighted_quorum"


@dataclass(frozen=True, slots=True)
class Threshold:
    """A share that must be reached or passed: "at least two thirds", "more than half"."""

    share: Fraction
    comparison: Comparison = "at_least"


@dataclass(frozen=True, slots=True)
class Attendance:
    """A quorum: a share, a number of voters, or both. ``either``: one of the two is enough."""

    threshold: Threshold | None = None
    number: int | None = None
    either: bool = False


@dataclass(frozen=True, slots=True)
class Wait:
    """The time until the second call: minutes in the same meeting or, without any, days until another."""

    minutes: int = 0
    days: int = 0


@dataclass(frozen=True, slots=True)
class Voting:
    """The answers that one by-law holds. ``majority`` is None where only its colleges have one."""

    votes: Votes
    quorum: Attendance
    second_call: Wait | None
    second_quorum: Attendance
    majority: Threshold | None
    base: Base
    casting_vote: bool
    proxies: int
    outside: OutsideMeeting


@dataclass(frozen=True, slots=True)
class Statutes:
    """How the assembly and the board decide. ``amending``: the by-law for changing the statutes."""

    assembly: Bylaw
    amending: Bylaw
    notice_days: int
    secret_elections: bool
    assembly_admits: bool
    board: Bylaw
    board_notice_days: int


def read_voting(bylaw: Bylaw) -> Voting:
    criterion = _find_majority(bylaw.rule)
    call = bylaw.terms.second_call
    return Voting(
        votes=_read_votes(bylaw),
        quorum=_read_attendance(bylaw.rule.quorum),
        second_call=Wait(call.after_minutes, call.after_days) if call else None,
        second_quorum=_read_attendance(call.quorum if call else ()),
        majority=Threshold(criterion.threshold, criterion.comparison) if criterion else None,
        base=criterion.base if criterion else "cast",
        casting_vote=bylaw.rule.tie != "rejected" and bylaw.rule.can_tie,
        proxies=bylaw.terms.proxies,
        outside=bylaw.terms.outside_meeting,
    )


def write_voting(bylaw: Bylaw, voting: Voting) -> Bylaw:
    """Return the by-law with these answers. Whatever they leave as it was keeps its stored form."""
    stored = read_voting(bylaw)
    voting = _fit_to_elections(bylaw.terms, stored, voting)
    is_reweighted = voting.votes != stored.votes
    counting = BY_HEADS if voting.votes is Votes.ONE_EACH else BY_WEIGHT
    quorum_count: Count = "weight" if voting.votes is Votes.WEIGHTED_QUORUM else "heads"

    rule = _write_majority(bylaw.rule, voting, is_reweighted=is_reweighted)
    if is_reweighted or voting.quorum != stored.quorum:
        rule = replace(rule, quorum=_write_attendance(rule.quorum, voting.quorum, quorum_count))
    if rule != bylaw.rule or voting.casting_vote != stored.casting_vote:
        rule = _write_tie(rule, voting)

    call = None
    if voting.second_call is not None:
        call = bylaw.terms.second_call or SecondCall()
        call = replace(call, after_minutes=voting.second_call.minutes, after_days=voting.second_call.days)
        if is_reweighted or voting.second_quorum != stored.second_quorum:
            call = replace(call, quorum=_write_attendance(call.quorum, voting.second_quorum, quorum_count))
    terms = replace(bylaw.terms, second_call=call, proxies=voting.proxies, outside_meeting=voting.outside)
    return replace(bylaw, rule=rule, terms=terms, counting=counting)


def follow_ordinary(special: Bylaw, before: Bylaw, after: Bylaw) -> Bylaw:
    """Pass a change of the ordinary by-law on to a special one, wherever that one said the same until now."""
    own = read_voting(special)
    old = read_voting(before)
    new = read_voting(after)
    if_it_had_followed = read_voting(write_voting(special, old))
    changes = {}
    for field in fields(Voting):
        has_changed = getattr(old, field.name) != getattr(new, field.name)
        if has_changed and getattr(own, field.name) == getattr(if_it_had_followed, field.name):
            changes[field.name] = getattr(new, field.name)
    return write_voting(special, replace(own, **changes))


def for_purpose(ordinary: Bylaw, purpose: str) -> Bylaw:
    return replace(ordinary, terms=replace(ordinary.terms, purpose=purpose))


def for_elections(bylaw: Bylaw, *, secret: bool) -> Bylaw:
    """Return the by-law as one for open or secret elections."""
    terms = replace(bylaw.terms, purpose="election", secrecy="secret" if secret else "named")
    if terms.outside_meeting in STRICTER:
        terms = replace(terms, outside_meeting="advice")
    if secret:
        # An early end would tell that everybody has voted, and a weight would tell whose ballot it is.
        terms = replace(terms, ends_day_after=False)
        bylaw = write_voting(bylaw, replace(read_voting(bylaw), votes=Votes.ONE_EACH))
    return replace(bylaw, terms=terms, rule=replace(bylaw.rule, weight_cap=None), review_days=0)


def _fit_to_elections(terms: Terms, stored: Voting, voting: Voting) -> Voting:
    """Leave out of a change what an election cannot do: a stricter count online, and weights on secret ballots."""
    if not terms.is_for_elections:
        return voting
    if voting.outside in STRICTER:
        voting = replace(voting, outside="advice")
    if terms.secrecy == "secret" and voting.votes != stored.votes:
        voting = replace(voting, votes=Votes.ONE_EACH)
    return voting


def _find_majority(rule: Rule) -> Criterion | None:
    """Return the first condition that asks for yes votes of the whole body."""
    for criterion in rule.criteria:
        if criterion.of == "yes" and criterion.within is None and criterion.comparison != "at_most":
            return criterion
    return None


def _write_majority(rule: Rule, voting: Voting, *, is_reweighted: bool) -> Rule:
    if voting.majority is None:
        return rule
    stored = _find_majority(rule)
    count: Count = "heads" if voting.votes is Votes.ONE_EACH else "weight"
    written = Criterion("Majority", count, voting.base, voting.majority.share, voting.majority.comparison)
    if stored is None:
        return replace(rule, criteria=(written, *rule.criteria))
    written = replace(written, name=stored.name, count=count if is_reweighted else stored.count)
    return replace(rule, criteria=tuple(written if each is stored else each for each in rule.criteria))


def _write_tie(rule: Rule, voting: Voting) -> Rule:
    """Give the chair a casting vote if that was answered, and the majority is one under which a tie can arise."""
    casting = replace(rule, tie="casting_vote_of_present" if voting.base == "present" else "casting_vote")
    if voting.casting_vote and casting.can_tie:
        return casting
    return replace(rule, tie="rejected")


def _read_votes(bylaw: Bylaw) -> Votes:
    if bylaw.counting == BY_HEADS:
        return Votes.ONE_EACH
    by_share, _by_number = _find_quorums(bylaw.rule.quorum)
    if by_share is not None and by_share.count == "weight":
        return Votes.WEIGHTED_QUORUM
    return Votes.WEIGHTED


def _find_quorums(quorums: Sequence[Quorum]) -> tuple[Quorum | None, Quorum | None]:
    """Return the quorum of the whole body that asks for a share, and that which asks for a number. They may be one."""
    of_all = [quorum for quorum in quorums if quorum.within is None]
    # A number of weighted votes is not asked for, and must stay as it is.
    asked = [quorum for quorum in of_all if quorum.number is None or quorum.count == "heads"]
    by_share = next((quorum for quorum in asked if quorum.share is not None), None)
    if by_share is not None and by_share.number is not None:
        return by_share, by_share
    return by_share, next((quorum for quorum in asked if quorum.share is None), None)


def _read_attendance(quorums: Sequence[Quorum]) -> Attendance:
    by_share, by_number = _find_quorums(quorums)
    threshold = None
    if by_share is not None and by_share.share is not None:
        threshold = Threshold(by_share.share, by_share.comparison)
    if by_number is None:
        return Attendance(threshold)
    return Attendance(threshold, least_number(by_number), by_number is by_share and by_number.whichever == "less")


def _write_attendance(stored: Sequence[Quorum], attendance: Attendance, count: Count) -> tuple[Quorum, ...]:
    by_share, by_number = _find_quorums(stored)
    kept = [quorum for quorum in stored if quorum is not by_share and quorum is not by_number]
    written = []
    if attendance.threshold is not None:
        written.append(Quorum(count, attendance.threshold.share, comparison=attendance.threshold.comparison))
    if attendance.number and attendance.either and written:
        # One entry has one comparison: at least 12 are more than 11.
        number = attendance.number - 1 if written[0].comparison == "more_than" else attendance.number
        written = [replace(written[0], count="heads", number=Fraction(number), whichever="less")]
    elif attendance.number:
        written.append(Quorum(number=Fraction(attendance.number)))
    return (*written, *kept)


def least_number(quorum: Quorum) -> int | None:
    """Return the number of a quorum as a minimum: "more than 12" is at least 13."""
    if quorum.number is None:
        return None
    if quorum.comparison == "more_than":
        return floor(quorum.number) + 1
    return ceil(quorum.number)
