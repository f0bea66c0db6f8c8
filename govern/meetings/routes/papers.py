"""Papers of agenda items, as govern.services.attachments asks about them."""

from flask import url_for

from govern.meetings.queries.next_agenda import is_confidential
from govern.meetings.queries.papers import ItemPlace, find_item, lock_item, reads_papers, why_fixed
from govern.meetings.rules.access import chairs
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.rules import Holder


def _href(item: ItemPlace) -> str:
    return url_for("meetings.show", meeting_id=item.line.sheet.id, _anchor=f"item-{item.line.item.id}")


def _readers(item: ItemPlace) -> str:
    return "meeting" if item.line.body_kind is BodyKind.ASSEMBLY and not is_confidential(item.line.item) else "body"


PAPERS = Holder(
    find=find_item,
    lock=lock_item,
    reads=reads_papers,
    adds=lambda actor, item: actor.is_staff or chairs(actor, item.line),
    fixed=why_fixed,
    name=lambda item: f"{item.line.item.position}. {item.line.item.title}",
    href=_href,
    readers=_readers,
)
