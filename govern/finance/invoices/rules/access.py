"""Who may read invoices, and who may change what they say. Pure."""

from govern.finance.ledger.rules.access import may_read_books
from govern.kernel.actor import Actor


def may_read_invoice(actor: Actor, invoice: object) -> bool:
    """Representatives of a member, the secretariat, the treasurer and auditors may read its invoices and receipts."""
    return _is_own(actor, invoice) or may_read_books(actor)


def may_name_order(actor: Actor, invoice: object = None) -> bool:
    """Representatives of a member and the secretariat may put its purchase order on its invoice."""
    return actor.is_staff or _is_own(actor, invoice)


def may_manage_billing(actor: Actor, *_objects: object) -> bool:
    """The secretariat may set the cluster's billing details, and enter the accountant's invoice numbers."""
    return actor.is_staff


def _is_own(actor: Actor, invoice: object) -> bool:
    return actor.pays_for is not None and actor.pays_for == getattr(invoice, "member_id", None)
