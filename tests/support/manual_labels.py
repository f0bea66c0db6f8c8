"""How the manual writes the words of buttons and fields: in italics, with examples for their values."""

import re
from pathlib import Path

DOCS = Path(__file__).resolve().parents[2] / "docs"
LABEL = re.compile(r"(?<![*\w])\*([A-Z][^*]{1,90})\*(?!\*)")
VALUE = re.compile(r"%\(\w+\)[sd]|\d+")


def words(text):
    return " ".join(re.findall(r"[\w'-]+", VALUE.sub("", text)))
