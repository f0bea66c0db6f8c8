"""The figures that dues rest on, whether they were declared or came into the register in another way."""

import re
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from sqlalchemy import case, or_, select
from sqlalchemy.orm import contains_eager

from govern.extensions import db
from govern.finance.dues.models import UnitDeclaration
from govern.finance.dues.rules.declarations import DeclarationState
from govern.finance.dues.rules.figures import label_of
from govern.kernel.actor import Actor
from govern.kernel.messages import shown
from govern.people.members.models import Category, Member, UnitReport
from govern.tariffs import names_of_label

SHOWN = 200


@dataclass(frozen=True, slots=True)
class Registered:
    """A figure that was imported or typed into the register. It reads like a declaration, and needs no approval."""

    member: Member
    year: int
    label: str
    value: str
    evidence: str
    declared_on: date
    declared_by: str = ""
    lasts: bool = False
    valid_from: date | None = None
    state: DeclarationState = DeclarationState.APPROVED


def with_separators(value: str) -> str:
    """Return a stored figure as the reader writes numbers; anything else as it is."""
    is_number = re.fullmatch(r"[0-9]{1,18}(\.[0-9]{1,6})?", value)
    return shown(Decimal(value)) if is_number else value


def list_figures(actor: Actor, year: int | None, member_code: str = "") -> list[UnitDeclaration | Registered]:
    """Return the declarations that wait for an answer, then the figures of ``year``. A member sees only its own."""
    whose = []
    if actor.member_id is not None:
        whose.append(Member.id == actor.member_id)
    if member_code:
        whose.append(Member.code == member_code)
    waits = case((UnitDeclaration.state == DeclarationState.DECLARED, 0), else_=1)
    with_category = contains_eager(UnitDeclaration.member).joinedload(Member.category)
    declared = select(UnitDeclaration).join(UnitDeclaration.member).options(with_category)
    reported = select(UnitReport, Member, Category.unit).join_from(UnitReport, Member).join(Member.category)
    if year is not None:
        declared = declared.where(or_(UnitDeclaration.year == year, waits == 0))
        reported = reported.where(UnitReport.year == year)
    declared = declared.where(*whose).order_by(waits, UnitDeclaration.id.desc()).limit(SHOWN)
    reported = reported.where(*whose).order_by(UnitReport.year.desc(), Member.code).limit(SHOWN)

    declarations = db.session.scalars(declared).all()
    figures: list[UnitDeclaration | Registered] = list(declarations)
    # An approved declaration is copied into the register, and wins where the two differ.
    approved = {(row.member.id, row.year, row.unit) for row in declarations if row.state is DeclarationState.APPROVED}
    for report, member, counted in db.session.execute(reported):
        unit = report.former_count or counted
        if approved.isdisjoint((member.id, report.year, name) for name in names_of_label(unit)):
            value = str(report.units)
            figures.append(Registered(member, report.year, unit, value, report.evidence, report.reported_on))
    return figures[:SHOWN]


def label_of_row(row: UnitDeclaration | Registered) -> str:
    if isinstance(row, Registered):
        return row.label
    return row.label or label_of(row.unit, row.member.category.unit)


def list_in_force(actor: Actor, member: Member) -> list[Registered]:
    """Return the figures on which a member's dues rest, ready to be shown, the most recent year first."""
    figures = []
    for row in list_figures(actor, None, member.code):
        if row.state is DeclarationState.APPROVED:
            value = row.value if row.lasts else with_separators(row.value)
            figure = Registered(member, row.year, label_of_row(row), value, row.evidence, row.declared_on)
            figures.append(replace(figure, valid_from=row.valid_from))
    return sorted(figures, key=lambda figure: (-figure.year, figure.label))


def list_declared() -> dict[int, dict[tuple[int, str], str]]:
    """Return every approved declaration, by member and then by (year, key)."""
    columns = UnitDeclaration.member_id, UnitDeclaration.year, UnitDeclaration.unit, UnitDeclaration.value
    found: dict[int, dict[tuple[int, str], str]] = {}
    for row in db.session.execute(select(*columns).where(UnitDeclaration.state == DeclarationState.APPROVED)):
        found.setdefault(row.member_id, {})[row.year, row.unit] = row.value
    return found
