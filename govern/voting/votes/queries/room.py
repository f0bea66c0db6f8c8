"""Votes held in a meeting: who of the roll is in the room, and who can raise a hand."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, and_, exists, func, or_, select, true

from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.people.interests.rules import is_due
from govern.voting.bylaws.rules.roll import ElectorKind, explain_no_vote
from govern.voting.votes import signals
from govern.voting.votes.models import BallotMandate, Conflict, Elector, InRoom, Proxy, Vote
from govern.voting.votes.queries.electors import TOOK_PART, has_frozen_conflicts, is_bound
from govern.voting.votes.rules.lifecycle import Room, VoteState, state_of


class Carrier(NamedTuple):
    """A vote that somebody in the room may cast for a member that is not there."""

    proxy_id: int
    holder: str


ONLINE = _("Taking part online.")


class WaitingAmendment(NamedTuple):
    """An amendment that is neither decided nor put to the vote yet."""

    id: int
    number: int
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
    proposed_at: Callable[[Collection[int]], dict[int, datetime]]
    """Returns, for those of these keys of votes that are on an amendment, when it was proposed."""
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
    user_id: int | None = None

    @property
    def can_raise(self) -> bool:
        """Whether a hand can be recorded for it."""
        return not self.voted and not self.trouble


class _Person(NamedTuple):
    """Somebody in the room; ``trouble`` says why no hand may be recorded for them, if so."""

    name: str = ""
    trouble: str = ""


def find_carriers(vote: Vote) -> dict[int, Carrier]:
    """Return, by member, who in the room holds its proxy. Another package knows that."""
    carriers: dict[int, Carrier] = {}
    for answer in signals.carriers.send(vote):
        carriers.update(answer)
    return carriers


def has_attendee(vote: Vote, *conditions: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the condition on Elector that somebody who meets ``conditions`` is in the room for it.

    It reads the register once for the whole roll. For a single elector ``is_in_room`` is quicker.
    """
    here = signals.people_here.get().c
    members = select(here.member_id).where(here.vote_id == vote.id, *conditions)
    seats = select(here.seat_id).where(here.vote_id == vote.id, *conditions)
    for_member = and_(Elector.kind == ElectorKind.MEMBER, Elector.member_id.in_(members))
    for_seat = and_(Elector.kind == ElectorKind.SEAT, Elector.seat_id.in_(seats))
    return or_(for_member, for_seat)


def counts_in_room(vote: Vote, carriers: Collection[int]) -> ColumnElement[bool]:
    """Return the condition on Elector that it has a vote, and is present, represented by proxy, or has voted."""
    has_vote = and_(Elector.vote_id == vote.id, Elector.entitled.is_(True), Elector.recused.is_(False))
    return and_(has_vote, or_(has_attendee(vote), Elector.member_id.in_(list(carriers)), TOOK_PART))


def list_voices(vote: Vote, *, among: ColumnElement[bool] | None = None) -> list[Voice]:
    """Return by name the electors that count in the room now, or those of them that meet ``among``."""
    carriers = find_carriers(vote)
    statement = (
        select(Elector, TOOK_PART.label("voted"), BallotMandate.number.label("mandate"))
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .order_by(Folded(Elector.label), Elector.id)
    )
    if among is not None:
        statement = statement.where(among)
    counted = db.session.execute(statement.where(counts_in_room(vote, carriers))).all()
    if not counted:
        return []

    here = signals.people_here.get().c
    by_seats = counted[0].Elector.kind is ElectorKind.SEAT
    keys = [_seat_or_member_id(row.Elector) for row in counted]
    is_for_them = (here.seat_id if by_seats else here.member_id).in_(keys)
    attendance = select(here.member_id, here.seat_id, here.user_id).where(here.vote_id == vote.id, is_for_them)
    attendees = db.session.execute(attendance.order_by(here.line_id)).all()
    people = _read_people(vote, [line.user_id for line in attendees if line.user_id is not None])
    user_for = _choose_people(attendees, people, by_seats=by_seats)

    # One person votes for one elector only: the one already voted for, or else the first by name.
    votes_for: dict[int | None, Elector] = {}
    for row in sorted(counted, key=lambda row: not row.voted):
        votes_for.setdefault(user_for.get(_seat_or_member_id(row.Elector)), row.Elector)

    with_paper = _list_within_reach(vote, carriers) if vote.room is Room.PAPER else None
    voices = []
    for row in counted:
        elector = row.Elector
        key = _seat_or_member_id(elector)
        user_id = user_for.get(key)
        # ``trouble`` says why no hand may be recorded for the elector. Nobody has the key 0, which stands for a person
        # without an account. A new kind of trouble also belongs in ``headcount._may_have_trouble``.
        name, trouble = people.get(user_id or 0, _Person())
        if with_paper is not None and elector.id not in with_paper:
            trouble = ONLINE
        elif row.mandate is not None:
            trouble = _(
                "This member needs a resolution from its own governing body, so it must cast its vote from its own "
                "page in Govern."
            )
        elif user_id and votes_for[user_id] is not elector:
            trouble = _(
                "%(person)s is already voting on behalf of %(name)s. Somebody else must cast this vote.",
                person=name,
                name=votes_for[user_id].label,
            )
        voices.append(
            Voice(
                elector=elector,
                voted=row.voted,
                person=name,
                trouble=trouble,
                carrier=carriers.get(key),
                user_id=user_id,
            )
        )
    return voices


