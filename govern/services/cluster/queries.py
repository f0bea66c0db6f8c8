"""Reads of the cluster's profile."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import date, datetime, tzinfo
from typing import Any, NamedTuple, Protocol

from flask_babel import force_locale
from sqlalchemy import ColumnElement, Row, Select, literal_column, nulls_first, select
from sqlalchemy.orm import make_transient_to_detached

from govern import database
from govern.database import Folded, fetch
from govern.database.compiled import Compiled
from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.countries import country_of_zone
from govern.kernel.errors import GovernError
from govern.kernel.messages import Message
from govern.services.audit.models import AuditEntry
from govern.services.audit.queries.payloads import read_afterwards, read_payloads
from govern.services.cluster import signals
from govern.services.cluster.models import Cluster, Department, Holiday, Logo, NumberSeries, StageChange
from govern.services.cluster.rules.settings import Extra
from govern.tables.sheet import Written, written_in

_PREFIX = "cluster_"
CLUSTER_COLUMNS = (
    *(column.label(_PREFIX + column.name) for column in Cluster.__table__.c),
    select(Logo.sha256).scalar_subquery().label(f"{_PREFIX}logo_sha256"),
)
"""What ``cluster_of`` needs of a joined row."""
_PROFILE_KEY = "cluster profile"
_COUNTRY_KEY = "cluster country"
_COUNTRY = Compiled(select(Cluster.country))
_ZONE = Compiled(select(Cluster.zone))


class ClusterProfile(NamedTuple):
    """The cluster's profile as read together with something else; the fields are those of ``Cluster``."""

    id: int
    name: str
    legal_form: str
    territory: str
    founded_on: date | None
    country: str
    zone: str
    currency: str
    locale: str
    help_email: str
    competition_statement: str
    extras: str
    statutes_confirmed_on: date | None
    logo_sha256: str | None


class Reader(Protocol):
    """Somebody for whom something is written."""

    @property
    def locale(self) -> str:
        """Return the language that this reader chose; "" for the cluster's."""


def in_cluster_language(text: str | GovernError) -> str:
    """Put a message or an error into the cluster's language, for what goes on record, such as a title.

    Plain text is returned as it is.
    """
    if not isinstance(text, Message | GovernError):
        return text
    with translated_for():
        return str(text)


@contextmanager
def translated_for(reader: Reader | None = None) -> Iterator[None]:
    """Translate everything inside into the language this reader chose; without reader or choice, the cluster's."""
    if reader is not None and reader.locale:
        language = reader.locale
    else:
        language = get_cluster().locale
    with force_locale(language):
        yield


def get_cluster() -> Cluster:
    """Return the cluster's profile; NotFoundError before ``govern setup``."""
    _adopt_known_profile()
    cluster = fetch(Cluster, 1)
    # The session's identity map holds rows only weakly. This reference spares later calls the statement.
    db.session.info["cluster"] = cluster
    remember_country(cluster.country)
    return cluster


def today_here() -> date:
    return clock.today(get_cluster().zone)


def day_here(instant: datetime) -> date:
    """Return the day of an instant in the cluster's time zone."""
    return clock.local_day(instant, get_cluster().zone)


def day_at_the_time(instant: datetime) -> date:
    """Return the day of an instant in the zone that the cluster had then, for documents that must never change."""
    for changed_at, zone_before in _list_zone_changes():
        if instant < changed_at:
            return clock.local_day(instant, zone_before)
    return day_here(instant)


def _list_zone_changes() -> list[tuple[datetime, str]]:
    """Return when the zone was changed and what it was before, the oldest first. A request reads them only once."""
    if "zone changes" not in db.session.info:
        changes = []
        for entry in read_payloads(("cluster.changed",)):
            if zone_before := entry["with"]["before"].get("zone"):
                changes.append((datetime.fromisoformat(entry["at"]), zone_before))
        db.session.info["zone changes"] = changes
    return list(db.session.info["zone changes"])


