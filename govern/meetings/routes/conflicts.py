"""Who may not read an agenda item: closing it, its conflicts of interest with their objections, and its own text."""

from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.conflicts import object_to_conflict, rule_on_conflict, set_conflicts
from govern.meetings.actions.decided import close_item
from govern.meetings.actions.document import add_document
from govern.meetings.forms.document import ItemReadersForm
from govern.meetings.models import AgendaItem, ItemConflict
from govern.meetings.queries.conflicts import (
    InterestedParty,
    is_covered_by,
    list_item_conflicts,
    may_rule_on_conflict,
    name_parties,
    party_of,
)
from govern.meetings.queries.item_lines import agreed_by_item
from govern.meetings.queries.meetings import get_item
from govern.meetings.queries.votes import is_confidential
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_check_decisions, may_manage_meetings, may_oversee_meeting
from govern.meetings.rules.lifecycle import MeetingState
from govern.voting.votes.forms.recusals import ContestForm, RulingForm
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import flash_message, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first


def may_see_item_conflicts(reader: Actor, item: AgendaItem) -> bool:
    """The secretariat, chairs and people of the body may see the conflicts of interest in an agenda item and the
    objections to them (people of the body only their own).
    """
    return may_check_decisions(reader, item)


@bp.get("/items/<int:agenda_item_id>/conflicts")
@allow(may_see_item_conflicts, agenda_item=get_item)
def item_conflicts(agenda_item: AgendaItem) -> Response:
    return _show(agenda_item)


@bp.post("/items/<int:agenda_item_id>/conflicts")
@allow(may_manage_meetings, agenda_item=get_item)
@reads_first
def set_item_readers(agenda_item: AgendaItem) -> Response:
    item = agenda_item
    parties = _list_parties(item)
    form = ItemReadersForm()
    form.conflicts.offer({party.key: name for party, name in parties.items()})

    def act() -> None:
        read = form.read() if form.is_filled and item.meeting.has_document else None
        start_writing()
        chosen = {party: name for party, name in parties.items() if party.key in (form.conflicts.data or ())}
        close_item(actor(), item, closed=bool(form.closed.data))
        set_conflicts(actor(), item, chosen)
        if read is not None:
            add_document(actor(), item.meeting, read, item)

    if not submitted(form, act, _("Saved.")):
        return _show(item, form)
    if form.conflicts.data and agreed_by_item([item.id]):
        flash_message(
            _(
                "This item has tasks that people with a conflict of interest cannot see. "
                "Check who the tasks are assigned to."
            ),
            kind="warn",
        )
    return redirect(_way_back(item), code=303)


@bp.post("/items/<int:agenda_item_id>/conflicts/objection")
@allow(may_see_item_conflicts, agenda_item=get_item)
def contest_conflict(agenda_item: AgendaItem) -> Response:
    form = ContestForm()

    def act() -> None:
        object_to_conflict(actor(), _find_conflict(agenda_item, text_value(form.code)), text_value(form.reason))

    if submitted(form, act, _("Your objection has been sent to the chair.")):
        return redirect(url_for(".item_conflicts", agenda_item_id=agenda_item.id), code=303)
    return _show(agenda_item, form)


@bp.post("/items/<int:agenda_item_id>/conflicts/ruling")
@allow(may_oversee_meeting, agenda_item=get_item)
def rule_conflict(agenda_item: AgendaItem) -> Response:
    form = _ruling_form()

    def act() -> None:
        conflict = _find_conflict(agenda_item, text_value(form.code))
        rule_on_conflict(actor(), conflict, lifted=form.lifted.data == "lifted", reason=text_value(form.reason))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".item_conflicts", agenda_item_id=agenda_item.id), code=303)
    return _show(agenda_item, form)


def _ruling_form(**data: Any) -> RulingForm:
    form = RulingForm(prefix="ruling", **data)
    form.lifted.choices = {
        "stands": _("The conflict of interest still applies."),
        "lifted": _("There is no conflict of interest."),
    }
    return form


def _find_conflict(item: AgendaItem, key: str) -> ItemConflict:
    for conflict in list_item_conflicts(item.id):
        if str(conflict.id) == key:
            return conflict
    raise RuleBrokenError(_("This conflict of interest is no longer recorded."))


def _list_parties(item: AgendaItem) -> dict[InterestedParty, str]:
    """Return who can be ticked. Whoever has a conflict stays on offer, even if they have left the body."""
    return name_parties(item.meeting) | {party_of(conflict): conflict.name for conflict in list_item_conflicts(item.id)}


def _way_back(item: AgendaItem) -> str:
    if item.meeting.has_document:
        return url_for(".preview_minutes", meeting_id=item.meeting_id)
    endpoint = ".edit_minutes" if item.state is MeetingState.HELD else ".show"
    return url_for(endpoint, meeting_id=item.meeting_id, _anchor=f"item-{item.id}")


def _show(item: AgendaItem, tried: FlaskForm | None = None) -> Response:
    """Show the page. ``tried`` is one of its forms that was refused, and keeps its input."""
    reader = actor()
    conflicts = list_item_conflicts(item.id)
    own = [conflict for conflict in conflicts if is_covered_by(reader, conflict)]
    readers_form = tried if isinstance(tried, ItemReadersForm) else None
    if readers_form is None and may_manage_meetings(reader):
        ticked = [party_of(conflict).key for conflict in conflicts if not conflict.lifted]
        readers_form = ItemReadersForm(formdata=None, closed=is_confidential(item), conflicts=ticked)
        readers_form.conflicts.offer({party.key: name for party, name in _list_parties(item).items()})
    return page(
        "meetings/conflicts.html",
        form=tried,
        item=item,
        meeting=item.meeting,
        conflicts=conflicts if may_oversee_meeting(reader, item) else own,
        contestable=next((conflict for conflict in own if not conflict.objection), None),
        rulable=next((each for each in conflicts if each.awaits_ruling and may_rule_on_conflict(reader, each)), None),
        readers_form=readers_form,
        contest_form=tried if isinstance(tried, ContestForm) else ContestForm(formdata=None),
        ruling_form=tried if isinstance(tried, RulingForm) else _ruling_form(formdata=None),
        back=_way_back(item),
    )
