"""An OpenDocument text as Markdown, with the numbers of its lists and tracked changes accepted. Pure."""

from govern.texts._markdown import derive_text
from govern.texts._odt_reader import read_open_document
from govern.texts.asides import Brought
from govern.texts.limits import NO_LIMIT


def read_odt(content: bytes, longest: int = NO_LIMIT) -> Brought:
    """Return the text of an ODT file; InputError for one that is damaged, or has more than ``longest`` signs."""
    return derive_text(read_open_document(content, longest))
