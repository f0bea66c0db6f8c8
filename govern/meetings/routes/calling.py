"""Calling and cancelling a meeting."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dunning.queries import list_untold_cases, name_untold_debtors
from govern.finance.dunning.rules.access import may_remind
from govern.meetings.actions.calling import call_meeting, cancel_meeting, state_posted_notice
from govern.meetings.actions.deleting import delete_meeting, deletion_of_meeting
from govern.meetings.forms.planning import CallForm, PostedNoticeForm, ReasonForm
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.bylaws import (
    days_to_reconvene,
    first_meeting_lacks_statutes,
    list_rules,
    second_call_after,
)
from govern.meetings.queries.floor import list_unanswered_nominees
from govern.meetings.queries.item_lines import ItemLine, list_item_lines
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.notice import Notice, plan_notice
from govern.meetings.queries.secret_elections import list_secret_elections
from govern.meetings.queries.votes import words_to_vote
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.register import stands_alone
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.competition import blocking_sentences, blocking_words
from govern.meetings.rules.planning import check_prepared
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.services.deletions.routes import deletion_page
from govern.voting.bylaws.routes.statutes import ask_for_statutes
from govern.voting.votes.queries.documents import documents_by_motion
from govern.voting.votes.queries.unreached import list_unreached
from govern.web.access import actor, allow
from govern.web.forms import editing, submitted
from govern.web.pages import page


@bp.route("/<int:meeting_id>/call", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def call(meeting: Meeting) -> Response:
    """Show who gets the notice and how much notice it gives; then fix the agenda and send it."""
    if first_meeting_lacks_statutes(meeting.body_id) and (to_statutes := ask_for_statutes()):
        return to_statutes
    lines = list_item_lines(actor(), meeting.id)
    items = [line.item for line in lines]
    vote_texts = words_to_vote(meeting.id)
    form = CallForm().covering(_list_words(items, vote_texts) + _list_annexes(lines))
    # Refuse to show the form for a meeting that is called already. A form that was sent shows that itself.
    if not form.is_submitted():
        check_prepared(meeting.state)

    def act() -> None:
        short_notice = form.short_notice.data or ""
        call_meeting(actor(), meeting, short_notice=short_notice, posted=form.posted, reconvened=form.reconvened.data)

    if submitted(form, act, _("The meeting has been called. The notice is on its way.")):
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    notice = plan_notice(meeting)
    # Minutes from the start until a second call with a lower quorum, which the notice must announce; 0 for none.
    rules = list_rules(meeting)
    wait = second_call_after(meeting, rules)
    untold = list_untold_cases(today_here()) if meeting.body_kind is BodyKind.ASSEMBLY else ()
    return page(
        "meetings/call.html",
        form=form,
        meeting=meeting,
        notice=notice,
        lines=lines,
        has_votes=bool(vote_texts),
        unreached=list_unreached(meeting.body_id),
        untold_debtors=name_untold_debtors(untold),
        may_remind=may_remind(actor()),
        has_secret_election=bool(list_secret_elections(meeting, lines)),
        unanswered=list_unanswered_nominees(meeting.id),
        second_call=meeting.starts_at + timedelta(minutes=wait) if wait else None,
        may_reconvene=days_to_reconvene(meeting, rules) is not None,
        faults=list(_faults(meeting, items, vote_texts, notice)),
    )


@bp.route("/<int:meeting_id>/posted-notice", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def posted_notice(meeting: Meeting) -> Response:
    """Enter, correct or remove the statement that notice was given outside Govern."""
    form = editing(
        PostedNoticeForm,
        posted_on=meeting.posted_on,
        posted_how=meeting.posted_how,
        posted_with_votes=meeting.posted_with_votes,
    )
    back = url_for(".preview_minutes" if stands_alone(meeting) else ".show", meeting_id=meeting.id)
    if submitted(form, lambda: state_posted_notice(actor(), meeting, form.posted), _("Saved.")):
        return redirect(back, code=303)
    has_votes = not meeting.recorded and (meeting.posted_with_votes or bool(words_to_vote(meeting.id)))
    return page("meetings/posted_notice.html", form=form, meeting=meeting, has_votes=has_votes, back=back)


@bp.route("/<int:meeting_id>/cancel", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def cancel(meeting: Meeting) -> Response:
    """Ask for the reason, and cancel the meeting. Everybody who was invited gets that reason by mail."""
    form = ReasonForm()
    if submitted(
        form,
        lambda: cancel_meeting(actor(), meeting, reason=form.reason.data or ""),
        _("The meeting has been cancelled."),
    ):
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    return page("meetings/cancel.html", form=form, meeting=meeting)


def _list_annexes(lines: Sequence[ItemLine]) -> list[str]:
    """Return the options and the documents of the votes on the agenda, which the confirmation covers too."""
    words: list[str] = []
    motion_ids = []
    for line in lines:
        for vote in line.held:
            words += vote.options
            motion_ids.append(vote.vote.motion_id)
    for documents in documents_by_motion(motion_ids).values():
        words += [document["sha256"] for document in documents]
    return words


def _list_words(items: Sequence[AgendaItem], vote_texts: Mapping[int, list[str]]) -> list[str]:
    """Return what the confirmation under competition law covers: each item, and the votes prepared under it."""
    words = []
    for item in items:
        words += [item.title, item.purpose, *vote_texts.get(item.id, ())]
    return words


def _faults(
    meeting: Meeting, items: Sequence[AgendaItem], vote_texts: Mapping[int, list[str]], notice: Notice
) -> Iterator[tuple[str, str]]:
    """Yield what must be done before the meeting can be called, each with the link to do it."""
    if not items:
        yield (
            _("The agenda is empty. Add at least one item before you call the meeting."),
            url_for(".new_item", meeting_id=meeting.id),
        )
    for item in items:
        # The item or one of its votes mentions what competitors must decide alone, such as prices.
        if blocking_words(item) or blocking_sentences(item, *vote_texts.get(item.id, ())):
            text = _("Item %(number)s needs competition law clearance.", number=item.position)
            yield text, url_for(".release", agenda_item_id=item.id)
    if not notice.recipients:
        text = _(
            "Nobody can be invited to the meeting yet. Either this governing body has no members, or none of "
            "them has accepted their invitation to Govern."
        )
        yield text, url_for("bodies.show", body_id=meeting.body_id)


@bp.route("/<int:meeting_id>/delete", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def delete(meeting: Meeting) -> Response:
    way_on = (_("Cancel the meeting"), url_for(".cancel", meeting_id=meeting.id))
    if meeting.recorded:
        way_on = (_("Read the minutes"), url_for(".minutes", meeting_id=meeting.id))
    note = _("The meeting's agenda and any draft minutes will be deleted too. Votes and proposed items will be kept.")
    if meeting.was_approved_before:
        note = _(
            "The meeting's minutes will be deleted too, along with their files and any addenda. Any PDF of the "
            "minutes will no longer be valid, so tell anybody you have given a copy to. "
            "You can then record the meeting again."
        )
    return deletion_page(
        deletion_of_meeting(meeting),
        lambda: delete_meeting(actor(), meeting),
        back=url_for(".show", meeting_id=meeting.id),
        after=url_for(".index"),
        note=note,
        ways_on=[way_on],
    )
