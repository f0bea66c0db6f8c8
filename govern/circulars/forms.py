"""What is typed into a circular."""

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import SelectField, StringField, TextAreaField
from wtforms.validators import DataRequired, Length

from govern.circulars.rules import LONGEST_SUBJECT, LONGEST_TEXT


class CircularForm(FlaskForm):
    """``reason`` is asked only for what the competition guard holds."""

    body = SelectField(_l("Send to"), coerce=int)
    subject = StringField(_l("Title"), [DataRequired(_l("Give a title.")), Length(max=LONGEST_SUBJECT)])
    text = TextAreaField(_l("Text"), [DataRequired(_l("Write the text.")), Length(max=LONGEST_TEXT)])
    reason = TextAreaField(_l("Why competitors may read it"), [Length(max=LONGEST_TEXT)])
