"""What is noted beside a vote: who was recused and why, who voted by proxy, why it was withdrawn."""

from collections.abc import Collection, Sequence
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import Row, Subquery, literal, select, union_all

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.services.audit.queries.entries import Filters, fetch_rows, select_entries
from govern.voting.votes.models import (
    Ballot,
    BallotReceipt,
    Decision,
    Elector,
    InRoom,
    OptionBallot,
    Proxy,
    Vote,
    VoteCall,
)
from govern.voting.votes.rules.access import may_read_recusal_grounds


class Notes(NamedTuple):
    """Pairs by the name of the elector: ``recused`` with the ground, ``proxies`` with who carried the vote.

    ``earlier``: the decision of the call before this one, which had no quorum.
    """

    recused: tuple[tuple[str, str], ...] = ()
    proxies: tuple[tuple[str, str], ...] = ()
    earlier: str = ""

    def told_to(self, actor: Actor) -> Notes:
        """Without the grounds of recusals where the reader may not know them."""
        if may_read_recusal_grounds(actor):
            return self
        return self.without_grounds()

    def without_proxies(self, named_already: Collection[tuple[str, str]]) -> Notes:
        return self._replace(proxies=tuple(proxy for proxy in self.proxies if proxy not in named_already))

    def without_grounds(self) -> Notes:
        return self._replace(recused=tuple((name, "") for name, _why in self.recused))


def cast_under(*vote_ids: Any) -> Subquery:
    """(elector_id, proxy_id) of every ballot of these votes that stands and was cast under a proxy, whatever its kind.

    ``vote_ids``: keys, or the column of a statement around it.
    """
    parts = (
        select(cast_ballot.elector_id, cast_ballot.proxy_id)
        .where(cast_ballot.vote_id.in_(vote_ids), cast_ballot.proxy_id.is_not(None))
        .correlate(Vote)
        for cast_ballot in (Ballot, OptionBallot, BallotReceipt)
    )
    return union_all(*parts).subquery("under")


def _voted_under(*vote_ids: int) -> Subquery:
    """Like ``cast_under``, and also those who were represented where hands or papers were counted without names."""
    counted = select(InRoom.elector_id, InRoom.proxy_id).where(
        InRoom.vote_id.in_(vote_ids), InRoom.proxy_id.is_not(None)
    )
    return union_all(select(cast_under(*vote_ids)), counted).subquery("represented")


def list_carriers(vote_id: int) -> Sequence[Row[str, str, str]]:
    """(code, name, holder) of every ballot that was cast by proxy, by code."""
    under = _voted_under(vote_id)
    statement = (
        select(Elector.code, Elector.label, Proxy.holder_name)
        .join(under, under.c.elector_id == Elector.id)
        .join(Proxy, Proxy.id == under.c.proxy_id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def list_notes(vote_ids: Collection[int]) -> dict[int, Notes]:
    """Return what is noted beside each vote: who was recused, who voted by proxy, an earlier call without quorum."""
    recused = (
        select(literal("recused"), Elector.vote_id, Elector.label, Elector.recusal_ground)
        .where(Elector.recused.is_(True))
        .where(Elector.vote_id.in_(vote_ids))
    )
    under_proxy = _voted_under(*vote_ids)
    by_proxy = (
        select(literal("proxy"), Elector.vote_id, Elector.label, Proxy.holder_name)
        .join(under_proxy, under_proxy.c.elector_id == Elector.id)
        .join(Proxy, Proxy.id == under_proxy.c.proxy_id)
    )
    earlier_calls = (
        select(literal("earlier"), VoteCall.vote_id, Decision.number, literal(""))
        .join(Decision, Decision.vote_id == VoteCall.earlier_id)
        .where(VoteCall.vote_id.in_(vote_ids))
    )
    notes = dict.fromkeys(vote_ids, Notes())
    # One statement, because every page of a meeting asks. Sorting puts each vote's notes in the order of names.
    for kind, vote_id, name, note in sorted(db.session.execute(union_all(recused, by_proxy, earlier_calls))):
        found = notes[vote_id]
        if kind == "recused":
            notes[vote_id] = found._replace(recused=(*found.recused, (name, note)))
        elif kind == "proxy":
            notes[vote_id] = found._replace(proxies=(*found.proxies, (name, note)))
        else:
            notes[vote_id] = found._replace(earlier=name)
    return notes


def find_withdrawal(vote_id: int) -> str:
    """Return the reason for which the vote was withdrawn, or "". Only the audit log keeps it."""
    entries = Filters(action="vote.withdrawn", object_kind="vote", object_id=str(vote_id))
    entry = next(iter(fetch_rows(select_entries(entries).limit(1))), None)
    if entry is None:
        return ""
    after = loads(entry.payload)["with"]["after"]
    return str(after.get("reason", ""))
