"""Levels, instruments and sources in words."""

from flask import url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy

from govern.standards import forms
from govern.standards.queries.editions import Course, Held
from govern.standards.rules.clauses import Clause, Level, Reach
from govern.texts.asides import Why
from govern.voting.votes.routes.labels import tag_of

LEVELS = {
    Level.MUST: ("info", forms.LEVELS[Level.MUST], "circle-dot"),
    Level.MUST_NOT: ("bad", forms.LEVELS[Level.MUST_NOT], "circle-x"),
    Level.SHOULD: ("mute", forms.LEVELS[Level.SHOULD], "circle"),
    Level.SHOULD_NOT: ("mute", forms.LEVELS[Level.SHOULD_NOT], "circle-minus"),
    Level.MAY: ("plain", forms.LEVELS[Level.MAY], "circle"),
}
KINDS, RELATIONS = forms.KINDS, forms.RELATIONS
ASIDES = {
    Why.MARGIN: lazy("Header or footer, left out"),
    Why.CONTENTS: lazy("Table of contents, left out"),
    Why.PROPERTIES: lazy("Properties of the file, left out"),
    Why.COMMENT: lazy("Comment, left out"),
    Why.PICTURE: lazy("Picture, left out"),
    Why.DELETED: lazy("Deleted, struck through or hidden in the file, left out"),
    Why.INSERTED: lazy("Inserted as a tracked change, and now in the text"),
}
REACHES = {Reach.NATIONAL: lazy("National"), Reach.REGIONAL: lazy("Regional"), Reach.CITY: lazy("City")}


def sources(clause: Clause) -> str:
    """``TEA art. 18, PAO s. 4``; "" where no law asks for it."""
    return ", ".join(basis.source for basis in clause.bases if basis.instrument)


def href(course: Course, drafts: bool) -> str | None:  # noqa: FBT001 - whether the reader may draft
    """Where an edition is discussed or drafted; None for what stands on the page already."""
    if course.vote is not None:
        return url_for("votes.show", vote_id=course.vote.id)
    is_draft = drafts and course.edition.adopted_on is None
    return url_for("standards.edition", draft_id=course.edition.id) if is_draft else None


def state(course: Course, now: Held | None) -> tuple[str, str, str]:
    """Kind, word and icon of an edition's tag. ``now``: the edition in force."""
    if now is not None and now.edition.id == course.edition.id:
        return "ok", str(_("In force")), "badge-check"
    if course.held and not course.is_ahead:
        return "mute", str(_("No longer in force")), "archive"
    if course.vote is None:
        return ("info", str(_("Adopted")), "clock") if course.held else ("plain", str(_("Draft")), "pencil")
    return tag_of(course.vote, course.decision.outcome if course.decision else None)


def level(found: Level) -> tuple[str, str, str]:
    """Kind, word and icon of a tag."""
    kind, word, icon = LEVELS[found]
    return kind, str(word), icon
