"""A Word file as Markdown, with the numbers that Word counts by itself and tracked changes accepted. Pure."""

from govern.texts._docx_reader import read_word, shift_of
from govern.texts._markdown import derive_text, escape_markup
from govern.texts.asides import Brought
from govern.texts.docx_numbers import list_label
from govern.texts.docx_parts import read_attribute, strip_namespaces
from govern.texts.limits import NO_LIMIT

# Programs import the helpers from here, where a released version had them.
__all__ = ["escape_markup", "list_label", "read_attribute", "read_docx", "shift_of", "strip_namespaces"]


def read_docx(content: bytes, longest: int = NO_LIMIT) -> Brought:
    """Return the text of a Word file; InputError for one that is damaged, or has more than ``longest`` signs."""
    return derive_text(read_word(content, longest))
