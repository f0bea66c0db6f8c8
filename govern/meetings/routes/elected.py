"""Entering who was elected outside Govern: from an item, a marked paragraph, or a decision that has only words."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.actions.document import store_notes
from govern.meetings.actions.elected import ElectionDraft, Newcomer, add_election, edit_election
from govern.meetings.forms.elected import NewSeats, make_election_form
from govern.meetings.models import AgendaItem, ItemDecision, MinutedSeat
from govern.meetings.queries.confirmers import list_waiting_decisions
from govern.meetings.queries.decided import get_decided
from govern.meetings.queries.decided_checks import choose_election_rule
from govern.meetings.queries.decided_corrections import find_correction, why_not_correctable
from govern.meetings.queries.document import get_notes
from govern.meetings.queries.elected import (
    NOBODY_UNELECTED,
    PreparedElection,
    count_announced_seats,
    describe_handover,
    further_words_of,
    list_bodies_to_elect,
    list_candidates,
    list_known_people,
    list_prepared_elections,
    list_seats_of,
)
from govern.meetings.queries.meetings import day_of_meeting, get_item
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.decided import back_from_decided, may_edit_decided
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.marks import ParagraphMark
from govern.meetings.rules.minutes import check_unapproved
from govern.people.bodies.forms.board import MOST_ROWS
from govern.people.bodies.models import Body
from govern.people.bodies.queries import SeatLine, get_seat, list_seat_lines
from govern.people.bodies.rules import ORDINARY_OFFICE, USUAL_OFFICES, may_change_bodies
from govern.people.members.rules.periods import last_day
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.elections.models import ContestOption
from govern.voting.elections.rules.seats import count_seats_to_add
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message
from govern.web.pages import page

bp.add_app_template_global(describe_handover)


@bp.route("/items/<int:agenda_item_id>/elected", methods=["GET", "POST"])
@allow(may_manage_meetings, agenda_item=get_item)
def new_elected(agenda_item: AgendaItem) -> Response:
    """Write an election. ``?mark=`` names the marked paragraph of the document that gives it."""
    item = agenda_item
    mark = _find_mark(item)
    proposed = {}
    for name in ("yes", "no", "abstain"):
        typed = "".join(mark.typed.get(f"{mark.key}-{name}", ())) if mark else ""
        if typed.isdecimal():
            proposed[name] = int(typed)

    def write(draft: ElectionDraft) -> ItemDecision:
        decided = add_election(actor(), item, draft)
        if mark is not None:
            decided.paragraphs = "\n".join(mark.paragraphs)
            notes = get_notes(item.meeting_id)
            notes.marks = [other for other in notes.marks if other.key != mark.key]
            store_notes(item.meeting, notes)
        return decided

    return _answer(item, write, proposed, mark=mark)


def _find_mark(item: AgendaItem) -> ParagraphMark | None:
    if "mark" not in request.args:
        return None
    mark = next((each for each in get_notes(item.meeting_id).marks if each.key == request.args["mark"]), None)
    if mark is None:
        raise RuleBrokenError(_("The minutes have changed since you opened this page. Check them again."))
    return mark


@bp.route("/decided/<int:decided_id>/elected", methods=["GET", "POST"])
@allow(may_edit_decided, decided=get_decided)
def edit_elected(decided: ItemDecision) -> Response:
    """Edit a written election, or say whom a decision in words elects. If that is confirmed, this corrects it."""
    if decided.decision is not None:
        if correction := find_correction(decided):
            return redirect(url_for(".edit_elected", decided_id=correction.draft.id), code=303)
        if why := why_not_correctable(decided):
            raise RuleBrokenError(why)
    elif decided.vote_id is not None:
        raise RuleBrokenError(_("This decision has already been entered."))
    rows = list_seats_of(decided)
    result = decided.result
    stored = {"words": further_words_of(decided, rows), "secret": result.secret, "weighted": result.weighted}
    if result.figures:
        stored |= asdict(result.figures)

    def write(draft: ElectionDraft) -> ItemDecision:
        if decided.decision is not None:
            return add_election(actor(), decided.item, draft, replaces=decided)
        edit_election(actor(), decided, draft)
        return decided

    return _answer(decided.item, write, stored, decided=decided, rows=rows)


def _answer(  # noqa: PLR0913 - what the three ways to this form bring with them
    item: AgendaItem,
    write: Callable[[ElectionDraft], ItemDecision],
    values: Mapping[str, object],
    *,
    mark: ParagraphMark | None = None,
    decided: ItemDecision | None = None,
    rows: Sequence[MinutedSeat] = (),
) -> Response:
    meeting = item.meeting
    bodies = list_bodies_to_elect(meeting)
    prepared = list_prepared_elections(item)
    body = _choose_body(bodies, [*(row.seat.body_id for row in rows), *(each.body_id for each in prepared)])
    rows = [row for row in rows if row.seat.body_id == body.id]
    people = {row.user_id: f"{row.user.name} ({row.user.email})" for row in rows if not row.user.active}
    people |= list_known_people()
    people |= {row.user_id: row.user.name for row in rows if row.user_id not in people}
    held_on = day_of_meeting(meeting)
    term = {"first_day": held_on, "last_day": last_day(held_on, body.term_months)}
    if rows:
        term = {"first_day": rows[0].first_day, "last_day": rows[0].last_day}
    candidates = {each: options for each, options in list_candidates(prepared).items() if each.body_id == body.id}
    chosen = {f"seat{row.seat_id}": row.user_id for row in rows} or _propose_sole_candidates(candidates, people)
    newcomers = [Newcomer(each.label, each.email) for options in candidates.values() for each in options if each.email]
    lines = list_seat_lines(body.id, today_here())
    new_seats = _plan_new_seats(body, lines, prepared) if may_change_bodies(actor()) else None
    form_class = make_election_form(lines, people, newcomers, new_seats)
    form = editing(form_class, **values, **term, **chosen)
    back = url_for(".minutes", meeting_id=meeting.id, _anchor=f"item-{item.id}")
    if mark is not None:
        back = url_for(".preview_minutes", meeting_id=meeting.id)

    def act() -> ItemDecision:
        written = write(form.to_draft())
        # Beside a document, everybody is asked once it is sent.
        if mark is None:
            ask_to_confirm(meeting)
        return written

    if form.validate_on_submit() and (written := attempt(form, act)):
        flash_message(_("The decision has been saved. It will take effect once it is confirmed."))
        _warn_of_unsettled(prepared, body)
        _warn_of_obstacle(written, is_marked=mark is not None)
        return redirect(back, code=303) if mark is not None else back_from_decided(item)
    if not form.errors:
        check_unapproved(item.state, item.minutes_state)
    rule = get_profile(prepared[0].vote.profile_id) if prepared else choose_election_rule(meeting)
    return page(
        "meetings/elected.html",
        form=form,
        item=item,
        body=body,
        candidates=_name_candidates(candidates),
        other_bodies=[other for other in bodies if other is not body],
        mark=mark,
        decided=decided,
        back=back,
        may_weigh=rule.counting == "weight",
    )


def _plan_new_seats(body: Body, lines: Sequence[SeatLine], prepared: Sequence[PreparedElection]) -> NewSeats:
    """Expect the announced seats that the body lacks or, if it has none and none were announced, the usual ones."""
    missing = count_seats_to_add(count_announced_seats(prepared, body.id), [line.facts for line in lines])
    expected: list[str] = [ORDINARY_OFFICE] * min(missing, MOST_ROWS)
    if not lines and not expected:
        expected = list(USUAL_OFFICES)
    return NewSeats(body, expected, has_chair=any(line.facts.is_chair for line in lines))


def _propose_sole_candidates(
    candidates: Mapping[PreparedElection, Sequence[ContestOption]], people: Mapping[int, str]
) -> dict[str, int]:
    """Return, by field, whoever stood alone for an office."""
    proposed = {}
    for election, options in candidates.items():
        user_id = options[0].user_id
        if election.office_id and len(options) == 1 and user_id is not None and user_id in people:
            proposed[f"seat{election.office_id}"] = user_id
    return proposed


def _name_candidates(candidates: Mapping[PreparedElection, Sequence[ContestOption]]) -> dict[int | None, list[str]]:
    """Return their names by the office for which they stood, and those for ordinary seats under None."""
    names: dict[int | None, list[str]] = {}
    for election, options in candidates.items():
        names.setdefault(election.office_id, []).extend(option.label for option in options)
    return names


def _warn_of_unsettled(prepared: Sequence[PreparedElection], body: Body) -> None:
    seats = [
        get_seat(each.office_id) for each in list_candidates(prepared) if each.office_id and each.body_id == body.id
    ]
    if seats:
        warning = _(
            "The notice also announced an election for: %(seats)s. If it was held, edit this entry and choose who "
            "was elected, even if that person holds the seat already.",
            seats="; ".join(seat.label for seat in seats),
        )
        flash_message(warning, kind="warn")


def _choose_body(bodies: Sequence[Body], likely_ids: Sequence[int | None]) -> Body:
    """Return the body that the address names, or else the likeliest."""
    if not bodies:
        raise RuleBrokenError(_("First add the governing body on the “Board and committees” page."))
    by_id: dict[int | None, Body] = {body.id: body for body in bodies}
    if "body" not in request.args:
        return next((by_id[key] for key in likely_ids if key in by_id), bodies[0])
    body = by_id.get(request.args.get("body", type=int))
    if body is None:
        raise NotFoundError
    return body


def _warn_of_obstacle(decided: ItemDecision, *, is_marked: bool) -> None:
    """Say now what would keep the election from being confirmed. A marked one still waits for its document."""
    for waiting in list_waiting_decisions(decided.item.meeting):
        if waiting.checked.decided is not decided:
            continue
        if waiting.obstacle and not is_marked:
            flash_message(waiting.obstacle, kind="warn")
        elif waiting.checked.attended and not waiting.confirmers:
            flash_message(NOBODY_UNELECTED, kind="warn")
