"""The field for a date in every form. It asks about a year that is hardly meant, such as 2570, 1448 or 0027."""

import re
from contextlib import suppress
from datetime import date
from typing import Any

import wtforms
from flask_babel import gettext as _
from wtforms.validators import StopValidation

from govern.kernel import clock, years

_TYPED = re.compile(r"(\d{1,6})-(\d\d?)-(\d\d?)")
"""Browsers send years of up to six digits."""


class DateField(wtforms.DateField):  # noqa: TID251 - the one use of it
    """A date that can be asked about. ``ui.other_days`` then draws the answers, each one press.

    ``proposed``: the day that was likely meant. ``may_keep``: the typed day is offered too. ``meant``: the day in the
    field is the answer to such a question.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.proposed: date | None = None
        self.may_keep = False
        self.meant = False

    @property
    def typed(self) -> str:
        return " ".join(self.raw_data or ())

    def process(self, formdata: Any, *args: Any, **kwargs: Any) -> None:
        """Take the day of the button that was pressed, which is sent as "typed day/chosen day"."""
        super().process(formdata, *args, **kwargs)
        if not formdata:
            return
        for answer in formdata.getlist(f"{self.name}-meant"):
            asked_about, _slash, chosen = answer.partition("/")
            # If the field was changed after the question was asked, the button answers something else.
            if asked_about == self.typed:
                self._take_answer(chosen)

    def _take_answer(self, chosen: str) -> None:
        with suppress(ValueError):
            self.data = date.fromisoformat(chosen)
            # The form may come back with a question about another field, and must then show this answer.
            self.raw_data = [self.data.isoformat()]
            self.process_errors = []
            self.meant = True

    def pre_validate(self, _form: Any) -> None:
        """Ask about an unusual year. The typed text is read, because 20277 makes no date."""
        match = _TYPED.fullmatch(self.typed)
        if match is None:
            return
        year, month, day = map(int, match.groups())
        this_year = clock.now().year
        if years.is_usual_year(year, this_year) or (self.meant and years.may_be_real(year)):
            return
        self.errors = []
        self.may_keep = self.data is not None and years.may_be_real(year)
        if year in years.HIJRI_YEARS:
            # Its months are other ones too, so no day can be proposed.
            first = years.start_of_hijri(year)
            raise StopValidation(
                _(
                    "%(typed)s looks like the Hijri year that began in %(year)s. "
                    "Enter the date in the Gregorian calendar.",
                    typed=year,
                    year=first,
                )
            )
        likely = years.guess_year(year, this_year)
        if likely is None:
            raise StopValidation(_("The year %(typed)s does not look right. Check the date.", typed=match[1]))
        with suppress(ValueError):  # that year may have no such day
            self.proposed = date(likely, month, day)
        raise StopValidation(
            _("The year %(typed)s does not look right. Did you mean %(year)s?", typed=match[1], year=likely)
        )
