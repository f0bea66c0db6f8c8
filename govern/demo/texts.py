"""Long texts, written over several lines of source."""

import re


def flow(text: str) -> str:
    """The text without the line breaks of this file: paragraphs and numbered points keep their own."""
    return re.sub(r"(?<!\n)\n(?!\n|\d)", " ", text)
