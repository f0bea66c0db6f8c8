"""The figures that dues rest on, whether they were declared or came into the register in another way."""

import re
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from sqlalchemy import case, or_, select
from sqlalchemy.orm import contains_eager

from govern.extensions import db
from govern.finance.dues.models import UnitDeclaration
from govern.finance.dues.rules.declarations import DeclarationState
from govern.kernel.actor import Actor
from govern.kernel.messages import shown
from govern.people.members.models import Category, Member, UnitReport
from govern.tariffs import names_of_count

SHOWN = 200


@dataclass(frozen=True, slots=True)
class Registered:
    """A figure that was imported or typed into the register. It reads like a declaration, and needs no approval."""

    member: Member
    year: int
    unit: str
    value: str
    evidence: str
    declared_on: date
    declared_by: str = ""
    lasts: bool = False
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
    declared = select(UnitDeclaration).join(UnitDeclaration.member).options(contains_eager(UnitDeclaration.member))
    reported = select(UnitReport, Member, Category.unit).join_from(UnitReport, Member).join(Member.category)
    if year is not None:
        declared = declared.where(or_(UnitDeclaration.year == year, waits == 0))
        reported = reported.where(UnitReport.year == year)
    declared = declared.where(*whose).order_by(waits, UnitDeclaration.id.desc()).limit(SHOWN)
    reported = reported.where(*whose).order_by(UnitReport.year.desc(), Member.code).limit(SHOWN)

    figures: list[UnitDeclaration | Registered] = list(db.session.scalars(declared))
    # An approved declaration is copied into the register, and wins where the two differ.
    approved = {(row.member.id, row.year, row.unit) for row in figures if row.state is DeclarationState.APPROVED}
    for report, member, unit in db.session.execute(reported):
        if approved.isdisjoint((member.id, report.year, name) for name in names_of_count(unit)):
            value = str(report.units)
            figures.append(Registered(member, report.year, unit, value, report.evidence, report.reported_on))
    return figures[:SHOWN]
