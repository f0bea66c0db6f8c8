"""Who may do what with budgets."""

from typing import Any

from govern.finance.ledger.rules.access import may_read_books
from govern.kernel.actor import Actor, Capacity, Role


def may_read_budgets(actor: Actor, *_: object) -> bool:
    """Everybody who acts for somebody may read the budget; observers may not."""
    return actor.capacity is not Capacity.NONE and not actor.has(Role.OBSERVER)


def may_manage_budgets(actor: Actor, *_: object) -> bool:
    """The secretariat and the treasurer may draft budgets, record limits and record orders."""
    return actor.is_staff or actor.has(Role.TREASURER)


def may_read_held(actor: Actor, held: Any) -> bool:
    """The secretariat, the treasurer, auditors and the liaisons told of it may read about a payment on a held line."""
    return may_read_books(actor) or (actor.has(Role.LIAISON) and actor.department_id in held.notified)


def may_read_account(actor: Actor, owned: Any) -> bool:
    """The secretariat, the treasurer, auditors and a department's own liaisons may read what became of its money."""
    return may_read_books(actor) or (actor.has(Role.LIAISON) and actor.department_id == owned.department_id)
