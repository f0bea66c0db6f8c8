"""Who may not read which matter: ``barred_for`` answers for every page, list, search, mail and export.

A conflict of interest: whoever acts for the member or the seat sees the title of the vote, the ground and the result,
and nothing else of the matter, in any capacity, on the roll or not. Until the vote opens it goes for conflicts
that follow from the interests of today or from the vote that this one follows, or that were entered by hand and told,
unless the chair has lifted them. It also hides the withdrawn or annulled votes that this one repeats.

A confidential vote: whoever does not belong to its body sees that a decision with this number exists.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from itertools import groupby
from typing import Any

from sqlalchemy import (
    CTE,
    ColumnElement,
    CompoundSelect,
    Integer,
    Row,
    Select,
    String,
    Subquery,
    and_,
    bindparam,
    cast,
    exists,
    func,
    literal,
    null,
    or_,
    select,
    union_all,
)

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.signed_in import valid_on
from govern.people.accounts.queries.terms import list_posts_of, sitting
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.interests.models import Interest
from govern.people.interests.queries import holds_on
from govern.people.interests.rules import Counterparty, InterestKind
from govern.people.members.models import Member
from govern.people.members.queries.applications import competitors
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.queries import today_here, translated_for
from govern.voting.votes.models import Conflict, Elector, RecusalContest, Subject, SubjectShare, ToldRecusal, Vote
from govern.voting.votes.queries.lists import closed_to
from govern.voting.votes.rules import recusals
from govern.voting.votes.rules.access import keeps_record
from govern.voting.votes.rules.lifecycle import SubjectDraft
from govern.voting.votes.rules.recusals import Holder, Tie

MEMBERS, OWN_SEATS = (bindparam(name, type_=Integer, expanding=True) for name in ("members", "seats"))
"""Whom the reader acts for under any of its capacities."""


@dataclass(frozen=True, slots=True)
class Barred:
    """What one reader may not read, by key of the vote: ``grounds`` of its conflicts, and what is ``closed`` to it."""

    grounds: Mapping[int, str]
    closed: frozenset[int]

    @property
    def votes(self) -> list[int]:
        """Keys of all of them, for conditions."""
        return sorted({*self.grounds, *self.closed})

    def hides(self, vote_id: int) -> bool:
        """Whether text, papers, discussion, minutes, reviews and tasks of the vote are hidden."""
        return vote_id in self.grounds or vote_id in self.closed


def barred_for(actor: Actor, about: Vote | None = None) -> Barred:
    """Find the matters that the person may not read. At most four statements, none for whoever keeps the record.

    ``about``: the only vote that is asked about; one statement does where it has opened and stands.
    """
    if keeps_record(actor):
        return Barred({}, frozenset())
    mine = {"members": _keys(*actor.members, actor.member_id), "seats": _keys(*actor.seats, actor.seat_id)}
    rows = db.session.execute(_stored(actor.capacity, actor.body_id), mine).all()
    grounds = {key: ground for key, ground in rows if ground is not None}
    if any(mine.values()) and (about is None or about.opens_at is None or about.withdrawn_at or about.annulled_at):
        grounds |= _proposed(mine)
        _hand_on(mine, grounds)
        _hand_back(grounds)
    return Barred(grounds, frozenset(key for key, ground in rows if ground is None))


@lru_cache(maxsize=64)
def _stored(capacity: Capacity, body_id: int | None) -> CompoundSelect[Any]:
    """The conflicts that are frozen or were told, and without a ground the votes that are closed to such a reader."""
    own = or_(Elector.member_id.in_(MEMBERS), Elector.seat_id.in_(OWN_SEATS))
    told = (
        select(ToldRecusal.vote_id, ToldRecusal.ground)
        .join(Vote, Vote.id == ToldRecusal.vote_id)
        .where(or_(ToldRecusal.member_id.in_(MEMBERS), ToldRecusal.seat_id.in_(OWN_SEATS)))
        .where(Vote.opens_at.is_(None), ~_lifted(ToldRecusal.vote_id, ToldRecusal.code))
    )
    return union_all(
        select(Elector.vote_id, Elector.recusal_ground).where(Elector.recused.is_(True), own),
        select(Conflict.vote_id, Conflict.ground).where(Conflict.member_id.in_(MEMBERS)),
        told,
        select(Vote.id, null()).where(closed_to(Actor(0, "", capacity, body_id=body_id))),
    )


def find_ground(actor: Actor, vote: Vote) -> str | None:
    return barred_for(actor, vote).grounds.get(vote.id)


def guarded_votes() -> Select[int]:
    """Keys of the votes that are or may yet be barred to somebody: a text for all readers leaves their words out."""
    recused = select(Elector.vote_id).where(Elector.recused.is_(True))
    conflicts = or_(Vote.id.in_(recused), Vote.id.in_(select(Conflict.vote_id)))
    repeated = Vote.id.in_(_repeated_with_conflicts())
    return select(Vote.id).where(or_(Vote.confidential, Vote.opens_at.is_(None), conflicts, repeated))


@lru_cache(maxsize=1)
def _repeats() -> Select[int, int]:
    """Each vote that follows a withdrawn or annulled one, and that earlier vote."""
    later, earlier = Vote.__table__.alias("later"), Vote.__table__.alias("earlier")
    ended = or_(earlier.c.withdrawn_at.is_not(None), earlier.c.annulled_at.is_not(None))
    statement = select(later.c.id.label("later_id"), earlier.c.id.label("earlier_id"))
    return statement.join_from(later, earlier, earlier.c.id == later.c.follows_id).where(ended)


@lru_cache(maxsize=1)
def _repeated_with_conflicts() -> Select[int]:
    """Keys of the votes that were repeated, at once or in the end, by one that opened with a conflict of interest."""
    first, further = _repeats().subquery(), _repeats().subquery()
    recused = select(Elector.vote_id).where(Elector.recused.is_(True))
    conflicts = or_(first.c.later_id.in_(recused), first.c.later_id.in_(select(Conflict.vote_id)))
    found = select(first.c.earlier_id).where(conflicts).cte("repeated", recursive=True)
    found = found.union(select(further.c.earlier_id).join(found, found.c.earlier_id == further.c.later_id))
    return select(found.c.earlier_id)


def seat_holder(user_id: int, body_id: int) -> Actor:
    """Somebody who gets a mail for a seat in this body, with everybody it acts for today, as at signing in."""
    posts = list_posts_of(user_id, today_here(), tuple(Role))
    seats = frozenset(post.seat_id for post in posts if post.seat_id)
    members = [post.member_id for post in posts] if any(post.member_id for post in posts) else _owners_of(seats)
    return Actor(user_id, "", Capacity.SEAT, body_id=body_id, members=frozenset(filter(None, members)), seats=seats)


def _owners_of(seats: Collection[int]) -> Sequence[int | None]:
    return db.session.scalars(select(Seat.member_id).where(Seat.id.in_(seats))).all()


def _keys(*keys: int | None) -> list[int]:
    return sorted({key for key in keys if key})


def _lifted(vote_id: Any, code: Any) -> ColumnElement[bool]:
    """Condition: the chair has lifted the recusal of the elector with this code."""
    return exists().where(
        RecusalContest.vote_id == vote_id, RecusalContest.code == code, RecusalContest.lifted.is_(True)
    )


def _proposed(mine: Mapping[str, list[int]]) -> dict[int, str]:
    """Unopened votes that touch an interest of the person's members or seats, with the ground.

    The same reading as queries.roll for this person alone; no row for whoever is tied to nothing.
    """
    rows = db.session.execute(_touching(today_here()), mine).all()
    found = {vote_id: _ground(list(about)) for vote_id, about in groupby(rows, key=lambda row: row.vote_id)}
    return {vote_id: ground for vote_id, ground in found.items() if ground}


def _hand_on(mine: Mapping[str, list[int]], grounds: dict[int, str]) -> None:
    """Add the unopened votes that follow one in ``grounds``, and those that follow them."""
    if not grounds:
        return
    waiting = dict(db.session.execute(_following(today_here()), mine).all())
    while found := {key: grounds[waiting[key]] for key in waiting if waiting[key] in grounds and key not in grounds}:
        grounds.update(found)


def _hand_back(grounds: dict[int, str]) -> None:
    """Add the withdrawn or annulled votes that one in ``grounds`` repeats: they hold the same words."""
    if not grounds:
        return
    earlier_of = dict(db.session.execute(_repeats()).all())
    for key, ground in list(grounds.items()):
        earlier = earlier_of.get(key)
        while earlier is not None and earlier not in grounds:
            grounds[earlier] = ground
            earlier = earlier_of.get(earlier)


@lru_cache(maxsize=2)
def _following(day: date) -> Select[int, int]:
    line = _lines(day)
    statement = select(line.c.vote_id, line.c.follows_id).where(line.c.follows_id.is_not(None))
    return statement.where(~_lifted(line.c.vote_id, line.c.code))


def _ground(rows: Sequence[Row[Any]]) -> str:
    """In the words of the proposal; "" where too little of the motion is touched."""
    subjects, ties = {}, {}
    for row in rows:
        subjects[row.subject_id] = SubjectDraft("", row.subject_code, row.subject_title, int(row.worth), {})
        ties[row.tie_id, row.tie_name] = _tie(row, "tie", "")
        if row.rival_id is not None:
            ties[row.rival_id, row.rival_name] = _tie(row, "rival", row.rival_member)
    grounds = read_grounds(list(subjects.values()), [ties[key] for key in sorted(ties)])
    own = (ties[row.tie_id, row.tie_name].holder for row in rows)
    return "; ".join(dict.fromkeys(grounds[holder] for holder in own if holder in grounds))


def read_grounds(subjects: Sequence[SubjectDraft], ties: Iterable[Tie]) -> dict[Holder, str]:
    """Who is tied to what a motion touches, in the cluster's language: the roll keeps these words."""
    with translated_for():
        return recusals.grounds_of(subjects, ties)


