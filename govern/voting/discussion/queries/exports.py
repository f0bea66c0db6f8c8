"""The discussion in an exported decision."""

from collections.abc import Collection, Sequence

from govern.voting.discussion.models import Amendment, Comment
from govern.voting.discussion.queries.amendments import list_amendments
from govern.voting.discussion.queries.comments import list_comments
from govern.voting.votes.models import Motion, TextVersion
from govern.voting.votes.queries.exports import Exported
from govern.voting.votes.queries.motions import list_versions_of
from govern.voting.votes.queries.votes import VoteDetail

COMMENTS = "comments.json"
AMENDMENTS = "amendments.json"


def export_discussion(vote: VoteDetail) -> Exported:
    """Return the files with the comments, the versions of the text and the amendments, for an exported decision."""
    comments = list_comments(vote.motion.id, limit=None)
    amendments = list_amendments(vote.motion.id, limit=None)
    versions = _export_versions(vote.motion, list_versions_of(vote.motion))
    files = {
        COMMENTS: {"comments": _export_comments(comments)},
        AMENDMENTS: {"versions": versions, "amendments": _export_amendments(amendments)},
    }
    logged_objects = {
        "comment": {comment.id for comment in comments},
        "amendment": {amendment.id for amendment in amendments},
    }
    return Exported(files, logged_objects)


def _export_comments(comments: Sequence[Comment]) -> list[dict[str, object]]:
    """Return the comments as the export has them. A reply names its comment under ``answers``."""
    return [
        {
            "id": comment.id,
            "answers": comment.parent_id,
            "version": comment.version,
            "clause": comment.clause_key,
            "text": comment.text,
            "author": comment.author,
            "organisation": comment.organisation,
            "written_at": comment.written_at,
            "edited_at": comment.edited_at,
            "late": comment.late,
            "disposition": comment.disposition,
            "reason": comment.reason,
            "disposed_by": comment.disposed_by,
            "disposed_at": comment.disposed_at,
        }
        for comment in comments
    ]


def _export_versions(motion: Motion, versions: Collection[TextVersion]) -> list[dict[str, object]]:
    """Return every version of the text as the export has it, from the first draft on."""
    return [
        {
            "number": version.number,
            "text": version.text,
            "made_at": version.made_at,
            "made_by": version.made_by or motion.mover,
            "reason": version.reason,
        }
        for version in versions
    ]


def _export_amendments(amendments: Sequence[Amendment]) -> list[dict[str, object]]:
    """Return the amendments as the export has them, with what became of each."""
    return [
        {
            "id": amendment.id,
            "number": amendment.number,
            "version": amendment.version,
            "clause": amendment.clause_key,
            "old_text": amendment.old_text,
            "new_text": amendment.new_text,
            "reason": amendment.reason,
            "author": amendment.author,
            "organisation": amendment.organisation,
            "proposed_at": amendment.proposed_at,
            "state": amendment.state,
            "vote": amendment.vote_id,
            "outcome": amendment.outcome,
            "settled_at": amendment.settled_at,
            "settled_by": amendment.settled_by,
        }
        for amendment in amendments
    ]
