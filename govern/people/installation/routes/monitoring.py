"""Two addresses for monitoring, and the administrator's page of alarms."""

from flask import current_app
from werkzeug.wrappers import Response

from govern.people.installation import queries
from govern.people.installation.routes.blueprint import bp
from govern.people.installation.rules.alarms import ALARMS, may_answer_alarms
from govern.people.installation.rules.signs import FREE_MEGABYTES, wakes_monitor
from govern.web.access import allow, public
from govern.web.pages import page

UNAVAILABLE = 503


@bp.get("/health")
@public("Anybody may ask whether the server and its background service run")
def health() -> Response:
    """Answer a monitor with 200 when the worker runs and the disk has room, else with 503 and the reason."""
    faults = []
    if queries.is_idle():
        faults.append("The worker is not running.")
    if queries.free_megabytes(current_app.config["GOVERN"].instance) < FREE_MEGABYTES:
        faults.append("The disk is almost full.")
    return _answer(faults)


@bp.get("/health/all")
@public("Anybody may ask whether backups, checks and email are in order too")
def health_all() -> Response:
    """Answer a monitor with 503 and one word for each thing that is not well. Only the administrator reads why."""
    signs = queries.list_watched_signs(current_app.config["GOVERN"])
    return _answer(sorted({f"Not in order: {sign.about}" for sign in signs if wakes_monitor(sign)}))


def _answer(faults: list[str]) -> Response:
    if faults:
        return Response("\n".join(faults) + "\n", UNAVAILABLE, mimetype="text/plain")
    return Response("ok\n", mimetype="text/plain")


@bp.get("/settings/alarms")
@allow(may_answer_alarms)
def alarms() -> Response:
    return page("installation/alarms.html", alarms=queries.list_alarms(), alarm_texts=ALARMS)
