"""The register of decisions with the state of each, as its reader may search it."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from json import loads
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, or_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.findings import Finding
from govern.overview.queries.search import readable
from govern.overview.rules import BY_ACT, BY_REVIEW, DecisionState, state_of
from govern.overview.rules.vote_verification import REGISTER_ACTIONS, Entered, register_faults
from govern.reviews.queries import effect_is, states_of
from govern.reviews.rules import Effect
from govern.services.audit.queries import read_payloads
from govern.services.audit.rules.heads import signs
from govern.services.cluster.queries import get_cluster
from govern.services.search.queries import DOCUMENT, hits
from govern.services.search.rules import words_of
from govern.voting.bylaws.rules.roll import last_moment
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.access import Barred, barred_for
from govern.voting.votes.queries.counting import with_corrections
from govern.voting.votes.queries.decisions import (
    RegisterFilter,
    acts_of,
    is_annulled,
    list_newest,
    numbered_like,
    register_statement,
    stands,
    statuses_of,
    untouched,
    without_effect,
)
from govern.voting.votes.queries.votes import VoteDetail, find_annulment, find_certificate, select_details
from govern.voting.votes.rules.decisions import may_manage_register


def register(
    actor: Actor, chosen: RegisterFilter, *, text: str, state: DecisionState | None, day: date
) -> Select[*tuple[Any, ...]]:
    """The register cut down, newest first: Decision, body_name, motion_id, mover, closed.

    ``text`` is looked for in numbers, titles, decided texts and minutes that the actor may read.
    """
    barred = barred_for(actor)
    statement = register_statement(chosen).add_columns(Decision.vote_id.in_(barred.closed).label("closed"))
    if chosen.outcome or state is not None:
        statement = statement.where(Decision.vote_id.not_in(barred.closed))
    if chosen.subject or chosen.department_id is not None:
        # What a decision touches is a paper of it: a search must not tell what its page hides.
        statement = statement.where(Decision.vote_id.not_in(barred.votes))
    if text:
        statement = statement.where(or_(numbered_like(text), _about(actor, barred, text)))
    if may_manage_register(actor):
        statement = with_corrections(statement)
    return statement if state is None else statement.where(_in_state(state, day))


def _about(actor: Actor, barred: Barred, text: str) -> ColumnElement[bool]:
    words = words_of(text)
    if not words:
        return numbered_like(text)
    hit = hits(words)
    found = select(DOCUMENT.vote_id).join(hit, hit.c.document_id == DOCUMENT.id).where(or_(*readable(actor, barred)))
    return Decision.vote_id.in_(found)


def _in_state(state: DecisionState, day: date) -> ColumnElement[bool]:
    """rules.state_of as a condition."""
    if state is DecisionState.ANNULLED:
        return is_annulled()
    if state is DecisionState.NONE:
        return without_effect()
    for kind, found in BY_ACT.items():
        if found is state:
            return stands(kind, day)
    effect = next(effect for effect, found in BY_REVIEW.items() if found is state)
    return untouched(day) & effect_is(effect, Decision.id)


def states_on(decisions: Sequence[Decision], day: date) -> Mapping[int, tuple[DecisionState, Effect]]:
    """The state of each decision on ``day``, and what reviews leave of it."""
    keys = [decision.id for decision in decisions]
    statuses, effects = statuses_of(keys, day), states_of(keys)
    return {
        decision.id: (
            state_of(
                decision.outcome,
                annulled=statuses[decision.id].annulled,
                act=statuses[decision.id].kind,
                effect=effects[decision.id].overall.state,
            ),
            effects[decision.id],
        )
        for decision in decisions
    }


def newest(
    actor: Actor, limit: int, day: date
) -> tuple[Sequence[Row[*tuple[Any, ...]]], Mapping[int, tuple[DecisionState, Effect]]]:
    """The newest decisions (Decision, body_name, closed) with their states."""
    rows = list_newest(actor, limit)
    return rows, states_on([row.Decision for row in rows], day)


# --- What became of a decision, as an export holds it.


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


# --- Self-check that ``govern check`` runs over what the register says of decisions.

CERTIFIED = "decision.certified"


def check_register() -> Finding:
    """Each decision is what was certified; its annulment, and what it became, are in the audit log."""
    logged: defaultdict[int, list[Entered]] = defaultdict(list)
    for entry in read_payloads((CERTIFIED, *REGISTER_ACTIONS)):
        logged[int(entry["object"][1])].append((entry["action"], entry["with"]["after"]))
    statement = select_details().where(Decision.id.is_not(None)).order_by(Decision.id)
    sheets = [VoteDetail.of(row) for row in db.session.execute(statement)]
    faults = [fault for sheet in sheets if sheet.decision for fault in _faults(sheet, sheet.decision, logged)]
    return Finding("decisions: certificate and register as in the audit log", len(sheets), faults)


def _faults(sheet: VoteDetail, decision: Decision, logged: Mapping[int, list[Entered]]) -> Iterator[str]:
    entries = logged.get(decision.id, [])
    if not _is_certified(sheet, decision, dict(entries).get(CERTIFIED)):
        yield f"Decision {decision.number}: it is not what its certificate in the audit log says."
    told = loads(canonical_text(register_told(decision)))
    yield from (f"Decision {decision.number}: {fault}" for fault in register_faults(told, decision.number, entries))
    closed = sheet.vote.closes_at
    if closed is None or decision.decided_at not in {closed, last_moment(closed, get_cluster().zone)}:
        yield f"Decision {decision.number}: it is not dated by the end of its vote."
    if (sheet.vote.annulled_at is None) != (told["annulment"] is None):
        yield f"Decision {decision.number}: its vote and the register do not agree on whether it was annulled."


def _is_certified(sheet: VoteDetail, decision: Decision, entry: Mapping[str, Any] | None) -> bool:
    """Whether its certificate is the one in the log, signed, and says the same. Decisions of old may have none."""
    kept = find_certificate(decision.id)
    if kept is None or entry is None:
        return kept is None and entry is None
    data, document = kept.document.encode(), loads(kept.document)
    same = {name: getattr(decision, name) for name in ("number", "title", "outcome", "result_hash", "declared_by")}
    same |= {"declared_at": decision.declared_at, "closed_at": sheet.vote.closes_at, "vote": sheet.vote.id}
    return (
        sha256_hex(data) == entry["certificate_hash"]
        and signs(bytes.fromhex(kept.public_key), bytes.fromhex(kept.signature), data)
        and all(document[name] == value for name, value in loads(canonical_text(same)).items())
    )
