"""What the treasurer and the departments are told of their money."""

from collections.abc import Iterable

from govern.budgets.models import Statement
from govern.budgets.queries.plans import BudgetLine, explain_hold
from govern.budgets.rules.spending import Usage
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.reviews.mails.readers import Reader, liaisons_of, secretariat, send, treasurers
from govern.services.cluster.queries import get_cluster
from govern.services.notifications.rules.shape import Fact, Facts, Words


def _list_concerned(payers: Iterable[int]) -> list[Reader]:
    """Return the treasurer, or the secretariat where there is none, and the accepted liaisons of these payers."""
    people = treasurers() or secretariat()
    for payer in payers:
        people += [liaison for liaison in liaisons_of(payer) if liaison.invitation is None]
    return people


def tell_paid_on_hold(line: BudgetLine, leg_id: int, amount: Money) -> None:
    """Tell the treasurer and the line's payers that money was paid during a review or an objection."""

    def letter(_reader: Reader) -> Words:
        name = f"{line.code} {line.title}"
        facts = [Fact(_("Budget line"), name, wraps=True), Fact(_("Paid"), amount)]
        return Words(
            subject=_("Paid during a review or objection: %(line)s", line=name),
            text=[
                _("A payment was made while the budget line was under review or subject to an objection."),
                Facts(facts),
                explain_hold(line).reason,
            ],
            button=(_("See the payment"), f"/budgets/held/{leg_id}"),
        )

    send(f"held-cost:{leg_id}", _list_concerned(line.payers), letter)


def tell_overspent(  # noqa: PLR0913 - two of them only say who is told
    cause: str, year: int, line: BudgetLine, usage: Usage, *, payers: Iterable[int] = (), booked_by: int | None = None
) -> None:
    """Tell the treasurer and the line's payers that it is over budget. ``payers`` are told besides.

    ``booked_by``: the id of the user who booked the cost, and so reads the warning on its page.
    """

    def letter(_reader: Reader) -> Words:
        name = f"{line.code} {line.title}"
        currency = get_cluster().currency
        facts = [
            Fact(_("Budget line"), name, wraps=True),
            Fact(_("Planned"), Money(usage.planned, currency)),
            Fact(_("Spent or committed"), Money(usage.used, currency)),
            Fact(_("Over budget"), Money(usage.over, currency)),
        ]
        return Words(
            subject=_("Over budget: %(title)s", title=name),
            text=[_("This budget line is overspent. No funder will be charged more than its share."), Facts(facts)],
            button=(_("See the budget"), f"/budgets/{year}"),
        )

    readers = [reader for reader in _list_concerned({*line.payers, *payers}) if reader.user.id != booked_by]
    send(f"overspent:{cause}", readers, letter)


def write_statement_mail(statement: Statement, department: str, _reader: Reader) -> Words:
    facts = [Fact(_("Department"), department, wraps=True), Fact(_("Expenses up to and including"), statement.to_on)]
    return Words(
        subject=_("How your department's money was used"),
        text=[
            _(
                "A new statement is available. It lists each expense, with your department's share and the "
                "supporting documents."
            ),
            Facts(facts),
        ],
        button=(_("See the statement"), f"/budgets/statements/{statement.id}"),
    )
