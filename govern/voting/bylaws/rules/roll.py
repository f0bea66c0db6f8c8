"""Who stands on the roll with how many votes, and whether a vote may open with it. Pure."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields, replace
from datetime import date
from enum import StrEnum
from fractions import Fraction
from typing import NamedTuple

from govern.counting.electors import Group
from govern.counting.rule import Rule
from govern.finance.dues.rules.standing import Standing
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.people.members.rules import RollMember, why_no_vote
from govern.voting.bylaws.rules.simulation import category_shares, voices_of
from govern.voting.bylaws.rules.terms import days as count_of_days

BY_HEADS = "heads"
BY_WEIGHT = "weight"


class ElectorKind(StrEnum):
    """Who votes: a member organisation (assembly) or a seat (board, panel)."""

    MEMBER = "member"
    SEAT = "seat"


@dataclass(frozen=True, slots=True)
class RollLine:
    """One line of the roll as it will be frozen. ``reason``: why there is no vote, and the way out."""

    code: str
    label: str
    kind: ElectorKind
    member_id: int | None = None
    seat_id: int | None = None
    college: str | None = None
    category: str | None = None
    weight: int = 1
    entitled: bool = True
    reason: str = ""
    recused: bool = False
    recusal_ground: str = ""
    casting: bool = False
    needs_mandate: bool = False


LONGEST_RESOLUTION = 100
FROZEN = tuple(each.name for each in fields(RollLine) if each.name != "needs_mandate")
"""What is kept of a line, and hashed, when the vote opens."""


class Block(NamedTuple):
    """What a count looks at in an entitled elector."""

    kind: ElectorKind
    college: str | None
    category: str | None
    weight: int
    recused: bool
    casting: bool


def block_of(line: RollLine) -> Block | None:
    """The block an elector counts in, None without a vote."""
    if not line.entitled:
        return None
    return Block(line.kind, line.college, line.category, line.weight, line.recused, line.casting)


def member_line(member: RollMember, standing: Standing, weight: int) -> RollLine:
    """The roll line of a member (statutes: one vote line each; who may not vote is told why and what to do)."""
    reason = _why_no_vote(member, standing, weight)
    return RollLine(
        code=member.code,
        label=member.name,
        kind=ElectorKind.MEMBER,
        member_id=member.id,
        college=member.college_code,
        category=member.category_code,
        weight=weight,
        entitled=not reason,
        reason=reason,
        needs_mandate=member.needs_mandate,
    )


def _why_no_vote(member: RollMember, standing: Standing, weight: int) -> str:
    if reason := why_no_vote(member):
        return reason
    if not standing.good:
        said = {"reason": standing.reason, "way_out": standing.way_out}
        return Message("%(reason)s %(way_out)s", "", said) if standing.way_out else standing.reason
    if weight < 1:
        return _("The dues of this year are not calculated yet, so there are no votes. Ask the secretariat.")
    return ""


_LATE = re.compile(r".+ is (\d+) days? late, and the vote is suspended .+", re.DOTALL)


def told_later(reason: str, frozen_on: date | None, who: str = "it has") -> str:
    """Why an elector of a frozen roll has no vote, for whoever reads it on a later day.

    Late dues are told as they were on ``frozen_on``, with that day and nothing to pay: who did so would pay twice.
    """
    late = _LATE.fullmatch(reason)
    if late is None or frozen_on is None:
        return _(reason) if reason else ""  # those without names or figures have a translation
    told = {"day": frozen_on, "days": count_of_days(int(late[1]))}
    if who == "you have":
        return _("On %(day)s, when this vote opened, dues were %(days)s late, so you have no vote in it.", **told)
    return _("On %(day)s, when this vote opened, dues were %(days)s late, so it has no vote in it.", **told)


def seat_line(  # noqa: PLR0913 - the facts of a seat
    seat_id: int, label: str, *, college: str | None, member_id: int | None, votes: bool, held: bool, is_chair: bool
) -> RollLine:
    """The roll line of a seat: a voting seat that somebody holds has one vote; the chair's is the casting one."""
    reason = ""
    if not votes:
        reason = _("This seat takes part without a vote.")
    elif not held:
        reason = _("This seat is vacant on the record date. It votes once somebody is appointed.")
    return RollLine(
        code=f"S{seat_id}",
        label=label,
        kind=ElectorKind.SEAT,
        member_id=member_id,
        seat_id=seat_id,
        college=college,
        entitled=not reason,
        reason=reason,
        casting=is_chair and not reason,
    )


