"""The roll as it would be frozen on a day, and whether the by-laws allow opening with it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from json import loads
from typing import Any

from sqlalchemy import select

from govern.counting.rule import Rule, parse_rule
from govern.extensions import db
from govern.finance.dues.queries.tariffs import category_cap
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.bodies.queries import get_body_by_id
from govern.people.members.models import Member
from govern.people.members.queries.register import on_the_roll
from govern.services.cluster.queries import find_stage, get_cluster, list_holidays, today_here
from govern.services.cluster.rules import check_binding
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import draw_up_roll, find_profile_in_force, get_profile, terms_of
from govern.voting.bylaws.rules import schedule
from govern.voting.bylaws.rules.roll import BY_WEIGHT, RollLine, check_mandates, check_roll, recuse
from govern.voting.bylaws.rules.terms import Terms, rule_of_call
from govern.voting.votes import signals
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.life import find_earlier_call
from govern.voting.votes.queries.proposals import check_proposal
from govern.voting.votes.queries.records import VoteDetail, get_motion, votes_of
from govern.voting.votes.queries.recusals import list_proposals
from govern.voting.votes.queries.wording import check_wording
from govern.voting.votes.rules.course import VoteKind, VoteState, check_opening, state_of
from govern.voting.votes.rules.recusals import by_code, settled


@dataclass(frozen=True, slots=True)
class Opening:
    """What opening a vote now would freeze. ``day``: the record date, in the cluster's zone; ``call``: 1 = first.

    ``asked``: what a vote asks that is no motion, as its kind planned it (queries.kinds).
    """

    motion: Motion
    profile: RuleProfile
    day: date
    closes_at: datetime
    roll: list[RollLine]
    terms: Terms
    call: int = 1
    asked: Any = None

    @property
    def rule(self) -> Rule:
        """The rule that would be frozen; a further call has its own quorum."""
        return rule_of_call(parse_rule(loads(self.profile.rule)), self.terms, self.call)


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


def plan_opening(vote: Vote, *, closes_at: datetime, recusals: Mapping[str, str]) -> Opening:
    """What opening ``vote`` at this instant would freeze; RuleBrokenError or InputError where that is not allowed.

    ``closes_at``: the first instant that is too late; ``recusals``: elector code to ground, beside those that follow
    from declared interests.
    """
    now, zone = clock.now(), get_cluster().zone
    check_opening(state_of(vote, now), now, closes_at)
    day = clock.local_day(now, zone)
    motion, profile = get_motion(vote.motion_id), profile_for_opening(vote, day)
    terms = terms_of(profile)
    stage = find_stage(day)
    check_binding(stage.stage if stage else None, binding=terms.binding)
    schedule.check_method(terms, asks_motion=vote.kind is VoteKind.MOTION)
    earlier = find_earlier_call(motion, profile.code, before=vote.id)
    roll = roll_of_prepared(vote, profile, day)
    roll = recuse(roll, settled(list_proposals(vote, roll, day), by_code(roll, recusals)))
    kind = signals.vote_kinds.find(vote.kind)
    if kind and parse_rule(loads(profile.rule)).weight_cap is not None:
        raise RuleBrokenError(_("This rule is for motions only. Choose a rule for elections."))
    asked = kind.plan(vote, profile) if kind else None
    if kind and earlier and not kind.repeats(asked, earlier.vote_id):
        earlier = None
    call = schedule.call_number(terms, earlier, now, zone)
    planned = Opening(motion, profile, day, closes_at, roll, terms, call, asked)
    cap = category_cap(day.year) if profile.counting == BY_WEIGHT else None
    check_roll(roll, planned.rule, cap)
    schedule.check_member_cap(roll, terms)
    last = clock.local_day(closes_at - timedelta(microseconds=1), zone)
    _check_days(vote, planned, last, zone)
    second_call = profile.mandate_days > 0 and _is_second_call(motion)
    check_mandates(roll, days=profile.mandate_days, opens=day, last=last, second_call=second_call)
    if call == 1:  # a further one is on words that were put to the vote already
        check_wording(motion)
        check_proposal(motion, profile, day)
    signals.before_opening.send(vote, planned)
    return planned


def roll_of_prepared(vote: Vote, profile: RuleProfile, day: date) -> list[RollLine]:
    """The roll a prepared vote would have on ``day``, before anybody is recused."""
    terms = terms_of(profile)
    roll = draw_up_roll(get_body_by_id(profile.body_id), profile.counting, terms, day)
    return schedule.limit(roll, vote.electorate)


def _check_days(vote: Vote, planned: Opening, last: date, zone: str) -> None:
    """Notice and bounds hold for first calls; the days of a further one stand in the rule itself."""
    if planned.call > 1:
        return
    terms, day = planned.terms, planned.day
    announced = clock.local_day(vote.announced_at, zone) if vote.announced_at else None
    holidays = holidays_between(announced or day, last)
    schedule.check_notice(terms, announced, day, holidays)
    schedule.check_days(terms, day, last, holidays)


def list_without_voter(lines: Sequence[RollLine], day: date) -> list[RollLine]:
    """Those of them for whom nobody can vote on ``day``."""
    members = {line.member_id for line in lines if line.member_id and not line.seat_id}
    seats = {line.seat_id for line in lines if line.seat_id}
    posts = [post for post, _user in list_voting_posts(members, seats, day)]
    held = {(post.member_id, None) for post in posts if post.seat_id is None} | {(None, post.seat_id) for post in posts}
    return [line for line in lines if ((None, line.seat_id) if line.seat_id else (line.member_id, None)) not in held]


def holidays_between(first: date, last: date) -> frozenset[date]:
    """Public holidays of the years of both days."""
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