def country_here() -> str:
    """Return the cluster's country: the chosen one, or else that for which its time zone is named; "" for none."""
    cluster = get_cluster()
    return cluster.country or country_of_zone(cluster.zone)


def remember_country(country: str) -> None:
    """Keep the chosen country for this request or job, in which every amount and date asks for it."""
    db.session.info[_COUNTRY_KEY] = country


def find_chosen_country() -> str:
    """Return the country in the profile, or "". Others ask ``local_country.chosen_country``."""
    known = db.session.info
    if _COUNTRY_KEY not in known:
        # The page or command that reports a missing or broken database writes numbers too. Each driver has own errors.
        with suppress(Exception):
            remember_country(_read_country())
    return str(known.get(_COUNTRY_KEY, ""))


def _read_country() -> str:
    if not db.session().in_transaction():  # as in find_zone
        rows = _COUNTRY.all_at_once({})
        return str(rows[0].country) if rows else ""
    # Before an upgrade the column may be missing, and naming it would end PostgreSQL's transaction.
    row: object = db.session.connection().execute(select(literal_column("*")).select_from(Cluster)).first()
    return str(getattr(row, "country", ""))


def written_here(given: Mapping[str, Any]) -> Written:
    """Return how a table writes numbers and days: as its map says, or else as is usual in the cluster's country."""
    return written_in({"country": country_here(), **given})


def find_cluster() -> Cluster | None:
    """Return the cluster's profile, or None before ``govern setup``."""
    _adopt_known_profile()
    cluster = db.session.get(Cluster, 1)
    db.session.info["cluster"] = cluster  # kept as by get_cluster
    remember_country(cluster.country if cluster else "")
    return cluster


def find_zone() -> tzinfo | None:
    """Return the cluster's time zone, or None before ``govern setup``. Others ask ``local_time.zone_here``."""
    if db.session().in_transaction():
        cluster = find_cluster()
        return clock.zone_of(cluster.zone) if cluster else None
    # Beginning a transaction would take SQLite's write lock, and keep it while an email is sent or a PDF is made.
    rows = _ZONE.all_at_once({})
    return clock.zone_of(rows[0].zone) if rows else None


def uses(extra: str) -> bool:
    """Tell whether pages show this extra: it is switched on, or has data."""
    return Extra(extra) in get_cluster().extras.split() or has_data(extra)


def has_data(extra: str) -> bool:
    # One statement for all extras, and only once in a request.
    if "extras" not in db.session.info:
        db.session.info["extras"] = list_extras_with_data()
    return extra in db.session.info["extras"]


def list_extras_with_data() -> frozenset[Extra]:
    conditions = signals.extra_data.all()
    found = db.session.execute(_select_all(*conditions.values())).one()
    return frozenset(extra for extra, has_data in zip(conditions, found, strict=True) if has_data)


