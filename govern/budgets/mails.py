"""What the treasurer and the departments are told of their money."""

from collections.abc import Iterable
from typing import Any

from govern.budgets.models import Statement
from govern.budgets.queries.plans import BudgetLine, explain_hold
from govern.budgets.rules.spending import Usage
from govern.kernel.actor import Capacity, Role
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import list_holders
from govern.reviews.mails import liaisons_of, secretariat, send
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.actions.formats import link
from govern.services.notifications.rules.shape import Fact, Facts, Words


def _list_concerned(payers: Iterable[int]) -> list[tuple[Any, str]]:
    """Return the treasurer, or the secretariat where there is none, and the liaisons of these payers."""
    treasurers = [(user, Capacity.OFFICE) for user in list_holders({Role.TREASURER}, today_here())]
    people: list[tuple[Any, str]] = list(treasurers or secretariat())
    for payer in payers:
        people += liaisons_of(payer)
    return people


def tell_paid_on_hold(line: BudgetLine, leg_id: int, amount: Money) -> None:
    """Tell the treasurer and the line's payers that money was paid during a review or an objection."""

    def letter(role: str) -> Words:
        name = f"{line.code} {line.title}"
        facts = [Fact(_("Budget line"), name, wraps=True), Fact(_("Paid"), amount)]
        return Words(
            subject=_("Paid during a review or objection: %(line)s", line=name),
            text=[_("Money was paid during a review or objection."), Facts(facts), explain_hold(line).reason],
            button=(_("See the payment"), link(f"/budgets/held/{leg_id}", role)),
        )

    send(f"held-cost:{leg_id}", _list_concerned(line.payers), letter)


def tell_overspent(cause: str, year: int, line: BudgetLine, usage: Usage, payers: Iterable[int] = ()) -> None:
    """Tell the treasurer and the line's payers that it is over budget. ``payers`` are told besides."""

    def letter(role: str) -> Words:
        name = f"{line.code} {line.title}"
        currency = get_cluster().currency
        facts = [
            Fact(_("Budget line"), name, wraps=True),
            Fact(_("Planned"), Money(usage.planned, currency)),
            Fact(_("Spent or ordered"), Money(usage.used, currency)),
            Fact(_("Over budget"), Money(usage.over, currency)),
        ]
        return Words(
            subject=_("Over budget: %(title)s", title=name),
            text=[_("This line is over its budget. No payer is charged more than its share."), Facts(facts)],
            button=(_("See the budget"), link(f"/budgets/{year}", role)),
        )

    send(f"overspent:{cause}", _list_concerned({*line.payers, *payers}), letter)


def write_statement_mail(statement: Statement, department: str, role: str) -> Words:
    facts = [Fact(_("Department"), department, wraps=True), Fact(_("Costs up to"), statement.to_on)]
    return Words(
        subject=_("How your department's money was used"),
        text=[_("A new statement lists each cost with your share and the supporting documents."), Facts(facts)],
        button=(_("See the statement"), link(f"/budgets/statements/{statement.id}", role)),
    )
