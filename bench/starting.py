"""From a checkout to the first page of the demo, by the one command of the README."""

import os
import shutil
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from http import HTTPStatus
from http.client import HTTPConnection
from pathlib import Path

from bench.figures import Figure, Row
from bench.processes import running
from bench.serving import HERE, free_port
from bench.unit import both

FIRST_TO_SECOND = 5
PATIENCE_SECONDS = 300
NOT_CHECKED_OUT = shutil.ignore_patterns(".*", "__pycache__", "instance", "pictures", "*.egg-info")


def start_rows(again: int) -> Iterator[Row]:
    """The first start of a copy of this folder, and the fastest of so many more."""
    with tempfile.TemporaryDirectory(prefix="govern-bench-") as name:
        folder = Path(shutil.copytree(HERE, Path(name) / "govern", ignore=NOT_CHECKED_OUT))
        first, second = _start(folder), min(_start(folder) for _ in range(again))
    yield Row(
        "from checkout to the first page",
        [Figure("first start : second", first / second, FIRST_TO_SECOND)],
        f"first {both(first * 1000)}; second {both(second * 1000)}; "
        "packages from wherever pip and uv find them on this machine, their caches included",
    )


def _start(folder: Path) -> float:
    """Seconds until the page to sign in is there."""
    port, log = free_port(), folder / "start.log"
    command = [str(Path(sys.base_prefix, "bin", "python3")), "run.py", "demo", "--port", str(port)]
    environment = {name: value for name, value in os.environ.items() if not name.startswith("GOVERN_")}
    environment["TMPDIR"] = str(folder.parent)  # where its compiled templates go
    began = time.monotonic()
    with running(command, folder, environment, log) as demo:
        while demo.poll() is None and time.monotonic() < began + PATIENCE_SECONDS:
            if _answers(port):
                return time.monotonic() - began
            time.sleep(0.05)
    raise RuntimeError(f"the demo did not start: {log.read_text(errors='replace')[-2000:]}")


def _answers(port: int) -> bool:
    with suppress(ConnectionError), closing(HTTPConnection("127.0.0.1", port, timeout=PATIENCE_SECONDS)) as connection:
        connection.request("GET", "/sign-in")
        answer = connection.getresponse()
        answer.read()
        if answer.status == HTTPStatus.SERVICE_UNAVAILABLE:  # the page that shows the progress
            return False
        if answer.status != HTTPStatus.OK:
            raise RuntimeError(f"answered {answer.status}: /sign-in")
        return True
    return False
