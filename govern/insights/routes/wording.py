"""How figures, thresholds and verdicts are put into words."""

from collections.abc import Sequence
from datetime import date
from fractions import Fraction
from typing import Any

from flask import current_app, url_for

from govern.insights.queries.sources import Period, Source
from govern.insights.rules.figures import Amount, Item, Measure, is_reached
from govern.insights.rules.verdict import Kind
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.rules.access import may_propose_items
from govern.overview.rules.costs import percent
from govern.services.cluster.queries import get_cluster
from govern.tasks.rules import may_assign_tasks
from govern.web import formats

KINDS = {
    Kind.CLUSTER: _("a cluster"),
    Kind.ASSOCIATION: _("an association"),
    Kind.HUB: _("a hub"),
    Kind.PORTAL: _("a portal"),
}
MEANINGS = {
    Kind.ASSOCIATION: _("An association: organisations with a common interest."),
    Kind.HUB: _("A hub: organisations in the same field, without shared management."),
    Kind.PORTAL: _("A portal: organisations that are marketed together."),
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


def write_figure(measure: Measure, amount: Amount) -> str:
    """Return a figure for the reader: "24", "EUR 164,000.00" or "96 % (23 of 24)"; "-" for a share of nothing."""
    written = formats.current()
    if measure is Measure.COUNT:
        return written.number(amount.part)
    currency = get_cluster().currency
    if measure is Measure.MONEY:
        return written.money(amount.part, currency)
    if not amount.whole:
        return "-"
    if measure is Measure.VARIETY:
        # Its part and its whole are numbers of pairs, which would tell a reader nothing.
        return written.percent(amount.part, amount.whole)
    if measure is Measure.MONEY_SHARE:
        share = percent(Fraction(amount.part, amount.whole))
        part = written.amount(amount.part, currency)
        whole = written.amount(amount.whole, currency)
    else:
        share = written.percent(amount.part, amount.whole)
        part = written.number(amount.part)
        whole = written.number(amount.whole)
    return _("%(share)s (%(part)s of %(whole)s)", share=share, part=part, whole=whole)


def write_period(period: Period, day: date, budget: int) -> str:
    """Return the time that a figure tells of. ``budget`` is the year of the budget that was counted."""
    if period is Period.BUDGET:
        return _("Budget %(year)s", year=str(budget))
    written_day = formats.current().day(day)
    if period is Period.DAY:
        return written_day
    return _("12 months to %(day)s", day=written_day)


def write_threshold(measure: Measure, least: int | None) -> str:
    """Return a threshold as it was typed, or "" for none."""
    if least is None:
        return ""
    written = formats.current()
    if measure is Measure.MONEY:
        return written.money(least, get_cluster().currency)
    if measure.is_share:
        # A share is stored in hundredths of a percent.
        return written.percent(least, 10_000)
    return written.number(least)


def state_of(source: Source, amount: Amount, least: int | None) -> str:
    """Return "ok" or "bad" for a figure against its threshold, or "" without one."""
    if least is None:
        return ""
    return "ok" if is_reached(source.measure, amount, least) else "bad"


def href_of(item: Item) -> str:
    """Return the address that a line of a list leads to, or ""."""
    # Budgets are a feature that can be left out.
    if item.kind == "line" and "budgets.show" in current_app.view_functions:
        return url_for("budgets.show", year=item.line_year)
    if item.kind not in PAGES:
        return ""
    endpoint, argument = PAGES[item.kind]
    arguments: dict[str, Any] = {argument: item.key}
    return url_for(endpoint, **arguments)


def list_remedies(actor: Actor, title: str) -> Sequence[tuple[str, str, str]]:
    """Return (address, icon, words) of what the reader can do about a figure."""
    amount = []
    if may_assign_tasks(actor):
        amount.append((url_for("tasks.new", title=title), "list-checks", _("Create a task")))
    if may_propose_items(actor):
        amount.append((url_for("meetings.proposals", title=title), "calendar", _("Add to the agenda")))
    return amount


def write_verdict(kinds: Sequence[Kind]) -> str:
    """Return what the group is, in one sentence."""
    if kinds == [Kind.CLUSTER]:
        return _("You meet all five cluster criteria.")
    if not kinds:
        return _("The cluster has no members yet.")
    name = KINDS[kinds[0]]
    if len(kinds) > 1:
        name = _("%(one)s or %(other)s", one=name, other=KINDS[kinds[1]])
    return _("At present you are %(kind)s, not a cluster.", kind=name)


def write_compliance(shown: Amount, breaches: Amount) -> str:
    """Return whether the standards are kept, in one sentence."""
    if not shown.part:
        return _("No member has yet provided evidence of complying with a standard.")
    if shown.part == shown.whole and not breaches.part:
        return _(
            "All members have provided evidence that they comply with the standards, and no breach has been found."
        )
    return _("The standards are partly met.")


TAKING_PART = {
    "votes": _("Votes cast"),
    "meetings": _("Meetings attended"),
    "dues": _("Quarterly checks that found no arrears"),
    "tasks": _("Tasks completed"),
}
