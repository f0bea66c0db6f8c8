"""What stands in the navigation, for whom; nine lines at most, seven for a delegate."""

from flask_babel import gettext as _

from govern.circulars.rules import may_list_circulars
from govern.conduct.rules.access import may_manage_cases
from govern.finance.banking.rules.access import may_read_bank
from govern.finance.dues.rules.access import may_read_ledger, may_read_only_totals, may_read_own_dues, may_read_totals
from govern.finance.ledger.rules.access import may_read_books, may_read_only_promises
from govern.kernel.actor import Capacity
from govern.meetings.rules.access import may_list_meetings
from govern.overview.rules.access import may_open_home, may_open_shelf
from govern.people.accounts.rules.access import may_invite_people
from govern.people.bodies import rules as body_rules
from govern.people.interests import rules as interest_rules
from govern.people.members.rules.access import may_read_members
from govern.reviews.rules.access import may_read_reviews
from govern.services.audit.rules.access import may_see_hashes
from govern.services.cluster.rules.settings import Extra, may_change_settings
from govern.tasks import rules as task_rules
from govern.voting.votes.rules.access import may_list_votes
from govern.web.navigation import NavEntry

NAVIGATION = (
    NavEntry(lambda: _("Home"), "house", "overview.home", may_open_home, "home"),
    NavEntry(lambda: _("The year"), "calendar-clock", "overview.year", may_read_totals, "home"),
    NavEntry(lambda: _("Messages"), "mail", "circulars.index", may_list_circulars, "home"),
    NavEntry(lambda: _("Statutes and contracts"), "folder", "overview.shelf", may_open_shelf, "home"),
    NavEntry(lambda: _("Audit log"), "scroll-text", "audit.index", may_see_hashes, "home"),
    NavEntry(lambda: _("Voting"), "vote", "votes.index", may_list_votes, "votes", count_key="votes"),
    NavEntry(
        lambda: _("Reviews"),
        "hourglass",
        "reviews.index",
        may_read_reviews,
        "votes",
        count_key="reviews",
        extra=Extra.MINISTRIES,
        apart_for=frozenset({Capacity.LIAISON}),
    ),
    NavEntry(lambda: _("Meetings"), "calendar", "meetings.index", may_list_meetings, "meetings", count_key="meetings"),
    NavEntry(
        lambda: _("Tasks"), "list-checks", "tasks.index", task_rules.may_read_tasks, count_key="tasks", in_bar=True
    ),
    NavEntry(lambda: _("Our dues"), "wallet", "dues.mine", may_read_own_dues, "money", count_key="dues"),
    NavEntry(lambda: _("Dues"), "wallet", "dues.index", may_read_ledger, "money", count_key="dues"),
    NavEntry(lambda: _("Dues"), "wallet", "dues.totals", may_read_only_totals, "money", part_of="dues.index"),
    NavEntry(lambda: _("Bank"), "banknote", "banking.index", may_read_bank, "money", count_key="bank"),
    NavEntry(
        lambda: _("Books"), "scale", "ledger.index", may_read_books, "money", count_key="books", extra=Extra.BOOKS
    ),
    NavEntry(
        lambda: _("Promises"),
        "coins",
        "ledger.promises",
        may_read_only_promises,
        "money",
        extra=Extra.MINISTRIES,
        part_of="ledger.index",
    ),
    NavEntry(lambda: _("Members"), "building-2", "members.index", may_read_members, "members", count_key="members"),
    NavEntry(lambda: _("People"), "users", "people.index", may_invite_people, "members", count_key="people"),
    NavEntry(
        lambda: _("Bodies"), "landmark", "bodies.index", body_rules.may_read_bodies, "members", count_key="bodies"
    ),
    NavEntry(
        lambda: _("Interests"),
        "handshake",
        "interests.index",
        interest_rules.may_declare_interests,
        "members",
        count_key="interests",
    ),
    NavEntry(lambda: _("Complaints"), "scale", "conduct.index", may_manage_cases, "members", count_key="cases"),
)
SETTINGS = NavEntry(
    lambda: _("Settings"), "settings", "cluster.index", may_change_settings, "settings", count_key="settings"
)
PLACES = {"money": lambda: _("Money")}
