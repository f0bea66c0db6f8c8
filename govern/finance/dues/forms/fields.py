"""Limits and validators that the forms of dues share."""

from flask_babel import gettext as _
from wtforms import Field
from wtforms.validators import ValidationError

from govern.services.cluster.queries import today_here
from govern.web.base_form import FlaskForm

LONG = 300


def until_today(_form: FlaskForm, field: Field) -> None:
    """An invoice or a payment of a day to come would count for nothing until then, and be sent to nobody."""
    if field.data and field.data > today_here():
        raise ValidationError(_("Choose today or an earlier date."))
