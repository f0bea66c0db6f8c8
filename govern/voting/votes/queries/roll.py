"""What opening a vote would freeze, and whether the by-laws allow it."""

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
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.bodies.queries import get_body_by_id
from govern.people.members.models import Member
from govern.people.members.queries.register import on_the_roll
from govern.services.cluster.queries import find_stage, get_cluster, list_holidays, today_here
from govern.services.cluster.rules.stages import Stage, check_binding
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import find_last_wording, get_profile, read_rule, terms_of
from govern.voting.bylaws.queries.roll import draw_up_roll
from govern.voting.bylaws.queries.statutes import statutes_missing_error
from govern.voting.bylaws.rules import roll as roll_rules
from govern.voting.bylaws.rules.calls import call_number
from govern.voting.bylaws.rules.days import check_days, check_notice, days_between
from govern.voting.bylaws.rules.outside import footing_of, rule_outside, terms_outside
from govern.voting.bylaws.rules.roll import BY_WEIGHT, RollLine, check_mandates, check_roll, recuse
from govern.voting.bylaws.rules.terms import Terms, rule_of_call
from govern.voting.votes import signals
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.advice import is_advice
from govern.voting.votes.queries.calls import find_earlier_call
from govern.voting.votes.queries.documents import has_other_documents
from govern.voting.votes.queries.proposals import check_proposal
from govern.voting.votes.queries.recusals import list_proposals
from govern.voting.votes.queries.rule_choice import check_rule, first_vote_lacks_statutes
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import VoteDetail, get_motion, get_vote, terms_for_opening, votes_of
from govern.voting.votes.queries.wording import check_wording
from govern.voting.votes.rules.lifecycle import Room, VoteKind, VoteState, check_opening, last_day, state_of
from govern.voting.votes.rules.recusals import resolve_elector_codes, settle_recusals
from govern.voting.votes.rules.room import UNLESS_ALL_AGREE, WAY_OUT, InMeeting, is_second_call, minutes_to_second_call
from govern.voting.votes.rules.subjects import SubjectDraft


@dataclass(frozen=True, slots=True)
class Opening:
    """What opening a vote now would freeze. ``day``: the record date, in the cluster's zone; ``call``: 1 = first.

    ``asked``: what a vote asks that is no motion, as its kind planned it (queries.votes).
    ``second_call``: its meeting is held on second call, with the quorum that its rule has for that.
    """

    motion: Motion
    subjects: Sequence[SubjectDraft]
    profile: RuleProfile
    day: date
    closes_at: datetime
    roll: list[RollLine]
    terms: Terms
    call: int = 1
    asked: Any = None
    second_call: bool = False
    room: Room | None = None
    notice_waived: bool = False
    stage: Stage | None = None

    @property
    def footing(self) -> str:
        return footing_of(self.terms, in_meeting=self.room is not None)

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
        """The rule that would be frozen: outside a meeting it may be stricter, and a further call has its quorum."""
        rule = read_rule(self.profile.rule)
        if self.room is None:
            rule = rule_outside(rule, self.terms)
        return rule_of_call(rule, self.terms, self.counted_as)


def profile_for_opening(vote: Vote, day: date) -> RuleProfile:
    """Return the version of the vote's rule that applies on ``day``; RuleBrokenError if none does."""
    prepared_under = get_profile(vote.profile_id)
    found = find_last_wording(prepared_under.code, day)
    if found is None:
        raise RuleBrokenError(
            _(
                "The rule %(name)s is in force from %(in_force_from)s.",
                name=prepared_under.name,
                in_force_from=prepared_under.in_force_from,
            )
        )
    return found


