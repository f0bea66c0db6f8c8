"""What stands in the menu, and for whom: a section for each job, with its pages as tabs."""

from sqlalchemy import ColumnElement, exists, or_, select

from govern.circulars.queries import select_readable
from govern.circulars.rules import may_list_circulars
from govern.conduct.models import Case
from govern.conduct.queries.people import side_of
from govern.finance.banking.rules.access import may_read_bank
from govern.finance.dues.models import Tariff
from govern.finance.dues.rules.access import may_read_ledger, may_read_own_dues, may_read_tariffs, may_read_totals
from govern.finance.dunning.rules.access import may_read_reminders
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.queries.promises import has_promises
from govern.finance.ledger.rules.access import may_read_books, may_read_promises
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext
from govern.meetings.models import OldMinutes
from govern.meetings.queries.lists import View, has_meetings
from govern.meetings.rules.access import may_list_meetings
from govern.overview.rules.access import may_open_home, may_open_shelf, may_read_register
from govern.people.accounts.rules.access import may_invite_people
from govern.people.bodies import rules as body_rules
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.people.interests import rules as interest_rules
from govern.people.members.rules.access import may_manage_members, may_read_members
from govern.reviews.models import Review
from govern.reviews.rules.access import acts_as_liaison, may_read_reviews
from govern.services.attachments.models import Attachment
from govern.services.audit.rules.access import may_see_hashes
from govern.services.cluster.queries import uses
from govern.services.cluster.rules.settings import Extra, may_change_settings
from govern.tasks import rules as task_rules
from govern.tasks.models import Goal, Task
from govern.tasks.queries.access import has_part_for, is_answered_by
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.lists import has_votes, is_outside_body
from govern.voting.votes.rules.access import may_list_votes
from govern.voting.votes.rules.lifecycle import VoteState
from govern.web.navigation import NavEntry, Section

SECTIONS = {
    "home": Section(lambda: _("Home"), "house", in_bar=True),
    "members": Section(lambda: _("Members"), "building-2"),
    "dues": Section(lambda: _("Dues"), "wallet"),
    "votes": Section(lambda: pgettext("questions", "Votes"), "vote", in_bar=True),
    "meetings": Section(lambda: _("Meetings"), "calendar", in_bar=True),
    "tasks": Section(lambda: _("Tasks"), "list-checks", in_bar=True),
    "standards": Section(lambda: _("Standards"), "badge-check"),
    "finance": Section(lambda: _("Finance"), "coins"),
    "settings": Section(lambda: _("Settings"), "settings"),
}


def _is_staff(actor: Actor) -> bool:
    return actor.is_staff


def _holds_office(actor: Actor) -> bool:
    """Representatives and liaisons come once a month, so their menu lists only what holds something."""
    return actor.capacity not in {Capacity.MEMBER, Capacity.LIAISON}


def _nobody(_actor: Actor) -> bool:
    return False


def _has_documents(actor: Actor) -> ColumnElement[bool]:
    is_readable = or_(Body.kind == BodyKind.ASSEMBLY, ~is_outside_body(actor, Body.id))
    readable_bodies = select(Body.id).where(is_readable)
    return exists(Attachment.id).where(Attachment.on_kind == "body", Attachment.on_id.in_(readable_bodies))


def _has_tasks(actor: Actor) -> ColumnElement[bool]:
    # Most departments are never given a task, but they read the goals of the cluster.
    return or_(exists(Task.id).where(is_answered_by(actor) | has_part_for(actor)), exists(Goal.task_id))


