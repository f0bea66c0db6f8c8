"""Who is called to an open vote or reminded of it, and when."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime

from flask_babel import gettext as _
from sqlalchemy import Row

from govern.database.deferred import before_commit
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.invited import list_invited_voters
from govern.people.accounts.rules.deputies import is_deputy
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, get_cluster, today_here, translated_for
from govern.services.jobs.actions.periodic import do_each
from govern.services.notifications.actions.notices import begin_notice, note_mail_with_link, note_mails
from govern.services.notifications.actions.preferences import list_unwanted, wants_summary
from govern.services.notifications.models import Mail
from govern.services.notifications.queries import list_unsent_addresses
from govern.services.notifications.rules.mail import MailKind
from govern.services.notifications.rules.notices import party_of
from govern.services.notifications.rules.shape import Item, Listing, Part
from govern.voting.votes.actions.ballot_mails import Reminder, queue_reminder, title_for
from govern.voting.votes.actions.held_again import find_replaced
from govern.voting.votes.actions.mails import closing_of, is_guarded
from govern.voting.votes.actions.suspended import tell_suspended_of_opening
from govern.voting.votes.models import Elector, Vote, VoteReminder
from govern.voting.votes.queries.documents import list_documents
from govern.voting.votes.queries.premises import premise_of_vote
from govern.voting.votes.queries.reach import call_topic, list_uncalled
from govern.voting.votes.queries.reminders import list_open_votes, list_reminded, list_silent, list_voting_electors
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.since_notice import compare_with_notice
from govern.voting.votes.queries.votes import get_motion, lock_vote
from govern.voting.votes.rules.lifecycle import check_open, state_of
from govern.voting.votes.rules.reminders import ReminderStage, due_stage, may_be_switched_off, tells_alternates

Holder = Row[Appointment, User]


def begin_call(_actor: Actor, vote: Vote, planned: Opening, _roll_hash: str) -> None:
    """Note who has to be called to a vote that has just opened, also if the worker never gets to call them."""
    if vote.room is None:
        voters = [line for line in planned.roll if line.entitled and not line.recused]
        begin_notice(call_topic(vote.id), {party_of(line.member_id, line.seat_id): line.label for line in voters})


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
    if stage is ReminderStage.ASKED:
        return clock.start_of_day(today_here(), get_cluster().zone)
    about = vote.opens_at if stage is ReminderStage.OPENED else vote.closes_at
    if about is None:
        raise AssertionError("an open vote has its dates")
    return about


def remind_silent(actor: Actor, vote: Vote) -> tuple[int, int]:
    """Remind all who have not voted, at most once a day. Return how many electors get a mail, and how many none."""
    vote = lock_vote(vote.id)
    check_open(state_of(vote, clock.now()))
    if vote.room is not None:
        raise RuleBrokenError(_("This vote is being held in a meeting, so no email reminders are sent."))
    if _was_done(vote, ReminderStage.ASKED):
        raise RuleBrokenError(_("A reminder has already been sent today. You can send another one tomorrow."))
    silent = list_silent(vote.id)
    reminded = remind(vote, ReminderStage.ASKED)
    record(actor, "vote.reminded", "vote", vote.id)
    return len(reminded), len(silent) - len(reminded)


def remind(vote: Vote, stage: ReminderStage, *, reason: str = "") -> set[str]:
    """Mail a link to those who have not voted yet, note this ``stage`` as done, and return the parties written to.

    For a party that has not been called yet, the mail of any stage is its call.
    """
    if not _was_done(vote, ReminderStage.OPENED):
        tell_suspended_of_opening(vote)
    _note_done(vote, stage)
    _note_done(vote, ReminderStage.OPENED)
    motion = get_motion(vote.motion_id)
    reminder = Reminder(
        vote=vote,
        motion=motion,
        stage=stage,
        about=_moment_reminded_of(vote, stage),
        guarded=is_guarded(vote),
        replaced=find_replaced(vote),
        reason=reason,
        documents=list_documents(motion.id),
        has_changed=compare_with_notice(vote, motion) is not None,
    )
    # Somebody who was quicker than the worker is called all the same, because the call is owed to everybody.
    electors = list_voting_electors(vote.id) if stage is ReminderStage.OPENED else list_silent(vote.id)
    members, seats = _members_and_seats(electors)
    acting = _by_party(list_voting_appointments(members, seats, today_here()))
    invited = _by_party(list_invited_voters(members, seats, today_here()))
    # After an outage, nobody should find a call and its reminders side by side.
    still_waiting = list_unsent_addresses(f"vote-{vote.id}-", premise_of_vote(vote.id), Mail.given_up_at.is_(None))
    uncalled = list_uncalled(vote)
    queued = []
    for elector in electors:
        party = party_of(elector.member_id, elector.seat_id)
        is_call = stage is ReminderStage.OPENED or party in uncalled
        for appointment, user in _recipients(acting[party], invited[party], stage):
            if user.email not in still_waiting and (is_call or _wants_reminder(appointment, stage)):
                with translated_for(user):
                    key = queue_reminder(reminder, elector, appointment, user, is_call=is_call)
                queued.append((party, key))
    note_mails(call_topic(vote.id), queued)
    return {party for party, _key in queued}


def skip_past_reminder(vote: Vote) -> None:
    """Leave out the reminder that a new closing makes due at once: the mail about that closing has just said it."""
    if vote.opens_at is None or vote.closes_at is None:
        raise AssertionError("an open vote has its dates")
    if stage := due_stage(vote.opens_at, vote.closes_at, clock.now(), get_cluster().zone):
        _note_done(vote, stage)


def _was_done(vote: Vote, stage: ReminderStage) -> bool:
    return db.session.get(VoteReminder, (vote.id, stage, _moment_reminded_of(vote, stage))) is not None


def _note_done(vote: Vote, stage: ReminderStage) -> None:
    if not _was_done(vote, stage):
        about = _moment_reminded_of(vote, stage)
        db.session.add(VoteReminder(vote_id=vote.id, stage=stage, about=about, sent_at=clock.now()))
        db.session.flush()


def _wants_reminder(appointment: Appointment, stage: ReminderStage) -> bool:
    if may_be_switched_off(stage) and MailKind.VOTES in list_unwanted(appointment.user_id):
        return False
    # Whoever gets a summary finds the early reminder there.
    may_be_in_summary = stage is ReminderStage.THREE_DAYS and appointment.awaits is None
    return not (may_be_in_summary and wants_summary(appointment.user_id))


def confirm_address(actor: Actor, user: User) -> None:
    """Record that somebody who does not respond gets their emails, so that their missed calls are counted afresh."""
    record(actor, "person.address_confirmed", "user", user.id)


def _members_and_seats(electors: Sequence[Elector]) -> tuple[list[int], list[int]]:
    """The members and the seats among them."""
    members = [elector.member_id for elector in electors if elector.member_id and not elector.seat_id]
    return members, [elector.seat_id for elector in electors if elector.seat_id]


def _by_party(appointments: Sequence[Holder]) -> defaultdict[str, list[Holder]]:
    """Group rows of (appointment, user) by the member or seat that the person votes for."""
    found = defaultdict(list)
    for row in appointments:
        appointment, _user = row
        found[party_of(appointment.member_id, appointment.seat_id)].append(row)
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
            party = party_of(appointment.member_id, appointment.seat_id)
            before_commit(note_mail_with_link, call_topic(vote.id), party, address)
            closes = f"{_('Closes')}: {closing_of(vote)}"
            title = title_for(vote, get_motion(vote.motion_id), appointment)
            items.append(Item(title, note=closes, link=address, premise=premise_of_vote(vote.id)))
    if not items:
        return []
    return [
        _("These votes are open. Each link is just for you and only works once. Do not forward the links."),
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
