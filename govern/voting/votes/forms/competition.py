"""The confirmation under competition law, which is part of calling a meeting and of opening a vote."""

from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import BooleanField, Field
from wtforms.form import BaseForm
from wtforms.validators import DataRequired


class RequiredIfAsked(DataRequired):
    """Refuses an empty box only if the page had one: the forms of releases before 0.3.0 did not."""

    def __call__(self, form: BaseForm, field: Field) -> None:
        if form["competition_asked"].data:
            super().__call__(form, field)


class CompetitionForm(FlaskForm):
    """The box to tick. Govern's search for words misses plain cases, so a person has to answer for it.

    Draw it with ``votes/competition_box.html``. A valid form may lack the tick, and then confirms nothing.
    """

    competition = BooleanField(
        _l(
            "I confirm that nothing here, apart from released items, concerns members' own prices, commissions, "
            "wages or capacity, or sharing out patients"
        ),
        validators=[
            RequiredIfAsked(_l("Confirm that nothing here is a matter that competitors must decide independently."))
        ],
    )
    # Browsers send nothing for an empty box, so the page says in a hidden field that it had one.
    competition_asked = BooleanField()
