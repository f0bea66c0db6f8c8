"""The form that says who was invoiced for a year before Govern."""

from collections.abc import Sequence

from flask_babel import lazy_gettext as _l
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3

from govern.tariffs import Payer
from govern.web.forms import CheckboxList, EditForm


class EarlierBillingForm(EditForm):
    members = CheckboxList(_l("Billed before Govern"), coerce=int)

    def offer(self, payers: Sequence[Payer]) -> None:
        self.members.choices = [SelectChoice(payer.member_id, payer.name) for payer in payers]
