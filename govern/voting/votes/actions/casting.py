"""Cast a ballot. Everybody votes in the last minutes, so this path is built for speed.

Three statements after the sign-in: one joined read, the ballot, the log entry.
"""

from collections.abc import Callable, Mapping
from datetime import datetime
from functools import cache
from secrets import token_hex
from typing import Any, NamedTuple

from sqlalchemy import Integer, and_, bindparam, update

from govern.database import upsert_into
from govern.database.compiled import Compiled, Work
from govern.database.group_commit import write_in_group
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster
from govern.services.jobs.actions.queue import enqueue
from govern.voting.bylaws.rules.roll import check_resolution, explain_no_vote
from govern.voting.votes.models import Ballot, BallotMandate, BallotReason, BallotReceipt, OptionBallot
from govern.voting.votes.queries.ballots import find_voter
from govern.voting.votes.rules import receipts
from govern.voting.votes.rules.access import may_cast_ballot
from govern.voting.votes.rules.casting import FIRST, check_final, check_gates, check_statement
from govern.voting.votes.rules.lifecycle import Choice, VoteKind, check_elector, check_open, state_of
from govern.voting.votes.rules.receipts import commitment

CAST_FOR = "votes.tell_delegate"
CAST_BY_LINK = "votes.tell_of_replacement"  # waiting jobs are stored under this name
_SLOT_COLUMNS = ("block", "cast_at", "user_id", "proxy_id", "rank")
_COLUMNS = ("vote_id", "choice", "salt", "receipt", *_SLOT_COLUMNS)
_REASON_COLUMNS = ("elector_id", "vote_id", "receipt", "text", "written_at")


class BallotSlot(NamedTuple):
    """Where a checked ballot goes: its elector, and who casts it at which rank, as in models.CastBallot.

    ``standing_rank`` and ``standing_user``: those of the ballot that it replaces; no rank where none was cast.
    ``resolution``: the one of the elector's own organ that the ballot names, "" where none is asked.
    """

    elector_id: int
    code: str
    block: int
    rank: int
    cast_at: datetime
    user_id: int | None = None
    proxy_id: int | None = None
    standing_rank: int | None = None
    standing_user: int | None = None
    resolution: str = ""

    @property
    def replaces(self) -> bool:
        return self.standing_rank is not None

    def columns(self) -> dict[str, object]:
        return {name: getattr(self, name) for name in _SLOT_COLUMNS}

    def audit_values(self, committed: str) -> dict[str, object]:
        """Return what the audit log records of the ballot: its commitment, never its answer."""
        values: dict[str, object] = {"elector": self.code, "commitment": committed}
        if self.resolution:
            values["resolution"] = self.resolution
        if self.proxy_id is not None:
            values["proxy"] = self.proxy_id
        return values


def until_stored(cast: Callable[[], str | None]) -> str:
    """Call ``cast``, which reads, checks and stores a ballot, until no other comes between; return the receipt.

    Only on PostgreSQL can another come between. The next round checks against it, so a lower rank is refused and
    overwrites nothing.
    """
    while (receipt := cast()) is None:
        pass
    return receipt


def replace_ballot(
    actor: Actor, table: type[OptionBallot | BallotReceipt], slot: BallotSlot, values: Mapping[str, object]
) -> bool:
    """Store an elector's ballot in an election or a secret vote, in the place of any that it has cast before.

    ``slot`` says whose ballot it is, and who had cast the earlier one when it was checked. If another ballot has come
    between, store nothing and return False, so that the caller checks again.
    """
    values = {**values, **slot.columns()}
    statement = upsert_into(table.__table__).values(elector_id=slot.elector_id, **values)
    new = {name: statement.excluded[name] for name in values}
    same = and_(table.user_id.is_not_distinct_from(slot.standing_user), table.rank == slot.standing_rank)
    statement = statement.on_conflict_do_update(index_elements=["elector_id"], set_=new, where=same)
    if db.session.scalar(statement.returning(table.elector_id)) is None:
        return False
    # This stores the member's resolution, and has its delegate told if somebody else has voted.
    _store_with_ballot(actor, slot, str(values["commitment" if table is BallotReceipt else "receipt"]))
    return True


