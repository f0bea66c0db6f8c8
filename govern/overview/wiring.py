"""What this package adds to the application."""

from flask import Flask

from govern.finance.dunning.signals import exclusions_proposed
from govern.finance.ledger.signals import period_closed
from govern.overview.handlers.accounts import ANNUAL_ACCOUNTS, is_on_accounts
from govern.overview.handlers.admissions import (
    ADMISSION_OF_MEMBER,
    is_admitted_by_assembly,
    propose_admission,
    release_application,
)
from govern.overview.handlers.annulments import end_tasks
from govern.overview.handlers.closings import keep_accounts
from govern.overview.handlers.composition import answer_shortfall
from govern.overview.handlers.exclusions import propose_exclusions
from govern.overview.handlers.setup import end_inviting_step
from govern.overview.mails import hold_back_result, list_result_readers, note_result
from govern.overview.queries.accounts import holds_amounts
from govern.overview.queries.approvals import find_year_to_approve
from govern.overview.queries.names import list_names
from govern.overview.queries.open_objects import open_objects, open_with_tasks, select_meeting_items
from govern.overview.queries.register_check import check_register
from govern.overview.queries.search_texts import check_search_texts
from govern.overview.routes import certificates
from govern.overview.routes.accounts import ACCOUNTS_MAKERS
from govern.overview.routes.attachments import HOLDERS
from govern.overview.routes.blueprint import bp
from govern.overview.routes.dossiers import decision_href
from govern.overview.routes.home import describe_coming_roles, link_to_invitation
from govern.overview.routes.packs import PACK_MAKERS
from govern.overview.routes.setup import find_next_page
from govern.overview.routes.shelf import SHELF
from govern.overview.routes.summaries import send_summaries
from govern.pending import list_rare_items, pending_items
from govern.people.members.signals import admission_proposer, assembly_admits, shortfall
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks, object_names, readable_objects
from govern.services.cluster.signals import has_amounts, next_setup_page
from govern.services.documents.signals import kinds
from govern.services.files.signals import makers
from govern.services.jobs.signals import daily_jobs
from govern.tasks.signals import meeting_items, readable_sources, source_links
from govern.voting.votes.rules.decisions import CERTIFICATE_DOCUMENT
from govern.voting.votes.signals import (
    advised,
    annulled,
    declared,
    fixes_words,
    matter_kinds,
    miscounted,
    result_readers,
)
from govern.web.signals import coming_roles, waiting_invitation


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    pending_items.connect(app, list_rare_items)
    next_setup_page.fill(app, find_next_page)
    waiting_invitation.fill(app, link_to_invitation)
    coming_roles.fill(app, describe_coming_roles)
    makers.fill(app, ACCOUNTS_MAKERS | PACK_MAKERS)
    holders.fill(app, HOLDERS | {"body": SHELF})
    daily_jobs.fill(app, {"overview.send_summaries": send_summaries, "overview.end_inviting_step": end_inviting_step})
    readable_objects.fill(app, open_with_tasks)
    object_names.fill(app, list_names)
    readable_sources.fill(app, open_objects)
    meeting_items.fill(app, select_meeting_items)
    source_links.fill(app, {"decision": decision_href})
    admission_proposer.fill(app, propose_admission)
    assembly_admits.fill(app, is_admitted_by_assembly)
    shortfall.connect(app, answer_shortfall)
    exclusions_proposed.connect(app, propose_exclusions)
    matter_kinds.fill(app, {"admission": ADMISSION_OF_MEMBER, "accounts": ANNUAL_ACCOUNTS})
    fixes_words.connect(app, is_on_accounts)
    app.add_template_global(find_year_to_approve)
    advised.connect(app, release_application)
    declared.connect(app, note_result, certificates.fix_certificate)
    kinds.fill(app, {CERTIFICATE_DOCUMENT: certificates.KIND})
    miscounted.connect(app, hold_back_result)
    result_readers.fill(app, list_result_readers)
    annulled.connect(app, end_tasks)
    period_closed.connect(app, keep_accounts)
    has_amounts.fill(app, holds_amounts)
    checks.connect(app, check_register, check_search_texts)
