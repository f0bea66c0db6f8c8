"""How a process gives memory back. Requests to the C library are ignored where it is another one than glibc."""

import ctypes
import gc
from collections.abc import Iterator
from contextlib import contextmanager

_ARENA_MAX = -8
"""glibc's M_ARENA_MAX."""


def one_arena() -> None:
    """Let all threads take memory from one place; before the first thread starts.

    By itself each thread gets a place of its own and keeps what it once needed; they would not work at once anyway.
    """
    _library("mallopt", _ARENA_MAX, 1)


def collect_rarely() -> None:
    """Look for garbage less often: modules and statements are many objects that stay, and each look walks them all."""
    gc.set_threshold(50_000, 10, 10)


@contextmanager
def without_collecting() -> Iterator[None]:
    """Look for no garbage during a start, which keeps nearly all that it makes."""
    gc.disable()
    try:
        yield
    finally:
        gc.enable()


def give_back() -> None:
    """Return what starting left over, and never search the rest again; after everything is loaded."""
    gc.collect()
    gc.freeze()
    _library("malloc_trim", 0)


def _library(function: str, *numbers: int) -> None:
    asked = getattr(ctypes.CDLL(None), function, None)
    if asked is not None:
        asked(*numbers)
