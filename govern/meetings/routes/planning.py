"""Plan, call, move and cancel a meeting, or record one that was held."""

from collections.abc import Iterator, Sequence
from datetime import timedelta
from typing import Any

from flask import redirect, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.kernel import clock
from govern.meetings.actions import minutes
from govern.meetings.actions.agenda import agenda_mark, carry_over, change_meeting, plan_meeting, write_agenda
from govern.meetings.actions.calling import call_meeting, cancel_meeting, move_meeting
from govern.meetings.forms import KINDS, CallForm, MeetingForm, ReasonForm, RecordForm
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.agenda import first_items, list_latest
from govern.meetings.queries.attendance import Notice, plan_notice
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.votes import second_call_after, words_to_vote
from govern.meetings.routes import bp
from govern.meetings.rules.access import may_manage
from govern.meetings.rules.competition import held_sentences, held_words
from govern.meetings.rules.lifecycle import ItemKind, MeetingState, Mode
from govern.meetings.rules.planning import ItemText, agenda_text, check_prepared, next_day, next_title, read_agenda
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.services.attachments.forms import uploads
from govern.services.attachments.rules import MOST_AT_ONCE
from govern.services.cluster.queries import translated_for
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first, take_files

# --- Planning a meeting with its whole agenda on one page, also as the next one after a meeting that was.


@bp.route("/new", methods=["GET", "POST"])
@allow(may_manage)
def new() -> Response:
    """Plan a meeting; nobody is invited yet. ``after`` names the one it follows, which then fills the form in."""
    after = request.args.get("after", type=int)
    last = get_meeting(after) if after else None
    latest = list_latest(last.body_id) if last else ()
    form = _with_bodies(prefilled(MeetingForm, data=_next(last, latest) if last else None))
    if form.validate_on_submit() and (made := attempt(form, lambda: _plan(form))):
        flash_message(_("The meeting is planned. Nobody is invited until you call it."))
        return redirect(url_for(".show", meeting_id=made.id), code=303)
    waiting = next((one for one in latest if one.state is MeetingState.PREPARED), None)
    return page("meetings/edit.html", form=form, meeting=None, waiting=waiting)


@bp.route("/<int:meeting_id>/edit", methods=["GET", "POST"])
@allow(may_manage, meeting=get_meeting)
def edit(meeting: Meeting) -> Response:
    """Change title, time, place or agenda; once it is called everybody invited is told of another time or place."""
    items, moves = list_items(meeting.id), meeting.state is MeetingState.CALLED
    form = _with_bodies(editing(MeetingForm, data=_kept(meeting), agenda=_as_text(items), seen=agenda_mark(items)))
    form.body.data = meeting.body_id
    if not moves and not form.is_submitted():
        check_prepared(meeting.state)
    if form.meanwhile:  # the refusal shows another agenda too
        form.seen.data = agenda_mark(items)
    done = _("Everybody invited gets an e-mail.") if moves else _("Saved.")
    if submitted(form, lambda: (_move if moves else _change)(meeting, form), done):
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    return page("meetings/edit.html", form=form, meeting=meeting)


def _plan(form: MeetingForm) -> Meeting:
    made = plan_meeting(actor(), get_body_by_id(form.body.data), **_values(form))
    _write(made, form)
    if (last := form.after.data or "").isdecimal():
        for item in carry_over(actor(), made, get_meeting(int(last))):
            flash_message(
                _("The papers of “%(title)s” stay with the last meeting: no item here is like it.", title=item.title),
                kind="warn",
                href=url_for(".show", meeting_id=item.meeting_id, _anchor=f"item-{item.id}"),
                href_text=_("See the meeting"),
            )
    return made


def _change(meeting: Meeting, form: MeetingForm) -> None:
    change_meeting(actor(), meeting, **_values(form))
    _write(meeting, form)


def _move(meeting: Meeting, form: MeetingForm) -> None:
    given = _values(form)
    del given["title"]
    move_meeting(actor(), meeting, **given, short_notice=form.short_notice.data or "")


def _write(meeting: Meeting, form: MeetingForm) -> None:
    """The agenda as it was typed; what was sent without one keeps it."""
    if form.agenda.name not in request.form:
        return
    known = [item.title for item in list_items(meeting.id)]
    items, left_out = read_agenda(form.agenda.data or "", _kinds(), known)
    for said in write_agenda(actor(), meeting, items, seen=form.seen.data or ""):
        flash_message(str(said), kind="info")
    if left_out:
        flash_message(_("Left out, because it belongs to no item: %(lines)s", lines=" / ".join(left_out)), kind="info")


def _as_text(items: Sequence[AgendaItem | ItemText]) -> str:
    return agenda_text(items, _kinds(), "reservado" if str(get_locale()).startswith("pt") else "closed")


def _kinds() -> dict[str, ItemKind]:
    """Words for the kinds, those of the reader's language first."""
    said = {str(text).casefold(): kind for kind, text in KINDS.items()} | {kind.value: kind for kind in ItemKind}
    return said | {_("decision").casefold(): ItemKind.DECISION}  # Portuguese has two words for it


