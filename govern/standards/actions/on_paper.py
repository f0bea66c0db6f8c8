"""A decision on paper puts an edition of a standard in force."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.paper_decisions.signals import DraftKind, Wording
from govern.services.attachments.actions import erase_version
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import today_here
from govern.services.deletions.queries import list_uses
from govern.standards.actions.editions import check_ready, move_edition, revise_edition, title_of_motion
from govern.standards.actions.reminders import count_soon
from govern.standards.models import Answer, Edition, EvidenceClause
from govern.standards.queries.documents import find_edition_paper
from govern.standards.queries.editions import Course, Draft, find_course, list_courses
from govern.standards.rules.blocks import without_asides
from govern.standards.signals import edition_cited
from govern.voting.votes.actions.deleting import delete_draft, deletion_of_draft
from govern.voting.votes.models import Motion, PaperDecision, Vote
from govern.voting.votes.queries.decisions import check_not_older
from govern.voting.votes.queries.main_document import find_main_paper
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import lock_motion, votes_of
from govern.voting.votes.rules.lifecycle import Room


def take_back_vote(actor: Actor, draft: Draft) -> None:
    """Delete the vote that was prepared for a draft, if it has one. The draft keeps the motion's text and file."""
    if draft.motion is None:
        return
    if draft.is_waiting:
        raise InputError(_("The text has not been replaced yet. Check the points below and confirm the new text."))
    edition = draft.edition
    motion = lock_motion(draft.motion.id)
    edition.motion_id = None
    # The edition's own text also has the corrections, which a motion lacks.
    if draft.text != without_asides(edition.text):
        revise_edition(
            actor, edition, label=edition.label, text=draft.text, from_on=edition.from_on, months=edition.months
        )
    if paper := find_main_paper(motion.id, motion.text):
        erase_version(actor, paper)
    db.session.flush()
    vote = votes_of(motion.id)[-1]
    if list_uses(deletion_of_draft(vote)):
        raise RuleBrokenError(
            _(
                "The draft vote on this text is in use. First remove the vote from any agenda or minutes, and "
                "remove its other documents."
            )
        )
    delete_draft(actor, vote)


def _describe(edition_id: int) -> Wording:
    edition = fetch(Edition, edition_id)
    # The draft's own page asks whether a text without clauses is meant so.
    check_ready(edition, without_clauses=True, on_paper=True)
    return Wording(title_of_motion(edition), without_asides(edition.text))


def _check(entry: PaperDecision) -> None:
    _check_not_older(list_courses(today_here()), fetch(Edition, entry.draft_id), entry.decided_on)


def check_not_overtaken(_vote: Vote, planned: Opening) -> None:
    """Refuse an edition in the minutes of a past meeting if another one has been adopted since."""
    is_standard = any(subject.kind == "standard" for subject in planned.subjects)
    if not is_standard or planned.room is not Room.PAPER or planned.day >= today_here():
        return
    courses = list_courses(today_here())
    if course := find_course(courses, planned.motion.id):
        _check_not_older(courses, course.edition, planned.day)


def _check_not_older(courses: Sequence[Course], edition: Edition, decided_on: date) -> None:
    for course in courses:
        if course.standard.id == edition.standard_id and course.adoptions:
            check_not_older(decided_on, course.decision)


def _adopt(actor: Actor, entry: PaperDecision) -> Motion:
    edition = fetch(Edition, entry.draft_id)
    count_soon(f"recorded:{entry.id}")
    return move_edition(actor, edition.standard, edition, mover="")


def _check_undo(entry: PaperDecision) -> None:
    edition = fetch(Edition, entry.draft_id)
    uses = (
        select(Answer.id).where(
            Answer.standard_id == edition.standard_id, Answer.given_at >= entry.paper_vote.settled_at
        ),
        select(EvidenceClause.evidence_id).where(EvidenceClause.edition_id == edition.id),
        select(Edition.id).where(Edition.standard_id == edition.standard_id, Edition.motion_id > entry.motion_id),
    )
    is_used = any(db.session.scalar(use.limit(1)) for use in uses)
    if is_used or any(edition_cited.send(edition)):
        raise RuleBrokenError(
            _("This cannot be undone: answers, evidence, a complaint or a later edition depend on this standard.")
        )


def _undo(_actor: Actor, entry: PaperDecision) -> None:
    """Make the edition a draft again."""
    fetch(Edition, entry.draft_id).motion_id = None
    count_soon(f"undone:{entry.id}")


def _find_document(edition_id: int, text: str) -> Attachment | None:
    edition = db.session.get(Edition, edition_id)
    return find_edition_paper(edition, text) if edition else None


EDITION_DRAFT = DraftKind(
    purpose="standard",
    describe=_describe,
    check=_check,
    adopt=_adopt,
    check_undo=_check_undo,
    undo=_undo,
    find_document=_find_document,
)