def _tie(row: Row[Any], name: str, holder_name: str) -> Tie:
    member_id, user_id, *parts = (getattr(row, f"{name}_{part}") for part in _PARTS)
    holder = ("user", user_id) if member_id is None else ("member", member_id)
    return Tie(holder, holder_name, *parts)


_PARTS = ("member_id", "user_id", "kind", "counterparty", "with_member_id", "code", "name")


@lru_cache(maxsize=2)  # composing it takes ten times as long as the answer
def _touching(day: date) -> Select[*tuple[Any, ...]]:
    """Every tie of the electors the person acts for beside every subject of each unopened vote.

    A partner's tie comes with those of its partner: who competes with a subject takes its partners along.
    """
    line, ties = _lines(day), _ties(day)
    tie, rival = ties.alias("tie"), ties.alias("rival")
    sits = select(Appointment.user_id).where(Appointment.seat_id == line.c.seat_id, valid_on(day)).correlate(line)
    partner = and_(tie.c.kind == InterestKind.PARTNER, rival.c.member_id == tie.c.with_member_id)
    shares = select(func.coalesce(func.sum(SubjectShare.minor), 0)).where(SubjectShare.subject_id == Subject.id)
    return (
        select(
            line.c.vote_id,
            Subject.id.label("subject_id"),
            Subject.code.label("subject_code"),
            Subject.title.label("subject_title"),
            (Subject.own_minor + shares.scalar_subquery()).label("worth"),
            Member.name.label("rival_member"),
            *(each.c[part].label(f"{each.name}_{part}") for each in (tie, rival) for part in ("id", *_PARTS)),
        )
        .join(Subject, Subject.motion_id == line.c.motion_id)
        .join(tie, or_(tie.c.member_id == line.c.member_id, tie.c.user_id.in_(sits)))
        .outerjoin(rival, partner)
        .outerjoin(Member, Member.id == rival.c.member_id)
        .where(~_lifted(line.c.vote_id, line.c.code))
        .order_by("vote_id", "subject_id", "tie_id", "rival_id")
    )


