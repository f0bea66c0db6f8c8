"""The roll that opening a vote would freeze, and who is recused from it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import select

from govern.counting.rule import Rule
from govern.extensions import db
from govern.finance.dues.queries.tariffs import category_cap
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.accounts.queries.terms import list_voting_posts, sitting
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import get_body_by_id, list_seat_lines
from govern.people.bodies.rules import BodyKind
from govern.people.interests.queries import list_ties
from govern.people.interests.rules import Counterparty, InterestKind
from govern.people.members.models import Member
from govern.people.members.queries.applications import competitors
from govern.people.members.queries.register import list_roll, on_the_roll
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.queries import find_stage, get_cluster, list_holidays, today_here
from govern.services.cluster.rules import check_binding
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import draw_up_roll, find_profile_in_force, get_profile, read_rule, terms_of
from govern.voting.bylaws.rules import roll as roll_rules
from govern.voting.bylaws.rules.roll import BY_WEIGHT, ElectorKind, RollLine, check_mandates, check_roll, recuse
from govern.voting.bylaws.rules.terms import Terms, rule_of_call
from govern.voting.votes import signals
from govern.voting.votes.models import Conflict, Elector, Motion, RecusalContest, ToldRecusal, Vote
from govern.voting.votes.queries.access import read_grounds
from govern.voting.votes.queries.motions import check_proposal, check_wording
from govern.voting.votes.queries.votes import (
    VoteDetail,
    find_earlier_call,
    get_motion,
    get_vote_detail,
    subjects_of,
    votes_of,
)
from govern.voting.votes.rules import recusals
from govern.voting.votes.rules.lifecycle import (
    Room,
    SubjectDraft,
    VoteKind,
    VoteState,
    check_opening,
    last_day,
    state_of,
)
from govern.voting.votes.rules.recusals import Holder, ProposedRecusal, Tie, by_code, settled
from govern.voting.votes.rules.room import WAY_OUT, InMeeting, is_second_call, minutes_to_second_call

# --- Recusals proposed from the register of interests, with what became of objections.


@dataclass(frozen=True, slots=True)
class Recusals:
    """A vote with who is proposed to be recused, or - once it has opened - who is."""

    sheet: VoteDetail
    proposals: list[ProposedRecusal]
    contests: dict[str, RecusalContest]

    def of(self, code: str) -> ProposedRecusal | None:
        return next((each for each in self.proposals if each.code == code), None)


def list_contests(vote_id: int) -> dict[str, RecusalContest]:
    """Objections by elector code."""
    statement = select(RecusalContest).where(RecusalContest.vote_id == vote_id).order_by(RecusalContest.code)
    return {row.code: row for row in db.session.scalars(statement)}


def list_proposals(
    vote: Vote, roll: Sequence[RollLine], day: date, contests: dict[str, RecusalContest] | None = None
) -> list[ProposedRecusal]:
    """Who on this roll is proposed to be recused from a prepared vote on ``day``."""
    return _propose(vote, roll, _grounds(vote, day), day, contests)


def list_conflicts(vote: Vote, roll: Sequence[RollLine], day: date) -> dict[int, str]:
    """Members with a conflict of interest and no vote on the roll that a vote opens with: the ground by key."""
    grounds = _grounds(vote, day)
    return recusals.off_the_roll(roll, grounds, _held(roll, day)) if grounds else {}


def has_conflicts(sheet: VoteDetail) -> bool:
    """Whether anybody is tied today to what a prepared vote touches."""
    return bool(_grounds(sheet.vote, today_here()))


def _propose(
    vote: Vote,
    roll: Sequence[RollLine],
    grounds: dict[Holder, str],
    day: date,
    contests: dict[str, RecusalContest] | None = None,
) -> list[ProposedRecusal]:
    if not grounds:
        return []
    contests = list_contests(vote.id) if contests is None else contests
    return [_with(each, contests.get(each.code)) for each in recusals.propose(roll, grounds, _held(roll, day))]


def _grounds(vote: Vote, day: date) -> dict[Holder, str]:
    """Who is tied to what an unopened vote touches, was kept from the vote that it follows, or was told so."""
    found = _handed_on(get_vote_detail(vote.follows_id), day) if vote.follows_id else {}
    if subjects := subjects_of(vote.motion_id):
        undeclared = [tie for ties in (_competing(subjects, day), *signals.tied.send(subjects)) for tie in ties]
        found |= read_grounds(subjects, [*(Tie(*row) for row in list_ties(day)), *undeclared])
    return _told(vote) | found


def _told(vote: Vote) -> dict[Holder, str]:
    """The conflicts that were entered by hand and told. Where another body decides now, a seat's is its member's."""
    statement = select(ToldRecusal, Seat.body_id).outerjoin(Seat, Seat.id == ToldRecusal.seat_id)
    found: dict[Holder, str] = {}
    for row, body_id in db.session.execute(statement.where(ToldRecusal.vote_id == vote.id)):
        if row.seat_id is not None and body_id == vote.body_id:
            found["seat", row.seat_id] = row.ground
        elif row.member_id is not None:
            found["member", row.member_id] = row.ground
    return found


def list_told(vote: Vote) -> list[ProposedRecusal]:
    """Who was told of a conflict that was entered by hand, unless the chair has lifted it; for the form that opens."""
    told = _told(vote) if vote.opens_at is None else {}
    if not told:
        return []
    day = today_here()
    proposals = _propose(vote, _lines(get_vote_detail(vote.id), day), told, day)
    return [each for each in proposals if not each.lifted]


def _handed_on(sheet: VoteDetail, day: date) -> dict[Holder, str]:
    """The conflicts that the next vote on the matter keeps.

    Of a vote that was withdrawn while open not its recusals: withdrawing is how a wrong one is put right.
    """
    vote = sheet.vote
    if sheet.opened:
        stored = db.session.scalars(select(Conflict).where(Conflict.vote_id == vote.id))
        off_roll = {conflict.member_id: conflict.ground for conflict in stored}
        recused = [] if vote.withdrawn_at and not vote.inquorate else _frozen(vote.id, {})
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


def _with(proposal: ProposedRecusal, contest: RecusalContest | None) -> ProposedRecusal:
    return replace(proposal, contested=True, lifted=contest.lifted) if contest else proposal


def get_recusals(vote_id: int) -> Recusals:
    """The vote with its proposals, or NotFoundError."""
    sheet = get_vote_detail(vote_id)
    contests = list_contests(vote_id)
    if sheet.state is VoteState.PREPARED:
        day = today_here()
        lines = _lines(sheet, day)
        return Recusals(sheet, list_proposals(sheet.vote, lines, day, contests), contests)
    return Recusals(sheet, _frozen(vote_id, contests), contests)


def _frozen(vote_id: int, contests: dict[str, RecusalContest]) -> list[ProposedRecusal]:
    statement = select(Elector).where(Elector.vote_id == vote_id, Elector.recused.is_(True)).order_by(Elector.code)
    return [
        _with(ProposedRecusal(e.code, e.label, e.recusal_ground, e.member_id, e.seat_id), contests.get(e.code))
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


# --- The roll as it would be frozen on a day, and whether the by-laws allow opening with it.


@dataclass(frozen=True, slots=True)
class Opening:
    """What opening a vote now would freeze. ``day``: the record date, in the cluster's zone; ``call``: 1 = first.

    ``asked``: what a vote asks that is no motion, as its kind planned it (queries.votes).
    ``second_call``: its meeting is held on second call, with the quorum that its rule has for that.
    """

    motion: Motion
    profile: RuleProfile
    day: date
    closes_at: datetime
    roll: list[RollLine]
    terms: Terms
    call: int = 1
    asked: Any = None
    second_call: bool = False
    room: Room | None = None

    @property
    def sealed(self) -> bool:
        """Whether ballots are sealed to a key; on paper they are secret without one."""
        return self.terms.secrecy == "secret" and self.room is not Room.PAPER

    @property
    def counted_as(self) -> int:
        """The call whose quorum holds."""
        return 2 if self.second_call else self.call

    @property
    def rule(self) -> Rule:
        """The rule that would be frozen; a further call has its own quorum."""
        return rule_of_call(read_rule(self.profile.rule), self.terms, self.counted_as)


def profile_for_opening(vote: Vote, day: date) -> RuleProfile:
    """The version of the vote's rule that is in force on ``day``; RuleBrokenError before the first."""
    prepared_under = get_profile(vote.profile_id)
    found = find_profile_in_force(prepared_under.code, day)
    if found is None:
        raise RuleBrokenError(
            _(
                "The rule %(name)s is in force from %(in_force_from)s on.",
                name=prepared_under.name,
                in_force_from=prepared_under.in_force_from,
            )
        )
    return found


