"""A case on one page, for those who are signed in and for the holder of its private link."""

from typing import Any

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from govern.conduct import queries
from govern.conduct.actions import Hand, take
from govern.conduct.models import Case
from govern.conduct.queries import Opened, list_bench, list_readers, report_of
from govern.conduct.routes import bp, labels
from govern.conduct.routes.complaining import count_step
from govern.conduct.routes.steps import form_of
from govern.conduct.rules import BENCHES, STEPS, Report, Side, State, Step, check_step, may_take, whose_turn
from govern.config import address
from govern.extensions import csrf
from govern.kernel.errors import NotAllowedError, NotFoundError
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send
from govern.services.files.rules import SUFFIXES
from govern.web.access import actor, allow, public
from govern.web.forms import accepted, submitted
from govern.web.pages import page

LINK = "Whoever holds the private link of a complaint may follow it, and take the complainant's steps"


@bp.route("/cases/<int:case_id>", methods=["GET", "POST"])
@allow(queries.may_open, case=queries.get_case)
def show(case: Case) -> Response:
    """``?do=`` names the step whose form stands on it."""
    opened, me = _opened(case), actor()
    hand = Hand(opened.side, me.user_id, me.name)
    return _page(opened, hand, {"case_id": case.id})


@bp.get("/cases/<int:case_id>/files/<int:file_id>")
@allow(queries.may_open, case=queries.get_case)
def file(case: Case, file_id: int) -> Response:
    return _send(_opened(case), file_id)


def _opened(case: Case) -> Opened:
    found = queries.find_case(actor(), case.id)
    if found is None:
        raise NotFoundError
    return found


@bp.route("/complaint/<token>", methods=["GET", "POST"])
@csrf.exempt  # type: ignore[untyped-decorator]  # the address is the proof, and no cookie is needed
@public(LINK)
def follow(token: str) -> Response:
    if request.method == "POST":
        count_step(token)
    return _page(queries.get_by_token(token), Hand(Side.COMPLAINANT), {"token": token}, meta={"csrf": False})


@bp.get("/complaint/<token>/files/<int:file_id>")
@public(LINK)
def linked_file(token: str, file_id: int) -> Response:
    return _send(queries.get_by_token(token), file_id)


def _send(opened: Opened, file_id: int) -> Response:
    found = queries.get_file(opened, file_id)
    name = f"{opened.case.number}-{found.id}{SUFFIXES[found.media_type]}"
    return send(name, found.media_type, found.content, inline=True)


def _asked_step(side: Side) -> Step | None:
    step = next((each for each in STEPS if each == request.args.get("do")), None)
    if step is not None and side not in STEPS[step][0]:
        raise NotAllowedError
    return step


def _page(opened: Opened, hand: Hand, where: dict[str, Any], **options: Any) -> Response:
    """A form that was sent too late is shown with the refusal, so that nothing typed is lost."""
    (case, side), step = opened, _asked_step(opened.side)
    at, form, notes = queries.position_of(case), None, list[str]()
    if step is not None and (request.method == "POST" or may_take(at, step, side)):
        form, notes = form_of(opened, at, step, **options)
        in_time = form.is_submitted() and accepted(form, lambda: check_step(at, step, side))
        if in_time and submitted(form, lambda: take(hand, case, step, **form.values()), labels.DONE[step]):
            return _back(case, where)
        if "seen" in form:
            form.seen.data = case.draft.id if case.draft else 0
    by_link = "token" in where
    return page(
        "conduct/case.html",
        form=form,
        step=step if form else None,
        notes=notes,
        where=where,
        by_link=by_link,
        link=address(f"/complaint/{case.token}") if by_link else "",
        at=at,
        turn=whose_turn(at),
        has_answered=any(
            each.user_id == hand.user_id and each.side is side and each.agrees is not None for each in case.sitters
        ),
        offered=[each for each in STEPS if may_take(at, each, side)],
        words=labels,
        **_papers(opened),
    )


def _back(case: Case, where: dict[str, Any]) -> Response:
    """Whoever has left the panel, say, reads the case no longer."""
    if "token" in where or queries.may_open(actor(), case):
        return redirect(url_for(request.endpoint or "", **where), code=303)
    return redirect(url_for("overview.home"), code=303)


def _papers(opened: Opened) -> dict[str, Any]:
    """What this side reads."""
    case, side = opened
    manages, draft = side is Side.OFFICE, case.draft
    unreached = manages and case.told and case.state is not State.CLOSED and not list_readers(case, Side.MEMBER)
    return {
        "case": case,
        "side": side,
        "entries": queries.list_entries(opened),
        "name": case.name if case.name_shown or manages or side is Side.COMPLAINANT else "",
        "draft": draft if draft is not None and draft.side is side else None,
        "benches": {each: list_bench(case, each) for each in BENCHES.values()},
        "report": report_of(case, today_here()) if case.report in {Report.SHOWN, Report.PUBLISHED} else None,
        "earlier": queries.find_earlier(case) if case.clause and side is not Side.COMPLAINANT else None,
        "others": queries.list_others(actor(), case) if manages and case.state is State.RECEIVED else (),
        "unreached": unreached,
        "suffixes": SUFFIXES,
    }
