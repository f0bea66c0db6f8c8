"""An OpenDocument text as a layout, for programs that call this name. Pure."""

from govern.texts._odt_reader import read_open_document
from govern.texts.layout import Layout


def read_odt_layout(content: bytes, longest: int) -> Layout:
    return read_open_document(content, longest).layout
