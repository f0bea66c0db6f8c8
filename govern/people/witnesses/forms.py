"""A witness to name, and a mail to check."""

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import StringField, TextAreaField
from wtforms.validators import DataRequired, Length


class WitnessForm(FlaskForm):
    """Whoever runs the witness gives both."""

    address = StringField(_l("Address of the witness"), [DataRequired(), Length(max=300)])
    key = StringField(_l("Key of the witness"), [DataRequired(), Length(max=300)])


class PastedMailForm(FlaskForm):
    """Nothing of it is stored."""

    mail = TextAreaField(_l("Text of the mail"), [DataRequired()])
