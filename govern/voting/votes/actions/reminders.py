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
from govern.kernel.actor import VOTING_ROLES, Actor, Role
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.invited import Invitation, list_invited_voters
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules.deputies import is_deputy
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here, translated_for
from govern.services.jobs.actions.periodic import do_each
from govern.services.notifications.actions.formats import closing_text, link
from govern.services.notifications.actions.preferences import wants_summary
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.mail import MailKind
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote
from govern.texts import plain
from govern.voting.votes.actions.mails import closing_of, is_guarded, may_read_words
from govern.voting.votes.models import Elector, Motion, Vote, VoteReminder
from govern.voting.votes.queries.reminders import list_open_votes, list_reminded, list_silent
from govern.voting.votes.queries.votes import get_motion, lock_vote
from govern.voting.votes.queries.wording import readable_motion
from govern.voting.votes.rules.reminders import ReminderStage, due_stage, may_be_switched_off, tells_alternates

FIRST_WORDS = 300
"""So many characters of a text stand in a mail."""
Holder = Row[Appointment, User]


@dataclass(frozen=True, slots=True)
class Reminder:
    """One stage of the mails about a vote. ``guarded``: its words are closed to somebody."""

    vote: Vote
    motion: Motion
    stage: ReminderStage
    guarded: bool


def remind_due() -> int:
    """Queue the mail that is due for each open vote (it has opened, or closes soon), and return for how many.

    The worker calls it. Each vote has a transaction of its own, so that one failure does not stop the others.
    """
    cluster = find_cluster()
    now = clock.now()
    if cluster is None:  # before the cluster is founded nobody votes
        return 0
    votes = list_open_votes()
    done = list_reminded([vote.id for vote in votes])
    due: dict[int, ReminderStage] = {}
    for vote in votes:
        if vote.opens_at is None or vote.closes_at is None:
            continue
        stage = due_stage(vote.opens_at, vote.closes_at, now, cluster.zone)
        # A reminder is noted with the closing that it was about, so an extended vote is reminded of again.
        if stage is not None and (vote.id, stage, _moment_reminded_of(vote, stage)) not in done:
            due[vote.id] = stage
    if not due:
        return 0
    return do_each("vote to remind of", due, lambda vote_id: remind(lock_vote(vote_id), due[vote_id]))


def _moment_reminded_of(vote: Vote, stage: ReminderStage) -> datetime:
    about = vote.opens_at if stage is ReminderStage.OPENED else vote.closes_at
    if about is None:
        raise AssertionError("an open vote has its dates")
    return about


def remind(vote: Vote, stage: ReminderStage) -> None:
    """Mail those who have not voted yet that the vote has opened or closes soon, and note this ``stage`` as done."""
    db.session.add(
        VoteReminder(vote_id=vote.id, stage=stage, about=_moment_reminded_of(vote, stage), sent_at=clock.now())
    )
    db.session.flush()
    reminder = Reminder(vote=vote, motion=get_motion(vote.motion_id), stage=stage, guarded=is_guarded(vote))
    electors = list_silent(vote.id)
    members, seats = _members_and_seats(electors)
    acting = _by_elector(list_voting_appointments(members, seats, today_here()))
    invited = _by_elector(list_invited_voters(members, seats, today_here()))
    for elector in electors:
        whose = _elector_key(elector)
        for appointment, user in _recipients(acting[whose], invited[whose], stage):
            # Whoever gets a summary finds the early reminder there. The opening and the last day are always mailed.
            in_summary = stage is ReminderStage.THREE_DAYS and appointment.awaits is None and wants_summary(user.id)
            if not in_summary:
                with translated_for(user):
                    _queue_reminder(reminder, elector, appointment, user)


def confirm_address(actor: Actor, user: User) -> None:
    """Record that somebody who does not respond gets their emails, so that their missed calls are counted afresh."""
    record(actor, "person.address_confirmed", "user", user.id)


def list_invited_to(vote: Vote) -> Sequence[Invitation]:
    """Who has not accepted yet, and could then cast a ballot that is still missing. Nobody in a room."""
    if vote.room is not None:
        return []
    members, seats = _members_and_seats(list_silent(vote.id))
    return list_invited_voters(members, seats, today_here())


def _members_and_seats(electors: Sequence[Elector]) -> tuple[list[int], list[int]]:
    """The members and the seats among them."""
    members = [elector.member_id for elector in electors if elector.member_id and not elector.seat_id]
    return members, [elector.seat_id for elector in electors if elector.seat_id]


def _elector_key(holder: Elector | Appointment) -> tuple[str, int | None]:
    if holder.seat_id:
        return "seat", holder.seat_id
    return "member", holder.member_id


def _by_elector(appointments: Sequence[Holder]) -> defaultdict[tuple[str, int | None], list[Holder]]:
    """Group rows of (appointment, user) by the member or seat that the person votes for."""
    found = defaultdict(list)
    for row in appointments:
        appointment, _user = row
        found[_elector_key(appointment)].append(row)
    return found


def _recipients(acting: Sequence[Holder], invited: Sequence[Holder], stage: ReminderStage) -> list[Holder]:
    """Choose who gets the mail, among those who may vote for one member or seat and those who are invited to.

    Until the last day that is the delegate and who stands in for it, or else the first deputy. Somebody who is only
    invited never takes the mail away from somebody who can vote already.
    """
    if tells_alternates(stage):
        return [*acting, *invited]
    recipients = _first_in_line(acting) or list(acting[:1])
    recipients += _first_in_line(invited)
    return recipients or list(invited[:1])


