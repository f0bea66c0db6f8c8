"""Send a circular."""

from collections.abc import Sequence
from datetime import timedelta

from sqlalchemy import select

from govern.circulars.mails import mail_circular
from govern.circulars.models import Circular, CircularMember
from govern.circulars.queries import list_members_in, list_recipients
from govern.circulars.rules import PLACE, check_categories
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.competition import sensitive_words
from govern.people.bodies.models import Body
from govern.people.members.models import Category
from govern.services.attachments.actions import Upload, add_to_new
from govern.services.attachments.queries import find_place, papers_of
from govern.services.audit.actions import record

TWICE_WITHIN = timedelta(hours=1)


def send_circular(  # noqa: PLR0913 - the fields of the form
    actor: Actor,
    body: Body,
    *,
    subject: str,
    text: str,
    release_reason: str = "",
    categories: Sequence[Category] = (),
    files: Sequence[Upload] = (),
) -> Circular:
    """Keep it with all its files and queue its mails. What the competition guard holds needs a ``release_reason``.

    With ``categories`` it is only for the members that are in them today.
    """
    check_categories(body.kind, len(categories))
    sensitive = sensitive_words(subject, text)
    if sensitive and not release_reason.strip():
        raise InputError(
            _(
                "This text mentions: %(words)s. Change the text, or explain why it can be shared with competitors.",
                words=sensitive,
            )
        )
    circular = Circular(
        body_id=body.id,
        category_names=", ".join(category.name for category in categories) or None,
        subject=subject.strip(),
        text=text.strip(),
        release_reason=release_reason.strip() if sensitive else "",
        sent_at=clock.now(),
        sent_by=actor.signature,
    )
    _check_not_just_sent(circular, files)
    circular.members = [CircularMember(member_id=member_id) for member_id in list_members_in(categories)]
    db.session.add(circular)
    db.session.flush()

    recipients = list_recipients(circular)
    has_readers = recipients.people.accepted or recipients.people.invited
    if not has_readers and not any(member.addresses for member in recipients.others):
        raise RuleBrokenError(_("This message has no recipients. Appoint at least one person first."))
    after: dict[str, object] = {"body": body.id, "subject": circular.subject}
    if categories:
        after["categories"] = [category.id for category in categories]
    record(actor, "circular.sent", "circular", circular.id, after=after)
    add_to_new(actor, find_place(PLACE, circular.id), files)
    mail_circular(circular, recipients)
    return circular


def _check_not_just_sent(circular: Circular, files: Sequence[Upload]) -> None:
    """Refuse the same message a second time. With a file that was forgotten, it is another message."""
    same_words = select(Circular.id).filter_by(
        body_id=circular.body_id, category_names=circular.category_names, subject=circular.subject, text=circular.text
    )
    for earlier_id in db.session.scalars(same_words.where(Circular.sent_at > clock.now() - TWICE_WITHIN)).all():
        earlier_files = {paper.sha256 for paper in papers_of(PLACE, earlier_id)}
        if earlier_files == {sha256_hex(file.checked().content) for file in files}:
            raise RuleBrokenError(_("This message was sent a moment ago. It will not be sent again."))
