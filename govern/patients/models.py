"""Rounds, answers and notes."""

import json
from datetime import date, datetime

from sqlalchemy import ForeignKey, false
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant
from govern.extensions import Model
from govern.patients.rules.rounds import Question
from govern.services.audit.models import certified


@certified()
class PatientRound(Model):
    """The question about one year. Categories are ids with spaces between them, and ``markets`` has one on each line.

    ``result`` is JSON: the sums that may be shown, and how many answered. ``covered`` is JSON too: by figure, the ids
    of the members that the sum speaks for. Both are written once, when the result appears.
    """

    __tablename__ = "patient_round"

    year: Mapped[int] = mapped_column(primary_key=True, autoincrement=False)
    patient_categories: Mapped[str]
    night_categories: Mapped[str]
    markets: Mapped[str]
    closes_on: Mapped[date]
    opened_at: Mapped[datetime] = mapped_column(Instant)
    result: Mapped[str | None]
    covered: Mapped[str | None]
    result_at: Mapped[datetime | None] = mapped_column(Instant)

    @property
    def question(self) -> Question:
        return Question(
            patient_categories=frozenset(map(int, self.patient_categories.split())),
            night_categories=frozenset(map(int, self.night_categories.split())),
            markets=tuple(self.markets.splitlines()),
            closes_on=self.closes_on,
        )

    def covers_same_members(self, other: PatientRound, figure: str) -> bool:
        """Tell whether this figure, "patients" or "nights", speaks for the same members in both results."""
        return bool(json.loads(self.covered or "{}").get(figure) == json.loads(other.covered or "{}").get(figure))

    def takes_answers(self, today: date) -> bool:
        return self.result_at is None and today <= self.closes_on


# The log hashes certified values with a salt that its readers see, and a count is soon guessed. So the log certifies
# only ``fingerprint``, whose salt stays in this row.
@certified(without=("figures", "salt"))
class PatientAnswer(Model):
    """What one member answered. ``figures`` is JSON, and is for that member's eyes alone."""

    __tablename__ = "patient_answer"

    year: Mapped[int] = mapped_column(ForeignKey("patient_round.year"), primary_key=True, autoincrement=False)
    member_id: Mapped[int] = mapped_column(ForeignKey("member.id"), primary_key=True, autoincrement=False)
    figures: Mapped[str]
    salt: Mapped[str]
    fingerprint: Mapped[str]
    answered_at: Mapped[datetime] = mapped_column(Instant)


@certified()
class PatientNote(Model):
    """A correction to a result, in words. One that ``strikes`` takes the year's sums out of use, until it is undone."""

    __tablename__ = "patient_note"

    id: Mapped[int] = mapped_column(primary_key=True)
    year: Mapped[int] = mapped_column(ForeignKey("patient_round.year"))
    text: Mapped[str]
    written_on: Mapped[date]
    strikes: Mapped[bool] = mapped_column(default=False, server_default=false())
    undone_on: Mapped[date | None]
