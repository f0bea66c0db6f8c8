"""Mails to those who answer for a member or a body."""

from collections.abc import Callable
from functools import partial

from flask_babel import gettext
from sqlalchemy import select

from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.notices import note_told_by
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.queries import list_queued
from govern.services.notifications.rules.notices import party_of
from govern.services.notifications.rules.shape import Parts, parts_of
from govern.standards.queries.editions import list_adopted, list_courses
from govern.tasks.mails.readers import Reader, readers_for_member, readers_for_owner, secretariat_as_readers
from govern.tasks.rules import Owner
from govern.voting.votes.models import Decision

MailText = tuple[str, Parts, str]
"""Subject, text and button of a mail."""


def mail_member(  # noqa: PLR0913 - a mail, and who gets it in which words
    member_id: int,
    key: str,
    path: str,
    words: Callable[[], MailText],
    *,
    for_invited: Callable[[], MailText] | None = None,
    but: int = 0,
    passed_on: bool = True,
) -> None:
    """Email everybody who answers for a member, or is invited to, with a button that leads to ``path``.

    Nobody gets the same ``key`` twice. ``for_invited``: other words for an address that nobody has confirmed. It may be
    wrong, so it gets no names of evidence or partners, and no notes. ``but`` is the id of the user who acted, and so
    needs no email. ``passed_on``: if the member has nobody, the secretariat is asked to pass it on.
    """
    readers = readers_for_member(member_id)
    if not readers and passed_on:
        readers = secretariat_as_readers()
        words = partial(_ask_to_pass_on, get_member(member_id).name, words)
    for reader in readers.values():
        if reader.user.id != but:
            _mail_reader(reader, key, path, for_invited if reader.invitation and for_invited else words)


def _ask_to_pass_on(name: str, words: Callable[[], MailText]) -> MailText:
    # The words address the member, so the secretariat must learn for whom it stands in.
    subject, text, label = words()
    request = gettext("%(name)s has no representative in Govern. Forward this email to the member.", name=name)
    return f"{name}: {subject}", [request, *parts_of(text)], label


def mail_body(body_id: int, key: str, path: str, words: Callable[[], MailText]) -> None:
    """Email those who sit in a body or, if nobody does, the secretariat."""
    for reader in readers_for_owner(Owner(body_id=body_id)).values():
        _mail_reader(reader, key, path, words)


def _mail_reader(reader: Reader, key: str, path: str, words: Callable[[], MailText]) -> None:
    user = reader.user
    with translated_for(user):
        subject, text, label = words()
        parts = [subject, *parts_of(text)]  # the text goes on from the subject
        button = (label, link(path, reader.role))
        if reader.invitation:
            parts.append(link_accepts(reader.invitation))
            button = accepting_button(reader.invitation, path)
        queue_mail(
            key=f"{key}:{user.id}",
            to=user.email,
            subject=subject,
            text=parts,
            button=button,
            user_id=user.id,
            secret=reader.invitation is not None,
        )


def note_asked(member_id: int, topic: str, *keys: str) -> None:
    """Record that a member has to be told of a topic, and that its mails with these keys tell it.

    Mails to people who have left since count too. A copy that the secretariat is to pass on does not.
    """
    user_ids = db.session.scalars(select(Appointment.user_id).where(Appointment.member_id == member_id)).all()
    queued = list_queued([f"{key}:{user_id}" for key in keys for user_id in user_ids])
    note_told_by(topic, party_of(member_id, None), get_member(member_id).name, queued)


def write_agreement_news() -> MailText:
    """Word any news of an agreement for somebody who is only invited."""
    return gettext("There is an update on one of your agreements"), ask_to_accept(), ""


def or_by_letter(words: Callable[[], MailText]) -> MailText:
    """Word a request for somebody who is only invited, and may never sign in."""
    subject, text, label = words()
    return subject, [*parts_of(text), gettext("You can also answer by writing to the secretariat.")], label


def ask_to_accept() -> str:
    return str(gettext("To learn more, accept your invitation or ask the secretariat."))


def say_in_force(decision: Decision) -> str:
    """Return the sentence for the email with a result that says from when its standard is in force, or ""."""
    for adopted in list_adopted(list_courses(today_here())):
        if adopted.decision_id == decision.id and adopted.until is None and not adopted.ended:
            # Liaisons and auditors get this email too, so it does not address the reader as a member.
            return _(
                "The standard %(title)s is in force from %(day)s. Each member must go to the Standards page and "
                "state which clauses it complies with.",
                title=adopted.standard.title,
                day=adopted.since,
            )
    return ""
