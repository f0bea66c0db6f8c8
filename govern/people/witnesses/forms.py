"""A witness to name, and a mail to check."""

from flask_babel import lazy_gettext as _l
from wtforms import StringField, TextAreaField
from wtforms.validators import Length

from govern.web.base_form import FlaskForm
from govern.web.forms import Required


class WitnessForm(FlaskForm):
    """A witness's address and key, both of which come from whoever runs it."""

    address = StringField(_l("Witness address"), [Required(), Length(max=300)])
    key = StringField(_l("Witness key"), [Required(), Length(max=300)])


class PastedMailForm(FlaskForm):
    """A mail with a result, pasted to be checked. Nothing of it is stored."""

    mail = TextAreaField(_l("Email text"), [Required()])
