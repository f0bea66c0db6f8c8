"""Read papers, and find the places to which they are attached."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from sqlalchemy import Select, and_, select
from sqlalchemy.orm import joinedload

from govern.database import fetch
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.kernel.findings import Finding, of_certified_rows
from govern.services.attachments import signals
from govern.services.attachments.models import Attachment
from govern.services.attachments.rules.places import Place
from govern.services.audit.queries.payloads import read_afterwards
from govern.services.files.queries import content_of, get_file
from govern.services.files.rules.uploads import JPEG, PDF, PNG, CheckedUpload
from govern.services.viewer.rules.renderer import Joined, Renderer

LARGEST_KEY = 2**31 - 1


@dataclass(frozen=True, slots=True)
class PaperVersions:
    """The newest version of a paper, and its ``earlier`` ones from the latest to the first."""

    paper: Attachment
    earlier: tuple[Attachment, ...]

    @property
    def shown(self) -> bool:
        """Tell whether its file can be read, which it can unless it was taken away."""
        return self.paper.taken_at is None


def find_place(kind: str, key: int) -> Place:
    """Return the place with the thing that its package finds under this key, or raise NotFoundError."""
    holder = signals.holders.find(kind)
    if holder is None or not 0 < key <= LARGEST_KEY:
        raise NotFoundError
    return Place(kind, key, holder.find(key), holder)


def get_place(place_id: str) -> Place:
    """Return the place that an address names, such as ``agenda_item-12``, or raise NotFoundError."""
    kind, _, key = place_id.rpartition("-")
    if not (key.isascii() and key.isdecimal()):
        raise NotFoundError
    return find_place(kind, int(key))


def get_paper(paper_id: int) -> Place:
    """Return the place of this version of a paper, with the version as its ``paper``; or raise NotFoundError."""
    paper = fetch(Attachment, paper_id)
    return replace(find_place(paper.on_kind, paper.on_id), paper=paper)


def list_papers(kind: str, keys: Collection[int]) -> Mapping[int, list[PaperVersions]]:
    """Return the papers of these places by key, in the order in which they were first added, removed ones too."""
    if not keys:
        return {}
    statement = select(Attachment).where(Attachment.on_kind == kind, Attachment.on_id.in_(keys)).order_by(Attachment.id)
    return group_versions(db.session.scalars(statement))


def papers_on(kind: str, key: int) -> list[PaperVersions]:
    """Return the papers of one place, in the order in which they were first added, removed ones too."""
    return list_papers(kind, [key]).get(key, [])


def with_papers(statement: Select[*tuple[Any, ...]], kind: str, key: Any) -> Select[*tuple[Any, ...]]:
    """Extend ``statement`` by a row for each version of each paper, in a last column that may be None.

    This is for pages that show many places; ``group_versions`` turns that column into papers.
    """
    own = and_(Attachment.on_kind == kind, Attachment.on_id == key)
    return statement.add_columns(Attachment).outerjoin(Attachment, own).order_by(Attachment.id)


def group_versions(versions: Iterable[Attachment | None]) -> dict[int, list[PaperVersions]]:
    """Group versions, given in the order of their ids, into papers; return those by the key of their place.

    A None, from the outer join of a place without papers, is skipped.
    """
    # Grouped by its first version, a paper keeps its position in the list when it is replaced.
    versions_by_first_id: dict[int, list[Attachment]] = {}
    first_id_of: dict[int | None, int] = {}
    for version in versions:
        if version is None:
            continue
        first_id = first_id_of.get(version.earlier_id, version.id)
        first_id_of[version.id] = first_id
        versions_by_first_id.setdefault(first_id, []).insert(0, version)
    papers: dict[int, list[PaperVersions]] = {}
    for newest, *earlier in versions_by_first_id.values():
        papers.setdefault(newest.on_id, []).append(PaperVersions(newest, tuple(earlier)))
    return papers


def get_papers(keys: Collection[int]) -> dict[int, Attachment]:
    return {paper.id: paper for paper in db.session.scalars(select(Attachment).where(Attachment.id.in_(keys)))}


def papers_of(kind: str, *keys: int) -> list[Attachment]:
    """Return the newest version of each paper of these places, without those that were removed."""
    by_place = list_papers(kind, keys)
    papers = []
    for key in keys:
        papers += [versions.paper for versions in by_place.get(key, ()) if versions.shown]
    return papers


def list_versions(kind: str, key: int) -> Sequence[Attachment]:
    """Return every version of every paper of a place, the newest first, which is the order for deleting them."""
    return db.session.scalars(
        select(Attachment).where(Attachment.on_kind == kind, Attachment.on_id == key).order_by(Attachment.id.desc())
    ).all()


def find_version(kind: str, key: int, sha256: str) -> Attachment | None:
    """Return the newest version at a place that has the file with this hash, whether it was replaced or not."""
    statement = select(Attachment).filter_by(on_kind=kind, on_id=key, sha256=sha256)
    statement = statement.options(joinedload(Attachment.rendering))
    return db.session.scalar(statement.where(Attachment.file_id.is_not(None)).order_by(Attachment.id.desc()).limit(1))


def read_paper(paper: Attachment) -> CheckedUpload:
    """Return the file of a paper as it was uploaded; NotFoundError if it was taken away."""
    if paper.file_id is None:
        raise NotFoundError
    return CheckedUpload(paper.name, paper.media_type, content_of(get_file(paper.file_id)))


def describe_papers(kind: str, key: int) -> list[dict[str, object]]:
    """Describe the present papers of a place as the log and exported decisions name them."""
    return [
        {"title": paper.title, "name": paper.name, "size": paper.size, "sha256": paper.sha256}
        for paper in papers_of(kind, key)
    ]


def check_papers() -> Finding:
    """Check that each version of a paper has the title and the file that the audit log recorded when it was added."""
    logged = {int(key): after for key, after in read_afterwards(("paper.added", "paper.replaced"))}
    papers = db.session.scalars(select(Attachment).order_by(Attachment.id)).all()
    faults = []
    for paper in papers:
        entry = logged.get(paper.id, {})
        if paper.title != entry.get("title") or paper.sha256 != entry.get("sha256"):
            faults.append(f"Paper {paper.id}: it is not the one that the audit log recorded.")
        elif paper.file_id is not None and get_file(paper.file_id).sha256 != paper.sha256:
            faults.append(f"Paper {paper.id}: another file stands in its place.")
    return Finding("papers: titles and files as in the audit log", len(papers), tuple(of_certified_rows(faults)))


def find_later(paper: Attachment) -> Attachment | None:
    """Return the version that has replaced this one, or None."""
    return db.session.scalar(select(Attachment).where(Attachment.earlier_id == paper.id))


class PackPaper(NamedTuple):
    """A paper in a pack. ``joined`` holds its pages, or is None where the pack can only name it."""

    paper: Attachment
    joined: Joined | None


def prepare_paper(paper: Attachment, renderer: Renderer, bytes_left: int) -> Joined | None:
    """Return the pages of a paper, or None if it is no PDF or picture, or does not fit into the pack any more."""
    if paper.file_id is None or paper.media_type not in {PDF, PNG, JPEG}:
        return None
    if paper.size > bytes_left:
        return None
    joined = renderer.prepare(content_of(get_file(paper.file_id)))
    # Pages that have to be drawn as pictures can take far more room than the file did.
    if joined is None or joined.size > bytes_left:
        return None
    return joined
