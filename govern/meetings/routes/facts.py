"""The page on which the secretary reads her document, enters the few facts that Govern needs, and sends both."""

from datetime import date
from http import HTTPStatus
from secrets import token_hex

from flask import abort, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError, NotFoundError
from govern.meetings.actions.attendance import record_attendance
from govern.meetings.actions.document import store_notes
from govern.meetings.actions.facts import (
    add_guests,
    enter_facts,
    find_marked_item,
    find_or_add_item,
    leave_out_typed_text,
    send_minutes,
)
from govern.meetings.actions.locks import lock_unapproved
from govern.meetings.actions.member_rows import mark_everybody_else
from govern.meetings.actions.substitutes import record_substitutes
from govern.meetings.forms.facts import FactsForm, keep_typed, place_marks, read_presences
from govern.meetings.forms.lists import read_names
from govern.meetings.forms.marks import MarkedForm
from govern.meetings.models import Meeting, MinutesUpload
from govern.meetings.queries.attendance import list_attendance, list_with_movements
from govern.meetings.queries.bylaws import has_second_call
from govern.meetings.queries.document import (
    IN_DOUBT,
    get_notes,
    latest_by_item,
    list_marked_entries,
    list_minutes_documents,
    pair_versions,
)
from govern.meetings.queries.document_tasks import list_made_tasks
from govern.meetings.queries.item_lines import list_item_lines
from govern.meetings.queries.meetings import day_of_meeting, get_meeting
from govern.meetings.queries.participants import list_left_out
from govern.meetings.queries.presence import list_current_proxies
from govern.meetings.queries.readers import get_minutes_readers
from govern.meetings.routes.approval import AWAITS_CONFIRMATION
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.entries import describe_touched, link_entries, list_unmarked_entries
from govern.meetings.routes.hints import describe_document_doubts
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.competition import sensitive_words
from govern.meetings.rules.corrections import last_day_for_corrections
from govern.meetings.rules.hints import find_other_day
from govern.meetings.rules.lifecycle import MinutesState, Presence
from govern.meetings.rules.marks import MOST_MARKS, MarkKind, ParagraphMark
from govern.meetings.rules.minutes import check_unapproved
from govern.services.cluster.queries import today_here
from govern.texts.layout import Piece
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page

OTHER_PAGES = {"list": ".attendance", "times": ".correct_times", "notice": ".posted_notice"}
"""The buttons that save what is typed, and lead to another page."""


