"""Tables of the cluster's own profile."""

from datetime import date, datetime

from sqlalchemy import CheckConstraint, UniqueConstraint, select, true
from sqlalchemy.orm import Mapped, column_property, mapped_column

from govern.database import Instant, choice_type
from govern.extensions import Model
from govern.services.audit.models import certified
from govern.services.cluster.rules.stages import Stage


class Logo(Model):
    """The cluster's logo (row 1); no row without one."""

    __tablename__ = "cluster_logo"
    __table_args__ = (CheckConstraint("id = 1", name="one_row"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    png: Mapped[bytes]
    sha256: Mapped[str] = mapped_column(server_default="")


@certified()
class Cluster(Model):
    """The one cluster this installation serves (row 1).

    ``country``: "" until one is chosen; see ``country_here``.
    ``competition_statement``: what is read out in meetings of competitors, "" for the usual words.
    ``extras``: those that are switched on, with spaces between. ``logo_sha256``: None without a logo.
    ``statutes_confirmed_on``: None until somebody has answered or confirmed the page "Your statutes".
    """

    __tablename__ = "cluster"
    __table_args__ = (CheckConstraint("id = 1", name="one_row"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    legal_form: Mapped[str] = mapped_column(default="")
    territory: Mapped[str] = mapped_column(default="")
    founded_on: Mapped[date | None]
    country: Mapped[str] = mapped_column(default="", server_default="")
    zone: Mapped[str]
    currency: Mapped[str]
    locale: Mapped[str] = mapped_column(default="en")
    help_email: Mapped[str] = mapped_column(default="")
    competition_statement: Mapped[str] = mapped_column(default="", server_default="")
    extras: Mapped[str] = mapped_column(default="", server_default="")
    statutes_confirmed_on: Mapped[date | None]
    logo_sha256: Mapped[str | None] = column_property(select(Logo.sha256).scalar_subquery())


@certified()
class Holiday(Model):
    """A public holiday: every year when ``year`` is empty."""

    __tablename__ = "holiday"
    __table_args__ = (UniqueConstraint("month", "day", "year"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    month: Mapped[int]
    day: Mapped[int]
    year: Mapped[int | None]
    name: Mapped[str] = mapped_column(default="")

    @property
    def in_a_leap_year(self) -> date:
        """Return a date with its day and month, for pages that leave out the year. 29 February exists then."""
        return date(2000, self.month, self.day)


@certified()
class Department(Model):
    """A public body with a liaison: it reviews what touches its money or its licences; no new ones once it ended.

    Without ``reviews`` it only pays, as a city or a sponsor does, and has no liaison. ``public``: so is its money.
    """

    __tablename__ = "department"

    id: Mapped[int] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(unique=True)
    name: Mapped[str]
    ended_on: Mapped[date | None]
    reviews: Mapped[bool] = mapped_column(default=True, server_default=true())
    public: Mapped[bool] = mapped_column(default=True, server_default=true())
    silence_agrees: Mapped[bool] = mapped_column(default=True, server_default=true())
    """Otherwise what it reviews waits for its answer. A review copies this when it is created."""

    @property
    def takes_new_reviews(self) -> bool:
        return self.reviews and self.ended_on is None


class SetupSkip(Model):
    """A step of the set-up list that this cluster does not need, has finished for good, or has answered."""

    __tablename__ = "setup_skip"

    step: Mapped[str] = mapped_column(primary_key=True)
    at: Mapped[datetime] = mapped_column(Instant)


@certified()
class StageChange(Model):
    """The stage of the cluster from a day on. Never edited or deleted; the newest that has begun holds."""

    __tablename__ = "stage_change"
    __table_args__ = (
        CheckConstraint(
            "stage NOT IN ('blocked', 'relaunching') OR (obstacle <> '' AND owner <> '' AND decide_by IS NOT NULL)",
            name="obstacle",
        ),
    )

    id: Mapped[int] = mapped_column(primary_key=True)
    stage: Mapped[Stage] = mapped_column(choice_type(Stage))
    valid_from: Mapped[date]
    document: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")
    obstacle: Mapped[str] = mapped_column(default="")
    owner: Mapped[str] = mapped_column(default="")
    decide_by: Mapped[date | None]
    recorded_at: Mapped[datetime] = mapped_column(Instant)


@certified()
class NumberSeries(Model):
    """The last number drawn of a series in a year; the row is locked while one is drawn."""

    __tablename__ = "number_series"

    name: Mapped[str] = mapped_column(primary_key=True)
    year: Mapped[int] = mapped_column(primary_key=True)
    last: Mapped[int] = mapped_column(default=0)
