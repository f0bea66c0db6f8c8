"""The confirmation under competition law, which is part of calling a meeting and of opening a vote."""

from collections.abc import Sequence
from typing import Self

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, Field, HiddenField
from wtforms.form import BaseForm
from wtforms.validators import DataRequired, ValidationError

from govern.kernel.canonical import digest
from govern.web.base_form import FlaskForm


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
            "I confirm that nothing here, apart from items allowed as the cluster's own purchases, concerns members'"
            " own prices, commissions, wages or capacity, or sharing out patients"
        ),
        validators=[
            RequiredIfAsked(_l("Confirm that nothing here is a matter that competitors must decide independently."))
        ],
    )
    # Browsers send nothing for an empty box, so the page says in a hidden field that it had one.
    competition_asked = BooleanField()
    # The fingerprint of the words as they were when the page was made; ``words_mark`` is that of the words now.
    words_seen = HiddenField()
    words_mark = ""

    def covering(self, words: Sequence[str]) -> Self:
        """Name the words that the tick answers for, as they are stored now."""
        self.words_mark = digest(list(words))
        return self

    @property
    def has_unseen_words(self) -> bool:
        """Whether the words changed while the page was open. What comes without a mark is not checked."""
        return bool(self.words_seen.data) and self.words_seen.data != self.words_mark

    def validate_competition(self, field: BooleanField) -> None:
        """Refuse a tick that was given for other words, and empty the box."""
        if self.has_unseen_words:
            field.data = False
            raise ValidationError(_("The wording changed after you opened this page. Read it, then confirm again."))
