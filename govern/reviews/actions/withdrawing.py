"""What an annulled decision leaves of its clocks: nothing to answer any more."""

from typing import Protocol

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.reviews import queries, rules
from govern.reviews.actions import mails
from govern.reviews.rules import WITHDRAWN
from govern.services.audit.actions import record


class Annulled(Protocol):
    """What is needed of a decision."""

    id: int
    number: str


def withdraw_reviews(actor: Actor, decision: Annulled, reason: str) -> list[str]:
    """End every clock of the decision that still runs or stands still; the liaisons are told. Answers given stay."""
    said: list[str] = []
    for key in queries.list_open(decision.id):
        review = queries.lock_review(key)
        state = rules.state_of(review, queries.pauses_of(key), clock.now())
        if state not in rules.OPEN:
            continue
        review.withdrawn_at, review.withdrawn_why = clock.now(), reason
        db.session.flush()
        after = {"reason": reason, "withdrawn_at": review.withdrawn_at}
        record(actor, WITHDRAWN, "review", key, before={"state": state}, after=after)
        line = queries.get_line(key)
        mails.withdrawn(line)
        said.append(
            _(
                "%(department)s: the review of %(code)s ended without an answer.",
                department=line.department,
                code=review.subject_code,
            )
        )
    return said
