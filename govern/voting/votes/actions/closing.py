"""End a vote otherwise than planned: withdraw it, extend it, or close it early."""

from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import list_holders
from govern.services.audit.actions import record
from govern.services.cluster.queries import day_here, get_cluster, today_here
from govern.services.jobs.actions.periodic import do_each
from govern.services.jobs.actions.queue import enqueue
from govern.services.notifications.queries import list_tellings
from govern.voting.bylaws.actions.versions import settle_draft
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.days import check_days, days_between
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.actions.reminders import remind, skip_past_reminder
from govern.voting.votes.models import Vote, VoteExtension
from govern.voting.votes.queries.lists import is_sealed, list_complete
from govern.voting.votes.queries.notes import find_withdrawal
from govern.voting.votes.queries.reach import call_topic, notice_topic
from govern.voting.votes.queries.reminders import list_recused_parties
from govern.voting.votes.queries.roll import holidays_between
from govern.voting.votes.queries.votes import get_vote, lock_vote
from govern.voting.votes.rules.lifecycle import VoteState, check_withdrawing, last_day, state_of
from govern.voting.votes.rules.reminders import ReminderStage

TELL_WITHDRAWAL = "votes.tell_withdrawal"
TIME_TO_CORRECT = timedelta(days=1)
TIME_TO_CHANGE = timedelta(days=1)


def withdraw_vote(actor: Actor, vote: Vote, *, reason: str = "", to_correct: bool = False) -> None:
    """Take back a vote whose result nobody can know yet; RuleBrokenError afterwards. Its ballots are never counted.

    Whoever had notice of it, or stands on its roll, is told why; those who meet hear it in the room.
    ``to_correct``: the call to the corrected vote tells them instead, unless that takes more than a day.
    """
    vote = lock_vote(vote.id)
    # A secret vote can still be withdrawn after its closing, as long as its ballots are sealed.
    check_withdrawing(state_of(vote, clock.now()), sealed=is_sealed(vote))
    why = reason.strip()
    end_undecided(actor, vote, why)
    signals.withdrawn_by_hand.send(vote, why)
    if to_correct:
        run_at = clock.now() + TIME_TO_CORRECT
        enqueue(f"{TELL_WITHDRAWAL}:{vote.id}", TELL_WITHDRAWAL, {"vote": vote.id}, run_at=run_at)
    else:
        _tell_withdrawal(vote, why)


def tell_withdrawal_late(arguments: Mapping[str, Any]) -> None:
    """Job: tell of a withdrawal whoever has not been written to about the vote that replaces it."""
    vote = get_vote(arguments["vote"])
    topics = []
    written_to = set()
    for later in db.session.scalars(select(Vote).where(Vote.follows_id == vote.id)):
        topics += [notice_topic(later.id), call_topic(later.id)]
        written_to |= list_recused_parties(later.id)
    written_to |= {telling.party for tellings in list_tellings(topics).values() for telling in tellings}
    _tell_withdrawal(vote, find_withdrawal(vote.id), without=written_to)


def say_withdrawn(vote: Vote) -> str:
    if vote.opens_at is None:
        return _("The vote was withdrawn before it opened.")
    return _("The vote has been withdrawn. Its ballots will not be counted.")


def _tell_withdrawal(vote: Vote, why: str, *, without: Collection[str] = ()) -> None:
    def write() -> mails.Letter:
        reason_line = _("Reason: %(reason)s", reason=why)
        return mails.Letter(_("Vote withdrawn"), say_withdrawn(vote), inside=reason_line if why else "")

    # A vote in a meeting (``room``) needs no mail, nor does one that nobody has had notice of.
    if vote.opens_at is not None and vote.room is None:
        mails.tell_roll(vote, "withdrawn", write, without=without)
    elif vote.opens_at is None and (vote.announced_at or vote.lapsed_notice_at):
        mails.tell_expected(vote, "withdrawn", write)


def end_undecided(actor: Actor, vote: Vote, reason: str) -> None:
    """End a vote without a decision, and drop the by-law that it would have brought into force."""
    vote.withdrawn_at = clock.now()
    # Without a decision number and a day of adoption, this drops the draft.
    settle_draft(vote.motion_id, "", adopted_on=None)
    signals.withdrawn.send(vote)
    db.session.flush()
    record(actor, "vote.withdrawn", "vote", vote.id, after={"reason": reason})


