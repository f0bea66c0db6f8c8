"""What this package adds to the application."""

from flask import Flask, url_for
from flask_babel import gettext as _
from sqlalchemy import exists

from govern.overview.signals import consequences, member_leaving, pending, searches
from govern.people.members.signals import standing_changed
from govern.reviews.signals import ended
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.services.cluster.rules import Extra
from govern.services.cluster.signals import extra_data
from govern.services.jobs.signals import daily_jobs, jobs, slow_jobs
from govern.standards.actions.editions import enter_adopted
from govern.standards.actions.evidence import follow_agreements
from govern.standards.actions.reminders import follow_review, plan_reminders, remind_members, tell_board
from govern.standards.mails import say_in_force
from govern.standards.models import Standard
from govern.standards.queries.editions import CHANGED, check_editions, inspect
from govern.standards.queries.pending import held_by, pending_items
from govern.standards.routes import bp
from govern.standards.routes.evidence import PAPERS
from govern.standards.routes.notation import NOTATION
from govern.standards.routes.register import find_clauses
from govern.standards.rules.clauses import may_read
from govern.tasks.signals import source_links
from govern.voting.votes.signals import before_notice, declared, notations
from govern.web.shell import NavEntry
from govern.web.signals import nav_entries


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    entry = NavEntry(
        lambda: _("Standards"),
        "badge-check",
        "standards.index",
        may_read,
        "standards",
        count_key="standards",
        extra=Extra.STANDARDS,
    )
    nav_entries.fill(app, {"standards": entry})
    daily_jobs.fill(app, {"standards.follow_commitments": plan_reminders})
    slow_jobs.fill(app, {"standards.remind_members": remind_members})
    jobs.fill(app, {"standards.tell_board": tell_board})
    standing_changed.connect(app, follow_agreements)
    ended.connect(app, follow_review)
    member_leaving.connect(app, held_by)
    before_notice.connect(app, inspect)
    notations.fill(app, {"standards": NOTATION})
    declared.connect(app, enter_adopted)
    consequences.connect(app, say_in_force)
    holders.fill(app, {"evidence": PAPERS})
    source_links.fill(app, {CHANGED: lambda _key: url_for("standards.laws")})
    pending.connect(app, pending_items)
    checks.connect(app, check_editions)
    extra_data.fill(app, {Extra.STANDARDS: exists(Standard.id)})
    searches.fill(app, {"clause": find_clauses})
