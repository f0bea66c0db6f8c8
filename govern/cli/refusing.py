"""How a command ends when it refuses or fails."""

import sys
from typing import NoReturn

import click


def refuse(*messages: str) -> NoReturn:
    """Print each message on standard error and end with status 1."""
    for message in messages:
        click.echo(str(message), err=True)
    sys.exit(1)