def recuse(roll: Sequence[RollLine], recusals: Mapping[str, str]) -> list[RollLine]:
    """The roll with ``recusals`` (elector code: ground) marked; InputError for an unknown code or an empty ground."""
    known = {line.code for line in roll}
    faults: list[str] = [
        _("%(name)s is not among those who vote here.", name=code) for code in recusals if code not in known
    ]
    silent = [code for code, ground in recusals.items() if not ground.strip()]
    faults += [_("Enter the conflict of interest of %(name)s.", name=code) for code in silent]
    if faults:
        raise InputError(faults)
    return [
        replace(line, recused=True, recusal_ground=recusals[line.code].strip()) if line.code in recusals else line
        for line in roll
    ]


def groups(roll: Sequence[RollLine]) -> list[Group]:
    """The entitled lines as the counting engine reads them; nobody has voted yet."""
    return [
        Group(line.kind.value, line.college, line.category, line.weight, None, line.recused, line.casting, 1)
        for line in roll
        if line.entitled
    ]


def check_roll(roll: Sequence[RollLine], rule: Rule, cap: Fraction | None) -> None:
    """Refuse to open without electors, or while a category holds more than its cap.

    Who pays more may have more votes, but no category decides alone.

    ``cap`` is the tariff's limit for votes by weight, None when counting by heads; the rule may state its own.
    """
    if not any(line.entitled and not line.recused for line in roll):
        reasons = Counter(line.reason for line in roll if line.reason).most_common(1)
        why = reasons[0][0] if reasons else ""
        raise RuleBrokenError(
            _("The vote cannot open: nobody is entitled to vote on the record date. %(reason)s", reason=why)
        )
    over = [share for share in category_shares(voices_of(groups(roll)), rule.category_cap, cap) if share.over]
    if over:
        raise RuleBrokenError(_("The vote cannot open. %(reason)s", reason=over[0].sentence))


def check_resolution(code: str, given: str, known: str) -> str:
    """The number of the resolution that an elector votes by: as given now, else as ``known`` from before.

    InputError without one.
    """
    named = " ".join(given.split()) or known
    if not named or len(named) > LONGEST_RESOLUTION:
        raise InputError(
            _(
                "%(name)s votes by a resolution of its own organ. Enter its number, in at most %(most)s characters.",
                name=code,
                most=LONGEST_RESOLUTION,
            )
        )
    return named


def check_mandates(roll: Sequence[RollLine], *, days: int, opens: date, last: date, second_call: bool) -> None:
    """Members whose own organ must resolve first need ``days`` calendar days; 0 = no such rule.

    ``last``: the last day of voting. A second call on the same text keeps the resolution of the first, so fewer days
    are enough.
    """
    if second_call or (last - opens).days >= days:
        return
    bound = [line.code for line in roll if line.needs_mandate and line.entitled and not line.recused]
    if bound:
        raise RuleBrokenError(
            _(
                "The vote must be open at least %(days)s days, because members need a resolution of their own organ: "
                "%(names)s.",
                days=days,
                names=bound,
            )
        )


def check_alike(roll: Sequence[RollLine], rule: Rule, *, between_options: bool) -> None:
    """RuleBrokenError unless a count of ballots without electors gives the result that the rule asks for."""
    voting = [line for line in roll if line.entitled and not line.recused]
    weights = {line.weight: line.code for line in voting}
    if len(weights) > 1:
        (least, few), *_between, (most, many) = sorted(weights.items())
        raise RuleBrokenError(
            _(
                "In a secret vote each ballot counts the same, but %(one)s has %(least)s and %(other)s %(most)s votes. "
                "Choose a rule with one vote each, or a named vote.",
                one=few,
                least=least,
                other=many,
                most=most,
            )
        )
    if between_options:
        return
    if rule.tie == "casting_vote":
        raise RuleBrokenError(
            _("By this rule the chair's vote decides a tie, which a secret vote cannot show. Choose another rule.")
        )
    by_college = rule.colleges is not None or any(
        [*(c.within for c in rule.criteria), *(q.within for q in rule.quorum)]
    )
    if by_college and len({line.college for line in voting}) > 1:
        raise RuleBrokenError(
            _("By this rule colleges are counted apart, which a secret vote cannot do. Choose another rule.")
        )
