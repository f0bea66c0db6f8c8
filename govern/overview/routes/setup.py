"""The card on Home that tells whoever keeps the settings what a new installation needs next."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from flask import redirect, request, session, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.dues.queries.unbilled import first_unbilled
from govern.kernel.errors import NotFoundError
from govern.overview.queries.setup import read_setup
from govern.overview.routes.blueprint import bp
from govern.overview.rules.setup import SKIPPABLE, TOPICS, Setup, SetupStep, StepState
from govern.people.installation.routes.outages import find_shown_outage
from govern.people.installation.rules.mail_server import may_set_mail
from govern.people.installation.rules.outages import Outage
from govern.services.cluster.actions import choose_extras, note_setup, skip_step
from govern.services.cluster.forms import EXTRAS, ExtrasForm
from govern.services.cluster.queries import get_cluster, today_here, uses
from govern.services.cluster.rules.settings import Extra, Past, may_change_settings
from govern.services.cluster.signals import extra_data
from govern.web.access import actor, allow
from govern.web.forms import flash_message

ASKED_AT_THE_START = (Extra.STANDARDS, Extra.BUDGETS, Extra.MINISTRIES)
GUIDED = "setup_steps"
"""The key in the session for the steps that Home last showed as open. Saving one of them leads to the next."""


class Way(NamedTuple):
    """How a step is said and where it is done."""

    title: Callable[[], str]
    why: Callable[[], str] | None
    endpoint: str
    icon: str
    values: Mapping[str, Any] = frozendict()


WAYS = {
    SetupStep.CATEGORIES: Way(
        lambda: _("Set up categories"),
        lambda: _(
            "a college is a group of members that votes separately; members that are not in a college have no vote"
        ),
        "members.categories",
        "folder",
    ),
    SetupStep.MEMBERS: Way(
        lambda: _("Add members"),
        lambda: _("from a CSV, Excel or ODS file, or one by one"),
        "moving_in.table",
        "upload",
        {"kind_id": "members"},
    ),
    SetupStep.PEOPLE: Way(
        lambda: _("Invite voting representatives"),
        None,
        "members.invitations",
        "user-plus",
    ),
    SetupStep.TARIFF: Way(
        lambda: _("Set the dues"),
        None,
        "dues.new_draft",
        "coins",
    ),
    SetupStep.BILLING: Way(
        lambda: _("Send invoices"),
        None,
        "dues.year",
        "banknote",
    ),
    SetupStep.STATUTES: Way(
        lambda: _("Say what your statutes require"),
        lambda: _("quorum, majority, proxies and notice"),
        "bylaws.statutes",
        "scale",
    ),
    SetupStep.BOARD: Way(
        lambda: _("Enter your board"),
        None,
        "moving_in.board",
        "users",
    ),
    SetupStep.RECORDS: Way(
        lambda: _("Import records"),
        lambda: _("earlier decisions, minutes and unpaid invoices"),
        "moving_in.index",
        "history",
    ),
    SetupStep.DEPARTMENTS: Way(
        lambda: _("Add government departments"),
        lambda: _("and the people who respond on their behalf"),
        "cluster.departments",
        "landmark",
    ),
}


@dataclass(frozen=True, slots=True)
class SetupRow:
    """A step as the template shows it; ``skip``: where to say that it is not needed, or ""."""

    title: str
    sub: str
    href: str
    icon: str
    skip: str


def setup_cards() -> dict[str, Any]:
    """Return what Home shows of setting up and moving in: nothing to somebody who cannot change the settings."""
    if not may_change_settings(actor()):
        return {"setup": [], "lacks_members": False}
    setup = read_setup(today_here())
    _remember_steps(setup)
    rows = [_row_of(state) for state in setup.shown]
    if not setup.is_at_work and _must_set_up_mail():
        # It comes first, because most other steps send emails. The rest can wait until there is room.
        why = _("invitations, invoices and notices of votes are sent by email")
        rows.insert(0, SetupRow(_("Set up email"), why, url_for("installation.mail"), icon="mail", skip=""))
    cards = {"setup": rows[: len(TOPICS)], "lacks_members": setup.is_open(SetupStep.MEMBERS)}
    if setup.past is None and not setup.is_at_work:
        offered = [extra for extra in ASKED_AT_THE_START if extra in extra_data.all() and not uses(extra)]
        cards["start_form"] = ExtrasForm(formdata=None).offer(offered)
        cards["extra_meanings"] = {extra.value: meaning for extra, (_name, meaning) in EXTRAS.items()}
    return cards


def _must_set_up_mail() -> bool:
    return may_set_mail(actor()) and find_shown_outage() is Outage.NO_SERVER


def _remember_steps(setup: Setup) -> None:
    steps = [state.step.value for state in setup.steps]
    if session.get(GUIDED, []) != steps:
        session[GUIDED] = steps


def find_next_page(saved_step: str) -> str | None:
    """Return the page of the next step and say so there, if this person has just done one that Home asked for."""
    if saved_step not in session.get(GUIDED, ()):
        return None
    setup = read_setup(today_here())
    _remember_steps(setup)
    if not setup.steps:
        flash_message(_("Your cluster is set up."))
        return url_for("overview.home")
    order = list(SetupStep)
    # An earlier step that is still open was left on purpose, as for a member that has named no delegate yet.
    later = [state for state in setup.steps if order.index(state.step) > order.index(SetupStep(saved_step))]
    return _lead_to(later[0]) if later else url_for("overview.home")


def _lead_to(state: StepState) -> str:
    row = _row_of(state)
    home = url_for("overview.home")
    flash_message(_("Next: %(step)s.", step=row.title), kind="info", href=home, href_text=_("Do this later"))
    return row.href


def _row_of(state: StepState) -> SetupRow:
    way = WAYS[state.step]
    values = dict(way.values)
    if state.step is SetupStep.BILLING:
        # The first invoices ask for the bank account themselves.
        values["year_id"] = first_unbilled(today_here())
    skip = ""
    if state.step in SKIPPABLE:
        skip = url_for("overview.skip_step", step=state.step.value)
    return SetupRow(
        title=way.title(),
        sub=_left(state) or (way.why() if way.why else ""),
        href=url_for(way.endpoint, **values),
        icon=way.icon,
        skip=skip,
    )


def _left(state: StepState) -> str:
    if state.left and state.step is SetupStep.CATEGORIES:
        return str(
            ngettext("%(num)s category is not in a college", "%(num)s categories are not in a college", state.left)
        )
    if state.left and state.step is SetupStep.PEOPLE:
        return str(
            ngettext(
                "%(num)s member has no voting representative",
                "%(num)s members have no voting representative",
                state.left,
            )
        )
    return ""


@bp.post("/set-up/<string:step>/skip", endpoint="skip_step")
@allow(may_change_settings)
def leave_out(step: str) -> Response:
    if step not in SKIPPABLE:
        raise NotFoundError
    skip_step(actor(), step)
    flash_message(_("You skipped this step. You can find it later under Settings."))
    return redirect(url_for("overview.home"), code=303)


@bp.post("/set-up/past/<string:answer>")
@allow(may_change_settings)
def answer_past(answer: str) -> Response:
    if answer not in frozenset(Past):
        raise NotFoundError
    note_setup(answer)
    if answer == Past.MOVED_IN:
        flash_message(_("You can still import earlier records under Settings > Import records."))
        return redirect(url_for("overview.home"), code=303)
    _add_ticked_extras()
    setup = read_setup(today_here())
    _remember_steps(setup)
    if not setup.steps or _must_set_up_mail():
        return redirect(url_for("overview.home"), code=303)
    return redirect(_lead_to(setup.steps[0]), code=303)


def _add_ticked_extras() -> None:
    ticked = {extra for extra in ASKED_AT_THE_START if extra in request.form.getlist("extras")}
    if ticked:
        choose_extras(actor(), ticked | set(map(Extra, get_cluster().extras.split())))
