"""Read what leaves Govern as its reader gets it, and know which kinds of it some test reads."""

import ast
from contextlib import closing
from io import BytesIO
from pathlib import Path

import pypdfium2
from pypdf import PdfReader

TESTS = Path(__file__).parents[1]


def claimed(family):
    """The kinds of "mail", "pdf" or "export" that tests name in ``pytest.mark.reads_back("family:kind")``."""
    names = set()
    for file in TESTS.rglob("test_*.py"):
        source = file.read_text()
        if "reads_back" in source:
            names.update(_marked_in(source))
    prefix = f"{family}:"
    return {name.removeprefix(prefix) for name in names if name.startswith(prefix)}


def _marked_in(source):
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Call) and ast.unparse(node.func) == "pytest.mark.reads_back":
            yield from (ast.literal_eval(argument) for argument in node.args)


def pdf_text(content):
    """All words of a PDF as a reader's program finds them, with one plain space between any two."""
    with closing(pypdfium2.PdfDocument(content)) as document:
        pages = [page.get_textpage().get_text_range() for page in document]
    # PDFium puts this mark in the place of a hyphen at the end of a line.
    text = " ".join(pages).replace("\ufffe", "-")
    return " ".join(text.split())


def pdf_as_seen(content):
    """The words of a PDF line by line as the eye meets them, so that the number of a point stands before its words."""
    pages = [page.extract_text(extraction_mode="layout") for page in PdfReader(BytesIO(content)).pages]
    return " ".join(" ".join(pages).split())
