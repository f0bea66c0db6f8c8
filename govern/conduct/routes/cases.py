"""A case on one page, for those who are signed in and for the holder of its private link."""

from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.conduct.actions.changes import Author
from govern.conduct.actions.requests import read_request
from govern.conduct.actions.steps import take
from govern.conduct.forms import StepForm
from govern.conduct.models import Case
from govern.conduct.queries.cases import (
    CaseReading,
    find_case,
    find_ended_link,
    get_by_token,
    get_case,
    list_linked,
    list_others,
    may_read_case,
)
from govern.conduct.queries.papers import (
    KNOWING,
    as_passed_on,
    get_file,
    list_for_member,
    list_papers,
    list_unpassed,
    list_warnings,
    name_file,
)
from govern.conduct.queries.people import list_bench, list_readers
from govern.conduct.queries.position import find_earlier, position_of
from govern.conduct.queries.reports import find_publication_day, may_be_guessed, reports_of
from govern.conduct.queries.requests import describe_missing_answerer, list_answerers
from govern.conduct.queries.submissions import list_unanswered
from govern.conduct.routes import labels
from govern.conduct.routes.blueprint import bp
from govern.conduct.routes.complaining import count_step
from govern.conduct.routes.steps import form_of, key_shown, name_reports
from govern.conduct.rules.procedure import STEPS, check_step, may_take_step, needs_second_person, whose_turn
from govern.conduct.rules.terms import BENCHES, Side, Source, State, Step
from govern.conduct.rules.withholding import DoubtError
from govern.config import address
from govern.extensions import csrf
from govern.kernel.errors import NotAllowedError, NotFoundError
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send
from govern.web.access import actor, allow, public
from govern.web.forms import accepted, flash_message, submitted
from govern.web.pages import page

LINK = "Whoever holds the private link of a complaint may follow it, and take the complainant's steps"


@bp.route("/cases/<int:case_id>", methods=["GET", "POST"])
@allow(may_read_case, refusal=NotFoundError, case=get_case)
def show(case: Case) -> Response:
    """Show a case. ``?do=`` names the step whose form is shown or sent."""
    reading = _get_reading(case)
    me = actor()
    author = Author(reading.side, me.user_id, me.name)
    return _page(reading, author, {"case_id": case.id})


@bp.get("/cases/<int:case_id>/files/<int:file_id>")
@allow(may_read_case, refusal=NotFoundError, case=get_case)
def file(case: Case, file_id: int) -> Response:
    return _send(_get_reading(case), file_id)


def _get_reading(case: Case) -> CaseReading:
    found = find_case(actor(), case.id)
    if found is None:
        raise NotFoundError
    return found


@bp.route("/complaint/<token>", methods=["GET", "POST"])
@csrf.exempt  # type: ignore[untyped-decorator]  # the address is the proof, and no cookie is needed
@public(LINK)
def follow(token: str) -> Response:
    """Show a case to the complainant who holds its private link, and take their steps."""
    if request.method == "POST":
        # Nobody is signed in, so steps are limited by network and by link.
        count_step(token)
    try:
        reading = get_by_token(token)
    except NotFoundError:
        ended = find_ended_link(token)
        return page("conduct/no_link.html", status=410 if ended else 404, ended=ended)
    return _page(reading, Author(Side.COMPLAINANT), {"token": token}, meta={"csrf": False})


@bp.get("/complaint/<token>/files/<int:file_id>")
@public(LINK)
def linked_file(token: str, file_id: int) -> Response:
    return _send(get_by_token(token), file_id)


def _send(reading: CaseReading, file_id: int) -> Response:
    found = get_file(reading, file_id)
    return send(found.name, found.media_type, found.content, inline=True)


def _asked_step(side: Side) -> Step | None:
    step = next((each for each in STEPS if each == request.args.get("do")), None)
    if step is not None and side not in STEPS[step][0]:
        raise NotAllowedError
    return step


