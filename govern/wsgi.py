"""Entry point for a WSGI server; refuses a demo's secrets, a database that is missing or old, and other keys."""

from collections.abc import Iterator
from contextlib import contextmanager

import click

from govern import config
from govern.kernel import memory
from govern.kernel.errors import GovernError

OWN_COMMANDS = "Instead of `flask db upgrade`, use `govern upgrade`. To try Govern or work on it, use `govern demo`."


@contextmanager
def _refusing_plainly() -> Iterator[None]:
    """Let the ``flask`` command print a refusal without a traceback. A server needs the error itself, to stop."""
    try:
        yield
    except (GovernError, config.SettingsError) as error:
        if click.get_current_context(silent=True) is None:
            raise
        raise click.ClickException(f"{error}\n{OWN_COMMANDS}") from None


memory.one_arena()
memory.collect_rarely()
with _refusing_plainly():
    settings = config.load_production()

# Loading takes seconds: wrong settings are told before it, and it goes quicker with rare collections.
from govern.app import create_app  # noqa: E402
from govern.cli.forking import prepare_to_fork  # noqa: E402
from govern.cli.locks import mark_running  # noqa: E402

with _refusing_plainly():
    app = create_app(settings)
    lock = mark_running(app)
prepare_to_fork(app)
