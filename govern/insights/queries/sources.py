"""Every list that a figure is counted from, by its name."""

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from enum import StrEnum
from functools import partial
from typing import NamedTuple

from govern.conduct.queries.figures import count_breaches
from govern.extensions import db
from govern.insights.queries.activity import (
    YEAR,
    list_agreed_goals,
    list_attendance,
    list_committees,
    list_contacts,
    list_decisions,
    list_done_tasks,
    list_goals,
    list_judged_goals,
    list_meetings,
    list_own_work,
    list_planned_tasks,
    list_turnout,
)
from govern.insights.queries.figures import find_thresholds
from govern.insights.queries.membership import (
    list_board_seats,
    list_categories,
    list_members,
    list_members_inside,
    list_members_reached,
    list_members_staying,
    list_offering,
    list_public_side,
    list_staff,
    list_staff_staying,
    list_years_since_founding,
)
from govern.insights.queries.money import (
    list_closed_years,
    list_decided_for,
    list_next_budget,
    list_worked_for,
    own_money,
    spent_on,
)
from govern.insights.rules.figures import Item, Measure
from govern.insights.rules.indicators import INDICATORS
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.overview.queries.open_objects import open_with_tasks
from govern.overview.rules.costs import ACTION_NAMES, Action
from govern.people.members.queries.composition import list_minimum_rows
from govern.standards.queries.commitments import list_parties
from govern.standards.queries.comparisons import list_compliance
from govern.standards.queries.editions import in_force as standards_in_force


class Period(StrEnum):
    """Which time a list tells of."""

    DAY = "day"
    YEAR = "year"
    BUDGET = "budget"


class Source(NamedTuple):
    """A list: what it holds, how it is counted, of which time, and who makes it for a day."""

    title: Message | str
    measure: Measure
    period: Period
    items: Callable[[date], Sequence[Item]]


def _standards(day: date) -> Sequence[Item]:
    return [Item(edition.standard.title) for edition in standards_in_force(day)]


def _standards_kept(day: date) -> Sequence[Item]:
    """Return each standard, with how many of the members it binds have shown by accepted evidence to keep it."""
    return [
        Item(compliance.adopted.standard.title, len(compliance.shown), len(compliance.bound))
        for compliance in list_compliance(day, list_parties(day))
    ]


def _breaches(day: date) -> Sequence[Item]:
    return [Item(clause, found, found) for clause, found in count_breaches(day - YEAR, day).items()]


def _thresholds(_day: date) -> Sequence[Item]:
    """Return the figures of the label. Those count for which the cluster has set a threshold."""
    thresholds = find_thresholds()
    items = []
    for indicator in INDICATORS.values():
        if indicator.source:
            items.append(Item(indicator.name, int(indicator.source in thresholds), 1, "figure", indicator.source))
    return items