def _page(reading: CaseReading, author: Author, where: dict[str, Any], **options: Any) -> Response:
    """Show the case as this side reads it, and take the step whose form was sent. ``where`` is the case's address."""
    case, side = reading
    step = _asked_step(side)
    position = position_of(case)
    offers = labels.OFFERS_TO_ASKER if author.user_id == case.asked_by else labels.OFFERS
    form = None
    notes: list[str] = []
    # A form that was sent too late is shown again with the refusal, so that nothing typed is lost.
    if step is not None and (request.method == "POST" or may_take_step(position, step, side)):
        form, notes = form_of(reading, position, step, **options)
        in_time = form.is_submitted() and accepted(form, lambda: check_step(position, step, side))
        done = labels.DONE[Step.REQUEST] if needs_second_person(position, step, side) else offers[step].done
        if in_time and submitted(form, lambda: _take(form, author, case, step), done):
            return _back(case, where)
        form.ask_for_files_again()
        # The form answers to what the page shows now, when it is sent again.
        if "seen" in form:
            form.seen.data = key_shown(case, step)
    previews = list_unpassed(case) if step in {Step.ADMIT, Step.PASS_ON} else []
    offered = [candidate for candidate in STEPS if may_take_step(position, candidate, side)]
    if Step.APPROVE in offered and author.user_id == case.asked_by:
        offered.remove(Step.APPROVE)
    # One request waits at a time.
    if case.asked_step is not None:
        offered = [candidate for candidate in offered if not needs_second_person(position, candidate, side)]
    by_link = "token" in where
    return page(
        "conduct/case.html",
        form=form,
        step=step if form else None,
        notes=notes,
        where=where,
        by_link=by_link,
        link=address(f"/complaint/{case.token}") if by_link else "",
        at=position,
        turn=whose_turn(position),
        has_answered=any(
            sitter.user_id == author.user_id and sitter.side is side and sitter.agrees is not None
            for sitter in case.sitters
        ),
        offered=offered,
        publish_by=find_publication_day(case),
        may_be_guessed=may_be_guessed(case),
        previews=previews,
        unanswered=list_unanswered(case),
        warnings=list_warnings(case, previews),
        asked=read_request(case) if side is Side.OFFICE else {},
        asked_report=name_reports(case).get(read_request(case).get("which", 0)),
        offers=offers,
        labels=labels,
        **_describe_answerers(case, side),
        **describe_case(reading),
        **_describe_for_page(reading),
    )


def _describe_answerers(case: Case, side: Side) -> dict[str, Any]:
    if side is not Side.OFFICE or case.asked_step is None:
        return {}
    names = [user.name for user in list_answerers(case)]
    return {"answerers": names, "missing": None if names else describe_missing_answerer(case)}


def _take(form: StepForm, author: Author, case: Case, step: Step) -> None:
    """Take the step with what the form holds. After a doubt, the form offers the box that confirms it."""
    old_token = case.token
    try:
        take(author, case, step, **form.values())
    except DoubtError:
        form.has_doubts = True
        raise
    is_new_link = case.token not in {None, old_token}
    if is_new_link and author.side is Side.OFFICE and not case.email:
        link = address(f"/complaint/{case.token}")
        flash_message(_("Give the complainant this link. It will not be shown again: %(link)s", link=link), kind="info")


def _back(case: Case, where: dict[str, Any]) -> Response:
    """Redirect to the case, or home if the step has taken it from the actor, as leaving the panel does."""
    if "token" in where and case.token:
        # The step may have replaced the link.
        where = {"token": case.token}
    if "token" in where or may_read_case(actor(), case):
        return redirect(url_for(request.endpoint or "", **where), code=303)
    return redirect(url_for("overview.home"), code=303)


def describe_case(reading: CaseReading) -> dict[str, Any]:
    """Return the parts of the case that this side may read, for its page and for its printed copy."""
    case, side = reading
    # The complainant's name is withheld from the member and the panels, unless they agreed to show it.
    name = case.name if case.name_shown or side in KNOWING else ""
    return {
        "case": case,
        "side": side,
        "papers": list_papers(reading),
        "name": name,
        "complainant": _name_complainant(case, name),
        "reports": reports_of(case, today_here(), preview=True),
        "name_file": name_file,
    }


def _name_complainant(case: Case, name: str) -> str:
    match case.source:
        case Source.PERSON:
            return name or (_("Name known only to the secretariat") if case.name else _("No name given"))
        case Source.OFFICE:
            return str(_("Secretariat"))
        case Source.SELF:
            return str(_("The member itself"))
    return case.complainant.name if case.complainant else ""


def _describe_for_page(reading: CaseReading) -> dict[str, Any]:
    case, side = reading
    manages = side is Side.OFFICE
    draft = case.draft
    # Days that an older version began run on without any record of a notice, so the secretariat is warned instead.
    has_no_record = manages and case.told and case.state is not State.CLOSED and not case.notices
    return {
        # Complainant and secretariat also see how the member reads it.
        "passed": {entry.id: as_passed_on(case, entry).text for entry in list_for_member(case)},
        # A draft ruling is secret to the panel that is writing it.
        "draft": draft if draft is not None and draft.side is side else None,
        "benches": {bench_side: list_bench(case, bench_side) for bench_side in BENCHES.values()},
        # The member's earlier breach is not for the complainant.
        "earlier": find_earlier(case) if case.clause and side is not Side.COMPLAINANT else None,
        # Before admitting a complaint, the secretariat looks for duplicates.
        "others": list_others(actor(), case) if manages and case.state is State.RECEIVED else (),
        "linked": list_linked(actor(), case) if manages else (),
        "may_be_untold": has_no_record and not list_readers(case, Side.MEMBER),
    }
