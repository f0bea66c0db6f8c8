"""Start a program, and end it with all that it has started."""

import os
import signal
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple

STOP_SECONDS = 20


class Process(NamedTuple):
    pid: int
    parent: int
    group: int


@contextmanager
def running(
    command: Sequence[str], folder: Path, environment: Mapping[str, str], log: Path
) -> Iterator[subprocess.Popen[bytes]]:
    """Run ``command`` in ``folder`` during the block. Afterwards nothing of it writes any more."""
    with log.open("wb") as output:
        process = subprocess.Popen(
            command, cwd=folder, env=environment, stdout=output, stderr=output, start_new_session=True
        )
    try:
        yield process
    finally:
        process.terminate()
        with suppress(subprocess.TimeoutExpired):
            process.wait(STOP_SECONDS)
        # A child, such as the one that prints PDF files, would go on writing into a folder that is being removed.
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()
        while any(other.group == process.pid for other in list_processes()):
            time.sleep(0.01)


def children_of(pid: int) -> tuple[int, ...]:
    return tuple(process.pid for process in list_processes() if process.parent == pid)


def list_processes() -> list[Process]:
    """Return those that have not ended."""
    processes = []
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # it has just ended
            state, parent, group, *_rest = (folder / "stat").read_text().rpartition(")")[2].split()
            if state != "Z":
                processes.append(Process(int(folder.name), int(parent), int(group)))
    return processes
