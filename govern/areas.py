"""Composition root: the one list of blueprints and of handlers that run upwards."""

from collections.abc import Callable, Sequence

from flask import Flask

from govern import config
from govern.accounts.actions.days import AFTER_JOB, CHANGED_JOB, FIRST_DAY_JOB, tell_after_deputy, tell_first_day
from govern.accounts.actions.mails import name_ballots
from govern.accounts.actions.people import sitters
from govern.accounts.actions.sessions import LINK_JOB, forget_expired, mail_sign_in_link
from govern.accounts.queries.closing import DUTIES
from govern.accounts.queries.privacy import name_closed_votes
from govern.accounts.routes import bp as accounts
from govern.accounts.routes import people_bp as people
from govern.audit.actions import seal
from govern.audit.queries import invariants as audit_invariants
from govern.audit.queries.facts import check_facts
from govern.audit.queries.reading import name_open_objects
from govern.audit.routes import OBJECT_PAGES
from govern.audit.routes import bp as audit
from govern.banking.actions.booking import JOB as BOOKING_JOB
from govern.banking.actions.booking import book_in_worker
from govern.banking.queries import invariants as banking_invariants
from govern.banking.queries.closing import closing_points as bank_closing_points
from govern.banking.routes import bp as banking
from govern.bodies.actions import check_sitter, founded
from govern.bodies.routes import bp as bodies
from govern.bylaws.actions import adopt_ordinary, drafters
from govern.bylaws.routes import bp as bylaws
from govern.bylaws.routes import paper_votes
from govern.cluster import queries as cluster
from govern.cluster.routes import SIGNS
from govern.cluster.routes import bp as settings
from govern.desk.handlers import answer_shortfall, end_exclusions, end_tasks, propose_admission, propose_exclusions
from govern.desk.queries import bundle, leaving, needs
from govern.desk.queries.needs import badge_counts
from govern.desk.queries.objects import open_objects, open_with_tasks
from govern.desk.queries.register_checks import check_register
from govern.desk.routes import bp as desk
from govern.desk.routes.accounts import MAKERS as YEAR_MAKERS
from govern.desk.routes.dossiers import decision_href
from govern.desk.routes.holders import HOLDERS as DESK_HOLDERS
from govern.desk.routes.packs import MAKERS as PACK_MAKERS
from govern.dues import handlers as dues_handlers
from govern.dues.handlers import adopt_tariffs, withdraw_tariffs
from govern.dues.queries import invariants as dues_invariants
from govern.dues.queries.income import years_of_entries
from govern.dues.queries.invoices import list_invoices_of, list_late, list_payments
from govern.dues.queries.standing import standing_of
from govern.dues.routes import bp as dues
from govern.dues.routes.statements import proof_href
from govern.dunning import actions as dunning_actions
from govern.dunning import queries as dunning_queries
from govern.dunning.routes import bp as dunning
from govern.elections import queries
from govern.elections.actions.freezing import freeze_contest
from govern.elections.handlers import Options, check_key_holders, empty_seats
from govern.elections.queries import held_by, list_candidacies
from govern.elections.routes import bp as elections
from govern.elections.routes import marking
from govern.features import FEATURES, Feature
from govern.files import actions as file_actions
from govern.files import queries as file_queries
from govern.files.routes import bp as files
from govern.installation.queries import list_signs
from govern.installation.routes import bp as installation
from govern.interests.routes import bp as interests
from govern.invoices.actions import ENCLOSURE
from govern.invoices.handlers import MAKERS, invoice_enclosure
from govern.invoices.queries import invariants as invoice_invariants
from govern.invoices.routes import bp as invoices
from govern.jobs.actions import forget_done, handler, plan_daily, run_chains, slow_handler
from govern.kernel.findings import Check
from govern.ledger.queries import invariants
from govern.ledger.queries.closing import on_closing
from govern.ledger.queries.reports import YEARS
from govern.ledger.routes import bp as ledger
from govern.ledger.routes.reports import PROOFS
from govern.meetings.actions import calendar as meeting_calendar
from govern.meetings.actions.agreed import forget_mistake
from govern.meetings.actions.following import follow_appointments
from govern.meetings.actions.goals import follow_missed
from govern.meetings.actions.replies import warn_of_quorum
from govern.meetings.queries.guard import check_unheld
from govern.meetings.queries.minutes import check_minutes
from govern.meetings.routes import bp as meetings
from govern.meetings.routes.papers import PAPERS as PAPERS_OF_ITEMS
from govern.members.actions.importing import JOB as IMPORT_JOB
from govern.members.actions.importing import apply_in_worker
from govern.members.actions.retention import forget_contacts
from govern.members.actions.staff_votes import tell_of_staff_votes
from govern.members.actions.status import apply_due_changes
from govern.members.actions.warnings import warn_of_licences
from govern.members.handlers import DuesReader, decide_application, on_shortfall, put_to_vote, show_dues
from govern.members.routes import bp as members
from govern.navigation import GROUPS, with_entries
from govern.notifications.actions.composing import show_mails
from govern.notifications.actions.sending import enclose, send_due
from govern.notifications.handlers import write_html
from govern.papers import queries as hung
from govern.papers.routes import bp as paper_pages
from govern.reviews.actions.reminding import remind_departments
from govern.reviews.actions.starting import record_deemings, start_reviews
from govern.reviews.actions.withdrawing import withdraw_reviews
from govern.reviews.handlers import on_objected
from govern.reviews.queries import check_ends, check_record
from govern.reviews.routes import bp as reviews
from govern.room_votes import queries as room_votes
from govern.search.actions import index_pending
from govern.secret_ballots import queries as secret_ballots_queries
from govern.secret_ballots.actions import destroy_remains
from govern.secret_ballots.handlers import BALLOTS, check_secret, lock_box
from govern.secret_ballots.queries import list_keys
from govern.secret_ballots.routes import PAGES as PAGES_OF_SECRETS
from govern.secret_ballots.routes import bp as secret_ballots
from govern.tasks.actions.reminding import remind_of_tasks
from govern.tasks.handlers import meet_objections, on_missed, on_mistake, task_of_objection, task_of_vacancy
from govern.tasks.queries import name_open_sources
from govern.tasks.routes import SOURCE_LINKS, SOURCE_PAGES
from govern.tasks.routes import bp as tasks
from govern.vote_reminders.actions import ballots_waiting, remind_due
from govern.votes.actions.casting import CAST_FOR
from govern.votes.actions.declaring import declare_due
from govern.votes.actions.mails import tell_delegate
from govern.votes.actions.proposing import draft_with_motion
from govern.votes.actions.recounts import compare_counts
from govern.votes.actions.reopening import open_due_calls
from govern.votes.handlers import before_opening, on_annulled, on_declared, on_opened
from govern.votes.queries import invariants as vote_invariants
from govern.votes.queries import text_checks
from govern.votes.queries.kinds import KINDS
from govern.votes.queries.lists import closed_votes
from govern.votes.queries.sealed import HELD, OPENED
from govern.votes.routes import bp as votes
from govern.votes.routes.parts import OTHER_KINDS, SECRET
from govern.votes.rules.course import VoteKind
from govern.web.shell import Frame
from govern.web.styleguide import bp as styleguide


