"""The draft that an address names, with what it starts from and is compared with."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from flask import request
from flask_login import current_user

from govern.budgets.forms.drafts import DraftForm
from govern.budgets.forms.grid import Grid, Row, column_of, payers_of, read_grid, read_typed_grid
from govern.budgets.forms.income import IncomeTable, read_income_table
from govern.budgets.forms.shares import SharesQuestion, ask_about_shares, read_replaced
from govern.budgets.queries.income import find_adopted_income
from govern.budgets.queries.limits import list_limits
from govern.budgets.queries.motions import find_begun, find_draft_after, find_editable, year_of
from govern.budgets.queries.objections import list_objections
from govern.budgets.queries.plans import BudgetLine, overlaid, read_years
from govern.budgets.rules.income import Income
from govern.budgets.rules.limits import AgreedLimit, Costed, list_kinds
from govern.budgets.rules.lowered import Lowered, split_lowered
from govern.budgets.rules.reviewers import list_general_funders, without_reviewers
from govern.kernel.errors import NotFoundError
from govern.reviews.queries.reviews import ReviewLine
from govern.services.attachments.queries import LARGEST_KEY
from govern.services.cluster.models import Department
from govern.services.cluster.queries import list_payers, today_here
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.subjects import SubjectDraft
from govern.web.amounts import readers_decimal_sign
from govern.web.forms import text_value


@dataclass(frozen=True, slots=True)
class Drafting:
    """What a draft is written beside. ``motion``: the draft so far; ``plan``: the lines adopted for its year."""

    year: int
    motion: Motion | None
    subjects: Sequence[SubjectDraft]
    plan: Sequence[BudgetLine]
    last_year: Sequence[BudgetLine]
    payers: Sequence[Department]
    limits: Sequence[AgreedLimit]
    objections: Sequence[ReviewLine]
    """Those that the draft takes up. Their lines are voted on again even if they stay as they are."""

    @property
    def contested(self) -> list[str]:
        return list(dict.fromkeys(objection.review.subject_code for objection in self.objections))

    @property
    def start(self) -> list[Costed]:
        """Return the year's lines with the saved draft laid over them; where there is neither, last year's lines."""
        lines = overlaid(self.plan, self.saved) or [line for line in self.last_year if line.minor]
        contested = self.contested
        return sorted(lines, key=lambda line: line.code not in contested)

    @property
    def behind_draft(self) -> Sequence[BudgetLine]:
        """Return last year's lines where a saved draft has taken their place. It may be older than they are."""
        return self.last_year if self.saved and not self.plan else ()

    @property
    def saved(self) -> list[SubjectDraft]:
        return [without_reviewers(subject) for subject in self.subjects if subject.kind == figures.BUDGET_LINE]

    @property
    def lowered(self) -> list[Lowered]:
        """Return the negative rows in the saved draft."""
        if self.motion is None:
            return []
        _words, lowered = split_lowered(self.motion.text, current_user.cluster.currency)
        return lowered

    @property
    def known(self) -> list[Costed]:
        return overlaid(self.last_year, self.plan, self.saved)

    @property
    def columns(self) -> dict[str, str]:
        return payers_of(self.payers, [*self.plan, *self.saved, *self.last_year])

    @property
    def taken(self) -> list[str]:
        return [line.code for line in overlaid(self.last_year, self.plan)]

    def grid(self, rows: Sequence[Row]) -> Grid:
        """Read rows that Govern has written, in the reader's language."""
        return read_grid(rows, self.columns, list_kinds(self.limits), self.taken, readers_decimal_sign())

    def typed(self, form: DraftForm, rows: Sequence[Row] = ()) -> Grid:
        return read_typed_grid(form.sent, self.columns, list_kinds(self.limits), self.taken, rows)

    def income_table(self, form: DraftForm, grid: Grid) -> IncomeTable:
        sharing = {payer_id for line in grid.lines for payer_id in line.shares}
        payers = [payer for payer in self.payers if column_of(payer.id) in self.columns]
        return read_income_table(form.entered, payers, sharing, current_user.cluster.currency)

    def general_funders(self, income: Income | None, grid: Grid) -> list[Department]:
        """Return the departments that will review every line. A change without income leaves the adopted one."""
        if income is None and self.plan:
            income = find_adopted_income(self.year)
        return list_general_funders(income, self.payers, grid.lines)

    def shares_question(self, form: DraftForm, grid: Grid) -> SharesQuestion:
        replaced = read_replaced(text_value(form.replaced), self.payers)
        return ask_about_shares(form.sent, grid.lines, self.start, replaced)

    def changes(self, lines: Sequence[SubjectDraft]) -> list[SubjectDraft]:
        """Return what must be voted on so that the year has just ``lines``: an adopted one that is gone gets nothing.

        A line that the draft moves again as it is, as after an objection, stays in it.
        """
        adopted = {
            line.code: SubjectDraft(figures.BUDGET_LINE, line.code, line.title, line.own_minor, line.shares, line.cost)
            for line in self.plan
        }
        codes = {line.code for line in lines}
        gone = [replace(line, own_minor=0, shares={}) for code, line in adopted.items() if code not in codes]
        again = [*self.saved, *(adopted[code] for code in self.contested)]
        return [line for line in (*lines, *gone) if line != adopted.get(line.code) or line in again]


def get_drafting(year: int) -> Drafting:
    """Read the draft of a year. ``?follows=`` names the vote whose contested lines it takes up."""
    objections = []
    if vote_id := request.args.get("follows", type=int):
        objections = [objection for objection in list_objections(year) if objection.vote_id == vote_id]
    motion = find_motion(year, objections)
    lines = read_years({year - 1, year}, today_here(), reviewed=False)
    payers = list_payers(ended=True)
    subjects = subjects_of(motion.id) if motion else []
    return Drafting(
        year=year,
        motion=motion,
        subjects=subjects,
        plan=lines[year],
        last_year=lines[year - 1],
        payers=payers,
        limits=list_limits(year, payers),
        objections=objections,
    )


def find_motion(year: int, objections: Sequence[ReviewLine]) -> Motion | None:
    """Return the motion that the page starts from. One that has been voted on is copied when it is saved."""
    if named := _find_named_motion(year):
        return named
    if objections:
        # Another change of this budget may be under discussion, and stays a vote of its own.
        return find_draft_after(objections[0].vote_id)
    return find_begun(year)


def _find_named_motion(year: int) -> Motion | None:
    """Return the draft that ``?motion=`` chooses among several, or None. Answer 404 for one that cannot be edited."""
    motion_id = request.args.get("motion", type=int)
    if motion_id is None:
        return None
    if not 0 < motion_id <= LARGEST_KEY:
        raise NotFoundError
    motion = find_editable(motion_id)
    if motion is None or year_of(motion) != year:
        raise NotFoundError
    return motion
