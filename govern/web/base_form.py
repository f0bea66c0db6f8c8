"""The base of every form. It looks after the fields of one line, so that no form can forget to."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

import flask_wtf
from flask_babel import gettext as _
from wtforms import Field, FieldList, FormField, PasswordField, StringField
from wtforms.widgets import FileInput, HiddenInput, Input

from govern.kernel.texts import without_direction_signs

LONGEST_LINE = 2000
"""Characters of a one-line field, unless its own ``Length`` allows more."""


class FlaskForm(flask_wtf.FlaskForm):  # noqa: TID251 - the one place
    """A form whose one-line fields have a length, and cannot turn the words that are shown after them."""

    def process(self, *args: Any, **kwargs: Any) -> None:
        """Fill the fields, and drop the signs that set the direction of text from what was typed."""
        super().process(*args, **kwargs)
        for field in _one_line_fields(self):
            is_text = isinstance(field, StringField) and not isinstance(field, PasswordField)
            if is_text and field.raw_data and isinstance(field.data, str):
                field.data = without_direction_signs(field.data)
                field.raw_data = [without_direction_signs(str(typed)) for typed in field.raw_data]

    def validate(self, extra_validators: Mapping[str, Sequence[Any]] | None = None) -> bool:
        """Refuse a line that is far too long before any validator reads it."""
        faults = []
        for field in _one_line_fields(self):
            own_limit = field.flags.maxlength or 0
            if any(len(str(typed)) > max(own_limit, LONGEST_LINE) for typed in field.raw_data or ()):
                most = own_limit or LONGEST_LINE
                faults.append(_("%(label)s: use %(most)s characters or fewer.", label=field.label.text, most=most))
        if faults:
            self.form_errors = faults
            return False
        valid: bool = super().validate(extra_validators)
        return valid


def _one_line_fields(fields: Iterable[Field]) -> Iterator[Field]:
    for field in fields:
        if isinstance(field, FieldList | FormField):
            yield from _one_line_fields(field)
        elif isinstance(field.widget, Input) and not isinstance(field.widget, HiddenInput | FileInput):
            yield field
