"""The competition guard: release items that wait, read the statement out, record objections."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.locks import lock_minutable
from govern.meetings.models import AgendaItem, Attendance, Meeting, Objection
from govern.meetings.queries.meetings import get_item
from govern.meetings.queries.objections import objections_of
from govern.meetings.queries.votes import words_to_vote
from govern.meetings.rules.competition import blocking_sentences, blocking_words, is_own_purchase, words_to_release
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language


def competition_statement() -> str:
    """Return the statement that is read out in every meeting: the cluster's own, or the usual one in its language."""
    return get_cluster().competition_statement or in_cluster_language(
        _(
            "We are competitors. Nobody at this meeting may discuss the prices, discounts, market shares, "
            "customers or plans of individual members. If anybody does, you should object, ask for your "
            "objection to be recorded in the minutes, and leave if the discussion continues."
        )
    )


def reset_competition_release(item: AgendaItem) -> None:
    """Check the item's words again after a change. An earlier release was given for other words, and lapses."""
    item.released_at = None
    item.released_by = ""
    item.release_reason = ""
    item.released_words = ""
    item.held = bool(blocking_words(item))


def release_item(actor: Actor, item: AgendaItem, *, reason: str) -> None:
    """Release an agenda item that is on hold because it mentions what competitors must decide alone, such as prices.

    The release covers the item and its prepared votes as they are written now. It needs a ``reason``, unless the item
    is about the cluster's own purchases and no vote under it has such words.
    """
    db.session.refresh(item, with_for_update=True)
    sentences = blocking_sentences(item, *words_to_vote(item.meeting_id).get(item.id, ()))
    words = words_to_release(item, sentences)
    if not words:
        raise RuleBrokenError(_("This item does not need competition law clearance."))
    reason = reason.strip()
    if not reason and is_own_purchase(item) and not sentences:
        reason = in_cluster_language(_("A purchase by the cluster itself"))
    if not reason:
        raise InputError(_("Say why competitors may discuss this item. The reason will be recorded."))
    item.held = False
    item.released_at = clock.now()
    item.released_by = actor.signature
    item.release_reason = reason
    # The sentences are kept, so that a vote which is reworded later needs a new release.
    item.released_words = "\n".join([*item.released_words.splitlines(), *sentences])
    db.session.flush()
    after = {"title": item.title, "purpose": item.purpose, "words": words, "voted": sentences, "reason": reason}
    record(actor, "agenda_item.released", "agenda_item", item.id, after=after)


def note_statement(actor: Actor, meeting: Meeting, *, read: bool) -> None:
    """Note that the warning on competition law was read out in the meeting, or (not ``read``) take that back."""
    lock_minutable(meeting)
    # The wording that was fixed when the meeting was called stays.
    meeting.statement = meeting.statement or competition_statement()
    meeting.statement_read_at = clock.now() if read else None
    db.session.flush()
    record(actor, "meeting.statement_read", "meeting", meeting.id, after={"at": meeting.statement_read_at})


def object_to_item(actor: Actor, item: AgendaItem, *, person: Attendance | None = None) -> None:
    """Record for the minutes that somebody objects to what is said under the item, as competition law advises.

    People of the body object for themselves. The secretariat only records the objection of a ``person`` on this
    meeting's attendance list. A second objection by the same person is ignored.
    """
    lock_minutable(item.meeting)
    if person is None and actor.is_staff:
        raise InputError(_("Choose who is objecting."))
    if person is not None and (not actor.is_staff or person.meeting_id != item.meeting_id):
        raise NotAllowedError
    by = actor.signature
    user_id: int | None = actor.user_id
    if person is not None:
        by = ", ".join(filter(None, (person.name, person.organisation)))
        user_id = person.user_id
    if any(by == earlier.by for earlier in objections_of([item.id]).get(item.id, ())):
        return
    objection = Objection(item_id=item.id, user_id=user_id, by=by, at=clock.now())
    db.session.add(objection)
    db.session.flush()
    record(actor, "objection.made", "agenda_item", item.id, after={"by": by, "at": objection.at})


def take_back_objection(actor: Actor, objection: Objection) -> None:
    """Delete an objection, as its author or the secretariat may. The audit log keeps it."""
    item = get_item(objection.item_id)
    lock_minutable(item.meeting)
    if not actor.is_staff and actor.user_id != objection.user_id:
        raise NotAllowedError(_("Only the person who objected can withdraw the objection."))
    before = {"by": objection.by, "at": objection.at}
    db.session.delete(objection)
    db.session.flush()
    record(actor, "objection.taken_back", "agenda_item", item.id, before=before)
