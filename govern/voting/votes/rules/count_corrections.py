"""A slip in a count that somebody typed is corrected beside the declared result, which never changes."""

from collections.abc import Mapping
from typing import Any, TypedDict

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.voting.votes.rules.results import correction

CORRECTED = "decision.count_corrected"
"""The entry of the log that holds the hash of a correction."""


class CountCorrection(TypedDict):
    """A stored format. ``entered``: the right totals, or hands by elector's code. ``result``: what they give.

    The ``salt`` keeps readers of the log from guessing the hands from the hash.
    """

    on: str
    reason: str
    entered: dict[str, Any]
    result: dict[str, Any]
    salt: str


def check_correction(declared: Mapping[str, Any], corrected: Mapping[str, Any], reason: str) -> None:
    """Refuse a correction without a reason, and one that would decide anything otherwise."""
    if not reason.strip():
        raise InputError(_("Give a reason."))
    if correction(declared, corrected) or _run_off(declared) != _run_off(corrected):
        raise RuleBrokenError(
            _(
                "These figures would change the outcome. Ask for the result to be annulled under the voting rule, "
                "or hold a new vote."
            )
        )


def _run_off(result: Mapping[str, Any]) -> dict[str, Any]:
    """Return the further ballot that an election calls for, whatever the order of its candidates."""
    if "criteria" in result:
        return {}
    further = result["count"].get("further", {})
    return {key: sorted(value) if isinstance(value, list) else value for key, value in further.items()}
