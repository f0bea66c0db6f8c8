"""Tell people of open votes: at the opening, and while they have not voted. Mails say nothing of any ballot."""

from collections.abc import Sequence
from datetime import date, datetime
from functools import partial
from textwrap import shorten

from flask_babel import gettext as _
from sqlalchemy import Row

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.accounts.rules import is_deputy
from govern.services.cluster.models import Cluster
from govern.services.cluster.queries import find_cluster, get_cluster, translated_for
from govern.services.jobs.actions import do_each
from govern.services.notifications.actions.queue import closing_text, queue_mail, wants_summary, zone_text
from govern.services.notifications.actions.queue import link as link_to
from govern.services.notifications.rules import MailKind
from govern.texts import plain
from govern.voting.votes.models import Elector, Motion, Vote, VoteReminder
from govern.voting.votes.queries.lists import list_open_votes, list_reminded, list_silent
from govern.voting.votes.queries.motions import readable
from govern.voting.votes.queries.votes import get_motion, lock_vote
from govern.voting.votes.rules.lifecycle import ReminderStage, due_stage, may_be_switched_off, tells_alternates

FIRST_WORDS = 300
"""So many characters of a text stand in a mail."""


def remind_due() -> int:
    """Queue what is due for every open vote, each in a transaction of its own; returns how many. For the worker."""
    cluster, now = find_cluster(), clock.now()
    if cluster is None:  # before the cluster is founded nobody votes
        return 0
    votes = list_open_votes()
    done = list_reminded([vote.id for vote in votes])
    due: dict[int, ReminderStage] = {}
    for vote in votes:
        stage = _due(vote, now, cluster.zone)
        if stage is not None and (vote.id, stage, _about(vote, stage)) not in done:
            due[vote.id] = stage
    return do_each("vote to remind of", due, partial(_remind, due)) if due else 0


def _due(vote: Vote, now: datetime, zone: str) -> ReminderStage | None:
    if vote.opens_at is None or vote.closes_at is None:
        return None
    return due_stage(vote.opens_at, vote.closes_at, now, zone)


def _about(vote: Vote, stage: ReminderStage) -> datetime:
    about = vote.opens_at if stage is ReminderStage.OPENED else vote.closes_at
    if about is None:
        raise AssertionError("an open vote has its dates")
    return about


def _remind(due: dict[int, ReminderStage], vote_id: int) -> None:
    remind(lock_vote(vote_id), due[vote_id])


def remind(vote: Vote, stage: ReminderStage) -> int:
    """Queue the mails of one stage and note that it was dealt with; returns how many people are told."""
    cluster, about = get_cluster(), _about(vote, stage)
    db.session.add(VoteReminder(vote_id=vote.id, stage=stage, about=about, sent_at=clock.now()))
    db.session.flush()
    electors = list_silent(vote.id)
    posts = list_voting_posts(*_keys(electors), clock.today(cluster.zone))
    told = 0
    for elector in electors:
        for post, user in _recipients(elector, posts, stage):
            if stage is ReminderStage.THREE_DAYS and wants_summary(user.id):
                continue
            _mail(cluster, vote, elector, post, user, stage)
            told += 1
    return told


def _keys(electors: Sequence[Elector]) -> tuple[list[int], list[int]]:
    """The members and the seats among them."""
    members = [each.member_id for each in electors if each.member_id and not each.seat_id]
    return members, [each.seat_id for each in electors if each.seat_id]


def _recipients(
    elector: Elector, posts: Sequence[Row[Appointment, User]], stage: ReminderStage
) -> list[Row[Appointment, User]]:
    """Whoever may vote for it: until the last day the delegate and who stands in for it, or else the first deputy."""
    if elector.seat_id:
        return [row for row in posts if row[0].seat_id == elector.seat_id]
    mine = [row for row in posts if row[0].member_id == elector.member_id]
    if tells_alternates(stage):
        return mine
    return [row for row in mine if row[0].role is Role.DELEGATE or is_deputy(row[0])] or mine[:1]


