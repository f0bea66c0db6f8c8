"""The questions, for several bodies at once, what holds outside a meeting and how much notice a meeting needs."""

from collections.abc import Sequence

from flask_babel import lazy_gettext as _l
from wtforms import Field, IntegerField, SelectField
from wtforms.validators import NumberRange, Optional

from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.choices import OUTSIDE_MEETING
from govern.web.choices import SelectChoice
from govern.web.forms import EditForm, editing


def field_name(rule: RuleProfile) -> str:
    return f"outside_{rule.body_id}"


def notice_name(rule: RuleProfile) -> str:
    return f"notice_{rule.body_id}"


def outside_form(rules: Sequence[RuleProfile]) -> EditForm:
    """Return a form with both questions for each of these rules, which belong to different bodies."""
    choices = [SelectChoice(*choice) for choice in OUTSIDE_MEETING.items()]
    fields: dict[str, Field] = {
        field_name(rule): SelectField(_l("Outside a meeting"), choices=choices, default=terms_of(rule).outside_meeting)
        for rule in rules
    }
    for rule in rules:
        checks = [Optional(), NumberRange(0, 366, _l("Enter a number of days from 0 to 366."))]
        fields[notice_name(rule)] = IntegerField(
            _l("Notice period for meetings (days)"), checks, default=rule.body.notice_days
        )
    return editing(type("OutsideForm", (EditForm,), fields))
