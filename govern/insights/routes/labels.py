"""How figures are said on pages."""

from collections.abc import Sequence
from datetime import date
from fractions import Fraction
from typing import Any

from flask import current_app, url_for

from govern.insights.queries import Period, Source
from govern.insights.rules import Amount, Item, Kind, Measure, is_reached
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.rules.access import may_propose
from govern.overview.rules.costs import percent
from govern.services.cluster.queries import get_cluster
from govern.tasks.rules import may_assign
from govern.web import formats

KINDS = {
    Kind.CLUSTER: _("a cluster"),
    Kind.ASSOCIATION: _("an association"),
    Kind.HUB: _("a hub"),
    Kind.PORTAL: _("a portal"),
}
MEANINGS = {
    Kind.ASSOCIATION: _("An association: organisations with a common interest."),
    Kind.HUB: _("A hub: organisations in the same field, without a common management."),
    Kind.PORTAL: _("A portal: organisations that are advertised together."),
}
PAGES = {
    "member": ("members.show", "member_id"),
    "category": ("members.index", "category"),
    "decision": ("overview.decision", "decision_id"),
    "meeting": ("meetings.show", "meeting_id"),
    "body": ("bodies.show", "body_id"),
    "task": ("tasks.show", "task_id"),
    "figure": ("insights.figure", "figure_id"),
}
"""Kind of a line -> the page it leads to, and the name of its key there."""


def say(measure: Measure, found: Amount) -> str:
    """A figure in the reader's language: "24", "EUR 164,000.00", "96 % (23 of 24)"; "-" where nothing can count."""
    written = formats.current()
    if measure is Measure.COUNT:
        return written.number(found.part)
    if measure is Measure.MONEY:
        return written.money(found.part, get_cluster().currency)
    if not found.whole:
        return "-"
    of_money = measure is Measure.MONEY_SHARE
    share = percent(Fraction(found.part, found.whole)) if of_money else written.percent(found.part, found.whole)
    if measure is Measure.VARIETY:
        return share
    currency = get_cluster().currency
    part, whole = (
        written.amount(each, currency) if of_money else written.number(each) for each in (found.part, found.whole)
    )
    return _("%(share)s (%(part)s of %(whole)s)", share=share, part=part, whole=whole)


def say_period(period: Period, day: date, budget: int) -> str:
    """Of which time a figure tells; ``budget``: the year of the one that was counted."""
    if period is Period.BUDGET:
        return _("Budget %(year)s", year=str(budget))
    said = formats.current().day(day)
    return said if period is Period.DAY else _("12 months until %(day)s", day=said)


def say_least(measure: Measure, least: int) -> str:
    """A threshold as it was typed."""
    written = formats.current()
    if measure is Measure.MONEY:
        return written.money(least, get_cluster().currency)
    return written.percent(least, 10_000) if measure.is_share else written.number(least)


def state_of(source: Source, found: Amount, least: int | None) -> str:
    """ "ok" or "bad" against the threshold; "" without one."""
    if least is None:
        return ""
    return "ok" if is_reached(source.measure, found, least) else "bad"


def href_of(item: Item) -> str:
    """Where a line of a list leads, "" for nowhere."""
    if item.kind == "line":
        year = str(item.key).partition("/")[0]
        return url_for("budgets.show", year=year) if "budgets.show" in current_app.view_functions else ""
    if item.kind not in PAGES:
        return ""
    endpoint, argument = PAGES[item.kind]
    arguments: dict[str, Any] = {argument: item.key}
    return url_for(endpoint, **arguments)


def ways_on(actor: Actor, title: str) -> Sequence[tuple[str, str, str]]:
    """(address, icon, words) of what one can do about a figure."""
    found = []
    if may_assign(actor):
        found.append((url_for("tasks.new", title=title), "list-checks", _("Make it a task")))
    if may_propose(actor):
        found.append((url_for("meetings.proposals", title=title), "calendar", _("Put it on the agenda")))
    return found


def say_answer(kinds: Sequence[Kind]) -> str:
    """What the group is, in one sentence."""
    if kinds == [Kind.CLUSTER]:
        return _("This is a cluster.")
    if not kinds:
        return _("The cluster has no members yet.")
    names = [KINDS[kind] for kind in kinds]
    either = names[0] if len(names) == 1 else _("%(one)s or %(other)s", one=names[0], other=names[1])
    return _("This is %(kind)s, not a cluster.", kind=either)


def say_keeping(shown: Amount, breaches: Amount) -> str:
    """Whether the standards are kept, in one sentence."""
    if not shown.part:
        return _("Nobody has shown yet that a standard is kept.")
    if shown.part == shown.whole and not breaches.part:
        return _("The standards are kept: all members have shown it, and no breach was found.")
    return _("The standards are kept in part.")


TAKING_PART = {
    "votes": _("Votes: cast"),
    "meetings": _("Meetings: somebody came"),
    "dues": _("Dues: nothing was overdue, looked at every three months"),
    "tasks": _("Tasks: done"),
}
