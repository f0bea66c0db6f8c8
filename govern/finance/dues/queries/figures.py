"""Figures that a year still needs, each with what the member had the last time."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from sqlalchemy import literal, select, union_all

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import UnitDeclaration
from govern.finance.dues.rules.declarations import DeclarationState, Granted
from govern.finance.dues.rules.running import is_spared
from govern.people.members.queries.membership import select_units


@dataclass(frozen=True, slots=True)
class Missing:
    """A figure that ``gap.payer`` has not declared; ``last`` of ``last_year``, "" where it never had one."""

    gap: engine.Gap
    last: str = ""
    last_year: int = 0

    @property
    def field(self) -> str:
        """Its name in a form."""
        return f"figure-{self.gap.payer.member_id}-{self.gap.key}"


def list_missing(
    made: engine.Tariff, members: Sequence[engine.Payer], year: int, granted: Mapping[int, Sequence[Granted]]
) -> list[Missing]:
    """What the dues of ``members`` in ``year`` ask and nobody declared; ``granted``: reliefs in force by member."""
    gaps = engine.gaps_of(made, [one for one in members if not is_spared(granted.get(one.member_id, ()))], year)
    last = _last_figures(year) if gaps else {}
    return [Missing(gap, *last.get((gap.payer.member_id, gap.key), ())) for gap in gaps]


def _last_figures(year: int) -> dict[tuple[int, str], tuple[str, int]]:
    """(member id, name) -> the newest approved figure from before ``year``, and its year."""
    declared = select(
        UnitDeclaration.member_id, UnitDeclaration.unit, UnitDeclaration.value, UnitDeclaration.year
    ).where(UnitDeclaration.state == DeclarationState.APPROVED, UnitDeclaration.year < year)
    counted = select_units(year).add_columns(literal(1).label("counted"))
    rows = union_all(counted, declared.add_columns(literal(0))).subquery()
    found: dict[tuple[int, str], tuple[str, int]] = {}
    for row in db.session.execute(select(rows).order_by(rows.c.year, rows.c.counted)):
        names = engine.names_of_count(row.unit) if row.counted else {row.unit}
        found |= {(row.member_id, name): (row.value, row.year) for name in names}
    return found
