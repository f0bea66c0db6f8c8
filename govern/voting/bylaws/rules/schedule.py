"""Whether the terms of a by-law let a vote open now: electorate, caps, notice, consultation, days, calls. Pure."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta

from govern.counting.phrases import held
from govern.kernel.clock import is_working_day, zone_of
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.bylaws.rules.terms import ALL, SecondCall, Terms, days_of
from govern.voting.bylaws.rules.terms import days as count_of_days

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
    reason = _("In this vote only members of college %(name)s vote.", name=electorate)
    return [
        line if line.college == electorate else replace(line, entitled=False, reason=reason, casting=False)
        for line in roll
    ]
