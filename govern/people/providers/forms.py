"""What the provider's administrator hands over."""

from flask_babel import lazy_gettext as _l
from wtforms import PasswordField, StringField
from wtforms.validators import Length

from govern.web.forms import EditForm, Required


class ProviderForm(EditForm):
    """The secret is never shown; left empty, the stored one stays."""

    name = StringField(_l("Name"), [Required(), Length(max=60)])
    issuer = StringField(_l("Issuer"), [Required(), Length(max=300)])
    client_id = StringField(_l("Client ID"), [Required(), Length(max=300)])
    secret = PasswordField(_l("Client secret"), [Length(max=1000)])
