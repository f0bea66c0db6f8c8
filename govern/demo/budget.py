"""The budgets of this year and the next, what the departments' agreements allow, and a line that is moved again."""

from typing import NamedTuple

from govern.budgets.actions.drafts import save_draft
from govern.budgets.actions.limits import add_limit
from govern.budgets.queries.motions import find_draft
from govern.budgets.rules.income import Income, Source, write_income
from govern.budgets.rules.spending import PROOFS, USUAL
from govern.demo.people import RECORDS
from govern.demo.record import Record
from govern.demo.texts import flow
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Motion
from govern.voting.votes.rules.subjects import SubjectDraft

MINOR = 100
DUES = 53000
PROMOTION = "promotion"
ADMINISTRATION = "administration"


class PlannedLine(NamedTuple):
    """A budget line: shares in major units."""

    title: str
    cost: str
    own: int
    tourism: int = 0
    health: int = 0


LINES = {
    "L1": PlannedLine("Secretariat, office, external audit", ADMINISTRATION, 38000),
    "L2": PlannedLine("International campaign 'Heal by the sea'", PROMOTION, 18000, 18000),
    "L3": PlannedLine("Trade fairs and visits by travel agents", PROMOTION, 12000, 12000),
    "L4": PlannedLine("Multilingual patient information", PROMOTION, 5000, 5000),
    "L5": PlannedLine("Care standard: peer visits and training", "development", 8000, 0, 14000),
    "L6": PlannedLine(
        "Aftercare network: 24/7 line, hand-over record, nurse training", "integration", 6000, 8000, 10000
    ),
    "L7": PlannedLine("Conduct panel, complaints, mediation", ADMINISTRATION, 4000, 0, 4000),
    "L8": PlannedLine("Contingency", ADMINISTRATION, 2000),
}
NEXT_LINES = LINES | {
    "L2": LINES["L2"]._replace(own=20000, tourism=20000),
    "L4": LINES["L4"]._replace(own=3000, tourism=3000),
    "L5": LINES["L5"]._replace(own=9000, health=16000),
}

BUDGET = flow(
    """The general assembly adopts the budget {year}: eight lines, EUR {total:,} in all. The members pay
EUR {own:,} of it, the Department of Tourism EUR {tourism:,} and the Department of Health EUR {health:,}.

1. Co-funded lines can be spent once the department that funds them has raised no objection.
2. Line L8 may be used by the board for unforeseen costs of up to EUR 2,000 in total.
3. The secretariat reports spending by line every quarter."""
)

LINE_3 = flow(
    """The general assembly replaces line L3 of the budget as follows:

1. Trade fairs and visits by travel agents are awarded by an open call published on the cluster's website for 21 days.
2. Every member and every operator licensed in Calandria may bid.
3. The amount stays at EUR 24,000, half of it from the Department of Tourism."""
)


def note_limits(record: Record) -> None:
    tourism, health = (record.world.departments[code].id for code in ("tourism", "health"))
    agreed = (
        (tourism, PROMOTION, False, "50", "Matching grants, section 4"),
        (health, "", False, "70", "Agreement on care, section 2"),
        (None, "", False, "80", "Statutes, article 9"),
        (None, "", True, "50", "Statutes, article 9"),
    )
    for department, cost, on_total, share, document in agreed:
        add_limit(
            record.world.staff(RECORDS),
            department_id=department,
            cost=cost,
            on_total=on_total,
            share=share,
            ceiling_minor=None,
            document=document,
            proofs=PROOFS if department == tourism else USUAL,
            from_year=record.world.timeline.budget_year - 1,
        )


def draft_budget(record: Record, year: int, lines: dict[str, PlannedLine]) -> Motion:
    sums = {name: sum(getattr(line, name) for line in lines.values()) for name in ("own", "tourism", "health")}
    words = BUDGET.format(year=year, total=sum(sums.values()), **sums)
    return save_draft(
        record.world.staff(RECORDS),
        year,
        find_draft(year),
        text=write_income(words, _expect_income(sums), "EUR"),
        mover="Board",
        subjects=_subjects(record, lines),
    )


def _expect_income(sums: dict[str, int]) -> Income:
    """Return an income that covers the lines: the dues, what members pay for services, and both grants."""
    sources = (
        Source("Membership dues", DUES * MINOR),
        Source("Fair stands and training fees", (sums["own"] - DUES) * MINOR),
        Source("Grant from the Department of Tourism", sums["tourism"] * MINOR, frozenset({"tourism"})),
        Source("Grant from the Department of Health", sums["health"] * MINOR, frozenset({"health"})),
    )
    return Income(sources)


def replace_line_3(record: Record, title: str) -> Motion:
    """The line Tourism objected to, in the words it asked for."""
    return draft_motion(
        record.world.staff(RECORDS),
        title=title,
        text=LINE_3,
        mover="Board",
        subjects=_subjects(record, {"L3": LINES["L3"]}),
        follows=record.decisions["budget"],
    )


def _subjects(record: Record, lines: dict[str, PlannedLine]) -> list[SubjectDraft]:
    tourism, health = (record.world.departments[code].id for code in ("tourism", "health"))
    return [
        SubjectDraft(
            kind="budget_line",
            code=code,
            title=line.title,
            own_minor=line.own * MINOR,
            shares={key: euros * MINOR for key, euros in ((tourism, line.tourism), (health, line.health)) if euros},
            cost=line.cost,
        )
        for code, line in lines.items()
    ]
