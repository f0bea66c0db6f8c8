"""What budgets and the cluster's figures say in the same way: the kinds of cost, and a share of money. Pure."""

from collections.abc import Mapping
from decimal import Decimal
from enum import StrEnum
from fractions import Fraction
from functools import cache

from govern.kernel.catalogues import catalogue, languages
from govern.kernel.currency import round_half_up
from govern.kernel.messages import Message, shown
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words


class Action(StrEnum):
    """What money and work are for."""

    PROMOTION = "promotion"
    SEGMENTATION = "segmentation"
    INTEGRATION = "integration"
    ADMINISTRATION = "administration"
    DEVELOPMENT = "development"


NAMES: Mapping[Action, Message] = {
    Action.PROMOTION: _("Promotion"),
    Action.SEGMENTATION: _("Segmentation"),
    Action.INTEGRATION: _("Integration"),
    Action.ADMINISTRATION: _("Administration"),
    Action.DEVELOPMENT: _("Development"),
}


def cost_key(cost: str) -> str:
    """Return the same for every spelling of a kind of cost: capitals, accents and a plural do not count."""
    return " ".join(plain_words(cost)).removesuffix("s")


@cache
def _named() -> Mapping[str, Action]:
    return {
        cost_key(catalogue(language).gettext(NAMES[action].one)): action
        for language in languages()
        for action in Action
    }


def action_named(cost: str) -> Action | None:
    """Return the action that a kind of cost names, in any language there is."""
    key = cost_key(cost)
    english = next((action for action in Action if action == key), None)  # needs no translation to be read
    return english or (_named().get(key) if key else None)


def percent(share: Fraction) -> str:
    """Return ``52.13 %``: two decimals at most, half up."""
    whole, rest = divmod(round_half_up(share * 10_000), 100)
    return shown(Decimal(f"{whole}.{rest:02}".rstrip("0").rstrip("."))) + " %"
