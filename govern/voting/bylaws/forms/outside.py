"""The question, for several rules at once, what holds outside a meeting."""

from collections.abc import Sequence

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import SelectField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3

from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.choices import OUTSIDE_MEETING


def field_name(rule: RuleProfile) -> str:
    return f"outside_{rule.body_id}"


def outside_form(rules: Sequence[RuleProfile]) -> FlaskForm:
    """Return a form with one choice for each of these rules, which belong to different bodies."""
    choices = [SelectChoice(*choice) for choice in OUTSIDE_MEETING.items()]
    fields = {
        field_name(rule): SelectField(_l("Outside a meeting"), choices=choices, default=terms_of(rule).outside_meeting)
        for rule in rules
    }
    return type("OutsideForm", (FlaskForm,), fields)()
