"""What this package adds to the application."""

from flask import Flask

from govern.services.audit.signals import checks
from govern.voting.room_votes.queries import ROLLS, check_present
from govern.voting.votes.signals import room_tally


def register(app: Flask) -> None:
    room_tally.fill(app, ROLLS)
    checks.connect(app, check_present)
