"""Drafting a budget, or a change of one: typed in a grid or read from a sheet."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.budgets.actions import drafts as draft_actions
from govern.budgets.actions.sheets import drop_sheet
from govern.budgets.forms.drafting import Drafting, find_motion, get_drafting
from govern.budgets.forms.drafts import DraftForm
from govern.budgets.forms.grid import Grid, written_rows
from govern.budgets.queries.income import find_adopted_income
from govern.budgets.queries.limits import breaches_of
from govern.budgets.queries.motions import find_last_rule_code
from govern.budgets.queries.sheets import find_sheet_fields
from govern.budgets.routes.blueprint import YEAR, bp
from govern.budgets.routes.draft_income import begin_income, find_stored_income
from govern.budgets.routes.draft_page import draft_address, draft_page, find_prepared_vote
from govern.budgets.routes.draft_sheet import preview_sheet, read_again, resume_sheet
from govern.budgets.rules.access import may_manage_budgets
from govern.budgets.rules.income import Income, Source, split_income, write_income
from govern.budgets.rules.lowered import split_lowered, write_lowered
from govern.budgets.rules.reviewers import with_reviewers
from govern.database import start_writing
from govern.kernel import messages
from govern.kernel.errors import InputError
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.queries.profiles import find_profile_for
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.rule_choice import propose_rule
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_vote_detail, votes_of
from govern.voting.votes.queries.wording import readable
from govern.voting.votes.routes.drafting import chosen_rule, offered_rules, say_saved, to_opening
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.access import may_manage_votes
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, text_value
from govern.web.transaction import reads_first


@bp.get(f"/{YEAR}/draft")
@allow(may_manage_budgets)
def draft(year: int) -> Response:
    """Show the saved draft, or with ``?sheet=`` the sheet that was being corrected."""
    drafting = get_drafting(year)
    waiting = find_sheet_fields(actor(), draft_address(year))
    if waiting and "sheet" in request.args:
        return resume_sheet(drafting, DraftForm.restore(waiting))
    currency = current_user.cluster.currency
    if drafting.motion:
        title = drafting.motion.title
        words, _rows = figures.split(drafting.motion.text)
        words, _lowered = split_lowered(words, currency)
        text = split_income(words, currency).text
        mover = drafting.motion.mover
    else:
        title, text = map(in_cluster_language, _first_words(drafting))
        text = " ".join([*_name_objections(drafting), text])
        mover = ""
    form = DraftForm(formdata=None, question=title, text=text, mover=mover, profile=_usual_rule_code())
    form.has_waiting_sheet = waiting is not None
    begin_income(drafting, form)
    grid = drafting.grid(written_rows(drafting.start, currency, drafting.lowered))
    return draft_page(drafting, _guard(form, drafting.motion), grid)


def _first_words(drafting: Drafting) -> tuple[messages.Message, messages.Message]:
    """Return the title and the text with which a new draft begins."""
    year = str(drafting.year)
    if drafting.plan:
        title = messages.gettext("Change to the %(year)s budget", year=year)
        return title, messages.gettext("The %(year)s budget is amended as follows.", year=year)
    title = messages.gettext("Budget %(year)s", year=year)
    return title, messages.gettext("The %(year)s budget is adopted as follows.", year=year)


def _name_objections(drafting: Drafting) -> list[str]:
    """Return sentences that say why lines are voted on again. Grounds and remedies are not for every voter."""
    sentences = []
    for objection in drafting.objections:
        sentence = messages.gettext(
            "%(department)s objected to the line “%(line)s”.",
            department=objection.department,
            line=objection.review.subject_title,
        )
        sentences.append(in_cluster_language(sentence))
    return sentences


@bp.post(f"/{YEAR}/draft")
@allow(may_manage_budgets)
@reads_first
def save_draft(year: int) -> Response:
    """Show the lines of a new sheet; or save the grid, and put it to the vote where that is asked and allowed."""
    drafting = get_drafting(year)
    form = _guard(DraftForm().offer(offered_rules({"budget"})), drafting.motion)
    if "discard" in request.form:
        drop_sheet(actor(), draft_address(year))
        return redirect(draft_address(year), code=303)
    content = form.new_sheet()
    if content is not None:
        return preview_sheet(drafting, form, content)
    reading = read_again(drafting, form)
    grid = drafting.typed(form)
    # Asked before saving, because a new text can cancel the notice of a prepared vote.
    vote_before = find_prepared_vote(drafting.motion)
    had_notice = vote_before is not None and vote_before.announced_at is not None
    motion = None
    if form.validate_on_submit():
        motion = attempt(form, lambda: _save(drafting, form, grid))
    if motion is None:
        return draft_page(drafting, form, grid, reading)
    vote = find_prepared_vote(motion)
    if vote is not None:
        say_saved(get_vote_detail(vote.id), announced=had_notice)
        if may_manage_votes(actor()):
            return redirect(url_for("votes.show", vote_id=vote.id), code=303)
    elif "on_paper" in request.form and may_manage_votes(actor()):
        return redirect(url_for("paper_votes.new", kind="budget", draft=motion.id), code=303)
    elif "propose" not in request.form:
        flash_message(_("The draft has been saved."))
    elif breaches_of(motion, subjects_of(motion.id)):
        flash_message(
            _("The draft has been saved. It cannot be put to the vote, because it exceeds a limit."), kind="warn"
        )
    else:
        vote = attempt(form, lambda: prepare_vote(actor(), motion, chosen_rule(form.profile.data)))
        if vote is None:
            return draft_page(drafting, form, grid, reading)
        return _to_opening(vote, year)
    # A rule is stored with a vote, and a draft has none yet.
    is_own_choice = len(offered_rules({"budget"})) > 1 and form.profile.data not in {"", _usual_rule_code()}
    if vote is None and is_own_choice:
        flash_message(
            _(
                "Your choice of voting rule is not saved with the draft. "
                "Choose the rule again when you put the draft to the vote."
            ),
            kind="warn",
        )
    return redirect(draft_address(year), code=303)


def _usual_rule_code() -> str:
    rule = find_profile_for("budget", today_here())
    if rule:
        return rule.code
    ordinary = propose_rule("ordinary", today_here())
    return find_last_rule_code() or (ordinary.code if ordinary else "")


@bp.post(f"/{YEAR}/draft/sums")
@allow(may_manage_budgets)
def draft_sums(year: int) -> Response:
    """Show the sums of what is typed, and the limits that it breaks. Nothing is saved."""
    drafting = get_drafting(year)
    form = DraftForm()
    return draft_page(drafting, form, drafting.typed(form), fragment="sums")


def _to_opening(vote: Vote, year: int) -> Response:
    if not may_manage_votes(actor()):
        flash_message(_("The vote has been saved as a draft. The secretariat will check it and open it."))
        return redirect(url_for("budgets.show", year=year), code=303)
    return to_opening(vote)


def _guard(form: DraftForm, begun: Motion | None) -> DraftForm:
    """Make the form stop a second writer. The text of the motion is enough for that: it has the lines in it."""
    if begun is None:
        return form.guard((), {_("Text"): ""})
    return form.guard((), {_("Question"): begun.title, _("Proposed by"): begun.mover, _("Text"): readable(begun.text)})


def _save(drafting: Drafting, form: DraftForm, grid: Grid) -> Motion:
    start_writing()
    # The draft was read without the write lock, so somebody may have saved or opened it meanwhile.
    begun = find_motion(drafting.year, drafting.objections)
    _guard(form, begun).check_seen()
    motion = begun
    if begun and any(vote.opens_at for vote in votes_of(begun.id)):
        motion = None
    if not grid.check():
        raise InputError(_("Enter at least one budget line."))
    currency = current_user.cluster.currency
    lines = drafting.changes(grid.lines)
    income = _check_income(drafting, form, grid)
    if not lines and income not in {None, find_adopted_income(drafting.year)}:
        # A motion belongs to a budget by its lines. So one is moved again, if possible one that needs no review.
        lines = [min(grid.lines, key=lambda line: len(line.shares))]
    if not lines:
        raise InputError(_("These lines are the same as in the adopted budget. Change at least one of them."))
    drafting.shares_question(form, grid).check()
    drop_sheet(actor(), draft_address(drafting.year))
    reviewer_ids = [funder.id for funder in drafting.general_funders(income, grid)]
    lines = [with_reviewers(line, reviewer_ids) for line in lines]
    other_subjects = [subject for subject in drafting.subjects if subject.kind != figures.BUDGET_LINE]
    codes = {line.code for line in lines}
    lowered = [*drafting.income_table(form, grid).lowered, *(each for each in grid.lowered if each.line in codes)]
    words = write_income(text_value(form.text), income, currency)
    return draft_actions.save_draft(
        actor(),
        drafting.year,
        motion,
        subjects=[*lines, *other_subjects],
        title=text_value(form.question),
        text=write_lowered(words, lowered, currency),
        mover=text_value(form.mover),
        after_vote_id=drafting.objections[0].vote_id if drafting.objections else None,
    )


def _check_income(drafting: Drafting, form: DraftForm, grid: Grid) -> Income | None:
    """Return the income to save. Refuse it while a grant may count twice, or its department go unasked."""
    table = drafting.income_table(form, grid)
    if table.faults:
        raise InputError(list(table.faults))
    income = table.income
    if income is None:
        return None
    stored = find_stored_income(drafting)
    if unanswered := [question.text for question in table.unanswered]:
        # An answer changes the text, which would cancel the notice of a vote whose figures nobody has touched.
        is_untouched = income == stored and drafting.changes(grid.lines) == drafting.saved
        if not is_untouched or find_prepared_vote(drafting.motion) is None:
            raise InputError(unanswered)
    if income.is_plain and income != stored:
        # Without a name it would be taken to exclude every payer to which an amendment gives shares.
        return Income((Source(in_cluster_language(messages.gettext("Income")), income.minor),))
    return income
