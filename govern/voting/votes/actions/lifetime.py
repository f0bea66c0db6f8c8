"""What may happen to a vote beside opening and declaring: notice, extension, withdrawal."""

from datetime import datetime, timedelta

from flask_babel import gettext as _

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster
from govern.voting.bylaws.actions import settle_draft
from govern.voting.bylaws.queries import terms_of
from govern.voting.bylaws.rules import schedule
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Vote, VoteExtension
from govern.voting.votes.queries.lists import is_sealed
from govern.voting.votes.queries.records import get_motion, lock_vote
from govern.voting.votes.queries.roll import holidays_between
from govern.voting.votes.queries.wording import check_wording
from govern.voting.votes.rules.course import VoteKind, VoteState, check_withdrawing, state_of


def announce_vote(actor: Actor, vote: Vote, *, expires_at: datetime | None = None, by_mail: bool = True) -> None:
    """Give notice: the words are open to discussion from now on, and everybody who will vote is told.

    ``expires_at``: the vote ends by itself when it has not opened until then. RuleBrokenError unless it is prepared,
    InputError for a text with faults.
    ``by_mail``: False for a notice that went out on paper.
    """
    vote = lock_vote(vote.id)
    now = clock.now()
    if state_of(vote, now) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has already opened. Notice is given before."))
    if expires_at is not None and expires_at <= now:
        raise InputError(_("This day has passed. Choose a later one."))
    motion = get_motion(vote.motion_id)
    check_wording(motion)
    vote.announced_at, vote.expires_at = now, expires_at
    db.session.flush()
    after = {"text_hash": sha256_hex(motion.text.encode()), "expires_at": expires_at}
    record(actor, "vote.announced", "vote", vote.id, after=after)
    signals.announced.send(vote, by_mail)
    if not by_mail:
        return

    def write() -> mails.Letter:
        said = _("A vote is announced. You get an e-mail when it opens.")
        if vote.kind is VoteKind.OPTIONS:
            return mails.Letter(_("Notice of a vote"), said, _("See what can be chosen"))
        return mails.Letter(_("Notice of a vote"), said, _("Read and discuss the text"))

    mails.tell_expected(vote, f"announced-{now:%Y%m%d%H%M%S}", write)


def withdraw_vote(actor: Actor, vote: Vote, *, reason: str = "") -> None:
    """Take back a vote whose result nobody can know yet; RuleBrokenError afterwards. Its ballots are never counted.

    Whoever had notice of it, or stands on its roll, is told why.
    """
    vote = lock_vote(vote.id)
    check_withdrawing(state_of(vote, clock.now()), sealed=is_sealed(vote))
    vote.withdrawn_at = clock.now()
    settle_draft(vote.motion_id, "", adopted_on=None)
    signals.withdrawn.send(vote)
    db.session.flush()
    why = reason.strip()
    record(actor, "vote.withdrawn", "vote", vote.id, after={"reason": why})

    def write() -> mails.Letter:
        said = _("This vote is withdrawn. No ballot is counted.")
        given = _("Reason: %(reason)s", reason=why)
        return mails.Letter(_("Vote withdrawn"), said, inside=given if why else "")

    if vote.opens_at is not None:
        mails.tell_roll(vote, "withdrawn", write)
    elif vote.announced_at is not None:
        mails.tell_expected(vote, "withdrawn", write)


def extend_vote(actor: Actor, vote: Vote, *, closes_at: datetime, reason: str) -> VoteExtension:
    """Close an open vote later, for a reason that everybody is told; RuleBrokenError once it has closed (T14)."""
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
    told = {"closes_at": closes_at, "reason": extension.reason}
    record(actor, "vote.extended", "vote", vote.id, before={"closes_at": extension.closed_at}, after=told)
    _tell_of_extension(vote, extension)
    return extension


def check_extension(vote: Vote, *, closes_at: datetime, reason: str) -> datetime:
    """When the vote closes now; refused where it cannot be extended so. Nothing is written."""
    if state_of(vote, clock.now()) is not VoteState.OPEN or vote.closes_at is None:
        raise RuleBrokenError(_("Only an open vote can be extended."))
    if not reason.strip():
        raise InputError(_("Give the reason. All voters can read it."))
    if closes_at <= vote.closes_at:
        raise InputError(_("Choose a later time than the present closing."))
    _check_bounds(vote, closes_at)
    return vote.closes_at


def _check_bounds(vote: Vote, closes_at: datetime) -> None:
    terms, zone = terms_of(vote), get_cluster().zone
    if vote.record_date is None:
        raise AssertionError("an open vote has a record date")
    last = clock.local_day(closes_at - timedelta(microseconds=1), zone)
    schedule.check_days(terms, vote.record_date, last, holidays_between(vote.record_date, last))


def _tell_of_extension(vote: Vote, extension: VoteExtension) -> None:
    def write() -> mails.Letter:
        said = _("This vote closes later than announced.\n\nReason: %(reason)s", reason=extension.reason)
        stays = _("If you have voted, there is nothing to do: your vote still counts.")
        return mails.Letter(_("Vote extended"), f"{said}\n\n{stays}")

    mails.tell_roll(vote, f"extended-{extension.id}", write)
