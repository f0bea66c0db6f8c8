"""The file that goes with an email about circulated minutes. It is made as the email leaves, so it is the latest."""

from functools import lru_cache

from govern.kernel.writing import MEGABYTE
from govern.meetings.models import Meeting, MinutesDocument
from govern.meetings.queries.document import latest_by_item, list_minuted_documents
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.routes.documents import find_copy_for_all
from govern.services.documents.handlers.rendering import pdf_document
from govern.services.files.queries import content_of
from govern.services.files.rules.uploads import PDF, TEXT
from govern.services.notifications.rules.mail import Enclosure
from govern.web.pdf import Document, render

LARGEST_ENCLOSURE = 5 * MEGABYTE


def enclose_minutes(meeting_id: int, _to: str) -> Enclosure | None:
    """Return the main file or, where readers may not have that, Govern's PDF. None: the link must do."""
    meeting = get_meeting(meeting_id)
    document = latest_by_item(list_minuted_documents(meeting)).get(None)
    if meeting.has_document and (document is None or document.in_doubt):
        return None
    if document is None or goes_as_pdf(document):
        enclosure = _as_pdf(meeting)
    else:
        enclosure = Enclosure(document.file.name, document.file.media_type, content_of(document.file))
    if enclosure is None or len(enclosure.content) > LARGEST_ENCLOSURE:
        return None
    return enclosure


def goes_as_pdf(document: MinutesDocument) -> bool:
    """Tell whether emails carry Govern's PDF instead of this main file."""
    return document.layout.has_unseen or document.file.media_type == TEXT


def _as_pdf(meeting: Meeting) -> Enclosure | None:
    copy = find_copy_for_all(meeting)
    if copy is None:
        # The minutes have an item that not everybody may read.
        return None
    return Enclosure(copy.issued.wording.enclosure_name, PDF, _print(pdf_document(copy).html))


@lru_cache(maxsize=1)  # every delegate of an assembly gets the same file
def _print(html: str) -> bytes:
    return render(Document(html))
