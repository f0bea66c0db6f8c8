"""What this package adds to the application."""

from flask import Flask

from govern.finance.dues.actions.accounts import book_mergers, follow_merger
from govern.finance.dues.actions.assessing import follow_category, follow_departure, look_for_differences
from govern.finance.dues.actions.declarations import follow_figures, follow_register
from govern.finance.dues.actions.figures import record_listed, take_back_listed
from govern.finance.dues.actions.former_figures import (
    keep_before_import,
    keep_former_class,
    keep_former_count,
    list_billed_by_periods,
)
from govern.finance.dues.actions.notices import INVITED, NOTICE, rewrite_invited, rewrite_notice
from govern.finance.dues.actions.receipts import RECEIPT_MAIL, rewrite_receipt_mail
from govern.finance.dues.actions.resending import resend_invoices
from govern.finance.dues.actions.sending import SENDING, rewrite_invoice_mail
from govern.finance.dues.actions.votes import TELL_HELD_JOB, tell_changed_votes, tell_held_suspensions
from govern.finance.dues.handlers.receipts import receipt_enclosure
from govern.finance.dues.handlers.runs import MAKERS
from govern.finance.dues.pending import (
    DECLARED_FIGURES,
    DIFFERING_BILLS,
    MEMBERS_REQUESTS,
    UNSENT_BILLS,
    list_pending_items,
)
from govern.finance.dues.queries.accounts import list_standing, standing_of
from govern.finance.dues.queries.entries import years_of_entries
from govern.finance.dues.queries.figures import list_declared, list_in_force
from govern.finance.dues.queries.invariants import CHECKS
from govern.finance.dues.queries.invoices import list_invoices_of, list_payments
from govern.finance.dues.queries.tariffs import is_by_periods
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.figures import find_grid_of, warn_of_differences, warn_of_new_category
from govern.finance.dues.routes.payments import proof_href
from govern.finance.dues.routes.questions import ask_about_relief
from govern.finance.dues.routes.small_amount import ask_about_small_amount
from govern.finance.dues.routes.tariff_corrections import ask_about_correction
from govern.finance.dues.second_person import RELIEF, SMALL_AMOUNT, TARIFF_CORRECTION, WAITING_REDUCTIONS
from govern.finance.ledger.signals import entry_proof, income_years
from govern.pending import pending_items, rare_items
from govern.people.accounts.routes.requests import add_request_kinds
from govern.people.accounts.routes.stand_in import allow_stand_ins
from govern.people.accounts.signals import address_corrected
from govern.people.members.signals import (
    DeclaredFigures,
    DuesReader,
    category_changed,
    category_changing,
    class_changing,
    declared_figures,
    departure_changed,
    dues_reader,
    merger_changed,
    units_reported,
)
from govern.services.audit.signals import checks
from govern.services.files.signals import makers
from govern.services.jobs.signals import daily_jobs, jobs
from govern.services.notifications.signals import enclosures, rewriters


def register(app: Flask) -> None:
    """Add the pages of dues to the application, and connect their jobs, mails and services for other packages."""
    app.register_blueprint(bp)
    makers.fill(app, MAKERS)
    dues_reader.fill(
        app,
        DuesReader(
            standing_of,
            list_standing,
            list_invoices_of,
            list_payments,
            warn_of_differences,
            warn_of_new_category,
            is_by_periods,
            list_billed_by_periods,
        ),
    )
    declared_figures.fill(
        app,
        DeclaredFigures(
            list_declared,
            list_in_force,
            find_grid_of,
            record_listed,
            take_back_listed,
            keep_before_import,
            follow_figures,
        ),
    )
    units_reported.connect(app, follow_register)
    departure_changed.connect(app, follow_departure)
    category_changing.connect(app, keep_former_count)
    class_changing.connect(app, keep_former_class)
    category_changed.connect(app, follow_category)
    daily_jobs.fill(app, {"dues.look_for_differences": look_for_differences})
    address_corrected.connect(app, resend_invoices)
    merger_changed.connect(app, follow_merger)
    daily_jobs.fill(app, {"dues.book_mergers": book_mergers, "dues.tell_changed_votes": tell_changed_votes})
    jobs.fill(app, {TELL_HELD_JOB: tell_held_suspensions})
    rewriters.fill(app, {SENDING: rewrite_invoice_mail, NOTICE: rewrite_notice, INVITED: rewrite_invited})
    rewriters.fill(app, {RECEIPT_MAIL: rewrite_receipt_mail})
    enclosures.fill(app, {RECEIPT_MAIL: receipt_enclosure})
    entry_proof.fill(app, proof_href)
    income_years.fill(app, years_of_entries)
    checks.connect(app, *CHECKS)
    rare_items.fill(app, {"unsent_bills": UNSENT_BILLS, "differing_bills": DIFFERING_BILLS})
    add_request_kinds(app, TARIFF_CORRECTION)
    allow_stand_ins(app, TARIFF_CORRECTION, ask_about_correction)
    pending_items.connect(app, list_pending_items)
    rare_items.fill(app, {"dues_request": MEMBERS_REQUESTS, "declared_figures": DECLARED_FIGURES})
    add_request_kinds(app, RELIEF)
    allow_stand_ins(app, RELIEF, ask_about_relief)
    rare_items.fill(app, {"waiting_reduction": WAITING_REDUCTIONS})
    add_request_kinds(app, SMALL_AMOUNT)
    allow_stand_ins(app, SMALL_AMOUNT, ask_about_small_amount)
