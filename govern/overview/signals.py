"""What packages above this one hear of it, and answer for it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import Select

from govern.hooks import KeyedSlot, Signal, Slot
from govern.kernel.actor import Actor
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.ballots import Exported
from govern.voting.votes.queries.votes import VoteDetail

if TYPE_CHECKING:
    from govern.overview.queries.search import Search
    from govern.overview.routes.dossiers import Before
    from govern.overview.routes.search import Group

budget_lines: Slot[Callable[[int, date], Sequence[Any]]] = Slot()
"""Knows the budget of a year as it stood on a day: lines with code, title, minor and number."""
consequences: Signal[[Decision], str] = Signal()
"""Asks what a decision means for every member: a message for the mail with its result, "" for nothing."""
exporting: Signal[[VoteDetail], Exported] = Signal()
"""Asks for a feature's part of an exported decision."""
member_leaving: Signal[[int, date], Select[Any]] = Signal()
"""Asks what a member (by key) still holds on a day."""
pending: Signal[[Actor], Select[Any] | None] = Signal()
"""Asks what waits for an actor; the statement is kept for a day and serves all actors like this one."""
before_vote: KeyedSlot[str, Before] = KeyedSlot()
"""What a dossier tells of the time before the vote, by the feature's name."""
searches: KeyedSlot[str, Callable[[Actor, Search], Group]] = KeyedSlot()
"""What higher packages find for the search, by its kind."""
