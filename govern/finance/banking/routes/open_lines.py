"""The list of lines that wait to be booked, and booking many of them at once."""

from collections.abc import Sequence
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.banking.actions.proposals import book_chosen, start_booking
from govern.finance.banking.queries.booked import name_bookings
from govern.finance.banking.queries.choices import list_choices
from govern.finance.banking.queries.limits import keep_allowed
from govern.finance.banking.queries.lines import PER_PAGE, list_open, load_row, next_open, open_among
from govern.finance.banking.queries.payees import may_choose_account
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.banking.routes.blueprint import bp
from govern.finance.banking.rules.access import may_manage_bank, may_match_bank, may_read_bank
from govern.finance.banking.rules.ticks import Answer
from govern.finance.dues.actions.forgiving import judge_reduction
from govern.finance.dues.routes.marking import pointing_out_fees
from govern.finance.dues.rules.differences import DIFFERENCES, Difference
from govern.finance.dues.rules.reductions import Verdict, explain_own_member
from govern.people.members.queries.register import get_member, list_names
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment


def members_by_id() -> dict[int, Any]:
    """Return the members that a form or a proposal may name. Only the secretariat books their money."""
    if not may_manage_bank(actor()):
        return {}
    return {member.id: member for member in list_names(with_mistaken=True)}


@bp.get("/queue")
@allow(may_read_bank)
def queue() -> Response:
    """Show a page of open lines, each with the member or account that is proposed for it."""
    after = request.args.get("after", 0, type=int)
    rows = list_open(after=max(after, 0))
    next_page = None
    if len(rows) > PER_PAGE:
        rows = rows[:PER_PAGE]
        next_page = url_for("banking.queue", after=rows[-1].line.id)
    proposals, barred, _offers = keep_allowed(actor(), rows, propose_bookings(rows))
    return page(
        "banking/queue.html",
        rows=rows,
        found=proposals,
        barred=barred,
        sure=any(proposal.certain for proposal in proposals.values()),
        likely=sum(1 for proposal in proposals.values() if proposal.likely),
        questions=sum(1 for proposal in proposals.values() if proposal.tick),
        names=members_by_id(),
        choices=list_choices(rows),
        may_choose_account=may_choose_account,
        differences=DIFFERENCES,
        older=next_page,
        after=after,
    )


@bp.post("/queue")
@allow(may_match_bank)
def book_certain() -> Response:
    """Book the lines that were ticked on the page, or have the worker book all that are certain."""
    if not PlainForm().validate_on_submit():
        return redirect(url_for("banking.queue"), code=303)
    if "all" in request.form:
        start_booking(actor())
        flash_message(_("The exact matches are being recorded. Reload this page to see the remaining transactions."))
        return redirect(url_for("banking.queue"), code=303)
    # A tick carries the proposal that the person saw, so that nothing else is booked if it has changed since.
    ticked = {}
    accounts = {}
    differences = {}
    answers = {}
    for value in request.form.getlist("only") or request.form.getlist("line"):
        line_id, _colon, proposal_key = value.partition(":")
        if line_id.isdecimal():
            ticked[int(line_id)] = proposal_key
            if account := request.form.get(f"account-{line_id}"):
                accounts[int(line_id)] = account
            answer = request.form.get(f"difference-{line_id}", "")
            if answer in DIFFERENCES:
                differences[int(line_id)] = Difference(answer)
            if (answer := request.form.get(f"tick-{line_id}", "")) in Answer:
                answers[int(line_id)] = Answer(answer)
    with pointing_out_fees():
        count = book_chosen(actor(), ticked, accounts, differences, answers)
    if wants_fragment() and len(ticked) == 1:
        return _show_row(next(iter(ticked)), is_booked=count == 1)
    flash_message(ngettext("%(num)s transaction matched.", "%(num)s transactions matched.", count))
    if left := len(ticked) - count:
        refused = ngettext(
            "%(num)s transaction was not matched. Open it to see why.",
            "%(num)s transactions were not matched. Open them to see why.",
            left,
        )
        flash_message(refused, kind="warn")
        for refusal in _list_refused_fees([key for key, answer in differences.items() if answer is Difference.FEE]):
            flash_message(refusal, kind="warn")
    return redirect(url_for("banking.queue", after=request.form.get("after", type=int) or None), code=303)


def _list_refused_fees(line_ids: Sequence[int]) -> list[str]:
    """Say for which of these lines the answer "Bank fee" is refused. The line's own page would not show it."""
    refusals = []
    for proposal in propose_bookings(open_among(line_ids)).values():
        if proposal.short_minor:
            member_id, _minor = proposal.parts[0]
            if judge_reduction(actor(), member_id, proposal.short_minor) is Verdict.REFUSED:
                refusals.append(explain_own_member(get_member(member_id).name))
    return refusals


def _show_row(line_id: int, *, is_booked: bool) -> Response:
    """Show the row of one line after its own button was pressed: as booked, or with what is proposed now."""
    row = load_row(line_id)
    bookings = name_bookings([line_id])
    if is_booked:
        said = _("Bank transaction matched")
    elif bookings:
        said = _("Somebody else has just matched this transaction.")
    elif request.form.get("only") == f"{line_id}:" and not request.form.get(f"account-{line_id}"):
        said = _("Choose an account, or open the transaction.")
    elif request.form.get(f"tick-{line_id}") == "":
        said = _("Choose which payment this is")
    elif request.form.get(f"difference-{line_id}") == "":
        said = _("Choose the reason for the shortfall")
    elif request.form.get(f"difference-{line_id}") == Difference.FEE and (refusals := _list_refused_fees([line_id])):
        said = refusals[0]
    else:
        said = _("The transaction was not matched. Open it to see why.")
    still_open = [] if bookings else [row]
    allowed = keep_allowed(actor(), still_open, propose_bookings(still_open))
    return page(
        "banking/queue.html",
        fragment="line",
        row=row,
        found=allowed.proposals,
        barred=allowed.barred,
        names=members_by_id(),
        choices=list_choices([row]),
        may_choose_account=may_choose_account,
        differences=DIFFERENCES,
        is_booked=bool(bookings),
        booked_for=bookings.get(line_id, []),
        said=said,
        went_through=is_booked,
    )


@bp.get("/lines/next")
@allow(may_read_bank)
def next_line() -> Response:
    """Go to the next open line, or back to the list when none is left."""
    following = next_open(request.args.get("after", 0, type=int))
    if following is None:
        return redirect(url_for("banking.queue"), code=303)
    return redirect(url_for("banking.line", line_id=following), code=303)
