"""What this package adds to the application."""

from flask import Flask

from govern.finance.banking.signals import needless_fees
from govern.finance.dues.signals import held_back, reminders_sent, vote_suspended
from govern.finance.dunning.actions.exclusions import propose_exclusions
from govern.finance.dunning.actions.sending import SEND_JOB, rewrite_reminder, send_in_worker, write_suspension_letter
from govern.finance.dunning.pending import LETTERS_TO_POST, list_pending_items
from govern.finance.dunning.queries import check_reminders, list_held_back, list_needless_fees, select_reminders_sent
from govern.finance.dunning.routes import bp
from govern.pending import pending_items, rare_items
from govern.services.audit.signals import checks
from govern.services.jobs.signals import daily_jobs, jobs
from govern.services.notifications.signals import rewriters


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    jobs.fill(app, {SEND_JOB: send_in_worker})
    daily_jobs.fill(app, {"dunning.propose_exclusions": propose_exclusions})
    rewriters.fill(app, {"dunning": rewrite_reminder})
    reminders_sent.fill(app, select_reminders_sent)
    vote_suspended.connect(app, write_suspension_letter)
    held_back.fill(app, list_held_back)
    needless_fees.connect(app, list_needless_fees)
    pending_items.connect(app, list_pending_items)
    rare_items.fill(app, {"reminder_letters": LETTERS_TO_POST})
    checks.connect(app, check_reminders)
