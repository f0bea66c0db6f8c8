"""HTTP for one process: waitress, which receives a request whole and buffers its answer.

So no thread ever waits for a slow line, and half a form never reaches the application. Production, the demo, the
browser tests and the bench all use this class. It adds the bounds on buffering that waitress does not have.
"""

import logging
import resource
import socket
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from wsgiref.types import WSGIApplication

from waitress import create_server, wasyncore

from govern.cli.http_connection import Connection
from govern.config import THREADS

MEGABYTE = 1024 * 1024
LARGEST_BODY = 52 * MEGABYTE
LARGEST_HEAD = 32 * 1024
LARGEST_IN_MEMORY = MEGABYTE
"""A larger body or answer waits in a temporary file. A ballot is far smaller, so it never touches the disk."""
ROUND_SECONDS = 0.2
STOP_SECONDS = 4
FILES_OF_A_CONNECTION = 3
"""Its socket, a body and an answer."""
OTHER_FILES = 100

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class Limits:
    """What the connections of one process may take together."""

    connections: int = 2000
    memory: int = 100 * MEGABYTE
    disk: int = 1100 * MEGABYTE
    """Enough for the largest backup that a browser may send."""
    idle_seconds: float = 130
    """Longer than Caddy's two minutes, so that it never sends a ballot down a connection that we are closing."""


USUAL_LIMITS = Limits()


class HttpServer:
    """Serve ``app`` on a listening socket. An application that takes larger bodies has ``largest_body(path)``."""

    def __init__(self, app: WSGIApplication, listener: socket.socket, limits: Limits = USUAL_LIMITS) -> None:
        logging.getLogger("waitress.queue").setLevel(logging.ERROR)  # it warns of each request that waits for a thread
        self.limits = limits
        self.most_connections = _allow_connections(limits.connections)
        self.sockets: dict[int, wasyncore.dispatcher] = {}
        self.waitress = create_server(
            app,
            map=self.sockets,
            sockets=[listener],
            backlog=socket.SOMAXCONN,
            threads=THREADS,
            ident="govern",
            connection_limit=self.most_connections,
            # Our loop polls. Unless it is told so, waitress drops every connection beyond about a thousand.
            asyncore_use_poll=True,
            channel_timeout=limits.idle_seconds,
            max_request_header_size=LARGEST_HEAD,
            recv_bytes=64 * 1024,
            inbuf_overflow=LARGEST_IN_MEMORY,
            outbuf_overflow=LARGEST_IN_MEMORY,
            # Beyond this a thread waits for its reader, with two buffers of this size at most.
            outbuf_high_watermark=limits.disk // 3,
            # The application itself reads as many headers of proxies as its settings say that there are proxies.
            clear_untrusted_proxy_headers=False,
            log_socket_errors=False,
        )
        largest_body = getattr(app, "largest_body", lambda _path: LARGEST_BODY)
        self.waitress.channel_class = partial(Connection, largest_body)

    @property
    def connections(self) -> list[Connection]:
        return list(self.waitress.active_channels.values())

    def serve_a_moment(self) -> None:
        """Call this again and again, from one thread."""
        until = time.monotonic() + ROUND_SECONDS
        while time.monotonic() < until:
            wasyncore.loop(ROUND_SECONDS, use_poll=True, map=self.sockets, count=1)
        self._keep_limits()

    def stop(self, seconds: float = STOP_SECONDS) -> None:
        """Accept nobody else, give the requests under way some seconds to end, and close everything."""
        until = time.monotonic() + seconds
        self.waitress.del_channel()
        self.serve_a_moment()  # a request may have arrived and not be read yet
        while time.monotonic() < until and any(connection.is_under_way for connection in self.connections):
            self.serve_a_moment()
        self.waitress.task_dispatcher.shutdown(timeout=ROUND_SECONDS)
        for connection in self.connections:
            connection.handle_close()
        self.waitress.close()

    def _keep_limits(self) -> None:
        # Waitress alone leaves a silent connection open while a thread waits for its reader.
        cutoff = time.time() - self.limits.idle_seconds
        for connection in self.connections:
            if connection.awaits_client and connection.last_activity < cutoff:
                connection.handle_close()

        # At its limit waitress accepts nobody, so those who wait for their clients must leave some room.
        self._close_quietest("connections", lambda connection: connection.awaits_client, self.most_connections * 3 // 4)
        self._close_quietest("memory", lambda connection: connection.buffered(on_disk=False), self.limits.memory)
        self._close_quietest("temporary disk", lambda connection: connection.buffered(on_disk=True), self.limits.disk)

    def _close_quietest(self, name: str, share_of: Callable[[Connection], int], limit: int) -> None:
        """Close those that have been silent for longest, until the shares of the others fit the limit."""
        shares = {connection: share_of(connection) for connection in self.connections}
        excess = sum(shares.values()) - limit
        if excess <= 0:
            return
        log.warning("The web server is at its limit of %s, and closes the slowest connections.", name)
        for connection in sorted(shares, key=lambda connection: connection.last_activity):
            if excess > 0 and shares[connection]:
                connection.handle_close()
                excess -= shares[connection]


def _allow_connections(wanted: int) -> int:
    """Raise this process's limit of open files, often 1,024, and return how many connections it then allows."""
    needed = wanted * FILES_OF_A_CONNECTION + OTHER_FILES
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if soft == resource.RLIM_INFINITY or soft >= needed:
        return wanted
    allowed = needed if hard == resource.RLIM_INFINITY else min(needed, hard)
    resource.setrlimit(resource.RLIMIT_NOFILE, (allowed, hard))
    return (allowed - OTHER_FILES) // FILES_OF_A_CONNECTION


@contextmanager
def serving_in_thread(server: HttpServer, stop_seconds: float = STOP_SECONDS) -> Iterator[None]:
    """Serve until the block ends."""
    stopping = threading.Event()

    def serve() -> None:
        while not stopping.is_set():
            server.serve_a_moment()
        server.stop(stop_seconds)

    thread = threading.Thread(target=serve, name="govern-http", daemon=True)
    thread.start()
    try:
        yield
    finally:
        stopping.set()
        thread.join()
