"""Recording the limits that the agreements with payers set."""

from collections.abc import Iterable

from govern.budgets.models import Limit
from govern.budgets.queries.limits import list_limits
from govern.budgets.rules.limits import kind_of, list_kinds, read_share
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record


def add_limit(  # noqa: PLR0913 - the fields of a limit
    actor: Actor,
    *,
    department_id: int | None,
    cost: str,
    on_total: bool,
    share: str,
    ceiling_minor: int | None,
    document: str,
    from_year: int,
    proofs: Iterable[str] = (),
) -> Limit:
    """Record what an agreement allows from a year on, in place of an earlier limit. ``share`` is as typed."""
    if not share.strip() and ceiling_minor is None:
        raise InputError(_("Enter a share, an amount or both."))
    if ceiling_minor is not None and ceiling_minor < 0:
        raise InputError(_("An amount cannot be negative."))
    limit = Limit(
        department_id=department_id,
        cost=kind_of(" ".join(cost.replace(";", ",").split()), list_kinds(list_limits(from_year))),
        on_total=on_total,
        share=str(read_share(share)) if share.strip() else "",
        ceiling_minor=ceiling_minor,
        document=" ".join(document.split()),
        from_year=from_year,
        proofs=" ".join(sorted(proofs)),
    )
    db.session.add(limit)
    db.session.flush()
    record(actor, "limit.added", "budget_limit", limit.id, after=_limit_values(limit))
    return limit


def remove_limit(actor: Actor, limit: Limit) -> None:
    """Remove a limit. The one that it replaced, if any, holds again."""
    record(actor, "limit.removed", "budget_limit", limit.id, before=_limit_values(limit))
    db.session.delete(limit)
    db.session.flush()


def _limit_values(limit: Limit) -> dict[str, object]:
    fields = ("cost", "on_total", "share", "ceiling_minor", "document", "from_year", "proofs")
    return {"department": limit.department_id} | {name: getattr(limit, name) for name in fields}
