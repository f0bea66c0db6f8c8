"""Which versions of a motion's text somebody may read."""

from collections.abc import Sequence
from json import loads

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.services.audit.models import AuditEntry
from govern.voting.votes.models import Motion, TextVersion
from govern.voting.votes.queries.motions import list_versions_of
from govern.voting.votes.queries.votes import votes_of
from govern.voting.votes.rules.access import sees_every_vote


def list_readable_versions(actor: Actor, motion: Motion) -> list[TextVersion]:
    """Return the versions, oldest first. Those replaced before the first notice stay with those who see drafts."""
    versions = list_versions_of(motion)
    if len(versions) == 1 or sees_every_vote(actor):
        return versions
    first = _first_published(motion, versions)
    return [version for version in versions if version.number >= first.number]


def _first_published(motion: Motion, versions: Sequence[TextVersion]) -> TextVersion:
    """Return the version of which notice was first given, or the last one where a vote opened without notice."""
    votes = votes_of(motion.id)
    for vote in votes:
        noticed_at = vote.lapsed_notice_at or vote.announced_at
        # A vote that is held again has the notice of the earlier one from its start.
        if motion.follows_id and noticed_at and noticed_at < motion.created_at:
            return versions[0]
    # A vote remembers only its last notices, and the log all of them.
    statement = select(AuditEntry).where(
        AuditEntry.action == "vote.announced",
        AuditEntry.object_kind == "vote",
        AuditEntry.object_id.in_([str(vote.id) for vote in votes]),
    )
    notice = db.session.scalar(statement.order_by(AuditEntry.id).limit(1))
    if notice is not None:
        text_hash = loads(notice.payload)["with"]["after"]["text_hash"]
        # A draft may have gone back to earlier words, so the last version that had them counts.
        for version in reversed(versions):
            if version.text_hash == text_hash and version.made_at <= notice.at:
                return version
    return versions[-1]
