"""Who stands on the roll with how many votes, and whether a vote may open now. Pure."""

import re
from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from datetime import date, datetime, time, timedelta
from enum import StrEnum
from fractions import Fraction
from typing import NamedTuple

from govern.counting.electors import Group
from govern.counting.phrases import held
from govern.counting.rule import Rule
from govern.finance.dues.rules.standing import Standing
from govern.kernel.clock import is_working_day, zone_of
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.people.members.rules import RollMember, why_no_vote
from govern.voting.bylaws.rules.simulation import category_shares, voices_of
from govern.voting.bylaws.rules.terms import ALL, SecondCall, Terms, days_of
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


# --- Whether the terms of a by-law let a vote open now: electorate, caps, notice, consultation, days, calls.

NO_QUORUM = "no_quorum"
_CALLS = {1: _("first call"), 2: _("second call"), 3: _("third call"), 4: _("fourth call")}


def restrict(roll: Sequence[RollLine], electorate: str, classes: Mapping[str, str]) -> list[RollLine]:
    """The roll with those outside the rule's electorate without a vote, each told why."""
    if electorate == ALL:
        return list(roll)
    kind, _sep, wanted = electorate.partition(":")
    reasons = {
        "college": _("By its rule only members of college %(name)s vote here.", name=wanted),
        "category": _("By its rule only members of category %(name)s vote here.", name=wanted),
        "class": _("By its rule only members of class %(name)s vote here.", name=wanted),
    }

    def belongs(line: RollLine) -> bool:
        of = {"college": line.college, "category": line.category, "class": classes.get(line.code, "")}
        return (of[kind] or "").casefold() == wanted.casefold()

    return [
        line if belongs(line) else replace(line, entitled=False, reason=reasons[kind], casting=False) for line in roll
    ]


def check_member_cap(roll: Sequence[RollLine], terms: Terms) -> None:
    """No single elector above the limit; RuleBrokenError naming who, how much, and the limit."""
    if terms.member_cap is None:
        return
    voting = [line for line in roll if line.entitled and not line.recused]
    entitled = sum(line.weight for line in voting)
    most = terms.member_cap * entitled
    over = [held(line.code, line.weight, entitled, terms.member_cap) for line in voting if line.weight > most]
    if over:
        raise RuleBrokenError(_("The vote cannot open. %(reason)s", reason=over[0]))


def days_between(first: date, last: date, terms: Terms, holidays: Collection[date]) -> int:
    """The days after ``first`` up to and with ``last``, as the rule counts them: all, or working days alone."""
    days = (last - first).days
    if terms.day_kind == "calendar":
        return days
    return sum(is_working_day(first + timedelta(days=n), holidays) for n in range(1, days + 1))


def check_notice(terms: Terms, announced: date | None, day: date, holidays: Collection[date]) -> None:
    """Notice and consultation have run long enough before ``day``; RuleBrokenError with what is missing."""
    asked = max(terms.notice_days, terms.consultation_days)
    if not asked:
        return
    if announced is None:
        raise RuleBrokenError(_("By its rule this vote needs notice before it opens. Give notice first."))
    given, shown = days_between(announced, day, terms, holidays), (day - announced).days
    if given < terms.notice_days:
        raise RuleBrokenError(
            _(
                "Notice was given on %(day)s, %(given)s ago. The rule needs %(needed)s.",
                day=announced,
                given=days_of(given, terms),
                needed=days_of(terms.notice_days, terms),
            )
        )
    if shown < terms.consultation_days:
        raise RuleBrokenError(
            _(
                "The text is open to comments since %(day)s, for %(given)s. The rule needs %(needed)s.",
                day=announced,
                given=count_of_days(shown),
                needed=count_of_days(terms.consultation_days),
            )
        )


def check_days(terms: Terms, day: date, last: date, holidays: Collection[date]) -> None:
    """The time a vote stays open lies within the rule's bounds; InputError with the bound otherwise."""
    days = days_between(day, last, terms, holidays)
    if days < terms.least_days:
        least = days_of(terms.least_days, terms)
        raise InputError(_("By its rule this vote is open at least %(days)s, not %(given)s.", days=least, given=days))
    if terms.most_days and days > terms.most_days:
        most = days_of(terms.most_days, terms)
        raise InputError(_("By its rule this vote is open at most %(days)s, not %(given)s.", days=most, given=days))


@dataclass(frozen=True, slots=True)
class EarlierCall:
    """A vote held before on the same words under the same rule. ``call``: 1 for the first."""

    vote_id: int
    call: int
    outcome: str
    closed_at: datetime


def later(instant: datetime, days: int, zone: str) -> datetime:
    """The same time of the clock on the wall ``days`` later in ``zone``, as an aware instant."""
    local = instant.astimezone(zone_of(zone))
    return (local.replace(tzinfo=None) + timedelta(days=days)).replace(tzinfo=zone_of(zone)).astimezone(instant.tzinfo)


def next_call_at(call: SecondCall, closed_at: datetime, zone: str) -> datetime:
    """When the same text can be put to the vote again after a call that closed without quorum."""
    return later(closed_at, call.after_days, zone) + timedelta(minutes=call.after_minutes)


def last_moment(closes_at: datetime, zone: str) -> datetime:
    """When a vote was decided: the last instant of a vote that closes at 24:00 belongs to the day and year that end."""
    midnight = closes_at.astimezone(zone_of(zone)).time() == time.min
    return closes_at - timedelta(microseconds=1) if midnight else closes_at


def call_number(terms: Terms, earlier: EarlierCall | None, now: datetime, zone: str) -> int:
    """Which call a vote opened ``now`` would be; RuleBrokenError while it is too early for it.

    The next call follows one without quorum; after the last one that the rule allows, the count begins anew.
    """
    allowed = terms.second_call
    if allowed is None or earlier is None or earlier.outcome != NO_QUORUM or earlier.call > allowed.times:
        return 1
    opens = next_call_at(allowed, earlier.closed_at, zone)
    if now < opens:
        raise RuleBrokenError(_("The last vote had no quorum. It can be repeated from %(moment)s on.", moment=opens))
    return earlier.call + 1


def title_of_call(title: str, call: int, say: Callable[[Message], str]) -> str:
    """The question of a further call, after the ``title`` of the call before it. ``say``: in which language."""
    before, now = (say(_CALLS.get(each) or _("%(number)sth call", number=each)) for each in (call - 1, call))
    return f"{title.removesuffix(f', {before}')}, {now}"


def check_method(terms: Terms, *, asks_motion: bool) -> None:
    """RuleBrokenError for a motion under a rule for elections."""
    if asks_motion and terms.method != "motion":
        raise RuleBrokenError(_("This rule is for elections. Choose another rule for the motion."))


def limit(roll: Sequence[RollLine], electorate: str) -> list[RollLine]:
    """The roll of a vote that one college holds alone: the others stand on it without a vote, and are told why."""
    if not electorate:
        return list(roll)
    reason = _("Only members of college %(college)s vote.", college=electorate)
    return [
        line if line.college == electorate else replace(line, entitled=False, reason=reason, casting=False)
        for line in roll
    ]
