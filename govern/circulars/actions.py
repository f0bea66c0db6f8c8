"""Send a circular."""

from datetime import timedelta

from sqlalchemy import select

from govern.circulars.models import Circular
from govern.circulars.queries import Recipients, list_recipients, name_audience
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.competition import sensitive_words
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.people.bodies.models import Body
from govern.services.audit.actions import record
from govern.services.cluster.queries import translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail

TWICE_WITHIN = timedelta(hours=1)


def send_circular(actor: Actor, body: Body, *, subject: str, text: str, release_reason: str = "") -> Circular:
    """Keep it and queue its mails. What the competition guard holds needs a ``release_reason``."""
    message = {"body_id": body.id, "subject": subject.strip(), "text": text.strip()}
    sensitive = sensitive_words(subject, text)
    if sensitive and not release_reason.strip():
        raise InputError(
            _("It mentions: %(words)s. Change the text, or say why competitors may read it.", words=sensitive)
        )
    if db.session.scalar(select(Circular.id).filter_by(**message).where(Circular.sent_at > clock.now() - TWICE_WITHIN)):
        raise RuleBrokenError(_("This message was sent a moment ago. It will not be sent again."))
    recipients = list_recipients(actor, body)
    has_readers = recipients.people.accepted or recipients.people.invited
    if not has_readers and not any(member.addresses for member in recipients.others):
        raise RuleBrokenError(_("Nobody would get this message. Appoint people first."))
    reason = release_reason.strip() if sensitive else ""
    circular = Circular(**message, release_reason=reason, sent_at=clock.now(), sent_by=actor.signature)
    db.session.add(circular)
    db.session.flush()
    record(actor, "circular.sent", "circular", circular.id, after={"body": body.id, "subject": circular.subject})
    _mail(circular, recipients)
    return circular


def _mail(circular: Circular, recipients: Recipients) -> None:
    """Everybody gets it once, alone: competitors do not see each other's addresses."""
    sender = _("From %(name)s, to: %(body)s", name=circular.sent_by, body=name_audience(circular.body))
    for person in recipients.people.accepted:
        with translated_for(person):
            queue_mail(
                key=f"circular:{circular.id}:{person.user_id}",
                to=person.email,
                subject=circular.subject,
                text=circular.text,
                button=(_("See the message"), link(f"/messages/{circular.id}", person.role)),
                small=sender,
                user_id=person.user_id,
            )
    others = [address for member in recipients.others for address in member.addresses]
    for person, invitation in recipients.people.invited:
        if person.email in others:  # the chair may be an invited delegate too
            continue
        with translated_for(person):
            # Only the body may read it, and nobody has confirmed this address yet.
            subject = _("There is a new message for: %(body)s", body=name_audience(circular.body))
            queue_mail(
                key=f"circular:{circular.id}:{person.user_id}",
                to=person.email,
                subject=subject,
                text=[subject, link_accepts(invitation)],
                button=accepting_button(invitation, f"/messages/{circular.id}"),
                user_id=person.user_id,
                secret=True,
            )
    with translated_for():
        for at, address in enumerate(dict.fromkeys(others)):
            key = f"circular:{circular.id}:other:{at}"
            queue_mail(key=key, to=address, subject=circular.subject, text=circular.text, small=sender)
