"""A drafted tariff tried on every member, beside what each is assessed now. Nothing is written."""

from collections.abc import Sequence
from dataclasses import dataclass

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.models import Assessment, TariffDraft
from govern.finance.dues.queries.payers import list_assessable, read_document
from govern.finance.dues.queries.years import Projected
from govern.finance.dues.rules.running import assess_all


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
        """What these members are assessed now."""
        return sum(group.before_minor for group in self.groups)

    @property
    def after_minor(self) -> int:
        """What they would be."""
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
    names = sorted({row.member.category[-1] for row in rows})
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
