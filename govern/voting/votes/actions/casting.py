"""Casting a ballot: the one route that trades style for speed, because everybody votes in the last minutes.

Three statements after the sign-in: one joined read, the ballot, the log entry.
"""

from collections.abc import Callable, Mapping
from datetime import datetime
from functools import cache
from secrets import token_hex
from typing import Any, NamedTuple

from sqlalchemy import Integer, and_, bindparam, update

from govern.compiled import Compiled, Work
from govern.database import upsert_into
from govern.extensions import db
from govern.group_commit import write_in_group
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster
from govern.services.jobs.actions import enqueue
from govern.voting.bylaws.rules.roll import check_resolution, told_later
from govern.voting.votes.models import Ballot, BallotMandate, BallotReason, BallotReceipt, OptionBallot, Vote
from govern.voting.votes.queries.ballots import find_voter
from govern.voting.votes.rules import lifecycle
from govern.voting.votes.rules.access import may_cast
from govern.voting.votes.rules.ballots import FIRST, check_final, check_gates, check_statement
from govern.voting.votes.rules.lifecycle import Choice, VoteKind, check_elector, check_open, commitment, state_of

CAST_FOR = "votes.tell_delegate"
_OF_SLOT = ("block", "cast_at", "user_id", "proxy_id", "rank")
_COLUMNS = ("vote_id", "choice", "salt", "receipt", *_OF_SLOT)
_SAID = ("elector_id", "vote_id", "receipt", "text", "written_at")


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
        return {name: getattr(self, name) for name in _OF_SLOT}

    def audit_values(self, committed: str) -> dict[str, object]:
        said: dict[str, object] = {"elector": self.code, "commitment": committed}
        if self.resolution:
            said["resolution"] = self.resolution
        return said if self.proxy_id is None else said | {"proxy": self.proxy_id}


def until_stored(cast: Callable[[], str | None]) -> str:
    """The receipt of a ballot that ``cast`` reads for, checks and stores; done again while another comes between.

    That happens on PostgreSQL alone. Whoever ranks behind the other one is then refused, and overwrites nothing.
    """
    while (receipt := cast()) is None:
        pass
    return receipt


def replace_ballot(table: type[OptionBallot | BallotReceipt], slot: BallotSlot, values: Mapping[str, object]) -> bool:
    """Put a ballot in the place of the one that was read before; False where another has come between."""
    values = {**values, **slot.columns()}
    statement = upsert_into(table.__table__).values(elector_id=slot.elector_id, **values)
    new = {name: statement.excluded[name] for name in values}
    same = and_(table.user_id.is_not_distinct_from(slot.standing_user), table.rank == slot.standing_rank)
    statement = statement.on_conflict_do_update(index_elements=["elector_id"], set_=new, where=same)
    if db.session.scalar(statement.returning(table.elector_id)) is None:
        return False
    _follow(slot)
    return True


def _follow(slot: BallotSlot, work: Work | None = None) -> None:
    """What a stored ballot brings along: its resolution, and word to the delegate whose vote somebody else has cast."""
    if slot.resolution:
        _NAMING.run({"key": slot.elector_id, "given": slot.resolution}, work)
    if slot.rank != FIRST:
        told = {"elector": slot.elector_id, "user": slot.user_id, "proxy": slot.proxy_id}
        caster = slot.user_id or f"proxy-{slot.proxy_id}"
        enqueue(f"cast-for:{slot.elector_id}:{caster}", CAST_FOR, told, work=work)


@cache
def _replacing(_engine: str) -> Compiled:
    """The ballot, put in the place of the one that was read before."""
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
def _saying(_engine: str) -> Compiled:
    """The reason for the ballot just cast, in the place of an earlier one; it holds for that receipt alone."""
    statement = upsert_into(BallotReason.__table__)
    new = {name: statement.excluded[name] for name in _SAID[1:]}
    return Compiled(statement.on_conflict_do_update(index_elements=["elector_id"], set_=new), _SAID)


_NAMING = Compiled(
    update(BallotMandate).where(BallotMandate.elector_id == bindparam("key")).values(number=bindparam("given")), ()
)
"""The resolution of the elector's own organ, beside its ballot."""


