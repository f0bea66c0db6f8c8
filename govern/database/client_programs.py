"""PostgreSQL's client programs, which make and restore backups: where they are, and whether they fit the server."""

import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from sqlalchemy import text

from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

SERVER_VERSION = "SELECT current_setting('server_version_num')::integer / 10000"
SETS_TRANSACTION_TIMEOUT = 17
"""From this version on, a restore begins with a setting that older servers refuse."""
PATIENCE_SECONDS = 10


@dataclass(frozen=True, slots=True)
class Misfit:
    """What is wrong with the client programs, and what to do. Unless it ``is_certain``, backups may well work."""

    text: str
    is_certain: bool = True


def find_tool(tool: str) -> Path:
    """Where a PostgreSQL program is: on the path, or the newest that Debian installs; RuleBrokenError when nowhere."""
    if found := shutil.which(tool):
        return Path(found)
    places = sorted(Path("/usr/lib/postgresql").glob(f"*/bin/{tool}"), key=lambda path: int(path.parts[-3]))
    if not places:
        raise RuleBrokenError(
            f"{tool} is not installed here. Install PostgreSQL's client programs (Debian: apt-get install "
            "postgresql-client), in the version of your server."
        )
    return places[-1]


def find_client_version(tool: str) -> int | None:
    """Return the major version of a client program; None if it is missing or does not run."""
    try:
        command = [str(find_tool(tool)), "--version"]
        answer = subprocess.check_output(command, text=True, timeout=PATIENCE_SECONDS)  # noqa: S603 - our own words
    except RuleBrokenError, OSError, subprocess.SubprocessError:
        return None
    number = re.search(r"\d+", answer)
    return int(number[0]) if number else None


def find_misfit(server: int, tool: str = "pg_dump") -> Misfit | None:
    """Say why a server of this major version might not get its backups back; None if the client fits it."""
    client = find_client_version(tool)
    if client == server:
        return None

    is_certain = True
    if client is None:
        found = _("PostgreSQL's client programs are missing or will not start, so backups cannot be made.")
    elif client < server:
        found = _(
            "PostgreSQL's client programs (version %(client)s) are too old to back up this server.", client=client
        )
    elif server < SETS_TRANSACTION_TIMEOUT <= client:
        found = _(
            "PostgreSQL's client programs (version %(client)s) make backups that this server cannot restore.",
            client=client,
        )
    else:
        # PostgreSQL promises nothing for an older server, even the one that the backup came from.
        is_certain = False
        found = _(
            "PostgreSQL's client programs (version %(client)s) make backups that this server might not be able to "
            "restore.",
            client=client,
        )
    advice = _(
        "%(found)s The server is running version %(server)s. Use the same version for the client programs and the "
        "server.",
        found=found,
        server=server,
    )
    return Misfit(advice, is_certain)


def find_own_misfit() -> Misfit | None:
    """Like ``find_misfit``, for the application's database."""
    if db.engine.dialect.name != "postgresql":
        return None
    return find_misfit(db.session.execute(text(SERVER_VERSION)).scalar_one())
