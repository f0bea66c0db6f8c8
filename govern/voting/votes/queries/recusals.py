"""Recusals proposed from the register of interests, with what became of objections."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.accounts.queries.terms import sitting
from govern.people.bodies.queries import list_seat_lines
from govern.people.bodies.rules import BodyKind
from govern.people.interests.queries import list_ties
from govern.people.interests.rules import Counterparty, InterestKind
from govern.people.members.queries.applications import competitors
from govern.people.members.queries.register import list_roll
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.roll import ElectorKind, RollLine
from govern.voting.votes.models import Conflict, Elector, RecusalContest, Vote
from govern.voting.votes.queries.papers import read_grounds
from govern.voting.votes.queries.records import VoteDetail, get_sheet, subjects_of
from govern.voting.votes.rules import recusals
from govern.voting.votes.rules.course import SubjectDraft, VoteState
from govern.voting.votes.rules.recusals import Holder, Proposal, Tie


@dataclass(frozen=True, slots=True)
class Recusals:
    """A vote with who is proposed to be recused, or - once it has opened - who is."""

    sheet: VoteDetail
    proposals: list[Proposal]
    contests: dict[str, RecusalContest]

    def of(self, code: str) -> Proposal | None:
        """The proposal for an elector, or None."""
        return next((each for each in self.proposals if each.code == code), None)


def list_contests(vote_id: int) -> dict[str, RecusalContest]:
    """Objections by elector code."""
    statement = select(RecusalContest).where(RecusalContest.vote_id == vote_id).order_by(RecusalContest.code)
    return {row.code: row for row in db.session.scalars(statement)}


def list_proposals(
    vote: Vote, roll: Sequence[RollLine], day: date, contests: dict[str, RecusalContest] | None = None
) -> list[Proposal]:
    """Who on this roll is proposed to be recused from a prepared vote on ``day``."""
    return _propose(vote, roll, _grounds(vote, day), day, contests)


def list_conflicts(vote: Vote, roll: Sequence[RollLine], day: date) -> dict[int, str]:
    """Members with a conflict of interest and no vote on the roll that a vote opens with: the ground by key."""
    grounds = _grounds(vote, day)
    return recusals.off_the_roll(roll, grounds, _held(roll, day)) if grounds else {}


def _propose(
    vote: Vote,
    roll: Sequence[RollLine],
    grounds: dict[Holder, str],
    day: date,
    contests: dict[str, RecusalContest] | None = None,
) -> list[Proposal]:
    if not grounds:
        return []
    contests = list_contests(vote.id) if contests is None else contests
    return [_with(each, contests.get(each.code)) for each in recusals.propose(roll, grounds, _held(roll, day))]


def _grounds(vote: Vote, day: date) -> dict[Holder, str]:
    """Who is tied to what an unopened vote touches, or was kept from the vote that it follows."""
    found = _handed_on(get_sheet(vote.follows_id), day) if vote.follows_id else {}
    if subjects := subjects_of(vote.motion_id):
        found |= read_grounds(subjects, [*(Tie(*row) for row in list_ties(day)), *_competing(subjects, day)])
    return found


def _handed_on(sheet: VoteDetail, day: date) -> dict[Holder, str]:
    """The conflicts that the next vote on the matter keeps.

    Of a vote that was withdrawn while open not its recusals: withdrawing is how a wrong one is put right.
    """
    vote = sheet.vote
    if sheet.opened:
        stored = db.session.scalars(select(Conflict).where(Conflict.vote_id == vote.id))
        off_roll = {conflict.member_id: conflict.ground for conflict in stored}
        recused = [] if vote.withdrawn_at else _frozen(vote.id, {})
    else:
        roll, grounds = _lines(sheet, day), _grounds(vote, day)
        off_roll = recusals.off_the_roll(roll, grounds, _held(roll, day))
        recused = [each for each in _propose(vote, roll, grounds, day) if not each.lifted]
    return {("member", key): ground for key, ground in off_roll.items()} | {one.holder: one.ground for one in recused}


def _held(roll: Sequence[RollLine], day: date) -> dict[int, list[Holder]]:
    """Who sits in each seat of the roll on ``day``, and the members they act for."""
    held: dict[int, list[Holder]] = {}
    if seats := [line.seat_id for line in roll if line.seat_id is not None]:
        sits = sitting(day).subquery()
        for seat_id, member_id in db.session.execute(select(sits).where(sits.c.seat_id.in_(seats))):
            held.setdefault(seat_id, []).extend([("member", member_id)] if member_id else [])
        for appointment, user in list_seat_holders(seats, day):
            held[appointment.seat_id or 0].append(("user", user.id))
    return held


def _competing(subjects: Sequence[SubjectDraft], day: date) -> list[Tie]:
    """Members of an applicant's own category compete with it, whether they declare it or not."""
    applicants = {subject.code: subject.title for subject in subjects if subject.kind == SUBJECT}
    if not applicants:
        return []
    found = competitors(day).subquery()
    rows = db.session.execute(select(found).where(found.c.number.in_(applicants)).order_by(found.c.code))
    what = (InterestKind.COMPETITOR, Counterparty.OTHER, None, "")
    return [Tie(("member", row.member_id), row.name, *what, applicants[row.number]) for row in rows]


def _with(proposal: Proposal, contest: RecusalContest | None) -> Proposal:
    return replace(proposal, contested=True, lifted=contest.lifted) if contest else proposal


def get_recusals(vote_id: int) -> Recusals:
    """The vote with its proposals, or NotFoundError."""
    sheet = get_sheet(vote_id)
    contests = list_contests(vote_id)
    if sheet.state is VoteState.PREPARED:
        day = today_here()
        lines = _lines(sheet, day)
        return Recusals(sheet, list_proposals(sheet.vote, lines, day, contests), contests)
    return Recusals(sheet, _frozen(vote_id, contests), contests)


def _frozen(vote_id: int, contests: dict[str, RecusalContest]) -> list[Proposal]:
    statement = select(Elector).where(Elector.vote_id == vote_id, Elector.recused.is_(True)).order_by(Elector.code)
    return [
        _with(Proposal(e.code, e.label, e.recusal_ground, e.member_id, e.seat_id), contests.get(e.code))
        for e in db.session.scalars(statement)
    ]


def _lines(sheet: VoteDetail, day: date) -> list[RollLine]:
    """Members or seats that could stand on the roll; standing and votes are left for the day of opening."""
    if sheet.body_kind is BodyKind.ASSEMBLY:
        members = list_roll(day)
        return [RollLine(each.code, each.name, ElectorKind.MEMBER, member_id=each.id) for each in members]
    return [
        RollLine(f"S{line.seat.id}", line.label, ElectorKind.SEAT, member_id=line.member_id, seat_id=line.seat.id)
        for line in list_seat_lines(sheet.body_id, day)
        if line.seat.votes
    ]
