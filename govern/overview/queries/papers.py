"""What became of a decision, as an export holds it."""

from govern.voting.votes.models import Decision
from govern.voting.votes.queries.life import find_annulment
from govern.voting.votes.queries.register import acts_of


def register_told(decision: Decision) -> dict[str, object]:
    """What became of the decision since: its annulment, and the entries of the register about it."""
    annulment = find_annulment(decision.id)
    acts = [
        {
            "id": line.act.id,
            "decision": line.number,
            "kind": line.act.kind,
            "by": line.by_number,
            "ends": line.act.ends_id,
            "effective_on": line.act.effective_on,
            "ends_on": line.act.ends_on,
            "reason": line.act.reason,
            "recorded_at": line.act.recorded_at,
            "recorded_by": line.act.recorded_by,
        }
        for line in acts_of(decision.id)
    ]
    if annulment is None:
        return {"annulment": None, "acts": acts}
    told = {name: getattr(annulment, name) for name in ("annulled_at", "annulled_by", "reason")}
    return {"annulment": told | {"effects": annulment.effects.splitlines()}, "acts": acts}
