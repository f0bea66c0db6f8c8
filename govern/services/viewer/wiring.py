"""What this package adds to the application."""

from flask import Flask

from govern.services.audit.signals import checks
from govern.services.jobs.signals import slow_jobs
from govern.services.viewer.actions import DRAW_PAGES, draw_next_pages
from govern.services.viewer.queries import check_renderings


def register(app: Flask) -> None:
    checks.connect(app, check_renderings)
    slow_jobs.fill(app, {DRAW_PAGES: draw_next_pages})