def cast_ballot(actor: Actor, vote: Vote, choice: Choice, *, mandate: str = "") -> str:
    """Cast or replace the ballot of the member or seat ``actor`` acts for; returns the receipt code.

    RuleBrokenError when the vote is not open at this instant, or the person has voted for another elector;
    NotAllowedError, saying why and what to do, when the roll gives no vote.
    """
    return cast_by_key(actor, vote.id, choice, mandate=mandate)


def cast_by_key(  # noqa: PLR0913 - what a ballot may carry
    actor: Actor,
    vote_id: int,
    choice: Choice,
    work: Work | None = None,
    *,
    mandate: str = "",
    reason: str = "",
) -> str:
    """``cast_ballot`` for a vote that was not loaded; NotFoundError when there is none.

    ``work``: a writing transaction to use instead of the session's. ``mandate``: the number of the resolution of the
    elector's own organ, where the rule asks for one. ``reason``: why, published with the result; costs a statement.
    """

    def cast() -> str | None:
        slot = _check(actor, vote_id, work, mandate)
        return put_ballot(actor, vote_id, choice, slot, said=check_statement(reason), work=work)

    return until_stored(cast)


def cast_and_store(actor: Actor, vote_id: int, choice: Choice, *, mandate: str = "", reason: str = "") -> str:
    """``cast_by_key`` in a transaction of its own, which is stored when this returns."""
    return write_in_group(lambda work: cast_by_key(actor, vote_id, choice, work, mandate=mandate, reason=reason))


def _check(actor: Actor, vote_id: int, work: Work | None, mandate: str) -> BallotSlot:
    paper = find_voter(actor, vote_id, work)
    if paper is None:
        raise NotFoundError
    # The clock is read behind the lock: a ballot that waited for it beyond the closing time is too late.
    now = clock.now()
    check_open(state_of(paper, now))
    if paper.secret:
        raise RuleBrokenError(_("This vote is secret. Vote on its own page."))
    if paper.kind is not VoteKind.MOTION:
        raise RuleBrokenError(_("This is an election. Vote on its own page."))
    return check_paper(actor, paper, now, mandate)


def check_paper(actor: Actor, paper: Any, now: datetime, mandate: str) -> BallotSlot:
    """Where the ballot of an open vote goes, for every kind of vote; refused with the reason and the way out.

    ``mandate``: the number that was given for the resolution of the elector's own organ.
    """
    frozen_on = clock.local_day(paper.opens_at, get_cluster().zone) if paper.reason else None
    check_elector(
        on_roll=paper.elector_id is not None and may_cast(actor),
        entitled=paper.entitled,
        reason=told_later(paper.reason or "", frozen_on, "you have"),
        recused=paper.recused,
        ground=paper.recusal_ground,
    )
    if paper.elsewhere is not None:
        raise RuleBrokenError(
            _(
                "You have already voted for %(elsewhere)s. One person can vote only once.",
                elsewhere=paper.elsewhere,
            )
        )
    rank = check_gates(actor, paper, now)
    check_final(paper.standing_rank, may_change=paper.may_change)
    named = "" if paper.mandate is None else check_resolution(paper.code, mandate, str(paper.mandate))
    standing = {"standing_rank": paper.standing_rank, "standing_user": paper.standing_user}
    return BallotSlot(paper.elector_id, paper.code, paper.block, rank, now, actor.user_id, resolution=named, **standing)


def put_ballot(  # noqa: PLR0913 - the parts of a ballot
    actor: Actor, vote_id: int, choice: Choice, slot: BallotSlot, *, said: str = "", work: Work | None = None
) -> str | None:
    """Store a ballot whose caster was checked, and its commitment in the log; returns the receipt code.

    None, and nothing is stored, where another ballot of the elector has come between (``until_stored``).
    """
    salt = token_hex(16)
    committed = commitment(vote_id, slot.code, choice, salt)
    receipt = lifecycle.receipt(committed)
    values = slot._asdict() | {"vote_id": vote_id, "choice": choice, "salt": salt, "receipt": receipt}
    if not _replacing(db.engine.dialect.name).run(values, work):
        return None
    _follow(slot, work)
    after = slot.audit_values(committed)
    if said:
        told = {"elector_id": slot.elector_id, "vote_id": vote_id, "receipt": receipt, "text": said}
        _saying(db.engine.dialect.name).run(told | {"written_at": slot.cast_at}, work)
        after["reason_hash"] = sha256_hex(said.encode())
    record(actor, "ballot.replaced" if slot.replaces else "ballot.cast", "vote", vote_id, after=after, work=work)
    return receipt
