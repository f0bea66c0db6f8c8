"""The counts beside the entries of the menu, and how they are remembered between pages.

Counting asks every package what waits for the person, which is too much work for every page. So the counts are kept in
a cookie of their own. Every server process sees the same cookie, and a GET can set it without writing to the database.
They are stale after a few minutes, and as soon as the person changes something.
"""

from dataclasses import dataclass
from datetime import timedelta

from flask import Flask, current_app, g, request
from flask_login import current_user
from itsdangerous import BadSignature, URLSafeSerializer
from werkzeug.wrappers import Response

from govern import config
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.web.transaction import FIRST_ERROR, SAFE

FRESH_FOR = timedelta(minutes=3)
HAS_ACTED = "!"
"""Put in front of the cookie's value by a change. That needs no new signature, so it costs a ballot next to nothing."""


@dataclass(frozen=True, slots=True)
class RememberedCounts:
    """Counts that are at most a few minutes old. ``has_acted``: the person has changed something since."""

    counts: dict[str, int]
    filled: list[str]
    """The entries that held something for the person (``navigation.list_filled``)."""
    has_acted: bool


def recall(actor: Actor) -> RememberedCounts | None:
    """Return what was last counted for this person; None if nothing was, or too long ago."""
    value = request.cookies.get(_cookie_name(), "")
    try:
        owner, counted_at, counts, filled = _signer().loads(value.removeprefix(HAS_ACTED))
    except BadSignature:
        return None
    if owner != _owner(actor):
        return None
    age = timedelta(seconds=int(clock.now().timestamp()) - counted_at)
    if not timedelta() <= age < FRESH_FOR:
        return None
    return RememberedCounts(counts, filled, has_acted=value.startswith(HAS_ACTED))


def remember(actor: Actor, counts: dict[str, int], filled: list[str]) -> None:
    """Send these counts to the browser with the answer to this request."""
    counted_at = int(clock.now().timestamp())
    g.menu_counts_cookie = _signer().dumps([_owner(actor), counted_at, counts, filled])


def _owner(actor: Actor) -> str:
    """Name the person with all their roles, so that a new role makes the counts stale."""
    return ":".join([str(actor.user_id), *sorted(role.capacity_key for role in current_user.roles)])


def _cookie_name() -> str:
    return f"{current_app.config['SESSION_COOKIE_NAME']}-counts"


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(config.secret(), salt="menu")


def _store_counts(response: Response) -> Response:
    """Send new counts to the browser, or mark those it has as stale after a change."""
    new_value = g.pop("menu_counts_cookie", None)
    has_changed_something = request.method not in SAFE and response.status_code < FIRST_ERROR
    if has_changed_something:
        old_value = request.cookies.get(_cookie_name(), "")
        if old_value and not old_value.startswith(HAS_ACTED):
            _set_cookie(response, HAS_ACTED + old_value)
    elif new_value is not None:
        _set_cookie(response, new_value)
    return response


def _set_cookie(response: Response, value: str) -> None:
    secure = current_app.config["SESSION_COOKIE_SECURE"]
    response.set_cookie(_cookie_name(), value, max_age=FRESH_FOR, httponly=True, secure=secure, samesite="Lax")


def init_app(app: Flask) -> None:
    app.after_request(_store_counts)
