"""Make something public, and take it back."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.public.models import Publication
from govern.public.queries import obstacle_of
from govern.public.rules import Published
from govern.services.audit.actions import record
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.votes import get_vote_detail


def set_public(actor: Actor, kind: Published, object_id: int = 0, *, public: bool) -> None:
    """Nothing happens where it is so already; RuleBrokenError for a decision that cannot be published."""
    found = db.session.get(Publication, (kind, object_id))
    if (found is not None) == public:
        return
    if found is not None:
        db.session.delete(found)
    else:
        if kind is Published.DECISION:
            decision = db.session.get_one(Decision, object_id)
            if why := obstacle_of(get_vote_detail(decision.vote_id), decision):
                raise RuleBrokenError(why)
        db.session.add(Publication(kind=kind, object_id=object_id, at=clock.now()))
    db.session.flush()
    record(actor, "publication.made" if public else "publication.ended", "publication", f"{kind} {object_id}")
