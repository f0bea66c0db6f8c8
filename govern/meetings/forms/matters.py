"""The question that every recorded decision answers, in the minutes and on paper."""

from collections.abc import Mapping

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import SelectField, ValidationError

from govern.voting.votes.queries.matters import MatterKey
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice

NONE = "none"


class MatterForm(FlaskForm):
    """Draw it with ``meetings/matter_field.html``."""

    matter = SelectField(_l("What did this decide?"), validate_choice=False)
    _matters: Mapping[str, MatterKey] = {}

    def offer_matters(self, titles: Mapping[MatterKey, str], chosen: MatterKey | str = "") -> None:
        """Offer what waits. Without ``chosen`` she has to answer, unless there is nothing to choose."""
        self._matters = {str(key): key for key in titles}
        if not self.matter.raw_data:
            self.matter.data = str(chosen)
        if titles:
            choices = [SelectChoice(str(key), title) for key, title in titles.items()]
            self.matter.choices = [SelectChoice("", _("Choose")), *choices, SelectChoice(NONE, _("Something else"))]

    def validate_matter(self, field: SelectField) -> None:
        if field.data and field.data != NONE and field.data not in self._matters:
            raise ValidationError(_("What you chose is no longer waiting for a decision. Choose again."))
        # A page that was opened while nothing waited sends no answer.
        if self._matters and field.raw_data and not field.data:
            raise ValidationError(_("Choose what this decided."))

    @property
    def chosen_matter(self) -> MatterKey | None:
        return self._matters.get(self.matter.data)
