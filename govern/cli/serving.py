"""``govern serve`` for a real cluster."""

import click
from flask import Flask

from govern import config
from govern.cli.application import describe_unused_database, make_app
from govern.cli.forking import prepare_to_fork
from govern.cli.locks import running
from govern.cli.ports import check_port
from govern.cli.web_server import listen, serve_until_stopped, workers_option
from govern.kernel import memory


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
        prepare_to_fork(app)
        serve_until_stopped(app, listener, workers)


@click.command()
@click.option("--host", default="127.0.0.1", show_default=True)
@click.option("--port", default=8000, show_default=True, type=click.IntRange(1, 65535))
@workers_option
def serve(host: str, port: int, workers: int | None) -> None:
    """Serve the cluster in production, behind a proxy that speaks HTTPS."""
    memory.one_arena()
    if warning := describe_unused_database():
        click.echo(warning, err=True)
    # Whatever GOVERN_MODE says: a demonstration is never served to others, and no key of one is made here.
    serve_production(make_app(mode=config.PRODUCTION), host, port, workers)
