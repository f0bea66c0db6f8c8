"""The documents of a motion, which are part of its words. They cannot change once its vote has opened."""

from collections.abc import Collection, Iterable
from datetime import datetime
from typing import TypedDict

from govern.kernel.messages import gettext as _
from govern.services.attachments.queries import list_papers, list_versions


class MotionDocument(TypedDict):
    """How a record names a document. Minutes are sealed with these keys."""

    id: int
    title: str
    name: str
    sha256: str


def documents_by_motion(motion_ids: Collection[int]) -> dict[int, list[MotionDocument]]:
    documents: dict[int, list[MotionDocument]] = {motion_id: [] for motion_id in motion_ids}
    for motion_id, lines in list_papers("motion", motion_ids).items():
        papers = [line.paper for line in lines if line.shown]
        documents[motion_id] = [
            MotionDocument(id=paper.id, title=paper.title, name=paper.name, sha256=paper.sha256) for paper in papers
        ]
    return documents


def list_documents(motion_id: int) -> list[MotionDocument]:
    return documents_by_motion([motion_id])[motion_id]


def name_documents(documents: Iterable[MotionDocument]) -> list[str]:
    """Return a line of an email for each document."""
    return [
        str(_("Part of the motion: %(title)s (%(name)s)", title=document["title"], name=document["name"]))
        for document in documents
    ]


def find_last_document_change(motion_id: int) -> datetime | None:
    """Return when a document was last added, replaced or removed; None if the motion never had one."""
    return max((version.taken_at or version.at for version in list_versions("motion", motion_id)), default=None)


def identify_documents(motion_id: int) -> list[list[str]]:
    """Return what tells two sets of documents apart. Titles count, because the text refers to them."""
    return sorted([document["title"], document["sha256"]] for document in list_documents(motion_id))


def has_other_documents(motion_id: int, earlier_motion_id: int) -> bool:
    """Return whether a motion that repeats an earlier one has changed its documents."""
    if find_last_document_change(motion_id) is None:
        # A repeat that was planned before 0.4.0 got no copies, and refers to the earlier ones.
        return False
    return identify_documents(motion_id) != identify_documents(earlier_motion_id)
