"""Keep and forget renderings. Actions flush and never commit."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import delete, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.services.files.actions.storage import drop_file, store_generated_file
from govern.services.files.models import StoredFile
from govern.services.files.queries import content_of
from govern.services.jobs.actions.queue import enqueue
from govern.services.jobs.rules import Finish
from govern.services.viewer.models import Rendering, RenderingPicture
from govern.services.viewer.queries import count_pictures, find_rendering, list_pictures
from govern.services.viewer.rules.pictures import media_type_of, name_picture
from govern.texts.layout import Layout
from govern.texts.pdf_pages import draw_pages

DRAW_PAGES = "viewer.draw_pages"
PAGES_A_JOB = 20
"""Few enough for the worker to send an urgent email in between."""


def keep_rendering(file_sha256: str, layout: Layout, pictures: Sequence[bytes]) -> None:
    """Store how a file is shown, unless that is known. The worker draws the pages that are not among ``pictures``."""
    rendering = find_rendering(file_sha256)
    if rendering is None:
        stored = layout.to_text()
        rendering = Rendering(
            file_sha256=file_sha256, layout=stored, layout_sha256=sha256_hex(stored.encode()), pages=layout.pages
        )
        db.session.add(rendering)
        db.session.flush()
        _add_pictures(rendering, 1, pictures)
    _plan_drawing(rendering)


def _add_pictures(rendering: Rendering, first: int, pictures: Sequence[bytes]) -> None:
    for number, picture in enumerate(pictures, first):
        file = store_generated_file(name_picture(number, picture), media_type_of(picture), picture)
        db.session.add(RenderingPicture(rendering_id=rendering.id, number=number, file_id=file.id))
    db.session.flush()


def _plan_drawing(rendering: Rendering) -> None:
    drawn = count_pictures(rendering)
    if drawn < rendering.pages:
        # The same file may be erased and uploaded again, so the key holds the time.
        key = f"draw-pages:{rendering.file_sha256}:{drawn}:{clock.now().isoformat()}"
        enqueue(key, DRAW_PAGES, {"sha256": rendering.file_sha256})


def draw_next_pages(arguments: Mapping[str, Any]) -> Finish:
    """Slow job: draw some more pages of a PDF, and return the step that stores them and plans the next."""
    file_sha256 = arguments["sha256"]
    rendering = find_rendering(file_sha256)
    file = _find_file(file_sha256)
    if rendering is None or file is None:
        return lambda: None
    drawn = count_pictures(rendering)
    last = min(drawn + PAGES_A_JOB, rendering.pages)
    pages = draw_pages(content_of(file), range(drawn + 1, last + 1))

    def store_pages() -> None:
        # They were drawn without a lock, and the file may have been erased meanwhile.
        locked = db.session.scalar(select(Rendering).filter_by(file_sha256=file_sha256).with_for_update())
        if locked is not None and count_pictures(locked) == drawn:
            _add_pictures(locked, drawn + 1, pages)
            _plan_drawing(locked)

    return store_pages


def forget_rendering(file_sha256: str) -> None:
    """Delete the words and pictures of a file once its last copy has been dropped."""
    rendering = find_rendering(file_sha256)
    if rendering is None or _find_file(file_sha256) is not None:
        return
    pictures = list_pictures(rendering)
    db.session.execute(delete(RenderingPicture).filter_by(rendering_id=rendering.id))
    db.session.delete(rendering)
    db.session.flush()
    for picture in pictures:
        drop_file(picture)


def _find_file(file_sha256: str) -> StoredFile | None:
    return db.session.scalar(select(StoredFile).filter_by(sha256=file_sha256).limit(1))