def _mail(cluster: Cluster, vote: Vote, elector: Elector, post: Appointment, user: User, stage: ReminderStage) -> None:  # noqa: PLR0913, PLR0917 - what a mail is about
    about = _about(vote, stage)
    motion = get_motion(vote.motion_id)
    title = motion.title
    if vote.closes_at is None:
        raise AssertionError("an open vote closes")
    path = f"/votes/{vote.id}"
    link = make_ballot_link(user, post, next_url=path, expires_at=vote.closes_at)
    with translated_for(user):
        until = closing_text(vote.closes_at, cluster.zone)
        subject, lead = _said(stage, title, until)
        away = _("Should somebody else vote? You can name a deputy on the page of the vote.")
        small = _(
            "The link is personal and works once. Do not forward it. Later, sign in here: %(page)s",
            page=link_to(path, capacity_of(post)),
        )
        queue_mail(
            key=f"vote-{vote.id}-{stage.value}-{about:%Y%m%d%H%M%S}-{elector.id}-{user.id}",
            to=user.email,
            subject=subject,
            text=lead
            + "\n\n"
            + _(
                "You vote for %(elector)s. The vote closes %(until)s (%(zone)s).",
                elector=elector.label,
                until=until,
                zone=zone_text(cluster.zone),
            ),
            button=(_("Open your ballot"), link),
            more="\n\n".join(filter(None, [_beginning(motion), away if post.role is Role.DELEGATE else ""])),
            small=small,
            user_id=user.id,
            secret=True,
            kind=MailKind.VOTES if may_be_switched_off(stage) else None,
        )


def _beginning(motion: Motion) -> str:
    """Who proposes it, and its first words."""
    first = shorten(plain(readable(motion.text)[: 4 * FIRST_WORDS]), FIRST_WORDS, placeholder=" …")
    mover = f"{_('Proposed by')}: {motion.mover}" if motion.mover else ""
    return "\n".join(filter(None, [mover, first]))


def ballots_waiting(user: User, post: Appointment) -> str:
    """For a mail to somebody who begins to vote: the open votes without a ballot, each with a link to it; "" for none.

    Called in the reader's language.
    """
    cluster, lines = get_cluster(), []
    for vote in list_open_votes():
        for elector in list_silent(vote.id):
            if vote.closes_at and _is_called(post, elector, clock.today(cluster.zone)):
                until, path = closing_text(vote.closes_at, cluster.zone), f"/votes/{vote.id}"
                link = make_ballot_link(user, post, next_url=path, expires_at=vote.closes_at)
                title = get_motion(vote.motion_id).title
                closes = _("closes %(until)s (%(zone)s)", until=until, zone=zone_text(cluster.zone))
                lines.append(f"{title}\n{closes}\n{link}\n")
    if not lines:
        return ""
    lead = _("These votes are open. Each link is personal and works once. Do not forward it.")
    return "\n".join([f"{lead}\n", *lines])


def _is_called(post: Appointment, elector: Elector, day: date) -> bool:
    """Whether the notice that a vote has opened would go to this post."""
    if elector.seat_id != post.seat_id or (post.member_id or elector.member_id) != elector.member_id:
        return False
    posts = list_voting_posts(*_keys([elector]), day)
    return any(own.id == post.id for own, _user in _recipients(elector, posts, ReminderStage.OPENED))


def _said(stage: ReminderStage, title: str, until: str) -> tuple[str, str]:
    if stage is ReminderStage.OPENED:
        return _("Vote open: %(title)s", title=title), _("A vote has opened: %(title)s", title=title)
    if stage is ReminderStage.THREE_DAYS:
        subject = _("Please vote until %(until)s: %(title)s", until=until, title=title)
        return subject, _("You have not voted yet: %(title)s", title=title)
    subject = _("Last day to vote, until %(until)s: %(title)s", until=until, title=title)
    return subject, _("The vote closes soon and you have not voted yet: %(title)s", title=title)
