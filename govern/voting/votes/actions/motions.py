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
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.texts import Clause
from govern.voting.votes import signals
from govern.voting.votes.actions.recusals import tell_proposed
from govern.voting.votes.models import Decision, Motion, Subject, SubjectShare, TextVersion
from govern.voting.votes.queries.motions import (
    check_free_words,
    count_versions,
    first_version,
    judge,
    write_text,
)
from govern.voting.votes.queries.votes import get_motion, get_vote, lock_motion, subjects_of, votes_of
from govern.voting.votes.rules.figures import told_subjects
from govern.voting.votes.rules.lifecycle import SubjectDraft, check_subjects

# --- Versions of a motion's text, and what it touches.


@dataclass(frozen=True, slots=True)
class Rewording:
    """A new version of a text. ``clauses``: those before it; ``now``: key of each to the clause its words stand in."""

    number: int
    reason: str
    clauses: Sequence[Clause]
    now: Mapping[str, Clause]


def keep_version(actor: Actor, motion: Motion, text: str, *, reason: str, rewritten: Clause | None = None) -> int:
    """Note ``text`` as the next version of the motion, which the caller is about to give it; returns its number.

    What hangs on a clause goes along with it, wherever its words stand now. ``rewritten``: the clause that got other
    words by an amendment; what touches none of them stays with it.
    """
    if db.session.scalar(db.select(TextVersion.id).where(TextVersion.motion_id == motion.id).limit(1)) is None:
        db.session.add(first_version(motion))
    number = count_versions(motion) + 1
    made = TextVersion(motion_id=motion.id, number=number, text=text, text_hash=sha256_hex(text.encode()))
    made.made_at, made.made_by, made.reason = clock.now(), actor.signature, reason
    db.session.add(made)
    clauses = texts.split(motion.text)
    rewording = Rewording(number, reason, clauses, texts.follow(clauses, texts.split(text), rewritten))
    signals.reworded.send(actor, motion, rewording)
    db.session.flush()
    return number


def adopt_text(  # noqa: PLR0913 - a text with its figures
    actor: Actor, motion: Motion, text: str, subjects: Sequence[SubjectDraft], *, rewritten: Clause, reason: str
) -> None:
    """Give the motion the text of an adopted amendment to the clause ``rewritten``, and the subjects it names.

    Notice of its vote stands: it was given for this.
    """
    motion = lock_motion(motion.id)
    check_free_words(motion)
    before = sha256_hex(motion.text.encode())
    number = keep_version(actor, motion, text, reason=reason, rewritten=rewritten)
    motion.text = text
    store_subjects(motion, subjects)
    after = {"text_hash": sha256_hex(text.encode()), "version": number, "reason": reason}
    after |= {"subjects": told_subjects(subjects)}
    record(actor, "motion.amended", "motion", motion.id, before={"text_hash": before}, after=after)


def store_subjects(motion: Motion, subjects: Sequence[SubjectDraft]) -> None:
    """What the motion touches from now on, in the place of what it touched before."""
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


# --- Drafting and revising motions.

REVISED = _("Revised by the secretariat")


def draft_motion(  # noqa: PLR0913 - the fields of a motion
    actor: Actor,
    *,
    title: str,
    text: str,
    mover: str,
    subjects: Sequence[SubjectDraft],
    follows: Motion | Decision | None = None,
) -> Motion:
    """A proposed decision. ``text``: its words; the figures of ``subjects`` are written below them.

    ``follows``: the motion (or its decision) that this one takes up again.
    """
    check_subjects(subjects)
    earlier = _motion_of(follows)
    motion = Motion(
        title=" ".join(title.split()),
        text=write_text(_lines(text), subjects, earlier),
        mover=mover.strip(),
        follows_id=earlier.id if earlier else None,
        created_at=clock.now(),
    )
    db.session.add(motion)
    db.session.flush()
    store_subjects(motion, subjects)
    record(actor, "motion.drafted", "motion", motion.id, after=_audit_values(motion, subjects))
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
) -> Motion:
    """Change a draft; RuleBrokenError once a vote on it has opened, because its text is fixed from then on.

    Notice was given of a question, its text and what it touches: it holds no longer once one of them is another.
    """
    motion = lock_motion(motion.id)
    votes = votes_of(motion.id)
    if any(vote.opens_at is not None for vote in votes):
        raise RuleBrokenError(
            _("The vote on this text has opened, so it can no longer change. Start a new vote on it.")
        )
    check_subjects(subjects)
    stored = subjects_of(motion.id)
    if votes:
        judge(motion, subjects, stored)
    before = _audit_values(motion, stored)
    whole = write_text(_lines(text), subjects, motion)
    if (whole, " ".join(title.split()), list(subjects)) != (motion.text, motion.title, stored):
        check_free_words(motion)
    if whole != motion.text:
        keep_version(actor, motion, whole, reason=in_cluster_language(reason))
    motion.title, motion.text, motion.mover = " ".join(title.split()), whole, mover.strip()
    store_subjects(motion, subjects)
    after = _audit_values(motion, subjects)
    record(actor, "motion.revised", "motion", motion.id, before=before, after=after)
    for vote in votes:
        if before | {"mover": motion.mover} != after:
            vote.announced_at = None
        tell_proposed(vote)
    return motion


def _lines(text: str) -> str:
    """Line ends as browsers and files differ in them, so that the same text always has the same hash."""
    return text.replace("\r\n", "\n").strip()


def _motion_of(follows: Motion | Decision | None) -> Motion | None:
    if isinstance(follows, Decision):
        return get_motion(get_vote(follows.vote_id).motion_id)
    return follows


def _audit_values(motion: Motion, subjects: Sequence[SubjectDraft]) -> dict[str, object]:
    return {
        "title": motion.title,
        "text_hash": sha256_hex(motion.text.encode()),
        "mover": motion.mover,
        "follows": motion.follows_id,
        "subjects": told_subjects(subjects),
    }
