"""``govern serve`` for a real cluster, and ``govern demo``, which is one process with the worker in it."""

import errno
import socket
import sys
import threading
from contextlib import suppress

import click
from flask import Flask

from govern import config, database
from govern.cli.application import make_app
from govern.cli.http_server import HttpServer, serving_in_thread
from govern.cli.locks import running
from govern.cli.upgrading import upgrade_database
from govern.cli.web_server import listen, serve_until_stopped, workers_option
from govern.extensions import db
from govern.kernel import memory
from govern.services.cluster.queries import find_cluster, today_here


def serve_demo(app: Flask, port: int) -> None:
    """Seed when empty, print where to go and as whom, then serve on this machine only, the worker beside."""
    from govern.cli.work import start_worker_thread
    from govern.demo.seed import seed_demo

    check_port("127.0.0.1", port)
    with app.app_context():
        if find_cluster() is None:
            click.echo("Writing the story: a year of members, dues, votes and meetings.")
        seed_demo()
        people = _sign_ins()
    click.echo(f"Govern is at http://127.0.0.1:{port}")
    click.echo("Sign in there with one press as:")
    for name, role, label in people:
        click.echo(f"  {name:22} {role:14} {label}")
    click.echo("Stop with Ctrl+C.")
    worker = start_worker_thread(app)
    try:
        with running(app):
            _serve_in_this_process(app, port)
    finally:
        worker.stop()


def _sign_ins() -> list[tuple[str, str, str]]:
    from govern.people.accounts.queries.demo import list_demo_people

    database.set_mode(database.READ)
    people = list_demo_people(today_here())
    db.session.rollback()
    return [(person.name, person.role.value.replace("_", " "), person.label) for person in people]


def serve_production(app: Flask, host: str, port: int, workers: int | None = None) -> None:
    """Serve until stopped; SettingsError for an application with a demonstration's secrets and open doors.

    GovernError while the database is missing, has another version or knows other keys.
    """
    if (mode := app.config["GOVERN"].mode) != config.PRODUCTION:
        raise config.SettingsError(f"The mode is {mode}, and only production is served to others. Use: govern demo")
    with running(app):
        check_port(host, port)
        listener = listen(host, port)
        click.echo(f"Govern listens at http://{host}:{port}, for those who open {app.config['GOVERN'].origin}")
        serve_until_stopped(app, listener, workers)


def check_port(host: str, port: int) -> None:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((host, port))
        except OSError as error:
            reason = "another program uses it" if error.errno == errno.EADDRINUSE else error.strerror
            click.echo(f"Port {port} cannot be used: {reason}. Choose another with --port {port + 1}.", err=True)
            sys.exit(1)


def _serve_in_this_process(app: Flask, port: int) -> None:
    """Serve until Ctrl+C or SystemExit, and then give the requests under way some seconds to end."""
    memory.give_back()
    server = HttpServer(app, socket.create_server(("127.0.0.1", port)))
    with serving_in_thread(server), suppress(KeyboardInterrupt, SystemExit):
        threading.Event().wait()


@click.command()
@click.option("--port", default=8000, show_default=True, type=click.IntRange(1, 65535))
@click.option("--instance", default=None, help="Folder for the database and keys (default: ./instance).")
def demo(port: int, instance: str | None) -> None:
    """Seed the story of the Aurel Coast Health Cluster when empty, and serve it on this machine."""

    # Links in the demo's mails lead to where it is served.
    app = make_app(mode=config.DEMO, instance=instance, origin=f"http://127.0.0.1:{port}")
    click.echo(f"The demo keeps its files in {app.config['GOVERN'].instance}; the first start writes its story there.")
    click.echo("Preparing the database.")
    upgrade_database(app, copy_first=False)
    serve_demo(app, port)


@click.command()
@click.option("--host", default="127.0.0.1", show_default=True)
@click.option("--port", default=8000, show_default=True, type=click.IntRange(1, 65535))
@workers_option
def serve(host: str, port: int, workers: int | None) -> None:
    """Serve the cluster in production, behind a proxy that speaks HTTPS."""
    memory.one_arena()
    # Whatever GOVERN_MODE says: a demonstration is never served to others, and no key of one is made here.
    serve_production(make_app(mode=config.PRODUCTION), host, port, workers)
