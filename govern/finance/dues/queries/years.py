"""A fiscal year before it is billed: its members, their dues, and the figures that are missing."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import and_, case, exists, func, literal, select, union_all
from sqlalchemy.orm import aliased

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import Assessment, Tariff, TariffDraft, UnitDeclaration
from govern.finance.dues.queries.invoices import is_to_send
from govern.finance.dues.queries.tariffs import (
    engine_of,
    find_running,
    granted_of,
    list_assessable,
    list_reliefs_for,
    read_document,
)
from govern.finance.dues.rules.assessment import Computation, assess_all, is_spared
from govern.finance.dues.rules.declarations import DeclarationState, Granted
from govern.finance.invoices.models import Invoice, InvoiceSending
from govern.finance.invoices.queries import never_cancelled
from govern.finance.invoices.rules import DUES
from govern.kernel.texts import fold
from govern.people.members.queries.membership import select_units
from govern.people.members.queries.register import member_card
from govern.services.cluster.queries import today_here


@dataclass(frozen=True, slots=True)
class Missing:
    """A figure that ``gap.payer`` has not declared; ``last`` of ``last_year``, "" where it never had one."""

    gap: engine.Gap
    last: str = ""
    last_year: int = 0

    @property
    def field(self) -> str:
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


JUMP = 4
"""A change by more than this part of last year's dues is one to look at."""


@dataclass(frozen=True, slots=True)
class Projected:
    """What a member would be assessed, its votes, and what it was assessed the year before (None: nothing)."""

    member: engine.Payer
    computation: Computation
    votes: int
    before_minor: int | None = None

    @property
    def change_minor(self) -> int | None:
        """More (or less) than the year before; None for who paid nothing then."""
        return None if self.before_minor is None else self.computation.amount_minor - self.before_minor

    @property
    def jumps(self) -> bool:
        """Whether it changes by more than a quarter, which a wrong figure often does."""
        return self.change_minor is not None and abs(self.change_minor) * JUMP > (self.before_minor or 0)


@dataclass(frozen=True, slots=True)
class FiscalYear:
    """``done``: rows of Assessment, member code and name, invoice id and number (None while not billed).

    Where it is billed also is_to_send, sent (somebody sent it) and reached (there was an address for it); where the
    invoice was cancelled and none replaces it, cancelled_id.
    ``missing``: figures to be declared first, ``faults``: what else keeps members from being assessed,
    ``reliefs_waiting``: how many reliefs for it nobody has approved yet. ``skips``: the year before is not billed.
    """

    year: int
    tariff: Tariff | None
    done: Sequence[Any]
    projected: Sequence[Projected]
    faults: Sequence[str]
    missing: Sequence[Missing] = ()
    reliefs_waiting: int = 0
    skips: bool = False

    @property
    def waiting(self) -> int:
        owing = [one for one in self.projected if one.computation.amount_minor]
        return len(owing) + len(self.unbilled) + len(self.unsent)

    @property
    def waiting_minor(self) -> int:
        """What will be asked for that no invoice asks yet."""
        unbilled: int = sum(row.Assessment.amount_minor for row in self.unbilled)
        return self.projected_minor + unbilled

    @property
    def before_minor(self) -> int:
        """What those to be assessed were asked for the year before."""
        return sum(one.before_minor or 0 for one in self.projected)

    @property
    def notable(self) -> list[Projected]:
        """Whom to look at before sending: who is new beside last year's members, and whose dues jump."""
        settled = any(one.before_minor is not None for one in self.projected)
        return [one for one in self.projected if one.jumps or (settled and one.before_minor is None)]

    @property
    def projected_minor(self) -> int:
        return sum(found.computation.amount_minor for found in self.projected)

    @property
    def unbilled(self) -> list[Any]:
        """Assessed members that owe something and never had an invoice."""
        return [
            row for row in self.done if (row.invoice_id or row.cancelled_id) is None and row.Assessment.amount_minor
        ]

    @property
    def unsent(self) -> list[Any]:
        """Those whose invoice is to be sent and never was."""
        return [row for row in self.done if row.is_to_send and not row.sent]

    @property
    def unreached(self) -> list[Any]:
        """Those whose invoice is to be sent and had nobody to go to."""
        return [row for row in self.done if row.is_to_send and row.sent and not row.reached]

    @property
    def done_minor(self) -> int:
        return sum(row.Assessment.amount_minor for row in self.done)


