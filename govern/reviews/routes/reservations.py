"""Conditions and objections as the pages of decisions, standards and budgets show them."""

from collections.abc import Sequence
from typing import NamedTuple

from flask import url_for

from govern.reviews.queries.letters import Reservation
from govern.reviews.queries.wording import name_reservation
from govern.reviews.rules.access import may_read_reviews
from govern.voting.votes.queries.access import barred_for
from govern.web.access import actor


class ShownReservation(NamedTuple):
    """``words`` and ``href`` are empty for somebody who may not read the review."""

    headline: str
    words: str
    href: str


def show_reservations(reservations: Sequence[Reservation], *, is_hidden: bool | None = None) -> list[ShownReservation]:
    """Return one entry for each letter, for ``reviews/reservations.html``.

    ``is_hidden``: whether the reader is kept from their decision, where the caller knows that already.
    """
    if not reservations:
        return []
    hidden_votes = barred_for(actor()).votes if is_hidden is None else []
    by_letter: dict[tuple[int, str], list[Reservation]] = {}
    for reservation in reservations:
        by_letter.setdefault((reservation.letter.id, name_reservation(reservation)), []).append(reservation)
    shown = []
    for (_letter_id, what), of_letter in by_letter.items():
        line, letter, _effect = of_letter[0]
        if may_read_reviews(actor()) and not is_hidden and line.vote_id not in hidden_votes:
            names = "; ".join(each.line.name for each in of_letter)
            href = url_for("reviews.show", review_id=letter.review_id)
            shown.append(ShownReservation(f"{line.department} · {what}: {names}", letter.text, href))
        else:
            shown.append(ShownReservation(f"{line.department} · {what}", "", ""))
    return shown
