"""URLs of the overview."""

from flask import Blueprint

bp = Blueprint("overview", __name__)

from govern.overview.routes import (  # noqa: E402 - they hang on bp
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
