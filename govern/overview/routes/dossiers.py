"""One decision with everything around it: as a page, on paper, and as the PDF that exports hold."""

from collections.abc import Callable, Sequence
from json import loads
from typing import Any, NamedTuple

from flask import make_response, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.finance.invoices.queries.papers import sender_on
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.overview import rules, signals
from govern.overview.queries.dossier import (
    Declared,
    Dossier,
    bundle,
    decision_of,
    get_declared,
    get_declared_sheet,
    load_dossier,
)
from govern.overview.routes import bp
from govern.overview.routes.register import ACTS, EFFECTS, OUTCOMES, effect_tag
from govern.overview.rules import BY_REVIEW, DecisionState
from govern.reviews.rules import ReviewState
from govern.reviews.rules import may_read as may_read_reviews
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.files.routes import send, send_pdf, why_no_pdf
from govern.tasks.rules import is_overdue
from govern.voting.bylaws.queries import noun_of
from govern.voting.elections.models import Contest
from govern.voting.elections.queries import lot_of
from govern.voting.elections.routes import labels as contest_words
from govern.voting.elections.rules import contest_to_dict, labels_of, question_of
from govern.voting.votes.models import RegisterAct
from govern.voting.votes.queries.decisions import ActLine, DossierContents, RollEntry, get_decision, in_words
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.routes.labels import VOTED, why_no_vote
from govern.voting.votes.routes.results import glance_at, own_vote
from govern.voting.votes.rules.access import is_closed_to, sees_reasons
from govern.voting.votes.rules.decisions import may_manage_register, steps_of
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.pdf import Document, PdfMissingError, render, render_document, render_print

PAPER = "overview/dossier.html"
ON_PAPER = 1000
"""Electors that are printed; an export lists every one of them in roll.json."""
REVIEW_WORDS = {
    ReviewState.RUNNING: ("info", lazy("Running")),
    ReviewState.PAUSED: ("warn", lazy("Paused")),
    ReviewState.NO_OBJECTION: ("ok", lazy("No objection")),
    ReviewState.DEEMED: ("ok", lazy("No answer, counts as no objection")),
    ReviewState.OBJECTED: ("bad", lazy("Objected")),
    ReviewState.WITHDRAWN: ("mute", lazy("Withdrawn")),
}
CLERK = Actor(0, "Govern", Capacity.STAFF, "staff", "Export", frozenset({Role.SECRETARIAT}))
"""For whom an export is printed: whoever holds its file reads all of it."""


class Before(NamedTuple):
    """What an area tells of the time before a vote: a template for the page, one for the paper, and what both show."""

    page: str
    paper: str
    shown: Callable[[DossierContents], dict[str, Any]]


@bp.get("/decisions/<string:decision_id>")
@allow(rules.may_read_register, decision=get_declared)
def decision(decision: Declared) -> Response:
    """One dossier: text, discussion, rule, roll, result, reviews, minutes, tasks."""
    if is_closed_to(actor(), decision.sheet):
        return page("overview/closed_decision.html", sheet=decision.sheet)
    today = today_here()
    told = _page_values(load_dossier(actor(), decision.sheet, today), actor())
    mine = told["papers"].own
    if mine and told["roll"]:
        told["roll"].sort(key=lambda line: line[0] != mine.elector)
    return page(
        "overview/decision.html",
        may_manage_members=may_manage_register(actor()),
        may_export=rules.may_export(actor()),
        opens_reviews=may_read_reviews(actor()),
        is_overdue=is_overdue,
        today=today,
        notes=decision.notes.told_to(actor()),
        chain=decision.chain,
        mine=own_vote(mine.elector, mine.choice, mine.ballot) if mine else None,
        counted=url_for("votes.count", vote_id=decision.sheet.vote.id),
        corrected=decision.corrected if may_manage_register(actor()) else None,
        **told,
    )


@bp.get("/decisions/<string:decision_id>/dossier")
@allow(rules.may_read_dossier, decision=get_declared)
def dossier(decision: Declared) -> Response:
    return make_response(render_print(PAPER, notice=why_no_pdf(), **_on_paper(decision, actor())))


@bp.get("/decisions/<string:decision_id>/dossier.pdf")
@allow(rules.may_read_dossier, decision=get_declared)
def dossier_pdf(decision: Declared) -> Response:
    number = decision_of(decision.sheet).number
    paper = Document(render_document(PAPER, **_on_paper(decision, actor())))
    return send_pdf(paper, f"decision-{number}", url_for("overview.dossier", decision_id=number))


class Press:
    """Prints dossiers for an export, also outside a request.

    ``missing``: why there are none, where the server cannot make PDF files.
    """

    def __init__(self) -> None:
        self.missing = ""

    def dossier(self, sheet: VoteDetail) -> bytes | None:
        if self.missing:
            return None
        with formats.in_zone(get_cluster().zone):
            paper = Document(
                render_document(PAPER, **_on_paper(get_declared(decision_of(sheet).number), CLERK, official=True))
            )
        try:
            return render(paper)
        except PdfMissingError as missing:
            self.missing = str(missing)
            return None


