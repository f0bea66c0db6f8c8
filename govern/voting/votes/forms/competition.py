"""The confirmation under competition law, which is part of calling a meeting and of opening a vote."""

from flask_babel import lazy_gettext as _l
from wtforms import BooleanField
from wtforms.validators import DataRequired


def competition_field() -> BooleanField:
    """Return the box to tick. Govern's search for words misses plain cases, so a person has to answer for it."""
    return BooleanField(
        _l(
            "I confirm that nothing here, apart from released items, concerns members' own prices, commissions, "
            "wages or capacity, or sharing out patients"
        ),
        validators=[
            DataRequired(_l("Confirm that nothing here is a matter that competitors must decide independently."))
        ],
    )
