"""Recusals proposed from the register of interests, and what became of objections to them."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import Boolean, CompoundSelect, Integer, String, cast, null, select, union_all

from govern.extensions import db
from govern.people.accounts.queries.acting import sitting
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import list_seat_lines
from govern.people.bodies.rules import BodyKind
from govern.people.interests.ownership import ownership_groups
from govern.people.interests.rules import Counterparty, InterestKind
from govern.people.interests.ties import list_ties
from govern.people.members.queries.applications import competitors
from govern.people.members.queries.register import list_roll
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.roll import ElectorKind, RollLine, recuse
from govern.voting.votes import signals
from govern.voting.votes.models import Conflict, Elector, RecusalContest, ToldRecusal, Vote
from govern.voting.votes.queries.access import read_grounds
from govern.voting.votes.queries.concerned import describe_concern, select_concerned
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import VoteDetail, get_any_vote_detail, get_vote, get_vote_detail
from govern.voting.votes.rules import recusals
from govern.voting.votes.rules.lifecycle import VoteState
from govern.voting.votes.rules.recusals import Holder, ProposedRecusal, Tie
from govern.voting.votes.rules.subjects import SubjectDraft


@dataclass(frozen=True, slots=True)
class Recusals:
    """A vote with those who are proposed to be recused or, once it has opened, those who are."""

    detail: VoteDetail
    proposals: list[ProposedRecusal]
    contests: dict[str, RecusalContest]

    def of(self, code: str) -> ProposedRecusal | None:
        return next((each for each in self.proposals if each.code == code), None)


class EnteredGrounds(NamedTuple):
    """The conflicts that were entered by hand: for a vote, for its agenda item, and as the member concerned."""

    for_vote: dict[Holder, str]
    for_item: dict[Holder, str]
    for_motion: dict[Holder, str]


def list_contests(vote_id: int) -> dict[str, RecusalContest]:
    """Objections by elector code."""
    statement = select(RecusalContest).where(RecusalContest.vote_id == vote_id).order_by(RecusalContest.code)
    return {row.code: row for row in db.session.scalars(statement)}


def list_proposals(
    vote: Vote,
    roll: Sequence[RollLine],
    day: date,
    contests: dict[str, RecusalContest] | None = None,
    *,
    subjects: Sequence[SubjectDraft] | None = None,
) -> list[ProposedRecusal]:
    """Who on this roll is proposed to be recused from a prepared vote on ``day``. ``subjects``: if read already."""
    return _propose(vote, roll, _find_grounds(vote, day, subjects), day, contests)


def list_conflicts(vote: Vote, roll: Sequence[RollLine], day: date) -> dict[int, str]:
    """Return the ground, by member id, of those with a conflict of interest who have no vote on this roll.

    They cannot be recused, but the papers are kept from them all the same.
    """
    grounds = _find_grounds(vote, day)
    if not grounds:
        return {}
    return recusals.find_conflicts_off_roll(roll, grounds, _list_holders_by_seat(roll, day))


def inherit_conflicts(
    vote_ids: Sequence[int], roll: list[RollLine], day: date, of_item: Mapping[Holder, str]
) -> tuple[list[RollLine], dict[int, str]]:
    """Recuse whoever has a conflict of interest in these votes or their item. Also return those off the roll."""
    grounds = dict(of_item)
    for vote_id in vote_ids:
        grounds |= _find_inherited_grounds(get_vote(vote_id), day)
    if not grounds:
        return roll, {}
    holders = _list_holders_by_seat(roll, day)
    recused = {proposal.code: proposal.ground for proposal in recusals.propose(roll, grounds, holders)}
    return recuse(roll, recused), recusals.find_conflicts_off_roll(roll, grounds, holders)


def has_conflicts(detail: VoteDetail) -> bool:
    """Whether anybody is tied today to what a prepared vote touches."""
    return bool(_find_grounds(detail.vote, today_here()))


def _propose(
    vote: Vote,
    roll: Sequence[RollLine],
    grounds: dict[Holder, str],
    day: date,
    contests: dict[str, RecusalContest] | None = None,
) -> list[ProposedRecusal]:
    """Propose the electors that ``grounds`` name for recusal, each with the state of its objection."""
    if not grounds:
        return []
    if contests is None:
        contests = list_contests(vote.id)
    proposals = recusals.propose(roll, grounds, _list_holders_by_seat(roll, day))
    return [_with_objection(proposal, contests.get(proposal.code)) for proposal in proposals]


def _find_grounds(vote: Vote, day: date, subjects: Sequence[SubjectDraft] | None = None) -> dict[Holder, str]:
    """Return who has a conflict of interest in an unopened vote, and on which ground.

    Today's interests go before a ground inherited from the vote that this one follows, and that before one entered by
    hand for the vote or for its agenda item. That the motion concerns a member goes before all.
    """
    grounds = {}
    if vote.follows_id:
        grounds = _find_inherited_grounds(get_vote(vote.follows_id), day)
    if subjects is None:
        subjects = subjects_of(vote.motion_id)
    if subjects:
        ties = [Tie(*row) for row in list_ties(day)]
        ties += _list_applicants_competitors(subjects, day)
        for undeclared in signals.undeclared_ties.send(subjects):
            ties += undeclared
        grounds |= read_grounds(subjects, ties)
    entered = _find_entered_grounds(vote, day)
    return entered.for_item | entered.for_vote | grounds | entered.for_motion


def read_item_grounds(conflicts: Iterable[Any]) -> dict[Holder, str]:
    """Return the ground for each person and member that these conflicts of an agenda item name."""
    grounds: dict[Holder, str] = {}
    for conflict in conflicts:
        if conflict.user_id is not None:
            grounds["user", conflict.user_id] = conflict.ground
        if conflict.member_id is not None:
            grounds["member", conflict.member_id] = conflict.ground
    return grounds


def list_holders_behind(detail: VoteDetail, code: str) -> list[Holder]:
    """Return everybody whose conflict of interest would recuse this elector from a prepared vote."""
    day = today_here()
    [line] = [line for line in _list_possible_electors(detail, day) if line.code == code]
    return recusals.holders_of(line, _list_holders_by_seat([line], day))


def _find_entered_grounds(vote: Vote, day: date) -> EnteredGrounds:
    for_motion: dict[Holder, str] = {}
    for_vote: dict[Holder, str] = {}
    of_item = []
    for row in db.session.execute(_select_entered(vote, day)):
        if row.concerned_name is not None:
            for_motion["member", row.member_id] = describe_concern(row.concerned_name, is_sister=row.is_sister)
        elif row.item_id is not None:
            of_item.append(row)
        elif row.seat_id is not None and row.body_id == vote.body_id:
            for_vote["seat", row.seat_id] = row.ground
        elif row.member_id is not None:
            # If another body decides now, a seat's conflict passes to its member.
            for_vote["member", row.member_id] = row.ground
    return EnteredGrounds(for_vote, read_item_grounds(of_item), for_motion)


def _select_entered(vote: Vote, day: date) -> CompoundSelect[Any]:
    """Select all three kinds in one statement, because the pages of a prepared vote ask several times."""
    conflict = signals.item_conflicts.get().c
    no_key = cast(null(), Integer)
    no_text = cast(null(), String)
    no_concern = no_text.label("concerned_name"), cast(null(), Boolean).label("is_sister")
    for_vote = (
        select(ToldRecusal.ground, ToldRecusal.member_id, ToldRecusal.seat_id, Seat.body_id)
        .add_columns(no_key.label("user_id"), no_key.label("item_id"), *no_concern)
        .outerjoin(Seat, Seat.id == ToldRecusal.seat_id)
        .where(ToldRecusal.vote_id == vote.id)
    )
    for_item = (
        select(conflict.ground, conflict.member_id, no_key.label("seat_id"), no_key.label("body_id"))
        .add_columns(conflict.user_id, conflict.item_id, *no_concern)
        .where(conflict.vote_id.in_([vote.id, vote.follows_id]))
    )
    concerned = select_concerned(day).c
    for_motion = (
        select(no_text, concerned.member_id, no_key.label("seat_id"), no_key.label("body_id"))
        .add_columns(no_key.label("user_id"), no_key.label("item_id"), concerned.name, concerned.is_sister)
        .where(concerned.motion_id == vote.motion_id)
    )
    return union_all(for_vote, for_item, for_motion)


def list_entered_recusals(vote: Vote, *, with_item: bool = False) -> list[ProposedRecusal]:
    """Return those recused by hand before the opening, unless the chair has lifted it. The opening form lists them.

    ``with_item``: also those whose conflict of interest was entered for its agenda item.
    """
    if vote.opens_at is not None:
        return []
    day = today_here()
    entered = _find_entered_grounds(vote, day)
    grounds = entered.for_item | entered.for_vote if with_item else entered.for_vote
    if not grounds:
        return []
    roll = _list_possible_electors(get_vote_detail(vote.id), day)
    return [proposal for proposal in _propose(vote, roll, grounds, day) if not proposal.lifted]


def _find_inherited_grounds(vote: Vote, day: date) -> dict[Holder, str]:
    """Return the conflicts of interest that the next vote on the same matter takes over from this one."""
    if vote.opens_at is not None:
        conflicts = db.session.scalars(select(Conflict).where(Conflict.vote_id == vote.id))
        off_roll = {conflict.member_id: conflict.ground for conflict in conflicts}
        if vote.withdrawn_at and not vote.inquorate:
            # Withdrawing an open vote is how a wrong recusal is put right, so its recusals are not inherited.
            recused = []
        else:
            recused = _list_frozen_recusals(vote.id, contests={})
    else:
        # Nothing of the earlier vote is frozen yet, so its conflicts are worked out as they are today.
        roll = _list_possible_electors(get_any_vote_detail(vote.id), day)
        grounds = _find_grounds(vote, day)
        off_roll = recusals.find_conflicts_off_roll(roll, grounds, _list_holders_by_seat(roll, day))
        recused = [proposal for proposal in _propose(vote, roll, grounds, day) if not proposal.lifted]
    inherited = {("member", member_id): ground for member_id, ground in off_roll.items()}
    for proposal in recused:
        inherited[proposal.holder] = proposal.ground
    return inherited


def _list_holders_by_seat(roll: Sequence[RollLine], day: date) -> dict[int, list[Holder]]:
    """Return for each seat on the roll the people who hold it on ``day``, and the members that they act for.

    A conflict of interest of any of them is also the seat's.
    """
    seat_ids = [line.seat_id for line in roll if line.seat_id is not None]
    if not seat_ids:
        return {}
    holders: dict[int, list[Holder]] = {}
    sits = sitting(day).subquery()
    for seat_id, member_id in db.session.execute(select(sits).where(sits.c.seat_id.in_(seat_ids))):
        of_seat = holders.setdefault(seat_id, [])
        if member_id:
            of_seat.append(("member", member_id))
    for appointment, user in list_seat_holders(seat_ids, day):
        # These appointments are to seats, so the 0 only satisfies the type checker.
        holders[appointment.seat_id or 0].append(("user", user.id))
    return holders


def _list_applicants_competitors(subjects: Sequence[SubjectDraft], day: date) -> list[Tie]:
    """Return a tie for each member of an applicant's own category: it competes, whether it declares so or not."""
    applicants = {subject.code: subject.title for subject in subjects if subject.kind == SUBJECT}
    if not applicants:
        return []
    competitor = competitors(day).subquery()
    statement = select(competitor).where(competitor.c.number.in_(applicants)).order_by(competitor.c.code)
    return [
        Tie(
            holder=("member", row.member_id),
            holder_name=row.name,
            kind=InterestKind.COMPETITOR,
            counterparty=Counterparty.OTHER,
            with_member_id=None,
            code="",
            name=applicants[row.number],
        )
        for row in db.session.execute(statement)
    ]


