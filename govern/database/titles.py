"""A title that a notice, a vote or a seal has fixed, with the correction that pages show beside it."""

from datetime import date

from sqlalchemy import ColumnElement, func
from sqlalchemy.ext.hybrid import hybrid_property
from sqlalchemy.orm import Mapped, validates

from govern.kernel.messages import gettext as _


class CorrectableTitle:
    """``title`` stays what was sent, voted on or sealed: proofs and rules read it. Pages read ``shown_title``.

    The correction is in the same row, so showing it costs no statement. Earlier corrections are in the audit log.
    """

    title: Mapped[str]
    corrected_title: Mapped[str | None]
    title_corrected_on: Mapped[date | None]

    @hybrid_property
    def shown_title(self) -> str:
        return self.corrected_title or self.title

    @shown_title.inplace.expression
    @classmethod
    def _shown_title_in_sql(cls) -> ColumnElement[str]:
        return func.coalesce(cls.corrected_title, cls.title)

    @property
    def title_note(self) -> str:
        return describe_title_correction(self.title, self.title_corrected_on)

    @property
    def correction_note(self) -> str:
        """The note for where the stored title is printed, as in the minutes."""
        if self.title_corrected_on is None:
            return ""
        return str(_("Title corrected on %(day)s to “%(title)s”.", day=self.title_corrected_on, title=self.shown_title))

    @validates("title")
    def _drop_outdated_correction(self, _name: str, title: str) -> str:
        # A motion can be reworded until its vote opens. The correction of its old title must not hide the new one.
        if self.title and title != self.title:
            self.corrected_title = None
            self.title_corrected_on = None
        return title


def describe_title_correction(original: str, corrected_on: date | None) -> str:
    if corrected_on is None:
        return ""
    return str(_("Title corrected on %(day)s. It was “%(title)s”.", day=corrected_on, title=original))
