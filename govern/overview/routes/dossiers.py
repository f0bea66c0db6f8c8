"""One decision with everything around it: as a page, on paper, and as the PDF that exports hold."""

from collections.abc import Sequence
from functools import partial
from json import loads
from typing import Any, NamedTuple

from flask import make_response, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from werkzeug.wrappers import Response

from govern.finance.invoices.queries.papers import sender_on
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.queries.decided import find_item_to_correct
from govern.meetings.rules.access import may_manage_meetings
from govern.overview.queries.dossier import DeclaredVote, Dossier, decision_of, get_decision_head, load_dossier
from govern.overview.routes.blueprint import bp
from govern.overview.routes.decision_rows import EFFECTS, OUTCOMES, effect_tag
from govern.overview.routes.register_entries import ACTS
from govern.overview.rules.access import may_export_decision, may_read_dossier, may_read_register
from govern.overview.rules.decision_state import BY_ACT, BY_REVIEW, DecisionState
from govern.reviews.queries.reviews import ReviewLine, group_lines
from govern.reviews.queries.wording import ANSWER_WAITS, name_reservation, write_out_letters
from govern.reviews.routes.reservations import show_reservations
from govern.reviews.rules.access import may_read_reviews
from govern.reviews.rules.clock import ReviewState
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.files.routes import send_made_pdf, why_no_pdf
from govern.tasks.rules import is_overdue
from govern.voting.bylaws.queries.profiles import noun_of
from govern.voting.elections.queries.contests import get_contest, lot_of
from govern.voting.elections.routes import labels as contest_words
from govern.voting.elections.rules.certificates import contest_to_dict, question_of
from govern.voting.elections.rules.freezing import labels_of
from govern.voting.votes.models import Elector
from govern.voting.votes.queries.certificates import translate_sentences
from govern.voting.votes.queries.decisions import get_decision, list_entries_behind
from govern.voting.votes.queries.dossiers import RollEntry
from govern.voting.votes.queries.main_document import find_main_paper
from govern.voting.votes.queries.reach import reach_of_vote
from govern.voting.votes.queries.register import ActLine, find_later_edition
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.routes.labels import VOTED, why_no_vote
from govern.voting.votes.routes.printed_document import PrintedDocument, for_printing, render_with_document
from govern.voting.votes.routes.results import glance_at, own_vote
from govern.voting.votes.routes.wording import Mark, changed_by
from govern.voting.votes.rules.access import is_closed_to, may_read_why_no_vote, may_see_roll
from govern.voting.votes.rules.decisions import may_manage_register
from govern.voting.votes.rules.lifecycle import Choice, VoteKind
from govern.voting.votes.rules.results import steps_of
from govern.voting.votes.signals import before_vote
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.pdf import PdfMissingError, render_document, render_print

PAPER = "overview/dossier.html"
ON_PAPER = 1000
"""Electors that are printed; an export lists every one of them in roll.json."""
REVIEW_WORDS = {
    ReviewState.UNTOLD: ("warn", _l("Not notified yet")),
    ReviewState.RUNNING: ("info", _l("In progress")),
    ReviewState.PAUSED: ("warn", _l("Paused")),
    ReviewState.NO_OBJECTION: ("ok", _l("No objection")),
    ReviewState.DEEMED: ("ok", _l("No response, treated as no objection")),
    ReviewState.OBJECTED: ("bad", _l("Objection raised")),
    ReviewState.WITHDRAWN: ("mute", _l("Withdrawn")),
}
CLERK = Actor(
    user_id=0,
    name="Govern",
    capacity=Capacity.STAFF,
    capacity_key="staff",
    label="Export",
    roles=frozenset({Role.SECRETARIAT}),
)
"""The reader for whom an export is printed. Whoever holds the bundle can read all of it anyway."""


class RollRow(NamedTuple):
    """What one elector did, as the roll shows it."""

    elector: Elector
    tone: str
    word: str
    note: str = ""
    voter: str | None = None


class SubjectRow(NamedTuple):
    """A budget line or a standard of the decision, with whether it is in force."""

    subject: Any
    tone: str
    word: str


