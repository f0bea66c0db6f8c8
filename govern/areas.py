"""Composition root: the packages of the application, in the order in which they hear signals."""

from collections.abc import Callable, Sequence

from flask import Flask

from govern import config, navigation
from govern.circulars import wiring as circulars
from govern.conduct import wiring as conduct
from govern.conduct.actions.telling import follow_case_mails
from govern.features import Package
from govern.finance.banking import wiring as banking
from govern.finance.dues import wiring as dues
from govern.finance.dunning import wiring as dunning
from govern.finance.invoices import wiring as invoices
from govern.finance.ledger import wiring as ledger
from govern.full_export import wiring as full_export
from govern.meetings import wiring as meetings
from govern.moving_in import wiring as moving_in
from govern.overview import wiring as overview
from govern.overview.handlers.exclusions import end_exclusions
from govern.overview.mails import tell_results
from govern.overview.queries.todo import count_pending
from govern.page_roles import PAGE_ROLES
from govern.paper_decisions import wiring as paper_decisions
from govern.patients import wiring as patients
from govern.people.accounts import wiring as accounts
from govern.people.bodies import wiring as bodies
from govern.people.installation import wiring as installation
from govern.people.installation.routes.outages import find_mail_warning
from govern.people.interests import wiring as interests
from govern.people.members import wiring as members
from govern.people.providers import wiring as providers
from govern.people.witnesses import wiring as witnesses
from govern.public import wiring as public
from govern.reviews import wiring as reviews
from govern.reviews.actions.clocks import record_deemings
from govern.reviews.actions.reminders import remind_departments
from govern.reviews.actions.telling import follow_notices
from govern.services.attachments import wiring as attachments
from govern.services.audit import wiring as audit
from govern.services.audit.actions import seal
from govern.services.cluster import wiring as cluster
from govern.services.cluster.queries import find_cluster, uses
from govern.services.documents import wiring as documents
from govern.services.files import wiring as files
from govern.services.jobs import wiring as jobs
from govern.services.jobs.actions.queue import plan_daily, run_chains
from govern.services.notifications import wiring as notifications
from govern.services.notifications.actions.queue import has_queued_mail
from govern.services.notifications.actions.sending import send_due
from govern.services.search.actions import index_pending
from govern.services.viewer import wiring as viewer
from govern.system import wiring as system
from govern.tasks import wiring as tasks
from govern.voting.bylaws import wiring as bylaws
from govern.voting.elections import wiring as elections
from govern.voting.secret_ballots import wiring as secret_ballots
from govern.voting.secret_ballots.actions.destruction import destroy_remains
from govern.voting.votes import wiring as votes
from govern.voting.votes.actions.calls import open_due_calls
from govern.voting.votes.actions.closing import end_complete_votes
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.actions.quorum_warning import warn_of_low_turnout
from govern.voting.votes.actions.reminders import remind_due
from govern.web import styleguide
from govern.web.navigation import Frame
from govern.web.signals import nav_entries, nav_parents

BEFORE_FEATURES = (
    jobs,
    audit,
    cluster,
    files,
    notifications,
    viewer,
    attachments,
    documents,
    accounts,
    installation,
    providers,
    witnesses,
    members,
    ledger,
    invoices,
    dues,
    banking,
    dunning,
    bodies,
    interests,
    bylaws,
    votes,
    elections,
    secret_ballots,
)
AFTER_FEATURES = (
    reviews,
    tasks,
    meetings,
    overview,
    paper_decisions,
    circulars,
    conduct,
    patients,
    public,
    moving_in,
    full_export,
    system,
)

LINKS = {
    "home": "overview.home",
    "search": "overview.search",
    "help": "overview.help",
    "accessibility": "overview.accessibility",
    "privacy": "overview.privacy",
    "sign_in": "accounts.sign_in",
    "sign_out": "accounts.sign_out",
    "account": "accounts.account",
}
"""What the frame of every page links to: the layout's name of it -> endpoint."""
UNDER = {
    "overview.numbering": "cluster",
    "audit": "cluster",
    "overview.decision": "votes",
    "bylaws": "votes",
    "paper_votes": "votes",
    "meeting_decisions": "meetings",
    "secret_ballots": "votes",
    "elections": "votes",
    "discussion": "votes",
    "proxies": "votes",
    "invoices": "dues",
    "corrections": "dues",
    "corrections.line": "banking",
    "direct_debits": "dues",
    "installation": "cluster",
    "documents": "cluster",
    "witnesses": "audit",
    "providers": "cluster",
    "moving_in": "cluster",
}
"""Areas and pages without an entry of their own in the navigation: the one whose entry stands for them."""
BALLOT_PAGES = {
    "votes.show": "votes",
    "votes.cast": "votes",
    "secret_ballots.seal": "votes",
    "secret_ballots.receipt": "votes",
    "elections.carried_ballot": "votes",
    "elections.check_marks": "votes",
    "elections.mark": "votes",
    "proxies.cast": "votes",
}
"""The pages of a ballot, which never count the to-do items for the menu, each with the count that a ballot changes."""
PERIODIC: tuple[Callable[[], object], ...] = (
    plan_daily,
    run_chains,
    destroy_remains,
    end_complete_votes,
    declare_due,
    open_due_calls,
    follow_notices,
    follow_case_mails,
    record_deemings,
    remind_departments,
    remind_due,
    warn_of_low_turnout,
    end_exclusions,
    index_pending,
    seal,
    tell_results,
)
"""What ``govern work`` does in every round, in this order, each in a transaction of its own."""


def deliver(go_on: Callable[[], bool]) -> None:
    """What ``govern work`` does beside its rounds, because a mail server may take minutes over one mail."""
    send_due(config.current(), go_on=go_on)


def init_app(app: Flask, features: Sequence[Package]) -> None:
    """Register every package, with no other ``features``, and give the page frame what it shows of them."""
    for package in (*BEFORE_FEATURES, *features, *AFTER_FEATURES):
        package.register(app)
    app.register_blueprint(styleguide.bp)
    with app.app_context():
        nav = (*navigation.BEFORE_FEATURES, *nav_entries.all().values(), *navigation.AFTER_FEATURES)
        under = UNDER | dict(nav_parents.all())
    app.extensions["govern_frame"] = Frame(
        nav=nav,
        under=under,
        sections=navigation.SECTIONS,
        uses=uses,
        page_roles=PAGE_ROLES,
        counter=count_pending,
        ballot_pages=BALLOT_PAGES,
        links=LINKS,
        visitor_cluster=find_cluster,
        mail_warning=find_mail_warning,
        has_queued_mail=has_queued_mail,
    )