def _with_objection(proposal: ProposedRecusal, contest: RecusalContest | None) -> ProposedRecusal:
    """Return the proposed recusal with the state of the objection to it, if there is one."""
    if contest is None:
        return proposal
    return replace(proposal, contested=True, lifted=contest.lifted)


def get_recusals(vote_id: int) -> Recusals:
    """Return a vote with its recusals and the objections to them, or raise NotFoundError.

    Until it opens they are proposed from today's interests; afterwards they are those on its frozen roll.
    """
    detail = get_vote_detail(vote_id)
    contests = list_contests(vote_id)
    if detail.state is VoteState.PREPARED:
        day = today_here()
        lines = _list_possible_electors(detail, day)
        return Recusals(detail, list_proposals(detail.vote, lines, day, contests), contests)
    return Recusals(detail, _list_frozen_recusals(vote_id, contests), contests)


def _list_frozen_recusals(vote_id: int, contests: dict[str, RecusalContest]) -> list[ProposedRecusal]:
    """Return who was recused when the vote opened, each with what became of its objection (``contests``, by code)."""
    statement = select(Elector).where(Elector.vote_id == vote_id, Elector.recused.is_(True)).order_by(Elector.code)
    frozen = []
    for elector in db.session.scalars(statement):
        recusal = ProposedRecusal(
            code=elector.code,
            label=elector.label,
            ground=elector.recusal_ground,
            member_id=elector.member_id,
            seat_id=elector.seat_id,
        )
        frozen.append(_with_objection(recusal, contests.get(elector.code)))
    return frozen


