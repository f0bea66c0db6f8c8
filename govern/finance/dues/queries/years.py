"""A fiscal year before it is billed: its members, their dues, and the figures that are missing."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from sqlalchemy import and_, case, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import Assessment, Tariff, TariffDraft
from govern.finance.dues.queries.grid import Cell, list_missing
from govern.finance.dues.queries.invoices import is_to_send
from govern.finance.dues.queries.joiners import JoiningFee, list_billable, list_joining_fees
from govern.finance.dues.queries.payers import list_assessable
from govern.finance.dues.queries.planning import read_computation
from govern.finance.dues.queries.tariffs import engine_of, find_running, granted_of, list_reliefs_for, read_document
from govern.finance.dues.queries.unbilled import list_billed_earlier, list_resuming
from govern.finance.dues.rules.assessment import Assessed, Computation, assess_all, has_joining_fee
from govern.finance.dues.rules.earlier_billing import less_earlier
from govern.finance.invoices.models import Invoice, InvoiceSending
from govern.finance.invoices.queries.invoices import SENDING_COUNTS, never_cancelled
from govern.finance.invoices.rules.claims import DUES
from govern.kernel.texts import fold
from govern.people.members.models import Member, Succession
from govern.people.members.queries.payers import belongs_in
from govern.people.members.queries.register import member_card
from govern.services.cluster.queries import today_here
from govern.tariffs import words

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
    ``lost``: the dues of the year before of each member that is not assessed again, as long as nobody is.
    """

    year: int
    tariff: Tariff | None
    done: Sequence[Any]
    projected: Sequence[Projected]
    faults: Sequence[str]
    missing: Sequence[Cell] = ()
    reliefs_waiting: int = 0
    skips: bool = False
    lost: Sequence[int] = ()
    billed_earlier: frozenset[int] = frozenset()
    """The ids of the members that were invoiced for all of it before Govern."""
    resuming: Mapping[int, date] = field(default_factory=dict)
    """By member, the day from which Govern bills, where its earlier periods were invoiced elsewhere."""
    earlier_minor: Mapping[int, int] = field(default_factory=dict)
    """By member, how much of its dues those earlier periods are."""
    newcomers: Sequence[engine.Payer] = ()
    """Those added without a day of joining since the year was billed, although that day changes what they pay."""
    joining_fees: Sequence[JoiningFee] = ()
    admitted: frozenset[int] = frozenset()
    """The ids of those that become members by paying."""

    @property
    def proposed_fees(self) -> list[JoiningFee]:
        return [fee for fee in self.joining_fees if fee.is_proposed]

    @property
    def admitted_for_nothing(self) -> list[engine.Payer]:
        """Those not assessed yet that become members without any bill."""
        charged = {fee.payer.member_id for fee in self.joining_fees}
        free = [one.member for one in self.projected if not one.computation.amount_minor]
        return [payer for payer in free if payer.member_id in self.admitted - charged]

    @property
    def to_bill(self) -> list[Projected]:
        """Those who are not assessed yet, and whose dues Govern is to ask for."""
        return [one for one in self.projected if one.member.member_id not in self.billed_earlier]

    @property
    def waiting(self) -> int:
        owing = [one for one in self.to_bill if one.computation.amount_minor]
        return len(owing) + len(self.unbilled) + len(self.unsent)

    @property
    def waiting_minor(self) -> int:
        """What will be asked for that no invoice asks yet."""
        dues = {row.Assessment.member_id: row.Assessment.amount_minor for row in self.unbilled}
        dues |= {one.member.member_id: one.computation.amount_minor for one in self.to_bill}
        return sum(minor - self.earlier_minor.get(member_id, 0) for member_id, minor in dues.items())

    @property
    def before_minor(self) -> int:
        """What those to be assessed were asked for the year before, together with those who have gone since."""
        return sum(one.before_minor or 0 for one in self.projected) + sum(self.lost)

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
        without_invoice = [row for row in self.done if not _is_seen_to(row)]
        return [row for row in without_invoice if row.Assessment.member_id not in self.billed_earlier]

    @property
    def unsent(self) -> list[Any]:
        """Those whose invoice is to be sent and never was."""
        return [row for row in self.done if row.is_to_send and not row.sent]

    @property
    def done_minor(self) -> int:
        return sum(row.Assessment.amount_minor for row in self.done)


