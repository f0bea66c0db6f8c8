"""Planning a meeting with its whole agenda on one page, and changing or moving it."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any

from flask import redirect, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.meetings.actions.calling import move_meeting
from govern.meetings.actions.planning import change_meeting, plan_meeting
from govern.meetings.actions.whole_agenda import agenda_mark, carry_over, write_agenda
from govern.meetings.forms.planning import KINDS, MeetingForm
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.next_agenda import first_items, list_latest
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.agenda_text import ItemText, agenda_text, read_agenda
from govern.meetings.rules.lifecycle import ItemKind, MeetingState, Mode
from govern.meetings.rules.next_meeting import next_day, next_title
from govern.meetings.rules.planning import check_prepared
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import translated_for
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.words import words_in


@bp.route("/new", methods=["GET", "POST"])
@allow(may_manage_meetings)
def new() -> Response:
    """Plan a meeting; nobody is invited yet. ``after`` names the one it follows, which then fills the form in."""
    after = request.args.get("after", type=int)
    last = get_meeting(after) if after else None
    latest = list_latest(last.body_id) if last else ()
    form = _with_bodies(prefilled(MeetingForm, data=_form_data_after(last, latest) if last else None))
    if form.validate_on_submit() and (meeting := attempt(form, lambda: _plan(form))):
        flash_message(_("The meeting has been scheduled. Nobody will be invited until you call it."))
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    # The page points to a meeting of the body that is being prepared already, so that none is planned twice.
    waiting = next((other for other in latest if other.state is MeetingState.PREPARED), None)
    return page("meetings/edit.html", form=form, meeting=None, waiting=waiting)


@bp.route("/<int:meeting_id>/edit", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def edit(meeting: Meeting) -> Response:
    """Change title, time, place or agenda; once it is called everybody invited is told of another time or place."""
    items = list_items(meeting.id)
    is_called = meeting.state is MeetingState.CALLED
    # After the call only time and place can change; title and agenda are fixed by the notice.
    save = _move if is_called else _change
    form = _with_bodies(
        editing(MeetingForm, data=_form_data_of(meeting), agenda=_as_text(items), seen=agenda_mark(items))
    )
    # The body cannot be changed, whatever was sent.
    form.body.data = meeting.body_id
    if not is_called and not form.is_submitted():
        check_prepared(meeting.state)
    # Somebody else has saved meanwhile. The refusal shows their agenda too, so the next saving may replace it.
    if form.meanwhile:
        form.seen.data = agenda_mark(items)
    done = _("Everybody invited will get an email.") if is_called else _("Saved.")
    if submitted(form, lambda: save(meeting, form), done):
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    return page("meetings/edit.html", form=form, meeting=meeting)


def _plan(form: MeetingForm) -> Meeting:
    """Create the meeting and its agenda from the form.

    If it follows an earlier meeting (the hidden field ``after``), bring over the votes and papers of items left open
    there, and warn of papers that find no item.
    """
    meeting = plan_meeting(actor(), get_body_by_id(form.body.data), **_values(form))
    last_id = form.after.data or ""
    last = get_meeting(int(last_id)) if last_id.isdecimal() else None
    _write(meeting, form.agenda.data or "", first_items(last) if last else [])
    if last is not None:
        for item in carry_over(actor(), meeting, last):
            flash_message(
                _(
                    "The documents for “%(title)s” will stay with the previous meeting, because this agenda has "
                    "no matching item.",
                    title=item.title,
                ),
                kind="warn",
                href=url_for(".show", meeting_id=item.meeting_id, _anchor=f"item-{item.id}"),
                href_text=_("See the meeting"),
            )
    return meeting


def _change(meeting: Meeting, form: MeetingForm) -> None:
    change_meeting(actor(), meeting, **_values(form))
    # An empty field removes every item, so a post that lacks it is refused.
    _write(meeting, request.form[form.agenda.name], list_items(meeting.id), seen=text_value(form.seen))


def _move(meeting: Meeting, form: MeetingForm) -> None:
    given = _values(form)
    del given["title"]
    move_meeting(actor(), meeting, **given, short_notice=form.short_notice.data or "")


def _write(meeting: Meeting, agenda: str, offered: Sequence[AgendaItem | ItemText], *, seen: str | None = None) -> None:
    """Store the agenda as it was typed. ``offered`` are the items with which the field was filled in."""
    known = [item.title for item in offered]
    items, left_out = read_agenda(agenda, _kinds(), known)
    for remark in write_agenda(actor(), meeting, items, seen=seen):
        flash_message(str(remark), kind="info")
    if left_out:
        flash_message(
            _(
                "This text was left out because it does not belong to any agenda item: %(lines)s",
                lines=" / ".join(left_out),
            ),
            kind="info",
        )


def _as_text(items: Sequence[AgendaItem | ItemText]) -> str:
    return agenda_text(items, _kinds(), words_in(get_locale().language, "meetings", "closed")[0])


def _kinds() -> dict[str, ItemKind]:
    """Words for the kinds, those of the reader's language first."""
    said = {formats.current().lower(text): kind for kind, text in KINDS.items()} | {
        kind.value: kind for kind in ItemKind
    }
    # Portuguese has two words for a decision.
    return said | {formats.current().lower(_("decision")): ItemKind.DECISION}


def _form_data_after(last: Meeting, latest: Sequence[Meeting]) -> dict[str, object]:
    """Prefill the form for the meeting after ``last``: alike, on the next usual day, with what was left open.

    ``latest`` are the body's most recent meetings, whose interval gives the next day.
    """
    zone = current_user.cluster.zone
    last_day = clock.local_day(last.starts_at, zone)
    # A month in the old title is in the cluster's language, whoever plans the meeting.
    with translated_for():
        months = get_locale().months["format"]["wide"]
    notice = timedelta(days=last.body.notice_days)
    days = [clock.local_day(meeting.starts_at, zone) for meeting in latest]
    # A cancelled meeting is made up for a week later, which these two days give as the interval.
    if last.state is MeetingState.CANCELLED:
        days = [last_day, last_day - timedelta(weeks=1)]
    usual_months = 12 if last.body_kind is BodyKind.ASSEMBLY else 1
    day = next_day(days, clock.today(zone) + notice, usual_months=usual_months)
    title = next_title(last.title, last_day, day, [months[number] for number in range(1, 13)])
    agenda = _as_text(first_items(last))
    return _form_data_of(last) | {"day": day, "title": title, "agenda": agenda, "after": last.id}


def _values(form: MeetingForm) -> dict[str, Any]:
    """Return the form's fields as the keyword arguments for planning or changing a meeting."""
    starts_at, ends_at = form.period(current_user.cluster.zone)
    return {
        "title": form.title.data or "",
        "starts_at": starts_at,
        "ends_at": ends_at,
        "place": form.place.data or "",
        "dial_in": form.dial_in.data or "",
        "mode": Mode(form.mode.data),
    }


def _form_data_of(meeting: Meeting) -> dict[str, object]:
    """Return the stored meeting as values of its form, with the times in the cluster's time zone."""
    zone = clock.zone_of(current_user.cluster.zone)
    starts = meeting.starts_at.astimezone(zone)
    ends = meeting.ends_at.astimezone(zone)
    return {
        "body": meeting.body_id,
        "title": meeting.title,
        "place": meeting.place,
        "mode": meeting.mode.value,
        "dial_in": meeting.dial_in,
        "day": starts.date(),
        "starts": starts.time(),
        "ends": ends.time(),
    }


def _with_bodies(form: MeetingForm) -> MeetingForm:
    form.offer([(body.id, body.name) for body in list_bodies()])
    return form
