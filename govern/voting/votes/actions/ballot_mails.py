"""The mails that lead to a ballot: a vote has opened, and reminders for who has not voted.

They also go to whoever is invited and has not accepted yet. Nobody knows yet that such an address is right, so those
mails leave out the words of closed matters.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from flask_babel import gettext as _

from govern.kernel.actor import Role
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import capacity_of
from govern.services.notifications.actions.formats import closing_text, link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.mail import MailKind
from govern.services.notifications.rules.shape import Fact, Facts, Part, Quote
from govern.texts import plain
from govern.voting.votes.actions.held_again import Replaced, describe_correction
from govern.voting.votes.actions.mails import closing_of, may_read_words
from govern.voting.votes.actions.notice import describe_revision
from govern.voting.votes.models import Elector, Motion, Vote
from govern.voting.votes.queries.advice import is_advice, stricter_words
from govern.voting.votes.queries.documents import MotionDocument, name_documents
from govern.voting.votes.queries.premises import premise_of_silence, premise_of_vote
from govern.voting.votes.queries.wording import readable_motion, tell_changes
from govern.voting.votes.rules.decisions import ONLY_ADVICE
from govern.voting.votes.rules.main_document import without_document
from govern.voting.votes.rules.reminders import ReminderStage, may_be_switched_off

FIRST_WORDS = 300
"""So many characters of a text stand in a mail."""


@dataclass(frozen=True, slots=True)
class Reminder:
    """One stage of the mails about a vote. ``guarded``: its words are closed to somebody.

    ``about``: as in ``VoteReminder``. ``reason``: why it was extended.
    """

    vote: Vote
    motion: Motion
    stage: ReminderStage
    guarded: bool
    replaced: Replaced | None
    about: datetime
    reason: str
    documents: Sequence[MotionDocument]
    has_changed: bool
    """Its words or documents are not those of its notice."""


def queue_reminder(reminder: Reminder, elector: Elector, appointment: Appointment, user: User, *, is_call: bool) -> str:
    """Queue the mail that asks one person to vote for ``elector``, with a personal link, and return its key.

    ``appointment`` is their appointment. If it ``awaits`` their acceptance, the link accepts it too.
    """
    vote = reminder.vote
    stage = reminder.stage
    if vote.closes_at is None:
        raise AssertionError("an open vote closes")
    path = f"/votes/{vote.id}"
    title = title_for(vote, reminder.motion, appointment)
    if is_call:
        subject, lead = _words_of_call(title, is_held_again=reminder.replaced is not None)
    else:
        subject, lead = _words_of_reminder(stage, title, closing_text(vote.closes_at))
    text: list[Part] = [lead]
    was_amended = reminder.has_changed and vote.lapsed_notice_at is None
    if is_call and (was_amended or (vote.lapsed_notice_at and not vote.announced_at)):
        text.append(_("This vote has changed since notice was given."))
    if reminder.replaced and not is_call:
        text.append(_("This vote is being held again. Ballots cast earlier do not count."))
    if reminder.reason and not (vote.confidential and appointment.awaits):
        text.append(_("This vote will close later than announced.\n\nReason: %(reason)s", reason=reminder.reason))
    facts = [Fact(_("You are voting on behalf of"), elector.label, wraps=True), Fact(_("Closes"), closing_of(vote))]
    more: list[Part] = []
    # A matter that is kept from somebody is quoted only to a confirmed address, and to nobody with a conflict.
    if not reminder.guarded or (appointment.awaits is None and may_read_words(user, vote)):
        facts.append(Fact(_("Proposed by"), reminder.motion.mover, wraps=True))
        changes = tell_changes(reminder.motion, is_held_again=is_call and reminder.replaced is not None)
        more += changes or [Quote(_first_words(reminder.motion))]
        more += name_documents(reminder.documents)
        if is_call and reminder.replaced:
            text += describe_correction(reminder.replaced)
        elif is_call and reminder.has_changed:
            text += describe_revision(vote)
    text.append(ONLY_ADVICE if is_advice(vote) else stricter_words(vote))
    text.append(Facts(facts))
    if appointment.awaits:
        text.append(link_accepts(appointment))
        button_text = _("Accept and open your ballot")
    else:
        button_text = _("Open your ballot")
        if appointment.role is Role.DELEGATE:
            more.append(_("If you need somebody else to vote, you can name a deputy on the vote's page."))
    key = f"vote-{vote.id}-{stage.value}-{reminder.about:%Y%m%d%H%M%S}-{elector.id}-{user.id}"
    is_notice = is_call or not may_be_switched_off(stage)
    queue_mail(
        key=key,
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
        # Reminders can be switched off, and are dropped once the ballot is cast. A legal notice is neither.
        kind=None if is_notice else MailKind.VOTES,
        premise=premise_of_vote(vote.id) if is_notice else premise_of_silence(elector),
    )
    return key


def title_for(vote: Vote, motion: Motion, appointment: Appointment) -> str:
    if vote.confidential and appointment.awaits:
        return str(_("Vote %(number)s", number=vote.id))
    return motion.shown_title


def _first_words(motion: Motion) -> str:
    """Return the beginning of the text for a mail. It is cut at a space, so never within a number."""
    # Only the beginning is converted, with room for the markup that falls away.
    words = plain(readable_motion(without_document(motion.text), motion.id)[: 4 * FIRST_WORDS]).strip()
    if len(words) <= FIRST_WORDS:
        return words
    whole_words = re.sub(r"(?<!\S)\S*\Z", "", words[:FIRST_WORDS])
    return f"{whole_words.rstrip()} …"


def _words_of_call(title: str, *, is_held_again: bool) -> tuple[str, str]:
    """Return the subject and first paragraph of the first mail about an open vote."""
    if is_held_again:
        lead = _("A vote has opened: %(title)s", title=title)
        again = _("This vote is being held again. Ballots cast earlier do not count.")
        return _("Vote again: %(title)s", title=title), f"{lead}\n\n{again}"
    return _("Vote open: %(title)s", title=title), _("A vote has opened: %(title)s", title=title)


def _words_of_reminder(stage: ReminderStage, title: str, until: str) -> tuple[str, str]:
    """Return the subject and first sentence of a later mail."""
    if stage is ReminderStage.EXTENDED:
        return f"{_('Vote extended')}: {title}", _("You have more time to vote: %(title)s", title=title)
    if stage is not ReminderStage.LAST_DAY:
        subject = _("Vote by %(until)s: %(title)s", until=until, title=title)
        return subject, _("You have not voted yet: %(title)s", title=title)
    subject = _("Last reminder, voting closes %(until)s: %(title)s", until=until, title=title)
    return subject, _("The vote closes soon and you have not voted yet: %(title)s", title=title)