def _ties(day: date) -> CTE:
    """Interests that hold on ``day``, and who competes with an applicant whose admission is not put to the vote yet.

    The columns of a Tie behind ``id``, which competitors have below zero.
    """
    declared = select(Interest.id, *(getattr(Interest, part) for part in _PARTS)).where(holds_on(day))
    found = competitors(day).subquery()
    waiting = select(Vote.id).where(Vote.motion_id == Subject.motion_id, Vote.opens_at.is_(None))
    of_applicant = {
        "id": -found.c.member_id,
        "member_id": found.c.member_id,
        "kind": literal(InterestKind.COMPETITOR, Interest.kind.type),
        "counterparty": literal(Counterparty.OTHER, Interest.counterparty.type),
        "code": literal(""),
        "name": Subject.title,
    }
    columns: list[Any] = [of_applicant.get(part, cast(null(), Integer)).label(part) for part in ("id", *_PARTS)]
    competing = select(*columns).join(Subject, and_(Subject.kind == SUBJECT, Subject.code == found.c.number))
    return union_all(declared, competing.where(waiting.exists())).cte("ties")


def _lines(day: date) -> Subquery:
    """The person's members and seats beside each unopened vote, with the code that its roll would give them.

    A member stands there itself in the assembly, and wherever no seat with a vote stands for it.
    """
    assembly, sits = Body.kind == BodyKind.ASSEMBLY, sitting(day).cte("sits")
    voting = and_(~assembly, Seat.body_id == Vote.body_id, Seat.votes.is_(True))
    seated = exists().where(voting, sits.c.seat_id == Seat.id, sits.c.member_id == Member.id)
    by_member = _unopened(Member.id, cast(null(), Integer), Member.code)
    by_seat = _unopened(sits.c.member_id, Seat.id, literal("S") + cast(Seat.id, String))
    return union_all(
        by_member.join(Member, Member.id.in_(MEMBERS)).where(~seated),
        by_seat.join(Seat, voting)
        .join(sits, sits.c.seat_id == Seat.id)
        .where(or_(Seat.id.in_(OWN_SEATS), sits.c.member_id.in_(MEMBERS))),
    ).subquery("line")


def _unopened(*line: Any) -> Select[*tuple[Any, ...]]:
    named = (part.label(name) for part, name in zip(line, ("member_id", "seat_id", "code"), strict=True))
    statement = select(Vote.id.label("vote_id"), Vote.motion_id, Vote.follows_id, *named).select_from(Vote)
    return statement.join(Body, Body.id == Vote.body_id).where(Vote.opens_at.is_(None))
