"""Votes held in a meeting: who of the roll is in the room, and who can raise a hand."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import func, select, true

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.people.interests.rules import is_due
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes import signals
from govern.voting.votes.models import Ballot, BallotMandate, Elector, Vote
from govern.voting.votes.queries.electors import TOOK_PART, is_bound


class Carrier(NamedTuple):
    """A vote that somebody in the room may cast for a member that is not there."""

    proxy_id: int
    holder: str


@dataclass(frozen=True, slots=True)
class Voice:
    """An elector with a vote that is in the room. ``trouble``: why no hand can be recorded for it, and the way out.

    ``person``: who is there for it. ``voted``: it has cast its ballot itself. ``carrier``: who votes for it by proxy.
    """

    elector: Elector
    voted: bool
    person: str = ""
    trouble: str = ""
    carrier: Carrier | None = None

    @property
    def key(self) -> int:
        """Of its seat, or of the member."""
        return _key(self.elector)

    @property
    def can_raise(self) -> bool:
        """Whether a hand can be recorded for it."""
        return not self.voted and not self.trouble


def list_voices(vote: Vote, people: Mapping[int, int | None]) -> list[Voice]:
    """Who is in the room with a vote, by name; the recused and those without a vote are left out.

    ``people``: keys of the members (in the assembly) or seats that are represented there, with the person's key.
    Two statements, one more where votes are carried.
    """
    present = {key for key in people.values() if key is not None}
    carried = {
        key: held for found in signals.carriers.send(vote, present) for key, held in found.items() if key not in people
    }
    statement = (
        select(Elector, Ballot.elector_id.is_not(None), BallotMandate.number)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id, Elector.entitled.is_(True), Elector.recused.is_(False))
        .order_by(Elector.label, Elector.id)
    )
    known, found = _people(vote, present), []
    rows = [row for row in db.session.execute(statement) if _key(row[0]) in people or _key(row[0]) in carried]
    first: dict[int, Elector] = {}
    for elector, _voted, _mandate in sorted(rows, key=lambda row: not row[1]):
        first.setdefault(people.get(_key(elector)) or 0, elector)
    for elector, voted, mandate in rows:
        user_id = people.get(_key(elector)) or 0
        person, trouble = known.get(user_id, ("", ""))
        if user_id and first[user_id] is not elector:
            trouble = _(
                "%(person)s already votes for %(name)s. Somebody else must vote here.",
                person=person,
                name=first[user_id].label,
            )
        if mandate is not None:
            trouble = _("Votes by a resolution of its own organ, on its own page.")
        found.append(Voice(elector, voted, person, trouble, carried.get(_key(elector))))
    return found


def _key(elector: Elector) -> int:
    """Of its seat, or of the member."""
    return (elector.member_id if elector.kind is ElectorKind.MEMBER else elector.seat_id) or 0


def _people(vote: Vote, people: Collection[int]) -> dict[int, tuple[str, str]]:
    """Name of each person, and why it may cast no ballot, if so: by the gates that stand before every ballot."""
    statement = (
        select(
            User.id,
            User.name,
            InterestDuty.asked_at,
            InterestConfirmation.valid_until,
            is_bound(User.id, vote.id).label("bound"),
        )
        .select_from(User)
        .outerjoin(InterestDuty, true())
        .outerjoin(InterestConfirmation, InterestConfirmation.user_id == User.id)
        .where(User.id.in_(people))
    )
    now = clock.now()
    return {row.id: (row.name, _trouble(row, now)) for row in db.session.execute(statement)}


def _trouble(row: Any, now: datetime) -> str:
    if row.bound:
        return _("Also acts for somebody with a conflict of interest. Another representative must vote.")
    if is_due(row.asked_at, row.valid_until, now):
        return _("Has not confirmed its interests this year. It must do so on its own page and vote there.")
    return ""


class Voter(NamedTuple):
    """An elector that was entitled and not recused. ``key``: of its seat, or of the member."""

    vote_id: int
    key: int
    label: str
    took_part: bool


def list_voters(vote_ids: Collection[int]) -> Sequence[Voter]:
    """Who took part in several votes; how they voted is not read."""
    statement = (
        select(Elector.vote_id, func.coalesce(Elector.seat_id, Elector.member_id), Elector.label, TOOK_PART)
        .where(Elector.vote_id.in_(vote_ids), Elector.entitled.is_(True), Elector.recused.is_(False))
        .order_by(Elector.vote_id, Elector.code)
    )
    return [Voter(*row) for row in db.session.execute(statement)] if vote_ids else []
