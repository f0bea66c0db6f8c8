"""A Word file as a layout, for programs that call this name. Pure."""

from govern.texts._docx_reader import read_word
from govern.texts.layout import Layout


def read_docx_layout(content: bytes, longest: int) -> Layout:
    return read_word(content, longest).layout
