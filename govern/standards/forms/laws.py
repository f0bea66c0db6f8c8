"""The forms for a law, and for a change in it."""

from flask_babel import lazy_gettext as _l
from wtforms import SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, Optional, Regexp

from govern.web.base_form import FlaskForm
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required

A_LINK = Regexp(r"https?://\S+\s*$", message=_l("Enter the full address, beginning with https://."))


class LawForm(FlaskForm):
    code = StringField(_l("Code"), [Required(), Length(max=12)], description=_l("For example, FLR."))
    title = StringField(_l("Name"), [Required()])
    level = SelectField(_l("Jurisdiction"))
    link = StringField(_l("Link to the text"), [Optional(), A_LINK])


class EditLawForm(EditForm):
    title = StringField(_l("Name"), [Required()])
    link = StringField(_l("Link to the text"), [Optional(), A_LINK])


class ChangeForm(FlaskForm):
    instrument = SelectField(_l("Law"), [Required()])
    article = StringField(_l("Article"), [InputRequired(_l("Enter the article, for example art. 22."))])
    from_on = DateField(_l("Date of change"), [Required()])
    note = TextAreaField(_l("Changes"))
