"""The file that a motion adopts, and how it differs from an earlier one."""

from collections.abc import Sequence
from dataclasses import dataclass

from govern.kernel.messages import gettext as _
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import find_version
from govern.services.viewer.queries import compare_renderings, find_rendering, has_words, layout_of
from govern.texts.differences import Difference
from govern.voting.votes.rules.main_document import DocumentAmendment, document_of

LONGEST_COMPARISON = 20_000
"""Characters."""
LONGEST_UNFOLDED = 800
"""Characters: about one screen of a phone."""
MOST_UNFOLDED = 3


def find_main_paper(motion_id: int, text: str) -> Attachment | None:
    """Return the motion's attachment that this version of its text names; None without one, or if it was erased."""
    document = document_of(text)
    return find_version("motion", motion_id, document.sha256) if document else None


def read_document_words(text: str) -> tuple[str, bool]:
    """Return the words of the document that a text adopts, and whether it has a page without any, as a scan has."""
    document = document_of(text)
    rendering = find_rendering(document.sha256) if document else None
    if rendering is None:
        return "", document is not None
    layout = layout_of(rendering)
    pages_with_words = {piece.page for piece in layout.pieces}
    return layout.words, len(pages_with_words) < max(layout.pages, 1)


@dataclass(frozen=True, slots=True)
class FileComparison:
    """Another file has taken the place of ``old``, or of a typed text. Only words are compared, and none is counted.

    ``is_compared``: Govern could read the words of both. ``dropped``: amendments that hold no longer.
    """

    heading: str
    old: Attachment | None
    new: Attachment | None
    differences: Sequence[Difference] = ()
    is_compared: bool = False
    dropped: Sequence[DocumentAmendment] = ()

    @property
    def caveat(self) -> str:
        """Say what was not compared."""
        if not self.is_compared:
            return _("Govern could not compare this document with the earlier text. Read it in full.")
        if not self.differences:
            return _(
                "Govern found no changes to the wording. It may miss changes in tables, pictures or scanned pages, "
                "so check those yourself."
            )
        return _(
            "The wording below has changed. Govern may miss changes in tables, pictures or scanned pages, so check "
            "those yourself."
        )

    @property
    def shown(self) -> Sequence[Difference]:
        """The first differences, as many as a phone should have to load."""
        return self._first_within(LONGEST_COMPARISON)

    @property
    def unfolded(self) -> int:
        """How many of them are shown at once. A rewritten document must not bury the ballot."""
        return len(self._first_within(LONGEST_UNFOLDED)[:MOST_UNFOLDED])

    @property
    def is_cut(self) -> bool:
        return len(self.shown) < len(self.differences)

    def _first_within(self, most_characters: int) -> list[Difference]:
        fitting = []
        length = 0
        for difference in self.differences:
            length += sum(len(words) for _kind, words in difference.parts)
            if length > most_characters:
                break
            fitting.append(difference)
        return fitting


def compare_files(
    heading: str, old_text: str, old: Attachment | None, new_text: str, new: Attachment | None
) -> FileComparison | None:
    """Compare the documents of two texts, which are these attachments. Return None unless the later has another."""
    old_document = document_of(old_text)
    new_document = document_of(new_text)
    if new_document is None or (old_document and old_document.sha256 == new_document.sha256):
        return None
    dropped = []
    if old_document:
        dropped = [amendment for amendment in old_document.amendments if amendment not in new_document.amendments]
    old_rendering = old.rendering if old else None
    new_rendering = new.rendering if new else None
    # Against a scan, every word of the other would seem to be new or deleted.
    if not (old_rendering and new_rendering and has_words(old_rendering) and has_words(new_rendering)):
        return FileComparison(heading, old, new, dropped=dropped)
    # A PDF and a Word file are read so differently that each line of a table would seem to have changed.
    if bool(old_rendering.pages) != bool(new_rendering.pages):
        return FileComparison(heading, old, new, dropped=dropped)
    differences = compare_renderings(old_rendering, new_rendering)
    return FileComparison(heading, old, new, differences, is_compared=True, dropped=dropped)
