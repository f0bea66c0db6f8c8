"""Draft, revise and amend motions."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.attachments.queries import read_paper
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.services.files.rules.uploads import CheckedUpload
from govern.texts import Clause
from govern.voting.votes import signals
from govern.voting.votes.actions.main_document import put_main_document
from govern.voting.votes.actions.notice import hash_question, update_notice
from govern.voting.votes.actions.recusals import mail_proposed_recusals, skip_mistaken_votes
from govern.voting.votes.models import Decision, Motion, Subject, SubjectShare, TextVersion, Vote
from govern.voting.votes.queries.main_document import find_main_paper
from govern.voting.votes.queries.motions import count_versions, first_version
from govern.voting.votes.queries.proposals import check_free_words
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, get_vote, lock_motion, votes_of
from govern.voting.votes.queries.wording import check_subjects_allowed, write_text
from govern.voting.votes.rules.figures import describe_subjects_for_log
from govern.voting.votes.rules.subjects import SubjectDraft, check_subjects


@dataclass(frozen=True, slots=True)
class Rewording:
    """A new version of a text. ``clauses``: those before it; ``now``: key of each to the clause its words stand in."""

    number: int
    reason: str
    clauses: Sequence[Clause]
    now: Mapping[str, Clause]


def keep_version(actor: Actor, motion: Motion, text: str, *, reason: str, successors: Mapping[str, Clause]) -> int:
    """Store ``text`` as the next version of a motion's text, and return its number. The caller then changes the motion.

    Other packages are told where each old clause is now, so that what is attached to one can move with it.
    ``successors`` has that, by the key of the old clause.
    """
    if db.session.scalar(db.select(TextVersion.id).where(TextVersion.motion_id == motion.id).limit(1)) is None:
        # A motion that was never changed has no stored version, so its first words are stored now.
        db.session.add(first_version(motion))
    number = count_versions(motion) + 1
    version = TextVersion(
        motion_id=motion.id,
        number=number,
        text=text,
        text_hash=sha256_hex(text.encode()),
        made_at=clock.now(),
        made_by=actor.signature,
        reason=reason,
    )
    db.session.add(version)
    clauses = texts.split(motion.text)
    rewording = Rewording(number=number, reason=reason, clauses=clauses, now=successors)
    signals.reworded.send(actor, motion, rewording)
    db.session.flush()
    return number


def adopt_text(  # noqa: PLR0913 - a text with its figures
    actor: Actor, motion: Motion, text: str, subjects: Sequence[SubjectDraft], *, rewritten: Clause | None, reason: str
) -> None:
    """Give a motion the text and subjects that result from an adopted amendment to its clause ``rewritten``.

    Unlike a revision, this needs no new notice of the vote: amending is what the notice was given for.
    """
    motion = lock_motion(motion.id)
    check_free_words(motion)
    before = sha256_hex(motion.text.encode())
    successors = texts.follow(texts.split(motion.text), texts.split(text), rewritten)
    number = keep_version(actor, motion, text, reason=reason, successors=successors)
    motion.text = text
    store_subjects(motion, subjects)
    after = {"text_hash": sha256_hex(text.encode()), "version": number, "reason": reason}
    after |= {"subjects": describe_subjects_for_log(subjects)}
    record(actor, "motion.amended", "motion", motion.id, before={"text_hash": before}, after=after)


def store_subjects(motion: Motion, subjects: Sequence[SubjectDraft]) -> None:
    """Replace the stored subjects of the motion, and the departments' shares in them."""
    ids = db.select(Subject.id).where(Subject.motion_id == motion.id)
    db.session.execute(db.delete(SubjectShare).where(SubjectShare.subject_id.in_(ids)))
    db.session.execute(db.delete(Subject).where(Subject.motion_id == motion.id))
    for draft in subjects:
        subject = Subject(
            motion_id=motion.id,
            kind=draft.kind,
            code=draft.code,
            title=draft.title,
            own_minor=draft.own_minor,
            cost=draft.cost,
        )
        db.session.add(subject)
        db.session.flush()
        db.session.add_all(
            SubjectShare(subject_id=subject.id, department_id=key, minor=minor) for key, minor in draft.shares.items()
        )
    db.session.flush()


REVISED = _("Revised by the secretariat")


