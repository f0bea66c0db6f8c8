"""How long a worker may hold a job, and how often it is tried. Pure."""

from datetime import timedelta
from hashlib import sha256

from govern.kernel.canonical import canonical_text

LEASE = timedelta(minutes=10)
MOST_TRIES = 8
FIRST_WAIT = timedelta(minutes=1)
LONGEST_WAIT = timedelta(hours=6)
KEPT_DONE = timedelta(days=30)
KEPT_SUBMISSIONS = timedelta(days=30)
LONGEST_ERROR = 500


def wait_before_next(tries: int) -> timedelta:
    """How long to wait after the ``tries``-th failure (from 1): 1, 2, 4 ... minutes, at most six hours."""
    return min(FIRST_WAIT * (1 << max(0, tries - 1)), LONGEST_WAIT)


def told(error: BaseException) -> str:
    return f"{type(error).__name__}: {error}".replace("\n", " ")[:LONGEST_ERROR]


def submission_key(once: str, kind: str, user_id: int, *content: object) -> str:
    """Under which what a form made is kept: the same form with the same content makes it once.

    ``once`` was drawn when the form was shown; the content is part of the key, so that whoever goes back and writes
    something else into the same form makes something else. "" without ``once``.
    """
    if not once:
        return ""
    return sha256(canonical_text([once, kind, user_id, *content]).encode()).hexdigest()
