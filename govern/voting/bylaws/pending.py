"""To-do items about by-laws: a vote on paper waits for its second person."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Select, bindparam, exists, select
from sqlalchemy.orm import aliased

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.services.attachments.models import Attachment
from govern.voting.bylaws.actions.paper_votes import MINUTES
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.rules.access import may_confirm_paper_vote, may_write_bylaws

PAPER_VOTE = PendingKind(
    name="paper_vote",
    menu_entry="votes",
    icon="scale",
    action=_("Compare"),
    headline_for_many=lambda num: ngettext("%(num)s paper vote to confirm", "%(num)s paper votes to confirm", num),
)
MISSING_MINUTES = PendingKind(name="paper_minutes", menu_entry="votes", icon="paperclip", action=_("Add the minutes"))


def list_pending_items(actor: Actor, _today: date) -> Iterator[PendingItem]:
    if not may_confirm_paper_vote(actor):
        return
    for paper_vote in fetch_rows(_select_unconfirmed(), user_id=actor.user_id):
        link = link_to("paper_votes.show", paper_vote_id=paper_vote.id)
        if paper_vote.lacks_minutes:
            # Nobody can confirm it yet, and only the secretariat can change that.
            if may_write_bylaws(actor):
                headline = _("Add the minutes of a vote on paper: %(title)s", title=paper_vote.title)
                yield PendingItem(MISSING_MINUTES, headline, link, detail=paper_vote.entered_by)
            continue
        if paper_vote.undo_asked_by:
            headline = _("Agree to undo a record: %(title)s", title=paper_vote.title)
        else:
            headline = _("Confirm a vote on paper: %(title)s", title=paper_vote.title)
        yield PendingItem(
            PAPER_VOTE,
            headline=headline,
            link=link,
            detail=paper_vote.undo_asked_by or paper_vote.entered_by,
        )


@build_once
def _select_unconfirmed() -> Select[*tuple[Any, ...]]:
    # It takes two people, so whoever entered the vote is not asked to confirm it.
    entered_by_another = PaperVote.entered_by_id != bindparam("user_id")
    to_confirm = PaperVote.settled_at.is_(None) & entered_by_another
    to_undo = PaperVote.undone_at.is_(None) & (PaperVote.undo_asked_by_id != bindparam("user_id"))
    later = aliased(Attachment)
    has_minutes = exists().where(
        Attachment.on_kind == MINUTES,
        Attachment.on_id == PaperVote.id,
        Attachment.taken_at.is_(None),
        ~exists().where(later.earlier_id == Attachment.id),
    )
    lacks_minutes = PaperVote.settled_at.is_(None) & ~PaperVote.earlier & ~has_minutes
    return (
        select(PaperVote.id, PaperVote.title, PaperVote.entered_by, PaperVote.undo_asked_by)
        .add_columns(lacks_minutes.label("lacks_minutes"))
        .where(to_confirm | to_undo | lacks_minutes)
        .order_by(PaperVote.id)
    )
