"""The browser remembers who has signed in with it: such people keep their way in, whatever strangers try elsewhere."""

from datetime import timedelta
from secrets import token_hex

from flask import current_app, request
from itsdangerous import BadSignature, URLSafeSerializer
from werkzeug.wrappers import Response

from govern import config
from govern.people.accounts.actions.guards import Visitor

KEPT = timedelta(days=400)
"""The longest that browsers keep a cookie."""
MOST_PEOPLE = 20


def _name() -> str:
    return f"{current_app.config['SESSION_COOKIE_NAME']}-device"


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(config.secret(), salt="device")


def _remembered() -> tuple[str, list[int]]:
    """The device's own name and the keys of its people, the newest first; "" and nobody for a browser not seen yet."""
    try:
        device, people = _signer().loads(request.cookies.get(_name(), ""))
    except BadSignature:
        return "", []
    return device, people


def visitor() -> Visitor:
    """Where this request comes from, as far as it counts for attempts to sign in."""
    device, people = _remembered()
    return Visitor(request.remote_addr or "", device, frozenset(people))


def remember(response: Response, user_id: int) -> Response:
    """Note in the browser that this person has signed in with it. It proves nothing else, and opens nothing."""
    device, people = _remembered()
    newest = [user_id, *(other for other in people if other != user_id)][:MOST_PEOPLE]
    response.set_cookie(
        _name(),
        str(_signer().dumps([device or token_hex(8), newest])),
        max_age=KEPT,
        httponly=True,
        secure=current_app.config["SESSION_COOKIE_SECURE"],
        samesite="Lax",
    )
    return response