@bp.route("/<int:meeting_id>/minutes/preview", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def preview_minutes(meeting: Meeting) -> Response:
    """Show the documents with the facts beside them. Every post saves what is typed, and ``press`` names a button."""
    upload = None if meeting.has_document else db.session.get(MinutesUpload, meeting.id)
    if upload is None and not meeting.has_document:
        return redirect(url_for(".upload_minutes", meeting_id=meeting.id), code=303)
    if upload is not None:
        return page("meetings/waiting_upload.html", meeting=meeting, upload=upload)
    if request.method != "POST":
        check_unapproved(meeting.state, meeting.minutes_state)
        return FactsPage(meeting).show()

    # What is sent replaces all that was typed before, so it must be the whole page.
    if "shown" not in request.form:
        abort(HTTPStatus.BAD_REQUEST)
    _save_typed(meeting)
    if request.headers.get("HX-Source") == "div#autosave":
        return Response(status=204)
    facts_page = FactsPage(meeting)
    if facts_page.form.validate() and (address := attempt(facts_page.form, facts_page.answer_press)):
        return redirect(address, code=303)
    # A refusal has rolled back what was typed too, and has unloaded the list.
    _save_typed(meeting)
    facts_page.form.lines = list_with_movements(meeting.id)
    refused = facts_page.show()
    # Only a request that succeeds is committed.
    refused.status_code = HTTPStatus.OK
    return refused


def _save_typed(meeting: Meeting) -> None:
    lock_unapproved(meeting)
    notes = get_notes(meeting.id)
    keep_typed(notes, request.form)
    if meeting.minutes_state is MinutesState.DRAFT:
        record_attendance(actor(), meeting, read_presences(list_attendance(meeting.id), request.form))
    store_notes(meeting, notes)


class FactsPage:
    """What the page shows, and what each of its buttons does."""

    def __init__(self, meeting: Meeting) -> None:
        self.meeting = meeting
        self.documents = list_minutes_documents(meeting)
        self.latest = latest_by_item(self.documents)
        self.lines = list_item_lines(actor(), meeting.id)
        self.items = [line.item for line in self.lines]
        self.readers = get_minutes_readers(meeting, self.lines)
        self.notes = get_notes(meeting.id)
        place_marks(self.notes, self.latest)
        self.form = FactsForm(meeting, self.notes, self.lines)

    @property
    def shown(self) -> str:
        """A hash of what a press refers to: these files, marks and readers."""
        files = [[document.id, document.file.sha256] for document in self.latest.values()]
        items = [[line.item.id, line.confidential, self.readers.kept_from.get(line.item.id)] for line in self.lines]
        marks = [mark.key for mark in self.notes.marks]
        people = [person.user_id for person in self.readers.people]
        return digest([files, items, marks, people, self.readers.ministries])

    def show(self) -> Response:
        meeting = self.meeting
        marked_at: dict[tuple[int | None, int] | None, list[tuple[ParagraphMark, MarkedForm]]] = {}
        for mark, form in self.form.marked:
            place = (mark.item_id, mark.index) if mark.is_placed else None
            marked_at.setdefault(place, []).append((mark, form))
        has_decision = any(mark.kind == MarkKind.DECISION for mark in self.notes.marks)
        return page(
            "meetings/preview_minutes.html",
            form=self.form,
            meeting=meeting,
            lines=self.lines,
            latest=self.latest,
            unsent=[version for version in pair_versions(self.documents) if version.document.sent_at is None],
            marked_at=marked_at,
            entered=link_entries(list_marked_entries(self.lines)),
            touched=describe_touched(self.lines, self.latest.values()),
            made_tasks=list_made_tasks(meeting.id, self.documents),
            sends_minutes=self._sends_minutes(),
            elsewhere=list_unmarked_entries(self.lines),
            has_decision=has_decision,
            readers=self.readers,
            left_out=list_left_out(meeting, self.form.lines, self.readers.people),
            doubts=describe_document_doubts(self.latest, self.readers, self.items),
            sensitive=sensitive_words(*(document.layout.words for document in self.latest.values())),
            in_doubt=IN_DOUBT if any(document.in_doubt for document in self.latest.values()) else None,
            silence=last_day_for_corrections(today_here()),
            shown=self.shown,
            # After a refusal her ticks stay, unless the files or their readers have changed.
            ticked=request.form if request.form.get("shown") == self.shown else {},
            proxies=[proxy for proxy in list_current_proxies(meeting) if proxy.accepted],
            offers_second_call=has_decision and has_second_call(meeting, self.form.mark_forms.rules),
            other_day=self._find_other_day(),
        )

    def _sends_minutes(self) -> bool:
        """Return whether sending may tell the readers of the minutes anything. Tasks alone only go to their owners."""
        if self.meeting.minutes_state is MinutesState.DRAFT or self.meeting.has_unsent_changes or self.form.to_approve:
            return True
        if any(mark.kind == MarkKind.DECISION for mark in self.notes.marks):
            return True
        return any(document.sent_at is None or document.in_doubt for document in self.latest.values())

    def _find_other_day(self) -> date | None:
        main = self.latest.get(None)
        if main is None or main.sent_at:
            return None
        return find_other_day(main.paragraphs, day_of_meeting(self.meeting))

    def answer_press(self) -> str:
        """Do what the pressed button says, and return the address at which to go on."""
        button, _space, subject = request.form.get("press", "").partition(" ")
        if button and request.form["shown"] != self.shown:
            raise InputError(_("The minutes have changed since you opened this page. Check them again."))
        if button in {"send", "enter"}:
            return self._finish(sends=button == "send")
        if button in OTHER_PAGES:
            return url_for(OTHER_PAGES[button], meeting_id=self.meeting.id)
        if button == "item":
            item = find_or_add_item(actor(), self.meeting, text_value(self.form.own_item))
            self.notes.typed["own_item"] = []
            store_notes(self.meeting, self.notes)
            return url_for(".item_conflicts", agenda_item_id=item.id)
        if button == "elected":
            item = find_marked_item(actor(), self.meeting, self.form.to_election(subject))
            return url_for(".new_elected", agenda_item_id=item.id, mark=subject)
        anchor = self._change(button, subject)
        store_notes(self.meeting, self.notes)
        return url_for(".preview_minutes", meeting_id=self.meeting.id, _anchor=anchor)

    def _change(self, button: str, subject: str) -> str | None:
        """Answer a button that stays on the page, and return the id of the place to show."""
        if button in set(MarkKind):
            return self._add_mark(button, subject)
        if button in {"above", "below", "unmark"}:
            return self._change_mark(button, subject)
        if button in {"present", "absent"}:
            mark_everybody_else(actor(), self.meeting, Presence(button))
            return "attendance"
        if button == "guests":
            add_guests(actor(), self.meeting, read_names(text_value(self.form.guests)))
            self.notes.typed["guests"] = []
            return "attendance"
        if button == "substitutes":
            record_substitutes(actor(), self.meeting, self.form.replaced)
        for item in self.items:
            if button == "untype" and subject == str(item.id):
                leave_out_typed_text(actor(), item)
        flash_message(_("Saved."))
        return None

    def _add_mark(self, kind: str, place: str) -> str:
        """Mark the piece that ``place`` names as "document.index". Without an index the fields start empty."""
        if len(self.notes.marks) >= MOST_MARKS:
            raise InputError(
                _(
                    "You can mark up to %(most)s paragraphs at a time. "
                    "Send the ones you have marked before marking any more.",
                    most=MOST_MARKS,
                )
            )
        document_id, _dot, index = place.partition(".")
        document = next((each for each in self.latest.values() if str(each.id) == document_id), None)
        if document is None:
            raise NotFoundError
        piece = next((each for each in document.layout.pieces if str(each.index) == index), Piece(0, ""))
        paragraphs = [piece.words] if piece.words else []
        following = document.paragraphs[piece.index + 1 :] if piece.words else []
        mark = ParagraphMark(f"m{token_hex(4)}", kind, document.item_id, piece.index, paragraphs)
        mark.typed = self.form.mark_forms.propose(mark, piece, following)
        self.notes.marks.append(mark)
        return mark.key

    def _change_mark(self, button: str, key: str) -> str | None:
        mark = next((each for each in self.notes.marks if each.key == key), None)
        if mark is None:
            raise NotFoundError
        if button == "unmark":
            self.notes.marks.remove(mark)
            return f"piece-{self.latest[mark.item_id].id}-{mark.index}" if mark.is_placed else None
        if mark.is_placed:
            mark.extend(self.latest[mark.item_id].paragraphs, upwards=button == "above")
        return mark.key

    def _finish(self, *, sends: bool) -> str:
        facts = self.form.to_facts()
        if not request.form.get("may_read"):
            raise InputError(_("Confirm that everybody listed below is allowed to read this text."))
        # While the document stays unsent, only its doubtful passages matter: a decision may quote one.
        asked_about = self.items if sends else []
        if describe_document_doubts(self.latest, self.readers, asked_about) and not request.form.get("not_secret"):
            raise InputError(
                _(
                    "Upload the main document without the confidential content. If the document contains nothing "
                    "confidential, tick the box below the warning."
                )
            )
        if not sends:
            enter_facts(actor(), self.meeting, facts)
            flash_message(_("The decisions and tasks have been entered. The document has not been sent."))
        elif self.meeting.minutes_state is MinutesState.DRAFT:
            send_minutes(actor(), self.meeting, facts)
            flash_message(_("Minutes circulated"))
        else:
            revision = self.meeting.revision
            send_minutes(actor(), self.meeting, facts)
            flash_message(_("Saved.") if self.meeting.revision == revision else _("Corrections to the minutes sent"))
        if any(earlier.approved_at is None for earlier in facts.approved):
            flash_message(AWAITS_CONFIRMATION, kind="info")
        return url_for(".minutes", meeting_id=self.meeting.id)
