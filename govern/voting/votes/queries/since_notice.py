"""Every way in which a motion differs from its notice, whether by a revision or by an amendment."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from json import loads

from sqlalchemy import select

from govern import texts
from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.services.attachments.queries import papers_on
from govern.services.audit.models import AuditEntry
from govern.texts.differences import Difference, list_differences
from govern.voting.votes import signals
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.main_document import FileComparison, compare_files, find_main_paper
from govern.voting.votes.queries.motions import find_noticed_text, find_time_of_notice
from govern.voting.votes.queries.wording import readable, readable_words
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.main_document import document_of, in_words, without_document


@dataclass(frozen=True, slots=True)
class SinceNotice:
    """``annexes``: a sentence for each that was added, replaced or removed. ``file``: another main document.

    ``amendments``: those adopted to the document. A page lists them in front of it in any case.
    """

    noticed_at: datetime
    differences: Sequence[Difference]
    annexes: Sequence[str]
    file: FileComparison | None
    amendments: Sequence[Difference]


def compare_with_notice(vote: Vote, motion: Motion) -> SinceNotice | None:
    """Return what has changed since the notice, in the language now in force, or None if nothing has."""
    noticed_at = find_time_of_notice(vote)
    if noticed_at is None:
        return None
    differences: list[Difference] = []
    annexes: list[str] = []
    amendments: list[Difference] = []
    file = None
    # An amendment changes only the text. All else lets the notice lapse.
    if noticed_at != vote.announced_at:
        differences += _compare_titles(motion, noticed_at)
        annexes += _describe_annexes(motion, noticed_at)
    noticed = find_noticed_text(vote)
    if noticed is not None and noticed != motion.text:
        amendments += [Difference([("added", words)]) for words in _list_other_amendments(motion.text, noticed)]
        differences += [Difference([("removed", words)]) for words in _list_other_amendments(noticed, motion.text)]
        differences += _compare_words(vote, motion, noticed)
        old = find_main_paper(motion.id, noticed)
        new = find_main_paper(motion.id, motion.text)
        file = compare_files(_("The document has changed since notice was given"), noticed, old, motion.text, new)
    if not (differences or annexes or file or amendments):
        return None
    if _had_other_readers(vote, noticed_at):
        return None
    return SinceNotice(noticed_at, differences, annexes, file, amendments)


def _had_other_readers(vote: Vote, noticed_at: datetime) -> bool:
    """Return whether the notice may have been closed to some who read the vote now. Its words must not be quoted."""
    # A closed vote gets other readers with another body, and an open one has had others if it was closed.
    action = "vote.rule_changed" if vote.confidential else "vote.readers_changed"
    statement = select(AuditEntry.id).where(
        AuditEntry.action == action,
        AuditEntry.object_kind == "vote",
        AuditEntry.object_id == str(vote.id),
        AuditEntry.at > noticed_at,
    )
    return db.session.scalar(statement.limit(1)) is not None


def _compare_words(vote: Vote, motion: Motion, noticed: str) -> list[Difference]:
    words = figures.split(motion.text).words
    of_features = [change for notation in signals.notations.all().values() for change in notation.revised(vote, motion)]
    # A text in a notation is compared by its feature, here or at its own head.
    if of_features or readable_words(words) != words:
        return of_features
    old = readable(without_document(noticed))
    new = readable(without_document(motion.text))
    # A change that the words do not show, such as the address behind a link, is quoted as it was typed.
    return list_differences(texts.plain(old), texts.plain(new)) or list_differences(old, new)


def _list_other_amendments(text: str, compared: str) -> list[str]:
    """Return in words the amendments to the document of a text that the ``compared`` one lacks."""
    document = document_of(text)
    if document is None:
        return []
    other = document_of(compared)
    known = other.amendments if other else ()
    return [texts.plain(in_words(each.stored)) for each in document.amendments if each not in known]


def _compare_titles(motion: Motion, noticed_at: datetime) -> list[Difference]:
    """Compare the question with the one before the first revision since the notice. Only the log has that."""
    statement = select(AuditEntry.payload).where(
        AuditEntry.action == "motion.revised",
        AuditEntry.object_kind == "motion",
        AuditEntry.object_id == str(motion.id),
        AuditEntry.at > noticed_at,
    )
    payload = db.session.scalar(statement.order_by(AuditEntry.id).limit(1))
    if payload is None:
        return []
    return list_differences(loads(payload)["with"]["before"].get("title", motion.title), motion.title)


def _describe_annexes(motion: Motion, noticed_at: datetime) -> Iterator[str]:
    document = document_of(motion.text)
    for line in papers_on("motion", motion.id):
        paper = line.paper
        if document and paper.sha256 == document.sha256:
            continue
        noticed = next((version for version in (paper, *line.earlier) if version.at <= noticed_at), None)
        if paper.taken_at:
            if noticed and paper.taken_at > noticed_at:
                yield _("Document removed: %(title)s", title=paper.title)
        elif noticed is None:
            yield _("Document added: %(title)s", title=paper.title)
        elif (noticed.sha256, noticed.title) != (paper.sha256, paper.title):
            yield _("Document replaced: %(title)s", title=paper.title)
