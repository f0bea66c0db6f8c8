"""The card on Home that tells whoever keeps the settings what a new installation needs next."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from flask import redirect, request, session, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.finance.dues.queries.unbilled import first_unbilled
from govern.kernel.errors import NotFoundError
from govern.overview.queries.setup import read_setup
from govern.overview.routes.blueprint import bp
from govern.overview.rules.setup import SKIPPABLE, Setup, SetupStep, StepState
from govern.overview.signals import moving_in_checklist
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
    SetupStep.PROFILE: Way(
        lambda: _("Complete the profile"),
        lambda: _("legal form and territory"),
        "cluster.edit",
        "building-2",
    ),
    SetupStep.HOLIDAYS: Way(
        lambda: _("Add holidays"),
        lambda: _("holidays do not count as working days for deadlines"),
        "cluster.holidays",
        "calendar",
    ),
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
        lambda: _("Enter the bank account and address"),
        lambda: _("shown on every invoice, so that members know where to pay"),
        "invoices.billing",
        "banknote",
    ),
    SetupStep.RULES: Way(
        lambda: _("Compare the voting rules with your statutes"),
        lambda: _("who votes, and what majority and quorum apply"),
        "bylaws.set_up",
        "scale",
    ),
    SetupStep.EXTRAS: Way(
        lambda: _("Choose other features to use"),
        lambda: _("standards, budget, accounting, government reviews and more"),
        "cluster.extras",
        "list-checks",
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
        return {"setup": [], "asks_past": False, "checklist": [], "lacks_members": False}
    setup = read_setup(today_here())
    steps = setup.steps
    checklist: Sequence[object] = []
    if setup.past is Past.MOVING_IN:
        checklist = moving_in_checklist.get()()
        if setup.is_open(SetupStep.MEMBERS):
            # The checklist begins with the members, and until then there is nobody to invite.
            steps = [state for state in steps if state.step not in {SetupStep.MEMBERS, SetupStep.PEOPLE}]
    _remember_steps(setup)
    rows = [_row_of(state) for state in steps]
    cards = {
        "setup": rows,
        "setup_progress": "" if checklist else _describe_progress(setup),
        "asks_past": setup.past is None,
        "checklist": checklist,
        "lacks_members": setup.is_open(SetupStep.MEMBERS),
    }
    if steps and _must_set_up_mail():
        # It comes first, because most other steps send emails.
        why = _("invitations, invoices and notices of votes are sent by email")
        rows.insert(0, SetupRow(_("Set up email"), why, url_for("installation.mail"), icon="mail", skip=""))
    if steps and setup.past is None:
        offered = [extra for extra in ASKED_AT_THE_START if extra in extra_data.all() and not uses(extra)]
        cards["start_form"] = ExtrasForm(formdata=None).offer(offered)
        cards["extra_meanings"] = {extra.value: meaning for extra, (_name, meaning) in EXTRAS.items()}
    return cards


def _must_set_up_mail() -> bool:
    return may_set_mail(actor()) and find_shown_outage() is Outage.NO_SERVER


def _describe_progress(setup: Setup) -> str:
    total = setup.total + 1 if _must_set_up_mail() else setup.total
    return str(_("%(done)s of %(total)s done", done=setup.done, total=total))


def _remember_steps(setup: Setup) -> None:
    steps = [state.step.value for state in setup.steps]
    if setup.past is Past.MOVING_IN:
        steps.append(Past.MOVING_IN.value)
    if session.get(GUIDED, []) != steps:
        session[GUIDED] = steps


def find_next_page(saved_step: str) -> str | None:
    """Return the page of the next step and say so there, if this person has just done one that Home asked for."""
    if saved_step not in session.get(GUIDED, ()):
        return None
    setup = read_setup(today_here())
    _remember_steps(setup)
    if setup.past is Past.MOVING_IN or saved_step == Past.MOVING_IN:
        # Whoever moves in skips what they do not have, so Home with its two lists is the next page.
        if saved_step == SetupStep.TARIFF:
            return _first_invoices_page()
        return url_for("overview.home")
    if not setup.steps:
        flash_message(_("Your cluster is set up."))
        return url_for("overview.home")
    order = list(SetupStep)
    # An earlier step that is still open was left on purpose, as for a member that has named no delegate yet.
    later = [state for state in setup.steps if order.index(state.step) > order.index(SetupStep(saved_step))]
    if not later:
        return url_for("overview.home")
    row = _row_of(later[0])
    if saved_step == SetupStep.TARIFF and later[0].step is SetupStep.BILLING:
        # The first invoices ask for the bank account themselves.
        row = replace(row, title=_("Send invoices"), href=_first_invoices_page())
    flash_message(
        _("Setting up: %(progress)s. Next: %(step)s.", progress=_describe_progress(setup), step=row.title),
        kind="info",
        href=url_for("overview.home"),
        href_text=_("Do this later"),
    )
    return row.href


def _first_invoices_page() -> str:
    return url_for("dues.year", year_id=first_unbilled(today_here()))


def _row_of(state: StepState) -> SetupRow:
    way = WAYS[state.step]
    title = way.title()
    endpoint = way.endpoint
    if state.step is SetupStep.RULES and state.left:
        # A voting rule belongs to a body, and there is none yet.
        title = _("Add the general assembly")
        endpoint = "bodies.index"
    skip = ""
    if state.step in SKIPPABLE:
        skip = url_for("overview.skip_step", step=state.step.value)
    return SetupRow(
        title=title,
        sub=_left(state) or (way.why() if way.why else ""),
        href=url_for(endpoint, **way.values),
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
    if request.form.get("asked") == SetupStep.EXTRAS:
        _add_ticked_extras()
    if answer == Past.NONE and (next_page := find_next_page(SetupStep.EXTRAS)):
        return redirect(next_page, code=303)
    if answer != Past.MOVING_IN:
        flash_message(_("You can still import earlier records under Settings > Import records."))
    return redirect(url_for("overview.home"), code=303)


def _add_ticked_extras() -> None:
    ticked = {extra for extra in ASKED_AT_THE_START if extra in request.form.getlist("extras")}
    choose_extras(actor(), ticked | set(map(Extra, get_cluster().extras.split())))
    note_setup(SetupStep.EXTRAS)