def _store_with_ballot(actor: Actor, slot: BallotSlot, receipt: str, work: Work | None = None) -> None:
    """Store the resolution that a ballot names, and have those told who may not know of the ballot."""
    if slot.resolution:
        _STORE_RESOLUTION.run({"key": slot.elector_id, "given": slot.resolution}, work)
    # The first rank is the delegate's own; deputies and proxies come after it.
    if slot.rank != FIRST:
        # A job writes the mail, so that casting stays quick. Its key tells the delegate of each caster only once.
        arguments = {"elector": slot.elector_id, "user": slot.user_id, "proxy": slot.proxy_id}
        caster = slot.user_id or f"proxy-{slot.proxy_id}"
        enqueue(f"cast-for:{slot.elector_id}:{caster}", CAST_FOR, arguments, work=work)
    if actor.by_ballot_link:
        # The link may be in other hands. The job holds only what the log says of this ballot too.
        casting = {
            "elector": slot.elector_id,
            "user": actor.user_id,
            "role": actor.capacity_key,
            "at": slot.cast_at.isoformat(),
            "is_first": not slot.replaces,
            "receipt": receipt,
        }
        enqueue(f"ballot-receipt:{token_hex(8)}", CAST_BY_LINK, casting, work=work)


@cache
def _compile_ballot_upsert(_engine: str) -> Compiled:
    """Compile the statement that stores a ballot only if the one that it replaces is still the one that was read.

    Two representatives can vote at the same moment, and neither may overwrite the other unchecked. ``_engine`` only
    keeps the cached statements of SQLite and PostgreSQL apart.
    """
    statement = upsert_into(Ballot.__table__)
    new = {name: statement.excluded[name] for name in _COLUMNS}
    same = and_(
        Ballot.user_id.is_not_distinct_from(bindparam("standing_user", type_=Integer)),
        Ballot.rank == bindparam("standing_rank", type_=Integer),
    )
    return Compiled(
        statement.on_conflict_do_update(index_elements=["elector_id"], set_=new, where=same), ("elector_id", *_COLUMNS)
    )


@cache
def _compile_reason_upsert(_engine: str) -> Compiled:
    """Compile the statement that stores the reason for a ballot, in place of the reason for an earlier one."""
    statement = upsert_into(BallotReason.__table__)
    new = {name: statement.excluded[name] for name in _REASON_COLUMNS[1:]}
    return Compiled(statement.on_conflict_do_update(index_elements=["elector_id"], set_=new), _REASON_COLUMNS)


_STORE_RESOLUTION = Compiled(
    update(BallotMandate).where(BallotMandate.elector_id == bindparam("key")).values(number=bindparam("given")), ()
)
"""The resolution of the elector's own organ, beside its ballot."""


def cast_by_key(  # noqa: PLR0913 - what a ballot may carry
    actor: Actor,
    vote_id: int,
    choice: Choice,
    work: Work | None = None,
    *,
    mandate: str = "",
    reason: str = "",
) -> str:
    """Cast or replace the actor's ballot on a motion, and return its receipt code.

    The vote is not loaded, because this path must be fast; NotFoundError if there is none. ``work`` is a writing
    transaction to use instead of the session's. ``mandate`` is the number of the resolution of the member's own organ,
    where the rule asks for one. ``reason`` is the voter's explanation, published with the result.

    RuleBrokenError when the vote is not open at this instant, or the person has voted for another elector;
    NotAllowedError, saying why and what to do, when the roll gives no vote.
    """

    def cast() -> str | None:
        # The slot says whose ballot it is, and who had cast an earlier one at the time of the check.
        slot = _check_motion_ballot(actor, vote_id, work, mandate)
        return put_ballot(actor, vote_id, choice, slot, reason=check_statement(reason), work=work)

    # If another ballot of the same elector comes between check and storing, both are done again.
    return until_stored(cast)


def cast_and_store(actor: Actor, vote_id: int, choice: Choice, *, mandate: str = "", reason: str = "") -> str:
    """Cast a ballot in a transaction that is committed when this returns, and that others may share."""
    return write_in_group(lambda work: cast_by_key(actor, vote_id, choice, work, mandate=mandate, reason=reason))


