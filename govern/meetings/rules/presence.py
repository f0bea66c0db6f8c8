"""Who is there, in person or by proxy, and whether that is enough. Pure."""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Literal, NamedTuple

from govern.counting.electors import Group
from govern.counting.motion import count_motion_groups
from govern.counting.rule import Rule
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.lifecycle import Running, runs
from govern.voting.bylaws.rules.roll import RollLine, groups


class Needed(NamedTuple):
    """One quorum: ``here`` of ``entitled`` are in the room, ``least`` are needed.

    ``unit``: heads (members or seats) or weight (their votes); ``within``: a college, "" for all.
    """

    unit: Literal["heads", "weight"]
    within: str
    here: int
    entitled: int
    least: int

    @property
    def holds(self) -> bool:
        return self.here >= self.least


class Given(NamedTuple):
    """A proxy for a meeting. ``in_use``: its holder is there and the member is not.

    ``counts``: in ordinary decisions, whose rule may allow one person fewer proxies than other rules do.
    """

    proxy_id: int
    member_id: int
    member: str
    holder_id: int
    holder: str
    accepted: bool
    in_use: bool = False
    counts: bool = False


def key_of(line: RollLine) -> int:
    """Of its seat, or of the member."""
    return line.seat_id or line.member_id or 0


def use_proxies(given: Iterable[Given], missing: Collection[int], people: Collection[int], most: int) -> list[Given]:
    """Say of each proxy whether it is in use, and among the first ``most`` of its holder.

    ``missing``: members with a vote of whom nobody is there; ``people``: the accounts of those who are.
    """
    found, carried = [], Counter[int]()
    for proxy in given:
        in_use = proxy.accepted and proxy.member_id in missing and proxy.holder_id in people
        carried[proxy.holder_id] += in_use
        found.append(proxy._replace(in_use=in_use, counts=in_use and carried[proxy.holder_id] <= most))
    return found


def groups_with(roll: Iterable[RollLine], here: Collection[int]) -> list[Group]:
    """The roll added up for the count, with these members or seats present."""
    entitled = [line for line in roll if line.entitled]
    each = (
        group._replace(present=key_of(line) in here) for line, group in zip(entitled, groups(entitled), strict=True)
    )
    return [group._replace(number=number) for group, number in Counter(each).items()]


def quorum_of(rule: Rule | None, roll: Sequence[Group]) -> list[Needed]:
    """Each quorum of the rule, as the count finds it; the first is always that of all heads, where 0 may be enough."""
    found = [
        Needed(each.count, each.within or "", int(each.took_part), int(each.entitled), each.least)
        for each in (count_motion_groups(replace(rule, category_cap=None), roll).quorum if rule is not None else ())
    ]
    if not any((each.unit, each.within) == ("heads", "") for each in found):
        voting = [group for group in roll if not group.recused]
        here = sum(group.number for group in voting if group.present)
        found.insert(0, Needed("heads", "", here, sum(group.number for group in voting), 0))
    return sorted(found, key=lambda each: (each.unit, each.within) != ("heads", ""))


def check_second_call(meeting: Running, now: datetime, *, after_minutes: int, opened: bool) -> None:
    """A meeting is opened on second call once, and not before the time that its notice announced."""
    if not after_minutes:
        raise RuleBrokenError(_("The notice of this meeting announced no second call."))
    if opened or not runs(meeting, now):
        raise RuleBrokenError(_("The meeting is not running, or is on second call already. Reload the page."))
    if now < (first := meeting.starts_at + timedelta(minutes=after_minutes)):
        raise RuleBrokenError(_("The second call can be opened from %(moment)s on.", moment=first))