def get_year(year: int) -> FiscalYear:
    """Return what is assessed for ``year`` already, and what opening it now would add."""
    tariff, document_text = find_running(year)
    rows = _done(year)
    done = [row for row in rows if row.Assessment.year == year]
    earlier = list_billed_earlier(year)
    nothing_to_add = FiscalYear(year=year, tariff=tariff, done=done, projected=[], faults=[], billed_earlier=earlier)
    if tariff is None:
        return nothing_to_add
    assessed_ids = {row.Assessment.member_id for row in done}
    billable = list_billable(year)
    everybody = billable.payers
    members = [member for member in everybody if member.member_id not in assessed_ids]
    document = engine_of(tariff, document_text)
    joining_fees, joining_faults = list_joining_fees(document, billable, year)
    resuming = list_resuming(document, year)
    earlier_minor = _sum_earlier(document, _read_resuming(document, done, everybody, resuming), resuming)
    assessed_so_far = replace(
        nothing_to_add,
        faults=joining_faults,
        joining_fees=joining_fees,
        admitted=billable.admitted,
        resuming=resuming,
        earlier_minor=earlier_minor,
    )
    if not members:
        return assessed_so_far

    reliefs = list_reliefs_for(year)
    granted = granted_of(reliefs)
    assessed, faults = assess_all(document, members, year, granted, among=everybody)
    faults += [fault for fault in joining_faults if fault not in faults]
    missing = []
    if faults:
        missing = list_missing(document, members, year, granted)

    year_before = [row for row in rows if row.Assessment.year < year]
    dues_before = {row.Assessment.member_id: row.Assessment.amount_minor for row in year_before}
    staying = {member.member_id for member in everybody}
    lost = [minor for member_id, minor in dues_before.items() if minor and member_id not in staying]
    could_bill_year_before = tariff.from_year < year and year > today_here().year and not list_billed_earlier(year - 1)
    projected_dues = {one.payer.member_id: one.computation for one in assessed}
    return replace(
        assessed_so_far,
        earlier_minor=earlier_minor | _sum_earlier(document, projected_dues, resuming),
        projected=_project(assessed, dues_before),
        faults=_without_field(faults, missing),
        missing=missing,
        newcomers=_list_newcomers(document, members, year) if done else [],
        # Once the year is billed, what is left to send is compared with the same members only.
        lost=[] if done else lost,
        reliefs_waiting=sum(1 for relief in reliefs if relief.approved_at is None),
        # The page warns when a future year is about to be billed while the year before is not.
        skips=could_bill_year_before and not any(_is_seen_to(row) for row in year_before),
    )


def _without_field(faults: Sequence[str], missing: Sequence[Cell]) -> list[str]:
    """Return the faults other than a missing figure, which gets a field to type it in instead."""
    with_field = {cell.fault for cell in missing}
    return [fault for fault in faults if fault not in with_field]


def _read_resuming(
    document: engine.Tariff, done: Sequence[Any], payers: Sequence[engine.Payer], resuming: Mapping[int, date]
) -> dict[int, Computation]:
    """Return the stored dues of the members whose first periods were invoiced before Govern."""
    stored = {row.Assessment.member_id: row.Assessment for row in done}
    return {
        payer.member_id: read_computation(stored[payer.member_id], document, payer)
        for payer in payers
        if payer.member_id in resuming and payer.member_id in stored
    }


def _sum_earlier(
    document: engine.Tariff, dues: Mapping[int, Computation], resuming: Mapping[int, date]
) -> dict[int, int]:
    """Return by member how much of its ``dues`` was invoiced before Govern, where that is only a part."""
    earlier = {}
    for member_id, computation in dues.items():
        if member_id in resuming:
            left = less_earlier(document, computation, resuming[member_id])
            earlier[member_id] = computation.amount_minor - left.amount_minor
    return earlier


def _list_newcomers(document: engine.Tariff, members: Sequence[engine.Payer], year: int) -> list[engine.Payer]:
    if year != today_here().year:
        return []
    is_prorated = not document.is_yearly or bool(words.first_year_in_words(document.proration))
    if not (is_prorated or has_joining_fee(document)):
        return []
    return [member for member in members if member.joined_on is None]


