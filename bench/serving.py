"""A server of its own, watched through /proc: ``govern serve`` with two workers, with or without the floor."""

import os
import socket
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from pathlib import Path

from bench import load
from bench.processes import children_of, running

HERE = Path(__file__).parent.parent
WORKERS = 2
CLIENTS = 16
START_SECONDS = 30
TICKS = os.sysconf("SC_CLK_TCK")
MOST_TRIES = 400
SERVE_LOG = "serve.log"


@dataclass(frozen=True)
class Server:
    """A running server."""

    address: load.Address
    workers: tuple[int, ...]

    @property
    def host(self) -> str:
        """What stands in the Host header."""
        return f"{self.address[0]}:{self.address[1]}"

    def cpu(self) -> float:
        """Processor seconds the workers have used so far."""
        return sum(cpu_of(pid) for pid in self.workers)

    def resident(self) -> list[float]:
        """Resident megabytes of each worker."""
        return [resident_of(pid) for pid in self.workers]

    def connect(self, clients: int = CLIENTS) -> list[load.Connection]:
        """Kept-alive connections, the same number to each worker: whoever accepts is left to chance otherwise."""
        wanted = dict.fromkeys(self.workers, clients // len(self.workers))
        taken: list[load.Connection] = []
        spare: list[load.Connection] = []
        asking = load.get("/floor/worker", self.host)
        for _ in range(MOST_TRIES):
            connection = load.Connection(self.address)
            pid = worker_behind(connection, asking)
            if wanted[pid]:
                wanted[pid] -= 1
                taken.append(connection)
            else:
                spare.append(connection)  # kept open, so that its worker is not the idle one that accepts next
            if len(taken) == clients:
                break
        for connection in spare:
            connection.socket.close()
        # Neighbours in the list belong to different workers.
        return taken


@contextmanager
def serving(environment: Mapping[str, str], folder: Path) -> Iterator[Server]:
    """Start the server with these settings, yield it when it answers, stop it afterwards; RuntimeError with its log."""
    address = ("127.0.0.1", free_port())
    log = folder / "server.log"
    with _running(["bench.server", str(address[1])], environment, log) as process:
        yield Server(address, wait_for_workers(process, address, log))


@contextmanager
def serving_by_gthread(environment: Mapping[str, str], folder: Path) -> Iterator[Server]:
    """The same through gunicorn's own threads, by which the unit and the targets in units are defined."""
    port = free_port()
    address = ("127.0.0.1", port)
    log = folder / "gthread.log"
    options = f"--preload --no-control-socket --workers {WORKERS} --threads 8 --bind 127.0.0.1:{port}"
    with _running(["gunicorn", *options.split(), "bench.server:make_app()"], environment, log) as process:
        yield Server(address, wait_for_workers(process, address, log))


@contextmanager
def serving_alone(environment: Mapping[str, str], folder: Path) -> Iterator[Server]:
    """The same for ``govern serve`` itself, which has no floor."""
    address, log = ("127.0.0.1", free_port()), folder / SERVE_LOG
    with _running(
        ["govern", "serve", "--port", str(address[1]), "--workers", str(WORKERS)], environment, log
    ) as process:
        until = time.monotonic() + START_SECONDS
        while process.poll() is None and time.monotonic() < until:
            workers = children_of(process.pid)
            if len(workers) == WORKERS:
                break
            time.sleep(0.05)
        else:
            raise RuntimeError(f"the server did not start: {log.read_text(errors='replace')[-2000:]}")
        yield Server(address, workers)


def _running(
    module: Sequence[str], environment: Mapping[str, str], log: Path
) -> AbstractContextManager[subprocess.Popen[bytes]]:
    return running([sys.executable, "-m", *module], HERE, {**os.environ, **environment}, log)


def free_port() -> int:
    """A port nobody listens on now."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port: int = probe.getsockname()[1]
        return port


def wait_for_workers(process: subprocess.Popen[bytes], address: load.Address, log: Path) -> tuple[int, ...]:
    """The process ids of the workers once every one of them has answered."""
    until = time.monotonic() + START_SECONDS
    asking = load.get("/floor/worker", f"{address[0]}:{address[1]}")
    seen: set[int] = set()
    open_ones = []
    while process.poll() is None and time.monotonic() < until and len(seen) < WORKERS:
        try:
            connection = load.Connection(address)
            open_ones.append(connection)
            seen.add(worker_behind(connection, asking))
        except ConnectionError:
            time.sleep(0.05)
    for connection in open_ones:
        connection.socket.close()
    if len(seen) < WORKERS:
        raise RuntimeError(f"the server did not start: {log.read_text(errors='replace')[-2000:]}")
    return tuple(sorted(seen))


def worker_behind(connection: load.Connection, asking: bytes) -> int:
    """The process that serves this connection."""
    return int(connection.ask(asking)[1].rpartition(b"\r\n")[2])


def cpu_of(pid: int) -> float:
    """Processor seconds, user and system, of a process and all its threads."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / TICKS


def resident_of(pid: int) -> float:
    """Resident megabytes (2^20 bytes) of a process."""
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith("VmRSS")) / 1024