def plan_opening(
    vote: Vote, *, closes_at: datetime, recusals: Mapping[str, str], held: InMeeting | None = None
) -> Opening:
    """Work out what opening ``vote`` now would freeze; RuleBrokenError or InputError where the by-laws forbid it.

    Nothing is written. ``closes_at``: the first instant that is too late. ``recusals``: the ground by elector's code or
    name, beside those that follow from declared interests. ``held``: how it is held, if in a meeting.
    """
    now = clock.now()
    zone = get_cluster().zone
    check_opening(state_of(vote, now), now, closes_at)
    day = clock.local_day(now, zone)
    motion = get_motion(vote.motion_id)
    subjects = subjects_of(motion.id)
    # A meeting was asked for the statutes when it was called, and must not be stopped halfway.
    if held is None and first_vote_lacks_statutes():
        raise statutes_missing_error()
    check_rule(vote, day, subjects)
    profile = profile_for_opening(vote, day)
    terms = terms_for_opening(vote, profile)
    if held is None:
        terms = terms_outside(terms, read_rule(profile.rule), asks_motion=vote.kind is VoteKind.MOTION)
    # The stage that the cluster has reached may not allow binding votes yet.
    reached = find_stage(day)
    stage = reached.stage if reached else None
    check_binding(stage, binding=terms.binding)
    roll_rules.check_method(terms, asks_motion=vote.kind is VoteKind.MOTION)
    # If the same words lacked their quorum before, this is a further call, with a quorum of its own.
    earlier = find_earlier_call(motion, profile.code, footing_of(terms, in_meeting=held is not None), before=vote.id)
    if earlier and has_other_documents(motion.id, get_vote(earlier.vote_id).motion_id):
        earlier = None
    roll = _draw_roll_with_recusals(vote, subjects, profile, day, recusals)

    question = None
    # Only a vote that is no motion, such as an election, has a kind.
    if kind := signals.vote_kinds.find(vote.kind):
        if read_rule(profile.rule).weight_cap is not None:
            raise RuleBrokenError(_("This rule is for motions only. Choose a rule for elections."))
        question = kind.plan(vote, profile)
        if earlier and not kind.repeats(question, earlier.vote_id):
            # With other options it is a new question, and so a first call.
            earlier = None
    if held and (held.reconvened or minutes_to_second_call(terms)):
        # The meeting then says which call it is, not an earlier vote.
        earlier = None
    planned = Opening(
        motion=motion,
        subjects=subjects,
        profile=profile,
        day=day,
        closes_at=closes_at,
        roll=roll,
        terms=terms,
        call=call_number(terms, earlier, now, zone),
        asked=question,
        second_call=held is not None and is_second_call(terms, held.waited, reconvened=held.reconvened),
        room=held.room if held else None,
        stage=stage,
    )
    if held and held.waives_notice and not _has_notice(vote, planned, zone):
        planned = replace(planned, notice_waived=True)
    _check_plan(vote, planned, zone)
    signals.before_opening.send(vote, planned)
    return planned


def _draw_roll_with_recusals(
    vote: Vote, subjects: Sequence[SubjectDraft], profile: RuleProfile, day: date, by_hand: Mapping[str, str]
) -> list[RollLine]:
    """Draw up the roll, and recuse those proposed from declared interests and those entered ``by_hand``."""
    roll = roll_of_prepared(vote, profile, day)
    proposals = list_proposals(vote, roll, day, subjects=subjects)
    entered = resolve_elector_codes(roll, by_hand, _seated_members(roll))
    return recuse(roll, settle_recusals(proposals, entered))


def _check_plan(vote: Vote, planned: Opening, zone: str) -> None:
    """Refuse an opening whose roll, days or words the by-laws do not allow."""
    profile = planned.profile
    # Where votes are weighed by dues, the share of any one category of members may be limited.
    cap = None
    if profile.counting == BY_WEIGHT:
        cap = category_cap(planned.day.year)
    check_roll(planned.roll, planned.rule, cap)
    roll_rules.check_member_cap(planned.roll, planned.terms)
    last = last_day(planned.closes_at, zone)
    _check_days(vote, planned, last, zone)
    # Members that need a resolution of their own organ have had their time if the same text was voted on before.
    asked_before = profile.mandate_days > 0 and _is_second_call(planned.motion)
    check_mandates(planned.roll, days=profile.mandate_days, opens=planned.day, last=last, second_call=asked_before)
    # A further call is on words that were put to the vote already, so they are not checked again.
    if planned.call == 1:
        check_wording(planned.motion)
        check_proposal(vote, planned.motion, planned.subjects, profile, planned.day)


