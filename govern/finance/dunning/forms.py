"""Shapes of what is typed on the pages of reminders."""

import re

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, IntegerField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.finance.dunning.rules.schedule import Level, Terms
from govern.kernel.errors import InputError
from govern.services.cluster.forms import DayToCome
from govern.web.amounts import amount_for_form, minor_typed
from govern.web.base_form import FlaskForm
from govern.web.forms import EditForm, Required, text_value

LINE = re.compile(r"(\d{1,4})(?:\s+(\S+))?")


class TermsForm(EditForm):
    levels = TextAreaField(_l("Reminder levels"), [InputRequired(_l("Enter one reminder level per line."))])
    tolerance = StringField(_l("Do not send reminders for amounts up to"))
    bank_days = IntegerField(_l("Maximum age of the latest bank statement, in days"), [Optional(), NumberRange(0, 90)])
    gap_days = IntegerField(_l("Days between reminders"), [Required(), NumberRange(0, 365)])

    def show(self, terms: Terms, currency: str) -> TermsForm:
        self.levels.data = "\n".join(
            f"{level.days} {amount_for_form(level.fee_minor, currency)}" if level.fee_minor else str(level.days)
            for level in terms.levels
        )
        self.tolerance.data = amount_for_form(terms.tolerance_minor, currency)
        self.bank_days.data = terms.bank_days
        self.gap_days.data = terms.gap_days
        return self

    def read(self, currency: str) -> Terms:
        """The terms as typed; InputError naming the lines that are no level."""
        levels = []
        faults = []
        for number, line in enumerate(text_value(self.levels).splitlines(), 1):
            found = LINE.fullmatch(line.strip())
            if found is None:
                faults.append(
                    _(
                        "Line %(number)s must contain a number of days, followed by a fee if there is one. "
                        "For example, “45” or “75 10.00”.",
                        number=number,
                    )
                )
                continue
            levels.append(Level(int(found[1]), minor_typed(found[2], currency) if found[2] else 0))
        if faults:
            raise InputError(faults)
        tolerance = minor_typed(text_value(self.tolerance) or "0", currency)
        return Terms(tuple(levels), tolerance, self.bank_days.data, self.gap_days.data or 0)


class TextForm(FlaskForm):
    level = IntegerField(_l("Level"), [InputRequired(_l("Enter the reminder level, such as 1.")), NumberRange(1, 5)])
    language = StringField(
        _l("Language"), [InputRequired(_l("Enter the language code, such as en.")), Length(min=2, max=8)]
    )
    subject = StringField(_l("Subject"), [Required(), Length(max=200)])
    body = TextAreaField(_l("Text"), [Required(), Length(max=8000)])


class OverrideForm(EditForm):
    extra_days = IntegerField(_l("Extra days"), [Optional(), NumberRange(0, 365)])
    language = StringField(_l("Language"), [Length(max=8)])
    no_fee = BooleanField(_l("No fee"))


class HoldForm(FlaskForm):
    until_on = DayToCome(_l("Until"), [Required()])
    reason = StringField(_l("Reason"), [Required(), Length(max=200)])
