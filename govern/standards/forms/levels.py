"""The form in which a drafter names a text and chooses the levels of its lists and sections."""

from typing import Any

from flask import request
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, HiddenField, StringField
from wtforms.validators import Length, Optional, Regexp

from govern.standards.forms.paragraphs import LEVEL_NAMES, PARAGRAPH_KINDS, SourceForm
from govern.standards.rules.blocks import Kind
from govern.standards.rules.choices import CHOICES

CHOICE_NAMES: dict[str, Any] = {
    **{level.value: name for level, name in LEVEL_NAMES.items()},
    Kind.EXPLANATION.value: PARAGRAPH_KINDS[Kind.EXPLANATION],
}
REOPEN = "again"
EDIT = "edit"
_PRESSES = "|".join([*PARAGRAPH_KINDS, REOPEN, EDIT])


class PreviewForm(SourceForm):
    """The whole page of a draft is one form, so that no press loses an answer.

    ``shown``: the hash of the text on the page. ``choice``: place and mark of a paragraph, and what was pressed there.
    ``insisted``: the marks of the clauses whose level is confirmed against their words.
    """

    title = StringField(_l("Name of the standard"), [Length(max=200)])
    shown = HiddenField()
    insisted = StringField()
    choice = HiddenField(validators=[Optional(), Regexp(rf"\d{{1,5}} \w+ ({_PRESSES})\Z")])
    without_clauses = BooleanField(_l("This text has no clauses. Members will not have to respond to it."))

    @property
    def answers(self) -> dict[str, str]:
        """What was chosen, by the key of a list or point. The text decides which of these fields there are."""
        sent = request.form.items()
        return {key: value for key, value in sent if key.startswith(("list-", "point-")) and value in CHOICES}