def draft_motion(  # noqa: PLR0913 - the fields of a motion
    actor: Actor,
    *,
    title: str,
    text: str,
    mover: str,
    subjects: Sequence[SubjectDraft],
    follows: Motion | Decision | None = None,
    file: CheckedUpload | None = None,
) -> Motion:
    """Create a motion, a proposed decision that no vote is attached to yet.

    ``subjects`` are the budget lines, standards or admissions that it touches; their figures are written below
    ``text``. ``follows`` is the earlier motion, or its decision, that this one takes up again. ``file`` is the
    document that the text names, unless that motion has it.
    """
    check_subjects(subjects)
    earlier = _motion_of(follows)
    motion = Motion(
        title=" ".join(title.split()),
        text=write_text(_normalise_line_ends(text), subjects, earlier),
        mover=mover.strip(),
        follows_id=earlier.id if earlier else None,
        concerned_member_id=earlier.concerned_member_id if earlier else None,
        created_at=clock.now(),
    )
    db.session.add(motion)
    db.session.flush()
    store_subjects(motion, subjects)
    record(actor, "motion.drafted", "motion", motion.id, after=_audit_values(motion, subjects))
    if file is None and earlier and (paper := find_main_paper(earlier.id, motion.text)):
        file = read_paper(paper)
    if file is not None:
        put_main_document(actor, motion, "", file)
    return motion


def revise_motion(  # noqa: PLR0913 - the fields of a motion
    actor: Actor,
    motion: Motion,
    *,
    title: str,
    text: str,
    mover: str,
    subjects: Sequence[SubjectDraft],
    reason: str = REVISED,
    successors: Mapping[str, Clause] | None = None,
    file: CheckedUpload | None = None,
) -> Motion:
    """Change a draft; RuleBrokenError once a vote on it has opened, because its text is fixed from then on.

    ``successors`` has, by their old keys, the clauses that the caller recognises though their words have changed.
    ``file`` is the document that the text now names, if that is another one.
    """
    motion = lock_motion(motion.id)
    votes = votes_of(motion.id)
    _check_unopened(votes)
    check_subjects(subjects)
    stored_subjects = subjects_of(motion.id)
    if votes:
        # Once a vote is prepared, other packages can object to what the motion touches.
        check_subjects_allowed(motion, subjects, stored_subjects)
    before = _audit_values(motion, stored_subjects)
    questions = {vote.id: hash_question(vote) for vote in votes}
    new_title = " ".join(title.split())
    new_text = write_text(_normalise_line_ends(text), subjects, motion)
    if new_text != motion.text or new_title != motion.title or list(subjects) != stored_subjects:
        check_free_words(motion)
    if new_text != motion.text:
        followed = {**texts.follow(texts.split(motion.text), texts.split(new_text)), **(successors or {})}
        keep_version(actor, motion, new_text, reason=in_cluster_language(reason), successors=followed)
    if file is not None:
        put_main_document(actor, motion, motion.text, file)
    motion.title = new_title
    motion.text = new_text
    motion.mover = mover.strip()
    store_subjects(motion, subjects)
    after = _audit_values(motion, subjects)
    record(actor, "motion.revised", "motion", motion.id, before=before, after=after)
    for vote in votes:
        update_notice(vote, questions[vote.id])
        # Other subjects may give somebody a conflict of interest, who is told now.
        mail_proposed_recusals(vote)
    return motion


def set_concerned_member(actor: Actor, motion: Motion, member_id: int | None) -> None:
    """Name the member that a motion concerns, or none. Like any other conflict of interest, it needs no new notice."""
    if motion.concerned_member_id == member_id:
        return
    motion = lock_motion(motion.id)
    votes = votes_of(motion.id)
    _check_unopened(votes)
    before = {"member": motion.concerned_member_id}
    motion.concerned_member_id = member_id
    db.session.flush()
    record(actor, "motion.member_changed", "motion", motion.id, before=before, after={"member": member_id})
    for vote in votes:
        skip_mistaken_votes(vote, motion)
        mail_proposed_recusals(vote)


def _check_unopened(votes: Sequence[Vote]) -> None:
    if any(vote.opens_at is not None for vote in votes):
        raise RuleBrokenError(
            _("You can no longer change this text, because voting on it has opened. Start a new vote instead.")
        )


def _normalise_line_ends(text: str) -> str:
    """Make line ends alike, in which browsers and files differ, so that the same text has the same hash."""
    return text.replace("\r\n", "\n").strip()


def _motion_of(follows: Motion | Decision | None) -> Motion | None:
    if isinstance(follows, Decision):
        return get_motion(get_vote(follows.vote_id).motion_id)
    return follows


def _audit_values(motion: Motion, subjects: Sequence[SubjectDraft]) -> dict[str, object]:
    """Return what the audit log records of a motion. Its text is there only as a hash."""
    return {
        "title": motion.title,
        "text_hash": sha256_hex(motion.text.encode()),
        "mover": motion.mover,
        "follows": motion.follows_id,
        "subjects": describe_subjects_for_log(subjects),
    }
