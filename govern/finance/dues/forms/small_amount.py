"""The field for the small amount, on its own page and on the forms of the first tariff."""

from typing import Any

from flask_babel import lazy_gettext as _l
from wtforms import StringField
from wtforms.validators import Length

from govern.web.base_form import FlaskForm
from govern.web.forms import Required

MEANING = _l(
    "If a member's total overdue amount is within this limit, it gets no reminders, keeps its voting rights and is "
    "not proposed for exclusion. One person can write off up to this amount per member each year without a second "
    "approval."
)


def small_amount_field(*validators: Any) -> StringField:
    return StringField(_l("Write-off limit"), [*validators, Length(max=40)], description=MEANING)


class SmallAmountForm(FlaskForm):
    amount = small_amount_field(Required())
