"""Who is there, in person or by proxy, and whether that is enough. Pure."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Literal, NamedTuple, Protocol

from govern.counting.electors import Group
from govern.counting.motion import count_motion_groups
from govern.counting.rule import Rule
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.lifecycle import MeetingTimes
from govern.voting.bylaws.rules.roll import RollLine, groups
from govern.voting.votes.rules.room import carrier_key


class Quorum(NamedTuple):
    """One quorum of a rule: ``here`` of ``entitled`` are in the room, and ``least`` are needed.

    ``unit`` is "heads" (members or seats) or "weight" (their votes). ``within`` names a college, or is "" for the
    whole body.
    """

    unit: Literal["heads", "weight"]
    within: str
    here: int
    entitled: int
    least: int

    @property
    def holds(self) -> bool:
        return self.here >= self.least


class ListedPerson(Protocol):
    """A line of the attendance list."""

    @property
    def id(self) -> int:
        """Its key."""

    @property
    def user_id(self) -> int | None:
        """The person's account, if they have one."""

    @property
    def member_id(self) -> int | None:
        """The member for which they came."""


class MeetingProxy(NamedTuple):
    """A proxy for a meeting. It is ``in_use`` while its holder is present and the member is not.

    ``counts`` says whether it counts in ordinary decisions, whose rule may allow one person fewer proxies than other
    rules do. ``line_id`` is the holder's line, if the proxy was entered on the attendance list.
    """

    proxy_id: int
    member_id: int
    member: str
    holder_id: int | None
    holder: str
    accepted: bool
    in_use: bool = False
    counts: bool = False
    line_id: int | None = None
    document: str = ""

    def is_held_by(self, person: ListedPerson) -> bool:
        return self.line_id == person.id or (self.holder_id is not None and self.holder_id == person.user_id)


def voter_key(line: RollLine) -> int:
    """Return the key under which this line of the roll votes: that of its seat, or else that of its member."""
    return line.seat_id or line.member_id or 0


def use_proxies(
    given: Iterable[MeetingProxy], missing: Collection[int], people: Collection[ListedPerson], most: int
) -> list[MeetingProxy]:
    """Return the proxies, each marked with whether it is in use and whether it counts for the quorum.

    ``missing`` are the members with a vote who have nobody in the room, ``people`` everybody present who may carry a
    proxy, and ``most`` is the number of proxies that one person may carry.
    """
    accounts = {person.user_id for person in people}
    lines_for_members = {person.id for person in people if person.member_id is not None}
    marked = []
    carried_by = Counter[tuple[int | None, int | None]]()
    for proxy in given:
        if proxy.line_id is None:
            holder_is_here = proxy.holder_id in accounts
        else:
            holder_is_here = proxy.line_id in lines_for_members
        # A member that has come speaks for itself, and nobody carries a proxy without having accepted it.
        in_use = proxy.accepted and proxy.member_id in missing and holder_is_here
        holder = carrier_key(proxy.holder_id, proxy.line_id)
        if in_use:
            carried_by[holder] += 1
        # Only proxies in use take up the holder's allowance, in the order in which they are given here.
        counts = in_use and carried_by[holder] <= most
        marked.append(proxy._replace(in_use=in_use, counts=counts))
    return marked


def list_voters(roll: Iterable[RollLine]) -> dict[int, Group]:
    """Return those on the roll who have a vote, by key of the member or seat, as the counting engine takes them."""
    entitled = [line for line in roll if line.entitled]
    return {voter_key(line): group for line, group in zip(entitled, groups(entitled), strict=True)}


def group_voters(voters: Mapping[int, Group], here: Collection[int]) -> list[Group]:
    """Add up like voters into groups. ``here`` are the keys of those that are present or represented."""
    sizes = Counter(group._replace(present=key in here) for key, group in voters.items())
    return [group._replace(number=size) for group, size in sizes.items()]


def count_quorums(rule: Rule | None, roll: Sequence[Group]) -> list[Quorum]:
    """Return each quorum of the rule, worked out by the same engine that counts the votes.

    Pages show the first as "7 of 9 present". So the head count of the whole body always comes first, also where the
    rule asks for none; then 0 are needed.
    """
    quorums = []
    if rule is not None:
        # Only the quorum is wanted, and the cap on a category's votes would refuse the whole count.
        result = count_motion_groups(replace(rule, category_cap=None), roll)
        for checked in result.quorum:
            quorum = Quorum(
                unit=checked.count,
                within=checked.within or "",
                here=int(checked.took_part),
                entitled=int(checked.entitled),
                least=checked.least,
            )
            quorums.append(quorum)

    head_counts = [quorum for quorum in quorums if quorum.unit == "heads" and not quorum.within]
    others = [quorum for quorum in quorums if quorum not in head_counts]
    if not head_counts:
        voting = [group for group in roll if not group.recused]
        here = sum(group.number for group in voting if group.present)
        entitled = sum(group.number for group in voting)
        head_counts = [Quorum(unit="heads", within="", here=here, entitled=entitled, least=0)]
    return head_counts + others


def check_second_call(meeting: MeetingTimes, at: datetime, *, after_minutes: int) -> None:
    """Refuse a second call that the notice did not announce, or that comes too early.

    A second call lets a meeting decide with a lower quorum, so those who stayed away must have been warned.
    """
    if not after_minutes:
        raise RuleBrokenError(_("The notice of this meeting did not announce a second call."))
    earliest = meeting.starts_at + timedelta(minutes=after_minutes)
    if at < earliest:
        raise RuleBrokenError(_("The meeting can be opened on second call from %(moment)s.", moment=earliest))
