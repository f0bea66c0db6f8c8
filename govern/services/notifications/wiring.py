"""What this package adds to the application."""

from flask import Flask

from govern.services.notifications.handlers import write_html
from govern.services.notifications.signals import html_writer


def register(app: Flask) -> None:
    html_writer.fill(app, write_html)
