"""The mails that lead to a ballot: a vote has opened, and reminders for who has not voted.

They also go to whoever is invited and has not accepted yet. Nobody knows yet that such an address is right, so those
mails leave out the words of closed matters.
"""

import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from flask_babel import gettext as _
from sqlalchemy import Row

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Role
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import Invitation, list_invited_voters
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.accounts.rules import is_deputy
from govern.services.cluster.queries import find_cluster, get_cluster, today_here, translated_for
from govern.services.jobs.actions import do_each
from govern.services.notifications.actions.queue import closing_text, link, queue_mail, wants_summary
from govern.services.notifications.rules import MailKind
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote
from govern.texts import plain
from govern.voting.votes.actions.mails import closing_of, is_guarded, may_read_words
from govern.voting.votes.models import Elector, Motion, Vote, VoteReminder
from govern.voting.votes.queries.lists import list_open_votes, list_reminded, list_silent
from govern.voting.votes.queries.motions import readable
from govern.voting.votes.queries.votes import get_motion, lock_vote
from govern.voting.votes.rules.lifecycle import ReminderStage, due_stage, may_be_switched_off, tells_alternates

FIRST_WORDS = 300
"""So many characters of a text stand in a mail."""
Post = Row[Appointment, User]


@dataclass(frozen=True, slots=True)
class Call:
    """One stage of the mails about a vote. ``guarded``: its words are closed to somebody."""

    vote: Vote
    motion: Motion
    stage: ReminderStage
    guarded: bool


def remind_due() -> int:
    """Queue what is due for every open vote, each in a transaction of its own; returns how many. For the worker."""
    cluster, now = find_cluster(), clock.now()
    if cluster is None:  # before the cluster is founded nobody votes
        return 0
    votes = list_open_votes()
    done = list_reminded([vote.id for vote in votes])
    due: dict[int, ReminderStage] = {}
    for vote in votes:
        if vote.opens_at is None or vote.closes_at is None:
            continue
        stage = due_stage(vote.opens_at, vote.closes_at, now, cluster.zone)
        if stage is not None and (vote.id, stage, _about(vote, stage)) not in done:
            due[vote.id] = stage
    return do_each("vote to remind of", due, lambda key: remind(lock_vote(key), due[key])) if due else 0


def _about(vote: Vote, stage: ReminderStage) -> datetime:
    about = vote.opens_at if stage is ReminderStage.OPENED else vote.closes_at
    if about is None:
        raise AssertionError("an open vote has its dates")
    return about


def remind(vote: Vote, stage: ReminderStage) -> None:
    """Queue the mails of one stage and note that it was dealt with."""
    db.session.add(VoteReminder(vote_id=vote.id, stage=stage, about=_about(vote, stage), sent_at=clock.now()))
    db.session.flush()
    call = Call(vote, get_motion(vote.motion_id), stage, is_guarded(vote))
    electors = list_silent(vote.id)
    members, seats = _keys(electors)
    acting = _by_elector(list_voting_posts(members, seats, today_here()))
    invited = _by_elector(list_invited_voters(members, seats, today_here()))
    for elector in electors:
        whose = _whose(elector)
        for post, user in _recipients(acting[whose], invited[whose], stage):
            in_summary = stage is ReminderStage.THREE_DAYS and post.awaits is None and wants_summary(user.id)
            if not in_summary:
                with translated_for(user):
                    _mail(call, elector, post, user)


def list_invited_to(vote: Vote) -> Sequence[Invitation]:
    """Who has not accepted yet, and could then cast a ballot that is still missing. Nobody in a room."""
    if vote.room is not None:
        return []
    members, seats = _keys(list_silent(vote.id))
    return list_invited_voters(members, seats, today_here())


def _keys(electors: Sequence[Elector]) -> tuple[list[int], list[int]]:
    """The members and the seats among them."""
    members = [each.member_id for each in electors if each.member_id and not each.seat_id]
    return members, [each.seat_id for each in electors if each.seat_id]


def _whose(one: Elector | Appointment) -> tuple[str, int | None]:
    return ("seat", one.seat_id) if one.seat_id else ("member", one.member_id)


def _by_elector(posts: Sequence[Post]) -> defaultdict[tuple[str, int | None], list[Post]]:
    found = defaultdict(list)
    for row in posts:
        found[_whose(row[0])].append(row)
    return found


def _recipients(acting: Sequence[Post], invited: Sequence[Post], stage: ReminderStage) -> list[Post]:
    """Who is told, of those who may vote for one member or seat and those who are invited to.

    Until the last day that is the delegate and who stands in for it, or else the first deputy. Somebody who is only
    invited never takes the mail away from somebody who can vote already.
    """
    if tells_alternates(stage):
        return [*acting, *invited]
    told = _first_in_line(acting) or list(acting[:1])
    told += _first_in_line(invited)
    return told or list(invited[:1])


