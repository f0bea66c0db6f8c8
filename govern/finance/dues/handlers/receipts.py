"""The receipt for a payment, as a page, a PDF and the file of an email."""

from typing import Any

from govern.finance.dues.models import Payment
from govern.finance.dues.queries.discounts import is_discount
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.queries.naming import list_named
from govern.finance.dues.queries.paying import list_periods_paid
from govern.finance.dues.queries.recoveries import list_recoveries_of
from govern.finance.invoices.queries.papers import is_billed_by_notice, party_of, sender_on
from govern.services.cluster.queries import get_cluster
from govern.services.files.rules.uploads import PDF
from govern.services.notifications.rules.mail import Enclosure
from govern.web import pdf

RECEIPT = "dues/documents/receipt.html"


def receipt_paper(payment: Payment) -> dict[str, Any]:
    """Return the template values of a payment's receipt, which is in the cluster's language."""
    return {
        "language": get_cluster().locale,
        "payment": payment,
        # A discount for paying early is stored as a payment, though no money came.
        "credited": is_discount(payment.id),
        "named": list_named([payment.entry_id]).get(payment.entry_id),
        "periods": list_periods_paid(payment),
        "recoveries": list_recoveries_of(payment),
        "sender": sender_on(payment.received_on),
        "answers_notice": is_billed_by_notice(payment.member_id, payment.received_on),
        "party": party_of(payment.member_id),
    }


def receipt_document(payment: Payment) -> pdf.Document:
    return pdf.Document(pdf.render_document(RECEIPT, **receipt_paper(payment)))


def receipt_enclosure(payment_id: int, _to: str) -> Enclosure:
    return Enclosure(f"receipt-{payment_id}.pdf", PDF, pdf.render(receipt_document(get_payment(payment_id))))
