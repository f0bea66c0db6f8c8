"""The forms for the cluster's seal and for a signed file."""

from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField, FileRequired
from wtforms import PasswordField, StringField
from wtforms.validators import Length, Optional

from govern.web.base_form import FlaskForm


class SealForm(FlaskForm):
    file = FileField(_l("Electronic seal file"), [FileRequired(_l("Choose the electronic seal file."))])
    password = PasswordField(_l("File password"), [Optional(), Length(max=500)])
    stamp_address = StringField(_l("Time-stamp service"), [Optional(), Length(max=500)])


class SignedFileForm(FlaskForm):
    file = FileField(_l("Signed PDF"), [FileRequired(_l("Choose the PDF that you signed."))])
