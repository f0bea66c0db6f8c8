"""Mails to those who answer for a member or a body."""

from collections.abc import Callable

from flask_babel import gettext

from govern.kernel.actor import Capacity
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.members.queries.register import get_member
from govern.reviews.queries.reviews import Correspondence
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Parts, parts_of
from govern.standards.queries.commitments import list_parties
from govern.standards.queries.editions import list_adopted, list_courses
from govern.tasks.mails.readers import Reader, readers_for_member, readers_for_owner
from govern.tasks.rules import Owner
from govern.voting.votes.models import Decision

MailText = tuple[str, Parts, str]
"""Subject, text and button of a mail."""


def _ask_to_pass_on(member_id: int, name: str) -> str:
    if any(reader.invitation for reader in readers_for_member(member_id).values()):
        return str(gettext("Nobody at %(name)s has accepted their invitation yet. Please pass this on.", name=name))
    return str(gettext("Nobody acts for %(name)s in Govern. Please pass this on.", name=name))


def mail_owner(owner: Owner, key: str, path: str, words: Callable[[], MailText], *, but: int = 0) -> None:
    """Email everybody who answers for a member or body, in their language, with a button that leads to ``path``.

    Nobody gets the same ``key`` twice. ``but`` is the id of the user who acted, and so needs no email.
    The secretariat gets it for a member for which nobody acts.
    """
    for reader in readers_for_owner(owner).values():
        user = reader.user
        stands_in = owner.member_id is not None and reader.role != capacity_key(Capacity.MEMBER, owner.member_id)
        if user.id != but:
            with translated_for(user):
                subject, text, button = words()
                parts = [subject, *parts_of(text)]  # the text goes on from the subject
                if stands_in and owner.member_id:
                    # The words address the member, so the secretariat must learn for whom it stands in.
                    name = get_member(owner.member_id).name
                    subject = f"{name}: {subject}"
                    parts.insert(0, _ask_to_pass_on(owner.member_id, name))
                queue_mail(
                    key=f"{key}:{user.id}",
                    to=user.email,
                    subject=subject,
                    text=parts,
                    button=(button, link(path, reader.role)),
                    user_id=user.id,
                )


def mail_member(member_id: int, key: str, path: str, words: Callable[[Reader], MailText]) -> None:
    """Email everybody who answers for a member, or is invited to. The secretariat does not stand in."""
    for reader in readers_for_member(member_id).values():
        user = reader.user
        with translated_for(user):
            subject, text, label = words(reader)
            parts = [subject, *parts_of(text)]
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


def say_in_force(decision: Decision) -> str:
    """Return the sentence for the email with a result that says from when its standard is in force, or ""."""
    for adopted in list_adopted(list_courses(today_here())):
        if adopted.decision_id == decision.id and adopted.until is None and not adopted.ended:
            # Liaisons and auditors get this email too, so it does not address the reader as a member.
            return _(
                "The standard %(title)s is in force from %(day)s. Each member must say under Standards which "
                "clauses it complies with.",
                title=adopted.standard.title,
                day=adopted.since,
            )
    return ""


def list_told_in_force(review: Correspondence) -> dict[User, Appointment | None]:
    """Return the people of all members, if a standard of this review has taken effect."""
    if not any(line.review.subject_kind == "standard" and line.review.effective_at for line in review.lines):
        return {}
    people: dict[User, Appointment | None] = {}
    for member in list_parties(today_here()):
        people |= {reader.user: reader.invitation for reader in readers_for_member(member.id).values()}
    return people
