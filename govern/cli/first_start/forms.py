"""What is typed at the first start."""

from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField, FileRequired
from wtforms import BooleanField, Field, PasswordField, RadioField, SelectField, StringField
from wtforms.validators import Length, ValidationError

from govern.kernel import clock
from govern.kernel.conventions import currency_of
from govern.kernel.countries import country_of_zone
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.forms import LONGEST_NAME, secret
from govern.people.accounts.rules.sign_in import check_password
from govern.services.cluster.forms import LONG, CountryField, a_currency, a_zone
from govern.web.base_form import FlaskForm
from govern.web.forms import Required, an_email, text_value


class FoundingForm(FlaskForm):
    cluster = StringField(_l("Cluster name"), [Required(), Length(max=LONG)])
    zone = StringField(_l("Time zone"), [Required(), a_zone])
    country = CountryField(without=_l("Based on the time zone"))
    currency = StringField(_l("Currency"))
    locale = SelectField(_l("Language"))
    name = StringField(_l("Your name"), [Required(), Length(max=LONGEST_NAME)])
    email = StringField(_l("Email address"), [Required(), an_email])
    password = PasswordField(_l("Password"))

    @property
    def chosen_country(self) -> str:
        return text_value(self.country) or country_of_zone(text_value(self.zone))

    def validate_currency(self, field: Field) -> None:
        field.data = text_value(field) or currency_of(self.chosen_country, clock.now().date())
        a_currency(self, field)

    def validate_password(self, field: Field) -> None:
        try:
            check_password(secret(field), email=text_value(self.email), name=text_value(self.name))
        except RuleBrokenError as broken:
            raise ValidationError(str(broken)) from None


class RestoreForm(FlaskForm):
    file = FileField(_l("Backup"), [FileRequired(_l("Choose the backup file."))])
    recovery_key = PasswordField(_l("Recovery key"))
    accept_flaws = BooleanField(_l("Restore despite these errors"))


class AdministratorForm(FlaskForm):
    person = RadioField(_l("Your name"), [Required()], coerce=int)
