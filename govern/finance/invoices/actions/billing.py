"""Set what invoices say about the cluster."""

from dataclasses import asdict, replace
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.invoices.models import Billing
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.queries.wording import forget_notices
from govern.finance.invoices.rules.check_digits import check_account_digits
from govern.finance.invoices.rules.claims import DOCUMENT
from govern.finance.invoices.rules.sender import Sender, check_sender, checked_bic, compact, split_account
from govern.finance.invoices.rules.tax import TAXED
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.countries import country_code
from govern.services.audit.actions import record
from govern.services.audit.queries.payloads import read_payloads
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.documents.actions.fixing import fix_documents
from govern.services.documents.queries.issued import list_unfixed


def set_billing(actor: Actor, sender: Sender, *, from_day: date) -> Billing:
    """Set what invoices say about the cluster from ``from_day`` on. Older invoices stay as they are.

    InputError for account numbers with a wrong digit and for what an invoice lacks.
    """
    iban, account = split_account(sender.iban or sender.account)
    clean = replace(
        sender,
        country=country_code(sender.country) or sender.country,
        vat_id=sender.vat_id.strip().upper() if compact(sender.vat_id) else "",
        iban=iban,
        account=account,
        tax_rate=sender.tax_rate if sender.tax_category == TAXED else 0,
        bic=checked_bic(sender.bic),
        creditor_id=compact(sender.creditor_id),
        issues=sender.issues or sender_on(from_day).issues,
    )
    check_account_digits(clean.account, clean.country)
    check_sender(clean)
    return _store(actor, clean, from_day)


def _store(actor: Actor, clean: Sender, from_day: date) -> Billing:
    is_first = db.session.scalar(select(Billing.id).limit(1)) is None
    row = db.session.scalar(select(Billing).where(Billing.valid_from == from_day)) or Billing(valid_from=from_day)
    for name, value in asdict(clean).items():
        setattr(row, name, value)
    row.recorded_at = clock.now()
    db.session.add(row)
    db.session.flush()
    forget_notices()
    record(actor, "billing.set", "billing", row.id, after={**asdict(clean), "from": from_day})
    if is_first:
        # Imported invoices have waited for their sender.
        fix_documents(DOCUMENT, list_unfixed(DOCUMENT))
    return row


def follow_cluster_name(actor: Actor) -> bool:
    """Put the cluster's name on invoices from today, if they bear an earlier name of it; return whether they did."""
    if not _is_name_outdated():
        return False
    today = today_here()
    _store(actor, replace(sender_on(today), seller=get_cluster().name), today)
    return True


def _is_name_outdated() -> bool:
    """Tell from the log whether the name on invoices was the profile's when that changed, and was not entered since."""
    seller = None
    is_copy = False
    for entry in read_payloads(("billing.set", "cluster.changed")):
        before = entry["with"].get("before") or {}
        after = entry["with"]["after"]
        if "seller" in after and after["seller"] != seller:
            seller = after["seller"]
            is_copy = False
        elif "name" in before and before["name"] == seller:
            is_copy = True
    return is_copy and seller != get_cluster().name
