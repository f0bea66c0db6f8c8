"""What the page of a draft asks about its changes. Its fields name paragraphs by their index."""

from collections.abc import Sequence

from flask import request

from govern.standards.actions.revising import Decisions
from govern.standards.rules.blocks import Block
from govern.standards.rules.lineage import Correction

_ANSWER_AGAIN = {"again": True, "keep": False}


def read_correction(at: int) -> Correction:
    """Return what was sent about one paragraph."""
    was = request.form.get(f"was-{at}")
    # A box sends "again" after the hidden "keep" that stands for its being empty.
    *_hidden, mark = request.form.getlist(f"mark-{at}") or [""]
    return Correction(was and was.strip(), _ANSWER_AGAIN.get(mark))


def read_decisions(blocks: Sequence[Block], *, confirmed: bool) -> Decisions:
    corrections = {}
    for at, block in enumerate(blocks):
        if block.point and block.point.code:
            corrections[block.point.code] = read_correction(at)
    asked = request.form.getlist("threatened", type=int)
    return Decisions(
        corrections=corrections,
        keep={key for key in asked if request.form.get(f"amendment-{key}") == "keep"},
        undo={key for key in asked if request.form.get(f"amendment-{key}") == "undo"},
        lapsing=set(request.form.getlist("lapsing", type=int)),
        confirmed=confirmed,
    )
