"""Workers share one log, so a line that is written in two pieces can be split by another's."""

import io
import json
from contextlib import redirect_stderr

import pytest
import structlog

from govern.web import logs

pytestmark = pytest.mark.ci


class Stream(io.TextIOBase):
    def __init__(self):
        self.writes = []

    def write(self, text):
        self.writes.append(text)


def test_a_line_and_its_end_are_one_write():
    logs.configure()
    with redirect_stderr(Stream()) as stream:
        structlog.get_logger().error("failed", detail="two\nlines")
    [written] = stream.writes
    assert written.endswith("\n")
    assert json.loads(written)["detail"] == "two\nlines"
