"""The count of a meeting at its opening and at its second call."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from json import loads
from typing import Protocol

from govern.counting.electors import Group
from govern.counting.rule import Rule, parse_rule
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.presence import ListedPerson, MeetingProxy, Quorum, count_quorums, group_voters, use_proxies

OPENING = 1
SECOND_CALL = 2
OLD_SETTLING_IN = timedelta(minutes=10)
"""Minutes sealed by 0.3.0 or earlier are worded by this allowance, and keep their words. Nothing else uses it."""


class Step(Protocol):
    """Somebody came into the room (``here``) or left it."""

    at: datetime
    here: bool


def end_of_minute(moment: datetime) -> datetime:
    """Return the last instant of a minute. Whoever arrived at 16:16 was there for an opening at 16:16."""
    return moment.replace(second=59, microsecond=999_999)


def was_there(steps: Sequence[Step], moment: datetime) -> bool:
    """Return whether somebody who attended was in the room just before ``moment``."""
    earlier = [step for step in steps if step.at < moment]
    if earlier:
        return earlier[-1].here
    # Whoever has no time of arrival came before the start, or was entered afterwards.
    return not steps or not steps[0].here


def check_times(
    opened_at: datetime, ended_at: datetime | None, *, earliest: datetime, now: datetime, business: Collection[datetime]
) -> None:
    """Refuse times that cannot be true. ``business`` is when the second call and the votes in the room were opened."""
    if opened_at < earliest:
        raise InputError(_("The opening time cannot be earlier than %(moment)s.", moment=earliest))
    if max(opened_at, ended_at or opened_at) > now:
        raise InputError(_("This time is in the future. Wait until it has passed before you enter it."))
    if ended_at is not None and ended_at <= opened_at:
        raise InputError(_("The end time must be after the opening time."))
    for moment in sorted(business):
        is_after_end = ended_at is not None and moment > end_of_minute(ended_at)
        if moment < opened_at or is_after_end:
            raise InputError(
                _(
                    "The meeting was in progress on %(moment)s, when a vote began or it was opened on second call. "
                    "Enter opening and closing times that cover that moment.",
                    moment=moment,
                )
            )


@dataclass(frozen=True, slots=True)
class Electorate:
    """Everything but the attendance list that the quorum of a meeting is counted from.

    ``voters`` are by key of the member or seat. ``most_proxies`` is how many one person may carry under the ``rule``.
    """

    rule: Rule | None
    voters: Mapping[int, Group]
    proxies: Sequence[MeetingProxy]
    most_proxies: int

    def count(self, here: Collection[int], people: Collection[ListedPerson]) -> tuple[list[Quorum], list[MeetingProxy]]:
        """Return the quorums, and the proxies marked with their use.

        ``here`` are the keys of the members or seats that have somebody in the room, and ``people`` their lines.
        """
        missing = set(self.voters) - set(here)
        proxies = use_proxies(self.proxies, missing, people, self.most_proxies)
        represented = {proxy.member_id for proxy in proxies if proxy.counts}
        quorums = count_quorums(self.rule, group_voters(self.voters, {*here, *represented}))
        return quorums, proxies


def write_electorate(electorate: Electorate) -> str:
    """Return the electorate as JSON. It holds no names, so that erasing a person leaves it as it is."""
    stored = {
        "rule": electorate.rule.to_dict() if electorate.rule else None,
        "voters": {str(key): group._asdict() for key, group in electorate.voters.items()},
        "proxies": [proxy._replace(member="", holder="", document="")._asdict() for proxy in electorate.proxies],
        "most_proxies": electorate.most_proxies,
    }
    return canonical_text(stored)


def read_electorate(text: str) -> Electorate:
    stored = loads(text)
    return Electorate(
        rule=parse_rule(stored["rule"]) if stored["rule"] else None,
        voters={int(key): Group(**group) for key, group in stored["voters"].items()},
        proxies=[MeetingProxy(**proxy) for proxy in stored["proxies"]],
        most_proxies=stored["most_proxies"],
    )
