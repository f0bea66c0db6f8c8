"""Whether texts speak of invoices or of payment notices."""

from sqlalchemy import select

from govern.database.compiled import Compiled
from govern.extensions import db
from govern.finance.invoices.models import Billing
from govern.finance.invoices.queries.papers import are_notices_chosen

_KEY = "sends notices"
_BILLINGS = Compiled(select(Billing.valid_from, Billing.issues).order_by(Billing.valid_from.desc()))


def sends_notices() -> bool:
    """Tell whether the cluster sends payment notices today. A request or a job asks the database only once.

    Any text may ask, at any moment. So this flushes nothing and begins no transaction.
    """
    known = db.session.info
    if _KEY not in known:
        known[_KEY] = are_notices_chosen(_BILLINGS.all_at_once({}))
    return bool(known[_KEY])


def forget_notices() -> None:
    db.session.info.pop(_KEY, None)