HOME = (
    NavEntry(lambda: _("To do"), "house", "overview.home", may_open_home, "home"),
    NavEntry(lambda: _("Annual calendar"), "calendar-clock", "overview.year", may_read_totals, "home"),
    # Not with the meetings: nobody looks for the statutes there.
    NavEntry(
        lambda: _("Statutes and contracts"),
        "folder",
        "overview.shelf",
        may_open_shelf,
        "home",
        is_listed=_is_staff,
        has_content=_has_documents,
    ),
)
MEMBERS = (
    NavEntry(lambda: _("Organisations"), "building-2", "members.index", may_read_members, "members", "members"),
    NavEntry(lambda: _("People"), "users", "people.index", may_invite_people, "members", "people"),
    NavEntry(
        lambda: _("Board and committees"), "landmark", "bodies.index", body_rules.may_read_bodies, "members", "bodies"
    ),
    NavEntry(lambda: _("Applications"), "mail", "members.applications", may_manage_members, "members", "applications"),
    NavEntry(
        lambda: _("Messages"),
        "mail",
        "circulars.index",
        may_list_circulars,
        "members",
        is_listed=_is_staff,
        has_content=lambda actor: select_readable(actor).order_by(None).exists(),
    ),
    NavEntry(
        lambda: _("Interests"),
        "handshake",
        "interests.index",
        interest_rules.may_declare_interests,
        "members",
        "interests",
        is_listed=_nobody,
    ),
    # Not with the standards, because a cluster without any still gets complaints.
    NavEntry(
        lambda: _("Complaints"),
        "scale",
        "conduct.index",
        lambda actor: actor.capacity is not Capacity.NONE,
        "members",
        "cases",
        is_listed=_nobody,
        has_content=lambda actor: exists(Case.id).where(side_of(actor).is_not(None)),
    ),
)
DUES = (
    NavEntry(
        lambda: _("Our dues"),
        "wallet",
        "dues.mine",
        may_read_own_dues,
        "dues",
        "dues",
        is_listed=_nobody,
        has_content=lambda actor: exists(Invoice.id).where(Invoice.member_id == actor.pays_for),
    ),
    NavEntry(lambda: _("Invoices"), "wallet", "dues.index", may_read_ledger, "dues", "dues"),
    NavEntry(lambda: _("Dues summary"), "wallet", "dues.totals", may_read_totals, "dues", part_of="dues.index"),
    NavEntry(lambda: _("Payments"), "banknote", "banking.index", may_read_bank, "dues", "bank"),
    NavEntry(lambda: _("Reminders"), "bell", "dunning.index", may_read_reminders, "dues"),
    NavEntry(
        lambda: _("Fee scale"),
        "scale",
        "dues.tariffs",
        lambda actor: may_read_tariffs(actor) and (may_read_totals(actor) or may_read_own_dues(actor)),
        "dues",
        is_listed=may_read_ledger,
        has_content=lambda _actor: exists(Tariff.id),
    ),
)
VOTES = (
    NavEntry(
        lambda: _("Open votes"),
        "vote",
        "votes.index",
        may_list_votes,
        "votes",
        "votes",
        is_listed=_holds_office,
        # It also leads to the votes that have closed without a result.
        has_content=has_votes,
    ),
    NavEntry(
        lambda: _("Drafts"),
        "pencil",
        "votes.index",
        may_list_votes,
        "votes",
        view="prepared",
        is_listed=_is_staff,
        has_content=lambda actor: has_votes(actor, VoteState.PREPARED),
    ),
    NavEntry(
        lambda: _("Decisions"),
        "gavel",
        "overview.decisions",
        may_read_register,
        "votes",
        is_listed=_is_staff,
        has_content=lambda _actor: exists(Decision.id),
    ),
    NavEntry(
        lambda: _("Government reviews"),
        "hourglass",
        "reviews.index",
        may_read_reviews,
        "votes",
        "reviews",
        extra=Extra.MINISTRIES,
        apart_for=frozenset({Capacity.LIAISON}),
        is_listed=acts_as_liaison,
        has_content=lambda _actor: exists(Review.id),
    ),
)
MEETINGS = (
    NavEntry(
        lambda: _("Upcoming meetings"),
        "calendar",
        "meetings.index",
        may_list_meetings,
        "meetings",
        "meetings",
        is_listed=_holds_office,
        has_content=has_meetings,
    ),
    NavEntry(
        lambda: pgettext("of all meetings", "Minutes"),
        "scroll-text",
        "meetings.index",
        may_list_meetings,
        "meetings",
        view=View.PAST.value,
        is_listed=_is_staff,
        has_content=lambda actor: has_meetings(actor, View.PAST) | exists(OldMinutes.id),
    ),
)
TASKS = NavEntry(
    lambda: _("Tasks"),
    "list-checks",
    "tasks.index",
    task_rules.may_read_tasks,
    "tasks",
    "tasks",
    is_listed=_holds_office,
    has_content=_has_tasks,
)
BEFORE_FEATURES = (*HOME, *MEMBERS, *DUES, *VOTES, *MEETINGS, TASKS)
AFTER_FEATURES = (
    NavEntry(
        lambda: _("Grants"),
        "handshake",
        "ledger.promises",
        may_read_promises,
        "finance",
        extra=Extra.MINISTRIES,
        is_listed=lambda actor: may_read_books(actor) and uses(Extra.BOOKS),
        has_content=has_promises,
    ),
    NavEntry(
        lambda: pgettext("bookkeeping", "Accounts"),
        "scale",
        "ledger.index",
        may_read_books,
        "finance",
        "books",
        extra=Extra.BOOKS,
    ),
    NavEntry(lambda: _("Settings"), "settings", "cluster.index", may_change_settings, "settings", "settings"),
    NavEntry(
        lambda: _("Audit log"),
        "scroll-text",
        "audit.index",
        may_see_hashes,
        part_of="cluster.index",
        is_listed=lambda actor: actor.has(Role.AUDITOR),
    ),
)