def _first_in_line(appointments: Sequence[Holder]) -> list[Holder]:
    """Return the appointments of those who hold a seat, are the delegate, or stand in for the delegate."""
    first = []
    for row in appointments:
        appointment, _user = row
        if appointment.seat_id or appointment.role is Role.DELEGATE or is_deputy(appointment):
            first.append(row)
    return first


def _queue_reminder(reminder: Reminder, elector: Elector, appointment: Appointment, user: User) -> None:
    """Queue the mail that asks one person to vote for ``elector``, with a personal link to the ballot.

    ``appointment`` is their appointment. If it ``awaits`` their acceptance, the link accepts it too.
    """
    vote = reminder.vote
    stage = reminder.stage
    if vote.closes_at is None:
        raise AssertionError("an open vote closes")
    path = f"/votes/{vote.id}"
    subject, lead = _subject_and_lead(
        stage, _title_for(vote, reminder.motion, appointment), closing_text(vote.closes_at)
    )
    facts = [Fact(_("You are voting on behalf of"), elector.label, wraps=True), Fact(_("Closes"), closing_of(vote))]
    more: list[Part] = []
    # A matter that is kept from somebody is quoted only to a confirmed address, and to nobody with a conflict.
    if not reminder.guarded or (appointment.awaits is None and may_read_words(user, vote)):
        facts.append(Fact(_("Proposed by"), reminder.motion.mover, wraps=True))
        more.append(Quote(_first_words(reminder.motion)))
    text: list[Part] = [lead, Facts(facts)]
    if appointment.awaits:
        text.append(link_accepts(appointment))
        button_text = _("Accept and open your ballot")
    else:
        button_text = _("Open your ballot")
        if appointment.role is Role.DELEGATE:
            more.append(_("If you need somebody else to vote, you can name a deputy on the vote's page."))
    queue_mail(
        key=f"vote-{vote.id}-{stage.value}-{_moment_reminded_of(vote, stage):%Y%m%d%H%M%S}-{elector.id}-{user.id}",
        to=user.email,
        subject=subject,
        text=text,
        button=(button_text, make_ballot_link(user, appointment, next_url=path, expires_at=vote.closes_at)),
        more=more,
        small=_(
            "This link is just for you and only works once. Do not forward it. Once you have used it,"
            " sign in here: %(page)s",
            page=link(path, capacity_of(appointment)),
        ),
        user_id=user.id,
        secret=True,
        # Reminders can be switched off. The mail about the opening is a legal notice, and cannot.
        kind=MailKind.VOTES if may_be_switched_off(stage) else None,
    )


def _title_for(vote: Vote, motion: Motion, appointment: Appointment) -> str:
    if vote.confidential and appointment.awaits:
        return str(_("Vote %(number)s", number=vote.id))
    return motion.shown_title


def _first_words(motion: Motion) -> str:
    """Return the beginning of the text for a mail. It is cut at a space, so never within a number."""
    # Only the beginning is converted, with room for the markup that falls away.
    words = plain(readable_motion(motion.text, motion.id)[: 4 * FIRST_WORDS]).strip()
    if len(words) <= FIRST_WORDS:
        return words
    whole_words = re.sub(r"\S*\Z", "", words[:FIRST_WORDS])
    return f"{whole_words.rstrip()} …"


def _subject_and_lead(stage: ReminderStage, title: str, until: str) -> tuple[str, str]:
    """Return the subject and first sentence of the mail that a vote has opened, or closes in three days or one."""
    if stage is ReminderStage.OPENED:
        return _("Vote open: %(title)s", title=title), _("A vote has opened: %(title)s", title=title)
    if stage is ReminderStage.THREE_DAYS:
        subject = _("Please vote by %(until)s: %(title)s", until=until, title=title)
        return subject, _("You have not voted yet: %(title)s", title=title)
    subject = _("Last day to vote, closing %(until)s: %(title)s", until=until, title=title)
    return subject, _("The vote closes soon and you have not voted yet: %(title)s", title=title)


def ballots_waiting(user: User, appointment: Appointment) -> list[Part]:
    """Return the parts of a mail that list the open votes in which the holder has yet to vote, with links.

    They are added to the mail to somebody who has just been appointed or invited, and so missed the openings. Call it
    in the reader's language.
    """
    votes = list_open_votes() if appointment.role in VOTING_ROLES else []
    if not votes or not _hears_of_open_votes(appointment):
        return []
    own = Elector.seat_id == appointment.seat_id
    # The line of a seat names its member too, so a member's own line is the one without a seat.
    if appointment.seat_id is None:
        own &= Elector.member_id == appointment.member_id
    items = []
    for vote in votes:
        if vote.closes_at and list_silent(vote.id, own):
            address = make_ballot_link(user, appointment, next_url=f"/votes/{vote.id}", expires_at=vote.closes_at)
            closes = f"{_('Closes')}: {closing_of(vote)}"
            items.append(Item(_title_for(vote, get_motion(vote.motion_id), appointment), note=closes, link=address))
    if not items:
        return []
    return [
        _("These votes are open. Each link is just for you and only works once. Do not forward it."),
        Listing(items),
    ]


def _hears_of_open_votes(appointment: Appointment) -> bool:
    """Return whether somebody new in this appointment is told of the votes that are open already.

    Whoever is invited to vote is. Otherwise only whoever would get the mail about an opening, so not every deputy.
    """
    members = [appointment.member_id] if appointment.member_id else []
    seats = [appointment.seat_id] if appointment.seat_id else []
    if appointment.awaits:
        called = list_invited_voters(members, seats, today_here())
    else:
        called = _recipients(
            list_voting_appointments(members, seats, today_here()), invited=[], stage=ReminderStage.OPENED
        )
    return any(own.id == appointment.id for own, _user in called)
