"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import Row

from govern.hooks import Slot
from govern.voting.votes.models import Proxy


class Proxies(NamedTuple):
    """``given``: those for a meeting on a day, each with its member's name, in the order in which they count.

    ``holders``: (key, person, member) of who may carry one of a member; ``grant``: give one for a meeting.
    """

    given: Callable[[int, date], Sequence[Row[Proxy, str]]]
    holders: Callable[[int | None], Sequence[Row[int, str, str]]]
    grant: Callable[..., Proxy]


proxies: Slot[Proxies] = Slot()
