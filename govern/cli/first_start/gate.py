"""Which of the two applications answers: that of the first start, or Govern itself."""

from collections.abc import Iterable
from wsgiref.types import StartResponse, WSGIEnvironment

import click

from govern.cli.first_start.installation import Installation
from govern.cli.first_start.pages import FirstStart, create_first_start_app
from govern.cli.first_start.uploads import LARGEST_BACKUP
from govern.cli.http_server import LARGEST_BODY, MEGABYTE


class Gate:
    """A WSGI application, so that one server goes on from the first start to the cluster without losing a request."""

    def __init__(self, installation: Installation) -> None:
        self.installation = installation
        self.first_start = FirstStart(installation)
        self.first_start_app = create_first_start_app(self.first_start)

    def show_link(self) -> None:
        if not self.installation.awaits_administrator():
            return
        if self.installation.app is None:
            click.echo("There is no cluster yet. To set one up or restore a backup, open this link. It works once:")
        else:
            click.echo("This is a restored copy. To sign in and confirm it, open this link. It works once:")
        click.echo(f"  {self.installation.settings.origin}{self.first_start.path}")

    def largest_body(self, path: str) -> int:
        """Tell the server how much to take in: a whole backup only from the holder of the link."""
        if self.first_start.owns(path):
            return LARGEST_BACKUP + MEGABYTE
        return LARGEST_BODY

    def __call__(self, environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        self.installation.catch_up()
        app = self.installation.app
        if app is None or self.first_start.owns(environ.get("PATH_INFO", "")):
            app = self.first_start_app
        return app(environ, start_response)
