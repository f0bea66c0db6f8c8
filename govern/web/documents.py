"""Documents for people: one template gives the page that is printed from a browser and the HTML of a PDF.

Templates extend ``documents/paper.html`` and are rendered in the cluster's language, whoever reads them, so that the
same record gives the same document.
"""

from typing import Any

from flask import Flask, current_app
from flask_babel import force_locale

from govern.kernel.texts import in_fours
from govern.web.assets import asset


def render_document(template: str, *, language: str, **context: Any) -> str:
    return _render(template, language, stylesheet="", **context)


def render_print(template: str, *, language: str, notice: str = "", **context: Any) -> str:
    """The same document as a page with its style sheet; ``notice`` stands above it on the screen only."""
    return _render(template, language, stylesheet=asset("css/document.css"), notice=notice, **context)


def _render(template: str, language: str, **context: Any) -> str:
    with force_locale(language):
        return current_app.jinja_env.get_template(template).render(language=language, **context)


def init_app(app: Flask) -> None:
    app.jinja_env.filters["in_fours"] = in_fours
