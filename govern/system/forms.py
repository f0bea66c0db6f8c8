"""The recovery key typed back, and findings with the reason to accept them."""

from flask_babel import lazy_gettext as _l
from wtforms import HiddenField, TextAreaField
from wtforms.validators import InputRequired, Length

from govern.web.base_form import FlaskForm
from govern.web.forms import CheckboxList, Required


class RecoveryKeyForm(FlaskForm):
    """``shown``: the new key, which travels with the form because the server must not keep it."""

    shown = HiddenField()
    typed = TextAreaField(_l("Paste the key from where you saved it"), [Required(), Length(max=2000)])


class ProposalForm(FlaskForm):
    findings = CheckboxList(_l("Errors to accept"), [InputRequired(_l("Choose at least one error."))])
    reason = TextAreaField(
        _l("How did these errors happen, and why can they be left uncorrected?"), [Required(), Length(max=2000)]
    )
