"""What this package adds to the application."""

from flask import Flask

from govern.finance.dues.handlers import adopt_tariffs, withdraw_tariffs
from govern.finance.dunning.signals import exclusions_proposed
from govern.overview.handlers import answer_shortfall, end_tasks, propose_admission, propose_exclusions
from govern.overview.mails import note_result
from govern.overview.queries.names import list_names
from govern.overview.queries.register import check_register
from govern.overview.queries.search import open_objects, open_with_tasks
from govern.overview.queries.year import holds_amounts
from govern.overview.routes import attachments, bp, certificates, year
from govern.overview.routes.attachments import HOLDERS, SHELF
from govern.overview.routes.dossiers import decision_href
from govern.overview.routes.home import send_summaries
from govern.people.members.handlers import decide_application
from govern.people.members.signals import admission_proposer, shortfall
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks, object_names, readable_objects
from govern.services.cluster.signals import has_amounts
from govern.services.documents.signals import kinds
from govern.services.files.signals import makers
from govern.services.jobs.signals import daily_jobs
from govern.tasks.signals import readable_sources, source_links
from govern.voting.votes.rules.decisions import CERTIFICATE_DOCUMENT
from govern.voting.votes.signals import annulled, declared


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    makers.fill(app, year.MAKERS | attachments.MAKERS)
    holders.fill(app, HOLDERS | {"body": SHELF})
    daily_jobs.fill(app, {"overview.send_summaries": send_summaries})
    readable_objects.fill(app, open_with_tasks)
    object_names.fill(app, list_names)
    readable_sources.fill(app, open_objects)
    source_links.fill(app, {"decision": decision_href})
    admission_proposer.fill(app, propose_admission)
    shortfall.connect(app, answer_shortfall)
    exclusions_proposed.connect(app, propose_exclusions)
    # Dues and members stand below votes, and cannot connect to its signals themselves.
    declared.connect(app, adopt_tariffs, decide_application)
    declared.connect(app, note_result, certificates.fix_certificate)
    kinds.fill(app, {CERTIFICATE_DOCUMENT: certificates.KIND})
    annulled.connect(app, withdraw_tariffs, end_tasks)
    has_amounts.fill(app, holds_amounts)
    checks.connect(app, check_register)
