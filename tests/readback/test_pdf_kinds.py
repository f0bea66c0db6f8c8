"""Every kind of PDF is read back by some test."""

from pathlib import Path

import pytest

from tests.support.readback import claimed

pytestmark = pytest.mark.ci

TEMPLATES = Path(__file__).parents[2] / "govern" / "templates"
FRAMES = {"documents/issued.html", "overview/accounts_paper.html"}
"""These only print the stored wording of the others, or what two of them share."""
PAPERS = ('extends "documents/paper.html"', 'extends "overview/accounts_paper.html"')


def test_every_kind_of_pdf_is_compared_with_the_record():
    kinds = set()
    for template in TEMPLATES.rglob("*.html"):
        if any(paper in template.read_text() for paper in PAPERS):
            kinds.add(template.relative_to(TEMPLATES).as_posix())
    assert claimed("pdf") == kinds - FRAMES
