"""Read renderings. The caller has decided that the reader may have the file."""

from collections.abc import Sequence
from functools import lru_cache

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel.canonical import sha256_hex
from govern.kernel.findings import Finding
from govern.services.files.models import StoredFile
from govern.services.viewer.models import Rendering, RenderingPicture
from govern.services.viewer.rules.excerpts import cut_opening, list_lines
from govern.texts.differences import Difference, list_differences
from govern.texts.layout import Layout


def find_rendering(file_sha256: str) -> Rendering | None:
    return db.session.scalar(select(Rendering).filter_by(file_sha256=file_sha256))


def layout_of(rendering: Rendering) -> Layout:
    return _load_layout(rendering.layout_sha256)


def opening_of(rendering: Rendering) -> Layout:
    """Return the beginning of a document: the first page of a PDF, or the first paragraphs of any other."""
    if rendering.pages:
        return Layout(pages=1)
    return _load_opening(rendering.layout_sha256)


def has_words(rendering: Rendering) -> bool:
    """Return whether Govern could read any words. A scan has none."""
    return _has_words(rendering.layout_sha256)


def compare_renderings(old: Rendering, new: Rendering) -> Sequence[Difference]:
    """Return the words in which two documents differ. Pictures, and where words stand on a page, are not compared."""
    return _compare(old.layout_sha256, new.layout_sha256)


# A long layout takes a while to read, and every voter asks for the same. A hash can only ever name one.
@lru_cache(maxsize=4)
def _load_layout(layout_sha256: str) -> Layout:
    stored = select(Rendering.layout).filter_by(layout_sha256=layout_sha256).limit(1)
    return Layout.from_text(db.session.scalars(stored).one())


@lru_cache(maxsize=64)
def _load_opening(layout_sha256: str) -> Layout:
    return cut_opening(_load_layout(layout_sha256))


@lru_cache(maxsize=16)
def _compare(old_sha256: str, new_sha256: str) -> Sequence[Difference]:
    old_words = "\n".join(list_lines(_load_layout(old_sha256).blocks))
    new_words = "\n".join(list_lines(_load_layout(new_sha256).blocks))
    return list_differences(old_words, new_words)


@lru_cache(maxsize=64)
def _has_words(layout_sha256: str) -> bool:
    return bool(_load_layout(layout_sha256).pieces)


def list_pictures(rendering: Rendering) -> Sequence[StoredFile]:
    pictures = select(StoredFile).join(RenderingPicture).where(RenderingPicture.rendering_id == rendering.id)
    return db.session.scalars(pictures.order_by(RenderingPicture.number)).all()


def find_picture(rendering: Rendering, number: int) -> StoredFile | None:
    pictures = select(StoredFile).join(RenderingPicture).filter_by(rendering_id=rendering.id, number=number)
    return db.session.scalar(pictures)


def count_pictures(rendering: Rendering) -> int:
    """Return how many are stored. The pages of a long PDF come a few at a time, in their order."""
    return db.session.scalars(select(func.count()).where(RenderingPicture.rendering_id == rendering.id)).one()


def check_renderings() -> Finding:
    """Check that each document is still shown with the words that were read at its upload."""
    keys = db.session.scalars(select(Rendering.id).order_by(Rendering.id)).all()
    faults = []
    for key in keys:
        layout, expected = db.session.execute(select(Rendering.layout, Rendering.layout_sha256).filter_by(id=key)).one()
        if sha256_hex(layout.encode()) != expected:
            faults.append(f"Rendering {key}: it is not what was read from its file.")
    return Finding("documents: shown as they were read", len(keys), tuple(faults))
