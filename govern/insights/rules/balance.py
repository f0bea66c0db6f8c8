"""The five concerted actions that make a destination, and whether promotion outgrows the others."""

from collections.abc import Iterable, Mapping

from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import Action, action_named

MEANINGS: Mapping[Action, Message] = {
    Action.PROMOTION: _("making the cluster known, so that patients choose it"),
    Action.SEGMENTATION: _("which patients you want to attract, and what they need"),
    Action.INTEGRATION: _("members working together for the patient"),
    Action.ADMINISTRATION: _("secretariat, rules and accounts"),
    Action.DEVELOPMENT: _("better care, skills and facilities"),
}


def action_of(code: str, cost: str, chosen: Mapping[str, Action]) -> Action | None:
    """Return the action of a budget line: the one chosen for its code, or the one that its kind of cost names."""
    return chosen.get(code) or action_named(cost)


def find_promotion_excess(spent: Iterable[tuple[Action | None, int]]) -> tuple[int, int] | None:
    """Return (promotion, all) in minor units where promotion gets more than everything else together, or else None."""
    promotion = 0
    whole = 0
    for action, minor in spent:
        whole += minor
        if action is Action.PROMOTION:
            promotion += minor
    if promotion > whole - promotion:
        return promotion, whole
    return None