def _list_possible_electors(detail: VoteDetail, day: date) -> list[RollLine]:
    """Return the members or seats that could be on the roll. Standing and votes are known only at the opening."""
    if detail.body_kind is BodyKind.ASSEMBLY:
        members = list_roll(day)
        return [RollLine(each.code, each.name, ElectorKind.MEMBER, member_id=each.id) for each in members]
    return [
        RollLine(f"S{line.seat.id}", line.label, ElectorKind.SEAT, member_id=line.member_id, seat_id=line.seat.id)
        for line in list_seat_lines(detail.body_id, day)
        if line.facts.votes
    ]


def list_voting_sisters(vote: Vote, roll: Sequence[RollLine]) -> list[tuple[RollLine, RollLine]]:
    """Return each elector that would vote beside the one with the same owner that is recused by hand."""
    recused = [line for line in roll if line.recused]
    groups = ownership_groups() if recused else []
    groups = [group for group in groups if any(line.member_id in group for line in recused)]
    voters = {line.member_id for line in roll if line.entitled and not line.recused}
    groups = [group for group in groups if group & voters]
    if not groups:
        return []
    proposed = {proposal.code for proposal in get_recusals(vote.id).proposals}
    from_register = proposed - {recusal.code for recusal in list_entered_recusals(vote)}
    # One that is proposed and still votes has the chair's ruling on its side.
    voting = [line for line in roll if line.entitled and not line.recused and line.code not in proposed]
    pairs = []
    for group in groups:
        by_hand = [line for line in recused if line.member_id in group and line.code not in from_register]
        if by_hand:
            pairs += [(line, by_hand[0]) for line in voting if line.member_id in group]
    return pairs
