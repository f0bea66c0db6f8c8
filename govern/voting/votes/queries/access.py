"""Who may not read which matter: ``barred_for`` answers for every page, list, search, mail and export.

A conflict of interest: whoever acts for the member or the seat sees the title of the vote, the ground and the result,
and nothing else of the matter, in any capacity, on the roll or not. Until the vote opens it goes for conflicts
that follow from the interests of today or from the vote that this one follows, or that were entered by hand and told,
unless the chair has lifted them. It also hides the withdrawn or annulled votes that this one repeats.
A conflict in an agenda item hides its votes too, except one that is under way: its voters must read it.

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
from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.acting import list_ties_of, sitting
from govern.people.accounts.queries.validity import in_office_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.interests.models import Interest
from govern.people.interests.rules import Counterparty, InterestKind
from govern.people.interests.ties import TIE_COLUMNS, select_ties
from govern.people.members.models import Member
from govern.people.members.queries.applications import competitors
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.queries import today_here, translated_for
from govern.voting.votes import signals
from govern.voting.votes.models import Conflict, Elector, RecusalContest, Subject, SubjectShare, ToldRecusal, Vote
from govern.voting.votes.queries.concerned import describe_concern, select_concerned
from govern.voting.votes.queries.lists import closed_to
from govern.voting.votes.rules import recusals
from govern.voting.votes.rules.access import is_record_keeper
from govern.voting.votes.rules.recusals import Holder, Tie
from govern.voting.votes.rules.subjects import SubjectDraft

MEMBERS, OWN_SEATS = (bindparam(name, type_=Integer, expanding=True) for name in ("members", "seats"))
"""Whom the reader acts for under any of its capacities."""


@dataclass(frozen=True, slots=True)
class Barred:
    """What one reader may not read, by key of the vote: ``grounds`` of its conflicts, and what is ``closed`` to it.

    ``items`` are the agenda items in which the reader has a conflict of interest, with or without a vote.
    """

    grounds: Mapping[int, str]
    closed: frozenset[int]
    items: frozenset[int] = frozenset()

    @property
    def votes(self) -> list[int]:
        """Keys of all of them, for conditions."""
        return sorted({*self.grounds, *self.closed})

    def hides(self, vote_id: int) -> bool:
        """Whether text, papers, discussion, minutes, reviews and tasks of the vote are hidden."""
        return vote_id in self.grounds or vote_id in self.closed


def barred_for(actor: Actor, about: Vote | None = None) -> Barred:
    """Find the votes whose papers the person may not read, because of a conflict of interest or a closed body.

    It costs at most four statements. ``about``: the only vote that the caller asks about, which may save three.
    """
    if is_record_keeper(actor) and not actor.heeds_conflicts:
        return Barred({}, frozenset())
    # A conflict follows the person: it counts in every capacity, not only in the one chosen for this session.
    acts_for = {
        "members": _sorted_keys(*actor.members, actor.member_id),
        "seats": _sorted_keys(*actor.seats, actor.seat_id),
    }
    grounds: dict[int, str] = {}
    closed = set()
    items = set()
    stored = _select_stored_bars(actor.capacity, actor.body_id)
    for vote_id, ground, item_id in db.session.execute(stored, {**acts_for, "reader": actor.user_id}):
        if item_id is not None:
            items.add(item_id)
            if vote_id is not None:
                grounds.setdefault(vote_id, ground)
        elif ground is not None:
            grounds[vote_id] = ground
        elif not is_record_keeper(actor):
            closed.add(vote_id)
    # The conflicts of a vote were frozen when it opened. Only a withdrawn or annulled one can gain more, from a repeat.
    is_frozen = about is not None and about.opens_at is not None and not about.withdrawn_at and not about.annulled_at
    if any(acts_for.values()) and not is_frozen:
        # Unopened votes have no stored conflicts, so theirs follow from today's interests. A conflict then extends to
        # the other votes on the same matter, later and earlier.
        grounds |= _find_proposed_grounds(acts_for)
        _add_following_votes(acts_for, grounds)
        _add_repeated_votes(grounds)
    return Barred(grounds, frozenset(closed), frozenset(items))


def barred_by_role(reader: Actor) -> dict[Actor, Barred]:
    return {role: barred_for(role) for role in reader.each_role}


def barred_in_all(by_role: Mapping[Actor, Barred]) -> Barred:
    """Return what none of a person's roles may read."""
    first, *others = by_role.values()
    closed = first.closed.intersection(*(other.closed for other in others))
    grounds = {key: ground for key, ground in first.grounds.items() if all(other.hides(key) for other in others)}
    items = first.items.intersection(*(other.items for other in others))
    return Barred(grounds, closed, items)


