"""What stands in the navigation, for whom; in the order of the page."""

from collections.abc import Iterable

from flask_babel import gettext as _

from govern.conduct.rules.procedure import may_keep as may_keep_cases
from govern.finance.banking import rules as banking_rules
from govern.finance.dues import rules as dues_rules
from govern.finance.ledger import rules as ledger_rules
from govern.kernel.actor import Capacity
from govern.meetings.rules.access import acts
from govern.overview import rules as overview_rules
from govern.people.accounts import rules as account_rules
from govern.people.bodies import rules as body_rules
from govern.people.interests import rules as interest_rules
from govern.people.members import rules as member_rules
from govern.reviews import rules as review_rules
from govern.services.audit import rules as audit_rules
from govern.services.cluster import rules as cluster_rules
from govern.tasks import rules as task_rules
from govern.voting.votes.rules.access import may_read
from govern.web.shell import NavEntry

NAVIGATION = (
    NavEntry(
        label=lambda: _("Home"),
        icon="house",
        endpoint="overview.home",
        rule=overview_rules.may_open_home,
        tab_for=frozenset(Capacity),
    ),
    NavEntry(
        label=lambda: _("Voting"),
        icon="vote",
        endpoint="votes.index",
        rule=may_read,
        count_key="votes",
        tab_for=frozenset({Capacity.MEMBER, Capacity.SEAT, Capacity.STAFF, Capacity.OFFICE}),
    ),
    NavEntry(
        label=lambda: _("Decisions"),
        icon="gavel",
        endpoint="overview.decisions",
        rule=overview_rules.may_read_register,
        count_key="decisions",
        tab_for=frozenset({Capacity.LIAISON, Capacity.OFFICE}),
    ),
    NavEntry(
        label=lambda: _("Meetings"),
        icon="calendar",
        endpoint="meetings.index",
        rule=acts,
        count_key="meetings",
        tab_for=frozenset({Capacity.MEMBER, Capacity.SEAT, Capacity.LIAISON, Capacity.OFFICE}),
    ),
    NavEntry(
        label=lambda: _("Tasks"),
        icon="list-checks",
        endpoint="tasks.index",
        rule=task_rules.may_read,
        count_key="tasks",
        tab_for=frozenset({Capacity.MEMBER, Capacity.STAFF}),
    ),
    NavEntry(
        label=lambda: _("Reviews"),
        icon="hourglass",
        endpoint="reviews.index",
        rule=review_rules.may_read,
        count_key="reviews",
        tab_for=frozenset({Capacity.LIAISON}),
    ),
    NavEntry(
        label=lambda: _("Our dues"),
        icon="wallet",
        endpoint="dues.mine",
        rule=dues_rules.may_read_own_dues,
        count_key="dues",
    ),
    NavEntry(
        label=lambda: _("Dues"),
        icon="chart-column",
        endpoint="dues.totals",
        rule=dues_rules.may_read_only_totals,
        group="money",
    ),
    NavEntry(
        label=lambda: _("Promises"),
        icon="coins",
        endpoint="ledger.promises",
        rule=ledger_rules.may_read_only_promises,
        group="money",
    ),
    NavEntry(
        label=lambda: _("The year"),
        icon="calendar-clock",
        endpoint="overview.year",
        rule=dues_rules.may_read_totals,
        group="cluster",
    ),
    NavEntry(
        label=lambda: _("Members"),
        icon="building-2",
        endpoint="members.index",
        rule=member_rules.may_read,
        group="cluster",
        count_key="members",
    ),
    NavEntry(
        label=lambda: _("Complaints"),
        icon="scale",
        endpoint="conduct.index",
        rule=may_keep_cases,
        group="cluster",
        count_key="cases",
    ),
    NavEntry(
        label=lambda: _("Bodies"),
        icon="landmark",
        endpoint="bodies.index",
        rule=body_rules.may_read,
        group="cluster",
        count_key="bodies",
    ),
    NavEntry(
        label=lambda: _("Interests"),
        icon="handshake",
        endpoint="interests.index",
        rule=interest_rules.may_open,
        group="cluster",
        count_key="interests",
    ),
    NavEntry(
        label=lambda: _("Audit log"),
        icon="scroll-text",
        endpoint="audit.index",
        rule=audit_rules.may_see_hashes,
        group="cluster",
    ),
    NavEntry(
        label=lambda: _("People"),
        icon="users",
        endpoint="people.index",
        rule=account_rules.may_invite,
        group="cluster",
        count_key="people",
    ),
    NavEntry(
        label=lambda: _("Settings"),
        icon="settings",
        endpoint="cluster.index",
        rule=cluster_rules.may_administer,
        group="cluster",
        count_key="settings",
    ),
    NavEntry(
        label=lambda: _("Dues"),
        icon="wallet",
        endpoint="dues.index",
        rule=dues_rules.may_read_ledger,
        group="money",
        count_key="dues",
        tab_for=frozenset({Capacity.STAFF}),
    ),
    NavEntry(
        label=lambda: _("Bank"),
        icon="banknote",
        endpoint="banking.index",
        rule=banking_rules.may_read_bank,
        group="money",
        count_key="bank",
    ),
    NavEntry(
        label=lambda: _("Books"),
        icon="scale",
        endpoint="ledger.index",
        rule=ledger_rules.may_read_books,
        group="money",
    ),
)
GROUPS = {"cluster": lambda: _("Cluster"), "money": lambda: _("Money")}


def with_entries(more: Iterable[NavEntry]) -> tuple[NavEntry, ...]:
    """The navigation with what features add: behind the meetings, where people look for what was decided."""
    at = next(place for place, entry in enumerate(NAVIGATION, 1) if entry.endpoint == "meetings.index")
    return (*NAVIGATION[:at], *more, *NAVIGATION[at:])
