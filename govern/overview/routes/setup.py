"""What a new installation needs next: the card on the home of whoever keeps the settings."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.overview.queries.pending import list_steps
from govern.overview.routes import bp
from govern.overview.rules import SKIPPABLE, SetupStep, StepState
from govern.services.cluster.actions import skip_step
from govern.services.cluster.queries import today_here
from govern.services.cluster.rules import may_administer
from govern.web.access import actor, allow
from govern.web.forms import flash_message


class Way(NamedTuple):
    """How a step is said and where it is done."""

    title: Callable[[], str]
    why: Callable[[], str]
    endpoint: str
    icon: str


WAYS = {
    SetupStep.PROFILE: Way(
        lambda: _("Complete the profile"),
        lambda: _("legal form and territory"),
        "cluster.edit",
        "building-2",
    ),
    SetupStep.HOLIDAYS: Way(
        lambda: _("Add holidays"),
        lambda: _("deadlines in working days skip them"),
        "cluster.holidays",
        "calendar",
    ),
    SetupStep.CATEGORIES: Way(
        lambda: _("Set up categories"),
        lambda: _("a college is a group of members that votes apart; members without one have no vote"),
        "members.categories",
        "folder",
    ),
    SetupStep.MEMBERS: Way(
        lambda: _("Add members"),
        lambda: _("from a CSV or XLSX file, or one by one"),
        "members.imports",
        "upload",
    ),
    SetupStep.PEOPLE: Way(
        lambda: _("Invite delegates"),
        lambda: _("they vote for their members"),
        "members.invitations",
        "user-plus",
    ),
    SetupStep.TARIFF: Way(
        lambda: _("Choose dues"),
        lambda: _("what members pay"),
        "dues.new_draft",
        "coins",
    ),
    SetupStep.BILLING: Way(
        lambda: _("Enter bank account and address"),
        lambda: _("every invoice shows where to pay"),
        "invoices.billing",
        "banknote",
    ),
    SetupStep.RULES: Way(
        lambda: _("Choose rules"),
        lambda: _("who votes, with which majority and quorum"),
        "bylaws.index",
        "scale",
    ),
    SetupStep.EXTRAS: Way(
        lambda: _("Choose what else you use"),
        lambda: _("standards, budget, books, ministries and more"),
        "cluster.extras",
        "list-checks",
    ),
    SetupStep.DEPARTMENTS: Way(
        lambda: _("Add departments"),
        lambda: _("with the people who answer for them"),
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


def setup_lines() -> list[SetupRow]:
    """The steps that are left, for whoever keeps the settings."""
    return [_line(state) for state in list_steps(today_here())] if may_administer(actor()) else []


def _line(state: StepState) -> SetupRow:
    way = WAYS[state.step]
    first_a_body = state.step is SetupStep.RULES and state.left
    return SetupRow(
        _("Add the assembly") if first_a_body else way.title(),
        _left(state) or way.why(),
        url_for("bodies.index" if first_a_body else way.endpoint),
        way.icon,
        url_for("overview.skip_step", step=state.step.value) if state.step in SKIPPABLE else "",
    )


def _left(state: StepState) -> str:
    if state.left and state.step is SetupStep.CATEGORIES:
        return str(ngettext("%(num)s category has no college", "%(num)s categories have no college", state.left))
    if state.left and state.step is SetupStep.PEOPLE:
        return str(ngettext("%(num)s member has no delegate", "%(num)s members have no delegate", state.left))
    return ""


@bp.post("/set-up/<string:step>/skip", endpoint="skip_step")
@allow(may_administer)
def leave_out(step: str) -> Response:
    if step not in SKIPPABLE:
        raise NotFoundError
    skip_step(actor(), step)
    flash_message(_("The step is skipped. You find it under Settings later."))
    return redirect(url_for("overview.home"), code=303)
