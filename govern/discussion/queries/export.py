"""A discussion as exported decisions hold it."""

from collections.abc import Collection, Sequence

from govern.discussion.models import Amendment, Comment
from govern.discussion.queries import list_amendments, list_comments
from govern.votes.queries import Motion, Sheet
from govern.votes.queries.evidence import Exported
from govern.votes.queries.texts import Version, list_versions_of

COMMENTS, AMENDMENTS = "comments.json", "amendments.json"


def export_discussion(sheet: Sheet) -> Exported:
    """Comments with their answers, versions of the text, amendments."""
    comments, amendments = list_comments(sheet.motion.id, limit=None), list_amendments(sheet.motion.id, limit=None)
    versions = _versions(sheet.motion, list_versions_of(sheet.motion))
    files = {
        COMMENTS: {"comments": _comments(comments)},
        AMENDMENTS: {"versions": versions, "amendments": _amendments(amendments)},
    }
    return Exported(files, {"comment": {each.id for each in comments}, "amendment": {each.id for each in amendments}})


def _comments(comments: Sequence[Comment]) -> list[dict[str, object]]:
    """Comments in the order in which they were written, replies by ``answers``, each with what became of it."""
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


def _versions(motion: Motion, versions: Collection[Version]) -> list[dict[str, object]]:
    """The words of the motion from the first draft on."""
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


def _amendments(amendments: Sequence[Amendment]) -> list[dict[str, object]]:
    """Amendments in the order in which they were proposed, with what became of each."""
    return [
        {
            "id": amendment.id,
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
