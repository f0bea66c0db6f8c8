"""Every stored result counted again: by the count that made it, which must agree, and by today's, which may correct."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from json import loads
from typing import Any

from sqlalchemy import ColumnElement, Date, Row, Select, String, case, cast, exists, false, literal, null, or_, select
from sqlalchemy.orm import aliased

from govern.counting.errors import CountingError
from govern.counting.versions import NOW
from govern.database import Instant
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.findings import Finding
from govern.services.audit.queries import read_afterwards
from govern.voting.votes.models import Decision, Motion, Recount, RegisterAct, Vote
from govern.voting.votes.queries.records import VoteDetail
from govern.voting.votes.queries.verdicts import verdict_of
from govern.voting.votes.rules.register import BY_DECISION, may_manage_register
from govern.voting.votes.rules.results import correction, count_of, recountable


def check_results() -> Finding:
    """Every stored result is the one that was declared, and what the ballots give when they are counted again."""
    declared = {int(key): after for key, after in read_afterwards(("decision.declared",))}
    rows = db.session.execute(
        select(Decision, Vote).join(Vote, Vote.id == Decision.vote_id).order_by(Decision.id)
    ).all()
    settled, faults, notes = _list_settled(), [], []
    for decision, vote in rows:
        result = loads(decision.result)
        found = list(_faults(decision, vote, result, declared))
        faults += [f"Decision {decision.number}: {fault}" for fault in found]
        if found or count_of(result) == NOW or decision.id in settled:
            continue
        if otherwise := correction(result, verdict_of(vote).to_dict()):
            notes.append(f"Decision {decision.number}: {otherwise}")
    return Finding("decisions: stored result equals a recount", len(rows), faults, notes)


def recount(sheet: VoteDetail) -> tuple[dict[str, Any], bool | None]:
    """The result by the count that made it, from the ballots now, and whether it is the declared one (None before)."""
    found = verdict_of(sheet.vote, sheet.count).to_dict()
    if sheet.decision is None:
        return found, None
    return found, canonical_text(recountable(loads(sheet.decision.result))) == canonical_text(recountable(found))


def _list_settled() -> set[int]:
    """Keys of the decisions that somebody has dealt with."""
    known = select(Recount.decision_id).join(Decision, Decision.id == Recount.decision_id)
    known = known.join(Vote, Vote.id == Decision.vote_id).where(Recount.result != "", ~unsettled())
    return set(db.session.scalars(known))


def _faults(
    decision: Decision, vote: Vote, result: Mapping[str, Any], declared: Mapping[int, Mapping[str, Any]]
) -> Iterator[str]:
    told = declared.get(decision.id, {})
    kept = (decision.number, decision.outcome, sha256_hex(decision.result.encode()))
    if kept != (told.get("number"), told.get("outcome"), told.get("result_hash")) or kept[2] != decision.result_hash:
        yield "its result is not the one that the audit log recorded."
    if canonical_text(recountable(result)) != _recounted(vote, count_of(result)):
        yield "the stored result is not what the ballots give."


def _recounted(vote: Vote, count: int) -> str:
    try:
        return canonical_text(recountable(verdict_of(vote, count).to_dict()))
    except (CountingError, RuleBrokenError) as refused:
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


def list_uncompared() -> Sequence[tuple[Decision, Vote]]:
    """The decisions whose result names no count and that were not counted again yet, with their votes."""
    named = Decision.result.contains(f'"count":{NOW},', autoescape=True)
    compared = exists().where(Recount.decision_id == Decision.id)
    statement = select(Decision, Vote).join(Vote, Vote.id == Decision.vote_id).where(~named, ~compared)
    return [(decision, vote) for decision, vote in db.session.execute(statement.order_by(Decision.id))]


def unsettled() -> ColumnElement[bool]:
    """Condition on Recount, Decision and Vote: today's count decides otherwise, and nobody has dealt with it.

    It ends when the result is confirmed, annulled, or replaced: by a later decision, or by a new vote that follows.
    """
    act, motion, vote, later = aliased(RegisterAct), aliased(Motion), aliased(Vote), aliased(Decision)
    replaced = or_(
        exists().where(act.decision_id == Decision.id, act.kind.in_(sorted(BY_DECISION))),
        exists().where(motion.follows_id == Vote.motion_id, vote.motion_id == motion.id, later.vote_id == vote.id),
    )
    return (Recount.result != "") & Recount.confirmed_at.is_(None) & Vote.annulled_at.is_(None) & ~replaced


def with_corrections(statement: Select[*tuple[Any, ...]]) -> Select[*tuple[Any, ...]]:
    """Decisions joined with their votes, each with its ``Recount`` and whether it waits for somebody, ``corrected``."""
    joined = statement.outerjoin(Recount, Recount.decision_id == Decision.id)
    # A case: what replaced a decision is looked for only where there is something to replace.
    waits = case((Recount.result != "", unsettled()), else_=false())
    return joined.add_columns(Recount, waits.label("corrected"))


def needs_of_recounts(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "recount": a decision whose result today's count would change."""
    if not may_manage_register(actor):
        return None
    return (
        select(
            cast(literal("recount"), String).label("kind"),
            Decision.id.label("object_id"),
            Decision.title,
            Decision.number.label("detail"),
            cast(null(), Instant).label("due_at"),
            cast(null(), Date).label("due_on"),
        )
        .join(Recount, Recount.decision_id == Decision.id)
        .join(Vote, Vote.id == Decision.vote_id)
        .where(unsettled())
    )


def get_corrected(decision_id: int) -> Corrected:
    """The decision with this key that today's count would change, or NotFoundError."""
    decided = select(Decision).join(Vote, Vote.id == Decision.vote_id).where(Decision.id == decision_id)
    row = db.session.execute(with_corrections(decided)).one_or_none()
    found = corrected_of(row) if row else None
    if found is None:
        raise NotFoundError
    return found


def corrected_of(row: Row[*tuple[Any, ...]]) -> Corrected | None:
    """The correction out of a row of ``with_corrections``, where there is one."""
    return Corrected(row.Decision, row.Recount, row.corrected) if row.Recount and row.Recount.result else None