@lru_cache(maxsize=64)
def _select_stored_bars(capacity: Capacity, body_id: int | None) -> CompoundSelect[*tuple[Any, ...]]:
    """Select (vote, ground) of the reader's stored conflicts, and (vote, NULL) of the votes closed to the reader.

    ``MEMBERS`` and ``OWN_SEATS`` are parameters for those that the reader acts for. A third column has the agenda
    item to which a conflict belongs, if any.
    """
    is_own_line = or_(Elector.member_id.in_(MEMBERS), Elector.seat_id.in_(OWN_SEATS))
    recused = select(Elector.vote_id, Elector.recusal_ground).where(Elector.recused.is_(True), is_own_line)
    off_the_roll = select(Conflict.vote_id, Conflict.ground).where(Conflict.member_id.in_(MEMBERS))
    entered_by_hand = (
        select(ToldRecusal.vote_id, ToldRecusal.ground)
        .join(Vote, Vote.id == ToldRecusal.vote_id)
        .where(or_(ToldRecusal.member_id.in_(MEMBERS), ToldRecusal.seat_id.in_(OWN_SEATS)))
        .where(Vote.opens_at.is_(None), ~_is_lifted(ToldRecusal.vote_id, ToldRecusal.code))
    )
    # Capacity and body alone decide what is closed, so all readers who share them share one cached statement.
    any_such_reader = Actor(user_id=0, name="", capacity=capacity, body_id=body_id)
    closed = select(Vote.id, null()).where(closed_to(any_such_reader))
    no_item = cast(null(), Integer)
    of_votes = [statement.add_columns(no_item) for statement in (recused, off_the_roll, entered_by_hand, closed)]
    return union_all(*of_votes, _select_own_item_conflicts())


def _select_own_item_conflicts() -> Select[*tuple[Any, ...]]:
    conflict = signals.item_conflicts.get()
    takes_no_ballots = or_(Vote.opens_at.is_(None), Vote.declared_at.is_not(None), Vote.withdrawn_at.is_not(None))
    return (
        select(Vote.id, conflict.c.ground, conflict.c.item_id)
        .outerjoin_from(conflict, Vote, and_(Vote.id == conflict.c.vote_id, takes_no_ballots))
        .where(or_(conflict.c.member_id.in_(MEMBERS), conflict.c.user_id == bindparam("reader")))
    )


def find_ground(actor: Actor, vote: Vote) -> str | None:
    """Return the ground of the actor's conflict of interest in this vote, or None."""
    return barred_for(actor, vote).grounds.get(vote.id)


def guarded_votes() -> Select[int]:
    """Select the votes that are or may yet be barred to somebody. A text for all readers leaves their words out."""
    recused = select(Elector.vote_id).where(Elector.recused.is_(True))
    by_item = select(signals.item_conflicts.get().c.vote_id)
    conflicts = or_(Vote.id.in_(recused), Vote.id.in_(select(Conflict.vote_id)), Vote.id.in_(by_item))
    repeated = Vote.id.in_(_repeated_with_conflicts())
    return select(Vote.id).where(or_(Vote.confidential, Vote.opens_at.is_(None), conflicts, repeated))


@lru_cache(maxsize=1)
def _select_repeats() -> Select[int, int]:
    """Select each vote that follows a withdrawn or annulled one, with that earlier vote."""
    later = Vote.__table__.alias("later")
    earlier = Vote.__table__.alias("earlier")
    return (
        select(later.c.id.label("later_id"), earlier.c.id.label("earlier_id"))
        .join_from(later, earlier, earlier.c.id == later.c.follows_id)
        .where(or_(earlier.c.withdrawn_at.is_not(None), earlier.c.annulled_at.is_not(None)))
    )