def _first_in_line(posts: Sequence[Post]) -> list[Post]:
    return [row for row in posts if row[0].seat_id or row[0].role is Role.DELEGATE or is_deputy(row[0])]


def _mail(call: Call, elector: Elector, post: Appointment, user: User) -> None:
    vote, stage = call.vote, call.stage
    if vote.closes_at is None:
        raise AssertionError("an open vote closes")
    path = f"/votes/{vote.id}"
    subject, lead = _said(stage, _title(vote, call.motion, post), closing_text(vote.closes_at, get_cluster().zone))
    facts = [Fact(_("You vote for"), elector.label, wraps=True), Fact(_("Closes"), closing_of(vote))]
    more: list[Part] = []
    if not call.guarded or (post.awaits is None and may_read_words(user, vote)):
        facts.append(Fact(_("Proposed by"), call.motion.mover, wraps=True))
        more.append(Quote(_beginning(call.motion)))
    text: list[Part] = [lead, Facts(facts)]
    if post.awaits:
        text.append(link_accepts(post))
        go = _("Accept and open your ballot")
    else:
        go = _("Open your ballot")
        if post.role is Role.DELEGATE:
            more.append(_("Should somebody else vote? You can name a deputy on the page of the vote."))
    queue_mail(
        key=f"vote-{vote.id}-{stage.value}-{_about(vote, stage):%Y%m%d%H%M%S}-{elector.id}-{user.id}",
        to=user.email,
        subject=subject,
        text=text,
        button=(go, make_ballot_link(user, post, next_url=path, expires_at=vote.closes_at)),
        more=more,
        small=_(
            "The link is personal and works once. Do not forward it. Later, sign in here: %(page)s",
            page=link(path, capacity_of(post)),
        ),
        user_id=user.id,
        secret=True,
        kind=MailKind.VOTES if may_be_switched_off(stage) else None,
    )


def _title(vote: Vote, motion: Motion, post: Appointment) -> str:
    if vote.confidential and post.awaits:
        return str(_("Vote %(number)s", number=vote.id))
    return motion.title


def _beginning(motion: Motion) -> str:
    """The first words with their lines. They end at a space, so never within a number."""
    words = plain(readable(motion.text)[: 4 * FIRST_WORDS]).strip()
    if len(words) <= FIRST_WORDS:
        return words
    whole_words = re.sub(r"\S*\Z", "", words[:FIRST_WORDS])
    return f"{whole_words.rstrip()} …"


def _said(stage: ReminderStage, title: str, until: str) -> tuple[str, str]:
    if stage is ReminderStage.OPENED:
        return _("Vote open: %(title)s", title=title), _("A vote has opened: %(title)s", title=title)
    if stage is ReminderStage.THREE_DAYS:
        subject = _("Please vote until %(until)s: %(title)s", until=until, title=title)
        return subject, _("You have not voted yet: %(title)s", title=title)
    subject = _("Last day to vote, until %(until)s: %(title)s", until=until, title=title)
    return subject, _("The vote closes soon and you have not voted yet: %(title)s", title=title)


def ballots_waiting(user: User, post: Appointment) -> list[Part]:
    """For a mail to somebody who begins to vote or is invited to: the open votes without a ballot, each with its link.

    Called in the reader's language.
    """
    votes = list_open_votes() if post.role in VOTING_ROLES else []
    if not votes or not _is_called(post):
        return []
    own = Elector.seat_id == post.seat_id
    if post.seat_id is None:
        own &= Elector.member_id == post.member_id
    items = []
    for vote in votes:
        if vote.closes_at and list_silent(vote.id, own):
            address = make_ballot_link(user, post, next_url=f"/votes/{vote.id}", expires_at=vote.closes_at)
            closes = f"{_('Closes')}: {closing_of(vote)}"
            items.append(Item(_title(vote, get_motion(vote.motion_id), post), note=closes, link=address))
    if not items:
        return []
    return [_("These votes are open. Each link is personal and works once. Do not forward it."), Listing(items)]


def _is_called(post: Appointment) -> bool:
    """Whether a mail to this post names the open votes: where their opening would be told to it, or it is invited."""
    members = [post.member_id] if post.member_id else []
    seats = [post.seat_id] if post.seat_id else []
    if post.awaits:
        called = list_invited_voters(members, seats, today_here())
    else:
        called = _recipients(list_voting_posts(members, seats, today_here()), [], ReminderStage.OPENED)
    return any(own.id == post.id for own, _user in called)
