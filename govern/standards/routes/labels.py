"""Levels, instruments and sources in words."""

from flask import url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import ngettext

from govern.standards.forms.paragraphs import LEVEL_NAMES, RELATION_NAMES
from govern.standards.queries.editions import AdoptedEdition, Course
from govern.standards.queries.stakes import Stake
from govern.standards.rules.clauses import Clause
from govern.standards.rules.corrections import Action
from govern.standards.rules.laws import Reach
from govern.standards.rules.levels import Level
from govern.standards.rules.marks import Substantial
from govern.texts.asides import Why
from govern.voting.votes.routes.labels import Tag, outcome_tag, tag_of

LEVELS = {
    Level.MUST: ("info", LEVEL_NAMES[Level.MUST], "circle-dot"),
    Level.MUST_NOT: ("bad", LEVEL_NAMES[Level.MUST_NOT], "circle-x"),
    Level.SHOULD: ("mute", LEVEL_NAMES[Level.SHOULD], "circle"),
    Level.SHOULD_NOT: ("mute", LEVEL_NAMES[Level.SHOULD_NOT], "circle-minus"),
    Level.MAY: ("plain", LEVEL_NAMES[Level.MAY], "circle"),
    Level.AS_WORDED: ("info", _l("Binding"), "circle-dot"),
}
RELATIONS = RELATION_NAMES
ASIDES = {
    Why.MARGIN: _l("Left out: header or footer"),
    Why.CONTENTS: _l("Left out: table of contents"),
    Why.PROPERTIES: _l("Left out: file properties"),
    Why.COMMENT: _l("Left out: comment"),
    Why.PICTURE: _l("Left out: picture or page without text"),
    Why.DELETED: _l("Left out: text that is deleted, struck through or hidden in the file"),
    Why.HYPHEN: _l("Word split at the end of a line. Check the spelling"),
    Why.INSERTED: _l("Inserted as a tracked change and now part of the text"),
}
CORRECT = {
    Action.HEADING: _l("Make this a heading"),
    Action.TEXT: _l("Not a heading"),
    Action.JOIN: _l("Merge with the line above"),
    Action.SPLIT: _l("Start a new paragraph"),
    Action.LEAVE_OUT: _l("Leave out"),
}
CORRECTED = {
    Action.HEADING: _l("Now a heading"),
    Action.TEXT: _l("No longer a heading"),
    Action.JOIN: _l("Joined to the line above"),
    Action.SPLIT: _l("Now a paragraph of its own"),
    Action.LEAVE_OUT: _l("Left out of the text"),
}
UNCORRECT = {Action.JOIN: _l("Separate again"), Action.LEAVE_OUT: _l("Put back")}
SUBSTANTIAL = {
    Substantial.LEVEL: _l("The clause's level has changed."),
    Substantial.FIGURE: _l("A figure or time period has changed."),
    Substantial.PROOF: _l("The evidence required has changed."),
    Substantial.PARTNER: _l("The type of partner required has changed."),
}
REACHES = {Reach.NATIONAL: _l("National"), Reach.REGIONAL: _l("Regional"), Reach.CITY: _l("City")}


def sources(clause: Clause) -> str:
    """Return the laws that a clause comes from, as in ``TEA art. 18, PAO s. 4``, or "" if there are none."""
    return ", ".join(basis.source for basis in clause.bases if basis.instrument)


def href(course: Course, drafts: bool) -> str | None:  # noqa: FBT001 - whether the reader may draft
    """Return the URL at which an edition is voted on or drafted, or None if the reader has nowhere to go."""
    if course.vote is not None:
        return url_for("votes.show", vote_id=course.vote.id)
    if drafts and course.edition.adopted_on is None:
        return url_for("standards.edition", draft_id=course.edition.id)
    return None


def state(course: Course, now: AdoptedEdition | None) -> Tag:
    """Return the tag that says how far an edition has come. ``now`` is the edition that is in force."""
    if now is not None and now.edition.id == course.edition.id:
        return Tag("ok", _("In force"), "badge-check")
    if course.adoptions and course.adoptions[-1].is_on_hold:
        return Tag("bad", _("Suspended"), "pause")
    if course.adoptions and not course.is_ahead:
        return Tag("mute", _("No longer in force"), "archive")
    if course.decision and course.decision.advisory:
        return outcome_tag(course.decision.outcome, advisory=True)
    if course.vote is not None:
        outcome = course.decision.outcome if course.decision else None
        return tag_of(course.vote, outcome)
    # Without a vote here, it can only have been adopted on paper.
    if course.adoptions:
        return Tag("info", _("Adopted"), "clock")
    return Tag("plain", _("Draft"), "pencil")


def level(clause_level: Level) -> Tag:
    """Return the tag that says how far a clause binds."""
    tone, word, icon = LEVELS[clause_level]
    return Tag(tone, str(word), icon)


def stake(counted: Stake) -> str:
    """Return what rests on clauses, as in "3 answers, 1 agreement"."""
    parts = []
    if counted.answers:
        parts.append(ngettext("%(num)s answer", "%(num)s answers", counted.answers))
    if counted.evidence:
        parts.append(ngettext("%(num)s piece of evidence", "%(num)s pieces of evidence", len(counted.evidence)))
    if counted.agreements:
        parts.append(ngettext("%(num)s agreement", "%(num)s agreements", len(counted.agreements)))
    return ", ".join(parts)