@lru_cache(maxsize=1)
def _repeated_with_conflicts() -> Select[int]:
    """Select the votes that were repeated, directly or through others, by one that opened with a conflict.

    They hold the same words as that repeat, so they too are kept from whoever has the conflict.
    """
    first = _select_repeats().subquery()
    further = _select_repeats().subquery()
    recused = select(Elector.vote_id).where(Elector.recused.is_(True))
    has_conflicts = or_(first.c.later_id.in_(recused), first.c.later_id.in_(select(Conflict.vote_id)))
    repeated = select(first.c.earlier_id).where(has_conflicts).cte(recursive=True)
    one_step_back = select(further.c.earlier_id).join(repeated, repeated.c.earlier_id == further.c.later_id)
    return select(repeated.union(one_step_back).c.earlier_id)


def seat_holder(user_id: int, body_id: int) -> Actor:
    """Build the actor that the recipient of a mail would be in a seat of this body, to ask what the mail may quote."""
    appointments = list_ties_of(user_id, today_here())
    seats = frozenset(appointment.seat_id for appointment in appointments if appointment.seat_id)
    members = frozenset(appointment.member_id for appointment in appointments if appointment.member_id)
    if not members:
        # As at signing in: a seat says for which member somebody acts only where no appointment does.
        members = frozenset(filter(None, _owners_of(seats)))
    return Actor(user_id, name="", capacity=Capacity.SEAT, body_id=body_id, members=members, seats=seats)


def _owners_of(seats: Collection[int]) -> Sequence[int | None]:
    return db.session.scalars(select(Seat.member_id).where(Seat.id.in_(seats))).all()


def _sorted_keys(*keys: int | None) -> list[int]:
    return sorted({key for key in keys if key})


def _is_lifted(vote_id: Any, code: Any) -> ColumnElement[bool]:
    """Condition: the chair has lifted the recusal of the elector with this code."""
    return exists().where(
        RecusalContest.vote_id == vote_id, RecusalContest.code == code, RecusalContest.lifted.is_(True)
    )


def _find_proposed_grounds(acts_for: Mapping[str, list[int]]) -> dict[int, str]:
    """Return the ground for each unopened vote that touches an interest of the person's members or seats.

    It reads what queries.recusals reads, but for one person and all votes at once.
    """
    rows = db.session.execute(_select_ties_and_subjects(today_here()), acts_for).all()
    grounds = {}
    for vote_id, rows_of_vote in groupby(rows, key=lambda row: row.vote_id):
        if ground := _read_own_ground(list(rows_of_vote)):
            grounds[vote_id] = ground
    return grounds


def _add_following_votes(acts_for: Mapping[str, list[int]], grounds: dict[int, str]) -> None:
    """Add to ``grounds`` the unopened votes that follow a barred one: they are on the same matter."""
    if not grounds:
        return
    earlier_of = dict(db.session.execute(_select_following_votes(today_here()), acts_for).all())
    # A vote that was just added may be followed in turn, so go on until a round adds nothing.
    while True:
        inherited = {}
        for vote_id, earlier_id in earlier_of.items():
            if earlier_id in grounds and vote_id not in grounds:
                inherited[vote_id] = grounds[earlier_id]
        if not inherited:
            return
        grounds.update(inherited)


def _add_repeated_votes(grounds: dict[int, str]) -> None:
    """Add the withdrawn or annulled votes that one in ``grounds`` repeats: they hold the same words.

    ``grounds`` has the reader's ground of conflict by vote. An earlier vote gets that of its repeat, so it is hidden
    too.
    """
    if not grounds:
        return
    earlier_of = dict(db.session.execute(_select_repeats()).all())
    for key, ground in list(grounds.items()):
        earlier = earlier_of.get(key)
        while earlier is not None and earlier not in grounds:
            grounds[earlier] = ground
            earlier = earlier_of.get(earlier)


@lru_cache(maxsize=2)
def _select_following_votes(day: date) -> Select[int, int]:
    line = _select_own_lines(day)
    statement = select(line.c.vote_id, line.c.follows_id).where(line.c.follows_id.is_not(None))
    return statement.where(~_is_lifted(line.c.vote_id, line.c.code))


