"""Entry point for a WSGI server; refuses a demo's secrets, a database that is missing or old, and other keys."""

from govern import config
from govern.app import create_app
from govern.cli.locks import mark_running
from govern.kernel import memory

memory.one_arena()
memory.collect_rarely()
app = create_app(config.load_production())
lock = mark_running(app)
memory.give_back()
