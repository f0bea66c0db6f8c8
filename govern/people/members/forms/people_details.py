"""A person's name, address and phone number, as the secretariat edits them."""

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, StringField
from wtforms.validators import Length, Optional

from govern.people.accounts.forms import LONGEST_CODE, LONGEST_NAME, an_email
from govern.web.forms import EditForm, Required


class PersonDetailsForm(EditForm):
    name = StringField(_l("Full name"), [Required(), Length(max=LONGEST_NAME)])
    email = StringField(_l("Email address"), [Optional(), an_email])
    with_members = BooleanField()
    phone = StringField(_l("Phone"), [Length(max=LONGEST_CODE)])
