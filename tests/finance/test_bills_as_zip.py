"""How many processes print a year's bills."""

from contextlib import closing
from types import SimpleNamespace

import pytest

from govern.finance.invoices.handlers import papers
from govern.web import pdf
from tests.support.payers import bill, two_hotels
from tests.support.readback import pdf_text

pytestmark = pytest.mark.ci


@pytest.mark.usefixtures("lite_app", "at_d")
@pytest.mark.parametrize(("many", "done", "way"), [(3, 0, b"in turn"), (2, 0, b"at once"), (2, 1, b"at once")])
def test_only_a_large_run_prints_on_every_core_and_does_so_to_its_end(monkeypatch, many, done, way):
    two_hotels()
    bill()
    monkeypatch.setattr(papers, "MANY_PAPERS", many)
    monkeypatch.setattr(pdf, "render", lambda _document: b"in turn")
    monkeypatch.setattr(pdf, "render_all", lambda documents: [b"at once" for _document in documents])
    files = papers.invoices_zip(SimpleNamespace(arguments={"year": 2026}, done=done))
    assert {file.content for file in files} == {way}


@pytest.mark.slow
@pytest.mark.usefixtures("lite_app")
def test_papers_printed_at_once_come_in_their_order():
    names = ["Alder", "Birch", "Cedar"]
    with closing(pdf.Printers()) as printers:
        made = printers.render_all(pdf.Document(f'<html lang="en"><title>Bill</title><p>{name}</p>') for name in names)
    assert [pdf_text(content).split()[0] for content in made] == names
