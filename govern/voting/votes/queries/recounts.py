"""Stored results counted again: the count that made them must agree, and today's count may correct them."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from json import loads
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, case, exists, false, or_, select
from sqlalchemy.orm import aliased

from govern.counting.errors import CountingError
from govern.counting.versions import NOW
from govern.extensions import db
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.findings import Finding
from govern.services.audit.queries.payloads import read_afterwards
from govern.voting.votes.models import Decision, Motion, Recount, RegisterAct, Vote
from govern.voting.votes.queries.counting import verdict_of
from govern.voting.votes.queries.row_faults import fault_of_vote
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.rules.decisions import BY_DECISION
from govern.voting.votes.rules.results import correction, count_of, recountable


def check_results() -> Finding:
    """Verify that every stored result is the one that was declared, and that its ballots still give it.

    A decision made by older counting rules gets a note if today's would decide otherwise, until somebody has settled
    that.
    """
    declared = {int(key): after for key, after in read_afterwards(("decision.declared",))}
    statement = select(Decision, Vote).join(Vote, Vote.id == Decision.vote_id).where(~Vote.recorded)
    rows = db.session.execute(statement.order_by(Decision.id)).all()
    settled = _list_settled()
    faults = []
    notes = []
    for decision, vote in rows:
        result = loads(decision.result)
        own_faults = list(_find_result_faults(decision, vote, result, declared))
        for fault in own_faults:
            faults.append(fault_of_vote(vote.id, f"Decision {decision.number}: {fault}"))
        if own_faults or count_of(result) == NOW or decision.id in settled:
            continue
        # The record is intact, so another outcome by today's count is a note and not a fault.
        if difference := correction(result, verdict_of(vote).to_dict()):
            notes.append(f"Decision {decision.number}: {difference}")
    return Finding("decisions: stored result equals a recount", len(rows), faults, notes)


def recount(detail: VoteDetail) -> tuple[dict[str, Any], bool | None]:
    """Count the ballots again by the count that made the result; return it and whether it is the declared one.

    The second value is None while nothing is declared.
    """
    recounted = verdict_of(detail.vote, detail.count).to_dict()
    if detail.decision is None:
        return recounted, None
    declared = loads(detail.decision.result)
    is_same = canonical_text(recountable(declared)) == canonical_text(recountable(recounted))
    return recounted, is_same


def _list_settled() -> set[int]:
    """Return the ids of decisions that today's count would change and that are confirmed, annulled or replaced."""
    statement = (
        select(Recount.decision_id)
        .join(Decision, Decision.id == Recount.decision_id)
        .join(Vote, Vote.id == Decision.vote_id)
        .where(Recount.result != "", ~unsettled())
    )
    return set(db.session.scalars(statement))


def _find_result_faults(
    decision: Decision, vote: Vote, result: Mapping[str, Any], declared: Mapping[int, Mapping[str, Any]]
) -> Iterator[str]:
    """Compare a stored result with its entry in the audit log, and with a recount by the count that made it."""
    logged = declared.get(decision.id, {})
    result_hash = sha256_hex(decision.result.encode())
    is_as_logged = (
        decision.number == logged.get("number")
        and decision.outcome == logged.get("outcome")
        and result_hash == logged.get("result_hash")
    )
    if not is_as_logged or result_hash != decision.result_hash:
        yield "its result is not the one that the audit log recorded."
    if canonical_text(recountable(result)) != _recount_as_text(vote, count_of(result)):
        yield "the stored result is not what the ballots give."


def _recount_as_text(vote: Vote, count: int) -> str:
    """Count a vote again by version ``count`` of the counting rules, as text to compare with its stored result."""
    try:
        return canonical_text(recountable(verdict_of(vote, count).to_dict()))
    except (CountingError, RuleBrokenError) as refused:
        # A refusal equals no stored result, so it is reported as a fault and the other decisions are still checked.
        return str(refused)


@dataclass(frozen=True, slots=True)
class Corrected:
    """A decision that today's count would decide otherwise; ``waits`` until somebody has dealt with it."""

    decision: Decision
    recount: Recount
    waits: bool

    @property
    def before(self) -> Mapping[str, Any]:
        """The result as it was declared."""
        found: Mapping[str, Any] = loads(self.decision.result)
        return found

    @property
    def now(self) -> Mapping[str, Any]:
        """What today's count gives."""
        found: Mapping[str, Any] = loads(self.recount.result)
        return found


def list_uncompared() -> Sequence[Row[Decision, Vote]]:
    """Return the decisions of an older counting engine that were not counted again yet, with their votes."""
    # A stored result names the version of the engine that made it, in canonical JSON.
    named = Decision.result.contains(f'"count":{NOW},', autoescape=True)
    compared = exists().where(Recount.decision_id == Decision.id)
    statement = select(Decision, Vote).join(Vote, Vote.id == Decision.vote_id).where(~named, ~compared, ~Vote.recorded)
    return db.session.execute(statement.order_by(Decision.id)).all()


def unsettled() -> ColumnElement[bool]:
    """Return the condition on Recount, Decision and Vote: today's count decides otherwise, and nobody has reacted.

    It ends when the result is confirmed, annulled, or replaced by a later decision or by a new vote on the matter.
    """
    act = aliased(RegisterAct)
    later_motion = aliased(Motion)
    later_vote = aliased(Vote)
    later_decision = aliased(Decision)
    replaced_in_register = exists().where(act.decision_id == Decision.id, act.kind.in_(sorted(BY_DECISION)))
    decided_again = exists().where(
        later_motion.follows_id == Vote.motion_id,
        later_vote.motion_id == later_motion.id,
        later_decision.vote_id == later_vote.id,
    )
    return and_(
        Recount.result != "",
        Recount.confirmed_at.is_(None),
        Vote.annulled_at.is_(None),
        ~or_(replaced_in_register, decided_again),
    )


def with_corrections(statement: Select[*tuple[Any, ...]]) -> Select[*tuple[Any, ...]]:
    """Add to a statement on Decision and Vote the ``Recount``, and as ``corrected`` whether it waits for somebody."""
    joined = statement.outerjoin(Recount, Recount.decision_id == Decision.id)
    # With CASE the database runs the subqueries only for the few decisions that a recount would change.
    waits = case((Recount.result != "", unsettled()), else_=false())
    return joined.add_columns(Recount, waits.label("corrected"))


def get_corrected(decision_id: int) -> Corrected:
    """Return a decision that today's count would change, or raise NotFoundError."""
    decided = select(Decision).join(Vote, Vote.id == Decision.vote_id).where(Decision.id == decision_id)
    row = db.session.execute(with_corrections(decided)).one_or_none()
    found = corrected_of(row) if row else None
    if found is None:
        raise NotFoundError
    return found


def corrected_of(row: Row[*tuple[Any, ...]]) -> Corrected | None:
    """Read the correction from a row of ``with_corrections``; None where today's count decides the same."""
    if row.Recount and row.Recount.result:
        return Corrected(row.Decision, row.Recount, row.corrected)
    return None
