"""How far a new installation has come."""

from datetime import date
from typing import Any

from sqlalchemy import ScalarSelect, and_, exists, func, or_, select

from govern.extensions import db
from govern.finance.dues.models import Tariff
from govern.finance.invoices.models import Billing
from govern.overview.rules.setup import Counts, StepState, steps_of
from govern.people.accounts.models import Appointment
from govern.people.bodies.models import Body
from govern.people.members.models import Category, College, Member
from govern.services.cluster.models import Cluster, Department, Holiday, SetupSkip
from govern.voting.bylaws.models import RuleProfile


def list_steps(day: date) -> list[StepState]:
    """Every step of the set-up list with its state on ``day``."""
    row = db.session.execute(_statement(day)).one()
    skipped = frozenset(name for name in str(row.skipped or "").split(",") if name)
    fields = row._asdict()
    fields.pop("skipped")
    return steps_of(Counts(**fields | {"described": bool(row.described)}), skipped)


def _count(source: Any, *where: Any) -> ScalarSelect[Any]:
    return select(func.count()).select_from(source).where(*where).scalar_subquery()


def _statement(day: date) -> Any:
    has_delegate = exists().where(
        Appointment.member_id == Member.id,
        Appointment.role == "delegate",
        Appointment.valid_from <= day,
        or_(Appointment.valid_to.is_(None), Appointment.valid_to >= day),
        Appointment.ended_at.is_(None),
    )
    described = and_(Cluster.legal_form != "", Cluster.territory != "")
    return select(
        _count(Cluster, described).label("described"),
        _count(Holiday).label("holidays"),
        _count(Category).label("categories"),
        _count(Category, Category.college_id.is_(None), exists(select(College.id))).label("loose"),
        _count(Member).label("members"),
        _count(Member, Member.status == "active", ~has_delegate).label("vacant"),
        _count(Tariff).label("tariffs"),
        _count(Billing).label("senders"),
        _count(Body).label("bodies"),
        _count(RuleProfile).label("profiles"),
        _count(Department).label("departments"),
        select(func.aggregate_strings(SetupSkip.step, ",")).scalar_subquery().label("skipped"),
    )
