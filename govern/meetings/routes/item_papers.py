"""What ``govern.services.attachments`` needs to know about the papers of agenda items."""

from flask import url_for
from flask_babel import gettext as _

from govern.meetings.models import AgendaItem
from govern.meetings.queries.meetings import get_item
from govern.meetings.queries.papers import lock_item, may_read_papers, why_fixed
from govern.meetings.queries.votes import is_confidential, list_prepared
from govern.meetings.rules.access import chairs_meeting
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.rules.places import Holder


def _href(item: AgendaItem) -> str:
    return url_for("meetings.show", meeting_id=item.meeting_id, _anchor=f"item-{item.id}")


def _readers(item: AgendaItem) -> str:
    return "meeting" if item.body_kind is BodyKind.ASSEMBLY and not is_confidential(item) else "body"


def _warn_of_notice(item: AgendaItem) -> str:
    if not item.called or item.meeting.is_over or why_fixed(item):
        return ""
    if not any(under.id == item.id for _vote, under, _motion in list_prepared(item.meeting_id)):
        return ""
    return str(
        _(
            "The notice has already been sent. If you change these documents, the agenda will show that they have "
            "changed, but nobody will be emailed and the vote can still open. "
            "If a document is to be adopted, attach it to the motion instead and give notice again."
        )
    )


PAPERS = Holder(
    find=get_item,
    lock=lock_item,
    may_read=may_read_papers,
    may_add=lambda actor, item: actor.is_staff or chairs_meeting(actor, item),
    why_fixed=why_fixed,
    name=lambda item: f"{item.position}. {item.title}",
    href=_href,
    readers=_readers,
    warning=_warn_of_notice,
)
