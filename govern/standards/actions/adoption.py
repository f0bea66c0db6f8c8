"""What a decision on an edition of a standard does. It is in force while the decision stands, once it is reviewed."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.services.attachments.actions import erase_version
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import get_department_by_id, today_here
from govern.services.deletions.queries import list_uses
from govern.standards.actions.editions import check_ready, draft_edition, move_edition, revise_edition, title_of_motion
from govern.standards.actions.files import copy_file
from govern.standards.actions.reminders import count_soon
from govern.standards.actions.standards import found_standard
from govern.standards.models import Answer, Edition, EvidenceClause, Standard
from govern.standards.queries.documents import find_edition_paper
from govern.standards.queries.editions import Draft, find_course, get_draft, list_courses
from govern.standards.rules.blocks import without_asides
from govern.standards.rules.codes import parts_of
from govern.standards.signals import edition_cited
from govern.voting.votes.actions.deleting import delete_draft, deletion_of_draft
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.decisions import check_not_older
from govern.voting.votes.queries.main_document import find_main_paper
from govern.voting.votes.queries.matters import Drafts, MatterKind, Settlement, Wording, has_subject, select_waiting
from govern.voting.votes.queries.votes import get_motion, lock_motion, votes_of
from govern.voting.votes.rules.subjects import SubjectDraft


def take_back_vote(actor: Actor, draft: Draft) -> None:
    """Delete the vote that was prepared for a draft, if it has one. The draft keeps the motion's text and file."""
    if draft.motion is None:
        return
    if draft.is_waiting:
        raise InputError(_("The text has not been replaced yet. Check the points below and confirm the new text."))
    _leave_motion(actor, draft)
    vote = votes_of(draft.motion.id)[-1]
    if list_uses(deletion_of_draft(vote)):
        raise RuleBrokenError(
            _(
                "The draft vote on this text is in use. First remove the vote from any agenda or minutes, and "
                "remove its other documents."
            )
        )
    delete_draft(actor, vote)


def _leave_motion(actor: Actor, draft: Draft) -> None:
    if draft.motion is None or draft.is_waiting:
        raise RuleBrokenError(_("This edition is no longer a draft. Propose an amendment or draft a new edition."))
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


def _describe(edition_id: int) -> Wording:
    edition = fetch(Edition, edition_id)
    # The draft's own page asks whether a text without clauses is meant so.
    check_ready(edition, without_clauses=True, on_paper=True)
    return Wording(title_of_motion(edition), without_asides(edition.text))


def _find_document(edition_id: int, text: str) -> Attachment | None:
    edition = db.session.get(Edition, edition_id)
    return find_edition_paper(edition, text) if edition else None


def _move(actor: Actor, edition_id: int) -> Motion:
    edition = fetch(Edition, edition_id)
    return move_edition(actor, edition.standard, edition, mover="")


def _find(vote: Vote, _subjects: Sequence[SubjectDraft]) -> int | None:
    course = find_course(list_courses(today_here()), vote.motion_id)
    return course.edition.id if course else None


def _check(edition_id: int, _body: Body, day: date) -> None:
    edition = fetch(Edition, edition_id)
    if edition.revision is not None:
        raise RuleBrokenError(
            _("A revised text is waiting to be confirmed. Select “Edit the text”, then confirm or delete it.")
        )
    for course in list_courses(today_here()):
        if course.standard.id == edition.standard_id and course.adoptions:
            check_not_older(day, course.decision)


def _carry_out(settlement: Settlement) -> None:
    if not settlement.decision.takes_effect:
        return
    count_soon(f"adopted:{settlement.vote.id}")
    subject = next(subject for subject in settlement.subjects if subject.kind == "standard")
    _enter_edition(settlement.vote, subject)


def _enter_edition(vote: Vote, subject: SubjectDraft) -> None:
    """Enter the text of an adopted motion among the standards, unless it was drafted there."""
    code, label = parts_of(subject.code)
    courses = list_courses(today_here())
    same_name = [course for course in courses if course.standard.code == code and course.edition.label == label]
    if any(course.vote is not None and course.vote.id == vote.id for course in same_name):
        return
    if same_name:
        # Another text has this label already.
        label = f"{label}-{vote.id}"
    standard = db.session.scalar(db.select(Standard).where(Standard.code == code))
    if standard is None:
        reviewers = [get_department_by_id(department_id) for department_id in subject.shares]
        standard = found_standard(SYSTEM, code=code, title=subject.title, reviewers=reviewers)
    edition = draft_edition(SYSTEM, standard, label=label, text=get_motion(vote.motion_id).text)
    edition.motion_id = vote.motion_id
    copy_file(SYSTEM, edition, find_main_paper(vote.motion_id, edition.text))


def _undo(_actor: Actor, decision: Decision) -> list[str]:
    # The edition before it is back.
    count_soon(f"undone:{decision.vote_id}")
    return []


def _check_unused(edition_id: int, decision: Decision) -> None:
    edition = fetch(Edition, edition_id)
    uses = (
        select(Answer.id).where(Answer.standard_id == edition.standard_id, Answer.given_at >= decision.declared_at),
        select(EvidenceClause.evidence_id).where(EvidenceClause.edition_id == edition.id),
        select(Edition.id).where(Edition.standard_id == edition.standard_id, Edition.motion_id > edition.motion_id),
    )
    is_used = any(db.session.scalar(use.limit(1)) for use in uses)
    if is_used or any(edition_cited.send(edition)):
        raise RuleBrokenError(
            _("This cannot be undone: answers, evidence, a complaint or a later edition depend on this standard.")
        )


def _release(_actor: Actor, edition_id: int) -> None:
    fetch(Edition, edition_id).motion_id = None


_WAITING = select_waiting(Edition.id, Standard.title + " " + Edition.label, "standard", Edition.made_at).where(
    Edition.standard_id == Standard.id, Edition.motion_id.is_(None), Edition.adopted_on.is_(None)
)

STANDARD = MatterKind(
    is_about=has_subject("standard"),
    carry_out=_carry_out,
    undo=_undo,
    binds_members=True,
    needs_notice=True,
    drafts=Drafts(
        purpose=lambda _edition_id: "standard",
        describe=_describe,
        move=_move,
        find=_find,
        waiting=_WAITING,
        title=lambda name: _("Adoption of %(name)s", name=name),
        link=lambda edition_id: link_to("standards.edition", draft_id=edition_id),
        take_back=lambda actor, edition_id: _leave_motion(actor, get_draft(edition_id)),
        check=_check,
        check_unused=_check_unused,
        release=_release,
        find_document=_find_document,
    ),
)
