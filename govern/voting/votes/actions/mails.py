"""The mails about votes: notices, changes, and reminders for who has not voted. They say nothing of any ballot."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from textwrap import shorten
from typing import Any

from flask_babel import gettext as _
from sqlalchemy import Row, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_user, list_held
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.accounts.rules import is_deputy
from govern.services.cluster.models import Cluster
from govern.services.cluster.queries import find_cluster, get_cluster, today_here, translated_for
from govern.services.jobs.actions import do_each
from govern.services.notifications.actions.queue import closing_text, link, queue_mail, wants_summary, zone_text
from govern.services.notifications.actions.queue import link as link_to
from govern.services.notifications.rules import MailKind
from govern.texts import plain
from govern.voting.bylaws.queries import get_profile
from govern.voting.votes.models import Elector, Motion, Proxy, Vote, VoteReminder
from govern.voting.votes.queries.access import find_ground, seat_holder
from govern.voting.votes.queries.lists import list_open_votes, list_reminded, list_silent
from govern.voting.votes.queries.motions import readable
from govern.voting.votes.queries.roll import roll_of_prepared
from govern.voting.votes.queries.votes import get_motion, get_vote, lock_vote
from govern.voting.votes.rules.lifecycle import (
    ReminderStage,
    VoteState,
    due_stage,
    may_be_switched_off,
    state_of,
    tells_alternates,
)


@dataclass(frozen=True, slots=True)
class Letter:
    """What a mail says. ``go``: what can be done at ``path``, by default the page of the vote.

    ``inside``: what follows ``said`` for those who have no conflict of interest in the matter.
    """

    subject: str
    said: str
    go: str = ""
    path: str = ""
    inside: str = ""


Writer = Callable[[], Letter]
"""Writes the letter in the language now in force."""
Reader = tuple[User, str]
"""A person, and the key of the role in which the mail concerns it; "" for whichever it wears."""


def tell(vote: Vote, readers: Iterable[Reader], key: str, write: Writer) -> None:
    """Write to each of them once under this ``key``, which stands for what happened."""
    cluster, title = get_cluster(), get_motion(vote.motion_id).title
    for user, role in readers:
        with translated_for(user):
            letter = write()
            # Before its notice nobody concerned can see the vote.
            seen = letter.path or vote.announced_at or vote.opens_at
            go = str(letter.go or _("See the vote"))
            queue_mail(
                key=f"{key}-{user.id}",
                to=user.email,
                subject=f"{letter.subject}: {title}",
                text=f"{letter.said}\n\n{letter.inside}" if letter.inside and _reads(user, vote) else str(letter.said),
                button=(go, link(letter.path or f"/votes/{vote.id}", role)) if seen else None,
                more="\n".join([_("Vote: %(title)s", title=title), *_course(vote, cluster)]),
                user_id=user.id,
            )


def _reads(user: User, vote: Vote) -> bool:
    return find_ground(seat_holder(user.id, vote.body_id), vote) is None


def _course(vote: Vote, cluster: Cluster) -> list[str]:
    state = state_of(vote, clock.now())
    if state is VoteState.PREPARED:
        return [_("This vote has not opened yet.")]
    if state is VoteState.OPEN and vote.closes_at is not None:
        until = closing_text(vote.closes_at, cluster.zone)
        return [_("It closes %(until)s (%(zone)s).", until=until, zone=zone_text(cluster.zone))]
    return []


def tell_roll(vote: Vote, what: str, write: Writer) -> None:
    """To everybody who votes or voted; ``what`` tells this from other mails about the vote."""
    statement = select(Elector.member_id, Elector.seat_id).where(Elector.vote_id == vote.id, Elector.entitled.is_(True))
    tell(vote, _people(db.session.execute(statement)), f"vote-{vote.id}-{what}", write)


def tell_expected(vote: Vote, what: str, write: Writer) -> None:
    """The same for a vote that has not opened: to everybody who would vote if it did today."""
    profile, day = get_profile(vote.profile_id), today_here()
    electors = [(line.member_id, line.seat_id) for line in roll_of_prepared(vote, profile, day) if line.entitled]
    tell(vote, _people(electors), f"vote-{vote.id}-{what}", write)


def tell_elector(vote: Vote, member_id: int | None, seat_id: int | None, key: str, write: Writer) -> None:
    """To those who vote for one member or one seat."""
    tell(vote, _people([(member_id, seat_id)]), key, write)


def tell_delegate(arguments: Mapping[str, Any]) -> None:
    """The job behind a ballot that somebody else has cast: tell the member's delegate who it was, never how."""
    elector, caster = db.session.get_one(Elector, arguments["elector"]), arguments["user"]
    proxy_id = arguments.get("proxy", max(-(caster or 0), 0))  # a job of version 0.1 has it as a negative person
    name = db.session.get_one(Proxy, proxy_id).holder_name if proxy_id else get_user(caster).name
    posts = list_voting_posts([elector.member_id or 0], [], today_here())
    delegates = [(user, capacity_of(post)) for post, user in posts if post.role is Role.DELEGATE and user.id != caster]

    def write() -> Letter:
        said = _("%(name)s has cast the vote of %(member)s.", name=name, member=elector.label)
        return Letter(_("Somebody else has cast your vote"), said, _("See whether you can still change it"))

    tell(get_vote(elector.vote_id), delegates, f"cast-for-{elector.id}-{caster or -proxy_id}", write)


def _people(electors: Iterable[Any]) -> Sequence[Reader]:
    """Everybody who may cast the vote of one of these (member, seat), once, also who may do so for several."""
    members, seats = set[int](), set[int]()
    for member_id, seat_id in electors:
        (seats if seat_id else members).add(seat_id or member_id)
    posts = list_voting_posts(members, seats, today_here())
    return list({user.id: (user, capacity_of(post)) for post, user in reversed(posts)}.values())


def reader(user_id: int, label: str = "") -> Reader:
    """One person in the role with this label, or else in the first in which it acts for a member."""
    held = list_held(user_id, today_here())
    fitting = [capacity_of(post) for post, name in held if (name == label if label else post.kind is Capacity.MEMBER)]
    return get_user(user_id), next(iter(fitting), "")


def answer_key(*said: object) -> str:
    """The part of a mail's key by which the same answer is told once, and a changed one again."""
    return sha256_hex(canonical_text([str(part) for part in said]).encode())[:12]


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
    cluster, about = get_cluster(), _about(vote, stage)
    db.session.add(VoteReminder(vote_id=vote.id, stage=stage, about=about, sent_at=clock.now()))
    db.session.flush()
    electors = list_silent(vote.id)
    posts = list_voting_posts(*_keys(electors), clock.today(cluster.zone))
    for elector in electors:
        for post, user in _recipients(elector, posts, stage):
            if stage is ReminderStage.THREE_DAYS and wants_summary(user.id):
                continue
            _mail(cluster, vote, elector, post, user, stage)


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
    if vote.closes_at is None:
        raise AssertionError("an open vote closes")
    path = f"/votes/{vote.id}"
    link = make_ballot_link(user, post, next_url=path, expires_at=vote.closes_at)
    with translated_for(user):
        until = closing_text(vote.closes_at, cluster.zone)
        subject, lead = _said(stage, motion.title, until)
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
