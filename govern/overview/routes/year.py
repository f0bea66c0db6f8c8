"""The page of a year: what is due when, how far it is, and where it is done."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, NamedTuple

from flask import current_app, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger, may_read_totals
from govern.finance.ledger.rules.access import may_read_books
from govern.kernel.actor import Actor
from govern.meetings.rules.access import may_manage_meetings
from govern.overview.queries.year import list_year_parts
from govern.overview.routes.blueprint import bp
from govern.overview.rules.year import PartState, Topic, YearPart
from govern.services.cluster.queries import today_here
from govern.web.access import allow, any_role
from govern.web.pages import page
from govern.web.years import asked_year

STATES = {
    PartState.DONE: ("ok", _l("Done")),
    PartState.LATE: ("bad", _l("Overdue")),
    PartState.TO_DO: ("warn", _l("To do")),
    PartState.LATER: ("mute", _l("Later")),
    PartState.MISSED: ("mute", _l("Not done")),
}


@dataclass(frozen=True, slots=True)
class YearRow:
    """A part as the template shows it."""

    title: str
    href: str
    detail: str
    due_on: Any
    tone: str
    word: str


class Destination(NamedTuple):
    """A page on which a part is done. ``year_argument`` names the year in its address; ``rule`` says who may go."""

    endpoint: str
    year_argument: str = ""
    rule: Callable[[Actor], bool] = lambda _actor: True


DESTINATIONS = {
    Topic.BUDGET: (Destination("budgets.show", "year"),),
    Topic.FIGURES: (
        Destination("dues.year", "year_id", may_manage_dues),
        Destination("dues.index", "year", may_read_ledger),
    ),
    Topic.INVOICES: (
        Destination("dues.year", "year_id", may_manage_dues),
        Destination("dues.index", "year", may_read_ledger),
        Destination("dues.totals"),
    ),
    Topic.ACCOUNTS: (Destination("ledger.closings", rule=may_read_books),),
    Topic.ASSEMBLY: (Destination("meetings.new", rule=may_manage_meetings), Destination("meetings.index")),
    Topic.TERMS: (Destination("bodies.index"),),
    Topic.INTERESTS: (Destination("interests.index"),),
}
"""A part links to the first of its pages that the reader may open."""


@bp.get("/year")
@allow(may_read_totals)
def year() -> Response:
    """Show what the year consists of: dues, accounts, budget, assemblies, ends of terms and interests."""
    today = today_here()
    chosen_year = asked_year() or today.year
    rows = [_row_of(part, chosen_year) for part in list_year_parts(chosen_year, today)]
    return page("overview/year.html", year=chosen_year, lines=rows)


def _row_of(part: YearPart, chosen_year: int) -> YearRow:
    tone, word = STATES[part.state(today_here())]
    title, progress = _describe(part, chosen_year)
    href = _href(part, chosen_year)
    return YearRow(title=title, href=href, detail=progress, due_on=part.due_on, tone=tone, word=str(word))


def _href(part: YearPart, chosen_year: int) -> str:
    if part.meeting_id is not None:
        return url_for("meetings.show", meeting_id=part.meeting_id)
    for destination in DESTINATIONS[part.topic]:
        is_installed = destination.endpoint in current_app.view_functions
        if is_installed and any_role(destination.rule):
            arguments: dict[str, Any] = {}
            if destination.year_argument:
                arguments[destination.year_argument] = chosen_year
            return url_for(destination.endpoint, **arguments)
    return ""


def _describe(part: YearPart, chosen_year: int) -> tuple[str, str]:
    """Return the title of a part, and how far it is."""
    match part.topic:
        case Topic.ASSEMBLY:
            title = part.title or _("General assembly")
            progress = _progress_of_assembly(part)
        case Topic.BUDGET:
            title = _("Budget %(year)s", year=chosen_year)
            progress = _("Not decided yet")
            if part.count:
                progress = ngettext("%(num)s budget line approved", "%(num)s budget lines approved", part.count)
        case Topic.FIGURES:
            title = _("Billing units for the %(year)s dues", year=chosen_year)
            progress = _("All billing units declared")
            if not part.done:
                progress = ngettext(
                    "%(done)s of %(num)s member has declared its billing units",
                    "%(done)s of %(num)s members have declared their billing units",
                    part.whole,
                    done=part.count,
                )
        case Topic.INVOICES:
            title = _("Dues %(year)s", year=chosen_year)
            progress = ngettext(
                "%(done)s of %(num)s member has been sent an invoice",
                "%(done)s of %(num)s members have been sent an invoice",
                part.whole,
                done=part.count,
            )
        case Topic.ACCOUNTS:
            title = _("Accounts for %(year)s", year=chosen_year - 1)
            progress = _("The accounts are closed")
            if not part.done:
                progress = _("Close the accounts, then present them to the assembly")
        case Topic.TERMS:
            title = _("Expiring terms of office")
            progress = ngettext(
                "%(done)s of %(num)s seat has been filled for the next term",
                "%(done)s of %(num)s seats have been filled for the next term",
                part.whole,
                done=part.count,
            )
        case Topic.INTERESTS:
            title = _("Declarations of interest")
            progress = ngettext(
                "%(done)s of %(num)s person has confirmed their interests",
                "%(done)s of %(num)s people have confirmed their interests",
                part.whole,
                done=part.count,
            )
    return title, progress


def _progress_of_assembly(part: YearPart) -> str:
    if part.meets_on is None:
        return str(_("No meeting is planned"))
    if part.done:
        return str(_("Minutes approved"))
    if not part.is_called:
        return str(_("Send the notice"))
    if part.meets_on >= today_here():
        return str(_("Members have been invited"))
    return str(_("Approve the minutes"))
