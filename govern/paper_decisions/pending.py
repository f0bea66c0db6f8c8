"""To-do items: a vote on paper that lacks its minutes, unconfirmed decisions, and drafts that no decision has named."""

from collections.abc import Iterator
from datetime import date
from json import loads

from sqlalchemy import exists, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.links import Link, link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.meetings.models import AgendaItem, ItemDecision, Meeting
from govern.meetings.queries.access import readable_meetings
from govern.meetings.queries.confirmers import list_waiting_decisions
from govern.meetings.queries.decided import IS_DRAFT
from govern.meetings.queries.matters import list_waiting_matters, may_be_passed_over
from govern.meetings.rules.access import may_propose_items
from govern.meetings.second_person import find_missing_confirmer
from govern.paper_decisions.queries import LACKS_MINUTES, LAST_RECORDED, list_last_recorded
from govern.pending import PendingItem, PendingKind, RareItems
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.queries.profiles import list_in_force
from govern.voting.bylaws.rules.access import may_write_bylaws
from govern.voting.votes.queries.matters import PREPARED, MatterKey, get_drafts

MISSING_MINUTES = PendingKind(name="paper_minutes", menu_entry="votes", icon="paperclip", action=_("Add the minutes"))


def _list_missing(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    for paper_vote in db.session.scalars(select(PaperVote).where(LACKS_MINUTES).order_by(PaperVote.id)):
        headline = _("Add the minutes of a paper vote: %(title)s", title=paper_vote.title)
        link = link_to("paper_votes.show", paper_vote_id=paper_vote.id)
        yield PendingItem(MISSING_MINUTES, headline, link, detail=paper_vote.entered_by)


MINUTES_TO_ADD = RareItems(may_write_bylaws, select(PaperVote.id).where(LACKS_MINUTES).exists(), _list_missing)


UNCONFIRMED = PendingKind(
    name="meeting_decisions", menu_entry="meetings", icon="gavel", action=_("See the decisions"), personal=True
)


def _list_unconfirmed(actor: Actor, _today: date) -> Iterator[PendingItem]:
    """Ask those who can confirm; and the secretariat, if something stands in their way."""
    statement = select(Meeting, ItemDecision.asked).select_from(ItemDecision).join(AgendaItem).join(Meeting)
    statement = statement.where(IS_DRAFT, Meeting.id.in_(readable_meetings(actor).correlate(None))).order_by(Meeting.id)
    asked_by_meeting: dict[Meeting, list[list[int]]] = {}
    for meeting, asked in db.session.execute(statement):
        asked_by_meeting.setdefault(meeting, []).append(loads(asked))
    for meeting, asked_for_each in asked_by_meeting.items():
        link = link_to("meeting_decisions.confirm", meeting_id=meeting.id)
        if any(actor.user_id in user_ids for user_ids in asked_for_each):
            yield PendingItem(UNCONFIRMED, _("Confirm the decisions: %(title)s", title=meeting.shown_title), link)
        elif actor.is_staff and not all(asked_for_each):
            yield from _list_held_up(meeting, link)


def _list_held_up(meeting: Meeting, link: Link) -> Iterator[PendingItem]:
    """Say once for a meeting whom to invite, and once that something else stands in the way."""
    unasked = [waiting for waiting in list_waiting_decisions(meeting) if waiting.obstacle or not waiting.confirmers]
    missing = [find_missing_confirmer(waiting) for waiting in unasked]
    if first := next(filter(None, missing), None):
        yield first.to_item(_("Confirm the decisions: %(title)s", title=meeting.shown_title), link)
    if not all(missing):
        yield PendingItem(
            UNCONFIRMED, _("A decision cannot be confirmed yet: %(title)s", title=meeting.shown_title), link
        )


DECISIONS_TO_CONFIRM = RareItems(may_propose_items, exists().where(IS_DRAFT), _list_unconfirmed)


PASSED_OVER = PendingKind(
    name="undecided",
    menu_entry="votes",
    icon="hourglass",
    action=_("View"),
    headline_for_many=lambda num: ngettext(
        "%(num)s draft is still waiting for a decision", "%(num)s drafts are still waiting for a decision", num
    ),
)


def make_passed_over_items() -> RareItems:
    """Each application gets its own, because its features say which kinds of draft there are."""
    return RareItems(may_write_bylaws, lambda: may_be_passed_over(LAST_RECORDED), _list_passed_over)


def _list_passed_over(_actor: Actor, today: date) -> Iterator[PendingItem]:
    """Keep what waits for a body, once a decision of that body has been recorded without naming it."""
    matters = [matter for matter in list_waiting_matters() if matter.made_at is not None]
    last_recorded = list_last_recorded()
    rules = list_in_force(today)
    for matter in matters:
        since = [body for body, recorded_at in last_recorded if matter.made_at and recorded_at >= matter.made_at]
        if any(matter.waits_for(body, rules) for body in since):
            yield PendingItem(
                PASSED_OVER,
                headline=_("Still waiting for a decision: %(title)s", title=matter.title),
                link=_link_to_matter(matter.key),
                detail=_("If it was decided at a meeting, choose it under “What did this decide?” in the minutes."),
            )


def _link_to_matter(matter: MatterKey) -> Link:
    if matter.kind == PREPARED:
        return link_to("votes.show", vote_id=matter.id)
    return get_drafts(matter.kind).link(matter.id)
