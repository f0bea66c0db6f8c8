"""Who is on the roll with how many votes, and whether a vote may open with that roll."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields, replace
from datetime import date
from enum import StrEnum
from fractions import Fraction
from typing import NamedTuple

from govern.counting.electors import Group
from govern.counting.phrases import held
from govern.counting.rule import Rule
from govern.finance.dues.rules.standing import Standing
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import Message, ngettext
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless
from govern.people.members.rules.voting_rights import SUSPENDED, RollMember, why_no_vote
from govern.voting.bylaws.rules.simulation import category_shares, voices_of
from govern.voting.bylaws.rules.terms import ALL, Terms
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
    is_untold_debtor: bool = False


LONGEST_RESOLUTION = 100
FROZEN = tuple(each.name for each in fields(RollLine) if each.name not in {"needs_mandate", "is_untold_debtor"})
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
    """Return a member's line on the roll. A member without a vote gets a line too, with the reason."""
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
        is_untold_debtor=standing.is_untold and not why_no_vote(member),
    )


def _why_no_vote(member: RollMember, standing: Standing, weight: int) -> str:
    """Return why a member has no vote, with the way out; "" where it has one."""
    if reason := why_no_vote(member):
        return reason
    if not standing.good:
        if not standing.way_out:
            return standing.reason
        # Joined as a message and not as text, so that both parts can still be translated.
        return Message("%(reason)s %(way_out)s", "", {"reason": standing.reason, "way_out": standing.way_out})
    if weight < 1:
        return _("This year's dues have not been calculated yet, so no votes have been allocated. Ask the secretariat.")
    return ""


_LATE = re.compile(r".+ is (\d+) days? late, and the vote is suspended .+", re.DOTALL)
_RESTRICTED = re.compile(r"The right to vote is restricted: (.+)\.", re.DOTALL)


def is_for_late_dues(reason: str) -> bool:
    return _LATE.fullmatch(reason) is not None


def is_vote_suspended(reason: str) -> bool:
    """Return whether the ``reason`` on a roll takes a vote away for a time, and not from somebody who never has one."""
    return bool(reason == SUSPENDED or is_for_late_dues(reason) or _RESTRICTED.fullmatch(reason))


def explain_before_opening(reason: str) -> str:
    """Reword why an elector would have no vote. Paying restores the right, but not in a vote that has opened."""
    late = _LATE.fullmatch(reason)
    if late is None:
        return reason
    return _(
        "Dues are %(days)s overdue. For this vote, the payment must be recorded, or instalments or relief agreed, "
        "before it opens.",
        days=count_of_days(int(late[1])),
    )


def explain_no_vote(reason: str, frozen_on: date | None, who: str = "it has") -> str:
    """Reword the ``reason`` on a frozen roll why an elector has no vote, for somebody who reads it on a later day.

    ``who``: "you have" for the elector's own people.
    """
    if not reason:
        return ""
    if restricted := _RESTRICTED.fullmatch(reason):
        return _("The right to vote is restricted: %(reason)s.", reason=restricted[1])
    late = _LATE.fullmatch(reason)
    if late is None or frozen_on is None:
        # A stored reason without names or figures is a known message, and has a translation.
        return _(reason)
    # The stored reason asks for payment. The dues may be paid by now, and whoever obeyed it would pay twice.
    values = {"day": frozen_on, "days": count_of_days(int(late[1]))}
    if who == "you have":
        return _(
            "On %(day)s, when this vote opened, your dues were %(days)s overdue, so you cannot take part.", **values
        )
    return _(
        "On %(day)s, when this vote opened, the member's dues were %(days)s overdue, so it cannot take part.", **values
    )


def seat_line(  # noqa: PLR0913 - the facts of a seat
    seat_id: int, label: str, *, college: str | None, member_id: int | None, votes: bool, held: bool, is_chair: bool
) -> RollLine:
    """Return a seat's line on the roll. A filled voting seat has one vote; the chair's is the casting one."""
    reason = ""
    if not votes:
        reason = _("This is a non-voting seat.")
    elif not held:
        reason = _("This seat is vacant on the record date. It will have a vote once somebody is appointed.")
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
    """Return the roll with ``recusals`` (ground by code) marked; InputError for an unknown code or an empty ground."""
    known_codes = {line.code for line in roll}
    faults: list[str] = []
    for code in recusals:
        if code not in known_codes:
            faults.append(_("%(name)s is not one of the voters here.", name=code))
    for code, ground in recusals.items():
        if not ground.strip():
            faults.append(_("Enter the conflict of interest for %(name)s.", name=code))
    if faults:
        raise InputError(faults)
    marked = []
    for line in roll:
        if line.code in recusals:
            marked.append(replace(line, recused=True, recusal_ground=recusals[line.code].strip()))
        else:
            marked.append(line)
    return marked


def groups(roll: Sequence[RollLine]) -> list[Group]:
    """Return the lines with a vote as the counting engine reads them, before anybody has voted."""
    return [
        Group(
            kind=line.kind.value,
            college=line.college,
            category=line.category,
            weight=line.weight,
            vote=None,
            recused=line.recused,
            casting=line.casting,
            number=1,
        )
        for line in roll
        if line.entitled
    ]


def _list_voting(roll: Sequence[RollLine]) -> list[RollLine]:
    return [line for line in roll if line.entitled and not line.recused]


