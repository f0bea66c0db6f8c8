"""What this package adds to the application."""

from flask import Flask

from govern.people.accounts.signals import waiting_ballots
from govern.voting.vote_reminders.actions import ballots_waiting


def register(app: Flask) -> None:
    waiting_ballots.fill(app, ballots_waiting)
