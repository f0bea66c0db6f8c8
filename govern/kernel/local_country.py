"""The country that the cluster has chosen, which decides its paper and how values are written for every reader."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_find_country: Callable[[], str] = str
_of_document: ContextVar[str | None] = ContextVar("country of a document", default=None)


def country_found_by(find: Callable[[], str]) -> None:
    """Let ``find`` give the chosen country: the application does, and knows its database."""
    global _find_country  # noqa: PLW0603 - set once, while the application is built
    _find_country = find


def chosen_country() -> str:
    """Return its code, or "". The time zone does not stand in: a guess must not change what a typed 1.250 means."""
    country = _of_document.get()
    return _find_country() if country is None else country


@contextmanager
def written_as_in(country: str) -> Iterator[None]:
    """Write everything inside as in this country: an issued document keeps that of its day."""
    token = _of_document.set(country)
    try:
        yield
    finally:
        _of_document.reset(token)
