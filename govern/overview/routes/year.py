"""The page of a year: what is due when, how far it is, and where it is done."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, NamedTuple

from flask import Response, current_app, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from flask_babel import ngettext

from govern.finance.dues.rules import may_manage_dues, may_read_ledger, may_read_totals
from govern.finance.ledger.rules import may_read_books
from govern.kernel.actor import Actor
from govern.meetings.rules.access import may_manage
from govern.overview.queries.year import list_parts
from govern.overview.routes import bp
from govern.overview.rules.year import Part, PartState, Topic
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.years import asked_year

STATES = {
    PartState.DONE: ("ok", lazy("Done")),
    PartState.LATE: ("bad", lazy("Overdue")),
    PartState.TO_DO: ("warn", lazy("To do")),
    PartState.LATER: ("mute", lazy("Later")),
    PartState.MISSED: ("mute", lazy("Not done")),
}


class Way(NamedTuple):
    """Where a part is done; ``rule``: who may go there. The first that fits is taken."""

    endpoint: str
    argument: str = ""
    rule: Callable[[Actor], bool] = lambda _actor: True


WAYS = {
    Topic.BUDGET: (Way("budgets.show", "year"),),
    Topic.FIGURES: (Way("dues.year", "year_id", may_manage_dues), Way("dues.index", "year", may_read_ledger)),
    Topic.INVOICES: (
        Way("dues.year", "year_id", may_manage_dues),
        Way("dues.index", "year", may_read_ledger),
        Way("dues.totals"),
    ),
    Topic.ACCOUNTS: (Way("ledger.closings", rule=may_read_books),),
    Topic.ASSEMBLY: (Way("meetings.new", rule=may_manage), Way("meetings.index")),
    Topic.TERMS: (Way("bodies.index"),),
    Topic.INTERESTS: (Way("interests.index"),),
}


@dataclass(frozen=True, slots=True)
class Line:
    """A part as the template shows it."""

    title: str
    href: str
    detail: str
    due_on: Any
    tone: str
    word: str


@bp.get("/year")
@allow(may_read_totals)
def year() -> Response:
    """What the year consists of: dues, accounts, budget, assemblies, ends of terms, interests."""
    today = today_here()
    chosen = asked_year() or today.year
    lines = [_line(part, chosen, actor()) for part in list_parts(chosen, today)]
    return page("overview/year.html", year=chosen, lines=lines)


def _line(part: Part, chosen: int, reader: Actor) -> Line:
    tone, word = STATES[part.state(today_here())]
    title, detail = _words(part, chosen)
    return Line(title, _href(part, chosen, reader), detail, part.due_on, tone, str(word))


def _href(part: Part, chosen: int, reader: Actor) -> str:
    if part.key is not None:
        return url_for("meetings.show", meeting_id=part.key)
    for way in WAYS[part.topic]:
        if way.rule(reader) and way.endpoint in current_app.view_functions:
            arguments: dict[str, Any] = {way.argument: chosen} if way.argument else {}
            return url_for(way.endpoint, **arguments)
    return ""


def _words(part: Part, chosen: int) -> tuple[str, str]:
    """(title, how far it is)."""
    done, all_ = part.count, part.whole
    if part.topic is Topic.ASSEMBLY:
        return part.title or _("General assembly"), _assembly(part)
    words = {
        Topic.BUDGET: lambda: (
            _("Budget %(year)s", year=chosen),
            ngettext("%(num)s line decided", "%(num)s lines decided", done) if done else _("Not decided yet"),
        ),
        Topic.FIGURES: lambda: (
            _("Figures for the dues of %(year)s", year=chosen),
            _("All are declared")
            if part.done
            else _("%(done)s of %(all)s members have declared them", done=done, all=all_),
        ),
        Topic.INVOICES: lambda: (
            _("Dues %(year)s", year=chosen),
            _("%(done)s of %(all)s members have their invoice", done=done, all=all_),
        ),
        Topic.ACCOUNTS: lambda: (
            _("Accounts of %(year)s", year=chosen - 1),
            _("The books are closed") if part.done else _("Close the books, then present the accounts to the assembly"),
        ),
        Topic.TERMS: lambda: (
            _("Terms of office that end"),
            _("%(done)s of %(all)s seats are filled again", done=done, all=all_),
        ),
        Topic.INTERESTS: lambda: (
            _("Declarations of interests"),
            _("%(done)s of %(all)s people have confirmed them", done=done, all=all_),
        ),
    }
    return words[part.topic]()


def _assembly(part: Part) -> str:
    if part.key is None:
        return str(_("No meeting is planned"))
    if part.done:
        return str(_("The minutes are approved"))
    if not part.count:
        return str(_("Send the notice"))
    return str(_("Members are invited") if part.on and part.on >= today_here() else _("Approve the minutes"))