def list_no_longer_billed(year: int) -> Sequence[Any]:
    """Return who gets no invoice for ``year`` although it had dues the year before, and who merged during the year.

    Each row has id, name and left_on; merged_on and successor are None unless it merged. One that merged after the
    year's first day ``is_billed`` all the same, and its successor pays.
    """
    successor = aliased(Member)
    assessed = select(Assessment.member_id).where(Assessment.year == year)
    had_dues = select(Assessment.member_id).where(Assessment.year == year - 1, Assessment.amount_minor > 0)
    merged_in_year = Succession.on.between(date(year, 1, 1), date(year, 12, 31))
    is_billed = Member.id.in_(select(Member.id).where(belongs_in(year)).correlate(None))
    statement = (
        select(
            Member.id, Member.name, Member.left_on, Succession.on.label("merged_on"), successor.name.label("successor")
        )
        .add_columns(is_billed.label("is_billed"))
        .outerjoin_from(Member, Succession, Succession.from_id == Member.id)
        .outerjoin(successor, successor.id == Succession.to_id)
        .where(Member.id.not_in(assessed), or_(Member.id.in_(had_dues) & ~is_billed, merged_in_year))
        .order_by(Member.code)
    )
    return db.session.execute(statement).all()


def _project(assessed: Sequence[Assessed], dues_before: Mapping[int, int]) -> list[Projected]:
    """Put each member's new dues beside its earlier ones."""
    return [
        Projected(
            member=dues.payer,
            computation=dues.computation,
            votes=dues.votes,
            before_minor=dues_before.get(dues.payer.member_id),
        )
        for dues in assessed
    ]


def _is_seen_to(row: Any) -> bool:
    """Return whether an invoice has asked for these dues, or they are 0."""
    return bool(row.invoice_id or row.cancelled_id or not row.Assessment.amount_minor)


def _done(year: int) -> Sequence[Any]:
    """Return the assessments of the year and of the one before, each with its invoice and whether that was sent."""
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
            sent.where(SENDING_COUNTS).label("reached"),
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
class CategorySums:
    """Sums of a category in minor units: now, then, and its votes then."""

    name: str
    members: int
    before_minor: int
    after_minor: int
    votes: int


@dataclass(frozen=True, slots=True)
class Trial:
    """Every member's amount under the draft; ``units_year``: the earliest year whose figures were used."""

    rows: Sequence[Projected]
    faults: Sequence[str]
    groups: Sequence[CategorySums]
    units_year: int
    missing: Sequence[Cell] = ()

    @property
    def other_faults(self) -> list[str]:
        return _without_field(self.faults, self.missing)

    @property
    def before_minor(self) -> int:
        return sum(group.before_minor for group in self.groups)

    @property
    def after_minor(self) -> int:
        return sum(group.after_minor for group in self.groups)


def try_draft(draft: TariffDraft) -> Trial:
    """Compute the draft with the figures of its first year, and last year's for a member that lacks them.

    Hardship reliefs are left out: they belong to members, not to the tariff.
    """
    year = draft.from_year
    document = read_document(draft.document)
    members = list_assessable(year)
    last_year = {member.member_id: member for member in list_assessable(year - 1)}
    # A tariff is usually drafted before members have declared the figures of its first year.
    payers = [_with_old_figures(document, member, last_year.get(member.member_id), year) for member in members]
    units_year = year if payers == members else year - 1
    assessed, faults = assess_all(document, payers, year, granted={})
    missing = list_missing(document, payers, year, granted={}) if faults else []

    last_assessed_year = select(func.max(Assessment.year)).where(Assessment.year < year).scalar_subquery()
    last_dues = select(Assessment.member_id, Assessment.amount_minor).where(Assessment.year == last_assessed_year)
    rows = _project(assessed, {row.member_id: row.amount_minor for row in db.session.execute(last_dues)})
    return Trial(rows=rows, faults=faults, groups=_groups(rows), units_year=units_year, missing=missing)


def _with_old_figures(
    document: engine.Tariff, member: engine.Payer, year_before: engine.Payer | None, year: int
) -> engine.Payer:
    """Return the member with its figures of the year before, if they fill a gap. Those of ``year`` still win."""
    if year_before is None or year_before.facts.keys() <= member.facts.keys():
        return member
    known_before = {key for key, figure in year_before.facts.items() if figure}
    if not engine.lacks_any(document, member, year, known_before):
        return member
    return replace(member, facts={**year_before.facts, **member.facts})


def _groups(rows: Sequence[Projected]) -> list[CategorySums]:
    """Add up members by the name of their category."""
    by_category: dict[str, list[Projected]] = {}
    for row in rows:
        by_category.setdefault(row.member.category[-1], []).append(row)
    groups = []
    for name in sorted(by_category, key=fold):
        members = by_category[name]
        group = CategorySums(
            name=name,
            members=len(members),
            before_minor=sum(row.before_minor or 0 for row in members),
            after_minor=sum(row.computation.amount_minor for row in members),
            votes=sum(row.votes for row in members),
        )
        groups.append(group)
    return groups
