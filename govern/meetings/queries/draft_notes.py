"""What minutes and their emails say of a decision that is not confirmed yet."""

from govern.kernel.messages import gettext as _
from govern.meetings.models import Meeting
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.decided_checks import CheckedDecision, DecisionChecker
from govern.voting.votes.rules.minuted import SHORTFALLS, Shortfall

NOT_CONFIRMED = _("This decision will not take effect until it is confirmed.")
NOT_CONFIRMABLE = _("As recorded, it cannot be confirmed and will not take effect.")


def list_draft_notes(meeting: Meeting) -> dict[int, list[str]]:
    """Return, by the id of each draft, messages on whether it lacked notice or its quorum, and can take effect."""
    written = list_decided(meeting.id)
    if all(decided.decision for decided in written):
        return {}
    checker = DecisionChecker(meeting, written)
    return {draft.id: _describe(checker, checker.read(draft)) for draft in written if draft.decision is None}


def _describe(checker: DecisionChecker, checked: CheckedDecision) -> list[str]:
    lacking = [each for each in (Shortfall.NOTICE, Shortfall.QUORUM) if each in checked.result.shortfalls]
    # A correction already gives the shortfalls of the decision that it corrects.
    sentences: list[str] = [SHORTFALLS[each] for each in lacking if each not in checked.decided.result.shortfalls]
    if lacking and checker.find_obstacle(checked):
        sentences.append(NOT_CONFIRMABLE)
    else:
        sentences.append(NOT_CONFIRMED)
    return sentences
