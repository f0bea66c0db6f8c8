"""The web server of ``govern serve`` and ``govern run``: gunicorn keeps an ``HttpServer`` running on each core.

The application is loaded once and then forked, so the processes share its memory. Start the server before any thread,
and with no connection to SQLite open: neither survives a fork. Call ``prepare_to_fork`` first.
"""

import multiprocessing
import os
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from multiprocessing.process import BaseProcess
from pathlib import Path
from wsgiref.types import WSGIApplication

import click
from gunicorn.app.base import BaseApplication
from gunicorn.workers.base import Worker

from govern.cli.http_server import STOP_SECONDS, HttpServer
from govern.kernel.writing import MEGABYTE

MOST_WORKERS = 8
"""With their threads, more would use up the 100 connections that PostgreSQL allows by default."""
MEMORY_OF_A_WORKER = 300 * MEGABYTE
"""Once it has shown every page."""
MEMORY_OF_THE_REST = 600 * MEGABYTE
"""For the system, the background work and a backup."""
CONTAINER_MEMORY = Path("/sys/fs/cgroup/memory.max")
FOLDER_IN_MEMORY = "/dev/shm"  # noqa: S108 - gunicorn makes nameless files there

workers_option = click.option(
    "--workers",
    type=click.IntRange(1, 64),
    help="How many processes serve pages (default: one for each core, as far as the memory allows).",
)


def count_workers(cores: int, memory_bytes: int) -> int:
    """Return how many processes should serve pages on a machine of this size."""
    fitting = (memory_bytes - MEMORY_OF_THE_REST) // MEMORY_OF_A_WORKER
    return max(1, min(cores, fitting, MOST_WORKERS))


def _usable_memory() -> int:
    installed = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    with suppress(OSError, ValueError):  # outside a container, or the file says "max"
        return min(installed, int(CONTAINER_MEMORY.read_text()))
    return installed


class Lifeline:
    """End forked processes when their parent is killed. Left behind, they would keep the port and the locks."""

    def __init__(self) -> None:
        self.reading_end, self.writing_end = os.pipe()

    def hold(self) -> None:
        """Call this in the child. Nobody writes to the pipe, so reading ends only when the parent is gone."""
        os.close(self.writing_end)
        threading.Thread(target=self._end_with_parent, name="govern-lifeline", daemon=True).start()

    def _end_with_parent(self) -> None:
        os.read(self.reading_end, 1)
        os._exit(1)


class HttpWorker(Worker):  # type: ignore[misc]  # gunicorn has no type annotations
    """Gunicorn's own workers read and write a socket in the application's thread, so a slow phone would keep it."""

    def run(self) -> None:
        [listener] = self.sockets
        server = HttpServer(self.wsgi, listener.sock)
        while self.alive:
            self.notify()
            server.serve_a_moment()
        server.stop()


class Gunicorn(BaseApplication):  # type: ignore[misc]
    """Gunicorn with our options alone: it reads no file of settings and no command line."""

    def __init__(self, app: WSGIApplication, options: dict[str, object]) -> None:
        self.app = app
        self.options = options
        super().__init__()

    def load_config(self) -> None:
        for name, value in self.options.items():
            self.cfg.set(name, value)

    def load(self) -> WSGIApplication:
        return self.app


def listen(host: str, port: int) -> int:
    """Open the port and return its descriptor. From now on a visitor waits for the server, instead of being refused."""
    return socket.create_server((host, port), backlog=socket.SOMAXCONN).detach()


def serve_until_stopped(app: WSGIApplication, listener: int, workers: int | None = None) -> None:
    """Serve until SIGTERM or Ctrl+C, and then end this process. A worker that dies is replaced."""
    lifeline = Lifeline()
    options: dict[str, object] = {
        "bind": f"fd://{listener}",
        "workers": workers or count_workers(os.process_cpu_count() or 1, _usable_memory()),
        "worker_class": HttpWorker,
        "graceful_timeout": STOP_SECONDS + 1,
        "timeout": 300,  # decrypting a large backup keeps a worker from giving signs of life
        "loglevel": "warning",
        "control_socket_disable": True,
        "post_fork": lambda _server, _worker: lifeline.hold(),
    }
    if os.access(FOLDER_IN_MEMORY, os.W_OK):
        options["worker_tmp_dir"] = FOLDER_IN_MEMORY  # so that a worker can start on a full disk
    Gunicorn(app, options).run()


@contextmanager
def serving_beside(app: WSGIApplication, listener: int, workers: int | None) -> Iterator[BaseProcess]:
    """Serve in a forked process until the block ends, so that this one is free to start threads."""
    lifeline = Lifeline()

    def serve() -> None:
        lifeline.hold()
        serve_until_stopped(app, listener, workers)

    server = multiprocessing.get_context("fork").Process(target=serve, name="govern-web")
    server.start()
    os.close(listener)
    try:
        yield server
    finally:
        server.terminate()
        server.join()
