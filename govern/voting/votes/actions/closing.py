"""End a vote otherwise than planned: withdraw it, extend it, or close it early."""

from datetime import datetime, timedelta

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.login import prolong_accepting_links
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.jobs.actions.periodic import do_each
from govern.voting.bylaws.actions.versions import settle_draft
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.days import check_days, days_between
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Vote, VoteExtension
from govern.voting.votes.queries.lists import is_sealed, list_complete
from govern.voting.votes.queries.roll import holidays_between
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules.lifecycle import VoteState, check_withdrawing, last_day, state_of


def withdraw_vote(actor: Actor, vote: Vote, *, reason: str = "") -> None:
    """Take back a vote whose result nobody can know yet; RuleBrokenError afterwards. Its ballots are never counted.

    Whoever had notice of it, or stands on its roll, is told why; those who meet hear it in the room.
    """
    vote = lock_vote(vote.id)
    # A secret vote can still be withdrawn after its closing, as long as its ballots are sealed.
    check_withdrawing(state_of(vote, clock.now()), sealed=is_sealed(vote))
    why = reason.strip()
    end_undecided(actor, vote, why)

    def write() -> mails.Letter:
        message = _("The vote has been withdrawn. Its ballots will not be counted.")
        reason_line = _("Reason: %(reason)s", reason=why)
        return mails.Letter(_("Vote withdrawn"), message, inside=reason_line if why else "")

    # A vote in a meeting (``room``) needs no mail, nor does one that nobody has had notice of.
    if vote.opens_at is not None and vote.room is None:
        mails.tell_roll(vote, "withdrawn", write)
    elif vote.opens_at is None and vote.announced_at is not None:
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
    # Mailed links that accept an invitation and lead to the ballot must last until the new closing.
    prolong_accepting_links(f"/votes/{vote.id}", closes_at)
    after = {"closes_at": closes_at, "reason": extension.reason}
    record(actor, "vote.extended", "vote", vote.id, before={"closes_at": extension.closed_at}, after=after)

    def write() -> mails.Letter:
        message = _("This vote will close later than announced.\n\nReason: %(reason)s", reason=extension.reason)
        stays = _("If you have already voted, you do not need to do anything: your vote still counts.")
        return mails.Letter(_("Vote extended"), f"{message}\n\n{stays}")

    mails.tell_roll(vote, f"extended-{extension.id}", write)


def end_complete_votes() -> int:
    """End each vote in which all have voted, where its rule says so; for the worker. Returns how many."""
    return do_each("vote to end", [vote.id for vote in list_complete() if _was_open_enough(vote)], _end_early)


def _was_open_enough(vote: Vote) -> bool:
    """Return whether the vote has been open for the least number of days that its rule asks for."""
    terms = terms_of(vote)
    if not terms.least_days:
        return True
    # Only days that are over count.
    yesterday = today_here() - timedelta(days=1)
    opened_on = vote.record_date or yesterday
    return days_between(opened_on, yesterday, terms, holidays_between(opened_on, yesterday)) >= terms.least_days


def _end_early(vote_id: int) -> None:
    """Close now a vote in which everybody has voted, as its rule allows."""
    vote = lock_vote(vote_id)
    now = clock.now()
    # It may have closed or been withdrawn since the worker listed it.
    if state_of(vote, now) is not VoteState.OPEN:
        return
    before = {"closes_at": vote.closes_at}
    vote.closes_at = now
    db.session.flush()
    record(SYSTEM, "vote.ended_early", "vote", vote.id, before=before, after={"closes_at": now})


def check_extension(vote: Vote, *, closes_at: datetime, reason: str) -> datetime:
    """Refuse an extension that the rule does not allow, and return the present closing. Nothing is written."""
    if state_of(vote, clock.now()) is not VoteState.OPEN or vote.closes_at is None or vote.record_date is None:
        raise RuleBrokenError(_("Only an open vote can be extended."))
    if not reason.strip():
        raise InputError(_("Give a reason. All voters can read it."))
    if closes_at <= vote.closes_at:
        raise InputError(_("Choose a time after the current closing time."))
    last = last_day(closes_at, get_cluster().zone)
    # The rule limits for how many days a vote may be open, counted from the day on which it opened.
    check_days(terms_of(vote), vote.record_date, last, holidays_between(vote.record_date, last))
    return vote.closes_at
