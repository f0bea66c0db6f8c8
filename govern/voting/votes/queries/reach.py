"""Whom the notice of an online vote and its call have reached, and when."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from functools import partial
from typing import NamedTuple

from flask_babel import ngettext
from sqlalchemy import ColumnElement, or_

from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.services.cluster.queries import get_cluster
from govern.services.notifications.queries import failed_to_reach, list_tellings
from govern.services.notifications.rules.notices import Reach, Telling, judge_reach
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.bylaws.rules.days import check_notice
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries.electors import TOOK_PART
from govern.voting.votes.queries.roll import holidays_between
from govern.voting.votes.rules.lifecycle import VoteState, state_of
from govern.voting.votes.rules.reminders import is_late_call

CALL_TOPIC = "vote-call:"
TIME_TO_CALL = timedelta(minutes=5)
"""The invitations to vote are written in the background, so none exists in the first moments of a vote."""


class VoteReach(NamedTuple):
    notice: Reach
    call: Reach

    @property
    def counts(self) -> dict[str, dict[str, int]]:
        """How many were missed, as a certificate states it. It is empty if nobody was, or if there is no record."""
        return {name: reach.counts for name, reach in self._asdict().items() if reach.missed}

    @property
    def sentences(self) -> list[str]:
        notice = describe_notice_counts(self.notice.counts, is_final=self.notice.is_final)
        return notice + _describe_call_counts(self.call.counts, is_final=self.call.is_final)


def notice_topic(vote_id: int) -> str:
    return f"vote-notice:{vote_id}"


def call_topic(vote_id: int) -> str:
    return f"{CALL_TOPIC}{vote_id}"


def recusal_topic(vote_id: int) -> str:
    return f"vote-recusal:{vote_id}"


def reach_of_vote(vote: Vote) -> VoteReach:
    """Return who was told in time, late or not at all. A vote in a meeting relies on the meeting's notice."""
    if vote.room is not None or vote.recorded or not (vote.announced_at or vote.opens_at):
        return VoteReach(Reach(), Reach())
    tellings = list_tellings([notice_topic(vote.id), call_topic(vote.id)])
    notice = _judge_notice(vote, tellings[notice_topic(vote.id)])
    if vote.opens_at is None or vote.closes_at is None:
        return VoteReach(notice, Reach())
    now = clock.now()
    is_late = partial(is_late_call, vote.opens_at, vote.closes_at)
    is_over = state_of(vote, now) is not VoteState.OPEN
    calls = tellings[call_topic(vote.id)]
    has_just_opened = not is_over and now - vote.opens_at < TIME_TO_CALL
    if has_just_opened and not any(call.mails for call in calls):
        return VoteReach(notice, Reach())
    return VoteReach(notice, judge_reach(calls, is_late, now=now, is_final=is_over))


def _judge_notice(vote: Vote, tellings: Sequence[Telling]) -> Reach:
    """Judge by the days that the rule asks for before the opening, which for a prepared vote would be today."""
    if not tellings or vote.announced_at is None:
        return Reach()
    terms = terms_of(vote) if vote.opens_at else terms_of(get_profile(vote.profile_id))
    if not terms.notice_days and not terms.consultation_days:
        return Reach()
    zone = get_cluster().zone
    announced_on = clock.local_day(vote.announced_at, zone)
    opening_day = vote.record_date or clock.today(zone)
    holidays = holidays_between(announced_on, opening_day) if terms.day_kind == "working" else ()

    def is_late(told_at: datetime) -> bool:
        told_on = clock.local_day(told_at, zone)
        if told_on <= announced_on:
            return False
        try:
            check_notice(terms, told_on, opening_day, holidays)
        except RuleBrokenError:
            return True
        return False

    return judge_reach(tellings, is_late, now=clock.now(), is_final=vote.opens_at is not None)


def had_a_chance() -> ColumnElement[bool]:
    """Condition on a member's line of a roll: it voted, or its call did not fail. Only then can it miss the vote."""
    return or_(TOOK_PART, ~failed_to_reach(CALL_TOPIC, Elector.vote_id, Elector.member_id))


def list_uncalled(vote: Vote) -> set[str]:
    """Return the parties for which the mail server has not taken any call to this vote yet."""
    call = reach_of_vote(vote).call
    return {telling.party for telling in call.untold + call.on_its_way}


def describe_notice_counts(counts: Mapping[str, int], *, is_final: bool) -> list[str]:
    """Say how many the notice of a vote or a meeting has missed."""
    sentences: list[str] = []
    if late := counts.get("late"):
        sentences.append(
            ngettext(
                "The notice was emailed late to %(num)s recipient.",
                "The notice was emailed late to %(num)s recipients.",
                late,
            )
        )
    untold = counts.get("untold")
    if untold and is_final:
        sentences.append(
            ngettext(
                "The notice was never emailed to %(num)s recipient.",
                "The notice was never emailed to %(num)s recipients.",
                untold,
            )
        )
    elif untold:
        sentences.append(
            ngettext(
                "The notice has not been emailed to %(num)s recipient yet.",
                "The notice has not been emailed to %(num)s recipients yet.",
                untold,
            )
        )
    return sentences


def describe_certified_counts(counts: Mapping[str, Mapping[str, int]]) -> list[str]:
    """Put the ``VoteReach.counts`` of a certificate into words."""
    notice = describe_notice_counts(counts.get("notice", {}), is_final=True)
    return notice + _describe_call_counts(counts.get("call", {}), is_final=True)


def _describe_call_counts(counts: Mapping[str, int], *, is_final: bool) -> list[str]:
    sentences: list[str] = []
    if late := counts.get("late"):
        sentences.append(
            ngettext(
                "The invitation to vote was emailed late to %(num)s voter.",
                "The invitation to vote was emailed late to %(num)s voters.",
                late,
            )
        )
    untold = counts.get("untold")
    if untold and is_final:
        sentences.append(
            ngettext(
                "The invitation to vote was never emailed to %(num)s voter.",
                "The invitation to vote was never emailed to %(num)s voters.",
                untold,
            )
        )
    elif untold:
        sentences.append(
            ngettext(
                "The invitation to vote has not been emailed to %(num)s voter yet.",
                "The invitation to vote has not been emailed to %(num)s voters yet.",
                untold,
            )
        )
    return sentences
