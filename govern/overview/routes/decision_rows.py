"""How a decision and its state are worded in lists."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from flask import url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l

from govern.overview.rules.decision_state import DecisionState
from govern.reviews.rules.effects import Effect
from govern.voting.votes.routes import labels as votes
from govern.voting.votes.routes.figures import describe_corrections
from govern.voting.votes.rules.decisions import NOT_COUNTED


class Tag(NamedTuple):
    """A state as a page shows it: its colour and its word."""

    tone: str
    word: Any


OUTCOMES = {outcome: Tag(tone, word) for outcome, (tone, word, _icon) in votes.OUTCOMES.items()}
EFFECTS = {
    DecisionState.IN_FORCE: Tag("ok", _l("In force")),
    DecisionState.UNDER_REVIEW: Tag("info", _l("Under review")),
    DecisionState.OBJECTED: Tag("bad", _l("Objection raised")),
    DecisionState.STAYED: Tag("warn", _l("Suspended")),
    DecisionState.SUPERSEDED: Tag("mute", _l("Replaced")),
    DecisionState.RESCINDED: Tag("mute", _l("Revoked")),
    DecisionState.ANNULLED: Tag("bad", _l("Annulled")),
    DecisionState.STEP: Tag("mute", _l("Procedural step")),
    DecisionState.ADVICE: Tag("info", _l("Advisory only")),
    DecisionState.NONE: Tag("mute", _l("No effect")),
}


@dataclass(frozen=True, slots=True)
class DecisionRow:
    number: str
    title: str
    href: str
    body: str
    decided_at: Any
    outcome: str = ""
    tone: str = ""
    word: str = ""
    effect_tone: str = ""
    effect: str = ""
    note: str = ""
    state: Tag | None = None
    """The one tag that says most: how far it is in force or, if it has no effect, its outcome."""


def note_of(decision: Any) -> str:
    if decision.stated and decision.stated.warnings:
        return " ".join([f"{NOT_COUNTED}.", *decision.stated.warnings])
    return str(NOT_COUNTED) if decision.recorded else ""


def effect_tag(state: DecisionState, effect: Effect) -> Tag:
    """Return the tag for a decision's state. Where only some of its lines are in force, it says how many."""
    tag = EFFECTS[state]
    is_held_up = state in {DecisionState.UNDER_REVIEW, DecisionState.OBJECTED}
    if not (is_held_up and effect.in_force):
        return Tag(tag.tone, str(tag.word))
    words = _("%(num)s of %(all)s lines in force", num=effect.in_force, all=effect.total)
    if state is DecisionState.UNDER_REVIEW:
        return Tag(tag.tone, words)
    # An objection to a part is a warning. The colour of a refusal is kept for one that stops everything.
    return Tag("warn", f"{_('Objection')}: {words}")


def decision_rows(rows: Sequence[Any], states: Mapping[int, tuple[DecisionState, Effect]]) -> list[DecisionRow]:
    """Word rows of the register. One that is closed to the reader shows only its number, day and body."""
    worded = []
    for row in rows:
        if row.closed:
            worded.append(_closed_row(row.Decision, row.body_name))
        else:
            state, effect = states[row.Decision.id]
            worded.append(decision_row(row.Decision, row.body_name, state, effect))
    return worded


def _closed_row(decision: Any, body: str) -> DecisionRow:
    return DecisionRow(
        number=decision.number,
        title=_("Confidential"),
        href=url_for("overview.decision", decision_id=decision.number),
        body=body,
        decided_at=decision.decided_at,
        note=str(NOT_COUNTED) if decision.recorded else "",
    )


def decision_row(decision: Any, body: str, state: DecisionState, effect: Effect) -> DecisionRow:
    outcome = OUTCOMES[decision.outcome]
    corrections = [str(correction.sentence) for correction in describe_corrections(decision)]
    in_force = effect_tag(state, effect)
    return DecisionRow(
        number=decision.number,
        title=decision.shown_title,
        href=url_for("overview.decision", decision_id=decision.number),
        body=body,
        outcome=decision.outcome,
        tone=outcome.tone,
        word=str(outcome.word),
        effect_tone=in_force.tone,
        effect=in_force.word,
        decided_at=decision.decided_at,
        state=outcome if state is DecisionState.NONE else in_force,
        note=" · ".join(filter(None, [note_of(decision), decision.title_note, *corrections])),
    )
