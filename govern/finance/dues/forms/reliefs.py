"""The forms on which a relief is asked for, proposed or declined."""

from datetime import date, timedelta

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.finance.dues.forms.fields import LONG
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.standing import Standing
from govern.services.cluster.forms import DayToCome
from govern.web import formats
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import PercentField, Required

RELIEF_KINDS = {
    ReliefKind.REDUCTION: _l("Reduced dues"),
    ReliefKind.ZERO: _l("No dues"),
    ReliefKind.IN_KIND: _l("Contribution in kind"),
    ReliefKind.WAIVER: _l("Deferral: pay later"),
    ReliefKind.HOLD: _l("Keep voting rights despite arrears"),
    ReliefKind.PLAN: _l("Monthly instalments"),
    ReliefKind.WRITE_OFF: _l("Write-off"),
}
PROPOSED = tuple(kind for kind in RELIEF_KINDS if kind not in (ReliefKind.PLAN, ReliefKind.WRITE_OFF))
"""Monthly parts begin with a request of the member, a write-off with *Reduce*."""


class ReliefForm(FlaskForm):
    member = StringField(_l("Member"), [InputRequired(_l("Enter the member's name or code."))])
    kind = SelectField(_l("Type"), choices=[SelectChoice(kind.value, RELIEF_KINDS[kind]) for kind in PROPOSED])
    percent = PercentField(_l("Percentage"), [Optional(), NumberRange(0, 100)])
    amount = StringField(_l("Amount"))
    valid_from = DateField(_l("From"), [Required()])
    valid_to = DateField(_l("Until"), [InputRequired(_l("Choose an end date. The concession will end automatically."))])
    reason = TextAreaField(_l("Reason"), [Required(), Length(max=LONG)])


OFFERED = (2, 3, 4, 6, 12)
FIRST_IN = timedelta(days=14)
RELIEF_LASTS = timedelta(days=182)


class PlanRequestForm(FlaskForm):
    parts = RadioField(_l("Number of instalments"), coerce=int, default=3, validators=[Required()])
    first_on = DayToCome(_l("First instalment date"), [Required()])
    why = TextAreaField(
        _l("Reason"),
        [
            InputRequired(_l("Enter a reason. It will be shown to the people who decide on your request.")),
            Length(max=LONG),
        ],
    )

    def fill_choices(self, late_minor: int, currency: str, today: date) -> PlanRequestForm:
        """Offer the numbers of instalments, each with its share of ``late_minor``, and propose a first day."""
        shown = formats.current()
        self.parts.choices = [
            SelectChoice(
                count,
                _(
                    "%(count)s payments of about %(amount)s",
                    count=count,
                    amount=shown.money(late_minor // count, currency),
                ),
            )
            for count in OFFERED
        ]
        self.first_on.data = self.first_on.data or today + FIRST_IN
        return self


class ReliefRequestForm(FlaskForm):
    percent = RadioField(_l("Amount"), coerce=int, validators=[Required()])
    valid_to = DayToCome(_l("Until"), [InputRequired(_l("Choose an end date. The concession will end automatically."))])
    reason = TextAreaField(
        _l("Reason"),
        [
            InputRequired(_l("Enter a reason. It will be shown to the people who decide on your request.")),
            Length(max=LONG),
        ],
    )

    def fill_choices(self, standing: Standing, currency: str, today: date) -> ReliefRequestForm:
        """Offer the shares of the debt whose deferral would bring a suspended vote back, and propose a last day."""
        shown = formats.current()
        owed_minor = standing.owed_minor - standing.deferred_minor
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
    remark = TextAreaField(
        _l("Reason"), [InputRequired(_l("Give a reason for declining. The member will see it.")), Length(max=LONG)]
    )
