"""The short form for a cost or a refund."""

from collections.abc import Sequence

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from wtforms import HiddenField, SelectField, StringField
from wtforms.validators import Length

from govern.finance.ledger.forms.books import LONG, MoneyForm, offer_use, with_chosen_use
from govern.finance.ledger.queries.chart import account_label, list_accounts
from govern.finance.ledger.queries.costs import offer_uses
from govern.finance.ledger.rules.chart import WRITTEN_OFF, AccountKind
from govern.finance.ledger.rules.costs import Booked, Same, TypedCost
from govern.finance.ledger.rules.debts import Debt, Fit, describe_debt
from govern.kernel import messages
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, QuestionError
from govern.kernel.messages import pgettext
from govern.services.cluster.queries import get_cluster
from govern.web.amounts import minor_typed, read_amount
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, Required, date_value, text_value

UNPAID = "unpaid"
NEW = "new"


class CostForm(MoneyForm):
    """``debt``: the unpaid cost from which the form was opened.

    ``offered``: the boxes that the page has shown. ``proposed``: those that it has ticked.
    """

    refund = HiddenField()
    debt = HiddenField()
    on = DateField(_l("Date"), [Required()])
    supplier = StringField(_l("Supplier"), [Required(), Length(max=LONG)])
    amount = StringField(_l("Amount"), [Required(), Length(max=40)])
    deposit = StringField(_l("Less the deposit paid in an earlier year"), [Length(max=40)])
    invoice = StringField(pgettext("tax invoice", "Invoice number"), [Length(max=LONG)])
    line = SelectField(_l("Budget line"), validate_choice=False)
    account = SelectField(_l("Account"), validate_choice=False)
    paid = SelectField(_l("Paid from"), [Required()], validate_choice=False)
    file = FileField(_l("Supporting document"))
    known = CheckboxList(_l("Does this transaction match any of these items?"), validate_choice=False)
    offered = HiddenField()
    proposed = HiddenField()

    def __init__(self, **values: object) -> None:
        super().__init__(**values)
        self.debts: dict[str, Debt] = {}
        self.booked: dict[str, Booked] = {}
        self.likely: list[str] = []
        self.meanings: dict[str, str] = {}
        self.labels: dict[str, str] = {}
        self.needs_answer = False

    def prepare(self) -> None:
        """Fill in the budget lines and the accounts to choose from."""
        self.line.choices = with_chosen_use(offer_use(offer_uses()), self.line.data)
        cost_accounts = [
            SelectChoice("", _("Usual account for this budget line") if self.line.choices else _("Choose"))
        ]
        money_accounts = [SelectChoice("", _("Choose"))]
        for account in list_accounts(usable=True):
            choice = SelectChoice(account.code, account_label(account.code, account.name))
            if account.cash:
                money_accounts.append(choice)
            elif account.kind == AccountKind.EXPENSE and account.code != WRITTEN_OFF:
                cost_accounts.append(choice)
        money_accounts.append(SelectChoice(UNPAID, _("Not received yet") if self.refund.data else _("Not paid yet")))
        self.account.choices = cost_accounts
        self.paid.choices = money_accounts

    def read(self) -> TypedCost:
        minor = minor_typed(text_value(self.amount), get_cluster().currency)
        if minor <= 0:
            raise InputError(_("Each amount must be more than 0."))
        if self.on.data is None:
            raise InputError(_("Choose today or an earlier date."))
        paid = text_value(self.paid)
        return TypedCost(
            on=date_value(self.on),
            supplier=text_value(self.supplier),
            minor=-minor if self.refund.data else minor,
            paid_from="" if paid == UNPAID else paid,
            invoice=text_value(self.invoice),
            line=text_value(self.line),
            account=text_value(self.account),
        )

    def read_deposit(self) -> int:
        minor = read_amount(text_value(self.deposit), get_cluster().currency) or 0
        return -minor if self.refund.data else minor

    def offer(self, fit: Fit, same: Sequence[Same]) -> None:
        """Give the form its boxes: unpaid costs that it may pay, and entries that it may repeat."""
        currency = get_cluster().currency
        for debt in fit.debts:
            key = f"debt-{debt.leg_id}"
            self.debts[key] = debt
            self.labels[key] = debt.name
            self.meanings[key] = str(describe_debt(debt, currency))
        for booked, _is_likely in same:
            key = f"entry-{booked.entry_id}"
            self.booked[key] = booked
            self.labels[key] = booked.name
            amount = Money(abs(booked.minor), currency)
            note = messages.gettext("%(amount)s, already recorded on %(day)s.", amount=amount, day=booked.on)
            self.meanings[key] = str(note)
        self.known.offer(self.labels)
        self.likely = [f"debt-{share.debt.leg_id}" for share in fit.shares]
        if not self.likely:
            self.likely = [f"entry-{booked.entry_id}" for booked, is_likely in same if is_likely]

    def require_answer(self) -> None:
        """Add a box for "none of these". An offer that appears while somebody types is easily overlooked."""
        self.needs_answer = bool(self.labels)
        # The form for a payment has no budget line, so it cannot record anything else.
        if self.labels and not self.debt.data:
            self.known.offer(self.labels | {NEW: _("No, none of these")})

    def is_as_shown(self) -> bool:
        """Return whether the page has these boxes and this proposal already."""
        shown = text_value(self.offered).split(), text_value(self.proposed).split()
        return shown == (list(self.labels), self.likely)

    def tick_likely(self) -> None:
        """Tick the likely boxes, except where the person has changed what the page proposed before."""
        ticked = set(self.known.data or ())
        if not set(self.labels) <= set(text_value(self.offered).split()):
            # That answer was not about the new boxes.
            ticked.discard(NEW)
        proposed = set(text_value(self.proposed).split())
        self.known.data = sorted((set(self.likely) - (proposed - ticked)) | (ticked - proposed))
        self.proposed.data = " ".join(self.likely)
        self.offered.data = " ".join(self.labels)

    def read_known(self) -> tuple[list[Debt], list[Booked]]:
        """Return what is ticked. Ask first if the page has not shown a box, or has shown one that is gone."""
        keys = set(self.labels)
        ticked = set(self.known.data or ())
        is_new = NEW in ticked
        ticked.discard(NEW)
        is_unanswered = self.needs_answer and not (ticked or is_new)
        if is_unanswered or not keys <= set(text_value(self.offered).split()):
            self.tick_likely()
            raise QuestionError(
                _("Nothing has been saved yet. First say whether what you entered matches one of the entries below.")
            )
        if not ticked <= keys:
            self.tick_likely()
            raise QuestionError(
                _("The items you ticked no longer match what you entered. Check the form and submit it again.")
            )
        debts = [debt for key, debt in self.debts.items() if key in ticked]
        booked = [each for key, each in self.booked.items() if key in ticked]
        if booked and not debts and self.debt.data:
            # Whatever is ticked on the form for a payment is that payment.
            debts = [debt for debt in self.debts.values() if str(debt.leg_id) == self.debt.data]
        if ticked and is_new:
            raise InputError(_("Tick the matching items or “No, none of these”, but not both."))
        return sorted(debts, key=lambda debt: (debt.on, debt.leg_id)), booked