def _next(last: Meeting, latest: Sequence[Meeting]) -> dict[str, object]:
    """The form for the meeting after this one: as the last, on its next day, with what it left open."""
    kept, zone = _kept(last), current_user.cluster.zone
    was = clock.local_day(last.starts_at, zone)
    with translated_for():  # as the title was written, whoever plans
        months = get_locale().months["format"]["wide"]
    notice = timedelta(days=last.body.notice_days)
    days = [clock.local_day(one.starts_at, zone) for one in latest]
    if last.state is MeetingState.CANCELLED:  # a week later
        days = [was, was - timedelta(weeks=1)]
    day = next_day(days, clock.today(zone) + notice)
    title = next_title(last.title, was, day, [months[number] for number in range(1, 13)])
    agenda = _as_text(first_items(last))
    return kept | {"day": day, "title": title, "agenda": agenda, "after": last.id}


def _values(form: MeetingForm) -> dict[str, Any]:
    starts_at, ends_at = form.period(current_user.cluster.zone)
    return {
        "title": form.title.data or "",
        "starts_at": starts_at,
        "ends_at": ends_at,
        "place": form.place.data or "",
        "dial_in": form.dial_in.data or "",
        "mode": Mode(form.mode.data),
    }


def _kept(meeting: Meeting) -> dict[str, object]:
    zone = clock.zone_of(current_user.cluster.zone)
    starts, ends = meeting.starts_at.astimezone(zone), meeting.ends_at.astimezone(zone)
    kept = {"body": meeting.body_id, "title": meeting.title, "place": meeting.place, "mode": meeting.mode.value}
    return kept | {"dial_in": meeting.dial_in, "day": starts.date(), "starts": starts.time(), "ends": ends.time()}


def _with_bodies(form: MeetingForm) -> MeetingForm:
    form.offer([(body.id, body.name) for body in list_bodies()])
    return form


# --- Calling and cancelling a meeting, circulating its minutes: the steps that are checked first.


@bp.route("/<int:meeting_id>/call", methods=["GET", "POST"])
@allow(may_manage, meeting=get_meeting)
def call(meeting: Meeting) -> Response:
    """Show who gets the notice and how much notice it gives; then fix the agenda and send it."""
    form = CallForm()
    if not form.is_submitted():
        check_prepared(meeting.state)
    if submitted(
        form,
        lambda: call_meeting(actor(), meeting, short_notice=form.short_notice.data or ""),
        _("The meeting is called. The notice is on its way."),
    ):
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    items, notice, wait = list_items(meeting.id), plan_notice(actor(), meeting), second_call_after(meeting)
    return page(
        "meetings/call.html",
        form=form,
        meeting=meeting,
        notice=notice,
        items=items,
        second_call=meeting.starts_at + timedelta(minutes=wait) if wait else None,
        faults=list(_faults(meeting, items, notice)),
    )


@bp.route("/<int:meeting_id>/cancel", methods=["GET", "POST"])
@allow(may_manage, meeting=get_meeting)
def cancel(meeting: Meeting) -> Response:
    form = ReasonForm()
    if submitted(
        form,
        lambda: cancel_meeting(actor(), meeting, reason=form.reason.data or ""),
        _("The meeting is cancelled."),
    ):
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    return page("meetings/cancel.html", form=form, meeting=meeting)


def _faults(meeting: Meeting, items: Sequence[AgendaItem], notice: Notice) -> Iterator[tuple[str, str]]:
    """What has to be done before the notice, and where."""
    if not items:
        yield _("The agenda is empty. Add an item."), url_for(".new_item", meeting_id=meeting.id)
    voted = words_to_vote(meeting.id)
    for item in items:
        if held_words(item) or held_sentences(item, *voted.get(item.id, ())):
            text = _("Item %(number)s needs a release.", number=item.position)
            yield text, url_for(".release", agenda_item_id=item.id)
    if not notice.recipients:
        text = _("Nobody can be invited yet: nobody belongs to this body, or has accepted the invitation.")
        yield text, url_for("bodies.show", body_id=meeting.body_id)


# --- A meeting that was held already, entered with its minutes.


@bp.url_value_preprocessor
def take_more(endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Old minutes are often scanned; said here, before anything reads the body."""
    if endpoint == "meetings.record_held":
        take_files(MOST_AT_ONCE)


@bp.route("/record", methods=["GET", "POST"])
@allow(may_manage)
@reads_first
def record_held() -> Response:
    """Enter a meeting that was held, with who came and its minutes; nobody is told."""
    form = RecordForm()
    form.offer([(body.id, body.name) for body in list_bodies()])
    if form.validate_on_submit() and (made := attempt(form, lambda: _record(form))):
        flash_message(_("The meeting is recorded."))
        return redirect(url_for(".minutes", meeting_id=made.id), code=303)
    return page("meetings/record.html", form=form)


def _record(form: RecordForm) -> Meeting:
    starts_at, ends_at = form.period(current_user.cluster.zone)
    files = uploads(form.files.data or [])
    start_writing()
    return minutes.record_held(
        actor(),
        get_body_by_id(form.body.data),
        title=text_value(form.title),
        starts_at=starts_at,
        ends_at=ends_at,
        place=text_value(form.place),
        people=form.names(),
        text=text_value(form.text),
        approved=bool(form.approved.data),
        files=files,
    )