def _list_within_reach(vote: Vote, carriers: Mapping[int, Carrier]) -> set[int]:
    """Return the keys of the electors to whom, or to whose proxy, a ballot paper can be handed."""
    here = signals.people_here.get().c
    is_holder = or_(here.user_id == Proxy.holder_id, here.line_id == Proxy.line_id)
    holder_is_in_person = exists().where(here.vote_id == vote.id, ~here.is_online, is_holder).correlate(Proxy)
    proxy_ids = [carrier.proxy_id for carrier in carriers.values()]
    represented = select(Proxy.member_id).where(Proxy.id.in_(proxy_ids), holder_is_in_person)
    is_within_reach = or_(has_attendee(vote, ~here.is_online), Elector.member_id.in_(represented))
    return set(db.session.scalars(select(Elector.id).where(Elector.vote_id == vote.id, is_within_reach)))


def list_without_ballot(vote: Vote, voices: Sequence[Voice]) -> list[tuple[str, str]]:
    """Return the name and the reason of everybody on the roll who is in the room, but gets no paper and has no hand."""
    cannot_vote = or_(Elector.entitled.is_(False), Elector.recused.is_(True))
    statement = select(Elector).where(Elector.vote_id == vote.id, cannot_vote, has_attendee(vote))
    without: list[tuple[str, str]] = []
    for elector in db.session.scalars(statement.order_by(Folded(Elector.label), Elector.id)):
        if elector.recused:
            without.append((elector.label, _("Has a conflict of interest.")))
        else:
            without.append((elector.label, explain_no_vote(elector.reason, vote.record_date)))
    for voice in voices:
        if voice.trouble and not voice.voted:
            name = f"{voice.elector.label} ({voice.person})" if voice.person else voice.elector.label
            without.append((name, voice.trouble))
    return without


def waits_for_key(vote: Vote) -> bool:
    """Return whether the chair has closed a secret vote whose key holders have not opened the ballots yet."""
    if not vote.secret or vote.room is None or vote.tallied_at is not None:
        return False
    # Who was in the room is stored at the closing, so these rows show that the chair has closed it.
    return db.session.scalar(select(InRoom.vote_id).where(InRoom.vote_id == vote.id).limit(1)) is not None


def is_left_open(vote: Vote) -> bool:
    """Return whether the time of a vote in a meeting has run out although nobody closed and counted it there."""
    if vote.room is None or vote.tallied_at is not None:
        return False
    return state_of(vote, clock.now()) is VoteState.CLOSED and not waits_for_key(vote)


def check_not_left_open(vote: Vote) -> None:
    """Refuse to show a count that would lack the hands and the attendance, which only closing records."""
    if is_left_open(vote):
        raise RuleBrokenError(_("This vote is being held in a meeting. Close it from its agenda item."))


def has_conflicted_listener(vote: Vote) -> bool:
    """Return whether anybody in the room has a conflict of interest, and so may not see the text of the vote."""
    if not db.session.scalar(select(has_frozen_conflicts(vote.id))):
        return False
    here = signals.people_here.get().c
    own = or_(Elector.member_id == here.member_id, Elector.seat_id == here.seat_id)
    recused = exists().where(Elector.vote_id == vote.id, Elector.recused.is_(True), own)
    off_roll = exists().where(Conflict.vote_id == vote.id, Conflict.member_id == here.member_id)
    kept = or_(recused, off_roll, is_bound(here.user_id, vote.id))
    listeners = select(here.vote_id).where(here.vote_id == vote.id, here.is_listening, kept)
    return db.session.scalar(listeners.limit(1)) is not None


def _choose_people(
    attendees: Sequence[Any], people: Mapping[int, _Person], *, by_seats: bool
) -> dict[int | None, int | None]:
    """Return who is there for each seat or member: a person with an account, or None for a name alone.

    Of several it is the first on the register, where a delegate stands before a deputy, unless only another may vote.
    """
    user_for: dict[int | None, int | None] = {}
    for line in sorted(attendees, key=lambda line: bool(people.get(line.user_id, _Person()).trouble)):
        key = line.seat_id if by_seats else line.member_id
        user_for[key] = user_for.get(key) or line.user_id
    return user_for


def _seat_or_member_id(elector: Elector) -> int:
    if elector.kind is ElectorKind.MEMBER:
        return elector.member_id or 0
    return elector.seat_id or 0


def _read_people(vote: Vote, user_ids: Collection[int]) -> dict[int, _Person]:
    """Read each person's name, and whether a check that applies to every ballot also keeps them from raising a hand."""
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
        .where(User.id.in_(user_ids))
    )
    now = clock.now()
    return {row.id: _Person(row.name, _why_no_hand(row, now)) for row in db.session.execute(statement)}


def _why_no_hand(row: Any, now: datetime) -> str:
    """Return why no raised hand may be recorded for a person in the room, or "" if one may."""
    if row.bound:
        return _(
            "This person also represents somebody with a conflict of interest, so another representative must vote."
        )
    if is_due(row.asked_at, row.valid_until, now):
        return _(
            "This person has not confirmed their interests this year. "
            "They must do so on their own page before they can vote."
        )
    return ""


def list_voters(vote_ids: Collection[int]) -> Sequence[Row[int, int | None, str, bool]]:
    """(vote, key of the seat or member, label, whether it took part) of who could vote; how is not read."""
    statement = (
        select(Elector.vote_id, func.coalesce(Elector.seat_id, Elector.member_id), Elector.label, TOOK_PART)
        .where(Elector.vote_id.in_(vote_ids), Elector.entitled.is_(True), Elector.recused.is_(False))
        .order_by(Elector.vote_id, Elector.code)
    )
    return db.session.execute(statement).all() if vote_ids else []