def _seated_members(roll: Sequence[RollLine]) -> dict[int, str]:
    """Return the names, by id, of the members that fill the seats on this roll."""
    member_ids = {line.member_id for line in roll if line.seat_id and line.member_id}
    if not member_ids:
        return {}
    return dict(db.session.execute(select(Member.id, Member.name).where(Member.id.in_(member_ids))).all())


def roll_of_prepared(vote: Vote, profile: RuleProfile, day: date) -> list[RollLine]:
    """The roll a prepared vote would have on ``day``, before anybody is recused."""
    terms = terms_of(profile)
    roll = draw_up_roll(get_body_by_id(profile.body_id), profile.counting, terms, day)
    return roll_rules.limit_to_college(roll, vote.electorate)


def _has_notice(vote: Vote, planned: Opening, zone: str) -> bool:
    """Return whether its words went out as many days ago as the rule asks."""
    if planned.call > 1 or not planned.terms.notice_days:
        return True
    if vote.announced_at is None:
        return False
    announced_on = clock.local_day(vote.announced_at, zone)
    holidays = holidays_between(announced_on, planned.day)
    return days_between(announced_on, planned.day, planned.terms, holidays) >= planned.terms.notice_days


def _check_days(vote: Vote, planned: Opening, last: date, zone: str) -> None:
    """Refuse a first call whose notice is too short, or that is open for too few or too many days."""
    if planned.call > 1:
        # The rule itself sets the days of a further call.
        return
    announced_on = None
    if vote.announced_at:
        announced_on = clock.local_day(vote.announced_at, zone)
    terms = planned.terms
    holidays: frozenset[date] = frozenset()
    if terms.day_kind == "working":
        holidays = holidays_between(announced_on or planned.day, last)
    if planned.notice_waived:
        # Voters can give up their own notice. A consultation is for others too, so it still has to run.
        terms = replace(terms, notice_days=0)
    try:
        check_notice(terms, announced_on, planned.day, holidays)
    except RuleBrokenError as refused:
        if planned.room is None:
            raise
        # People in a meeting cannot wait for the notice to run, so they are told what to do instead.
        ways_out = [WAY_OUT] if terms.consultation_days else [WAY_OUT, UNLESS_ALL_AGREE]
        raise RuleBrokenError(*refused.args, *ways_out) from refused
    check_days(planned.terms, planned.day, last, holidays)


def list_without_voter(lines: Sequence[RollLine], day: date) -> list[RollLine]:
    """Return those lines of a roll for which no person can cast a ballot on ``day``."""
    members = {line.member_id for line in lines if line.member_id and not line.seat_id}
    seats = {line.seat_id for line in lines if line.seat_id}
    appointments = [appointment for appointment, _user in list_voting_appointments(members, seats, day)]
    represented_members = {appointment.member_id for appointment in appointments if appointment.seat_id is None}
    filled_seats = {appointment.seat_id for appointment in appointments}
    without_voter = []
    for line in lines:
        if line.seat_id:
            has_voter = line.seat_id in filled_seats
        else:
            has_voter = line.member_id in represented_members
        if not has_voter:
            without_voter.append(line)
    return without_voter


def holidays_between(first: date, last: date) -> frozenset[date]:
    return list_holidays(first.year, last.year)


def days_proposed(detail: VoteDetail) -> int:
    """Return for how many days the vote should be open: longer where a member's own organ must resolve first."""
    usual_days = detail.profile.opening_days
    days_to_resolve = detail.profile.mandate_days
    if days_to_resolve <= usual_days or _is_second_call(detail.motion):
        return usual_days
    any_must_resolve = select(Member.id).where(on_the_roll(today_here()), Member.needs_mandate.is_(True)).exists()
    if db.session.scalar(select(any_must_resolve)):
        return days_to_resolve
    return usual_days


def _is_second_call(motion: Motion) -> bool:
    """Return whether the same text was put to a binding vote before, on this motion or on the one that it follows."""
    votes = list(votes_of(motion.id))
    if motion.follows_id:
        votes += votes_of(motion.follows_id)
    text_hash = sha256_hex(motion.text.encode())
    now = clock.now()
    binding = [vote for vote in votes if not is_advice(vote)]
    return any(vote.text_hash == text_hash and state_of(vote, now) is not VoteState.WITHDRAWN for vote in binding)
