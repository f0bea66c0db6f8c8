"""Notice belongs to what went out: it lapses with a change, and holds again when that is undone."""

from collections.abc import Iterator
from contextlib import contextmanager

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.notifications.actions.changes import list_of_changes, quote_difference
from govern.services.notifications.rules.shape import Item, Listing, Part
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.votes import signals
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.documents import find_last_document_change, identify_documents
from govern.voting.votes.queries.main_document import FileComparison
from govern.voting.votes.queries.since_notice import compare_with_notice
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, lock_vote
from govern.voting.votes.rules.figures import describe_subjects_for_log
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState, state_of
from govern.voting.votes.rules.main_document import document_of

MOST_QUOTED = 5


def hash_question(vote: Vote) -> str:
    """Return a hash of everything about a prepared vote that cannot change without new notice. It is stored."""
    return digest(_describe_question(vote) | {"documents": identify_documents(vote.motion_id)})


def _describe_question(vote: Vote) -> dict[str, object]:
    motion = get_motion(vote.motion_id)
    question: dict[str, object] = {
        "title": motion.title,
        "text_hash": sha256_hex(motion.text.encode()),
        # Another mover needs no new notice, and neither does a new version of the same rule.
        "mover": "",
        "rule": get_profile(vote.profile_id).code,
        "follows": motion.follows_id,
        "subjects": describe_subjects_for_log(subjects_of(motion.id)),
    }
    if vote.kind is not VoteKind.MOTION:
        question["asked"] = signals.vote_kinds.get(vote.kind).describe_for_notice(vote)
    return question


def update_notice(vote: Vote, hash_before: str) -> None:
    """Let the notice of a changed vote lapse, or hold again if the change puts back exactly what went out."""
    hash_now = hash_question(vote)
    if hash_now == hash_before:
        return
    if vote.announced_at is not None:
        _check_not_being_amended(vote)
        vote.lapsed_notice_at = vote.announced_at
        vote.lapsed_notice_of = hash_before
        vote.announced_at = None
    elif vote.lapsed_notice_of == hash_now or _matches_old_hash(vote):
        vote.announced_at = vote.lapsed_notice_at


def _check_not_being_amended(vote: Vote) -> None:
    """Refuse to take a document from voters who need it for an open ballot on an amendment."""
    if document_of(get_motion(vote.motion_id).text) is None:
        return
    steps = db.session.scalars(db.select(Vote).where(Vote.amends_id == vote.id))
    if any(state_of(step, clock.now()) is VoteState.OPEN for step in steps):
        raise RuleBrokenError(_("There is an open vote on an amendment to this document. Wait for its result."))


def describe_revision(vote: Vote) -> list[Part]:
    """Return the parts of a mail that say what has changed since the notice, in the language now in force."""
    since = compare_with_notice(vote, get_motion(vote.motion_id))
    if since is None:
        return []
    changes = [quote_difference(difference) for difference in (*since.amendments, *since.differences)]
    changes += [Item(sentence) for sentence in since.annexes]
    parts: list[Part] = [list_of_changes(changes)] if changes else []
    return parts + describe_file_changes(since.file)


def describe_file_changes(comparison: FileComparison | None) -> list[Part]:
    """Return the parts of a mail on another main document. They give no count, which could never be complete."""
    if comparison is None:
        return []
    quoted = [quote_difference(difference) for difference in comparison.differences[:MOST_QUOTED]]
    if comparison.differences[MOST_QUOTED:]:
        quoted.append(Item(_("There are more changes than can be shown here.")))
    for where, what, _sha256 in comparison.dropped:
        dropped = _("This amendment no longer applies, unless the new document includes it:")
        quoted.append(Item(dropped, note=f"{where}: {what}"))
    return [f"{comparison.heading}. {comparison.caveat}", Listing(quoted)]


def _matches_old_hash(vote: Vote) -> bool:
    """Compare with a notice that lapsed before 0.4.0, whose hash does not cover the documents."""
    if vote.lapsed_notice_at is None or vote.lapsed_notice_of != digest(_describe_question(vote)):
        return False
    changed_at = find_last_document_change(vote.motion_id)
    return changed_at is None or changed_at <= vote.lapsed_notice_at


@contextmanager
def changing_documents(vote: Vote) -> Iterator[None]:
    """Treat what the block does to the documents of the vote's motion as a change of its words."""
    vote = lock_vote(vote.id)
    hash_before = hash_question(vote)
    yield
    # The papers of a recorded decision may turn up after it was taken.
    if vote.opens_at is None:
        update_notice(vote, hash_before)
        db.session.flush()
