"""Prepare a vote, change it while it has not opened, and give notice of it."""

from datetime import datetime

from govern.database.deferred import before_commit
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.actions.notices import begin_notice
from govern.services.notifications.rules.shape import Part
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.actions.held_again import describe_correction, find_replaced
from govern.voting.votes.actions.notice import describe_revision, hash_question, update_notice
from govern.voting.votes.actions.recusals import mail_proposed_recusals, skip_mistaken_votes
from govern.voting.votes.actions.suspended import tell_suspended_of_notice
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.documents import list_documents, name_documents
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.reach import notice_topic
from govern.voting.votes.queries.rule_choice import check_rule
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, get_vote, lock_motion, lock_vote, votes_of
from govern.voting.votes.queries.wording import check_subjects_allowed, check_wording, tell_changes
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState, state_of
from govern.voting.votes.rules.subjects import check_confidential


def prepare_vote(
    actor: Actor, motion: Motion, profile: RuleProfile, *, at_once: bool = False, follows: Vote | None = None
) -> Vote:
    """Put ``motion`` to the body of ``profile``; RuleBrokenError while another vote on it is prepared or open.

    ``at_once``: it opens in the same moment, so nobody is told beforehand that it will be recused.
    ``follows``: a vote on the same matter. The new one keeps its conflicts of interest, and is confidential if it is.
    """
    pending = {VoteState.PREPARED, VoteState.OPEN}
    lock_motion(motion.id)
    now = clock.now()
    if any(state_of(vote, now) in pending for vote in votes_of(motion.id)):
        raise RuleBrokenError(_("There is already a vote on this motion."))
    # Other packages can object to what the motion touches.
    check_subjects_allowed(motion, subjects_of(motion.id))
    vote = Vote(
        motion_id=motion.id, profile_id=profile.id, body_id=profile.body_id, counting=profile.counting, created_at=now
    )
    db.session.add(vote)
    db.session.flush()
    after = {"motion": motion.id, "rule": profile.code, "version": profile.version}
    record(actor, "vote.prepared", "vote", vote.id, after=after)
    if follows is not None and follows.recorded and not follows.minuted:
        # Govern knows no conflicts of interest of a vote on paper, and no discussion.
        set_confidential(actor, vote, confidential=follows.confidential)
    elif follows is not None:
        vote.follows_id = follows.id
        skip_mistaken_votes(vote, motion)
        set_confidential(actor, vote, confidential=follows.confidential)
        signals.followed.send(actor, vote, follows)
    if not at_once:
        mail_proposed_recusals(vote)
    return vote


def set_confidential(actor: Actor, vote: Vote, *, confidential: bool) -> None:
    """Make a vote confidential, so that only its body reads its words and result, or lift that."""
    if confidential:
        # A motion that binds members, or that a department reviews, cannot be kept from them.
        check_confidential(subjects_of(vote.motion_id))
    if vote.confidential != confidential:
        vote.confidential = confidential
        record(actor, "vote.readers_changed", "vote", vote.id, after={"closed": confidential})
        if confidential:
            signals.closed_to_others.send(vote)
    db.session.flush()


def set_secret(actor: Actor, vote: Vote, *, secret: bool) -> None:
    """Order a secret ballot under a rule with named ones, or take that back. Majority, quorum and notice stay."""
    vote = lock_vote(vote.id)
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened. Its rule can no longer be changed."))
    if vote.made_secret != secret:
        vote.made_secret = secret
        db.session.flush()
        record(actor, "vote.secrecy_changed", "vote", vote.id, after={"secret": secret})


def follow(vote: Vote, earlier_id: int) -> None:
    """Let an unopened vote take over the conflicts of interest of an earlier one on the same matter."""
    if _leads_back_to(vote, get_vote(earlier_id)):
        # Two votes that follow each other would inherit their conflicts without end.
        return
    if vote.opens_at is None and vote.follows_id is None:
        vote.follows_id = earlier_id
        db.session.flush()
        mail_proposed_recusals(vote)


