"""How decisions and their effect are said in lists."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from flask import url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy

from govern.overview.rules.register import DecisionState
from govern.reviews.rules import Effect
from govern.voting.votes.routes import words as votes
from govern.web import formats

OUTCOMES = {outcome: (tone, word) for outcome, (tone, word, _icon) in votes.OUTCOMES.items()}
EFFECTS = {
    DecisionState.IN_FORCE: ("ok", lazy("In force")),
    DecisionState.UNDER_REVIEW: ("info", lazy("Under review")),
    DecisionState.OBJECTED: ("bad", lazy("Objected")),
    DecisionState.STAYED: ("warn", lazy("Suspended")),
    DecisionState.SUPERSEDED: ("mute", lazy("Replaced")),
    DecisionState.RESCINDED: ("mute", lazy("Revoked")),
    DecisionState.ANNULLED: ("bad", lazy("Annulled")),
    DecisionState.NONE: ("mute", lazy("No effect")),
}


@dataclass(frozen=True, slots=True)
class DecisionRow:
    """A decision as lists show it."""

    number: str
    title: str
    href: str
    body: str
    outcome: str
    tone: str
    word: str
    effect_tone: str
    effect: str
    decided_at: Any
    sub: str


def effect_tag(state: DecisionState, effect: Effect) -> tuple[str, str]:
    """(tone, words) of what a decision may be used for; of one whose parts stand differently, how many are in force."""
    if state in {DecisionState.UNDER_REVIEW, DecisionState.OBJECTED} and effect.in_force:
        said = _("%(num)s of %(all)s lines in force", num=effect.in_force, all=effect.total)
        return EFFECTS[state][0] if state is DecisionState.UNDER_REVIEW else "warn", said
    return EFFECTS[state][0], str(EFFECTS[state][1])


def decision_rows(rows: Sequence[Any], states: Mapping[int, tuple[DecisionState, Effect]]) -> list[DecisionRow]:
    """``rows`` of the register with the state of each."""
    return [
        _closed_row(row.Decision, row.body_name)
        if row.closed
        else decision_row(row.Decision, row.body_name, *states[row.Decision.id])
        for row in rows
    ]


def _closed_row(decision: Any, body: str) -> DecisionRow:
    """What others know of a decision that stays with its body."""
    return DecisionRow(
        number=decision.number,
        title=_("Closed to others"),
        href=url_for("overview.decision", decision_id=decision.number),
        body=body,
        outcome="",
        tone="",
        word="",
        effect_tone="",
        effect="",
        decided_at=decision.decided_at,
        sub=f"{formats.current().day(decision.decided_at)}, {body}",
    )


def decision_row(decision: Any, body: str, state: DecisionState, effect: Effect) -> DecisionRow:
    """One decision as lists and its own page show it."""
    tone, word = OUTCOMES[decision.outcome][0], str(OUTCOMES[decision.outcome][1])
    effect_tone, effect_word = effect_tag(state, effect)
    decided = formats.current().day(decision.decided_at)
    return DecisionRow(
        number=decision.number,
        title=decision.title,
        href=url_for("overview.decision", decision_id=decision.number),
        body=body,
        outcome=decision.outcome,
        tone=tone,
        word=word,
        effect_tone=effect_tone,
        effect=effect_word,
        decided_at=decision.decided_at,
        sub=_("%(outcome)s %(day)s, %(body)s", outcome=word, day=decided, body=body)
        + (f" · {effect_word}" if state is not DecisionState.NONE else ""),
    )
