"""What stands in the navigation, for whom; nine lines at most, six for a delegate."""

from flask_babel import gettext as _

from govern.circulars.rules import may_list as may_list_circulars
from govern.conduct.rules import may_manage_cases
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
from govern.services.cluster.rules import Extra, may_administer
from govern.tasks import rules as task_rules
from govern.voting.votes.rules.access import may_read
from govern.web.shell import NavEntry

NAVIGATION = (
    NavEntry(lambda: _("Home"), "house", "overview.home", overview_rules.may_open_home, "home"),
    NavEntry(lambda: _("The year"), "calendar-clock", "overview.year", dues_rules.may_read_totals, "home"),
    NavEntry(lambda: _("Messages"), "mail", "circulars.index", may_list_circulars, "home"),
    NavEntry(lambda: _("Statutes and contracts"), "folder", "overview.shelf", overview_rules.may_open_shelf, "home"),
    NavEntry(lambda: _("Audit log"), "scroll-text", "audit.index", audit_rules.may_see_hashes, "home"),
    NavEntry(lambda: _("Voting"), "vote", "votes.index", may_read, "votes", count_key="votes"),
    NavEntry(
        lambda: _("Reviews"),
        "hourglass",
        "reviews.index",
        review_rules.may_read,
        "votes",
        count_key="reviews",
        extra=Extra.MINISTRIES,
        apart_for=frozenset({Capacity.LIAISON}),
    ),
    NavEntry(lambda: _("Meetings"), "calendar", "meetings.index", acts, "meetings", count_key="meetings"),
    NavEntry(
        lambda: _("Tasks"),
        "list-checks",
        "tasks.index",
        task_rules.may_read,
        "meetings",
        count_key="tasks",
        apart_for=frozenset(Capacity) - {Capacity.MEMBER},
    ),
    NavEntry(lambda: _("Our dues"), "wallet", "dues.mine", dues_rules.may_read_own_dues, "money", count_key="dues"),
    NavEntry(lambda: _("Dues"), "wallet", "dues.index", dues_rules.may_read_ledger, "money", count_key="dues"),
    NavEntry(lambda: _("Dues"), "wallet", "dues.totals", dues_rules.may_read_only_totals, "money"),
    NavEntry(lambda: _("Bank"), "banknote", "banking.index", banking_rules.may_read_bank, "money", count_key="bank"),
    NavEntry(lambda: _("Books"), "scale", "ledger.index", ledger_rules.may_read_books, "money", extra=Extra.BOOKS),
    NavEntry(
        lambda: _("Promises"),
        "coins",
        "ledger.promises",
        ledger_rules.may_read_only_promises,
        "money",
        extra=Extra.MINISTRIES,
    ),
    NavEntry(
        lambda: _("Members"), "building-2", "members.index", member_rules.may_read, "members", count_key="members"
    ),
    NavEntry(lambda: _("People"), "users", "people.index", account_rules.may_invite, "members", count_key="people"),
    NavEntry(lambda: _("Bodies"), "landmark", "bodies.index", body_rules.may_read, "members", count_key="bodies"),
    NavEntry(
        lambda: _("Interests"),
        "handshake",
        "interests.index",
        interest_rules.may_open,
        "members",
        count_key="interests",
    ),
    NavEntry(lambda: _("Complaints"), "scale", "conduct.index", may_manage_cases, "members", count_key="cases"),
)
SETTINGS = NavEntry(
    lambda: _("Settings"), "settings", "cluster.index", may_administer, "settings", count_key="settings"
)
PLACES = {"money": lambda: _("Money")}
