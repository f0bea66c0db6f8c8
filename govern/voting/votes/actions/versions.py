"""Versions of a motion's text, and what it touches."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.services.audit.actions import record
from govern.texts import Clause
from govern.voting.votes import signals
from govern.voting.votes.models import Motion, Subject, SubjectShare, TextVersion
from govern.voting.votes.queries.proposals import check_free_words
from govern.voting.votes.queries.records import lock_motion
from govern.voting.votes.queries.texts import Version, count_versions, first_version
from govern.voting.votes.rules.course import SubjectDraft
from govern.voting.votes.rules.figures import told_subjects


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
        _store(motion, first_version(motion))
    number = count_versions(motion) + 1
    made = Version(number, text, sha256_hex(text.encode()), clock.now(), actor.signature, reason)
    _store(motion, made)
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


def _store(motion: Motion, version: Version) -> None:
    db.session.add(
        TextVersion(
            motion_id=motion.id,
            number=version.number,
            text=version.text,
            text_hash=version.text_hash,
            made_at=version.made_at,
            made_by=version.made_by,
            reason=version.reason,
        )
    )
    db.session.flush()
