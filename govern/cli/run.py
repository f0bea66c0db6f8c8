"""``govern run``: the web server, the background service and the nightly backup, started and stopped together."""

import os
import signal
import sys
from contextlib import ExitStack, suppress
from pathlib import Path
from types import FrameType

import click

from govern import config
from govern.cli.application import describe_unused_database
from govern.cli.first_start.gate import Gate
from govern.cli.first_start.installation import Installation
from govern.cli.forking import prepare_to_fork
from govern.cli.locks import running
from govern.cli.nightly import NightlyBackup
from govern.cli.ports import check_port
from govern.cli.services import KEEP, PORT, make_backup_folder
from govern.cli.web_server import listen, serving_beside, workers_option
from govern.cli.work import lock_as_only_worker, start_worker_thread
from govern.kernel import memory
from govern.kernel.errors import GovernError, RuleBrokenError

STOP_SIGNALS = (signal.SIGTERM, signal.SIGINT)
LOOK_SECONDS = 0.2


@click.command()
@click.option("--host", default="127.0.0.1", show_default=True)
@click.option("--port", default=PORT, show_default=True, type=click.IntRange(1, 65535))
@click.option("--keep", default=KEEP, show_default=True, type=click.IntRange(1), help="Number of backups to keep.")
@workers_option
def run(host: str, port: int, keep: int, workers: int | None) -> None:
    """Run the pages, the background service and a nightly backup. Data of an older version is upgraded first.

    With no cluster yet, it prints a link to the page that sets one up or restores a backup.
    """
    memory.one_arena()
    if warning := describe_unused_database():
        click.echo(warning, err=True)
    for number in STOP_SIGNALS:
        signal.signal(number, _stop)
    check_port(host, port)

    with ExitStack() as on_stop:
        installation = Installation(port, lambda app: on_stop.enter_context(running(app)))
        backups = _prepare_backups(installation.settings.instance)
        installation.start_if_founded()
        click.echo(f"Govern keeps its data in {installation.settings.instance} and its backups in {backups}")
        gate = Gate(installation)
        prepare_to_fork(installation.app)

        with suppress(SystemExit), serving_beside(gate, listen(host, port), workers) as server:
            click.echo(f"It listens at http://{host}:{port}, for those who open {installation.settings.origin}")
            gate.show_link()
            # One of the server's processes founds the cluster.
            while installation.app is None and server.is_alive():
                server.join(LOOK_SECONDS)
                installation.catch_up()
            if app := installation.app:
                on_stop.enter_context(lock_as_only_worker(app))
                on_stop.callback(start_worker_thread(app).stop)
                on_stop.enter_context(NightlyBackup(app, backups, keep))
            server.join()
            if server.exitcode:
                raise GovernError("The web server has failed, so Govern stops. Start it again.")
    click.echo("Stopped.")


def _stop(_number: int, _frame: FrameType | None) -> None:
    """Stop waiting for the server, or roll an upgrade back. A second signal does not cut the stopping short."""
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    sys.exit(0)


def _prepare_backups(instance: Path) -> Path:
    """Return the folder of the backups. A disk that is away does not stop a vote: the backup raises its own alarm."""
    folder = config.backup_folder(instance)
    # For backups made on request too: a restored copy may carry the services of another machine, with their folder.
    os.environ["GOVERN_BACKUPS"] = str(folder)
    try:
        make_backup_folder(folder)
    except (RuleBrokenError, OSError) as error:
        click.echo(f"No backup can be made. {error}", err=True)
    return folder
