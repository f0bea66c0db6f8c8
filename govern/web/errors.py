"""Business errors become responses here and nowhere else."""

from collections.abc import Callable
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

import structlog
from flask import Flask, current_app, g, make_response, redirect, render_template, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from flask_wtf.csrf import CSRFError
from sqlalchemy.exc import DataError, IntegrityError
from werkzeug.exceptions import ClientDisconnected, HTTPException
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel.errors import InputError, NotAllowedError, NotFoundError, RuleBrokenError, TooManyError
from govern.kernel.writing import MEGABYTE
from govern.web.access import declared, find_actor
from govern.web.pdf import PdfFailedError
from govern.web.shell import Shell, build_shell, wants_fragment
from govern.web.signals import coming_roles, waiting_invitation
from govern.web.transaction import UnreadableError

log = structlog.get_logger()
BALLOTS = ("/ballots", "/marks", "/sealed-ballots")
"""How the addresses end that ballots are sent to."""


def _ask_nothing() -> None:
    """Keep the loader of the signed-in person from asking the database, which has just failed."""
    g.database_failed = True


def _holds_ballot() -> bool:
    """Whether somebody is casting a vote: then it has to be said whether it counts."""
    return request.method == "POST" and request.path.endswith(BALLOTS)


def _answer(status: int, title: str, message: str, *, sign_in: str = "", invitation: str = "") -> Response:
    """An error page inside the frame; for an htmx swap only its main part.

    ``sign_in``: where to, and back again. ``invitation``: the same for accepting a role.
    """
    db.session.rollback()
    g.pop("roles_with_part", None)
    shell = Shell() if status >= 500 else build_shell()  # noqa: PLR2004 - a broken server must not query again
    template = "errors/fragment.html" if wants_fragment() else "errors/error.html"
    response = make_response(
        render_template(
            template, code=status, title=title, message=message, shell=shell, sign_in=sign_in, invitation=invitation
        ),
        status,
    )
    response.vary.add("HX-Request")
    return response


def _strip_trailing_slash() -> str:
    """Return the address of a page that was typed with a slash too many at its end; "" for any other address."""
    path, _mark, query = request.full_path.partition("?")
    shorter = f"/{path.strip('/')}"  # one slash at the beginning: two would name another host
    if request.method != "GET" or request.url_rule is not None or shorter == path:
        return ""
    adapter = current_app.create_url_adapter(request)
    if adapter is None or not adapter.test(shorter, method="GET"):
        return ""
    address = request.script_root + shorter
    return f"{address}?{query}" if query else address


def _not_found(_error: Exception) -> Response:
    if meant := _strip_trailing_slash():
        return redirect(meant, code=308)
    return _answer(
        404, _("Page not found"), _("Check the address. If it is correct, you may not have access to this page.")
    )


def _not_allowed(error: Exception) -> Response:
    reason = _("You do not have a role that allows this. Ask the secretariat.")
    if request.method == "POST":
        reason = _(
            "The role you were using when you sent this form does not allow this action. Reload the page, or ask "
            "the secretariat."
        )
    elif (me := find_actor()) and (invitation := waiting_invitation.get()(me.user_id, request.path)):
        reason = _(
            "You have an invitation that you have not accepted yet. You may need the role it offers to see this page."
        )
        return _answer(403, _("Respond to your invitation first"), reason, invitation=invitation)
    elif me and (beginnings := coming_roles.get()(me.user_id)):
        # A successor gets the notice of a meeting before their first day, and follows its link.
        advice = _("Until then, ask the secretariat for any documents that you need.")
        reason = f"{beginnings} {advice}"
    return _answer(403, _("You cannot do this"), str(error) or reason)


def _rule_broken(error: Exception) -> Response:
    return _answer(409, _("The rules do not allow this"), str(error))


def _conflict(error: Exception) -> Response:
    log.warning("constraint", path=request.path, error=str(error))
    return _answer(409, _("Somebody else has changed this record"), _("Go back, reload the page and try again."))


def _too_many(error: TooManyError) -> Response:
    response = _answer(429, _("Too many attempts"), str(error))
    if error.seconds:
        response.headers["Retry-After"] = str(error.seconds)
    return response


def _bad_input(error: Exception) -> Response:
    return _answer(422, _("Correct the errors below"), str(error))


