"""The ``govern`` command and its subcommands, each imported when it is called: `govern count` needs no database."""

from importlib import import_module
from typing import NamedTuple

import click

from govern import __version__
from govern.cli.refusing import refuse
from govern.kernel import memory
from govern.kernel.errors import GovernError, InputError
lazy from govern.config import SettingsError


class Subcommand(NamedTuple):
    """Where a command is defined, and its line in ``govern --help``."""

    module: str
    attribute: str
    summary: str


COMMANDS = {
    "backup": Subcommand("backup", "backup", "Back up the database, keys and files."),
    "bank": Subcommand("bank", "bank", "Show what a bank statement contains."),
    "check": Subcommand("checking", "check", "Check the accounts, the votes and the audit log."),
    "compare": Subcommand("comparing", "compare", "Show how two texts differ."),
    "confirm-restore": Subcommand("confirming", "confirm_restore", "Let a restored copy replace the original."),
    "count": Subcommand("recount", "count", "Recount a vote from its file."),
    "demo": Subcommand("demo", "demo", "Serve the demo."),
    "department": Subcommand("founding", "department", "Add a government department that reviews decisions."),
    "doctor": Subcommand("doctor", "doctor", "Check the installation for problems."),
    "dues": Subcommand("dues", "dues_group", "Try a fee scale on a list of members."),
    "export": Subcommand("bundles", "export", "Export a decision, or the whole record."),
    "import": Subcommand("importing", "import_group", "Import members, payments or a standard."),
    "init": Subcommand("founding", "init", "Create a cluster, using your own settings."),
    "move": Subcommand("moving", "move", "Move from SQLite to PostgreSQL."),
    "replace-key": Subcommand("upgrading", "replace_key", "Replace a key that is lost for good."),
    "restore": Subcommand("restore", "restore", "Restore a backup."),
    "run": Subcommand("run", "run", "Run the pages, the background service and the nightly backup."),
    "setup": Subcommand("installing", "setup", "Set up a cluster, with its settings and services."),
    "serve": Subcommand("serving", "serve", "Serve the pages, without the background service."),
    "unlock": Subcommand("unlocking", "unlock", "Remove a person's two-step verification."),
    "upgrade": Subcommand("upgrading", "upgrade", "Upgrade the database to this version."),
    "verify": Subcommand("bundles", "verify", "Verify a bundle or an extract of minutes."),
    "work": Subcommand("work", "work", "Run the background service, which sends emails and runs jobs."),
}


class Commands(click.Group):
    def list_commands(self, _ctx: click.Context) -> list[str]:
        return sorted(COMMANDS)

    def get_command(self, _ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in COMMANDS:
            return None
        subcommand = COMMANDS[cmd_name]
        module = import_module(f"govern.cli.{subcommand.module}")
        command: click.Command = getattr(module, subcommand.attribute)
        return command

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List the commands from the table. Click would import each, and with them the whole application."""
        rows = [(name, COMMANDS[name].summary) for name in self.list_commands(ctx)]
        with formatter.section("Commands"):
            formatter.write_dl(rows)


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
        # As a clause of its own it would load the settings at every exit, which `govern count` does without.
        if not isinstance(error, SettingsError):
            raise
        refuse(str(error))
