"""The rows in which income is typed, and for each payer the question which of them is its grant."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest
from typing import Any, NamedTuple

from flask_babel import gettext as _

from govern.budgets.forms.grid import shortened
from govern.budgets.forms.lowered import follow_cell, write_cell
from govern.budgets.rules import marks
from govern.budgets.rules.columns import OWN, mentions, speaks_of
from govern.budgets.rules.income import Income, Source
from govern.budgets.rules.lowered import Deduction, Lowered, deductions_of, join_parts
from govern.budgets.rules.marks import Question
from govern.budgets.rules.reviewers import names_any_ministry
from govern.budgets.rules.sheets import SheetLine
from govern.kernel.canonical import digest
from govern.services.cluster.models import Department
from govern.voting.votes.forms.motions import LONGEST_TITLE
from govern.web import formats
from govern.web.amounts import read_amounts

GRANT = "grant-"
"""With a payer's code, the name of the field that says which row is its grant."""
SPARE_ROWS = 2


class IncomeRow(NamedTuple):
    name: str
    amount: str
    lowered: str = ""


@dataclass(frozen=True, slots=True)
class Entered:
    """The income as the page holds it. ``answers``: by the name of their field."""

    rows: Sequence[IncomeRow]
    answers: Mapping[str, str]

    @property
    def mark(self) -> str:
        """Return what changes when somebody types in the rows."""
        return "|".join(cell for row in self.rows for cell in (row.name, row.amount) if cell)


@dataclass(frozen=True, slots=True)
class IncomeTable:
    """What was understood of the rows, and the questions about the payers that have shares or may have a grant.

    ``lowered`` and ``retyped`` are as in the grid of lines. ``unanswered``: the questions that must be answered first.
    """

    rows: Sequence[IncomeRow]
    income: Income | None
    questions: Sequence[Question]
    faults: Sequence[str]
    lowered: Sequence[Lowered] = ()
    retyped: Sequence[str] = ()
    unanswered: Sequence[Question] = ()


def typed_income(form: Any) -> Entered:
    cells = zip_longest(form.getlist("source"), form.getlist("income"), form.getlist("income-lowered"), fillvalue="")
    rows = [IncomeRow(" ".join(name.split()), amount.strip(), lowered) for name, amount, lowered in cells]
    answers = {key: value for key, value in form.items() if key.startswith(GRANT)}
    return Entered([row for row in rows if row.name or row.amount], answers)


def written_income(income: Income | None, currency: str, lowered: Sequence[Lowered] = ()) -> Entered:
    """Return a stored income as rows and answers."""
    if income is None:
        return Entered([], {})
    rows = []
    for source in income.sources:
        cell = write_cell(source.minor, deductions_of(lowered, marks.INCOME, source.name))
        rows.append(IncomeRow(source.name, formats.current().amount(source.minor, currency), cell))
    answers = {GRANT + code: _value_of_none(income.sources) for code in income.on_top}
    for code in {code for source in income.sources for code in source.payers}:
        answers[GRANT + code] = _value_of(source.name for source in income.sources if code in source.payers)
    return Entered(rows, answers)


def sheet_income(earned: Sequence[SheetLine], columns: Mapping[str, str]) -> tuple[Income, list[Lowered]]:
    """Return the income of a sheet, and the negative rows in it."""
    amounts = Counter[str]()
    parts: dict[str, list[Deduction]] = {}
    for line in earned:
        for column, minor in line.shares.items():
            amounts[_name_source(line, column, columns)] += minor
        for column, part in line.deductions:
            name = _name_source(line, column, columns)
            parts.setdefault(name, []).append(part)
            # An income that was lowered to nothing keeps its row, so that voters can read why.
            amounts.setdefault(name, 0)
    sources = tuple(Source(name, minor) for name, minor in amounts.items() if minor or name in parts)
    lowered = [Lowered(marks.INCOME, name, deduction) for name in parts for deduction in join_parts(parts[name])]
    return Income(sources), lowered


def _name_source(line: SheetLine, column: str, columns: Mapping[str, str]) -> str:
    """Return the row of income for an amount. What stands in a payer's column is one row with that payer's name."""
    name = line.title if column == OWN else columns[column]
    return shortened(" ".join(name.split()))