def plan_opening(
    vote: Vote, *, closes_at: datetime, recusals: Mapping[str, str], held: InMeeting | None = None
) -> Opening:
    """What opening ``vote`` at this instant would freeze; RuleBrokenError or InputError where that is not allowed.

    ``closes_at``: the first instant that is too late; ``recusals``: elector code to ground, beside those that follow
    from declared interests; ``held``: how it is held, where people meet.
    """
    now, zone = clock.now(), get_cluster().zone
    check_opening(state_of(vote, now), now, closes_at)
    day = clock.local_day(now, zone)
    motion, profile = get_motion(vote.motion_id), profile_for_opening(vote, day)
    terms = terms_of(profile)
    stage = find_stage(day)
    check_binding(stage.stage if stage else None, binding=terms.binding)
    roll_rules.check_method(terms, asks_motion=vote.kind is VoteKind.MOTION)
    earlier = find_earlier_call(motion, profile.code, before=vote.id)
    roll = roll_of_prepared(vote, profile, day)
    roll = recuse(roll, settled(list_proposals(vote, roll, day), by_code(roll, recusals, _seated_members(roll))))
    kind = signals.vote_kinds.find(vote.kind)
    if kind and read_rule(profile.rule).weight_cap is not None:
        raise RuleBrokenError(_("This rule is for motions only. Choose a rule for elections."))
    asked = kind.plan(vote, profile) if kind else None
    if kind and earlier and not kind.repeats(asked, earlier.vote_id):
        earlier = None
    if held and minutes_to_second_call(terms):  # which call it is, the meeting says
        earlier = None
    call = roll_rules.call_number(terms, earlier, now, zone)
    in_second = bool(held and is_second_call(terms, held.waited))
    planned = Opening(motion, profile, day, closes_at, roll, terms, call, asked, in_second, held.room if held else None)
    cap = category_cap(day.year) if profile.counting == BY_WEIGHT else None
    check_roll(roll, planned.rule, cap)
    roll_rules.check_member_cap(roll, terms)
    last = last_day(closes_at, zone)
    _check_days(vote, planned, last, zone)
    second_call = profile.mandate_days > 0 and _is_second_call(motion)
    check_mandates(roll, days=profile.mandate_days, opens=day, last=last, second_call=second_call)
    if call == 1:  # a further one is on words that were put to the vote already
        check_wording(motion)
        check_proposal(motion, profile, day)
    signals.before_opening.send(vote, planned)
    return planned