def _leads_back_to(vote: Vote, earlier: Vote) -> bool:
    """Return whether ``earlier`` is ``vote``, or follows it directly or through others."""
    while earlier is not vote:
        if not earlier.follows_id:
            return False
        earlier = get_vote(earlier.follows_id)
    return True


def change_profile(actor: Actor, vote: Vote, profile: RuleProfile) -> None:
    """Put a prepared vote under another rule, and so perhaps to another body, which had no notice of it."""
    vote = lock_vote(vote.id)
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened. Its rule can no longer be changed."))
    if vote.profile_id == profile.id:
        return
    if vote.amends_id is not None and profile.body_id != vote.body_id:
        raise RuleBrokenError(_("An amendment must be decided by the same body as the motion it amends."))
    question = hash_question(vote)
    before = {"rule": vote.profile_id}
    vote.profile_id = profile.id
    vote.body_id = profile.body_id
    vote.counting = profile.counting
    update_notice(vote, question)
    db.session.flush()
    record(actor, "vote.rule_changed", "vote", vote.id, before=before, after={"rule": profile.id})
    mail_proposed_recusals(vote)


def announce_vote(
    actor: Actor, vote: Vote, *, expires_at: datetime | None = None, by_mail: bool = True, with_agenda: bool = False
) -> None:
    """Give notice: the words are open to discussion from now on, and everybody who will vote is told.

    ``expires_at``: the vote ends by itself when it has not opened until then. RuleBrokenError unless it is prepared,
    InputError for a text with faults.
    ``by_mail``: False for a notice that went out on paper. ``with_agenda``: the notice of a meeting tells the voters.
    """
    vote = lock_vote(vote.id)
    now = clock.now()
    if state_of(vote, now) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has already opened, so it is too late to give notice."))
    if expires_at is not None and expires_at <= now:
        raise InputError(_("This date has passed. Choose a later one."))
    motion = get_motion(vote.motion_id)
    check_wording(motion)
    check_rule(vote, today_here())
    vote.announced_at = now
    vote.expires_at = expires_at
    db.session.flush()
    after = {"text_hash": sha256_hex(motion.text.encode()), "expires_at": expires_at}
    record(actor, "vote.announced", "vote", vote.id, after=after)
    signals.announced.send(vote, by_mail)
    if with_agenda or not by_mail:
        # Whom a lapsed notice had reached says nothing of this one.
        begin_notice(notice_topic(vote.id), {})
        return

    write = _word_notice(vote)
    mails.send_notice(vote, write)
    tell_suspended_of_notice(vote, write)


def follow_voters(*_changed: object) -> None:
    """Send the notices of announced votes to new voters and corrected addresses, as this transaction ends."""
    before_commit(_send_owed_notices)


def _send_owed_notices() -> None:
    announced = db.select(Vote).where(in_state(VoteState.PREPARED), Vote.announced_at.is_not(None))
    for vote in db.session.scalars(announced).all():
        mails.send_owed_notices(vote, _word_notice(vote))


def _word_notice(vote: Vote) -> mails.Writer:
    motion = get_motion(vote.motion_id)
    documents = list_documents(motion.id)
    replaced = find_replaced(vote)

    def write() -> mails.Letter:
        message = _("A vote has been announced. You will get an email when it opens.")
        if vote.kind is VoteKind.OPTIONS:
            button_text = _("See the options")
        else:
            button_text = _("Read and discuss the text")
        said: list[Part] = [message]
        inside: list[Part] = [*name_documents(documents)]
        if replaced is not None:
            said.append(_("This vote is being held again. Ballots cast earlier do not count."))
            inside += describe_correction(replaced)
        else:
            inside += describe_revision(vote)
        inside += tell_changes(motion, is_held_again=replaced is not None)
        return mails.Letter(_("Notice of a vote"), said, button_text, inside=inside, perishable=True)

    return write
