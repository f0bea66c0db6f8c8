"""How far a new installation has come."""

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, ScalarSelect, Select, and_, exists, func, select

from govern.database.statements import build_once, fetch_rows
from govern.extensions import db
from govern.finance.dues.models import Tariff
from govern.finance.invoices.models import Billing
from govern.kernel.actor import Role
from govern.overview.rules.setup import (
    DAYS_OF_SETTING_UP,
    FOR_MINISTRIES,
    Setup,
    SetupCounts,
    SetupStep,
    count_steps,
    list_open_steps,
    past_of,
)
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import stands_on
from govern.people.bodies.models import Body
from govern.people.members.models import Category, College, Member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.models import Department, Holiday, SetupSkip
from govern.services.cluster.queries import get_cluster, get_set_up_day, uses
from govern.services.cluster.rules.settings import Extra, Past
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision


def read_setup(day: date) -> Setup:
    """Return what is left of setting up on ``day``."""
    cluster = get_cluster()
    [row] = fetch_rows(_select_counts(day))
    counts = SetupCounts(
        has_profile=bool(cluster.legal_form and cluster.territory),
        has_chosen_extras=bool(cluster.extras),
        holidays=row.holidays,
        categories_without_college=row.categories_without_college,
        members=row.members,
        members_without_delegate=row.members_without_delegate,
        tariffs=row.tariffs,
        senders=row.senders,
        bodies=row.bodies,
        voting_rules=row.voting_rules,
        default_rules=row.default_rules,
        departments=row.departments,
    )
    skipped = frozenset((row.skipped or "").split(","))
    has_ministries = uses(Extra.MINISTRIES)
    if not has_ministries:
        skipped |= FOR_MINISTRIES
    steps = list_open_steps(counts, skipped)
    return Setup(steps, past_of(skipped), count_steps(steps, has_ministries=has_ministries))


def is_being_set_up(day: date) -> bool:
    """Return whether the cluster, in its first year here, has steps left, is moving in or has decided nothing yet."""
    if (day - get_set_up_day()).days > DAYS_OF_SETTING_UP:
        return False
    setup = read_setup(day)
    # A cluster can be at work although it has not compared its rules yet.
    steps = [state for state in setup.steps if state.step is not SetupStep.RULES]
    return bool(steps) or setup.past is Past.MOVING_IN or not db.session.scalar(select(exists(Decision.id)))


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
        _count(Holiday).label("holidays"),
        _count(Category, lacks_college).label("categories_without_college"),
        _count(Member).label("members"),
        _count(Member, lacks_delegate).label("members_without_delegate"),
        _count(Tariff).label("tariffs"),
        _count(Billing).label("senders"),
        _count(Body).label("bodies"),
        _count(RuleProfile).label("voting_rules"),
        _count(RuleProfile, RuleProfile.is_default.expression).label("default_rules"),
        _count(Department, Department.reviews.expression).label("departments"),
        skipped.label("skipped"),
    )


def _count(model: type, *conditions: ColumnElement[bool]) -> ScalarSelect[int]:
    return select(func.count()).select_from(model).where(*conditions).scalar_subquery()
