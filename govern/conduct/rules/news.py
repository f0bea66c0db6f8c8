"""Which steps are worth an email, and what it calls them. It never says what was written or ruled."""

from collections.abc import Collection

from govern.conduct.rules.terms import Step
from govern.kernel.messages import gettext as _

_HEADLINES = (
    ({Step.LETTER}, _("The secretariat has recorded your letter")),
    ({Step.UNDO_LETTER}, _("Record of a letter undone")),
    ({Step.SANCTION}, _("A decision has been taken against your organisation")),
    ({Step.FINAL}, _("The ruling is final")),
    ({Step.RULE}, _("The panel has ruled")),
    ({Step.PUBLISH, Step.RESTORE}, _("Report published")),
    ({Step.KEEP_BACK}, _("Report withheld or withdrawn")),
    ({Step.NOTICE}, _("Result published")),
    ({Step.REPORT}, _("The report is ready to read")),
    ({Step.ADMIT}, _("Complaint accepted")),
    ({Step.REFUSE, Step.WITHDRAW, Step.END, Step.KEPT}, _("The case has been closed")),
    ({Step.REOPEN, Step.TAKE_OVER}, _("Case reopened")),
    ({Step.BACK}, _("The case is back with the panel")),
    ({Step.DROP_BACK}, _("Undertaking no longer referred to the panel")),
    ({Step.APPEAL}, _("Appeal received")),
    ({Step.DROP_APPEAL}, _("Appeal withdrawn")),
    ({Step.OFFER_LAST_WORD}, _("New material has been added, and the member can respond")),
    ({Step.ANSWER, Step.REPLY, Step.LAST_WORD}, _("There is a new response")),
    ({Step.WRITE, Step.ARRANGE, Step.PASS_ON, Step.UNCOVER}, _("Something has been added to the case")),
    ({Step.SEAT, Step.STAND_IN}, _("The panel has been appointed")),
    ({Step.CLOSE_SUBMISSIONS}, _("Submissions closed")),
    ({Step.OPEN_SUBMISSIONS}, _("Submissions reopened")),
    ({Step.DRAFT}, _("Ruling drafted")),
    ({Step.REQUEST}, _("A second person has been asked to confirm")),
    ({Step.CLAUSES}, _("Clauses changed")),
    ({Step.EXTEND, Step.PAUSE, Step.RESUME}, _("The deadline has changed")),
    ({Step.APPROVE}, _("Request confirmed")),
    ({Step.DECLINE}, _("Request refused or withdrawn")),
)
"""The most important first."""

ROUTINE = frozenset(
    {
        Step.ACCEPT,
        Step.SEEN,
        Step.WAIVE,
        Step.GO_ON,
        Step.ASK_COMPLAINANT,
        Step.UNSEAT,
        Step.REPLACE,
        Step.STEP_DOWN,
        Step.COVER,
        Step.REQUEST,
        Step.APPROVE,
        Step.DECLINE,
    }
)
"""A party gets no email about these, unless they make it its turn."""

ASKING_NOTHING = frozenset(
    {
        Step.WRITE,
        Step.LETTER,
        Step.ARRANGE,
        Step.SEAT,
        Step.STAND_IN,
        Step.CLOSE_SUBMISSIONS,
        Step.OPEN_SUBMISSIONS,
        Step.PUBLISH,
        Step.NOTICE,
        Step.KEEP_BACK,
        Step.RESTORE,
    }
)
"""An email about these is only news, even to a party that has still to act on something earlier."""

FOR_MEMBER = frozenset({Step.PASS_ON, Step.UNCOVER, Step.ASK, Step.OFFER_LAST_WORD})
"""These are no news to the complainant."""


def choose_headline(steps: Collection[Step]) -> str:
    """Return what an email about these steps says has happened, or "" if it has no words for them."""
    for named, headline in _HEADLINES:
        if not named.isdisjoint(steps):
            return str(headline)
    return ""
