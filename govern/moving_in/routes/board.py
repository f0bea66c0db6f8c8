"""Enter the board on one page: a row for each new or vacant seat."""

from typing import Any

from flask import request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.moving_in.routes.blueprint import bp
from govern.people.accounts.actions.succession import find_vacancy
from govern.people.bodies.actions.board import fill_board
from govern.people.bodies.forms.board import BoardForm, propose_row
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import find_board, list_seats, list_vacant_seats
from govern.people.bodies.rules import ORDINARY_OFFICE, USUAL_OFFICES, may_change_bodies
from govern.people.members.queries.contacts import list_known_people
from govern.services.cluster.queries import in_cluster_language
from govern.services.cluster.routes.setting_up import to_next_step
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message
from govern.web.pages import page

FURTHER_ROWS = 3


@bp.route("/board", methods=["GET", "POST"])
@allow(may_change_bodies)
def board() -> Response:
    body = find_board()
    seats = list_seats(body.id) if body else []
    form = BoardForm()
    wants_more = "more" in request.form
    further_row = propose_row(in_cluster_language(ORDINARY_OFFICE))
    if wants_more:
        form.add_rows([further_row] * FURTHER_ROWS)
    elif not form.is_submitted() and body and seats:
        form.add_rows([_row_of(seat) for seat in list_vacant_seats(body.id)] or [further_row])
    elif not form.is_submitted():
        form.add_rows([propose_row(in_cluster_language(office)) for office in USUAL_OFFICES])
    known = list_known_people()
    form.offer(known)
    # Only a first board can have been in office before: any later seat would change who sat at past meetings.
    if seats:
        del form.since

    is_ready = not wants_more and form.validate_on_submit() and not form.asks_about_offices()
    since = None if seats else form.since.data
    if is_ready and (filled := attempt(form, lambda: fill_board(actor(), form.read(), since=since))):
        flash_message(_("The board has been saved. Each person can take up their seat once they have accepted."))
        return to_next_step("board", url_for("bodies.show", body_id=filled.id))
    return page("moving_in/board.html", form=form, body=body, seats={seat.id: seat for seat in seats}, known=known)


def _row_of(seat: Seat) -> dict[str, Any]:
    """Return the values of a vacant seat's row. A successor serves what is left of the term."""
    vacancy = find_vacancy(seat.id)
    return {
        "seat": seat.id,
        "term_ends_on": vacancy.last_day if vacancy else None,
        "carries_treasurer": seat.carries_treasurer,
    }
