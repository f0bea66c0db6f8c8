"""URLs of the desk."""

from flask import Blueprint

bp = Blueprint("desk", __name__)

from govern.desk.routes import (  # noqa: E402 - they hang on bp
    accounts,
    acts,
    calendar,
    certificates,
    contributions,
    dossiers,
    exports,
    handover,
    home,
    leaving,
    manual,
    mine,
    packs,
    recounts,
    register,
    search,
    setup,
    undelivered,
    year,
)