def _read_own_ground(rows: Sequence[Row[Any]]) -> str:
    """Return why the reader has a conflict of interest in one unopened vote, or "" if too little of it is touched.

    Each row pairs a subject of the motion with a declared interest (tie) of the reader, and perhaps with one of a
    partner or sister company (rival). They are taken apart again, and judged by the same rule as for the roll.
    """
    for row in rows:
        if row.concerned_name is not None:
            return describe_concern(row.concerned_name, is_sister=row.is_sister)
    subjects = {}
    ties = {}
    own_holders = []
    for row in rows:
        subjects[row.subject_id] = SubjectDraft(
            kind="", code=row.subject_code, title=row.subject_title, own_minor=int(row.worth), shares={}
        )
        own_tie = _read_tie(row, prefix="tie", holder_name="")
        ties[row.tie_id, row.tie_name, row.tie_with_member_id or 0] = own_tie
        own_holders.append(own_tie.holder)
        if row.rival_id is not None:
            # The ties of a partner or a sister company are read too, because the reader may be recused with it.
            rival_tie = _read_tie(row, prefix="rival", holder_name=row.rival_member)
            ties[row.rival_id, row.rival_name, row.rival_with_member_id or 0] = rival_tie
    grounds = read_grounds(list(subjects.values()), [ties[key] for key in sorted(ties)])
    own_grounds = [grounds[holder] for holder in own_holders if holder in grounds]
    return "; ".join(dict.fromkeys(own_grounds))


def read_grounds(subjects: Sequence[SubjectDraft], ties: Iterable[Tie]) -> dict[Holder, str]:
    """Return who is tied to a motion, with the ground in the cluster's language, because the roll stores it."""
    with translated_for():
        return recusals.grounds_of(subjects, ties)


def _read_tie(row: Row[Any], prefix: str, holder_name: str) -> Tie:
    """Read a declared interest from the columns of ``row`` that begin with ``prefix``.

    It is a member's or a person's.
    """
    columns = {name: getattr(row, f"{prefix}_{name}") for name in TIE_COLUMNS}
    member_id = columns.pop("member_id")
    user_id = columns.pop("user_id")
    holder = ("user", user_id) if member_id is None else ("member", member_id)
    return Tie(holder, holder_name, **columns)


@lru_cache(maxsize=2)  # composing it takes ten times as long as the answer
def _select_ties_and_subjects(day: date) -> Select[*tuple[Any, ...]]:
    """Select what is needed to find the reader's conflicts of interest in all unopened votes. A tie is an interest.

    Select every tie of the electors that the person acts for, beside every subject of each unopened vote.

    A tie to a partner or a sister company comes with that member's own ties, as ``rival``: they can recuse both.
    A motion that concerns the elector or a sister company gives a row even without a subject or a tie.
    """
    line = _select_own_lines(day)
    ties = _select_ties(day)
    concerned = select_concerned(day)
    is_concerned = and_(concerned.c.motion_id == line.c.motion_id, concerned.c.member_id == line.c.member_id)
    tie = ties.alias("tie")
    rival = ties.alias("rival")
    people_in_seat = (
        select(Appointment.user_id).where(Appointment.seat_id == line.c.seat_id, in_office_on(day)).correlate(line)
    )
    is_own_tie = or_(tie.c.member_id == line.c.member_id, tie.c.user_id.in_(people_in_seat))
    passes_on = or_(tie.c.kind == InterestKind.PARTNER, tie.c.kind == InterestKind.OWNERSHIP)
    is_ally = and_(passes_on, rival.c.member_id == tie.c.with_member_id)
    shares = select(func.coalesce(func.sum(SubjectShare.minor), 0)).where(SubjectShare.subject_id == Subject.id)
    tie_columns = []
    for alias in (tie, rival):
        for name in ("id", *TIE_COLUMNS):
            tie_columns.append(alias.c[name].label(f"{alias.name}_{name}"))
    return (
        select(
            line.c.vote_id,
            Subject.id.label("subject_id"),
            Subject.code.label("subject_code"),
            Subject.title.label("subject_title"),
            (Subject.own_minor + shares.scalar_subquery()).label("worth"),
            Member.name.label("rival_member"),
            concerned.c.name.label("concerned_name"),
            concerned.c.is_sister,
            *tie_columns,
        )
        .outerjoin_from(line, concerned, is_concerned)
        .outerjoin(Subject, Subject.motion_id == line.c.motion_id)
        .outerjoin(tie, and_(Subject.id.is_not(None), is_own_tie))
        .outerjoin(rival, is_ally)
        .outerjoin(Member, Member.id == rival.c.member_id)
        .where(or_(tie.c.id.is_not(None), concerned.c.name.is_not(None)))
        .where(~_is_lifted(line.c.vote_id, line.c.code))
        .order_by("vote_id", "subject_id", "tie_id", "rival_id")
    )


