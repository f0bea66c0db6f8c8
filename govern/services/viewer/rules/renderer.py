"""Runs ``rendering`` in a process beside this one: a paper that crashes it or fills its memory harms no other."""

import pickle
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import structlog

import govern

log = structlog.get_logger()
SECONDS_EACH = 120

SECONDS_IN_ALL = 240
"""For the papers of one pack; with its own pages it must be ready while the worker holds the job."""


class Joined(NamedTuple):
    """A PDF that can be joined: whether each of its pages is wider than high.

    ``pictures``: what goes in for a page, by its number from 0, as a PDF of one page.
    """

    content: bytes
    wide: Sequence[bool]
    pictures: Mapping[int, bytes]

    @property
    def size(self) -> int:
        return len(self.content) + sum(len(picture) for picture in self.pictures.values())


class Renderer:
    """Prepares the papers of one pack, until ``close``."""

    def __init__(self) -> None:
        self._process: subprocess.Popen[bytes] | None = None
        self._ends_at = time.monotonic() + SECONDS_IN_ALL

    def prepare(self, content: bytes) -> Joined | None:
        """Return a PDF, PNG or JPEG ready to be joined; None where it cannot be shown as it looks alone."""
        seconds = min(SECONDS_EACH, int(self._ends_at - time.monotonic()))
        answer: Joined | str = "no time is left"
        if seconds > 0:
            answer = self._ask(content, seconds)
        if isinstance(answer, Joined):
            return answer
        log.warning("a paper is only named in a pack", why=answer)
        return None

    def _ask(self, content: bytes, seconds: int) -> Joined | str:
        """Hand one paper to the process, which is started if need be; return the result, or why there is none."""
        if self._process is None:
            self._process = _start()
        process = self._process
        assert process.stdin and process.stdout  # noqa: S101, PT018 - both are pipes
        try:
            pickle.dump((content, seconds), process.stdin)
            process.stdin.flush()
            answer: Joined | str = pickle.load(process.stdout)  # noqa: S301 - from a program of ours
        except OSError, EOFError, pickle.UnpicklingError:
            self.close()
            return f"the renderer ended with {process.returncode}"
        return answer

    def close(self) -> None:
        """End the process; another paper would start a new one."""
        process = self._process
        self._process = None
        if process is not None:
            with suppress(BrokenPipeError), process:
                process.kill()


def _start() -> subprocess.Popen[bytes]:
    return subprocess.Popen(
        [sys.executable, "-m", "govern.services.viewer.rules.rendering"],
        cwd=Path(govern.__file__).parent.parent,  # this very Govern, whatever lies in the worker's folder
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
    )