def extend_vote(actor: Actor, vote: Vote, *, closes_at: datetime, reason: str) -> None:
    """Let an open vote close later, and mail the reason to all who may vote; RuleBrokenError once it has closed."""
    vote = lock_vote(vote.id)
    closed_at = check_extension(vote, closes_at=closes_at, reason=reason)
    extension = VoteExtension(
        vote_id=vote.id,
        closed_at=closed_at,
        closes_at=closes_at,
        reason=reason.strip(),
        extended_at=clock.now(),
        extended_by=actor.signature,
    )
    db.session.add(extension)
    vote.closes_at = closes_at
    db.session.flush()
    after = {"closes_at": closes_at, "reason": extension.reason}
    record(actor, "vote.extended", "vote", vote.id, before={"closes_at": extension.closed_at}, after=after)

    def write() -> mails.Letter:
        message = _("This vote will close later than announced.\n\nReason: %(reason)s", reason=extension.reason)
        stays = _("If you have already voted, you do not need to do anything: your vote still counts.")
        return mails.Letter(_("Vote extended"), message, inside=stays, perishable=True)

    # Whoever has yet to vote gets the same news with a link to the ballot.
    with_link = remind(vote, ReminderStage.EXTENDED, reason=extension.reason)
    skip_past_reminder(vote)
    mails.tell_roll(vote, f"extended-{extension.id}", write, without=with_link)


def end_complete_votes() -> int:
    """End each vote in which all have voted, where its rule says so; for the worker. Returns how many."""
    now = clock.now()
    due = [vote.id for vote in list_complete() if not terms_of(vote).ends_early or _earliest_closing(vote) <= now]
    return do_each("vote to end", due, _end_early)


def _earliest_closing(vote: Vote) -> datetime:
    """Return when the vote has been open for the least number of days that its rule asks for."""
    if vote.opens_at is None or vote.closes_at is None or vote.record_date is None:
        raise AssertionError("an open vote has its dates")
    terms = terms_of(vote)
    if not terms.least_days:
        return vote.opens_at
    holidays = holidays_between(vote.record_date, day_here(vote.closes_at))
    last = vote.record_date + timedelta(days=terms.least_days)
    while days_between(vote.record_date, last, terms, holidays) < terms.least_days:
        last += timedelta(days=1)
    return clock.end_of_day(last, get_cluster().zone)


def _end_early(vote_id: int) -> None:
    """Close a vote in which everybody has voted: now or a day later, as its rule says."""
    vote = lock_vote(vote_id)
    now = clock.now()
    # It may have closed or been withdrawn since the worker listed it.
    if state_of(vote, now) is not VoteState.OPEN:
        return
    if not terms_of(vote).ends_early:
        _bring_closing_forward(vote)
        return
    before = {"closes_at": vote.closes_at}
    vote.closes_at = now
    db.session.flush()
    record(SYSTEM, "vote.ended_early", "vote", vote.id, before=before, after={"closes_at": now})


def _bring_closing_forward(vote: Vote) -> None:
    """Store the earlier closing, and tell the voters. It happens once, so that a later extension holds."""
    planned = vote.closes_at
    if planned is None or vote.completed_at is not None:
        return
    now = clock.now()
    # Pages and mails show whole minutes, so the day is rounded up to one.
    day_later = now + TIME_TO_CHANGE
    day_later += timedelta(seconds=-now.second, microseconds=-now.microsecond) % timedelta(minutes=1)
    vote.closes_at = min(planned, max(day_later, _earliest_closing(vote)))
    vote.completed_at = now
    db.session.flush()
    if vote.closes_at == planned:
        return
    record(
        SYSTEM, "vote.shortened", "vote", vote.id, before={"closes_at": planned}, after={"closes_at": vote.closes_at}
    )

    def write() -> mails.Letter:
        said = [_("Everybody has voted, so this vote will close earlier than announced.")]
        if vote.may_change:
            said.append(
                _("You can still change your vote until voting closes. Otherwise you do not need to do anything.")
            )
        return mails.Letter(_("Vote will close early"), said, perishable=True)

    mails.tell_roll(vote, "shortened", write)
    secretaries = [(user, Capacity.STAFF) for user in list_holders({Role.SECRETARIAT}, today_here())]
    mails.tell(vote, secretaries, f"vote-{vote.id}-shortened", write)


def check_extension(vote: Vote, *, closes_at: datetime, reason: str) -> datetime:
    """Refuse an extension that the rule does not allow, and return the present closing. Nothing is written."""
    if state_of(vote, clock.now()) is not VoteState.OPEN or vote.closes_at is None or vote.record_date is None:
        raise RuleBrokenError(_("Only an open vote can be extended."))
    if not reason.strip():
        raise InputError(_("Give a reason. All voters will be able to read it."))
    if closes_at <= vote.closes_at:
        raise InputError(_("Choose a time after the current closing time."))
    last = last_day(closes_at, get_cluster().zone)
    # The rule limits for how many days a vote may be open, counted from the day on which it opened.
    check_days(terms_of(vote), vote.record_date, last, holidays_between(vote.record_date, last))
    return vote.closes_at
