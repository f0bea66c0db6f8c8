"""``govern demo``: one process with the worker in it.

Its address answers before Govern is loaded, which takes seconds. So whatever loads it is imported lazily.
"""

import socket
import threading
from contextlib import ExitStack, suppress

import click
from flask import Flask

from govern import config
from govern.cli.demo_start import DemoStart, Step
from govern.cli.http_server import HttpServer, serving_in_thread
from govern.cli.ports import check_port
from govern.kernel import memory
lazy from govern import database
lazy from govern.cli.application import make_app
lazy from govern.cli.locks import running
lazy from govern.cli.upgrading import upgrade_database
lazy from govern.cli.work import start_worker_thread
lazy from govern.demo.seed import seed_demo
lazy from govern.people.accounts.actions.mails import ROLE_NAMES
lazy from govern.people.accounts.queries.demo import list_demo_people
lazy from govern.services.cluster.queries import find_cluster, today_here

HOST = "127.0.0.1"


@click.command()
@click.option("--port", default=8000, show_default=True, type=click.IntRange(1, 65535))
@click.option("--instance", default=None, help="Folder for the database and keys (default: ./instance).")
def demo(port: int, instance: str | None) -> None:
    """Run the demo, the Aurel Coast Health Cluster, on this machine. The first start creates its data."""
    check_port(HOST, port)
    origin = f"http://{HOST}:{port}"
    start = DemoStart()
    server = HttpServer(start, socket.create_server((HOST, port)))
    # The server stops first, so that requests under way still have their database.
    with ExitStack() as after_server, serving_in_thread(server):
        click.echo(f"Govern is starting. Open {origin}")
        with memory.without_collecting():
            app = _prepare(start, instance, origin)
        people = _describe_people(app)
        _start_working(app, after_server)
        memory.give_back()
        start.app = app
        with suppress(KeyboardInterrupt, SystemExit):
            # Scripts wait for this line, so it comes only when the demo answers.
            click.echo(f"Govern is at {origin}")
            click.echo("You can sign in without a password as:")
            for person in people:
                click.echo(f"  {person}")
            click.echo("Stop with Ctrl+C.")
            threading.Event().wait()


def _prepare(start: DemoStart, instance: str | None, origin: str) -> Flask:
    """Load Govern, bring its database up to date, and write the story if there is none."""
    # Links in the demo's mails lead to where it is served.
    app = make_app(mode=config.DEMO, instance=instance, origin=origin)
    click.echo(f"The demo keeps its files in {app.config['GOVERN'].instance}; the first start creates its data there.")
    click.echo("Preparing the database.")
    start.step = Step.DATABASE
    upgrade_database(app, copy_first=False)
    with app.app_context():
        if find_cluster() is None:
            click.echo("Creating the demo: a year of members, dues, votes and meetings.")
            start.step = Step.STORY
            seed_demo(start.note_story)
    return app


def _describe_people(app: Flask) -> list[str]:
    lines = []
    with app.app_context():
        database.set_mode(database.READ)
        for person in list_demo_people(today_here()):
            role = str(ROLE_NAMES[person.role])
            lines.append(f"{person.name:22} {role:22} {person.label}")
    return lines


def _start_working(app: Flask, until: ExitStack) -> None:
    until.enter_context(running(app))
    worker = start_worker_thread(app)
    until.callback(worker.stop)
