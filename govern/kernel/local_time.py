"""The cluster's time, which is the same for everybody: people who are signed in, visitors, commands and the worker."""

from collections.abc import Callable
from datetime import UTC, datetime, tzinfo


def _no_cluster() -> None:
    return None


_find_zone: Callable[[], tzinfo | None] = _no_cluster


def zone_found_by(find: Callable[[], tzinfo | None]) -> None:
    """Let ``find`` give the cluster's zone: the application does, and knows its database."""
    global _find_zone  # noqa: PLW0603 - set once, while the application is built
    _find_zone = find


def zone_here() -> tzinfo:
    """Return the cluster's zone, or UTC where there is no cluster. ``str`` of it is its IANA name."""
    return _find_zone() or UTC


def time_here(instant: datetime) -> datetime:
    """Return an instant as the cluster's clocks show it."""
    return instant.astimezone(zone_here())