def _join_elections() -> None:
    KINDS[VoteKind.OPTIONS] = Options()
    OTHER_KINDS[VoteKind.OPTIONS] = marking.PAGES
    on_opened("elections", freeze_contest)
    before_opening("elections", check_key_holders)
    DUTIES["elections"] = list_candidacies
    on_annulled("elections", empty_seats)
    leaving.MORE["elections"] = held_by


def _join_secret_ballots() -> None:
    OPENED[:] = [BALLOTS]
    SECRET[:] = [PAGES_OF_SECRETS]
    HELD[:] = [room_votes.ROLLS]
    before_opening("secret_ballots", check_secret)
    DUTIES["secret_ballots"] = list_keys
    on_opened("secret_ballots", lock_box)


BLUEPRINTS = (
    settings,
    installation,
    accounts,
    people,
    files,
    paper_pages,
    members,
    ledger,
    invoices,
    dues,
    banking,
    dunning,
    bodies,
    interests,
    bylaws,
    paper_votes.bp,
    votes,
    secret_ballots,
    elections,
    tasks,
    meetings,
    reviews,
    desk,
    audit,
    styleguide,
)


LINKS = {
    "home": "desk.home",
    "search": "desk.search",
    "help": "desk.help",
    "accessibility": "desk.accessibility",
    "privacy": "desk.privacy",
    "sign_in": "accounts.sign_in",
    "sign_out": "accounts.sign_out",
    "switch_hat": "accounts.switch_hat",
    "account": "accounts.account",
}
"""What the frame of every page links to: the layout's name of it -> endpoint."""
UNDER = {
    "bylaws": "votes",
    "paper_votes": "votes",
    "secret_ballots": "votes",
    "elections": "votes",
    "invoices": "dues",
    "installation": "cluster",
}
"""Areas without an entry of their own in the navigation: the one whose entry stands for them."""
JOBS: dict[str, Callable[..., object]] = {
    LINK_JOB: mail_sign_in_link,
    FIRST_DAY_JOB: tell_first_day,
    AFTER_JOB: tell_after_deputy,
    dunning_actions.SEND_JOB: dunning_actions.send_in_worker,
    CAST_FOR: tell_delegate,
    CHANGED_JOB: follow_appointments,
    "members.tell_of_staff_votes": tell_of_staff_votes,
    BOOKING_JOB: book_in_worker,
}
"""What the worker does when it finds a job of this name."""
SLOW_JOBS = {file_actions.STEP_JOB: file_actions.step, IMPORT_JOB: apply_in_worker}
"""The same for jobs that read or make files first, without the write lock."""
DAILY: dict[str, Callable[..., object]] = {
    "accounts.forget_expired": forget_expired,
    "jobs.forget_done": forget_done,
    "meetings.follow_appointments": follow_appointments,
    "meetings.warn_of_quorum": warn_of_quorum,
    "dunning.propose_exclusions": dunning_actions.propose_exclusions,
    "votes.compare_counts": compare_counts,
    "members.apply_due_changes": apply_due_changes,
    "members.warn_of_licences": warn_of_licences,
    "tasks.remind": remind_of_tasks,
    "members.forget_contacts": forget_contacts,
    "files.forget_made": file_actions.forget_made,
}
"""What it does once a day."""
PERIODIC: tuple[Callable[[], object], ...] = (
    plan_daily,
    run_chains,
    destroy_remains,
    declare_due,
    open_due_calls,
    record_deemings,
    remind_departments,
    remind_due,
    end_exclusions,
    index_pending,
    seal,
)
"""What ``govern work`` does in every round, each in a transaction of its own."""
CHECKS: tuple[Check, ...] = (
    *audit_invariants.CHECKS,
    check_facts,
    *vote_invariants.CHECKS,
    room_votes.check_present,
    check_register,
    *text_checks.CHECKS,
    *(check for feature in FEATURES for check in feature.checks),
    *queries.CHECKS,
    *secret_ballots_queries.CHECKS,
    check_ends,
    check_record,
    check_minutes,
    *invariants.CHECKS,
    *invoice_invariants.CHECKS,
    *dues_invariants.CHECKS,
    *banking_invariants.CHECKS,
    *dunning_queries.CHECKS,
    *file_queries.CHECKS,
    *hung.CHECKS,
)
"""What ``govern check`` verifies, in this order."""