def _seated_members(roll: Sequence[RollLine]) -> dict[int, str]:
    keys = {line.member_id for line in roll if line.seat_id and line.member_id}
    return dict(db.session.execute(select(Member.id, Member.name).where(Member.id.in_(keys))).all()) if keys else {}


def roll_of_prepared(vote: Vote, profile: RuleProfile, day: date) -> list[RollLine]:
    """The roll a prepared vote would have on ``day``, before anybody is recused."""
    terms = terms_of(profile)
    roll = draw_up_roll(get_body_by_id(profile.body_id), profile.counting, terms, day)
    return roll_rules.limit(roll, vote.electorate)


def _check_days(vote: Vote, planned: Opening, last: date, zone: str) -> None:
    """Notice and bounds hold for first calls; the days of a further one stand in the rule itself."""
    if planned.call > 1:
        return
    terms, day = planned.terms, planned.day
    announced = clock.local_day(vote.announced_at, zone) if vote.announced_at else None
    holidays = holidays_between(announced or day, last)
    try:
        roll_rules.check_notice(terms, announced, day, holidays)
    except RuleBrokenError as refused:
        if planned.room is None:
            raise
        raise RuleBrokenError(*refused.args, WAY_OUT) from refused
    roll_rules.check_days(terms, day, last, holidays)


def list_without_voter(lines: Sequence[RollLine], day: date) -> list[RollLine]:
    """Those of them for whom nobody can vote on ``day``."""
    members = {line.member_id for line in lines if line.member_id and not line.seat_id}
    seats = {line.seat_id for line in lines if line.seat_id}
    posts = [post for post, _user in list_voting_posts(members, seats, day)]
    held = {(post.member_id, None) for post in posts if post.seat_id is None} | {(None, post.seat_id) for post in posts}
    return [line for line in lines if ((None, line.seat_id) if line.seat_id else (line.member_id, None)) not in held]


def holidays_between(first: date, last: date) -> frozenset[date]:
    return list_holidays(first.year, last.year)


def days_proposed(sheet: VoteDetail) -> int:
    """How long a vote is open as its rule proposes; longer where a member needs a resolution of its own organ first."""
    usual, resolving = sheet.profile.opening_days, sheet.profile.mandate_days
    if resolving <= usual or _is_second_call(sheet.motion):
        return usual
    bound = select(Member.id).where(on_the_roll(today_here()), Member.needs_mandate.is_(True)).exists()
    return resolving if db.session.scalar(select(bound)) else usual


def _is_second_call(motion: Motion) -> bool:
    """Whether a vote on the same text, this motion's or the one it follows, has been held before."""
    earlier = [*votes_of(motion.id), *(votes_of(motion.follows_id) if motion.follows_id else ())]
    same = sha256_hex(motion.text.encode())
    return any(vote.text_hash == same and state_of(vote, clock.now()) is not VoteState.WITHDRAWN for vote in earlier)