def get_year(year: int) -> FiscalYear:
    """What is assessed for ``year`` and what opening it now would add."""
    tariff, text = find_running(year)
    rows = _done(year)
    done = [row for row in rows if row.Assessment.year == year]
    if tariff is None:
        return FiscalYear(year, None, done, [], [])
    assessed = {row.Assessment.member_id for row in done}
    everybody = list_assessable(year)
    members = [member for member in everybody if member.member_id not in assessed]
    if not members:
        return FiscalYear(year, tariff, done, [], [])
    made = engine_of(tariff, text)
    reliefs, earlier = list_reliefs_for(year), [row for row in rows if row.Assessment.year < year]
    granted = granted_of(reliefs)
    found, faults = assess_all(made, members, year, granted, among=everybody)
    missing = list_missing(made, members, year, granted) if faults else []
    told = {one.gap.fault for one in missing}
    before = {row.Assessment.member_id: row.Assessment.amount_minor for row in earlier}
    projected = [Projected(one.payer, one.computation, one.votes, before.get(one.payer.member_id)) for one in found]
    return FiscalYear(
        year,
        tariff,
        done,
        projected,
        [fault for fault in faults if fault not in told],
        missing,
        sum(1 for one in reliefs if one.approved_at is None),
        skips=tariff.from_year < year > today_here().year and not any(map(_is_seen_to, earlier)),
    )


def _is_seen_to(row: Any) -> bool:
    """Whether an invoice asked for these dues, or they are 0."""
    return bool(row.invoice_id or row.cancelled_id or not row.Assessment.amount_minor)


def _done(year: int) -> Sequence[Any]:
    """What is assessed for the year, and for the one before."""
    any_one = aliased(Invoice)
    standing = and_(
        Invoice.member_id == Assessment.member_id,
        Invoice.fiscal_year == Assessment.year,
        Invoice.kind == DUES,
        never_cancelled(),
    )
    sent = exists().where(InvoiceSending.invoice_id == Invoice.id)
    last = select(func.max(any_one.id)).where(
        any_one.member_id == Assessment.member_id, any_one.fiscal_year == Assessment.year, any_one.kind == DUES
    )
    statement = (
        select(
            Assessment,
            member_card.c.code,
            member_card.c.name,
            Invoice.id.label("invoice_id"),
            Invoice.number.label("invoice_number"),
            case((Invoice.id.is_(None), last.scalar_subquery())).label("cancelled_id"),
            is_to_send(today_here()).label("is_to_send"),
            sent.label("sent"),
            sent.where(InvoiceSending.sent_to != "").label("reached"),
        )
        .join(member_card, member_card.c.id == Assessment.member_id)
        .outerjoin(Invoice, standing)
        .where(Assessment.year.in_([year - 1, year]))
        .order_by(member_card.c.code)
    )
    return db.session.execute(statement).all()


def list_fiscal_years() -> Sequence[int]:
    return db.session.scalars(select(Invoice.fiscal_year).distinct().order_by(Invoice.fiscal_year.desc())).all()


@dataclass(frozen=True, slots=True)
class Group:
    """Sums of a category in minor units: now, then, and its votes then."""

    name: str
    members: int
    before_minor: int
    after_minor: int
    votes: int


@dataclass(frozen=True, slots=True)
class Trial:
    """Every member's amount under the draft; ``units_year``: whose declared figures were used."""

    rows: Sequence[Projected]
    faults: Sequence[str]
    groups: Sequence[Group]
    units_year: int

    @property
    def before_minor(self) -> int:
        return sum(group.before_minor for group in self.groups)

    @property
    def after_minor(self) -> int:
        return sum(group.after_minor for group in self.groups)


def try_draft(draft: TariffDraft) -> Trial:
    """Compute the draft with the figures of its first year, or of the year before where none are declared yet.

    Hardship reliefs are left out: they belong to members, not to the tariff.
    """
    year = draft.from_year
    made = read_document(draft.document)
    members = list_assessable(year)
    found, faults = assess_all(made, members, year, {})
    if faults:
        earlier = {one.member_id: one for one in list_assessable(year - 1)}
        members = [earlier.get(one.member_id, one) for one in members]
        again, fewer = assess_all(made, members, year, {})
        if len(fewer) < len(faults):
            found, faults, year = again, fewer, year - 1
    newest = select(func.max(Assessment.year)).where(Assessment.year < draft.from_year).scalar_subquery()
    last = select(Assessment.member_id, Assessment.amount_minor).where(Assessment.year == newest)
    before = {row.member_id: row.amount_minor for row in db.session.execute(last)}
    rows = [Projected(one.payer, one.computation, one.votes, before.get(one.payer.member_id)) for one in found]
    return Trial(rows, faults, _groups(rows), year)


def _groups(rows: Sequence[Projected]) -> list[Group]:
    names = sorted({row.member.category[-1] for row in rows}, key=fold)
    by_name = {name: [row for row in rows if row.member.category[-1] == name] for name in names}
    return [
        Group(
            name,
            len(found),
            sum(row.before_minor or 0 for row in found),
            sum(row.computation.amount_minor for row in found),
            sum(row.votes for row in found),
        )
        for name, found in by_name.items()
    ]