_COUNT = Measure.COUNT
_SHARE = Measure.SHARE
_PAID = Measure.MONEY_SHARE
_DAY = Period.DAY
_YEAR = Period.YEAR
_BUDGET = Period.BUDGET
SOURCES: Mapping[str, Source] = {
    "members": Source(_("Members"), _COUNT, _DAY, list_members),
    "kinds": Source(_("Diversity of members"), Measure.VARIETY, _DAY, list_categories),
    "territory": Source(_("Members with a site in the territory"), _SHARE, _DAY, list_members_inside),
    "members-kept": Source(_("Member retention over the past year"), _SHARE, _YEAR, list_members_staying),
    "reached": Source(_("Members with a representative"), _SHARE, _DAY, list_members_reached),
    "public-side": Source(_("Participating departments and public bodies"), _COUNT, _DAY, list_public_side),
    "board": Source(_("Board seats filled"), _SHARE, _DAY, list_board_seats),
    "secretariat": Source(_("Secretariat staff"), _COUNT, _DAY, list_staff),
    "secretariat-kept": Source(_("Secretariat staff retention"), _SHARE, _YEAR, list_staff_staying),
    "years": Source(_("Full years since the cluster was founded"), _COUNT, _DAY, list_years_since_founding),
    "decisions": Source(_("Decisions"), _COUNT, _YEAR, list_decisions),
    "turnout": Source(_("Turnout in members' votes"), _SHARE, _YEAR, list_turnout),
    "meetings": Source(_("Meetings held"), _COUNT, _YEAR, list_meetings),
    "attendance": Source(_("Members who attended general assemblies"), _SHARE, _YEAR, list_attendance),
    "contacts": Source(_("Member attendance at meetings"), _COUNT, _YEAR, list_contacts),
    "groups": Source(_("Committees that met"), _COUNT, _YEAR, list_committees),
    "done-tasks": Source(_("Percentage of tasks due that were completed"), _SHARE, _YEAR, list_done_tasks),
    "own-work": Source(_("Tasks completed by members and governing bodies"), _SHARE, _YEAR, list_own_work),
    "planned-tasks": Source(_("Open tasks that are not overdue"), _SHARE, _DAY, list_planned_tasks),
    "goals": Source(_("Goals with a target and an assessor"), _COUNT, _DAY, list_goals),
    "agreed-goals": Source(_("Goals agreed at a meeting or by a vote"), _SHARE, _DAY, list_agreed_goals),
    "judged-goals": Source(_("Goals assessed, as a share of those due"), _SHARE, _DAY, list_judged_goals),
    "standards": Source(_("Standards in force"), _COUNT, _DAY, _standards),
    "standards-shown": Source(_("Standards met, as shown by accepted evidence"), _SHARE, _DAY, _standards_kept),
    "own-money": Source(_("Share of the budget paid by members"), _PAID, _BUDGET, own_money),
    "next-budget": Source(_("Budget adopted for next year"), Measure.MONEY, _DAY, list_next_budget),
    "closed-years": Source(_("Years with closed accounts"), _SHARE, _DAY, list_closed_years),
    "thresholds": Source(_("Figures for which you have set a threshold"), _SHARE, _DAY, _thresholds),
}
OTHER = "other"
"""In the place of an action: what has none."""


def _by_action(action: Action | None) -> Mapping[str, Source]:
    """Return the three lists of an action, or of none: its money, its decisions and its tasks."""
    name = action.value if action else OTHER
    title = ACTION_NAMES[action] if action else _("Not assigned")
    return {
        f"money-{name}": Source(_("Budget: %(what)s", what=title), _PAID, _BUDGET, spent_on(action)),
        f"decisions-{name}": Source(
            _("Decisions: %(action)s", action=title), _COUNT, _YEAR, partial(list_decided_for, action)
        ),
        f"tasks-{name}": Source(_("Tasks: %(action)s", action=title), _COUNT, _YEAR, partial(list_worked_for, action)),
    }


BALANCE = {name: source for action in (*Action, None) for name, source in _by_action(action).items()}
FINDINGS = {"breaches": Source(_("Breaches found by a panel"), _COUNT, _YEAR, _breaches)}
"""Like ``BALANCE`` it takes no threshold: more is not better."""


def list_open(actor: Actor, kind: str) -> frozenset[int]:
    """Return the keys of the objects of this kind that the actor may open."""
    return frozenset(db.session.scalars(open_with_tasks(actor)[kind]))


def list_sources() -> Mapping[str, Source]:
    """Return all lists, with one for each service that the minima of the membership name."""
    services = {
        f"service-{minimum.id}": Source(minimum.label, _COUNT, _DAY, partial(list_offering, minimum))
        for minimum in list_minimum_rows()
    }
    return {**SOURCES, **BALANCE, **FINDINGS, **services}


def find_source(name: str) -> Source:
    """Return the list with this name, or raise NotFoundError."""
    found = SOURCES.get(name) or BALANCE.get(name) or FINDINGS.get(name) or list_sources().get(name)
    if found is None:
        raise NotFoundError
    return found
