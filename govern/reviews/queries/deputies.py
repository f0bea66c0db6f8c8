"""Who answers for a department, and who has an interest of its own in what is reviewed."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import ColumnElement, select

from govern.accounts.queries import User
from govern.accounts.queries.posts import liaisons
from govern.cluster.queries import today_here
from govern.extensions import db
from govern.interests.queries import tied_to
from govern.kernel.actor import Actor
from govern.reviews.models import Review


class Liaison(NamedTuple):
    """Somebody who answers for the department; not where ``tied``: to the subject, or to whoever supplies it."""

    user: User
    tied: bool


def list_liaisons(review: Review) -> Sequence[Liaison]:
    """Everybody who holds the post today, the first one first."""
    day = today_here()
    posts = liaisons(day).subquery()
    statement = (
        select(User, tied_to(User.id, review.subject_code, day))
        .where(User.id.in_(select(posts.c.user_id).where(posts.c.department_id == review.department_id)))
        .order_by(User.id)
    )
    return [Liaison(user, bool(tied)) for user, tied in db.session.execute(statement)]


def is_kept_out(actor: Actor) -> ColumnElement[bool]:
    """Condition on reviews: the person has an interest of its own."""
    return tied_to(actor.user_id, Review.subject_code, today_here())


def nobody_answers() -> ColumnElement[bool]:
    """Condition on reviews: the post is vacant, or everybody who holds it has an interest of its own."""
    day = today_here()
    posts = liaisons(day).subquery()
    free = select(posts.c.user_id).where(
        posts.c.department_id == Review.department_id, ~tied_to(posts.c.user_id, Review.subject_code, day)
    )
    return ~free.correlate(Review).exists()
