"""Minima of the membership's composition, renewals of licences, and saved maps of import columns."""

from datetime import date

from sqlalchemy import CheckConstraint, ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from govern.audit.models import certified
from govern.extensions import Model


@certified()
class CompositionMinimum(Model):
    """At least so many members of a category, if ``scope`` is given only those with a valid licence of that scope."""

    __tablename__ = "composition_minimum"
    __table_args__ = (CheckConstraint("least > 0", name="positive"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    label: Mapped[str]
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"))
    scope: Mapped[str] = mapped_column(default="")
    least: Mapped[int]


@certified()
class CompositionAlert(Model):
    """A minimum is not met since a day; told once. ``ended_on``: it is met again."""

    __tablename__ = "composition_alert"
    __table_args__ = (UniqueConstraint("minimum_id", "since"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    minimum_id: Mapped[int] = mapped_column(ForeignKey("composition_minimum.id"))
    since: Mapped[date]
    found: Mapped[int]
    cause: Mapped[str] = mapped_column(default="")
    ended_on: Mapped[date | None]


@certified()
class LicenceRenewal(Model):
    """A licence that takes the place of an earlier one."""

    __tablename__ = "licence_renewal"

    licence_id: Mapped[int] = mapped_column(ForeignKey("licence.id"), primary_key=True)
    renews_id: Mapped[int] = mapped_column(ForeignKey("licence.id"), unique=True)


class SavedMapping(Model):
    """Which column of a file holds which field, kept for files with the same headings."""

    __tablename__ = "saved_mapping"
    __table_args__ = (UniqueConstraint("kind", "name"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    kind: Mapped[str]
    name: Mapped[str]
    mapping: Mapped[str]


class ImportProgress(Model):
    """How far the worker is with an import it applies; ``fault``: why nothing was written."""

    __tablename__ = "import_progress"

    run_id: Mapped[int] = mapped_column(ForeignKey("import_run.id"), primary_key=True)
    skip_refused: Mapped[bool] = mapped_column(default=False)
    done: Mapped[int] = mapped_column(default=0)
    total: Mapped[int] = mapped_column(default=0)
    fault: Mapped[str] = mapped_column(default="")
    finished: Mapped[bool] = mapped_column(default=False)