def _select_ties(day: date) -> CTE:
    """Select the ties in the register on ``day``, and the competitors of applicants whose vote has not opened.

    A member competes with an applicant of its own category whether it declares so or not. Both kinds of row have the
    same columns, as they are judged alike for conflicts of interest.
    """
    declared = select(select_ties(day))
    unopened_vote = select(Vote.id).where(Vote.motion_id == Subject.motion_id, Vote.opens_at.is_(None))
    # Finding competitors takes the whole roll, and on most days no admission waits for its vote.
    admission_waits = unopened_vote.where(Subject.kind == SUBJECT).correlate(None).exists()
    competitor = competitors(day, admission_waits).subquery()
    values: dict[str, Any] = {
        # These ties are not stored. A negative id keeps them apart from the declared ones.
        "id": -competitor.c.member_id,
        "member_id": competitor.c.member_id,
        "kind": literal(InterestKind.COMPETITOR, Interest.kind.type),
        "counterparty": literal(Counterparty.OTHER, Interest.counterparty.type),
        "code": literal(""),
        "name": Subject.title,
    }
    columns = [values.get(name, cast(null(), Integer)).label(name) for name in ("id", *TIE_COLUMNS)]
    competing = (
        select(*columns)
        .join(Subject, and_(Subject.kind == SUBJECT, Subject.code == competitor.c.number))
        .where(unopened_vote.exists())
    )
    return union_all(declared, competing).cte()


def _select_own_lines(day: date) -> Subquery:
    """Select the person's members and seats beside each unopened vote, with the code that its roll would give them.

    A member is listed itself in the assembly, and in any body where it fills no seat with a vote.

    These are the lines that the reader would have on rolls that are not drawn up yet, to look for conflicts of
    interest.
    """
    sits = sitting(day).cte()
    is_assembly = Body.kind == BodyKind.ASSEMBLY
    is_voting_seat = and_(~is_assembly, Seat.body_id == Vote.body_id, Seat.votes.is_(True))
    fills_a_seat = exists().where(is_voting_seat, sits.c.seat_id == Seat.id, sits.c.member_id == Member.id)
    # The three columns are member, seat and code. The code of a seat is "S" and its key.
    members = (
        _select_unopened(Member.id, cast(null(), Integer), Member.code)
        .join(Member, Member.id.in_(MEMBERS))
        .where(~fills_a_seat)
    )
    seats = (
        _select_unopened(sits.c.member_id, Seat.id, literal("S") + cast(Seat.id, String))
        .join(Seat, is_voting_seat)
        .join(sits, sits.c.seat_id == Seat.id)
        .where(or_(Seat.id.in_(OWN_SEATS), sits.c.member_id.in_(MEMBERS)))
    )
    return union_all(members, seats).subquery("line")


def _select_unopened(member_id: Any, seat_id: Any, code: Any) -> Select[*tuple[Any, ...]]:
    """Select every vote that has not opened, with these three columns for one line that its roll would have.

    The caller joins the member or seat that the columns come from.
    """
    return (
        select(
            Vote.id.label("vote_id"),
            Vote.motion_id,
            Vote.follows_id,
            member_id.label("member_id"),
            seat_id.label("seat_id"),
            code.label("code"),
        )
        .select_from(Vote)
        .join(Body, Body.id == Vote.body_id)
        .where(Vote.opens_at.is_(None))
    )
