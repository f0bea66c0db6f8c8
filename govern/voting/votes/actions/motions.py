"""Drafting and revising motions."""

from collections.abc import Sequence

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.votes.actions.recusals import tell_proposed
from govern.voting.votes.actions.versions import keep_version, store_subjects
from govern.voting.votes.models import Decision, Motion
from govern.voting.votes.queries.figures import judge, write_text
from govern.voting.votes.queries.proposals import check_free_words
from govern.voting.votes.queries.records import get_motion, get_vote, lock_motion, subjects_of, votes_of
from govern.voting.votes.rules.course import SubjectDraft, check_subjects
from govern.voting.votes.rules.figures import told_subjects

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
    record(actor, "motion.drafted", "motion", motion.id, after=_told(motion, subjects))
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
    before = _told(motion, stored)
    whole = write_text(_lines(text), subjects, motion)
    if (whole, " ".join(title.split()), list(subjects)) != (motion.text, motion.title, stored):
        check_free_words(motion)
    if whole != motion.text:
        keep_version(actor, motion, whole, reason=in_cluster_language(reason))
    motion.title, motion.text, motion.mover = " ".join(title.split()), whole, mover.strip()
    store_subjects(motion, subjects)
    after = _told(motion, subjects)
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


def _told(motion: Motion, subjects: Sequence[SubjectDraft]) -> dict[str, object]:
    return {
        "title": motion.title,
        "text_hash": sha256_hex(motion.text.encode()),
        "mover": motion.mover,
        "follows": motion.follows_id,
        "subjects": told_subjects(subjects),
    }
