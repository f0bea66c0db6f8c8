"""Let the first request for each page run alone."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

LONGEST_WAIT_SECONDS = 1.0
"""The first request may be a slow one, such as an export."""


class FirstRequests:
    """After a start, a page's SQL has yet to be compiled, which takes ten times as long as showing the page.

    When a hall opens it at once, every thread would compile the same statements. Here they wait for the first.
    """

    def __init__(self) -> None:
        self._answered: dict[str, threading.Event] = {}

    @contextmanager
    def after_the_first(self, endpoint: str) -> Iterator[None]:
        own = threading.Event()
        first = self._answered.setdefault(endpoint, own)
        if first is not own:
            first.wait(LONGEST_WAIT_SECONDS)
        try:
            yield
        finally:
            first.set()
