"""All that is read from a document. Pure."""

from collections.abc import Sequence
from typing import NamedTuple

from govern.texts.asides import Aside
from govern.texts.layout import Layout


class Reading(NamedTuple):
    """``pictures``: those embedded in a Word or OpenDocument file, as JPEG or PNG. The layout numbers them from 1.

    ``asides`` hold deleted and hidden words, so they are for the author alone and never stored with the layout.
    ``only_margins_unseen``: all that the file hides is a header or footer that is switched off.
    """

    layout: Layout
    pictures: Sequence[bytes] = ()
    asides: tuple[Aside, ...] = ()
    only_margins_unseen: bool = False
