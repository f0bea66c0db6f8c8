"""How far a new installation has come."""

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, ScalarSelect, Select, and_, exists, func, select

from govern.database.statements import build_once, fetch_rows
from govern.extensions import db
from govern.finance.dues.models import Tariff
from govern.finance.invoices.models import Billing
from govern.kernel.actor import Role
from govern.overview.rules.setup import DAYS_OF_SETTING_UP, Setup, SetupCounts, list_open_steps, past_of
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import stands_on
from govern.people.bodies.models import IS_BOARD, Body, Seat
from govern.people.members.models import Category, College, Member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.models import Department, SetupSkip
from govern.services.cluster.queries import get_set_up_day, uses
from govern.services.cluster.rules.settings import Extra
from govern.voting.bylaws.queries.statutes import are_statutes_confirmed
from govern.voting.votes.models import Decision


def read_setup(day: date) -> Setup:
    """Return what is left of setting up on ``day``."""
    [row] = fetch_rows(_select_counts(day))
    counts = SetupCounts(
        categories_without_college=row.categories_without_college,
        members=row.members,
        members_without_delegate=row.members_without_delegate,
        has_statutes=are_statutes_confirmed(),
        board_seats=row.board_seats,
        tariffs=row.tariffs,
        senders=row.senders,
        lacks_departments=uses(Extra.MINISTRIES) and not row.departments,
    )
    noted = frozenset((row.skipped or "").split(","))
    return Setup(list_open_steps(counts, noted), past_of(noted))


def is_being_set_up(day: date) -> bool:
    """Return whether the cluster, in its first year here, has steps left or has decided nothing yet."""
    if (day - get_set_up_day()).days > DAYS_OF_SETTING_UP:
        return False
    return not read_setup(day).is_at_work or not db.session.scalar(select(exists(Decision.id)))


@build_once
def _select_counts(day: date) -> Select[*tuple[Any, ...]]:
    # A delegate who is invited and has not accepted yet counts: the secretariat has done its part.
    has_delegate = exists().where(
        Appointment.member_id == Member.id,
        Appointment.role == Role.DELEGATE,
        Appointment.valid_from <= day,
        stands_on(day),
    )
    lacks_delegate = and_(Member.status == MemberStatus.ACTIVE, ~has_delegate)
    # A category needs a college only where the members vote in colleges.
    lacks_college = and_(Category.college_id.is_(None), exists(select(College.id)))
    skipped = select(func.aggregate_strings(SetupSkip.step, ",")).scalar_subquery()
    return select(
        _count(Category, lacks_college).label("categories_without_college"),
        _count(Member).label("members"),
        _count(Member, lacks_delegate).label("members_without_delegate"),
        _count(Tariff).label("tariffs"),
        _count(Billing).label("senders"),
        _count(Seat, Seat.body_id.in_(select(Body.id).where(IS_BOARD))).label("board_seats"),
        _count(Department, Department.reviews.expression).label("departments"),
        skipped.label("skipped"),
    )


def _count(model: type, *conditions: ColumnElement[bool]) -> ScalarSelect[int]:
    return select(func.count()).select_from(model).where(*conditions).scalar_subquery()
