"""The year: what is due when, the annual accounts, and each member's statement."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, NamedTuple

from flask import current_app, make_response, redirect, url_for
from flask_babel import force_locale, ngettext
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from werkzeug.wrappers import Response

from govern.finance.dues.rules import may_manage_dues, may_read_dues_of, may_read_ledger, may_read_totals
from govern.finance.ledger.queries.reports import count_lines
from govern.finance.ledger.rules import may_read_books
from govern.kernel import messages
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.meetings.rules.access import may_manage
from govern.overview.queries.year import get_contribution, list_parts, read_year
from govern.overview.routes import bp
from govern.overview.rules import PartState, Topic, YearPart
from govern.people.members.queries.register import Card, get_card
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.actions import ExportFile, ExportProgress, Maker, start_export
from govern.services.files.models import ExportJob
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt
from govern.web.pages import page
from govern.web.pdf import Document, render, render_document, render_print
from govern.web.years import FIRST_YEAR, asked_year

# --- The page of a year: what is due when, how far it is, and where it is done.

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
class YearRow:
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


def _line(part: YearPart, chosen: int, reader: Actor) -> YearRow:
    tone, word = STATES[part.state(today_here())]
    title, detail = _words(part, chosen)
    return YearRow(title, _href(part, chosen, reader), detail, part.due_on, tone, str(word))


def _href(part: YearPart, chosen: int, reader: Actor) -> str:
    if part.key is not None:
        return url_for("meetings.show", meeting_id=part.key)
    for way in WAYS[part.topic]:
        if way.rule(reader) and way.endpoint in current_app.view_functions:
            arguments: dict[str, Any] = {way.argument: chosen} if way.argument else {}
            return url_for(way.endpoint, **arguments)
    return ""


def _words(part: YearPart, chosen: int) -> tuple[str, str]:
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


def _assembly(part: YearPart) -> str:
    if part.key is None:
        return str(_("No meeting is planned"))
    if part.done:
        return str(_("The minutes are approved"))
    if not part.count:
        return str(_("Send the notice"))
    return str(_("Members are invited") if part.on and part.on >= today_here() else _("Approve the minutes"))


# --- The year on paper: the annual accounts for the assembly and its auditors.

ACCOUNTS_TEMPLATE = "overview/accounts.html"
AT_ONCE = 2000
"""Lines of entries that are printed while somebody waits; more take longer than a browser does."""
MOST_SECONDS = 500
MAKING = "overview.accounts"


def _year(year_id: int) -> int:
    """A year that has begun, or NotFoundError."""
    if not FIRST_YEAR <= year_id <= today_here().year:
        raise NotFoundError
    return year_id


def _context(year: int) -> dict[str, Any]:
    language = get_cluster().locale
    with force_locale(language):
        found = read_year(year, today_here(), str(_("Result of %(year)s", year=year)))
    return {"language": language, "found": found, "sender": found.sender}


@bp.get("/ledger/years/<int:year_id>")
@allow(may_read_books, year=_year)
def accounts(year: int) -> Response:
    return make_response(render_print(ACCOUNTS_TEMPLATE, notice=why_no_pdf(), **_context(year)))


@bp.get("/ledger/years/<int:year_id>/pdf")
@allow(may_read_books, year=_year)
def accounts_pdf(year: int) -> Response:
    """The same as one PDF; a long one is offered to be made in the background."""
    lines = count_lines(year)
    if lines > AT_ONCE:
        return page("overview/long_accounts.html", year=year, lines=lines, form=PlainForm(formdata=None))
    document = Document(render_document(ACCOUNTS_TEMPLATE, **_context(year)))
    return send_pdf(document, f"accounts-{year}", url_for("overview.accounts", year_id=year))


@bp.post("/ledger/years/<int:year_id>/pdf")
@allow(may_read_books, year=_year)
def make_accounts(year: int) -> Response:
    form = PlainForm()
    export = attempt(form, lambda: _start(year)) if form.validate_on_submit() else None
    if export is None:
        return page("overview/long_accounts.html", year=year, lines=count_lines(year), form=form)
    return redirect(url_for("files.show", export_id=export.id), code=303)


def _start(year: int) -> ExportJob:
    title = messages.gettext("Annual accounts %(year)s", year=str(year))
    back = url_for("ledger.index")
    return start_export(actor(), MAKING, title, arguments={"year": year}, total=1, back=back)


def make_document(step: ExportProgress) -> list[ExportFile]:
    """The PDF, for an export of kind ``MAKING``."""
    year = step.arguments["year"]
    document = Document(render_document(ACCOUNTS_TEMPLATE, **_context(year)), seconds=MOST_SECONDS)
    return [ExportFile(f"accounts-{year}.pdf", render(document))]


MAKERS = {MAKING: Maker(make=make_document, alone=True)}
"""What the worker makes."""


# --- The yearly statement of what a member gave and had, to be printed and shown to its owners.

CONTRIBUTION_TEMPLATE = "overview/contribution.html"


@bp.get("/members/<int:member_id>/contribution")
@allow(may_read_dues_of, member=get_card)
def contribution(member: Card) -> Response:
    found, language = get_contribution(member.member, asked_year() or today_here().year), get_cluster().locale
    sender = found.statement.sender
    return make_response(
        render_print(CONTRIBUTION_TEMPLATE, language=language, notice=why_no_pdf(), found=found, sender=sender)
    )


@bp.get("/members/<int:member_id>/contribution/pdf")
@allow(may_read_dues_of, member=get_card)
def contribution_pdf(member: Card) -> Response:
    found, language = get_contribution(member.member, asked_year() or today_here().year), get_cluster().locale
    html = render_document(CONTRIBUTION_TEMPLATE, language=language, found=found, sender=found.statement.sender)
    instead = url_for("overview.contribution", member_id=member.member.id, year=found.year)
    return send_pdf(Document(html), f"contribution-{found.statement.party.code}-{found.year}", instead)
