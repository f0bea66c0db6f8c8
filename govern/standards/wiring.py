"""What this package adds to the application."""

from flask import Flask, url_for
from flask_babel import gettext as _
from sqlalchemy import exists

from govern.extensions import db
from govern.holdings import member_holdings
from govern.overview.signals import consequences, searches
from govern.pending import pending_items, rare_items
from govern.people.members.signals import roll_changed, standing_changed
from govern.reviews.signals import changed as review_changed
from govern.reviews.signals import replacements
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.services.cluster.queries import has_data
from govern.services.cluster.rules.settings import Extra
from govern.services.cluster.signals import extra_data
from govern.services.jobs.signals import daily_jobs, jobs, slow_jobs
from govern.standards.actions.adoption import STANDARD
from govern.standards.actions.announcing import announce, list_told_in_force
from govern.standards.actions.answers import recount_outdated, recount_soon
from govern.standards.actions.evidence import follow_agreements
from govern.standards.actions.gaps import store_gaps
from govern.standards.actions.reminders import (
    follow_register,
    follow_review,
    plan_reminders,
    remind_members,
    tell_board,
)
from govern.standards.actions.review_dates import SOURCE, assign_due_reviews
from govern.standards.holdings import list_holdings
from govern.standards.mails import say_in_force
from govern.standards.models import Standard
from govern.standards.pending import GAPS, list_pending_items
from govern.standards.queries.documents import EDITION_PLACE, find_edition_paper, is_replaced_by_vote
from govern.standards.queries.editions import list_replaced, list_replacements
from govern.standards.queries.faults import check_editions, find_faults_of_motion
from govern.standards.queries.laws import CHANGED
from govern.standards.queries.letters import LETTER_PLACE
from govern.standards.routes.blueprint import bp
from govern.standards.routes.documents import EDITION_FILES
from govern.standards.routes.evidence import PAPERS
from govern.standards.routes.letters import SCANS
from govern.standards.routes.notation import NOTATION
from govern.standards.routes.revision import describe_before_opening
from govern.standards.routes.search import find_clauses
from govern.standards.rules.access import may_manage_standards, may_read_standards
from govern.tasks.signals import source_links
from govern.voting.votes.routes.page_parts import DraftLink, PagePart
from govern.voting.votes.signals import (
    act_entered,
    before_notice,
    compared_paper,
    draft_links,
    matter_kinds,
    notations,
    opening_parts,
    replaced_editions,
    told_in_force,
)
from govern.web.navigation import NavEntry
from govern.web.signals import nav_entries


def _link_to_standard(key: int) -> str:
    standard = db.session.get(Standard, key)
    if standard is None:  # its adoption was undone, and it was deleted
        return url_for("standards.index")
    return url_for("standards.show", standard_id=standard.code)


def _link_to_draft() -> DraftLink:
    # A new edition begins on the page of its standard.
    endpoint = "standards.index" if has_data(Extra.STANDARDS) else "standards.new"
    return DraftLink(_("Vote on a standard"), url_for(endpoint), "badge-check", Extra.STANDARDS)


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.add_template_global(find_edition_paper, "edition_paper")
    entry = NavEntry(
        lambda: _("Standards"),
        "badge-check",
        "standards.index",
        may_read_standards,
        "standards",
        count_key="standards",
        extra=Extra.STANDARDS,
        is_listed=lambda actor: may_manage_standards(actor) or has_data(Extra.STANDARDS),
    )
    nav_entries.fill(app, {"standards": entry})
    daily_jobs.fill(
        app, {"standards.follow_commitments": plan_reminders, "standards.assign_reviews": assign_due_reviews}
    )
    slow_jobs.fill(
        app,
        {
            "standards.remind_members": remind_members,
            "standards.announce": announce,
            "standards.recount": recount_outdated,
        },
    )
    jobs.fill(app, {"standards.tell_board": tell_board})
    standing_changed.connect(app, follow_agreements, store_gaps)
    roll_changed.connect(app, store_gaps, recount_soon)
    act_entered.connect(app, follow_register)
    review_changed.connect(app, follow_review)
    replacements.connect(app, list_replacements)
    told_in_force.connect(app, list_told_in_force)
    compared_paper.connect(app, is_replaced_by_vote)
    before_notice.connect(app, find_faults_of_motion)
    matter_kinds.fill(app, {"standard": STANDARD})
    draft_links.connect(app, _link_to_draft)
    notations.fill(app, {"standards": NOTATION})
    opening_parts.fill(app, {"standards": PagePart("standards/before_opening.html", describe_before_opening)})
    replaced_editions.fill(app, list_replaced)
    consequences.connect(app, say_in_force)
    holders.fill(app, {"evidence": PAPERS, LETTER_PLACE: SCANS, EDITION_PLACE: EDITION_FILES})
    source_links.fill(app, {CHANGED: lambda _key: url_for("standards.laws"), SOURCE: _link_to_standard})
    checks.connect(app, check_editions)
    extra_data.fill(app, {Extra.STANDARDS: exists(Standard.id)})
    searches.fill(app, {"clause": find_clauses})
    pending_items.connect(app, list_pending_items)
    rare_items.fill(app, {"gaps": GAPS})
    member_holdings.connect(app, list_holdings)
