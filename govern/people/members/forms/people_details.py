"""A person's name, address and phone number, as the secretariat edits them."""

from collections.abc import Sequence

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, HiddenField, StringField
from wtforms.validators import Length, Optional

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.people.accounts.forms import LONGEST_CODE, LONGEST_NAME
from govern.web.base_form import FlaskForm
from govern.web.forms import EditForm, Required, an_email


class SharedMailboxForm(FlaskForm):
    """A question that appears only where a person is given somebody else's address."""

    asked_address = HiddenField()
    shares_mailbox = BooleanField(_l("Yes, it is a shared mailbox"))

    def check_mailbox(self, email: str, others: Sequence[str]) -> None:
        """Raise InputError, with the question on the form, until it is answered for this very address."""
        if not others:
            return
        if self.shares_mailbox.data and self.asked_address.data == email.lower():
            return
        self.asked_address.data = email.lower()
        self.shares_mailbox.data = False
        raise InputError(_("This email address is already used by %(names)s. Is it a shared mailbox?", names=others))


class PersonDetailsForm(SharedMailboxForm, EditForm):
    name = StringField(_l("Full name"), [Required(), Length(max=LONGEST_NAME)])
    email = StringField(_l("Email address"), [Optional(), an_email])
    with_members = BooleanField()
    phone = StringField(_l("Phone"), [Length(max=LONGEST_CODE)])
