"""One template serves the full page and its htmx fragment."""

from http import HTTPStatus
from types import SimpleNamespace
from typing import Any

from flask import Flask, Response, make_response, render_template
from flask_login import current_user
from jinja2_fragments.flask import render_block

from govern.config import address
from govern.web import acting, years
from govern.web.base_form import FlaskForm
from govern.web.pdf import can_make_pdf
from govern.web.shell import build_shell, take_flashes, wants_fragment, with_mail_warning


def page(
    template: str,
    *,
    fragment: str | None = None,
    status: int = 200,
    form: FlaskForm | None = None,
    menu_counts: dict[str, int] | None = None,
    **context: Any,
) -> Response:
    """Render ``template``, or only its block ``fragment`` when htmx asked for a swap.

    A ``form`` with errors turns the answer into 422 and fills the error summary above the heading. Pass
    ``menu_counts`` where the page has just counted the to-do items itself.
    """
    errors = form_errors(form) if form is not None else []
    if errors and status == 200:  # noqa: PLR2004 - the default above
        status = 422
    if fragment and wants_fragment():
        html = render_block(template, fragment, form=form, errors=errors, **context)
    else:
        shell = build_shell(errors, menu_counts)
        if status in {
            HTTPStatus.OK,
            HTTPStatus.UNPROCESSABLE_ENTITY,
        }:  # the page of an error must not need the database
            shell = with_mail_warning(shell)
        html = render_template(template, form=form, errors=errors, shell=shell, **context)
    response = make_response(html, status)
    response.vary.add("HX-Request")
    return response


def form_errors(form: FlaskForm) -> list[tuple[str, str]]:
    """(field id, message) for each error, in the order of the fields; whole-form errors first with the form's id."""
    found = [("main", str(message)) for message in form.form_errors]
    for field in form:
        # Messages may be lazily translated; lists and mappings are the errors of nested fields.
        found += [(field.id, str(message)) for message in field.errors if not isinstance(message, list | dict)]
    return found


def _current_role() -> str:
    """Return for whom the forms of this page are; "" for a visitor."""
    return current_user.actor.capacity_key if current_user and current_user.is_authenticated else ""


def init_app(app: Flask) -> None:
    """Make the macros of templates/ui available everywhere: a fragment cannot see its file's top-level imports.

    Macros know the template globals that are there by now, so this comes after the packages.
    """
    app.jinja_env.globals.update(
        role_for_links=acting.role_for_links,
        current_role=_current_role,
        offered_years=years.offered_years,
        full_address=address,
        is_swapped=wants_fragment,
        take_flashes=take_flashes,
        can_make_pdf=can_make_pdf,
    )
    macros = SimpleNamespace()
    for name in app.jinja_env.list_templates(filter_func=lambda n: n.startswith("ui/") and n.endswith(".html")):
        module = app.jinja_env.get_template(name, globals={"ui": macros}).module
        for key, value in vars(module).items():
            if not key.startswith("_"):
                setattr(macros, key, value)
    app.jinja_env.globals["ui"] = macros
