"""The proxies in an exported decision."""

from sqlalchemy import select

from govern.extensions import db
from govern.voting.votes.models import Elector, Proxy
from govern.voting.votes.queries.exports import Exported
from govern.voting.votes.queries.notes import cast_under
from govern.voting.votes.queries.votes import VoteDetail

EXPORTED = "proxies.json"


def export_proxies(vote: VoteDetail) -> Exported:
    """Return the file that lists, for an exported decision, who cast whose ballot and on which written proxy."""
    under = cast_under(vote.vote.id)
    statement = (
        select(Elector, Proxy)
        .join(under, under.c.elector_id == Elector.id)
        .join(Proxy, Proxy.id == under.c.proxy_id)
        .order_by(Elector.code)
    )
    entries = [
        {
            "elector": elector.code,
            "label": elector.label,
            "holder": proxy.holder_name,
            "proxy": proxy.id,
            "for": "vote" if proxy.vote_id is not None else "meeting",
            "document": proxy.document,
            "granted_at": proxy.granted_at,
            "accepted_at": proxy.accepted_at,
            "revoked_at": proxy.revoked_at,
        }
        for elector, proxy in db.session.execute(statement)
    ]
    return Exported({EXPORTED: {"proxies": entries}}, {})
