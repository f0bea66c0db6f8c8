"""To-do items about a ministry's review: one to answer, a question to reply to, a department without a voice."""

from collections.abc import Iterator
from datetime import date, datetime
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, and_, select

from govern.database import at_this_instant
from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.reviews.models import Review, ReviewPause
from govern.reviews.queries.liaisons import has_conflict_of_interest, nobody_answers
from govern.reviews.queries.reviews import IS_OPEN, IS_PAUSED
from govern.reviews.rules.access import acts_as_liaison
from govern.services.cluster.models import Department
from govern.voting.votes.models import Decision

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
NOBODY_ANSWERS = PendingKind(
    name="deputy",
    menu_entry="reviews",
    icon="user-plus",
    action=_("See why"),
    headline_for_many=lambda num: ngettext(
        "Nobody can respond to %(num)s review", "Nobody can respond to %(num)s reviews", num
    ),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    if acts_as_liaison(actor):
        for review in fetch_rows(_select_own_reviews(actor, today)):
            headline = _("Review: %(title)s", title=review.subject_title)
            yield _item(REVIEW, headline, review, due_at=review.ends_at)
    elif actor.is_staff:
        for review in fetch_rows(_select_open_questions()):
            headline = _("Reply: %(title)s", title=review.subject_title)
            yield _item(QUESTION, headline, review, due_on=review.reply_by)
        for review in fetch_rows(_select_without_liaison(today)):
            headline = _("Nobody can respond on behalf of the department: %(title)s", title=review.subject_title)
            yield _item(NOBODY_ANSWERS, headline, review, due_at=review.ends_at)


@build_once
def _select_own_reviews(actor: Actor, _today: date) -> Select[*tuple[Any, ...]]:
    """Select the department's running reviews, but not those in which this liaison has an interest of their own."""
    return _select_reviews().where(
        _clock_runs(), Review.department_id == actor.department_id, ~has_conflict_of_interest(actor)
    )


@build_once
def _select_open_questions() -> Select[*tuple[Any, ...]]:
    return (
        _select_reviews()
        .add_columns(ReviewPause.due_on.label("reply_by"))
        .join(ReviewPause, ReviewPause.review_id == Review.id)
        .where(IS_OPEN, ReviewPause.answered_at.is_(None))
    )


@build_once
def _select_without_liaison(_today: date) -> Select[*tuple[Any, ...]]:
    """Select the reviews in which silence would count as an answer, although nobody can speak for the department."""
    return _select_reviews().where(_clock_runs(), nobody_answers())


def _clock_runs() -> ColumnElement[bool]:
    return and_(IS_OPEN, ~IS_PAUSED, Review.ends_at > at_this_instant())


def _select_reviews() -> Select[*tuple[Any, ...]]:
    return (
        select(Review.id, Review.subject_title, Review.ends_at, Decision.number, Department.name.label("department"))
        .join_from(Review, Decision, Decision.id == Review.decision_id)
        .join(Department, Department.id == Review.department_id)
        .order_by(Review.id)
    )


def _item(
    kind: PendingKind,
    headline: str,
    review: Row[*tuple[Any, ...]],
    *,
    due_at: datetime | None = None,
    due_on: date | None = None,
) -> PendingItem:
    link = link_to("reviews.show", review_id=review.id)
    detail = f"{review.number} · {review.department}"
    return PendingItem(kind, headline, link, detail, due_at=due_at, due_on=due_on)
