"""The program that turns HTML into PDF, in a process of its own: WeasyPrint is large and its libraries may be absent.

Started by ``govern.web.pdf`` with the path of the print style sheet and the number of an open connection; imports
nothing of Govern. In comes a document; out go ``P`` and the PDF, ``E`` and a sentence, or ``M`` where a library is
missing. The same document gives the same bytes.
"""

import gc
import hashlib
import logging
import os
import sys
from contextlib import suppress
from datetime import UTC, datetime
from multiprocessing.connection import Connection
from typing import Any
from xml.etree import ElementTree

# Lazy, because their absence is an answer and not a crash.
lazy import pydyf
lazy import weasyprint
lazy from weasyprint.text.fonts import FontConfiguration
lazy from weasyprint.urls import URLFetcher

FIXED = datetime(2000, 1, 1, tzinfo=UTC)
"""Instants inside the file that would say when it was printed; SOURCE_DATE_EPOCH is fontTools' word for them."""
VARIANT = "pdf/a-3a"
"""Archival, tagged (level A holds the structure that screen readers follow), attachments allowed."""
RDF = "http://www.w3.org/1999/02/22-rdf-syntax-ns#"
FACTUR_X = "urn:factur-x:pdfa:CrossIndustryDocument:invoice:1p0#"


class Printer:
    """WeasyPrint with the style sheet and the fonts read once."""

    def __init__(self, stylesheet: str) -> None:
        """``stylesheet``: a path; ImportError or OSError where WeasyPrint or the libraries it needs are missing."""
        # Factur-X prescribes this prefix. WeasyPrint writes the metadata with ElementTree, which would invent one.
        ElementTree.register_namespace("fx", FACTUR_X)
        self.fonts = FontConfiguration()
        logging.getLogger("weasyprint").setLevel(logging.CRITICAL)
        logging.getLogger("fontTools").setLevel(logging.CRITICAL)
        # A document loads nothing, not from the network and not from this machine's files: what it shows is in it.
        self.fetcher = URLFetcher(allowed_protocols=["data"])
        self.css = weasyprint.CSS(filename=stylesheet, font_config=self.fonts)
        # Modules live as long as the process, and little becomes garbage before a document is done: look rarely.
        gc.freeze()
        gc.set_threshold(100_000, 20, 20)

    def print(self, wanted: dict[str, Any]) -> bytes:
        """The PDF of a request: ``html``, ``attachments`` as govern.web.pdf has them, ``xmp`` and ``signable``."""
        text = wanted["html"]
        # Without the hints WeasyPrint ignores <ol start> and <li value>, and prints point 17 as point 1.
        document = weasyprint.HTML(string=text, url_fetcher=self.fetcher).render(
            stylesheets=[self.css], font_config=self.fonts, presentational_hints=True
        )
        document.metadata.attachments = [self.attachment(one) for one in wanted["attachments"]]
        descriptions = "".join(wanted["xmp"])
        document.metadata.xmp_metadata = [f'<rdf:RDF xmlns:rdf="{RDF}">{descriptions}</rdf:RDF>'.encode()]
        mark = hashlib.sha256(text.encode()).digest()[:16]
        finisher = add_empty_form if wanted["signable"] else None
        made: bytes = document.write_pdf(pdf_variant=VARIANT, pdf_identifier=mark, finisher=finisher)
        return made

    def attachment(self, given: dict[str, Any]) -> Any:
        return weasyprint.Attachment(
            string=given["content"],
            name=given["name"],
            description=given["description"],
            relationship=given["relationship"],
            created=FIXED,
            modified=FIXED,
        )


def add_empty_form(_document: Any, pdf: Any) -> None:
    """Signatures are fields of a form, and pyHanko can judge added ones only against a form that was there before."""
    form = pydyf.Dictionary({"Fields": pydyf.Array()})
    pdf.add_object(form)
    pdf.catalog["AcroForm"] = form.reference


def answer(printer: Printer, wanted: dict[str, Any]) -> bytes:
    """The PDF, or why there is none: the next document may still be made."""
    try:
        return b"P" + printer.print(wanted)
    except Exception as error:  # whatever it is, the caller is told
        return f"E{type(error).__name__}: {error}".encode()


def main() -> None:
    """Answer until the other end is closed, as it is when its process has ended."""
    os.environ["SOURCE_DATE_EPOCH"] = str(int(FIXED.timestamp()))
    stylesheet = sys.argv[1]
    line = Connection(int(sys.argv[2]))
    printer = None
    with suppress(EOFError, OSError):
        while True:
            wanted = line.recv()
            try:
                printer = printer or Printer(stylesheet)
            except ImportError, OSError:
                line.send_bytes(b"M")
            else:
                line.send_bytes(answer(printer, wanted))
                gc.collect(1)  # now all of the document is garbage, and the next one can have its memory


if __name__ == "__main__":
    main()
