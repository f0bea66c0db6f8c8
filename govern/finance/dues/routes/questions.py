"""What a stand-in reads and answers about a relief, a payment plan or a write-off."""

from flask_babel import gettext as _

from govern.extensions import db
from govern.finance.dues.actions.declarations import approve_relief, refuse_relief
from govern.finance.dues.forms.reliefs import RELIEF_KINDS
from govern.finance.dues.models import InvoicePlan, Relief
from govern.finance.dues.queries.declarations import get_relief
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.queries.reductions import reduction_of
from govern.finance.dues.rules.declarations import AT_ASSESSMENT, ReliefKind
from govern.finance.dues.rules.reductions import CAUSE_NAMES
from govern.finance.invoices.queries.invoices import get_invoice
from govern.kernel.currency import Money
from govern.kernel.messages import shown
from govern.people.accounts.routes.stand_in import Question
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.rules.shape import Fact
from govern.web import formats


def ask_about_relief(relief_id: int) -> Question:
    relief = get_relief(relief_id)
    plan = db.session.get(InvoicePlan, relief.id)
    notes = []
    if relief.kind not in AT_ASSESSMENT:
        effect = Forecast({relief.member_id}, today_here()).of_relief(relief, plan)
        sentences = [str(sentence) for sentence in effect.sentences]
        notes.append(" ".join([_("If it is approved:"), *sentences]))
    return Question(
        _("Approve"),
        agree=lambda actor: approve_relief(actor, relief),
        refuse=lambda actor: refuse_relief(actor, relief),
        facts=_list_facts(relief, plan),
        notes=notes,
    )


def _list_facts(relief: Relief, plan: InvoicePlan | None) -> list[Fact]:
    currency = get_cluster().currency
    if relief.kind is ReliefKind.WRITE_OFF:
        reduction = reduction_of(relief)
        return [
            Fact(_("Reason"), CAUSE_NAMES[reduction.cause]),
            Fact(_("Amount"), Money(reduction.minor, currency)),
            Fact(_("Invoice"), reduction.invoice.number if reduction.invoice else ""),
        ]
    facts = [Fact(_("Concession"), str(RELIEF_KINDS[relief.kind]))]
    if relief.percent:
        facts.append(Fact(_("Amount"), formats.current().percent(relief.percent, 100)))
    if relief.amount_minor:
        facts.append(Fact(_("Amount"), Money(relief.amount_minor, currency)))
    facts.append(Fact(_("Start date"), relief.valid_from))
    facts.append(Fact(_("Last day"), relief.valid_to))
    facts.append(Fact(_("Instalments"), relief.parts))
    if plan is not None:
        facts.append(Fact(_("Invoice"), get_invoice(plan.invoice_id).number))
        facts += [Fact(shown(due_on), Money(minor, currency)) for due_on, minor in plan.instalments]
    return facts
