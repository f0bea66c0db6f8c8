"""Access rules: every route declares one, the application refuses to start otherwise.

``@allow(rule)``            the rule sees the actor.
``@allow(rule, x=load)``    ``load`` turns the URL's ``x_id`` into an object; the rule sees it and the view receives the
                            object, never the id - so no view can forget to check.
``@public("Anybody may")``  no sign-in needed.

The docstring of a rule, like what is given to ``public``, says in one sentence who may what: the manual's page of all
rights is made of these sentences.
"""

from collections.abc import Callable
from dataclasses import replace
from functools import partial, wraps
from typing import Any

from flask import Flask, current_app, redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.exceptions import Unauthorized
from werkzeug.wrappers import Response

from govern.extensions import htmx
from govern.kernel.actor import AS, Actor
from govern.kernel.errors import NotAllowedError, NotFoundError, RuleBrokenError
from govern.web import roles

View = Callable[..., Any]
Rule = Callable[..., bool]
DECLARED = "__govern_access__"
LARGEST_KEY = 2**31 - 1
"""No row has a larger key; the databases would answer one with an error instead of with no row."""


def actor() -> Actor:
    """Return who acts in this request, and in which role. Only for views behind ``allow``: a visitor has none."""
    found: Actor = current_user.actor
    return found


def reader() -> Actor:
    """Return the actor with the person's ``other_roles``, for a list that covers them all. Never act with it."""
    me = actor()
    others = tuple(role for role in current_user.roles if role.capacity_key != me.capacity_key)
    if not others:
        return me
    roles.cover_all_roles()
    return replace(me, other_roles=others)


def any_role(rule: Rule, *objects: Any) -> bool:
    """Tell whether one of the person's roles passes a rule. Use it to offer a link, which opens in that role."""
    return any(rule(role, *objects) for role in current_user.roles)


def find_actor() -> Actor | None:
    """Return who acts in this request, or None for a visitor."""
    if not current_user:
        return None
    # The signed-in user is behind a proxy, and a visitor's stand-in has no actor.
    found: Actor | None = getattr(current_user._get_current_object(), "actor", None)
    return found


def allow(
    rule: Rule,
    *,
    refusal: type[Exception] = NotAllowedError,
    instead: Callable[..., Response | None] = lambda *_objects: None,
    **loaders: Callable[[Any], Any],
) -> Callable[[View], View]:
    """Declare a view's access rule: it runs only for somebody signed in for whom ``rule(actor, *objects)`` is true.

    ``allow(rule, vote=get_vote)`` turns the URL's ``vote_id`` into the object ``vote``, for the rule and the view.
    ``refusal=NotFoundError`` is for a thing of which outsiders must not learn that it exists.
    ``instead(*objects)`` may return a page for a refused reader who has done nothing wrong. The view does not run.
    """

    def turn_away(objects: list[Any]) -> Response:
        if request.method in {"GET", "HEAD"} and (other_page := instead(*objects)):
            return other_page
        raise refusal

    def decorate(view: View) -> View:
        @wraps(view)
        def guarded(**kwargs: Any) -> Any:
            me = find_actor()
            if me is None:
                return _ask_to_sign_in()
            # A form that was shown for a role which the person has since lost must not count for another.
            _check_role(me)
            # No row has so large a key, and the database would answer it with an error.
            if any(isinstance(value, int) and value > LARGEST_KEY for value in kwargs.values()):
                raise NotFoundError
            # The view gets each object in place of its id, so it cannot load one that the rule has not seen.
            loaded = {name: load(kwargs.pop(f"{name}_id")) for name, load in loaders.items()}
            objects = list(loaded.values())
            if request.method in {"GET", "HEAD"} and len(current_user.roles) > 1:
                allowed = [role for role in current_user.roles if rule(role, *objects)]
                if not allowed:
                    return turn_away(objects)
                return roles.open_in_best_role(partial(view, **kwargs, **loaded), allowed, objects)
            if not rule(me, *objects):
                return turn_away(objects)
            return view(**kwargs, **loaded)

        # The application refuses to start with a view that lacks this mark.
        setattr(guarded, DECLARED, rule.__name__)
        return guarded

    return decorate


def _check_role(me: Actor) -> None:
    """Refuse a form that was shown for a role that the person has lost since.

    It would otherwise count for whatever role is left: a ballot meant for one member would be cast for another.
    """
    if request.method in {"GET", "HEAD"}:
        return
    role_of_form = request.form.get(AS, me.capacity_key)
    if role_of_form != me.capacity_key:
        raise RuleBrokenError(
            _(
                "You opened this page in a role that you no longer have. "
                "If you think this is wrong, contact the secretariat."
            )
        )


def public(right: str) -> Callable[[View], View]:
    """Declare that a view needs no sign-in; the application refuses to start with a view that declares nothing.

    ``right`` is the sentence on who may do what that the manual prints for it.
    """

    def decorate(view: View) -> View:
        setattr(view, DECLARED, f"public: {right}")
        return view

    return decorate


def declared(app: Flask, endpoint: str) -> str | None:
    found: str | None = getattr(app.view_functions[endpoint], DECLARED, None)
    return found


def seal(app: Flask) -> None:
    """Refuse to start while a route has no access rule (RuntimeError naming the endpoints)."""
    bare = {rule.endpoint for rule in app.url_map.iter_rules() if declared(app, rule.endpoint) is None}
    if bare:
        raise RuntimeError(f"routes without an access rule: {sorted(bare)}")


def _ask_to_sign_in() -> Response:
    """Send a visitor to the sign-in page and back again, unless that would lose what was typed."""
    is_swap = htmx and not htmx.boosted
    if request.method not in {"GET", "HEAD"} or is_swap:
        raise Unauthorized  # the page stays, with what was typed on it
    sign_in = url_for(current_app.config["SIGN_IN_ENDPOINT"], next=request.full_path.rstrip("?"))
    return redirect(sign_in, code=303)
