"""The emails of a circular. Whoever can sign in gets links to its files, and the others get the files themselves."""

import zipfile
from collections.abc import Sequence
from io import BytesIO

from govern.circulars.models import Circular
from govern.circulars.queries import Recipients, name_audience
from govern.circulars.rules import PLACE, fit_an_email
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import as_file_name
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import papers_of, papers_on
from govern.services.cluster.queries import translated_for
from govern.services.files.queries import content_of, get_file
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.mail import Enclosure
from govern.services.notifications.rules.shape import Item, Listing, Part


def mail_circular(circular: Circular, recipients: Recipients) -> None:
    """Write to everybody once, alone: competitors do not see each other's addresses."""
    papers = papers_of(PLACE, circular.id)
    for person in recipients.people.accepted:
        with translated_for(person):
            files = [Item(paper.name, link=link(f"/papers/{paper.id}", person.role)) for paper in papers]
            queue_mail(
                key=f"circular:{circular.id}:{person.user_id}",
                to=person.email,
                subject=circular.subject,
                text=[circular.text, Listing(files, _("Documents"))],
                button=(_("View the message"), link(f"/messages/{circular.id}", person.role)),
                small=_from_whom(circular),
                user_id=person.user_id,
            )
    others = [address for member in recipients.others for address in member.addresses]
    for person, invitation in recipients.people.invited:
        if person.email in others:  # the chair may be an invited delegate too
            continue
        with translated_for(person):
            # Only the body may read it, and nobody has confirmed this address yet.
            subject = _("%(body)s: new message", body=name_audience(circular))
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
        _mail_without_account(circular, papers, list(dict.fromkeys(others)))


def _mail_without_account(circular: Circular, papers: Sequence[Attachment], addresses: Sequence[str]) -> None:
    text: list[Part] = [circular.text, Listing([Item(paper.name) for paper in papers], _("Documents"))]
    enclosure = ""
    if not fit_an_email(paper.size for paper in papers):
        text.append(_("The documents are too large for an email. Ask the secretariat for them."))
    elif papers:
        enclosure = f"{PLACE}:{circular.id}"
    for position, address in enumerate(addresses):
        queue_mail(
            key=f"circular:{circular.id}:other:{position}",
            to=address,
            subject=circular.subject,
            text=text,
            small=_from_whom(circular),
            enclosure=enclosure,
        )


def _from_whom(circular: Circular) -> str:
    return _("From: %(name)s · To: %(body)s", name=circular.sent_by, body=name_audience(circular))


def enclose_files(circular_id: int, _to: str) -> Enclosure:
    """Return the file of a circular, or several as one ZIP: an email has one enclosure."""
    files = [get_file(paper.file_id) for paper in papers_of(PLACE, circular_id) if paper.file_id is not None]
    # The secretariat can remove a file while the email that names it waits.
    if not files:
        raise NotFoundError
    named = papers_on(PLACE, circular_id)
    is_partial = len(files) < len(named)
    if len(files) == 1:
        return Enclosure(files[0].name, files[0].media_type, content_of(files[0]), is_partial)
    out = BytesIO()
    with zipfile.ZipFile(out, "w") as packed:
        # Numbered, because two files can have the same name.
        for number, file in enumerate(files, 1):
            packed.writestr(f"{number} {file.name}", content_of(file))
    with translated_for():
        name = as_file_name(str(_("Documents")))
    return Enclosure(f"{name}.zip", "application/zip", out.getvalue(), is_partial)
