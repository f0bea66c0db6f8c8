"""The confirmation under competition law, which is part of calling a meeting and of opening a vote."""

from collections.abc import Mapping, Sequence
from typing import Any, Self

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, HiddenField
from wtforms.validators import DataRequired, ValidationError

from govern.kernel.canonical import digest
from govern.web.base_form import FlaskForm
from govern.web.forms import text_value


class CompetitionForm(FlaskForm):
    """The box to tick. Govern's search for words misses plain cases, so a person has to answer for it.

    Draw it with ``votes/competition_box.html``.
    """

    competition = BooleanField(
        _l(
            "I confirm that nothing here concerns members' own prices, commissions, wages or capacity, or the "
            "sharing out of patients, except for items cleared as the cluster's own purchases"
        ),
        validators=[
            DataRequired(
                _l("Confirm that this vote does not cover any matter that competitors must decide independently.")
            )
        ],
    )
    # The fingerprint of the words as they were when the page was made; ``words_mark`` is that of the words now.
    words_seen = HiddenField()
    words_mark = ""
    has_unseen_words = False

    def covering(self, words: Sequence[str]) -> Self:
        """Name the words that the tick answers for, as they are stored now."""
        self.words_mark = digest(list(words))
        return self

    def validate(self, extra_validators: Mapping[str, Sequence[Any]] | None = None) -> bool:
        """Note whether the words changed while the page was open, and validate the fields."""
        self.has_unseen_words = text_value(self.words_seen) != self.words_mark
        return bool(super().validate(extra_validators))

    def validate_competition(self, field: BooleanField) -> None:
        """Refuse a tick that was given for other words, and empty the box."""
        if self.has_unseen_words:
            field.data = False
            raise ValidationError(
                _("The wording has changed since you opened this page. Read the new wording, then confirm again.")
            )
