"""When corrections to circulated minutes can be asked for, and how they are answered."""

from dataclasses import dataclass
from datetime import date, timedelta

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.rules.lifecycle import MinutesState, Presence
from govern.meetings.rules.minutes import text_mark

CORRECTION_DAYS = 10
"""So many days after their latest version went out, silence approves minutes."""
CHANGED_SINCE = _(
    "This item has changed since you opened the page. The current text is shown next to yours. "
    "Combine the two texts, then send your answer again."
)


def last_day_for_corrections(circulated_on: date) -> date:
    """Return the last day before silence approves minutes. Both days are in the cluster's calendar."""
    return circulated_on + timedelta(days=CORRECTION_DAYS)


def check_circulated(minutes: MinutesState) -> None:
    if minutes is MinutesState.APPROVED:
        raise RuleBrokenError(_("The minutes have been approved and can no longer be changed."))
    if minutes is not MinutesState.CIRCULATED:
        raise RuleBrokenError(_("The minutes have not been circulated yet."))


def check_asking(minutes: MinutesState, text: str) -> None:
    """Refuse a correction that is empty, or that does not come between the circulation and the approval."""
    check_circulated(minutes)
    if not text.strip():
        raise RuleBrokenError(_("Say what should be corrected."))


def describe_silence(until: date | None) -> str:
    return _(
        "You can ask for corrections until the minutes are approved. After %(day)s they can be approved without a "
        "meeting.",
        day=until,
    )


def check_answering(minutes: MinutesState, *, answered: bool, accepted: bool, answer: str, lacks_text: bool) -> None:
    """Refuse a second answer, a refusal without a reason, and an acceptance without the corrected text."""
    if minutes is not MinutesState.CIRCULATED:
        raise RuleBrokenError(_("Correction requests can be answered only while the minutes are out for comment."))
    if answered:
        raise RuleBrokenError(_("This correction request has already been answered."))
    if accepted and lacks_text:
        raise RuleBrokenError(_("Enter the corrected text of the item."))
    if not accepted and not answer.strip():
        raise RuleBrokenError(
            _("Say why you are refusing the correction. The person who asked for it will see the reason.")
        )


@dataclass(frozen=True, slots=True)
class ListChange:
    """What a correction changes on the attendance list. Without ``line_id`` it adds a missing person.

    Empty fields leave the line as it is; ``off`` takes the person off the list.
    """

    line_id: int | None
    name: str = ""
    organisation: str = ""
    presence: Presence | None = None
    off: bool = False

    @property
    def is_empty(self) -> bool:
        return not (self.name or self.organisation or self.presence or self.off)


def check_unchanged(seen_mark: str | None, text: str) -> None:
    """Refuse a corrected text if the item has changed since its writer read it.

    ``seen_mark`` is the ``text_mark`` (a hash) of what the writer read, or None if they have just read it.
    """
    if seen_mark is not None and seen_mark != text_mark(text):
        raise RuleBrokenError(CHANGED_SINCE)


def check_corrected(text: str, new_text: str, answer: str) -> None:
    """Refuse to accept a correction that leaves the text as it is, unless the answer says what changed instead.

    Otherwise the person who asked would be told of a correction that never happened.
    """
    if new_text.split() == text.split() and not answer.strip():
        raise RuleBrokenError(
            _(
                "The text of the item has not changed. Correct it below. If you corrected something else, such "
                "as a task, say so in your reply."
            )
        )


def check_list_change(change: ListChange | None) -> ListChange:
    """Return the change to the attendance list, or refuse an accepted correction that would change nothing."""
    if change is None or change.is_empty:
        raise RuleBrokenError(_("Choose the person and enter the correction."))
    if change.line_id is None and not change.name:
        raise RuleBrokenError(_("Enter the name of the person who is missing from the list."))
    return change
