"""What this package adds to the application."""

from typing import Any

from flask import Flask, has_request_context, request

from govern.public.queries import is_published
from govern.public.routes import bp
from govern.public.rules import Published
from govern.services.cluster.signals import public_pages_on

FOR_VISITORS = ("public.", "conduct.complain", "conduct.follow")


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    public_pages_on.fill(app, lambda: is_published(Published.FACE))

    @app.url_defaults
    def keep_language(endpoint: str, values: dict[str, Any]) -> None:
        """A visitor's choice of language stands in the address, since these pages need no cookie."""
        if endpoint.startswith(FOR_VISITORS) and has_request_context() and "lang" in request.args:
            values.setdefault("lang", request.args["lang"])
