"""The page of a draft, and its address."""

from fractions import Fraction
from typing import Any

from flask import request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.budgets.forms.drafting import Drafting
from govern.budgets.forms.drafts import DraftForm
from govern.budgets.forms.grid import Grid, column_of, list_shortened
from govern.budgets.forms.lowered import describe_cell
from govern.budgets.forms.marking import offer_marks
from govern.budgets.queries.income import cover_lines
from govern.budgets.queries.limits import breaches_with
from govern.budgets.queries.plans import paid_of
from govern.budgets.queries.reviewers import say_unknown_ministries
from govern.budgets.queries.spending import list_usage
from govern.budgets.rules.limits import total
from govern.budgets.rules.revisions import list_ended_shares, list_inherited, match_lines, match_titles
from govern.budgets.rules.sheets import Reading
from govern.kernel import clock
from govern.overview.rules.costs import percent
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.votes import votes_of
from govern.voting.votes.routes.drafting import offered_rules
from govern.voting.votes.rules.access import may_manage_votes
from govern.voting.votes.rules.lifecycle import VoteState, state_of
from govern.web.access import actor
from govern.web.pages import page
from govern.web.shell import wants_fragment


def _name_draft(year: int) -> dict[str, Any]:
    """Return the values with which an address names the same draft as this request does."""
    motion_id = request.args.get("motion", type=int)
    return {"year": year, "motion": motion_id, "follows": request.args.get("follows", type=int)}


def draft_address(year: int, sheet: int | None = None) -> str:
    return url_for("budgets.draft", **_name_draft(year), sheet=sheet)


def find_prepared_vote(motion: Motion | None) -> Vote | None:
    """Return the vote on a motion that is prepared and not opened yet, or None."""
    votes = votes_of(motion.id) if motion else ()
    return next((vote for vote in votes if state_of(vote, clock.now()) is VoteState.PREPARED), None)


def _compare_shares(drafting: Drafting, form: DraftForm, grid: Grid) -> list[tuple[str, int, int]]:
    """Return the name of each payer with its shares before and after a sheet was read."""
    before = dict(paid_of(drafting.start or drafting.typed(form).lines, drafting.payers))
    after = dict(paid_of(grid.lines, drafting.payers))
    return [(payer.name, minor, after.get(payer, 0)) for payer, minor in before.items()]


def _describe_earlier(drafting: Drafting, grid: Grid) -> dict[str, Any]:
    """Return the last column of the grid: the adopted lines or else last year's, and what was spent of them."""
    if drafting.plan:
        return {
            "beside": _("Adopted"),
            "before": {line.code: line for line in drafting.plan},
            "usage": list_usage(drafting.year, drafting.plan),
        }
    # A draft that was saved before last year's budget was adopted has given the same codes to other lines.
    match = match_titles if drafting.behind_draft else match_lines
    return {
        "beside": drafting.year - 1,
        "before": match(grid.lines, drafting.last_year),
        "usage": list_usage(drafting.year - 1, drafting.last_year),
    }


def draft_page(
    drafting: Drafting, form: DraftForm, grid: Grid, reading: Reading | None = None, fragment: str = "draft"
) -> Response:
    changes = drafting.changes(grid.lines)
    public_minor = sum(grid.sums.get(f"total-{column_of(payer.id)}", 0) for payer in drafting.payers if payer.public)
    public_share = ""
    if public_minor:
        public_share = percent(Fraction(public_minor, grid.sums["total"]))
    beside = _describe_earlier(drafting, grid)
    used = {}
    if drafting.plan:
        used = {code: usage.used for code, usage in beside["usage"].items()}
    breaches = []
    gone = []
    # An empty grid would otherwise be reported as striking out every line.
    if grid.lines:
        breaches = breaches_with(drafting.year, drafting.plan, changes, drafting.limits, drafting.motion)
        gone = [line for line in changes if not total(line)]
    # A sheet that is still being corrected is no error, and its corrections are stored.
    status = 422 if reading and not reading.rows else 200
    table = drafting.income_table(form, grid)
    return page(
        "budgets/draft.html",
        fragment=fragment,
        status=status,
        swap=wants_fragment() and fragment == "sums",
        form=form.offer(offered_rules({"budget"})),
        year=drafting.year,
        this_draft=_name_draft(drafting.year),
        objections=drafting.objections,
        shares=drafting.shares_question(form, grid),
        payers={payer.id: payer for payer in drafting.payers},
        inherited=list_inherited(grid.lines, drafting.start) if reading else [],
        ended=list_ended_shares(grid.lines, drafting.behind_draft),
        grid=grid,
        reading=reading,
        chosen=form.marks_of_cells(),
        marking=offer_marks(reading, drafting) if reading and reading.rows else None,
        shortened=list_shortened(reading.lines) if reading else [],
        table=table,
        general_funders=drafting.general_funders(table.income, grid),
        unknown_ministries=say_unknown_ministries(table.income, drafting.payers),
        describe_cell=describe_cell,
        retyped=[*grid.retyped, *table.retyped],
        cover=cover_lines(grid.lines, table.income, drafting.payers),
        compared=_compare_shares(drafting, form, grid) if reading and not reading.is_stopped else [],
        public=public_share,
        breaches=breaches,
        gone=gone,
        cut=[(line, used[line.code]) for line in changes if total(line) < used.get(line.code, 0)],
        **beside,
        may_record=may_manage_votes(actor()),
        is_prepared=find_prepared_vote(drafting.motion) is not None,
        currency=current_user.cluster.currency,
    )
