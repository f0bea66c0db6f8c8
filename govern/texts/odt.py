"""An OpenDocument text as Markdown, with the numbers of its lists and tracked changes accepted. Pure."""

from govern.texts._markdown import derive_text
from govern.texts._odt_parts import collapse, is_odt, opened
from govern.texts._odt_reader import read_open_document
from govern.texts.asides import Brought
from govern.texts.limits import NO_LIMIT

# Programs import the helpers from here, where a released version had them.
__all__ = ["collapse", "is_odt", "opened", "read_odt"]


def read_odt(content: bytes, longest: int = NO_LIMIT) -> Brought:
    """Return the text of an ODT file; InputError for one that is damaged, or has more than ``longest`` signs."""
    return derive_text(read_open_document(content, longest))
