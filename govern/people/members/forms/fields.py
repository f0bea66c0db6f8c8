"""Lengths and validators that the forms of members share."""

from collections.abc import Iterable
from typing import Any

from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from wtforms import Field, IntegerField
from wtforms.validators import InputRequired, NumberRange, ValidationError

from govern.kernel.emails import is_email
from govern.people.members.models import Category
from govern.people.members.rules.exemptions import is_reason
from govern.people.members.rules.persons import mailboxes
from govern.web.base_form import FlaskForm
from govern.web.forms import is_unchanged, text_value

SHORT = 40
LONG = 300


def only_emails(form: FlaskForm, field: Field) -> None:
    """Refuse text that is no e-mail address. Several are allowed, because imported member lists often have several."""
    if is_unchanged(form, field):
        return
    if not all(is_email(address) for _name, address in mailboxes(text_value(field))):
        raise ValidationError(_l("Enter an email address like name@example.org."))


def a_reason(_form: FlaskForm, field: Field) -> None:
    """Refuse a mere yes or no as the reason for an exemption."""
    reason = text_value(field)
    if reason and not is_reason(reason):
        raise ValidationError(_l("Write out the reason for the exemption, or leave this empty if the member pays tax."))


def texts_of(form: FlaskForm, *names: str) -> dict[str, Any]:
    """Return the text of these fields, by name."""
    return {name: text_value(form[name]) for name in names}


def category_choices(categories: Iterable[Category], *, blank: str) -> dict[str, str]:
    """Return the names of the categories by code, after an empty choice that reads ``blank``."""
    return {"": blank} | {category.code: category.name for category in categories}


def whole_number_field(label: str | LazyString, least: int, most: int) -> IntegerField:
    return IntegerField(label, [InputRequired(_l("Enter a whole number.")), NumberRange(least, most)])
