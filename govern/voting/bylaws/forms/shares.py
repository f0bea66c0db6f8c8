"""The field for a share: it takes what by-laws print, and asks whether a rounded number means a third."""

import re
from collections.abc import Collection
from fractions import Fraction
from typing import Any

from flask_babel import gettext as _
from wtforms import StringField
from wtforms.validators import ValidationError

from govern.counting.numbers import NumberFormatError, share_text, share_words
from govern.voting.bylaws.rules.shares import read_share, third_meant


class ShareField(StringField):
    """A share above 0 and at most 1, or nothing.

    ``kept``: the rounded numbers that are meant as they are written; ``answered``: what this one means was just said.
    """

    kept: Collection[str] = ()
    answered = False

    @property
    def typed(self) -> str:
        return (self.data or "").strip()

    @property
    def share(self) -> Fraction | None:
        """The exact share, None where nothing was entered; NumberFormatError for what is none."""
        return read_share(self.typed) if self.typed else None

    @property
    def third(self) -> Fraction | None:
        """The third that is asked about: ``66.67 %`` may mean two thirds, and nobody has said yet."""
        return third_meant(self.typed) if self.typed not in self.kept else None

    @property
    def third_words(self) -> str:
        """``two thirds``, or nothing where nothing is asked."""
        return share_words(self.third) if self.third else ""

    def answer(self, meant: str, keep: str, kept: Collection[str]) -> None:
        """Take the answers: the text that means its third, the one that means what it says, and all such so far."""
        self.answered = bool(self.third) and self.typed in {meant, keep}
        if self.third and self.typed == meant:
            self.data = share_text(self.third)
        self.kept = kept

    def pre_validate(self, form: Any) -> None:
        """ValidationError naming what is wrong, or what is asked."""
        try:
            share = self.share
        except NumberFormatError:
            if "+" in self.typed:
                raise ValidationError(_("For “50 % + 1”, choose “more than” and enter 1/2.")) from None
            raise ValidationError(_("Enter a share such as 2/3 or 75 %.")) from None
        if share is None:
            return
        if 1 < share <= 100:  # noqa: PLR2004 - per cent
            raise ValidationError(
                _(
                    "A share of %(typed)s would be more than 100 per cent. Did you mean %(typed)s per cent?",
                    typed=self.typed,
                )
            )
        if not 0 < share <= 1:
            raise ValidationError(_("Enter a share that is greater than 0 and no more than 1, such as 2/3."))
        beside = re.sub(r"(threshold|share)$", "comparison", self.short_name)
        if share == 1 and beside in form and form[beside].data == "more_than":
            raise ValidationError(
                _(
                    "A rule cannot require more than 100 per cent of the votes. "
                    "To require every vote, choose “at least”."
                )
            )
        if self.third is not None:
            raise ValidationError(_("Confirm below whether you mean %(share)s.", share=self.third_words))