@build_once
def _select_all(*conditions: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    return select(*conditions)


def find_logo() -> bytes | None:
    return db.session.scalar(select(Logo.png))


def cluster_of(row: Row[*tuple[Any, ...]]) -> ClusterProfile:
    """Return the profile from a row with ``CLUSTER_COLUMNS``. In a reading request ``get_cluster`` is then free."""
    profile = ClusterProfile(*(getattr(row, _PREFIX + name) for name in ClusterProfile._fields))
    # A ballot does without a session, which would cost a tenth of its time to make, commit and close.
    if database.is_reading():
        remember_country(profile.country)
        db.session.info[_PROFILE_KEY] = profile
    return profile


def _adopt_known_profile() -> None:
    """Put what ``cluster_of`` has read into the session. That begins a transaction, which a poll can do without."""
    profile = db.session.info.pop(_PROFILE_KEY, None)
    if profile is not None and database.is_reading():
        known = Cluster(**profile._asdict())
        make_transient_to_detached(known)
        db.session.info["cluster"] = db.session.merge(known, load=False)  # kept as by get_cluster


def list_holidays(first_year: int, last_year: int) -> frozenset[date]:
    """Return the days of all public holidays from ``first_year`` to ``last_year``, both included."""
    days = set[date]()
    for holiday in db.session.scalars(select(Holiday).order_by(Holiday.id)):
        years: Iterable[int]
        if holiday.year is None:
            years = range(first_year, last_year + 1)
        elif first_year <= holiday.year <= last_year:
            years = [holiday.year]
        else:
            continue
        for year in years:
            with suppress(ValueError):  # 29 February in a year without one
                days.add(date(year, holiday.month, holiday.day))
    return frozenset(days)


def list_holiday_rows() -> Sequence[Holiday]:
    """Return the stored holidays: the yearly ones first, then those of single years, in calendar order."""
    return db.session.scalars(
        select(Holiday).order_by(nulls_first(Holiday.year), Holiday.month, Holiday.day, Holiday.id)
    ).all()


def holiday_keys() -> set[tuple[int | None, int, int]]:
    """Return (year or None, month, day) of every stored holiday."""
    return {(holiday.year, holiday.month, holiday.day) for holiday in list_holiday_rows()}


def get_holiday(holiday_id: int) -> Holiday:
    return fetch(Holiday, holiday_id)


def list_departments(*, ended: bool = False) -> Sequence[Department]:
    """Return by name the departments that can be named in new decisions; with ``ended``, all there ever were."""
    return [payer for payer in list_payers(ended=ended) if payer.reviews]


def list_payers(*, ended: bool = False) -> Sequence[Department]:
    """Return by name the departments and those who only pay; with ``ended``, also those that have ended."""
    statement = select(Department).order_by(Folded(Department.name), Department.id)
    if not ended:
        statement = statement.where(Department.ended_on.is_(None))
    return db.session.scalars(statement).all()


def find_stage(day: date) -> StageChange | None:
    """Return the stage in force on ``day``; None if none was ever recorded, in which case nothing is restricted."""
    begun = select(StageChange).where(StageChange.valid_from <= day)
    return db.session.scalar(begun.order_by(StageChange.valid_from.desc(), StageChange.id.desc()).limit(1))


def list_stages() -> Sequence[StageChange]:
    newest = (StageChange.valid_from.desc(), StageChange.id.desc())
    return db.session.scalars(select(StageChange).order_by(*newest)).all()


def get_department_by_id(department_id: int) -> Department:
    """Return the department, ended or not, or raise NotFoundError."""
    return fetch(Department, department_id)


def last_number(series: str, year: int) -> int:
    """Return the number that the next one of a series follows in ``year``, or 0."""
    statement = select(NumberSeries.last).where(NumberSeries.name == series, NumberSeries.year == year)
    return db.session.scalar(statement) or 0


def list_given_outside(series: str) -> dict[int, set[int]]:
    """Return by year the places that the series was told to pass over."""
    passed: dict[int, set[int]] = defaultdict(set)
    for _key, entry in read_afterwards(("numbering.continued",)):
        if entry["series"] == series:
            # A later entry may correct an earlier one downwards, which frees the numbers above it again.
            kept = {sequence for sequence in passed[entry["year"]] if sequence <= entry["last"]}
            passed[entry["year"]] = kept | set(range(entry["was"] + 1, entry["last"] + 1))
    return passed


def get_set_up_day() -> date:
    """Return the day on which the cluster was set up in Govern: that of the first entry in its log."""
    return day_here(db.session.scalar(select_set_up_time()) or clock.now())


def select_set_up_time() -> Select[datetime]:
    return select(AuditEntry.at).order_by(AuditEntry.id).limit(1)


def has_public_pages() -> bool:
    """Return whether visitors may read who the members are. An installation without public pages never says so."""
    is_on = signals.public_pages_on.find()
    return is_on is not None and is_on()
