"""Reads of the cluster's profile."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import date, datetime
from typing import Any, NamedTuple, Protocol

from flask_babel import force_locale
from sqlalchemy import Row, nulls_first, select
from sqlalchemy.orm import make_transient_to_detached

from govern import database
from govern.database import Folded, fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.countries import country_of_zone
from govern.kernel.errors import GovernError
from govern.kernel.messages import Message
from govern.services.cluster import signals
from govern.services.cluster.models import Cluster, Department, Holiday, Logo, StageChange
from govern.services.cluster.rules import Extra
from govern.tables.sheet import Written, written_in

_PREFIX = "cluster_"
CLUSTER_COLUMNS = (
    *(column.label(_PREFIX + column.name) for column in Cluster.__table__.c),
    select(Logo.id).exists().label(f"{_PREFIX}has_logo"),
)
"""What ``cluster_of`` needs of a joined row."""


class ClusterProfile(NamedTuple):
    """The cluster's profile as read together with something else; the fields are those of ``Cluster``."""

    id: int
    name: str
    legal_form: str
    territory: str
    founded_on: date | None
    zone: str
    currency: str
    locale: str
    help_email: str
    competition_statement: str
    extras: str
    has_logo: bool


class Reader(Protocol):
    """Whoever something is written for."""

    @property
    def locale(self) -> str:
        """The language this one chose; "" for the cluster's."""


def in_cluster_language(text: str | GovernError) -> str:
    """What is written into the record, such as the title of a task: a message in the cluster's language.

    Of an error what it says.
    """
    if not isinstance(text, Message | GovernError):
        return text
    with translated_for():
        return str(text)


@contextmanager
def translated_for(reader: Reader | None = None) -> Iterator[None]:
    """What is said inside is in the language this reader chose; without reader or choice, in the cluster's."""
    with force_locale((reader and reader.locale) or get_cluster().locale):
        yield


def get_cluster() -> Cluster:
    """The cluster's profile; NotFoundError before ``govern setup``."""
    found = db.session.info["cluster"] = fetch(Cluster, 1)  # the identity map alone would let it go
    return found


def today_here() -> date:
    return clock.today(get_cluster().zone)


def day_here(instant: datetime) -> date:
    """The day of an instant in the cluster's time zone."""
    return clock.local_day(instant, get_cluster().zone)


def country_here() -> str:
    """The country that the cluster's time zone is named for; "" for none."""
    return country_of_zone(get_cluster().zone)


def written_here(given: Mapping[str, Any]) -> Written:
    """How a table is written: as its map says, or else as is usual in the cluster's country."""
    return written_in({"country": country_here(), **given})


def find_cluster() -> Cluster | None:
    """The cluster's profile, or None before ``govern setup``."""
    return db.session.get(Cluster, 1)


def uses(extra: str) -> bool:
    """Whether pages show this extra. One statement a request, and none for what is switched on."""
    if Extra(extra) in get_cluster().extras.split():
        return True
    if "extras" not in db.session.info:
        db.session.info["extras"] = list_extras_with_data()
    return extra in db.session.info["extras"]


def list_extras_with_data() -> frozenset[Extra]:
    conditions = signals.extra_data.all()
    found = db.session.execute(select(*conditions.values())).one()
    return frozenset(extra for extra, has_data in zip(conditions, found, strict=True) if has_data)


def find_logo() -> bytes | None:
    return db.session.scalar(select(Logo.png))


def cluster_of(row: Row[*tuple[Any, ...]]) -> ClusterProfile:
    """The profile out of a row holding ``CLUSTER_COLUMNS``; a reading request's ``get_cluster`` then costs nothing."""
    profile = ClusterProfile(*(getattr(row, _PREFIX + name) for name in ClusterProfile._fields))
    if database.is_reading():
        known = Cluster(**profile._asdict())
        make_transient_to_detached(known)
        db.session.info["cluster"] = db.session.merge(known, load=False)  # kept as by get_cluster
    return profile


def list_holidays(first_year: int, last_year: int) -> frozenset[date]:
    """Public holidays from ``first_year`` to ``last_year`` inclusive; 29 February only in leap years."""
    days = set[date]()
    years = range(first_year, last_year + 1)
    for holiday in db.session.scalars(select(Holiday).order_by(Holiday.id)):
        for year in years if holiday.year is None else {holiday.year}.intersection(years):
            with suppress(ValueError):
                days.add(date(year, holiday.month, holiday.day))
    return frozenset(days)


def list_holiday_rows() -> Sequence[Holiday]:
    """The holidays as listed: yearly ones first, then those of one year, each in the order of the calendar."""
    return db.session.scalars(
        select(Holiday).order_by(nulls_first(Holiday.year), Holiday.month, Holiday.day, Holiday.id)
    ).all()


def holiday_keys() -> set[tuple[int | None, int, int]]:
    """(year or None, month, day) of every listed holiday."""
    return {(holiday.year, holiday.month, holiday.day) for holiday in list_holiday_rows()}


def get_holiday(holiday_id: int) -> Holiday:
    """The holiday, or NotFoundError."""
    return fetch(Holiday, holiday_id)


def list_departments(*, ended: bool = False) -> Sequence[Department]:
    """Departments by name: those that can be named in new decisions, or with ``ended`` all there ever were."""
    return [each for each in list_payers(ended=ended) if each.reviews]


def list_payers(*, ended: bool = False) -> Sequence[Department]:
    """The same with those that only pay."""
    statement = select(Department).order_by(Folded(Department.name), Department.id)
    return db.session.scalars(statement if ended else statement.where(Department.ended_on.is_(None))).all()


def find_stage(day: date) -> StageChange | None:
    """The stage on ``day`` with what was recorded; None when none ever was (nothing is restricted then)."""
    begun = select(StageChange).where(StageChange.valid_from <= day)
    return db.session.scalar(begun.order_by(StageChange.valid_from.desc(), StageChange.id.desc()).limit(1))


def list_stages() -> Sequence[StageChange]:
    newest = (StageChange.valid_from.desc(), StageChange.id.desc())
    return db.session.scalars(select(StageChange).order_by(*newest)).all()


def get_department_by_id(department_id: int) -> Department:
    """The department, ended or not, or NotFoundError."""
    return fetch(Department, department_id)
