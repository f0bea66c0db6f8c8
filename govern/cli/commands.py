"""The ``govern`` command and its subcommands, each imported when it is called: `govern count` needs no database."""

from importlib import import_module

import click

from govern import __version__
from govern.cli.refusing import refuse
from govern.kernel import memory
from govern.kernel.errors import GovernError, InputError

# Name of the command: its module, and its name there.
COMMANDS = {
    "backup": ("backup", "backup"),
    "bank": ("bank", "bank"),
    "check": ("checking", "check"),
    "compare": ("comparing", "compare"),
    "confirm-restore": ("confirming", "confirm_restore"),
    "count": ("recount", "count"),
    "demo": ("demo", "demo"),
    "department": ("founding", "department"),
    "doctor": ("doctor", "doctor"),
    "dues": ("dues", "dues_group"),
    "export": ("bundles", "export"),
    "import": ("importing", "import_group"),
    "init": ("founding", "init"),
    "move": ("moving", "move"),
    "replace-key": ("upgrading", "replace_key"),
    "restore": ("restore", "restore"),
    "run": ("run", "run"),
    "setup": ("installing", "setup"),
    "serve": ("serving", "serve"),
    "unlock": ("unlocking", "unlock"),
    "upgrade": ("upgrading", "upgrade"),
    "verify": ("bundles", "verify"),
    "work": ("work", "work"),
}


class Commands(click.Group):
    def list_commands(self, _ctx: click.Context) -> list[str]:
        return sorted(COMMANDS)

    def get_command(self, _ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in COMMANDS:
            return None
        module, name = COMMANDS[cmd_name]
        command: click.Command = getattr(import_module(f"govern.cli.{module}"), name)
        return command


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
        # Imported only now, because the settings bring in what `govern count` can do without.
        from govern.config import SettingsError

        if not isinstance(error, SettingsError):
            raise
        refuse(str(error))
