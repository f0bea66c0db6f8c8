"""Who was told in time. Somebody is told at the moment at which the mail server takes a mail for them."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import NamedTuple

MEMBER_PARTY = "member:"
ON_ITS_WAY = timedelta(minutes=30)
"""A provider's pace can hold back a large mailing for so long, without anything being wrong."""


def party_of(member_id: int | None, seat_id: int | None) -> str:
    """Name whom a notice is owed to. A seat may belong to a member, and is a party of its own all the same."""
    return f"seat:{seat_id}" if seat_id else f"{MEMBER_PARTY}{member_id}"


class Telling(NamedTuple):
    """When one party was first told, if it was. ``mails``: how many were written for it."""

    party: str
    name: str
    owed_since: datetime
    told_at: datetime | None
    mails: int

    def is_unreached(self, now: datetime) -> bool:
        """Return whether no mail has got out, and none has just been written."""
        is_on_its_way = self.mails > 0 and now - self.owed_since < ON_ITS_WAY
        return self.told_at is None and not is_on_its_way


@dataclass(frozen=True, slots=True)
class Reach:
    """How far a notice has got. ``is_final``: it is too late to tell anybody else."""

    is_final: bool = False
    in_time: list[Telling] = field(default_factory=list)
    late: list[Telling] = field(default_factory=list)
    untold: list[Telling] = field(default_factory=list)
    on_its_way: list[Telling] = field(default_factory=list)

    @property
    def missed(self) -> list[Telling]:
        return self.untold + self.late

    @property
    def counts(self) -> dict[str, int]:
        """The figures without any name. Certificates and minutes are sealed with these keys."""
        return {"late": len(self.late), "untold": len(self.untold)}


def judge_reach(
    tellings: Iterable[Telling], is_late: Callable[[datetime], bool], *, now: datetime, is_final: bool
) -> Reach:
    reach = Reach(is_final)
    for telling in tellings:
        if telling.told_at is None:
            if is_final or telling.is_unreached(now):
                reach.untold.append(telling)
            else:
                reach.on_its_way.append(telling)
        elif is_late(telling.told_at):
            reach.late.append(telling)
        else:
            reach.in_time.append(telling)
    return reach