def check_roll(roll: Sequence[RollLine], rule: Rule, cap: Fraction | None) -> None:
    """Refuse to open a vote without voters, or while one category of members holds more than its cap of the votes.

    ``cap``: the tariff's limit for votes by weight, None when counting by heads. The rule may set a lower one.
    """
    if not _list_voting(roll):
        reasons = Counter(line.reason for line in roll if line.reason)
        commonest_reason = max(reasons, key=reasons.__getitem__, default="")
        raise RuleBrokenError(
            _(
                "The vote cannot be opened: nobody is eligible to vote on the opening date. %(reason)s",
                reason=commonest_reason,
            )
        )
    # Whoever pays more may have more votes, but no category may decide alone.
    for share in category_shares(voices_of(groups(roll)), rule.category_cap, cap):
        if share.over:
            raise RuleBrokenError(_("The vote cannot be opened. %(reason)s", reason=share.sentence))


def check_resolution(code: str, given: str, known: str) -> str:
    """Return the number of the resolution that an elector votes by: as ``given`` now, else as ``known`` before.

    InputError without one.
    """
    named = " ".join(given.split()) or known
    if not named or len(named) > LONGEST_RESOLUTION:
        raise InputError(
            _(
                "%(name)s needs a resolution from its own governing body to vote. "
                "Enter the resolution number, in %(most)s characters or fewer.",
                name=code,
                most=LONGEST_RESOLUTION,
            )
        )
    return named


def check_mandates(roll: Sequence[RollLine], *, days: int, opens: date, last: date, second_call: bool) -> None:
    """Refuse a vote open for fewer than ``days`` calendar days if a member needs a resolution of its own organ.

    ``last``: the last day of voting. A second call on the same text keeps the resolution of the first, so fewer days
    are enough.
    """
    if second_call or (last - opens).days >= days:
        return
    bound = [line.code for line in roll if line.needs_mandate and line.entitled and not line.recused]
    if bound:
        raise RuleBrokenError(
            ngettext(
                "The vote must be open for at least %(num)s day, because these members need a resolution from their "
                "own governing body: %(names)s.",
                "The vote must be open for at least %(num)s days, because these members need a resolution from "
                "their own governing body: %(names)s.",
                days,
                names=bound,
            )
        )


def check_alike(roll: Sequence[RollLine], rule: Rule, *, between_options: bool) -> None:
    """Refuse a secret vote where the rule needs to know whose ballot it is: its weight, its college, or the chair's."""
    voting = _list_voting(roll)
    code_by_weight = {line.weight: line.code for line in voting}
    if len(code_by_weight) > 1:
        least = min(code_by_weight)
        most = max(code_by_weight)
        raise RuleBrokenError(
            _(
                "In a secret vote, every ballot must carry the same weight, but %(one)s and %(other)s have "
                "different numbers of votes (%(least)s and %(most)s). "
                "Choose a rule that gives everybody one vote, or hold a named vote.",
                one=code_by_weight[least],
                least=least,
                other=code_by_weight[most],
                most=most,
            )
        )
    if between_options:
        # Casting votes and majorities by college are for motions only.
        return
    if rule.tie != "rejected":
        raise RuleBrokenError(
            _(
                "Under this rule, the chair's vote breaks a tie, but a secret ballot cannot show how the "
                "chair voted. Choose another rule."
            )
        )
    counts_colleges_apart = (
        rule.colleges is not None
        or any(criterion.within for criterion in rule.criteria)
        or any(quorum.within for quorum in rule.quorum)
    )
    if counts_colleges_apart and len({line.college for line in voting}) > 1:
        raise RuleBrokenError(
            _(
                "Under this rule, colleges are counted separately, which is not possible in a secret "
                "vote. Choose another rule."
            )
        )


def restrict(roll: Sequence[RollLine], electorate: str, classes: Mapping[str, str]) -> list[RollLine]:
    """Take the vote from those outside the rule's electorate, such as ``college:II``, and give each the reason.

    ``classes``: the class of each member, by its code.
    """
    if electorate == ALL:
        return list(roll)
    kind, _colon, wanted = electorate.partition(":")
    reasons = {
        "college": _("Under the rule for this vote, only members of college %(name)s can take part.", name=wanted),
        "category": _("Under the rule for this vote, only members in category %(name)s can take part.", name=wanted),
        "class": _("Under the rule for this vote, only members in class %(name)s can take part.", name=wanted),
    }
    restricted = []
    for line in roll:
        own = {"college": line.college, "category": line.category, "class": classes.get(line.code)}[kind] or ""
        if caseless(own) == caseless(wanted):
            restricted.append(line)
        else:
            restricted.append(_without_vote(line, reasons[kind]))
    return restricted


def _without_vote(line: RollLine, reason: str) -> RollLine:
    # A chair without a vote has no casting vote either.
    return replace(line, entitled=False, reason=reason, casting=False)


def check_member_cap(roll: Sequence[RollLine], terms: Terms) -> None:
    """Refuse to open a vote while one elector holds a larger share of the votes than the by-law allows."""
    if terms.member_cap is None:
        return
    voting = _list_voting(roll)
    all_votes = sum(line.weight for line in voting)
    for line in voting:
        if line.weight > terms.member_cap * all_votes:
            reason = held(line.code, line.weight, all_votes, terms.member_cap)
            raise RuleBrokenError(_("The vote cannot be opened. %(reason)s", reason=reason))


def check_method(terms: Terms, *, asks_motion: bool) -> None:
    """RuleBrokenError for a motion under a rule for elections."""
    if asks_motion and terms.method != "motion":
        raise RuleBrokenError(_("This rule is for elections. Choose another rule for the motion."))


def limit_to_college(roll: Sequence[RollLine], electorate: str) -> list[RollLine]:
    """Return the roll of a vote that one college holds alone: all others stay on it without a vote, with the reason."""
    if not electorate:
        return list(roll)
    reason = _("Only members of college %(college)s vote.", college=electorate)
    limited = []
    for line in roll:
        if line.college == electorate:
            limited.append(line)
        else:
            limited.append(_without_vote(line, reason))
    return limited
