"""The ``govern`` command. One file per group; heavy imports happen inside the commands: ``govern count`` starts fast.

Exit status: 0 done or it holds, 1 refused or it fails (one message per fault on standard error), 2 wrong usage.
"""

import sys
from typing import NoReturn

import click

from govern import __version__
from govern.cli.commands import Commands
from govern.kernel import memory
from govern.kernel.errors import GovernError, InputError


@click.group(cls=Commands, context_settings={"help_option_names": ["-h", "--help"]})
@click.version_option(__version__, message="Govern %(version)s")
def govern() -> None:
    """Govern: dues, votes, minutes, tasks and reviews of a cluster as one record."""


def main() -> None:
    """Run the command line; expected failures become one sentence each, never a traceback."""
    memory.collect_rarely()
    try:
        govern(standalone_mode=True)
    except InputError as error:
        refuse(*error.faults)
    except GovernError as error:
        refuse(str(error) or type(error).__name__)
    except OSError as error:
        if error.filename is None:
            raise
        refuse(f"{error.filename}: {error.strerror}")  # a folder or file that this account cannot use
    except Exception as error:
        from govern.config import SettingsError

        if not isinstance(error, SettingsError):
            raise
        refuse(str(error))


def refuse(*messages: str) -> NoReturn:
    """Print each message on standard error and end with status 1."""
    for message in messages:
        click.echo(message, err=True)
    sys.exit(1)