def _check_motion_ballot(actor: Actor, vote_id: int, work: Work | None, mandate: str) -> BallotSlot:
    """Refuse unless the actor may now cast a named ballot on this motion, and return where it is to be stored.

    ``mandate`` is the number of the member's own resolution, and ``work`` the transaction to read in.
    """
    # One row with the vote's dates and the actor's line on the roll. Reading it locks the vote against closing.
    paper = find_voter(actor, vote_id, work)
    if paper is None:
        raise NotFoundError
    # The clock is read behind the lock: a ballot that waited for it beyond the closing time is too late.
    now = clock.now()
    check_open(state_of(paper, now))
    if paper.secret:
        raise RuleBrokenError(_("This vote is secret. Cast your ballot on the vote's page."))
    if paper.kind is not VoteKind.MOTION:
        raise RuleBrokenError(_("This is an election. Cast your ballot on the election's page."))
    return check_paper(actor, paper, now, mandate)


def check_paper(actor: Actor, paper: Any, now: datetime, mandate: str) -> BallotSlot:
    """Check that the actor may cast a ballot in an open vote of any kind, and return where it is stored.

    ``paper``: the row of ``find_voter``. ``mandate``: the number given for the resolution of the elector's own organ.
    """
    frozen_on = None
    if paper.reason:
        # Only a refusal needs the record date, so an ordinary ballot does not pay for reading the cluster.
        frozen_on = clock.local_day(paper.opens_at, get_cluster().zone)
    check_elector(
        on_roll=paper.elector_id is not None and may_cast_ballot(actor),
        entitled=paper.entitled,
        reason=explain_no_vote(paper.reason or "", frozen_on, "you have"),
        recused=paper.recused,
        ground=paper.recusal_ground,
    )
    # The person has already voted here for another member or seat, whose name this is.
    if paper.elsewhere is not None:
        raise RuleBrokenError(
            _(
                "You have already voted on behalf of %(elsewhere)s. Each person can vote only once.",
                elsewhere=paper.elsewhere,
            )
        )
    # This refuses a person who must confirm their interests, has a conflict, is absent, or would replace the ballot of
    # somebody of higher rank (a deputy that of the delegate, say).
    rank = check_gates(actor, paper, now)
    # Some rules allow no change once a ballot is cast.
    check_final(paper.standing_rank, may_change=paper.may_change)
    resolution = ""
    # None means that the rule asks this elector for no resolution; "" that it asks and none was given yet.
    if paper.mandate is not None:
        resolution = check_resolution(paper.code, mandate, str(paper.mandate))
    return BallotSlot(
        elector_id=paper.elector_id,
        code=paper.code,
        block=paper.block,
        rank=rank,
        cast_at=now,
        user_id=actor.user_id,
        standing_rank=paper.standing_rank,
        standing_user=paper.standing_user,
        resolution=resolution,
    )


def put_ballot(  # noqa: PLR0913 - the parts of a ballot
    actor: Actor, vote_id: int, choice: Choice, slot: BallotSlot, *, reason: str = "", work: Work | None = None
) -> str | None:
    """Store a ballot whose caster was checked, log its commitment, and return the receipt code.

    If another ballot of the elector has come between, nothing is stored and None is returned (see ``until_stored``).
    """
    # There are only three answers, so without a salt anybody could find the choice behind a logged commitment.
    salt = token_hex(16)
    committed = commitment(vote_id, slot.code, choice, salt)
    receipt_code = receipts.receipt(committed)
    values = slot._asdict() | {"vote_id": vote_id, "choice": choice, "salt": salt, "receipt": receipt_code}
    if not _compile_ballot_upsert(db.engine.dialect.name).run(values, work):
        return None
    # This stores the member's resolution, and has its delegate told if somebody else has voted.
    _store_with_ballot(actor, slot, receipt_code, work)
    after = slot.audit_values(committed)
    if reason:
        reason_row = {
            "elector_id": slot.elector_id,
            "vote_id": vote_id,
            "receipt": receipt_code,
            "text": reason,
            "written_at": slot.cast_at,
        }
        _compile_reason_upsert(db.engine.dialect.name).run(reason_row, work)
        after["reason_hash"] = sha256_hex(reason.encode())
    action = "ballot.replaced" if slot.replaces else "ballot.cast"
    record(actor, action, "vote", vote_id, after=after, work=work)
    return receipt_code
