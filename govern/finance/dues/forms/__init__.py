"""Shapes of what is typed on the pages of dues. Amounts are typed in major units with a dot."""

from datetime import date, timedelta

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import FileField
from wtforms import (
    BooleanField,
    DateField,
    Field,
    HiddenField,
    IntegerField,
    RadioField,
    SelectField,
    StringField,
    TextAreaField,
)
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, NumberRange, Optional, ValidationError

from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.standing import Standing
from govern.finance.invoices.forms import SenderForm
from govern.finance.ledger.forms import OnceForm
from govern.kernel.errors import InputError
from govern.services.cluster.forms import DayToCome
from govern.services.cluster.queries import today_here
from govern.tables.days import read_day
from govern.web import formats
from govern.web.amounts import minor_typed
from govern.web.forms import EditForm, Required, text_value

LONG = 300


def until_today(_form: FlaskForm, field: Field) -> None:
    """An invoice or a payment of a day to come would count for nothing until then, and be sent to nobody."""
    if field.data and field.data > today_here():
        raise ValidationError(_("Choose today or an earlier day."))


class PaymentForm(OnceForm):
    member = StringField(_l("From"), [InputRequired(_l("Type the name or the code of the member."))])
    amount = StringField(_l("Amount"), [Required()])
    received_on = DateField(_l("Received on"), [Required(), until_today])
    reference = StringField(_l("Reference"), [Length(max=LONG)])
    another = BooleanField(_l("This is another payment"))
    asks_if_another = False


class UndoForm(OnceForm):
    on = DateField(_l("Day"), [Required(), until_today])
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])


class ReversalForm(UndoForm):
    returned = BooleanField(_l("The bank sent the money back"))


class CreditNoteForm(UndoForm):
    """A credit note; without an amount over the whole invoice."""

    amount = StringField(_l("Amount"), [Length(max=LONG)])


class MovementForm(UndoForm):
    amount = StringField(_l("Amount"), [Required(), Length(max=LONG)])


class RecoveryForm(OnceForm):
    amount = StringField(_l("Amount"), [Required(), Length(max=LONG)])


class WriteOffForm(FlaskForm):
    amount = StringField(_l("Amount"), [Required(), Length(max=LONG)])
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])


class PlanForm(FlaskForm):
    parts = TextAreaField(_l("Instalments"), [InputRequired(_l("Write one instalment a line."))])
    document = StringField(_l("Document"), [InputRequired(_l("Name the document that contains the agreement."))])

    def read(self, currency: str) -> list[tuple[date, int]]:
        """(due day, minor units) of each line "2027-01-31 225.00"; InputError naming the lines that are not so."""
        parts, faults = [], []
        for number, line in enumerate(text_value(self.parts).splitlines(), 1):
            words = line.split()
            try:
                day, amount = words
                parts.append((read_day(day), minor_typed(amount, currency)))
            except (ValueError, InputError):
                faults.append(
                    _("Line %(number)s is not a day and an amount, such as 2027-01-31 225.00.", number=number)
                )
        if faults:
            raise InputError(faults)
        return parts


class IssueForm(OnceForm):
    issued_on = DateField(_l("Day of issue"), [Required(), until_today])


class FirstIssueForm(IssueForm, SenderForm):
    """The same, and who bills, while nobody has said it."""


OPENING_FIELDS = {
    "member": _l("Member: code or name"),
    "due_on": _l("Due day"),
    "amount": _l("Amount"),
    "reference": _l("Reference"),
}


class OpeningForm(FlaskForm):
    """A file of open items and the day the books begin; ``text`` and ``mapping`` carry it on to the booking."""

    file = FileField(_l("File"))
    on = DateField(_l("Books begin on"), [Required()])
    text = TextAreaField(validators=[Length(max=4_000_000)])
    mapping = HiddenField(validators=[Length(max=20_000)])
    step = HiddenField()


class UnitsForm(FlaskForm):
    year = IntegerField(_l("Year"), [Required(), NumberRange(1900, 2200)])
    unit = SelectField(_l("What"))
    value = StringField(_l("Figure"), [InputRequired(_l("Type the figure, such as 120.")), Length(max=LONG)])
    evidence = StringField(_l("Evidence"), [Length(max=LONG)])