def read_income_table(
    entered: Entered, payers: Sequence[Department], sharing: Collection[int], currency: str
) -> IncomeTable:
    """Read the rows and the answers. ``sharing``: the ids of the payers that have shares."""
    sources, faults = _read_sources(entered.rows, currency)
    rows = [*entered.rows, *[IncomeRow("", "")] * SPARE_ROWS]
    if not sources:
        return IncomeTable(rows, None, (), faults)
    income = Income(tuple(sources))
    ministries = [payer for payer in payers if payer.takes_new_reviews]
    questions = {}
    for payer in payers:
        called_so = _list_called_grant_of(payer, sources, is_only_ministry=ministries == [payer])
        question, names = _ask_about_grant(payer, sources, called_so, entered.answers, has_shares=payer.id in sharing)
        if names:
            income = replace(income, sources=tuple(_with_payer(income.sources, names, payer.code)))
        elif question.answer:
            income = replace(income, on_top=income.on_top | {payer.code})
        if question.answer or (income.may_hold_grants and (payer.id in sharing or payer in ministries)):
            questions[payer.id] = question
    unanswered = []
    for payer_id, question in questions.items():
        # A department without shares may still have a part in another's row, but nobody has to deny that.
        if not question.answer and (payer_id in sharing or income.unclaimed):
            unanswered.append(question)
    amounts = {source.name: source.minor for source in sources}
    lowered = []
    retyped = []
    for row in entered.rows:
        kept, lost = follow_cell(row.lowered, marks.INCOME, row.name, amounts.get(row.name, 0))
        lowered += kept
        retyped += lost
    return IncomeTable(rows, income, list(questions.values()), faults, lowered, retyped, unanswered)


def _read_sources(rows: Sequence[IncomeRow], currency: str) -> tuple[list[Source], list[str]]:
    amounts, faults = read_amounts({place: row.amount for place, row in enumerate(rows)}, currency)
    sources: dict[str, Source] = {}
    for place, row in enumerate(rows):
        if len(row.name) > LONGEST_TITLE:
            faults[place] = _("Enter a title of up to %(most)s characters.", most=LONGEST_TITLE)
        elif place in amounts and row.name in sources:
            faults[place] = _("Give each row a different name.")
        elif place in amounts:
            sources[row.name] = Source(row.name, amounts[place])
        elif not row.amount:
            faults[place] = _("Enter an amount for “%(name)s”, or clear the row.", name=row.name)
    return list(sources.values()), [_("Expected income: %(fault)s", fault=fault) for fault in faults.values()]


def _ask_about_grant(
    payer: Department, sources: Sequence[Source], called_so: list[str], answers: Mapping[str, str], *, has_shares: bool
) -> tuple[Question, Sequence[str]]:
    """Return the question about a payer, and the names of the rows in its answer. Those ``called_so`` are proposed."""
    choices = {_value_of([source.name]): [source.name] for source in sources}
    proposed = ""
    if called_so:
        proposed = _value_of(called_so)
        choices[proposed] = called_so
    options = {value: " + ".join(names) or _("Expected income") for value, names in choices.items()}
    if has_shares:
        options[_value_of_none(sources)] = _("None: this funder's contributions are additional income")
    else:
        options[_value_of_none(sources)] = _("None: it gives no grant")
    answer = answers.get(GRANT + payer.code, "")
    text = _("Which income row includes the grant from %(name)s?", name=payer.name)
    if answer not in options:
        if answer and not proposed:
            text += " " + _("The income has changed. Answer this question again.")
        answer = proposed
    return Question(GRANT + payer.code, text, options, answer), choices.get(answer, [])


def _list_called_grant_of(payer: Department, sources: Sequence[Source], *, is_only_ministry: bool) -> list[str]:
    names = [source.name for source in sources if _is_called_grant_of(source.name, payer)]
    if is_only_ministry and not names:
        return [source.name for source in sources if names_any_ministry(source.name)]
    return names


def _is_called_grant_of(name: str, payer: Department) -> bool:
    # "Rent from the Department of Health" is no grant.
    return name == payer.name or (mentions(name, payer.name) and speaks_of("grants", name))


def _with_payer(sources: Sequence[Source], names: Collection[str], code: str) -> Iterable[Source]:
    for source in sources:
        if source.name in names:
            yield replace(source, payers=source.payers | {code})
        else:
            yield source


def _value_of(names: Iterable[str]) -> str:
    return f"rows-{digest(sorted(names))}"


def _value_of_none(sources: Sequence[Source]) -> str:
    """Return the answer "none" about just these rows. A new row, or a new amount in one, may be the grant."""
    rows = [f"{source.name} {source.minor}" for source in sources if not source.is_dues]
    return f"none-{digest(sorted(rows))}"
