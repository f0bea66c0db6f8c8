"""Levels, instruments and sources in words."""

from flask import url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy

from govern.standards.queries.editions import Course, Held
from govern.standards.rules.clauses import Clause, Level, Reach, Relation
from govern.voting.votes.routes.words import tag_of

LEVELS = {
    Level.MUST: ("info", lazy("must"), "circle-dot"),
    Level.SHOULD: ("mute", lazy("should"), "circle"),
    Level.MAY: ("plain", lazy("may"), "circle"),
}
REACHES = {Reach.NATIONAL: lazy("National"), Reach.REGIONAL: lazy("Regional"), Reach.CITY: lazy("City")}
RELATIONS = {
    Relation.RESTATES: lazy("It says what the law says."),
    Relation.VERIFIABLE: lazy("It makes the duty verifiable."),
    Relation.EXCEEDS: lazy("It asks for more than the law."),
    Relation.GAP: lazy("No law asks for it."),
}


def sources(clause: Clause) -> str:
    """``TEA art. 18, PAO s. 4``; "" where no law asks for it."""
    return ", ".join(f"{basis.instrument} {basis.article}" for basis in clause.bases if basis.instrument)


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
