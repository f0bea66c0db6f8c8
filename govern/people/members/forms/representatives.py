"""Forms that appoint and invite the people who act for a member."""

from collections.abc import Mapping

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import Field, IntegerField, RadioField, SelectField, StringField
from wtforms.validators import InputRequired, Length, NumberRange, Optional, ValidationError

from govern.kernel.actor import Role
from govern.people.accounts.forms import WhoseForm, a_usable_address
from govern.people.members.forms.fields import LONG
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import Required, text_value

ROLE_NAMES = {
    Role.DELEGATE: _l("Voting representative"),
    Role.ALTERNATE: _l("Deputy"),
    Role.DUES_CONTACT: _l("Dues contact"),
    Role.MEMBER_ADMIN: _l("Administrator"),
}
ROLE_MEANINGS = {
    Role.DELEGATE.value: _l("Votes and speaks on behalf of the member. Only one person can have this role at a time."),
    Role.ALTERNATE.value: _l("Votes when the voting representative does not."),
    Role.DUES_CONTACT.value: _l("Sees what the member owes and receives its invoices. Cannot vote."),
    Role.MEMBER_ADMIN.value: _l("Manages the member's representatives and details. Cannot vote."),
}


class RepresentativeForm(WhoseForm):
    email = StringField(_l("Email address"), [Required(), a_usable_address])
    name = StringField(_l("Full name"), [Length(max=LONG)])
    role = SelectField(
        _l("Role"), [Required()], choices=[SelectChoice(role.value, name) for role, name in ROLE_NAMES.items()]
    )
    rank = IntegerField(_l("Order of precedence among deputies"), [Optional(), NumberRange(1, 99)])
    valid_from = DateField(_l("Start date"), [Required()])
    valid_to = DateField(_l("Last day"), [Optional()])
    document = StringField(
        _l("Document"), [InputRequired(_l("Enter the details of this person's appointment document."))]
    )


class InvitationsForm(FlaskForm):
    document = StringField(_l("Document"), [InputRequired(_l("State which document appoints these people."))])


class DeputyForm(WhoseForm):
    """A deputy for the days of an absence: a colleague's user id, or 0 with a typed name and address."""

    deputy = RadioField(
        _l("Person who will vote on your behalf"),
        [InputRequired(_l("Choose who will vote on your behalf."))],
        coerce=int,
    )
    email = StringField(_l("Email address"))
    name = StringField(_l("Full name"), [Length(max=LONG)])
    valid_from = DateField(_l("Start date"), [Required()])
    valid_to = DateField(_l("Last day"), [Required()])

    def offer(self, colleagues: Mapping[int, str]) -> DeputyForm:
        choices = [SelectChoice(key, name) for key, name in colleagues.items()]
        self.deputy.choices = [*choices, SelectChoice(0, _("Somebody else"))]
        return self

    def validate_email(self, field: Field) -> None:
        if self.deputy.data == 0:
            a_usable_address(self, field)

    def validate_name(self, field: Field) -> None:
        if self.deputy.data == 0 and not text_value(field):
            raise ValidationError(_l("Enter the person's full name."))