def decision_href(decision_id: int) -> str:
    """Address of the dossier of the decision with this key; NotFoundError when there is none."""
    return url_for("overview.decision", decision_id=get_decision(decision_id).number)


def _on_paper(declared: Declared, reader: Actor, *, official: bool = False) -> dict[str, Any]:
    cluster = get_cluster()
    today = clock.today(cluster.zone)
    found = load_dossier(reader, declared.sheet, today, electors=ON_PAPER, official=official)
    with translated_for():
        told = _page_values(found, reader)
        told["steps"] = in_words(declared.sheet, steps_of(loads(decision_of(declared.sheet).result)))
    return told | {"notes": declared.notes.told_to(reader), "sender": sender_on(today), "language": cluster.locale}


def _page_values(dossier: Dossier, reader: Actor) -> dict[str, Any]:
    """What the page and the paper show, without any address: paper has none."""
    sheet, decision, papers = dossier.sheet, dossier.decision, dossier.papers
    result = loads(decision.result)
    noun = noun_of(sheet.body_kind)
    asked = None if sheet.vote.kind is VoteKind.MOTION else db.session.get(Contest, sheet.vote.id)
    frozen = loads(asked.frozen) if asked else {}
    return {
        "decision": decision,
        "dossier": dossier,
        "papers": papers,
        "outcome": OUTCOMES[decision.outcome],
        "effect": effect_tag(dossier.state, dossier.effect),
        "rule": question_of(frozen, sheet.rule, noun) if asked else sheet.rule.sentences(noun),
        **({} if asked else glance_at(sheet.rule, result)._asdict()),
        "contest": contest_to_dict(frozen, result, lot_of(asked)) if asked else None,
        "say": contest_words,
        "lines": _lines(dossier),
        "reviews": [(line, *REVIEW_WORDS[line.state]) for line in dossier.reviews],
        "acts": _acts(dossier.acts, decision.number),
        **_before(papers),
        "roll": [(entry.elector, *_said(entry, sheet, frozen, reader)) for entry in papers.roll],
        "sealed": sorted(entry.commitment for entry in papers.roll if entry.commitment),
        "currency": get_cluster().currency,
    }


def _before(papers: DossierContents) -> dict[str, Any]:
    """What went before the vote, as the areas that know it tell it."""
    parts = list(signals.before_vote.all().values())
    shown: dict[str, Any] = {"before": parts}
    for part in parts:
        shown |= part.shown(papers)
    return shown


def _lines(dossier: Dossier) -> list[tuple[Any, str, str]]:
    """(subject, tone, word): each line or standard with what it may be used for now."""
    found = []
    for subject in dossier.sheet.beside(dossier.papers.subjects):
        effect = BY_REVIEW[dossier.effect.of(subject.code).state]
        if dossier.state in {DecisionState.ANNULLED, DecisionState.NONE}:
            effect = dossier.state
        found.append((subject, EFFECTS[effect][0], str(EFFECTS[effect][1])))
    return found


def _acts(lines: Sequence[ActLine], number: str) -> list[dict[str, Any]]:
    """Entries of the register: of this decision, and about others that it did; what ends one stands by it."""
    ends = {line.act.ends_id: line.act for line in lines if line.act.ends_id is not None}
    return [_act(line, number, ends.get(line.act.id)) for line in lines if line.act.ends_id is None]


def _act(line: ActLine, number: str, end: RegisterAct | None) -> dict[str, Any]:
    own = line.number == number
    other = line.by_number if own else line.number
    return {"word": str(ACTS[line.act.kind]), "own": own, "other": other, "act": line.act, "end": end}


def _said(entry: RollEntry, sheet: VoteDetail, frozen: dict[str, Any], reader: Actor) -> tuple[str, str, str]:
    """(tone, word, note) of what an elector did; of a secret ballot only that it was cast."""
    elector = entry.elector
    if elector.recused:
        return "mute", _("Conflict of interest"), elector.recusal_ground
    if not elector.entitled:
        return "mute", _("No vote"), why_no_vote(elector, sheet.vote) if sees_reasons(reader) else ""
    if sheet.vote.secret:
        return ("ok", _("Voted"), "") if entry.commitment else ("", _("Did not vote"), "")
    if sheet.vote.unnamed and entry.choice is None:
        return "", _("Not recorded by name"), ""
    if entry.content is not None:
        return "", contest_words.in_a_row(entry.content, labels_of(frozen)), ""
    return (VOTED[entry.choice][0], str(VOTED[entry.choice][1]), "") if entry.choice else ("", _("Did not vote"), "")


# --- The bundle of a decision to take away: what `govern export` writes, for whoever has no command line.


@bp.get("/decisions/<string:decision_id>/bundle.zip")
@allow(rules.may_export, decision=get_declared_sheet)
def bundle_file(decision: VoteDetail) -> Response:
    """Everything the decision rests on, as one file that `govern verify` recomputes offline."""
    found = decision_of(decision)
    data = bundle([found], in_folders=False, paper=Press().dossier)
    return send(f"decision-{found.number}.zip", "application/zip", data)
