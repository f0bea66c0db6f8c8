"""Entry point for a WSGI server; refuses a demo's secrets, a database that is missing or old, and other keys."""

from govern import config
from govern.kernel import memory

memory.one_arena()
memory.collect_rarely()
settings = config.load_production()

# Loading takes seconds: wrong settings are told before it, and it goes quicker with rare collections.
from govern.app import create_app  # noqa: E402
from govern.cli.locks import mark_running  # noqa: E402

app = create_app(settings)
lock = mark_running(app)
memory.give_back()
