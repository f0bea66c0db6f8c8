"""A department's letter that the secretariat enters frees nothing until a second person has compared the two."""

from collections.abc import Callable
from dataclasses import replace

from sqlalchemy import select

from govern.kernel.actor import STAFF_ROLES, Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingKind
from govern.reviews.models import Letter
from govern.reviews.queries.letters import AWAITS_SECOND_PERSON, list_waiting_letters
from govern.reviews.queries.reviews import ReviewLine, get_line
from govern.second_person import OpenRequest, RequestKind
from govern.voting.votes.actions.mails import is_guarded
from govern.voting.votes.queries.access import find_ground, seat_holder
from govern.voting.votes.queries.votes import get_vote


def bar_conflicted(line: ReviewLine) -> Callable[[Actor], bool]:
    """Return the test of whether a stand-in has a conflict of interest in the decision under review."""

    def has_conflict(actor: Actor) -> bool:
        vote = get_vote(line.vote_id)
        return is_guarded(vote) and find_ground(seat_holder(actor.user_id, vote.body_id), vote) is not None

    return has_conflict


def describe_entry(letter: Letter, line: ReviewLine) -> OpenRequest:
    names = {"number": line.number, "department": line.department}
    request = OpenRequest(
        ENTERED_LETTER,
        headline=_("Confirm a letter on decision %(number)s: %(department)s", **names),
        link=link_to("reviews.show", review_id=letter.review_id),
        asked_by_id=letter.by_id,
        asked_by=letter.by,
        key=letter.id,
        bars_stand_in=bar_conflicted(line),
    )
    if letter.undo_asked_by_id is None:
        return request
    headline = _("Undo the record of a letter about decision %(number)s: %(department)s", **names)
    return replace(request, headline=headline, asked_by_id=letter.undo_asked_by_id, asked_by=letter.undo_asked_by)


def _list_entries() -> list[OpenRequest]:
    return [describe_entry(letter, get_line(letter.review_id)) for letter in list_waiting_letters()]


ENTERED_LETTER = RequestKind(
    PendingKind(name="entered_letter", menu_entry="reviews", icon="mail", action=_("Answer"), personal=True),
    roles=STAFF_ROLES,
    any_waits=select(Letter.id).where(AWAITS_SECOND_PERSON).exists(),
    list_waiting=_list_entries,
)
