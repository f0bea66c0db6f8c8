"""What a member in arrears asks for, and the answer."""

from datetime import date, timedelta

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import RadioField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length

from govern.finance.dues.rules.standing import Standing
from govern.services.cluster.forms import DayToCome
from govern.web import formats
from govern.web.forms import Required

LONG = 300
OFFERED = (2, 3, 4, 6, 12)
FIRST_IN = timedelta(days=14)
RELIEF_LASTS = timedelta(days=182)


class PlanRequestForm(FlaskForm):
    """To pay what is late in monthly parts."""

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
    """To pay a share of what is owed later."""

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
    """Why not."""

    remark = TextAreaField(_l("Why not"), [InputRequired(_l("Say why not; the member reads it.")), Length(max=LONG)])
