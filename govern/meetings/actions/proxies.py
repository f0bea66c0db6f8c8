"""Give a proxy for a meeting."""

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.meetings import signals
from govern.meetings.actions.attendance import excuse
from govern.meetings.models import Meeting
from govern.meetings.queries.votes import most_proxies
from govern.meetings.rules.access import may_give_proxy
from govern.people.accounts.models import User
from govern.services.cluster.queries import in_cluster_language
from govern.voting.votes.models import Proxy


def give_proxy(actor: Actor, meeting: Meeting, *, member_id: int, holder: User, paper: str = "") -> Proxy:
    """Let ``holder`` vote for a member that cannot come; its delegate gives it, or the secretariat from a ``paper``."""
    db.session.refresh(meeting, with_for_update=True)
    if not may_give_proxy(actor, meeting) or not (actor.is_staff or actor.member_id == member_id):
        raise NotAllowedError
    document = paper if actor.is_staff else in_cluster_language(_("Given in Govern by %(name)s", name=actor.name))
    given = {"member_id": member_id, "holder": holder, "document": document, "most": most_proxies(meeting)}
    proxy = signals.proxies.get().grant(actor, meeting, **given)
    excuse(meeting, member_id)
    return proxy
