"""What is said beside a vote: who was recused and why, whose ballot was cast by proxy, why it was withdrawn.

A ballot names the proxy it was cast under (models.Ballot); proxies belong to an area above and are read by column.
"""

from collections.abc import Sequence
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import Integer, Row, ScalarSelect, Select, String, Subquery, column, func, select, table, union_all
from sqlalchemy.orm import aliased

from govern.audit.queries import Filters, list_entries, run
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.votes.models import Ballot, BallotReceipt, Decision, Elector, OptionBallot, Vote, VoteCall
from govern.votes.rules.access import reads_grounds

PROXIES = table("proxy", column("id", Integer), column("holder_name", String))
_PART, _LINE = "\t", "\n"


class Notes(NamedTuple):
    """Pairs by the name of the elector: ``recused`` with the ground, ``proxies`` with who carried the vote.

    ``earlier``: the decision of the call before this one, which had no quorum; ``further``: the vote that waits in the
    same meeting for one that has none.
    """

    recused: tuple[tuple[str, str], ...] = ()
    proxies: tuple[tuple[str, str], ...] = ()
    earlier: str = ""
    further: int | None = None

    def told_to(self, actor: Actor) -> "Notes":
        """Without the grounds of recusals where the reader may not know them."""
        return self if reads_grounds(actor) else self._replace(recused=tuple((name, "") for name, _why in self.recused))


NO_NOTES = Notes()


def cast_under(vote_id: Any) -> Subquery:
    """(elector_id, proxy_id) of every ballot of a vote that stands and was cast under a proxy, whatever its kind.

    ``vote_id``: a key, or the column of a statement around it.
    """
    parts = (
        select(cast_ballot.elector_id, (-cast_ballot.user_id).label("proxy_id"))
        .where(cast_ballot.vote_id == vote_id, cast_ballot.user_id < 0)
        .correlate(Vote)
        for cast_ballot in (Ballot, OptionBallot, BallotReceipt)
    )
    return union_all(*parts).subquery("under")


def list_carriers(vote_id: int) -> Sequence[Row[str, str, str]]:
    """(code, name, holder) of every ballot that was cast by proxy, by code."""
    under = cast_under(vote_id)
    statement = (
        select(Elector.code, Elector.label, PROXIES.c.holder_name)
        .join(under, under.c.elector_id == Elector.id)
        .join(PROXIES, PROXIES.c.id == under.c.proxy_id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


def name_of_carrier(proxy_id: int) -> str:
    """Who holds the proxy that a ballot was cast under."""
    return str(db.session.scalars(select(PROXIES.c.holder_name).where(PROXIES.c.id == proxy_id)).one())


def with_notes(statement: Select[*tuple[Any, ...]]) -> Select[*tuple[Any, ...]]:
    """The statement about votes with four more columns, which ``notes_of`` reads; no further statement."""
    recused = select(Elector.label, Elector.recusal_ground.label("told")).where(
        Elector.vote_id == Vote.id, Elector.recused.is_(True)
    )
    under = cast_under(Vote.id)
    proxied = (
        select(Elector.label, PROXIES.c.holder_name.label("told"))
        .join(under, under.c.elector_id == Elector.id)
        .join(PROXIES, PROXIES.c.id == under.c.proxy_id)
    )
    call, waiting = aliased(VoteCall), aliased(Vote)
    earlier = select(Decision.number).join(call, call.earlier_id == Decision.vote_id).where(call.vote_id == Vote.id)
    further = select(waiting.id).join(VoteCall, VoteCall.vote_id == waiting.id).where(VoteCall.earlier_id == Vote.id)
    further = further.where(waiting.room.is_not(None), waiting.opens_at.is_(None), waiting.withdrawn_at.is_(None))
    return statement.add_columns(
        joined(recused).label("recused"),
        joined(proxied).label("proxied"),
        earlier.correlate(Vote).scalar_subquery().label("earlier"),
        further.correlate(Vote).scalar_subquery().label("further"),
    )


def joined(told: Select[str, str], about: Any = Vote) -> ScalarSelect[str]:
    """Pairs (label, told) as one column, which ``pairs`` reads; ``about``: the table of the statement around it."""
    found = told.correlate(about).subquery()
    line = found.c.label + _PART + found.c.told
    return select(func.aggregate_strings(line, _LINE)).select_from(found).correlate(about).scalar_subquery()


def notes_of(row: Row[*tuple[Any, ...]]) -> Notes:
    """The notes out of a row of ``with_notes``."""
    return Notes(pairs(row.recused), pairs(row.proxied), row.earlier or "", row.further)


def pairs(text: str | None) -> tuple[tuple[str, str], ...]:
    """The pairs of such a column, sorted."""
    lines = sorted(text.split(_LINE)) if text else []
    return tuple((name, told) for name, _part, told in (line.partition(_PART) for line in lines))


def find_withdrawal(vote_id: int) -> str:
    """The reason that was given when the vote was withdrawn, "" where none was. The log keeps it."""
    entries = Filters(action="vote.withdrawn", object_kind="vote", object_id=str(vote_id))
    row = next(iter(run(list_entries(entries).limit(1))), None)
    return str(loads(row.payload)["with"]["after"].get("reason", "")) if row else ""
