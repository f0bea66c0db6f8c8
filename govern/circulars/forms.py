"""What is typed into a circular."""

from flask_babel import lazy_gettext as _l
from flask_wtf.file import MultipleFileField
from wtforms import SelectField, StringField, TextAreaField
from wtforms.validators import Length

from govern.circulars.rules import LONGEST_SUBJECT, LONGEST_TEXT
from govern.services.attachments.forms import ask_about_unseen
from govern.web.base_form import FlaskForm
from govern.web.forms import CheckboxList, Required


class CircularForm(FlaskForm):
    """``reason`` is asked only for what the competition guard holds."""

    body = SelectField(_l("Send to"), coerce=int)
    categories = CheckboxList(_l("Categories"))
    subject = StringField(_l("Title"), [Required(), Length(max=LONGEST_SUBJECT)])
    text = TextAreaField(_l("Text"), [Required(), Length(max=LONGEST_TEXT)])
    files = MultipleFileField(_l("Files"), [ask_about_unseen])
    reason = TextAreaField(_l("Reason for sharing this with competitors"), [Length(max=LONGEST_TEXT)])
