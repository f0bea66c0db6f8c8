"""What this package adds to the application."""

from flask import Flask

from govern.pending import rare_items
from govern.services.jobs.signals import daily_jobs
from govern.services.notifications.actions.queue import empty_old_mails
from govern.services.notifications.handlers import write_html
from govern.services.notifications.pending import MAIL_TROUBLE
from govern.services.notifications.signals import html_writer


def register(app: Flask) -> None:
    html_writer.fill(app, write_html)
    daily_jobs.fill(app, {"mail.empty_old": empty_old_mails})
    rare_items.fill(app, MAIL_TROUBLE)
