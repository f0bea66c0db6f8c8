"""How a process gives memory back. Requests to the C library are ignored where it is another one than glibc."""

import ctypes
import gc
from collections.abc import Iterator
from contextlib import contextmanager

_ARENA_MAX = -8
"""glibc's M_ARENA_MAX."""
_GAPS = 100_000
"""So many of the smallest blocks are 3 MB."""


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
    trim()
    gc.freeze()


def trim() -> None:
    """Return what a large piece of work left over."""
    gc.collect()
    _library("malloc_trim", 0)


def settle() -> None:
    """Leave what is loaded so that forked processes go on sharing as much of it as they can."""
    give_back()
    gc.set_threshold(10_000, 10, 10)  # a look is now cheap, and less garbage waits for it
    _fill_gaps()


def _fill_gaps() -> None:
    """Use up the small gaps between what is loaded, for good.

    Otherwise each process fills them, above all with SQLite's schema, and gets its own copy of a page for every gap.
    """
    malloc = ctypes.CDLL(None).malloc
    for _gap in range(_GAPS):
        malloc(ctypes.c_size_t(1))


def _library(function: str, *numbers: int) -> None:
    asked = getattr(ctypes.CDLL(None), function, None)
    if asked is not None:
        asked(*numbers)
