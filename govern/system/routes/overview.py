"""The page System, and its buttons."""

from flask import redirect, send_file, url_for
from werkzeug.wrappers import Response

from govern import __version__, config
from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.accounts.queries.people import list_holders
from govern.people.installation.queries import find_outage, list_signs
from govern.people.installation.rules.signs import OK, Sign
from govern.services.audit.rules.access import may_see_system
from govern.services.cluster.queries import today_here
from govern.system.actions.tasks import ask_for, hand_out_download
from govern.system.queries.copies import get_copies
from govern.system.queries.findings import find_last_check, list_proposals
from govern.system.queries.keys import explain_no_download, find_recovery_key, list_overseers
from govern.system.queries.tasks import find_download_file, list_tasks
from govern.system.routes.blueprint import bp
from govern.system.rules import access
from govern.system.rules.keys import needs_key
from govern.system.rules.tasks import STEP_NAMES, TaskKind
from govern.system.second_person import describe_acceptance
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, accepted, attempt
from govern.web.pages import page

_OF_BACKUPS = ("backup", "flawed-backup", "copy", "pg_dump")
_OF_CHECKS = ("check", "witness")
_ENGINES = {"sqlite": "SQLite", "postgresql": "PostgreSQL"}


@bp.get("")
@allow(may_see_system)
def index() -> Response:
    return show_system(PlainForm(formdata=None))


def show_system(form: PlainForm) -> Response:
    reader = actor()
    tasks = list_tasks()
    key = find_recovery_key()
    keepers = list_holders(access.OVERSEERS, today_here())
    proposal, acceptances = list_proposals()
    keeper_has_left = key is not None and key.user_id not in {user.id for user in keepers}
    overseer_ids = {user.id for user in list_overseers()}
    signs = list_signs(config.current())
    if find_outage() is not None:
        # That a mail server is set does not mean that mails go out. The other signs say why none do.
        signs = [sign for sign in signs if (sign.about, sign.level) != ("mail", OK)]
    if not reader.is_staff:
        # The others may name people's addresses, and the server's own answers.
        signs = [sign for sign in signs if sign.about in {*_OF_BACKUPS, *_OF_CHECKS, "worker", "disk"}]
    return page(
        "system/index.html",
        fragment="state",
        form=form,
        version=__version__,
        engine=_ENGINES[db.engine.dialect.name],
        backup_signs=_about(signs, _OF_BACKUPS),
        witness_signs=_about(signs, ("witness",)),
        server_signs=[sign for sign in signs if sign.about not in {*_OF_BACKUPS, *_OF_CHECKS}],
        tasks=tasks,
        step_names=STEP_NAMES,
        key=key,
        keeper_has_left=keeper_has_left,
        needs_key=needs_key(key, overseer_ids),
        has_overseers=bool(overseer_ids),
        no_download=explain_no_download(key),
        has_file=find_download_file(tasks.get(TaskKind.DOWNLOAD), key) is not None,
        copies=get_copies(),
        check=find_last_check(),
        proposal=proposal,
        asked=describe_acceptance(proposal) if proposal else None,
        acceptances=acceptances,
        # A chair may be a competitor, and an error may name another member's ballot or debt.
        reads_errors=reader.is_staff or reader.has(Role.AUDITOR),
        backs_up=access.may_back_up(reader),
        says_how_copies_leave=access.may_say_how_copies_leave(reader),
        makes_key=access.may_make_recovery_key(reader),
        proposes=access.may_propose_acceptance(reader),
        answers=access.may_answer_proposal(reader),
    )


def _about(signs: list[Sign], subjects: tuple[str, ...]) -> list[Sign]:
    return [sign for sign in signs if sign.about in subjects]


@bp.post("/backup")
@allow(access.may_back_up)
def back_up() -> Response:
    return _start(TaskKind.BACKUP)


@bp.post("/download")
@allow(access.may_back_up)
def prepare_download() -> Response:
    return _start(TaskKind.DOWNLOAD)


@bp.post("/check")
@allow(may_see_system)
def check() -> Response:
    return _start(TaskKind.CHECK)


def _start(kind: TaskKind) -> Response:
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: ask_for(kind)):
        return redirect(url_for(".index"), code=303)
    return show_system(form)


@bp.post("/download/file")
@allow(access.may_back_up)
def download() -> Response:
    """Send the file from the disk, piece by piece. It is a POST because each download is logged."""
    form = PlainForm()
    if form.validate_on_submit() and (file := attempt(form, lambda: hand_out_download(actor()))):
        response = send_file(file, mimetype="application/octet-stream", as_attachment=True)
        response.headers["Cache-Control"] = "private, no-store"
        return response
    return show_system(form)
