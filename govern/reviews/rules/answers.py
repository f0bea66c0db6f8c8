"""What a department's answer or question, and the secretariat's reply, must be."""

from collections.abc import Sequence

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.reviews.rules.clock import Answer, Ground, ReviewState

PROPOSAL_DAYS = 14
"""Calendar days within which somebody must propose how to meet an objection."""
REPLY_DAYS = 21
"""Calendar days within which the secretariat answers a question. No rule ends the wait: it is reminded."""


def check_answer(state: ReviewState, answer: Answer, ground: Ground | None, remedy: str) -> None:
    """Refuse an answer after an objection or an annulment, and an objection without a legal ground and a remedy."""
    if state is ReviewState.OBJECTED:
        raise RuleBrokenError(_("Your department has already objected."))
    if state is ReviewState.WITHDRAWN:
        raise RuleBrokenError(_("The decision has been annulled. There is nothing left to respond to."))
    if answer is not Answer.OBJECTED:
        return
    if ground is None:
        raise RuleBrokenError(_("Choose the legal ground for the objection. A comment alone is not enough."))
    if not remedy.strip():
        raise RuleBrokenError(_("Say what would resolve the objection."))


def check_interest(code: str, *, has_conflict: bool, others: Sequence[str]) -> None:
    """Refuse a liaison with a conflict of interest in the subject ``code``, and name the ``others`` who can answer."""
    if not has_conflict:
        return
    if not others:
        raise RuleBrokenError(_("You have a conflict of interest in %(code)s. Ask for another liaison.", code=code))
    raise RuleBrokenError(
        _("You have a conflict of interest in %(code)s. These people can answer: %(names)s.", code=code, names=others)
    )


def check_question(state: ReviewState, question: str) -> None:
    """Refuse a question unless the clock is running, and an empty one."""
    if state is ReviewState.PAUSED:
        raise RuleBrokenError(_("Your question has not been answered yet. The deadline is paused."))
    if state is not ReviewState.RUNNING:
        raise RuleBrokenError(_("The deadline has passed. A question can no longer pause it."))
    if not question.strip():
        raise RuleBrokenError(_("Write your question. It will pause the deadline."))


def check_reply(*, waiting: bool, reply: str) -> None:
    """Refuse a reply unless a question is ``waiting`` for it, and an empty one."""
    if not waiting:
        raise RuleBrokenError(_("No question is waiting for a reply."))
    if not reply.strip():
        raise RuleBrokenError(_("Write your reply. The review period will then resume."))
