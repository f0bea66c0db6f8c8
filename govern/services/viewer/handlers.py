"""Make a PDF of Govern's that holds the pages of an author's PDF, with their text."""

from collections.abc import Callable, Mapping
from contextlib import closing

from govern.services.viewer.rules.renderer import Joined, Renderer
from govern.web import pdf
lazy from govern.services.viewer.rules.merging import join_at_ids


def render_joined(files: Mapping[str, bytes], make_frame: Callable[[Mapping[str, Joined]], pdf.Document]) -> bytes:
    """Return the PDF of a frame with these PDF files drawn onto it. This takes seconds, so hold no write lock.

    ``files`` are named by ids that the frame does not use otherwise. ``make_frame`` gets those that can be joined, and
    leaves room for each with the macro ``show_sheets``. It must show any other in another way, such as by pictures.
    """
    joinable = {}
    with closing(Renderer()) as renderer:
        for name, content in files.items():
            joined = renderer.prepare(content)
            if joined is not None:
                joinable[name] = joined
    frame = pdf.render(make_frame(joinable))
    if not joinable:
        return frame
    return join_at_ids(frame, joinable)