@bp.get("/decisions/<number:decision_id>")
@allow(may_read_register, decision=get_decision_head)
def decision(decision: DeclaredVote) -> Response:
    """Show the dossier: text, discussion, rule, roll, result, reviews, minutes and tasks."""
    reader = actor()
    if is_closed_to(reader, decision.detail):
        return page("overview/closed_decision.html", detail=decision.detail)
    today = today_here()
    dossier = load_dossier(reader, decision.detail, today)
    values = _page_values(dossier, decision.acts, reader)

    own_entry = dossier.papers.own
    mine = None
    if own_entry is not None:
        mine = own_vote(own_entry.elector, corrected_answer(decision.detail, own_entry), own_entry.ballot)
        # The reader's own line comes first.
        values["roll"].sort(key=lambda row: row.elector != own_entry.elector)

    # One subject without money needs no table: the head of the page and the reviews say all that it would.
    subject_rows = values["lines"]
    if len(subject_rows) == 1 and not subject_rows[0].subject.total_minor:
        subject_rows = []
    changing_numbers = [] if dossier.hidden else changed_by(decision.detail.words, decision.detail.motion.id)

    later_edition = ""
    if dossier.state is DecisionState.SUPERSEDED:
        later_edition = find_later_edition(dossier.decision.id, today)

    item_to_correct = None
    if dossier.decision.stated and decision.detail.vote.annulled_at and may_manage_meetings(reader):
        item_to_correct = find_item_to_correct(dossier.decision)

    keeps_register = may_manage_register(reader)
    return page(
        "overview/decision.html",
        later_edition=later_edition,
        may_manage_register=keeps_register,
        may_export=may_export_decision(reader),
        reservations=show_reservations(dossier.reservations, is_hidden=dossier.hidden),
        is_overdue=is_overdue,
        today=today,
        notes=decision.notes.told_to(reader),
        chain=decision.chain,
        replaces=decision.replaces,
        replaced_by=decision.replaced_by,
        item_to_correct=item_to_correct,
        mine=mine,
        read_reach=partial(reach_of_vote, decision.detail.vote),
        may_see_roll=may_see_roll(reader, decision.detail),
        subject_rows=subject_rows,
        held_lines=_mark_held_lines(dossier),
        changed_by=changing_numbers,
        counted=url_for("votes.count", vote_id=decision.detail.vote.id),
        corrected=decision.corrected if keeps_register else None,
        **values,
    )


@bp.get("/decisions/<number:decision_id>/dossier")
@allow(may_read_dossier, decision=get_decision_head)
def dossier(decision: DeclaredVote) -> Response:
    values = _on_paper(decision, actor())
    printed = for_printing(_find_document(values["dossier"]))
    return make_response(render_print(PAPER, notice=why_no_pdf(), printed=printed, **values))


@bp.get("/decisions/<number:decision_id>/dossier.pdf")
@allow(may_read_dossier, decision=get_decision_head)
def dossier_pdf(decision: DeclaredVote) -> Response:
    number = decision_of(decision.detail).number
    values = _on_paper(decision, actor())
    paper = _find_document(values["dossier"])

    def write_html(printed: PrintedDocument | None) -> str:
        return render_document(PAPER, printed=printed, **values)

    instead = url_for("overview.dossier", decision_id=number)
    return send_made_pdf(lambda: render_with_document(paper, write_html), f"decision-{number}", instead)


def _find_document(dossier: Dossier) -> Attachment | None:
    """Return the file that was voted on, unless the text is kept from this reader."""
    return None if dossier.hidden else find_main_paper(dossier.detail.motion.id, dossier.detail.text)


class DossierPrinter:
    """Prints the dossiers of an export. It works outside a request too."""

    def __init__(self) -> None:
        self.missing = ""
        """Why there are no dossiers, once it has turned out that the server cannot make PDF files."""

    def dossier(self, detail: VoteDetail) -> bytes | None:
        if self.missing:
            return None
        declared = get_decision_head(decision_of(detail).number)
        values = _on_paper(declared, CLERK, official=True)

        def write_html(printed: PrintedDocument | None) -> str:
            return render_document(PAPER, printed=printed, **values)

        try:
            return render_with_document(_find_document(values["dossier"]), write_html)
        except PdfMissingError as missing:
            self.missing = str(missing)
            return None


def decision_href(decision_id: int) -> str:
    """Return the address of the decision with this id, or raise NotFoundError."""
    found = get_decision(decision_id)
    if not found.numbered:
        return url_for("votes.show", vote_id=found.vote_id)
    return url_for("overview.decision", decision_id=found.number)


def _on_paper(declared: DeclaredVote, reader: Actor, *, official: bool = False) -> dict[str, Any]:
    """Return the values for the printed dossier, which is in the cluster's language whoever prints it."""
    today = today_here()
    dossier = load_dossier(reader, declared.detail, today, electors=ON_PAPER, official=official)
    with translated_for():
        values = _page_values(dossier, declared.acts, reader)
        values["steps"] = []
        if not dossier.decision.recorded:
            steps = steps_of(loads(dossier.decision.result))
            values["steps"] = translate_sentences(declared.detail, steps)
    values["notes"] = declared.notes.told_to(reader)
    values["replaces"] = declared.replaces
    values["replaced_by"] = declared.replaced_by
    values["sender"] = sender_on(today)
    values["today"] = today
    values["language"] = get_cluster().locale
    return values