class RecordUnitsForm(UnitsForm):
    """The same typed by the secretariat for a member."""

    member = StringField(_l("Member"), [InputRequired(_l("Type the name or the code of the member."))])


class QueryForm(FlaskForm):
    remark = TextAreaField(_l("Question"), [Required(), Length(max=LONG)])


RELIEF_KINDS = {
    ReliefKind.REDUCTION: _l("Less dues"),
    ReliefKind.ZERO: _l("No dues"),
    ReliefKind.IN_KIND: _l("Contribution in kind"),
    ReliefKind.WAIVER: _l("Deferral: pay later"),
    ReliefKind.HOLD: _l("Vote in spite of late dues"),
    ReliefKind.PLAN: _l("Monthly parts"),
    ReliefKind.WRITE_OFF: _l("Write-off"),
}
PROPOSED = tuple(kind for kind in RELIEF_KINDS if kind not in (ReliefKind.PLAN, ReliefKind.WRITE_OFF))
"""Monthly parts begin with a request of the member, a write-off on its statement."""


class ReliefForm(FlaskForm):
    member = StringField(_l("Member"), [InputRequired(_l("Type the name or the code of the member."))])
    kind = SelectField(_l("Kind"), choices=[SelectChoice(kind.value, RELIEF_KINDS[kind]) for kind in PROPOSED])
    percent = IntegerField(_l("Percentage"), [Optional(), NumberRange(0, 100)])
    amount = StringField(_l("Amount"))
    valid_from = DateField(_l("From"), [Required()])
    valid_to = DateField(_l("Until"), [InputRequired(_l("Choose the last day; a relief ends by itself."))])
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])


class DraftForm(EditForm):
    from_year = IntegerField(_l("From year"), [Required(), NumberRange(1900, 2200)])
    document = TextAreaField(_l("Tariff"), [Required()])


class DecisionForm(FlaskForm):
    adopted_by = StringField(_l("Adopted by"), [InputRequired(_l("Name the decision.")), Length(max=LONG)])


OFFERED = (2, 3, 4, 6, 12)
FIRST_IN = timedelta(days=14)
RELIEF_LASTS = timedelta(days=182)


class PlanRequestForm(FlaskForm):
    parts = RadioField(_l("How many parts"), coerce=int, default=3, validators=[Required()])
    first_on = DayToCome(_l("First part on"), [Required()])
    why = TextAreaField(_l("Why"), [InputRequired(_l("Say why; those who decide read it.")), Length(max=LONG)])

    def show(self, late_minor: int, currency: str, today: date) -> "PlanRequestForm":
        shown = formats.current()
        self.parts.choices = [
            SelectChoice(
                count,
                _("%(count)s times about %(amount)s", count=count, amount=shown.money(late_minor // count, currency)),
            )
            for count in OFFERED
        ]
        self.first_on.data = self.first_on.data or today + FIRST_IN
        return self


class ReliefRequestForm(FlaskForm):
    percent = RadioField(_l("How much"), coerce=int, validators=[Required()])
    valid_to = DayToCome(_l("Until"), [InputRequired(_l("Choose the last day; a relief ends by itself."))])
    reason = TextAreaField(_l("Reason"), [InputRequired(_l("Say why; those who decide read it.")), Length(max=LONG)])

    def show(self, standing: Standing, currency: str, today: date) -> "ReliefRequestForm":
        """Offer the shares that bring a suspended vote back, with their amounts, and end in half a year."""
        shown, owed_minor = formats.current(), standing.owed_minor - standing.deferred_minor
        self.percent.choices = [
            SelectChoice(
                share,
                _("%(share)s %%, %(amount)s", share=share, amount=shown.money(owed_minor * share // 100, currency)),
            )
            for share in (25, 50, 75, 100)
            if owed_minor * share // 100 >= standing.suspending_minor
        ]
        self.valid_to.data = self.valid_to.data or today + RELIEF_LASTS
        return self


class DeclineForm(FlaskForm):
    remark = TextAreaField(_l("Why not"), [InputRequired(_l("Say why not; the member reads it.")), Length(max=LONG)])
