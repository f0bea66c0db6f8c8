"""One choice of a list, a group of radio buttons or a group of checkboxes."""

from typing import cast

import wtforms
from flask_babel.speaklater import LazyString


class SelectChoice(wtforms.SelectChoice):
    """A choice whose value may be a number, and whose label may be translated only when it is shown."""

    def __init__(self, value: str | int, label: str | LazyString, *, optgroup: str | None = None) -> None:
        # WTForms coerces the one and renders the other, although its types name only ``str``.
        super().__init__(cast("str", value), cast("str", label), optgroup=optgroup)


def is_offered(field: wtforms.SelectField, value: str) -> bool:
    """Return whether ``value`` is one of the field's choices."""
    return any(option.data == value for option in field)
