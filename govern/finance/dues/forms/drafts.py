"""The forms that save the text of a drafted tariff and put it in force."""

from flask_babel import lazy_gettext as _l
from wtforms import IntegerField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange

from govern.finance.dues.forms.fields import LONG
from govern.finance.dues.forms.small_amount import small_amount_field
from govern.web.base_form import FlaskForm
from govern.web.forms import EditForm, Required


class DraftForm(EditForm):
    from_year = IntegerField(_l("Start year"), [Required(), NumberRange(1900, 2200)])
    document = TextAreaField(_l("Fee scale"), [Required()])
    small_amount = small_amount_field()


class DecisionForm(FlaskForm):
    adopted_by = StringField(
        _l("Adopted by"), [InputRequired(_l("Enter the decision that this is based on.")), Length(max=LONG)]
    )


class CorrectionForm(FlaskForm):
    adopted_by = StringField(
        _l("Adopted by"), [InputRequired(_l("Enter the decision that this is based on.")), Length(max=LONG)]
    )
    reason = StringField(_l("Reason"), [Required(), Length(max=LONG)])
