"""The to-do item of a vote on paper that nobody can confirm yet, because its minutes are missing."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.paper_decisions.queries import LACKS_MINUTES
from govern.pending import PendingItem, PendingKind, RareItems
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.rules.access import may_write_bylaws

MISSING_MINUTES = PendingKind(name="paper_minutes", menu_entry="votes", icon="paperclip", action=_("Add the minutes"))


def _list_missing(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    for paper_vote in db.session.scalars(select(PaperVote).where(LACKS_MINUTES).order_by(PaperVote.id)):
        headline = _("Add the minutes of a vote on paper: %(title)s", title=paper_vote.title)
        link = link_to("paper_votes.show", paper_vote_id=paper_vote.id)
        yield PendingItem(MISSING_MINUTES, headline, link, detail=paper_vote.entered_by)


MINUTES_TO_ADD = RareItems(may_write_bylaws, select(PaperVote.id).where(LACKS_MINUTES).exists(), _list_missing)
