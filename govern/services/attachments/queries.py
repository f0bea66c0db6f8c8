"""Reads of papers, and where they hang."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from sqlalchemy import ScalarSelect, Select, and_, func, select

from govern.database import fetch
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.kernel.findings import Finding
from govern.services.attachments import signals
from govern.services.attachments.models import Attachment
from govern.services.attachments.rules import Place
from govern.services.audit.queries import read_afterwards
from govern.services.files.queries import get_file

LARGEST_KEY = 2**31 - 1


@dataclass(frozen=True, slots=True)
class PaperVersions:
    paper: Attachment
    earlier: tuple[Attachment, ...]

    @property
    def shown(self) -> bool:
        """Whether its file can be read: it was not taken away."""
        return self.paper.taken_at is None


def find_place(kind: str, key: int) -> Place:
    """The place with what its area knows of it, or NotFoundError."""
    holder = signals.holders.find(kind)
    if holder is None or not 0 < key <= LARGEST_KEY:
        raise NotFoundError
    return Place(kind, key, holder.find(key), holder)


def get_place(place_id: str) -> Place:
    """The place that an address names, such as ``agenda_item-12``, or NotFoundError."""
    kind, _, key = place_id.rpartition("-")
    if not (key.isascii() and key.isdecimal()):
        raise NotFoundError
    return find_place(kind, int(key))


def get_paper(paper_id: int) -> Place:
    """The place with this version of one of its papers, or NotFoundError."""
    paper = fetch(Attachment, paper_id)
    return replace(find_place(paper.on_kind, paper.on_id), paper=paper)


def list_papers(kind: str, keys: Collection[int]) -> Mapping[int, list[PaperVersions]]:
    """The papers of these places, in the order in which they were first added, also those taken away."""
    if not keys:
        return {}
    statement = select(Attachment).where(Attachment.on_kind == kind, Attachment.on_id.in_(keys)).order_by(Attachment.id)
    return lines_of(db.session.scalars(statement))


def papers_on(kind: str, key: int) -> list[PaperVersions]:
    """The same of one place."""
    return list_papers(kind, [key]).get(key, [])


def with_papers(statement: Select[*tuple[Any, ...]], kind: str, key: Any) -> Select[*tuple[Any, ...]]:
    """``statement`` with a row for each version of each paper, which stands behind its columns and may be None.

    For pages that show many places: ``lines_of`` makes lists of what it finds.
    """
    own = and_(Attachment.on_kind == kind, Attachment.on_id == key)
    return statement.add_columns(Attachment).outerjoin(Attachment, own).order_by(Attachment.id)


def count_on(kind: str, key: Any) -> ScalarSelect[int]:
    """How many papers hang on the row with this key, as a column for pages that show their number alone."""
    own = and_(
        Attachment.on_kind == kind,
        Attachment.on_id == key,
        Attachment.earlier_id.is_(None),
        Attachment.file_id.is_not(None),
    )
    return select(func.count(Attachment.id)).where(own).scalar_subquery()


def lines_of(papers: Iterable[Attachment | None]) -> dict[int, list[PaperVersions]]:
    """Versions in the order of their keys, as papers with their earlier versions, by the key of their place."""
    chains: dict[int, list[Attachment]] = {}
    first_of: dict[int | None, int] = {}
    for paper in filter(None, papers):
        # A paper keeps the place of its first version; the newest stands in front.
        first = first_of[paper.id] = first_of.get(paper.earlier_id, paper.id)
        chains.setdefault(first, []).insert(0, paper)
    found: dict[int, list[PaperVersions]] = {}
    for newest, *earlier in chains.values():
        found.setdefault(newest.on_id, []).append(PaperVersions(newest, tuple(earlier)))
    return found


def get_papers(keys: Collection[int]) -> dict[int, Attachment]:
    return {paper.id: paper for paper in db.session.scalars(select(Attachment).where(Attachment.id.in_(keys)))}


def papers_of(kind: str, *keys: int) -> list[Attachment]:
    """The papers as they stand, without those taken away."""
    found = list_papers(kind, keys)
    return [line.paper for key in keys for line in found.get(key, ()) if line.shown]


def list_versions(kind: str, key: int) -> Sequence[Attachment]:
    """Every version of every paper that was attached there, newest first, as they have to be deleted."""
    return db.session.scalars(
        select(Attachment).where(Attachment.on_kind == kind, Attachment.on_id == key).order_by(Attachment.id.desc())
    ).all()


def tell_papers(kind: str, key: int) -> list[dict[str, object]]:
    """The papers as they stand, as the log and exported decisions name them."""
    return [
        {"title": paper.title, "name": paper.name, "size": paper.size, "sha256": paper.sha256}
        for paper in papers_of(kind, key)
    ]


def check_papers() -> Finding:
    """Each version of a paper has the title and the file that the audit log recorded when it was added."""
    logged = {int(key): after for key, after in read_afterwards(("paper.added", "paper.replaced"))}
    papers = db.session.scalars(select(Attachment).order_by(Attachment.id)).all()
    faults = []
    for paper in papers:
        said, file = logged.get(paper.id, {}), get_file(paper.file_id) if paper.file_id is not None else None
        if (paper.title, paper.sha256) != (said.get("title"), said.get("sha256")):
            faults.append(f"Paper {paper.id}: it is not the one that the audit log recorded.")
        elif file is not None and file.sha256 != paper.sha256:
            faults.append(f"Paper {paper.id}: another file stands in its place.")
    return Finding("papers: titles and files as in the audit log", len(papers), tuple(faults))


def find_later(paper: Attachment) -> Attachment | None:
    return db.session.scalar(select(Attachment).where(Attachment.earlier_id == paper.id))