def _malformed(error: Exception) -> Response:
    return _answer(400, _("This request could not be read"), str(error))


def _cut_off(_error: Exception) -> Response:
    title = _("Your vote was not counted") if _holds_ballot() else _("This request could not be read")
    return _answer(
        400, title, _("Only part of the form was received, so nothing was saved. Go back and submit it again.")
    )


def _unstorable(_error: Exception) -> Response:
    return _answer(
        422,
        _("Correct the errors below"),
        _("A number is too large, a date is out of range, or some text contains a character that cannot be saved."),
    )


def _busy(error: Exception) -> Response:
    log.error("busy", path=request.path, error=str(error))
    _ask_nothing()
    title = _("Your vote was not counted") if _holds_ballot() else _("Govern is busy")
    response = _answer(503, title, _("Nothing was changed. Wait a minute and try again."))
    response.headers["Retry-After"] = "60"
    return response


def _no_pdf(error: Exception) -> Response:
    log.error("no PDF", path=request.path, error=str(error))
    response = _answer(
        503, _("The PDF file is not ready"), _("The file is taking too long to create. Try again in a few minutes.")
    )
    response.headers["Retry-After"] = "60"
    return response


def came_from() -> str:
    """Return the path of our own page that sent this request, or ""."""
    parts = urlsplit(request.referrer or "")
    if parts.netloc != request.host:
        return ""
    return f"{parts.path}?{parts.query}" if parts.query else parts.path


def _session_over(status: int) -> Response:
    return _answer(
        status,
        _("Your session has ended"),
        _("Sign in again and resubmit the form. What you typed is still in this tab."),
        sign_in=url_for(current_app.config["SIGN_IN_ENDPOINT"], next=came_from()),
    )


def _forged(_error: Exception) -> Response:
    rule = declared(current_app, request.endpoint) if request.endpoint else None
    private = rule is not None and not rule.startswith("public")
    if private and not current_user.is_authenticated:
        return _session_over(400)
    return _answer(
        400,
        _("This page has expired"),
        _("Go back, reload the page and submit the form again. Your browser has kept what you typed."),
    )


def _http(error: HTTPException) -> Response:
    code = error.code or HTTPStatus.INTERNAL_SERVER_ERROR.value
    if code < HTTPStatus.BAD_REQUEST:  # a redirect raised as an exception
        return error.get_response()
    if code == HTTPStatus.NOT_FOUND:
        return _not_found(error)
    if code == HTTPStatus.UNAUTHORIZED and wants_fragment():
        return _session_over(code)
    titles = {
        401: _("Sign in first"),
        405: _("This page can only be reached by submitting a form"),
        413: _("The file is too large"),
    }
    advice = _("Go back and try again, or start from the home page.")
    if code == HTTPStatus.REQUEST_ENTITY_TOO_LARGE and request.max_content_length:
        most = request.max_content_length // MEGABYTE
        advice = _("You can upload up to %(size)s MB at a time. Go back and choose fewer or smaller files.", size=most)
    return _answer(code, titles.get(code, _("Your request could not be completed")), advice)


def _broken(error: Exception) -> Response:
    log.error("failure", path=request.path, exc_info=error)
    _ask_nothing()
    if _holds_ballot():
        return _answer(
            500,
            _("Your vote was not counted"),
            _(
                "Govern could not save your vote. Wait a few minutes, then go back and vote again. Your vote has "
                "been recorded once you see your receipt. If you still cannot vote, tell the secretariat."
            ),
        )
    return _answer(
        500,
        _("Something went wrong"),
        _("Nothing was changed. Try again. If it happens again, tell the secretariat."),
    )


def init_app(app: Flask) -> None:
    table: dict[type[Exception], Callable[[Any], Response]] = {
        NotFoundError: _not_found,
        NotAllowedError: _not_allowed,
        RuleBrokenError: _rule_broken,
        TooManyError: _too_many,
        InputError: _bad_input,
        IntegrityError: _conflict,
        UnreadableError: _malformed,
        ClientDisconnected: _cut_off,
        DataError: _unstorable,
        OverflowError: _unstorable,
        TimeoutError: _busy,
        PdfFailedError: _no_pdf,
        CSRFError: _forged,
        HTTPException: _http,
    }
    for kind, handler in table.items():
        app.register_error_handler(kind, handler)
    if not app.testing:
        app.register_error_handler(Exception, _broken)
