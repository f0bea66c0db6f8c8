"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from sqlalchemy import Select

from govern.hooks import Signal, Slot
from govern.kernel.actor import Actor
from govern.kernel.links import Link
from govern.people.accounts.models import Appointment, SignInLink, User
from govern.people.accounts.rules.appointments import Days
from govern.people.accounts.rules.leaving import Belonging, Duty
from govern.services.notifications.rules.shape import Part


@dataclass(frozen=True, slots=True)
class VoteLinks:
    """How a vote rules the mailed links to its page. Votes are named by key."""

    list_open: Callable[[], Sequence[int]]
    is_current: Callable[[int, SignInLink], bool]
    """Whether an unused link still works."""
    has_ended_since: Callable[[int, datetime], bool]
    follow: Callable[[int], int]
    """The open vote that has taken the place of this one, or else the same."""
    find_voter: Callable[[int, SignInLink], Appointment | None]
    """The appointment by which the person of a link may still vote."""
    is_voter_now: Callable[[int], bool]
    """Whether a person (by key) can cast or change a ballot in any open vote."""
    mail_new: Callable[[int, Appointment], None]
    offers_paper: Callable[[int, int], bool]
    """Whether its ballot offers this paper, which the link then opens too."""


vote_links: Slot[VoteLinks] = Slot()

waiting_ballots: Slot[Callable[[User, Appointment], list[Part]]] = Slot()
"""Names the votes that wait for a person by an appointment, for a mail about it."""
seat_term: Slot[Callable[[int, int, date], Days]] = Slot()
"""Checks that a person may take a seat (both by key) on a day, and returns when the term ends."""
duties: Signal[[int], Sequence[Duty]] = Signal()
"""Asks what a person (by key) would leave undone."""
belongings: Signal[[Actor, User], Iterable[Belonging]] = Signal()
"""Asks what else names a person who leaves, as far as the actor may see it and pass it on."""
past_corrected: Signal[[Appointment], None] = Signal()
"""An appointment has gained or lost days that have passed."""
succeeded: Signal[[Appointment], str] = Signal()
"""With this appointment somebody takes over from a person who leaves. The answer is a warning, or empty."""
roles_changed: Signal[[int], None] = Signal()
"""An appointment of a person (by key) was made, agreed to or ended."""
register_changed: Signal[[], None] = Signal()
"""Who holds which office may have changed, on any day. One handover sends it several times."""
became_reachable: Signal[[User, Sequence[Appointment]], None] = Signal()
"""Emails about these appointments have not reached the person until now: send what is still waiting for them."""
accepted_early: Signal[[User, Sequence[Appointment]], None] = Signal()
"""A person has accepted these seats before their first day. Until then, only emails show them what waits."""
address_corrected: Signal[[Actor, User, str], None] = Signal()
"""The secretariat has replaced this wrong address of a person."""
address_changed: Signal[[Actor, User, str], None] = Signal()
"""A person has moved from this address to another."""
merged: Signal[[User, User], None] = Signal()
"""The first was a second entry of the other person, who now has its appointments."""
renamed: Signal[[User, str], None] = Signal()
"""A person had this name until now."""
closed: Signal[[int], None] = Signal()
"""The account of a person (by key) is closed or erased: no way in may remain."""
readable_votes: Slot[Callable[[], Select[int]]] = Slot()
"""Selects the votes whose ballots others may read."""

any_elected: Signal[[Sequence[int]], bool] = Signal()
"""Asks whether one of these appointments (by key) rests on an election."""
election_declined: Signal[[Actor, Appointment], bool] = Signal()
"""An appointment was refused. The answer says whether it came from an election, which has restored earlier terms."""
declinable_seats: Slot[Callable[[Sequence[Appointment]], list[Link]]] = Slot()
"""Names the pages on which those of these appointments that an election has just given can be declined."""
