"""Cut long lists into pieces that fit one statement."""

from collections.abc import Iterable, Iterator
from itertools import batched

CHUNK_SIZE = 500


def in_chunks[T](items: Iterable[T]) -> Iterator[tuple[T, ...]]:
    """Yield as many at a time as one statement, or one entry, should hold."""
    return batched(items, CHUNK_SIZE, strict=False)
