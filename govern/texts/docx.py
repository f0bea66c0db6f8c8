"""A Word file as Markdown, with the numbers that Word counts by itself and tracked changes accepted. Pure."""

from govern.texts._docx_reader import read_word
from govern.texts._markdown import derive_text
from govern.texts.asides import Brought
from govern.texts.limits import NO_LIMIT


def read_docx(content: bytes, longest: int = NO_LIMIT) -> Brought:
    """Return the text of a Word file; InputError for one that is damaged, or has more than ``longest`` signs."""
    return derive_text(read_word(content, longest))
