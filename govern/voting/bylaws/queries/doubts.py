"""Rules from before 0.4.0 that may not do what the person who entered them meant."""

from datetime import date
from typing import NamedTuple

from govern.kernel.messages import gettext as _
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import (
    choose_for,
    filter_in_force,
    list_adopted,
    purpose_of,
    read_rule,
    terms_of,
)


class Doubt(NamedTuple):
    rule: RuleProfile
    why: str


def list_doubts(day: date) -> list[Doubt]:
    """Return the entered rules that a default outranks, and those whose second call needs no quorum."""
    adopted = list_adopted()
    in_force = filter_in_force(adopted, day)
    # Without the defaults, to find a version too that lost to one only because it has an earlier date.
    entered = filter_in_force([version for version in adopted if not version.is_default], day)
    doubts = []
    for rule in entered:
        if not rule.needs_check:
            continue
        ordinary = choose_for("ordinary", [other for other in in_force if other.body_id == rule.body_id])
        is_for_ordinary = terms_of(rule).is_ordinary and purpose_of(rule) == "ordinary"
        if ordinary is not None and ordinary.is_default and is_for_ordinary:
            why = _(
                "You have entered the rule “%(name)s”, but meetings still use the default rule. To use your rule "
                "instead, save a new version of it.",
                name=rule.shown_name,
            )
            doubts.append(Doubt(rule, why))
        second_call = terms_of(rule).second_call
        if second_call and not second_call.quorum and read_rule(rule.rule).quorum:
            why = _(
                "Under “%(name)s”, a vote that does not reach a quorum is repeated with no quorum requirement. "
                "A single voter could then decide the outcome.",
                name=rule.shown_name,
            )
            doubts.append(Doubt(rule, why))
    return doubts
