"""To-do items about a ministry's review: one to answer, a question to reply to, a department to write to."""

from collections.abc import Iterable
from datetime import date, datetime
from typing import Any

from sqlalchemy import Row, Select, and_, or_, select
from sqlalchemy.orm import aliased

from govern.database import at_this_instant
from govern.database.statements import build_once, fetch_rows
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.reviews.models import Review, ReviewPause
from govern.reviews.queries.liaisons import has_conflict_of_interest, nobody_answers
from govern.reviews.queries.reviews import FIRST_ID, HAS_WAITING_LETTER, IS_PAUSED, IS_WAITING, REPLY_ID
from govern.reviews.rules.access import acts_as_liaison
from govern.services.cluster.models import Department
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.register import is_in_force

REVIEW = PendingKind(
    name="review",
    menu_entry="reviews",
    icon="hourglass",
    action=_("Answer"),
    headline_for_many=lambda num: ngettext("%(num)s review to respond to", "%(num)s reviews to respond to", num),
)
QUESTION = PendingKind(
    name="question",
    menu_entry="reviews",
    icon="message-square",
    action=_("Reply"),
    headline_for_many=lambda num: ngettext(
        "%(num)s question from a department", "%(num)s questions from departments", num
    ),
)
WRITE = PendingKind(
    name="write_to_department",
    menu_entry="reviews",
    icon="mail",
    action=_("See what to do"),
    headline_for_many=lambda num: ngettext(
        "Write to a department about %(num)s review", "Write to departments about %(num)s reviews", num
    ),
)


def list_pending_items(actor: Actor, today: date) -> Iterable[PendingItem]:
    """Return one item for each review: that of the first of its lines which needs the actor."""
    items: dict[int, PendingItem] = {}
    if acts_as_liaison(actor):
        for line in fetch_rows(_select_own_lines(actor, today)):
            headline = _("Review: %(title)s", title=line.title)
            items.setdefault(line.first_id, _item(REVIEW, headline, line, due_at=line.ends_at))
    elif actor.is_staff:
        for line in fetch_rows(_select_stuck_lines(today)):
            items.setdefault(line.first_id, _item_of_secretariat(line))
    return items.values()


def _item_of_secretariat(line: Row[*tuple[Any, ...]]) -> PendingItem:
    if line.pause_id is not None and line.reply_id is None:
        return _item(QUESTION, _("Reply: %(title)s", title=line.title), line, due_on=line.due_on)
    if line.ends_at is None or line.reply_id is not None:
        # The email may only be waiting for its turn. The review's page says whether there is anybody to email.
        return _item(WRITE, _("No email has reached the department yet: %(title)s", title=line.title), line)
    if line.ends_at <= clock.now():
        headline = _("Ask the department for its answer: %(title)s", title=line.title)
    else:
        headline = _("Nobody can respond on behalf of the department: %(title)s", title=line.title)
    return _item(WRITE, headline, line, due_at=line.ends_at)


@build_once
def _select_own_lines(actor: Actor, _today: date) -> Select[*tuple[Any, ...]]:
    """Select the lines that await the department, but not those in which this liaison has an interest."""
    return _select_waiting_lines().where(
        or_(~IS_PAUSED, REPLY_ID.is_not(None)),
        Review.department_id == actor.department_id,
        ~has_conflict_of_interest(actor),
    )


@build_once
def _select_stuck_lines(today: date) -> Select[*tuple[Any, ...]]:
    """Select the lines that are paused, untold or overdue, or whose liaison can no longer answer."""
    pause = aliased(ReviewPause)
    # A department that was told by letter needs no liaison.
    lost_liaison = and_(Review.told_by == "", nobody_answers())
    return (
        _select_waiting_lines()
        .add_columns(pause.id.label("pause_id"), pause.due_on, pause.reply_id)
        .join(Vote, Vote.id == Decision.vote_id)
        # Nobody need chase an answer on what was revoked or replaced.
        .where(or_(IS_PAUSED, is_in_force(today)))
        .outerjoin(pause, and_(pause.review_id == Review.id, pause.answered_at.is_(None)))
        .where(or_(IS_PAUSED, Review.ends_at.is_(None), Review.ends_at <= at_this_instant(), lost_liaison))
    )


def _select_waiting_lines() -> Select[*tuple[Any, ...]]:
    return (
        select(FIRST_ID.label("first_id"), Review.ends_at, Decision.number, Decision.shown_title.label("title"))
        .add_columns(Department.name.label("department"))
        .join_from(Review, Decision, Decision.id == Review.decision_id)
        .join(Department, Department.id == Review.department_id)
        .where(IS_WAITING, ~HAS_WAITING_LETTER)
        .order_by(Review.ends_at.nulls_last(), Review.id)
    )


def _item(
    kind: PendingKind,
    headline: str,
    line: Row[*tuple[Any, ...]],
    *,
    due_at: datetime | None = None,
    due_on: date | None = None,
) -> PendingItem:
    link = link_to("reviews.show", review_id=line.first_id)
    # A review waits for a liaison, who knows her own department.
    detail = line.number if kind is REVIEW else f"{line.number} · {line.department}"
    return PendingItem(kind, headline, link, detail, due_at=due_at, due_on=due_on)
