"""Every kind of PDF is read back by some test."""

from pathlib import Path

from tests.support.readback import claimed

TEMPLATES = Path(__file__).parents[2] / "govern" / "templates"
FRAME = "documents/issued.html"
"""It only prints the stored wording of the others."""


def test_every_kind_of_pdf_is_compared_with_the_record():
    kinds = set()
    for template in TEMPLATES.rglob("*.html"):
        if 'extends "documents/paper.html"' in template.read_text():
            kinds.add(template.relative_to(TEMPLATES).as_posix())
    assert claimed("pdf") == kinds - {FRAME}
