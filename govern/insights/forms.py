"""Shape of what is typed about figures."""

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import SelectField, StringField
from wtforms.validators import Length

from govern.overview.rules.costs import ACTION_NAMES, Action
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice


class ThresholdForm(FlaskForm):
    least = StringField(_l("At least"), [Length(max=40)])


class ActionForm(FlaskForm):
    action = SelectField(_l("Action area"))

    def offer(self) -> ActionForm:
        names = [SelectChoice(action.value, str(ACTION_NAMES[action])) for action in Action]
        self.action.choices = [SelectChoice("", _("Not assigned")), *names]
        return self
