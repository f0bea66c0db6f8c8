"""What home offers to those who run the cluster: their daily work, and how the cluster does."""

from collections.abc import Callable
from typing import NamedTuple

from flask import url_for
from flask_babel import gettext as _
from flask_babel import ngettext

from govern.finance.dues.queries.totals import YearTotals
from govern.finance.dues.rules import may_manage_dues, may_read_ledger
from govern.kernel.actor import Actor, Role
from govern.meetings.rules.access import may_manage as may_manage_meetings
from govern.overview.queries.cards import Figures
from govern.voting.votes.rules.access import may_manage as may_manage_votes
from govern.web import formats


class Daily(NamedTuple):
    """A page that an office opens most days, as a button."""

    label: Callable[[], str]
    endpoint: str
    icon: str
    rule: Callable[[Actor], bool]


DAILY = (
    Daily(lambda: _("Record a payment"), "dues.new_payment", "banknote", may_manage_dues),
    Daily(lambda: _("New vote"), "votes.new", "vote", may_manage_votes),
    Daily(lambda: _("New meeting"), "meetings.new", "calendar", may_manage_meetings),
    Daily(lambda: _("Record an expense"), "ledger.new_entry", "receipt-text", lambda actor: actor.has(Role.TREASURER)),
    Daily(lambda: _("Income and expense"), "ledger.income", "chart-column", lambda actor: actor.has(Role.TREASURER)),
    Daily(lambda: _("Propose an item"), "meetings.proposals", "message-square", lambda actor: actor.has(Role.CHAIR)),
)


class Share(NamedTuple):
    """A bar with its words; ``href``: the list behind it."""

    title: str
    href: str
    said: str
    part: int
    whole: int


def daily_work(actor: Actor) -> list[Daily]:
    """The buttons of this role."""
    return [each for each in DAILY if each.rule(actor)]


def share_bars(actor: Actor, found: Figures | None, currency: str) -> list[Share]:
    """Dues, tasks and turnout; what there is nothing to tell of is left out."""
    if found is None:
        return []
    tasks = ngettext(
        "%(late)s of %(num)s open task overdue",
        "%(late)s of %(num)s open tasks overdue",
        found.to_do,
        late=found.late,
    )
    votes = ngettext(
        "%(share)s voted in the last vote",
        "%(share)s voted in the last %(num)s votes",
        found.votes,
        share=f"{100 * found.took_part // max(1, found.could)}%",
    )
    bars = [
        Share(_("Overdue tasks"), url_for("tasks.index", owner="all", show="overdue"), tasks, found.late, found.to_do),
        Share(_("Turnout"), url_for("votes.index", view="closed"), votes, found.took_part, found.could),
    ]
    dues = [_dues(actor, found.dues, currency)] if found.dues else []
    return [bar for bar in (*dues, *bars) if bar.whole]


def _dues(actor: Actor, year: YearTotals, currency: str) -> Share:
    def money(minor: int) -> str:
        return formats.current().money(minor, currency)

    whole = money(year.invoiced_minor)
    if year.received_minor is None:
        said = _("%(all)s invoiced", all=whole)
    elif year.overdue_minor:
        said = _(
            "%(part)s of %(all)s paid, %(late)s overdue",
            part=money(year.received_minor),
            late=money(year.overdue_minor),
            all=whole,
        )
    else:
        said = _("%(part)s of %(all)s paid", part=money(year.received_minor), all=whole)
    href = url_for("dues.index", year=year.year) if may_read_ledger(actor) else url_for("dues.totals")
    return Share(_("Dues %(year)s", year=year.year), href, said, year.received_minor or 0, year.invoiced_minor)
