"""Enter who has a conflict of interest in an agenda item. They are told, and the chair rules if they object."""

from collections.abc import Collection, Iterable, Mapping, Sequence

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import conflict_mails
from govern.meetings.actions.attendance import refresh_open_pages
from govern.meetings.actions.corrections import list_as_correction
from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.actions.locks import lock_unsealed
from govern.meetings.actions.revisions import withhold_main_document
from govern.meetings.models import AgendaItem, ItemConflict
from govern.meetings.queries.conflicts import (
    CONFLICT_STANDS,
    InterestedParty,
    is_covered_by,
    list_item_conflicts,
    may_rule_on_conflict,
    party_of,
)
from govern.meetings.queries.votes import find_link
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.votes.models import RecusalContest, Vote
from govern.voting.votes.queries.recusals import read_item_grounds
from govern.voting.votes.rules.recusals import Holder, check_reason


def set_conflicts(actor: Actor, item: AgendaItem, parties: Mapping[InterestedParty, str]) -> None:
    """Make these, given with their names, the parties with a conflict. No opened roll or confirmed result changes."""
    lock_unsealed(item.meeting)
    before = _name_standing(item)
    stored = {party_of(conflict): conflict for conflict in list_item_conflicts(item.id)}
    if lifted := [conflict.name for party, conflict in stored.items() if conflict.lifted and party in parties]:
        raise RuleBrokenError(
            _(
                "The chair has decided that the following can vote: %(names)s. "
                "Remove them from the list of conflicts of interest.",
                names=lifted,
            )
        )

    for party, conflict in stored.items():
        if party not in parties and not conflict.lifted:
            conflict_mails.send_withdrawn(conflict)
            db.session.delete(conflict)
    for party, name in parties.items():
        if party not in stored:
            conflict_mails.send_entered(_add_conflict(item, party, name))
    _record_change(actor, item, before)


def carry_conflicts(earlier: AgendaItem, item: AgendaItem) -> None:
    """Give an item the conflicts of the one that it continues."""
    for conflict in list_item_conflicts(earlier.id, CONFLICT_STANDS):
        _add_conflict(item, party_of(conflict), conflict.name)


def _add_conflict(item: AgendaItem, party: InterestedParty, name: str) -> ItemConflict:
    ground = in_cluster_language(_("Recorded for the agenda item"))
    conflict = ItemConflict(item_id=item.id, name=name, ground=ground, at=clock.now(), **party._asdict())
    db.session.add(conflict)
    db.session.flush()
    return conflict


def object_to_conflict(actor: Actor, conflict: ItemConflict, reason: str) -> None:
    _lock(conflict)
    if not is_covered_by(actor, conflict):
        raise NotAllowedError
    if conflict.objection:
        raise RuleBrokenError(_("You can object only once."))
    conflict.objection = check_reason(reason)
    db.session.flush()
    conflict_mails.send_objection(conflict)
    record(
        actor,
        "recusal.contested",
        "agenda_item",
        conflict.item_id,
        after={"elector": conflict.name, "reason": conflict.objection},
    )
    ask_to_confirm(conflict.item.meeting)


def rule_on_conflict(actor: Actor, conflict: ItemConflict, *, lifted: bool, reason: str) -> None:
    _lock(conflict)
    if not may_rule_on_conflict(actor, conflict):
        raise NotAllowedError
    if not conflict.objection:
        raise RuleBrokenError(_("There is no objection to rule on."))
    _store_ruling(actor, conflict, lifted=lifted, reason=check_reason(reason))
    conflict_mails.send_ruling(conflict)


def lift_with_recusal(actor: Actor, vote: Vote, holders: Collection[Holder], contest: RecusalContest) -> None:
    """Lift an item's conflict when the chair lets that elector take part in its vote. A voter must read the item."""
    link = find_link(vote.id)
    if link is None:
        return
    for conflict in list_item_conflicts(link.item_id, CONFLICT_STANDS):
        if not set(holders).isdisjoint(read_item_grounds([conflict])):
            _lock(conflict)
            conflict.objection = contest.reason
            _store_ruling(actor, conflict, lifted=True, reason=contest.ruling)


def _store_ruling(actor: Actor, conflict: ItemConflict, *, lifted: bool, reason: str) -> None:
    before = _name_standing(conflict.item)
    conflict.lifted = lifted
    conflict.ruling = reason
    after = {"elector": conflict.name, "lifted": lifted, "ruling": reason}
    record(actor, "recusal.ruled", "agenda_item", conflict.item_id, after=after)
    _record_change(actor, conflict.item, before)


def _record_change(actor: Actor, item: AgendaItem, before: Sequence[str]) -> None:
    db.session.flush()
    after = _name_standing(item)
    if not set(before).issuperset(after):
        withhold_main_document(item.meeting)
    if after != before:
        list_as_correction(actor, item, _("Conflict of interest"), _in_words(before), _in_words(after))
        refresh_open_pages(item.meeting)
        record(
            actor, "agenda_item.changed", "agenda_item", item.id, before={"recused": before}, after={"recused": after}
        )
    # Who can confirm its decisions may have changed.
    ask_to_confirm(item.meeting)


def _name_standing(item: AgendaItem) -> list[str]:
    return [conflict.name for conflict in list_item_conflicts(item.id, CONFLICT_STANDS)]


def _in_words(names: Iterable[str]) -> str:
    label = in_cluster_language(_("Conflict of interest"))
    return "\n".join(f"{label}: {name}" for name in names)


def _lock(conflict: ItemConflict) -> None:
    lock_unsealed(conflict.item.meeting)
    db.session.refresh(conflict)
