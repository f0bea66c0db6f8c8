"""The list of all commands, each imported when it is called: `govern count` needs neither Flask nor a database."""

from importlib import import_module
from typing import Any

import click

# Name of the command: the module it stands in, and its name there.
COMMANDS = {
    "backup": ("copies", "backup"),
    "bank": ("bank", "bank"),
    "check": ("checking", "check"),
    "compare": ("comparing", "compare"),
    "confirm-restore": ("copies", "confirm_restore"),
    "count": ("recount", "count"),
    "demo": ("running", "demo"),
    "department": ("founding", "department"),
    "doctor": ("checking", "doctor"),
    "dues": ("dues", "dues_group"),
    "export": ("bundles", "export"),
    "import": ("importing", "import_group"),
    "init": ("founding", "init"),
    "replace-key": ("upgrading", "replace_key"),
    "restore": ("copies", "restore"),
    "setup": ("installing", "setup"),
    "serve": ("running", "serve"),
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
        found: Any = getattr(import_module(f"govern.cli.{module}"), name)
        return found  # type: ignore[no-any-return]  # a command
