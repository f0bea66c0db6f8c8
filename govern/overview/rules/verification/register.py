"""Compare what the register says became of a decision with what the log says."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from govern.kernel.canonical import digest
from govern.voting.votes.rules.count_corrections import CORRECTED

REGISTER_ACTIONS = tuple(
    f"decision.{what}" for what in ("annulled", "superseded", "rescinded", "stayed", "act_ended", "count_corrected")
)
"""What the log calls the acts that the register tells."""
ActionAndValues = tuple[str, Mapping[str, Any]]
"""An entry of the log: its action, and the values after it."""


def register_faults(register: Any, number: str, entries: Sequence[ActionAndValues]) -> Iterator[str]:
    """Yield where the register differs from the log. ``entries``: those about the decision with this number."""
    logged_annulment = dict(entries).get("decision.annulled")
    if _reason_of(logged_annulment) != _reason_of(register["annulment"]):
        yield "the annulment is not the one in the log."
    logged_hashes = [after["hash"] for action, after in entries if action == CORRECTED]
    if logged_hashes != [digest(correction) for correction in register.get("count_corrections", ())]:
        yield "the corrections of the count are not those in the log."
    # The register also lists what this decision did to others; that is logged with them.
    registered = [_as_log_entry(act) for act in register["acts"] if act["decision"] == number]
    logged = [(action, after) for action, after in entries if "act" in after]
    if sorted(registered, key=_act_id) != sorted(logged, key=_act_id):
        yield "the entries of the register are not those in the log."


def _reason_of(annulment: Mapping[str, Any] | None) -> object:
    return annulment["reason"] if annulment else annulment


def _act_id(entry: ActionAndValues) -> int:
    _action, after = entry
    return int(after["act"])


def _as_log_entry(act: Mapping[str, Any]) -> ActionAndValues:
    """Return what the log must say of an act of the register."""
    values = {"act": act["id"], "reason": act["reason"], "effective_on": act["effective_on"]}
    if act["kind"] == "ended":
        return "decision.act_ended", values | {"ends": act["ends"]}
    values |= {"number": act["decision"], "by": act["by"] or None, "ends_on": act["ends_on"]}
    return f"decision.{act['kind']}", values
