"""Votes held in a meeting: who of the roll is in the room, and who can raise a hand."""

from collections import Counter
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import Row, exists, func, or_, select, true

from govern.counting.electors import Group
from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.people.interests.rules import is_due
from govern.voting.bylaws.rules.roll import ElectorKind
from govern.voting.votes import signals
from govern.voting.votes.models import BallotMandate, Conflict, Elector, InRoom, Vote
from govern.voting.votes.queries.ballots import list_blocks
from govern.voting.votes.queries.counting import group_of
from govern.voting.votes.queries.electors import TOOK_PART, is_bound


class Carrier(NamedTuple):
    """A vote that somebody in the room may cast for a member that is not there."""

    proxy_id: int
    holder: str


class WaitingAmendment(NamedTuple):
    """An amendment that is neither decided nor put to the vote yet."""

    id: int
    motion_id: int
    organisation: str


class Amendments(NamedTuple):
    """What the discussion of motions adds to a meeting.

    ``waiting``: those to these motions, in the order of voting; ``prepare``: the vote on the one with this key, to the
    motion of this vote. ``propose``, ``form`` and ``show``: endpoints, by ``vote_id`` and ``number``. For htmx ``form``
    replaces the block ``amend-<vote_id>``, and ends with the event ``amended``.
    """

    waiting: Callable[[Collection[int]], Sequence[WaitingAmendment]]
    prepare: Callable[[Actor, int, int], Vote]
    propose: str
    form: str
    show: str


@dataclass(frozen=True, slots=True)
class Voice:
    """An elector that counts in a vote held in a meeting: it is there, is represented, or voted before it left.

    ``person``: who is there for it. ``voted``: its ballot is cast. ``carrier``: who votes for it by proxy.
    ``trouble``: why no hand can be recorded for it, and the way out.
    """

    elector: Elector
    voted: bool
    person: str = ""
    trouble: str = ""
    carrier: Carrier | None = None

    @property
    def can_raise(self) -> bool:
        """Whether a hand can be recorded for it."""
        return not self.voted and not self.trouble


def list_voices(vote: Vote, *, with_people: bool = True) -> list[Voice]:
    """Who counts in the room now, by name; the recused and those without a vote are left out.

    Without ``with_people`` nothing is read of the persons: enough for a quorum.
    """
    here = signals.people_here.get().c
    lines = db.session.execute(select(here.member_id, here.seat_id, here.user_id).where(here.vote_id == vote.id)).all()
    carried = {key: held for found in signals.carriers.send(vote) for key, held in found.items()}
    statement = (
        select(Elector, TOOK_PART, BallotMandate.number)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(Elector.vote_id == vote.id, Elector.entitled.is_(True), Elector.recused.is_(False))
        .order_by(Folded(Elector.label), Elector.id)
    )
    roll = db.session.execute(statement).all()
    by_seats = any(elector.kind is ElectorKind.SEAT for elector, _voted, _mandate in roll)
    people: dict[int | None, int | None] = {}
    for member_id, seat_id, person_id in lines:
        key = seat_id if by_seats else member_id
        people[key] = people.get(key) or person_id
    known = _people(vote, [key for key in people.values() if key is not None]) if with_people else {}
    found = []
    rows = [row for row in roll if row[1] or _key(row[0]) in people or _key(row[0]) in carried]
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


def groups_in_room(vote: Vote, voices: Sequence[Voice]) -> list[Group]:
    """The frozen roll added up, with these present; nothing here says how anybody voted."""
    here = Counter(voice.elector.block for voice in voices)
    return [
        group_of(block, None, number)._replace(present=present)
        for block in list_blocks(vote.id)
        for present, number in ((True, here[block.number]), (False, block.electors - here[block.number]))
        if number
    ]


def waits_for_key(vote: Vote) -> bool:
    """Whether the chair has closed a secret vote, and its key holders have not opened the ballots yet."""
    if not vote.secret or vote.room is None or vote.tallied_at is not None:
        return False
    return db.session.scalar(select(InRoom.vote_id).where(InRoom.vote_id == vote.id).limit(1)) is not None


def has_conflicted_listener(vote: Vote) -> bool:
    """Whether somebody is in the room from whom a conflict of interest keeps the words of an opened vote."""
    here = signals.people_here.get().c
    own = or_(Elector.member_id == here.member_id, Elector.seat_id == here.seat_id)
    recused = exists().where(Elector.vote_id == vote.id, Elector.recused.is_(True), own)
    off_roll = exists().where(Conflict.vote_id == vote.id, Conflict.member_id == here.member_id)
    kept = or_(recused, off_roll, is_bound(here.user_id, vote.id))
    return db.session.scalar(select(here.vote_id).where(here.vote_id == vote.id, kept).limit(1)) is not None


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


def list_voters(vote_ids: Collection[int]) -> Sequence[Row[int, int | None, str, bool]]:
    """(vote, key of the seat or member, label, whether it took part) of who could vote; how is not read."""
    statement = (
        select(Elector.vote_id, func.coalesce(Elector.seat_id, Elector.member_id), Elector.label, TOOK_PART)
        .where(Elector.vote_id.in_(vote_ids), Elector.entitled.is_(True), Elector.recused.is_(False))
        .order_by(Elector.vote_id, Elector.code)
    )
    return db.session.execute(statement).all() if vote_ids else []
