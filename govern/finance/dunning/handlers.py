"""A reminder as a letter, for members without an e-mail address and for who wants it on paper."""

from typing import Any

from govern.finance.dunning.models import DunningNotice
from govern.finance.invoices.queries.papers import party_of, sender_on
from govern.web import pdf
from govern.web.pdf import render_document, render_print

LETTER = "dunning/documents/letter.html"


def _context(notice: DunningNotice) -> dict[str, Any]:
    """The text as it was sent, to the address of that day (of today for reminders older than letters)."""
    party = party_of(notice.member_id) if not notice.address else None
    address = notice.address.splitlines() if party is None else [party.name, *party.address.splitlines(), party.country]
    paragraphs = [part.splitlines() for part in notice.body.split("\n\n") if part.strip()]
    return {"letter": notice, "sender": sender_on(notice.sent_on), "address": address, "paragraphs": paragraphs}


def letter_document(notice: DunningNotice) -> pdf.Document:
    """The letter to be made a PDF, in the language of the notice."""
    return pdf.Document(render_document(LETTER, language=notice.language, **_context(notice)))


def letter_print(notice: DunningNotice, why: str = "") -> str:
    return render_print(LETTER, language=notice.language, notice=why, **_context(notice))
