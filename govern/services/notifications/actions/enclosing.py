"""Make the files of a mail as it leaves.

Only then is it known whether they can be made. So the words of a mail never say that a file is attached, and a mail
that has to go without one gets a sentence about that here.
"""

from dataclasses import dataclass, replace

import structlog
from flask_babel import force_locale
from flask_babel import gettext as _

from govern import database
from govern.extensions import db
from govern.kernel.errors import GovernError, NotFoundError, TemporaryError
from govern.services.jobs.rules import describe_error
from govern.services.notifications import signals
from govern.services.notifications.actions.claiming import wait_for_file
from govern.services.notifications.rules.delivery import FILE_TRIES
from govern.services.notifications.rules.mail import DueMail, Enclosure
from govern.services.notifications.rules.shape import blocks_of, layout_of_old_mail, read_layout

log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class MailWithFiles:
    mail: DueMail
    files: list[Enclosure]


def add_files(mail: DueMail) -> MailWithFiles | None:
    """Make the files of a claimed mail; None if it has gone back into the queue to wait for one."""
    files = []
    lacks_file = False
    for enclosure in mail.enclosure.split():
        kind, _colon, key = enclosure.partition(":")
        try:
            file = _make_file(kind, int(key), mail.to)
        except Exception as error:  # whatever it is, it is no fault of the mail server or the address
            if _may_pass(error) and mail.tries < FILE_TRIES:
                log.warning("mail waits for its file", enclosure=enclosure, exc_info=error)
                wait_for_file(mail, kind)
                return None
            log.warning("mail goes without its file", enclosure=enclosure, error=describe_error(error))
            lacks_file = True
            continue
        if file is not None:
            files.append(file)
    if lacks_file or any(file.is_partial for file in files):
        mail = _with_note_on_missing_file(mail)
    return MailWithFiles(mail, files)


def _make_file(kind: str, key: int, to: str) -> Enclosure | None:
    make = signals.enclosures.find(kind)
    if make is None:  # its feature has been left out since
        raise NotFoundError(kind)
    with database.in_mode(database.READ):  # a file takes its time, and must not hold up those who write
        try:
            return make(key, to)
        finally:
            db.session.rollback()


def _may_pass(error: Exception) -> bool:
    """Tell whether another try could help. It cannot where a file is gone or altered, or a library is missing."""
    return isinstance(error, TemporaryError) or not isinstance(error, GovernError)


def _with_note_on_missing_file(mail: DueMail) -> DueMail:
    """Add the sentence for this try alone: if the server refuses the mail, the next try may have the file."""
    if mail.layout:
        layout = read_layout(mail.layout)
    else:
        layout = layout_of_old_mail(mail.text, mail.button)
    with force_locale(mail.language):
        if mail.button:
            note = _(
                "We could not attach a document to this email. If you cannot find the document online, ask the "
                "secretariat for a copy."
            )
        else:
            note = _(
                "We could not attach a document to this email. If you need the document, ask the secretariat for a "
                "copy."
            )
    layout = replace(layout, blocks=[*layout.blocks, *blocks_of(note)])
    return replace(mail, text=layout.as_text(), layout=layout.as_json())
