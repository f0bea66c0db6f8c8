"""The competition guard: release items that wait, read the statement out, record objections."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, Attendance, Meeting, Objection
from govern.meetings.queries.meetings import get_item, objections_of
from govern.meetings.queries.votes import words_to_vote
from govern.meetings.rules.competition import (
    held_sentences,
    held_words,
    is_own_purchase,
    words_to_release,
)
from govern.meetings.rules.minutes import check_minutable
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language


def competition_statement() -> str:
    """What is read out in every meeting: the cluster's own words, or the usual ones in its language."""
    return get_cluster().competition_statement or in_cluster_language(
        _(
            "We compete with each other. Here nobody speaks of prices, discounts, market shares, customers or "
            "plans of single members. If somebody does: object, have it minuted, and leave if it goes on."
        )
    )


def hold_again(item: AgendaItem) -> None:
    """Look at the item's words anew: an earlier release was given to other ones."""
    item.released_at, item.released_by, item.release_reason, item.released_words = None, "", "", ""
    item.held = bool(held_words(item))


def release_item(actor: Actor, item: AgendaItem, *, reason: str) -> None:
    """Let the item and its prepared votes pass as they are written. The cluster's own purchases need no reason."""
    db.session.refresh(item, with_for_update=True)
    sentences = held_sentences(item, *words_to_vote(item.meeting_id).get(item.id, ()))
    words = words_to_release(item, sentences)
    if not words:
        raise RuleBrokenError(_("This item does not need a release."))
    own = _("The cluster's own purchase") if is_own_purchase(item) and not sentences else ""
    told = reason.strip() or in_cluster_language(own)
    if not told:
        raise InputError(_("Say why competitors may talk about it. The reason is recorded."))
    item.held, item.released_at = False, clock.now()
    item.released_by, item.release_reason = actor.signature, told
    item.released_words = "\n".join([*item.released_words.splitlines(), *sentences])
    db.session.flush()
    after = {"title": item.title, "purpose": item.purpose, "words": words, "voted": sentences, "reason": told}
    record(actor, "agenda_item.released", "agenda_item", item.id, after=after)


def note_statement(actor: Actor, meeting: Meeting, *, read: bool) -> None:
    lock_minutable(meeting)
    meeting.statement = meeting.statement or competition_statement()
    meeting.statement_read_at = clock.now() if read else None
    db.session.flush()
    record(actor, "meeting.statement_read", "meeting", meeting.id, after={"at": meeting.statement_read_at})


def object_to_item(actor: Actor, item: AgendaItem, *, person: Attendance | None = None) -> None:
    """Record who objects to what is said under the item, and when; once for each person.

    ``person``: for whom the secretariat notes it. InputError where that is missing.
    """
    lock_minutable(item.meeting)
    if person is None and actor.is_staff:
        raise InputError(_("Choose who objects."))
    if person is not None and (not actor.is_staff or person.meeting_id != item.meeting_id):
        raise NotAllowedError
    by = actor.signature if person is None else ", ".join(part for part in (person.name, person.organisation) if part)
    user_id = actor.user_id if person is None else person.user_id
    if any(by == each.by for each in objections_of([item.id]).get(item.id, ())):
        return
    objection = Objection(item_id=item.id, user_id=user_id, by=by, at=clock.now())
    db.session.add(objection)
    db.session.flush()
    record(actor, "objection.made", "agenda_item", item.id, after={"by": by, "at": objection.at})


def take_back_objection(actor: Actor, objection: Objection) -> None:
    """By whoever made it, or by the secretariat where it was pressed by mistake; the audit log keeps it."""
    item = get_item(objection.item_id)
    lock_minutable(item.meeting)
    if not actor.is_staff and actor.user_id != objection.user_id:
        raise NotAllowedError(_("Only the person who objected can withdraw the objection."))
    before = {"by": objection.by, "at": objection.at}
    db.session.delete(objection)
    db.session.flush()
    record(actor, "objection.taken_back", "agenda_item", item.id, before=before)


def lock_minutable(meeting: Meeting) -> None:
    """Keep the meeting from others until we are done; RuleBrokenError unless its minutes are being written."""
    db.session.refresh(meeting, with_for_update=True)
    check_minutable(meeting.state, meeting.minutes_state)
