"""Checking evidence and requests, and naming who does it."""

from functools import partial

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import fetch
from govern.services.attachments.queries import list_papers
from govern.services.cluster.queries import today_here
from govern.standards.actions.verdicts import check_evidence, check_request, name_checker
from govern.standards.forms.commitments import CheckerForm, VerdictForm
from govern.standards.models import Answer, Standard
from govern.standards.queries.checkers import (
    list_possible_checkers,
    list_unchecked,
    may_check_evidence,
    may_check_request,
    may_see_checks,
)
from govern.standards.queries.editions import get_by_code, in_force
from govern.standards.queries.evidence import get_proof
from govern.standards.queries.letters import LETTER_PLACE
from govern.standards.queries.questions import get_catalogue
from govern.standards.routes.blueprint import bp
from govern.standards.routes.evidence import evidence_page
from govern.standards.routes.tabs import list_tabs
from govern.standards.rules.access import may_draft_standard, may_read_answers
from govern.standards.rules.clauses import Clause
from govern.standards.rules.commitments import Proof
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import editing, submitted, text_value
from govern.web.pages import page
from govern.web.paging import PAGE_SIZE
from govern.web.shell import wants_fragment


@bp.get("/checks")
@allow(may_see_checks)
def checks() -> Response:
    """List the oldest evidence and requests that await the reader's verdict."""
    pieces, requests = list_unchecked(actor(), today_here(), PAGE_SIZE)
    tabs = list_tabs(in_force(today_here()))
    return page("standards/commitments/checks.html", pieces=pieces, requests=requests, most=PAGE_SIZE, tabs=tabs)


@bp.post("/evidence/<int:evidence_id>/verdict")
@allow(may_check_evidence, evidence=get_proof)
def judge_evidence(evidence: Proof) -> Response:
    form = VerdictForm()

    def act() -> None:
        check_evidence(actor(), evidence.id, form.verdict.data, text_value(form.note))

    if submitted(form, act, _("Saved.")):
        return _redirect_after_verdict(url_for(".evidence", evidence_id=evidence.id))
    return evidence_page(evidence, form)


@bp.route("/requests/<int:answer_id>", methods=["GET", "POST"])
@allow(may_check_request, answer=partial(fetch, Answer))
def judge_request(answer: Answer) -> Response:
    """Grant or refuse a member's request for an exception or an exemption."""
    form = VerdictForm()

    def act() -> None:
        check_request(actor(), answer, form.verdict.data, text_value(form.note))

    if submitted(form, act, _("Saved.")):
        return _redirect_after_verdict(url_for(".judge_request", answer_id=answer.id))
    readable_ids = [answer.letter_id] if answer.letter_id and may_read_answers(actor(), answer.member) else []
    return page(
        "standards/commitments/request.html",
        fragment="judged",
        form=form,
        answer=answer,
        clause=_find_clause(answer),
        scans=list_papers(LETTER_PLACE, readable_ids),
        enters=actor().is_staff,
    )


def _redirect_after_verdict(own_page: str) -> Response:
    """Let htmx show the verdict in place. A browser that loads a page anyway gets the list of what is left."""
    return redirect(own_page if wants_fragment() else url_for(".checks"), code=303)


def _find_clause(answer: Answer) -> Clause | None:
    """Return the clause in force that an answer is about, or None if it has changed since."""
    for questionnaire in get_catalogue(today_here()).current:
        if questionnaire.adopted.standard is answer.standard:
            for question in questionnaire.questions:
                if question.key == answer.words_hash:
                    return question.clause
    return None


@bp.route("/checks/<string:standard_id>/checker", methods=["GET", "POST"])
@allow(may_draft_standard, standard=get_by_code)
def checker(standard: Standard) -> Response:
    """Name who checks evidence and requests for this standard, beside the secretariat."""
    form = editing(CheckerForm, checker_id=standard.checker_id or 0)
    people = list_possible_checkers(today_here())
    choices = [SelectChoice(user.id, user.name) for user in people]
    form.checker_id.choices = [SelectChoice(0, _("Only the secretariat")), *choices]
    back = url_for(".matrix", standard=standard.code)
    if submitted(form, lambda: name_checker(actor(), standard, form.checker_id.data or None), _("Saved.")):
        return redirect(back, code=303)
    title = _("Checker for %(name)s", name=standard.title)
    crumbs = [(_("Compliance"), back)]
    lead = _(
        "This person can accept evidence or send it back, and decide requests for exceptions, just as the "
        "secretariat can."
    )
    return page("layouts/form.html", form=form, title=title, lead=lead, crumbs=crumbs, submit=_("Save"), back=back)