def deliver(go_on: Callable[[], bool]) -> None:
    """What ``govern work`` does beside its rounds, because a mail server may take minutes over one mail."""
    send_due(config.current(), go_on=go_on)


def _name_jobs() -> None:
    for name, work in JOBS.items():
        handler(name)(work)
    for name, slow in SLOW_JOBS.items():
        slow_handler(name)(slow)
    for name, work in DAILY.items():
        handler(name, daily=True)(work)


def init_app(app: Flask, features: Sequence[Feature] = FEATURES) -> None:
    """Register every area, with no other ``features``, and give the page frame what it shows of them."""
    _join_elections()
    _join_secret_ballots()
    for blueprint in (*BLUEPRINTS, *(feature.pages for feature in features)):
        app.register_blueprint(blueprint)
    for feature in features:
        feature.join()
        if feature.exports:
            bundle.EXPORTS[feature.pages.name] = feature.exports
        if feature.needs:
            needs.MORE[feature.pages.name] = feature.needs
    _name_jobs()
    name_ballots(ballots_waiting)
    name_closed_votes(closed_votes)
    dunning_actions.on_exclusion("board", propose_exclusions)
    for kind, made_by in (MAKERS | dues_handlers.MAKERS | YEAR_MAKERS | PACK_MAKERS).items():
        file_actions.maker(kind, made_by)
    show_mails(write_html)
    enclose(ENCLOSURE, invoice_enclosure)
    enclose(meeting_calendar.INVITED, meeting_calendar.invitation)
    enclose(meeting_calendar.NOT_AWAITED, meeting_calendar.not_awaited)
    hung.HOLDERS.update(DESK_HOLDERS | {"agenda_item": PAPERS_OF_ITEMS, "paper_vote": paper_votes.MINUTES})
    SIGNS[:] = [list_signs]
    PROOFS[:] = [proof_href]
    YEARS[:] = [years_of_entries]
    sitters[:] = [check_sitter]
    founded[:] = [adopt_ordinary]
    drafters[:] = [draft_with_motion]
    SOURCE_LINKS["decision"] = decision_href
    SOURCE_PAGES.update({"review": "reviews.show", "agenda_item": "meetings.item", "vote": "votes.show"})
    show_dues(DuesReader(standing_of, list_late, list_invoices_of, list_payments))
    kinds = {"vote": "votes", "task": "tasks", "review": "reviews", "member": "members", "meeting": "meetings"}
    name_open_objects(open_with_tasks)
    name_open_sources(open_objects)
    OBJECT_PAGES.update({kind: f"{area}.show" for kind, area in kinds.items()} | {"body": "bodies.show"})
    on_closing(bank_closing_points)
    before_opening("meetings", check_unheld)
    on_declared("reviews", start_reviews)
    on_declared("tariffs", adopt_tariffs)
    on_declared("members", decide_application)
    put_to_vote(propose_admission)
    on_shortfall("board", answer_shortfall)
    on_objected("tasks", task_of_objection)
    on_declared("tasks", task_of_vacancy)
    on_declared("objections", meet_objections)
    on_annulled("reviews", withdraw_reviews)
    on_annulled("tariffs", withdraw_tariffs)
    on_annulled("tasks", end_tasks)
    on_mistake("minutes", forget_mistake)
    on_missed("meetings", follow_missed)
    app.extensions["govern_frame"] = Frame(
        nav=with_entries([feature.entry for feature in features if feature.entry]),
        under=UNDER | {feature.pages.name: feature.under for feature in features if feature.under},
        group_labels=GROUPS,
        counter=badge_counts,
        links=LINKS,
        visitor_cluster=cluster.find_cluster,
    )
