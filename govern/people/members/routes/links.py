"""Signed addresses for applicants: whoever has one may see that application, and nobody else."""

from flask import current_app, url_for
from itsdangerous import BadSignature, URLSafeSerializer

from govern.kernel.errors import NotFoundError
from govern.people.members.models import Application
from govern.people.members.queries.applications import get_application_by_number


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(current_app.config["SECRET_KEY"], salt="application")


def status_address(number: str) -> str:
    """Where the applicant follows the application with this number."""
    return url_for("members.application_status", token=_signer().dumps(number), _external=True)


def application_behind(token: str) -> Application:
    """The application the link was made for; NotFoundError for any other text."""
    try:
        number = _signer().loads(token)
    except BadSignature:
        raise NotFoundError from None
    return get_application_by_number(str(number))