def _page_values(dossier: Dossier, acts: Sequence[ActLine], reader: Actor) -> dict[str, Any]:
    """Return what both the page and the paper show. It has no links, because paper is also made outside a request."""
    detail = dossier.detail
    papers = dossier.papers
    result = loads(dossier.decision.result)
    voters = noun_of(detail.body_kind)
    values: dict[str, Any] = {
        "decision": dossier.decision,
        "dossier": dossier,
        "papers": papers,
        "outcome": OUTCOMES[dossier.decision.outcome],
        "effect": effect_tag(dossier.state, dossier.effect),
        "say": contest_words,
        "lines": _subject_rows(dossier, dossier.detail.beside(papers.subjects)),
        "reviews": [(review, *_tag_review(review.lead)) for review in group_lines(dossier.reviews)],
        "opens_reviews": may_read_reviews(reader),
        "write_out_letters": write_out_letters,
        "name_reservation": name_reservation,
        "acts": _register_entries(() if dossier.hidden else acts, dossier.decision.number),
        "sealed": sorted(entry.commitment for entry in papers.roll if entry.commitment),
        "currency": get_cluster().currency,
        "declined": [],
    }
    if dossier.decision.recorded:
        return values | {"entries": list_entries_behind(dossier.decision.id), "contest": None, "before": [], "roll": []}

    question: dict[str, Any] = {}
    if detail.vote.kind is not VoteKind.MOTION:
        asked = get_contest(detail.vote.id)
        contest = asked.contest
        question = loads(contest.frozen)
        values["declined"] = asked.declined
        values["rule"] = question_of(question, detail.rule, voters)
        values["contest"] = contest_to_dict(question, result, lot_of(contest))
    else:
        values["rule"] = detail.rule.sentences(voters)
        values["contest"] = None
        values |= glance_at(detail.rule, dossier.decision.shown_result)._asdict()

    # Optional packages, such as the discussion, add what happened before the vote.
    sections = list(before_vote.all().values())
    values["before"] = sections
    for section in sections:
        values |= section.shown(papers)
    values["roll"] = [_roll_row(entry, detail, question, reader) for entry in papers.roll]
    return values


def _mark_held_lines(dossier: Dossier) -> dict[str, Mark]:
    """Return by its code the tag of each subject that a review or an objection holds, unless it holds all alike."""
    rows = _subject_rows(dossier, dossier.papers.subjects)
    if len({row.word for row in rows}) == 1:
        return {}
    in_force = str(EFFECTS[DecisionState.IN_FORCE].word)
    return {row.subject.code: (row.tone, row.word) for row in rows if row.word != in_force}


def _subject_rows(dossier: Dossier, subjects: Sequence[Any]) -> list[SubjectRow]:
    rows = []
    state: DecisionState
    for subject in subjects:
        if dossier.state in {DecisionState.ANNULLED, DecisionState.ADVICE, DecisionState.NONE, *BY_ACT.values()}:
            state = dossier.state
        else:
            # Departments review each line by itself, so one can be in force while another is not.
            state = BY_REVIEW[dossier.effect.of(subject.code).state]
        tag = EFFECTS[state]
        rows.append(SubjectRow(subject, tag.tone, str(tag.word)))
    return rows


def _register_entries(lines: Sequence[ActLine], number: str) -> list[dict[str, Any]]:
    """Return the entries about this decision, and those by which it replaced or revoked another."""
    # An entry that ends another one is shown with that one, not as a line of its own.
    endings = {line.act.ends_id: line.act for line in lines if line.act.ends_id is not None}
    entries = []
    for line in lines:
        if line.act.ends_id is not None:
            continue
        is_about_this = line.number == number
        entry = {
            "word": str(ACTS[line.act.kind]),
            "own": is_about_this,
            "other": line.by_number if is_about_this else line.number,
            "act": line.act,
            "end": endings.get(line.act.id),
        }
        entries.append(entry)
    return entries


def corrected_answer(detail: VoteDetail, entry: RollEntry) -> Choice | None:
    """Return an elector's answer to a motion, after any correction of the hands."""
    corrections = decision_of(detail).count_corrections
    answer = entry.choice
    if corrections and not detail.vote.unnamed:
        answer = corrections[-1]["entered"].get(entry.elector.code, answer)
    return Choice(answer) if answer else None


def _roll_row(entry: RollEntry, detail: VoteDetail, question: dict[str, Any], reader: Actor) -> RollRow:
    """Word what an elector did. Of a secret ballot the roll says only that it was cast."""
    elector = entry.elector
    did_not_vote = RollRow(elector, "", _("Did not vote"))
    if elector.recused:
        return RollRow(elector, "mute", _("Conflict of interest"), elector.recusal_ground)
    if not elector.entitled:
        # The reason may be unpaid dues, which a competitor must not learn.
        reason = why_no_vote(elector, detail.vote) if may_read_why_no_vote(reader) else ""
        return RollRow(elector, "mute", _("No voting rights"), reason)
    if detail.vote.secret:
        return RollRow(elector, "ok", _("Voted")) if entry.commitment else did_not_vote
    if detail.vote.unnamed and entry.choice is None:
        return RollRow(elector, "", _("Not recorded by name"))
    if entry.content is not None:
        return RollRow(
            elector, "", contest_words.content_in_one_line(entry.content, labels_of(question)), voter=entry.voter
        )
    answer = corrected_answer(detail, entry)
    row = did_not_vote
    if answer:
        tone, word, _icon = VOTED[answer]
        row = RollRow(elector, tone, str(word), voter=entry.voter)
    return row if answer == entry.choice else row._replace(note=_("Corrected"))


def _tag_review(line: ReviewLine) -> tuple[str, str | LazyString]:
    if line.only_seems_silent:
        return "info", ANSWER_WAITS
    return REVIEW_WORDS[line.state]
