"""Composition root: the packages of the application, in the order in which they hear signals."""

from collections.abc import Callable, Sequence
from types import ModuleType

from flask import Flask

from govern import config
from govern.circulars import wiring as circulars
from govern.conduct import wiring as conduct
from govern.finance.banking import wiring as banking
from govern.finance.dues import wiring as dues
from govern.finance.dunning import wiring as dunning
from govern.finance.invoices import wiring as invoices
from govern.finance.ledger import wiring as ledger
from govern.meetings import wiring as meetings
from govern.navigation import NAVIGATION, PLACES, SETTINGS
from govern.overview import wiring as overview
from govern.overview.handlers import end_exclusions
from govern.overview.mails import tell_results
from govern.overview.queries.pending import badge_counts
from govern.people.accounts import wiring as accounts
from govern.people.bodies import wiring as bodies
from govern.people.installation import wiring as installation
from govern.people.interests import wiring as interests
from govern.people.members import wiring as members
from govern.people.providers import wiring as providers
from govern.people.witnesses import wiring as witnesses
from govern.public import wiring as public
from govern.reviews import wiring as reviews
from govern.reviews.actions import record_deemings, remind_departments
from govern.services.attachments import wiring as attachments
from govern.services.audit import wiring as audit
from govern.services.audit.actions import seal
from govern.services.cluster import wiring as cluster
from govern.services.cluster.queries import find_cluster, uses
from govern.services.documents import wiring as documents
from govern.services.files import wiring as files
from govern.services.jobs import wiring as jobs
from govern.services.jobs.actions import plan_daily, run_chains
from govern.services.notifications import wiring as notifications
from govern.services.notifications.actions.sending import send_due
from govern.services.search.actions import index_pending
from govern.tasks import wiring as tasks
from govern.voting.bylaws import wiring as bylaws
from govern.voting.elections import wiring as elections
from govern.voting.secret_ballots import wiring as secret_ballots
from govern.voting.secret_ballots.actions import destroy_remains
from govern.voting.votes import wiring as votes
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.actions.lifecycle import end_complete_votes, open_due_calls
from govern.voting.votes.actions.reminders import remind_due
from govern.web import styleguide
from govern.web.shell import Frame
from govern.web.signals import nav_entries

BEFORE_FEATURES = (
    jobs,
    audit,
    cluster,
    files,
    notifications,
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
AFTER_FEATURES = (reviews, tasks, meetings, overview, circulars, conduct, public)

LINKS = {
    "home": "overview.home",
    "search": "overview.search",
    "help": "overview.help",
    "accessibility": "overview.accessibility",
    "privacy": "overview.privacy",
    "sign_in": "accounts.sign_in",
    "sign_out": "accounts.sign_out",
    "switch_capacity": "accounts.switch_capacity",
    "account": "accounts.account",
}
"""What the frame of every page links to: the layout's name of it -> endpoint."""
UNDER = {
    "overview.decisions": "votes.index",
    "overview.decision": "votes",
    "bylaws": "votes",
    "paper_votes": "votes",
    "secret_ballots": "votes",
    "elections": "votes",
    "discussion": "votes",
    "proxies": "votes",
    "invoices": "dues",
    "dunning": "dues",
    "direct_debits": "dues",
    "installation": "cluster",
    "documents": "cluster",
    "witnesses": "audit",
    "providers": "cluster",
}
"""Areas and pages without an entry of their own in the navigation: the one whose entry stands for them."""
PERIODIC: tuple[Callable[[], object], ...] = (
    plan_daily,
    run_chains,
    destroy_remains,
    end_complete_votes,
    declare_due,
    open_due_calls,
    record_deemings,
    remind_departments,
    remind_due,
    end_exclusions,
    index_pending,
    seal,
    tell_results,
)
"""What ``govern work`` does in every round, in this order, each in a transaction of its own."""


def deliver(go_on: Callable[[], bool]) -> None:
    """What ``govern work`` does beside its rounds, because a mail server may take minutes over one mail."""
    send_due(config.current(), go_on=go_on)


def init_app(app: Flask, features: Sequence[ModuleType]) -> None:
    """Register every package, with no other ``features``, and give the page frame what it shows of them."""
    for package in (*BEFORE_FEATURES, *features, *AFTER_FEATURES):
        package.register(app)
    app.register_blueprint(styleguide.bp)
    with app.app_context():
        nav = (*NAVIGATION, *nav_entries.all().values(), SETTINGS)
    app.extensions["govern_frame"] = Frame(
        nav=nav,
        under=UNDER,
        place_labels=PLACES,
        uses=uses,
        counter=badge_counts,
        links=LINKS,
        visitor_cluster=find_cluster,
    )
