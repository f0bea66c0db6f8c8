"""How the uses of a thing are named to somebody who wants to delete it."""

from collections.abc import Iterable

from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext

UNNAMED = ""
"""Stands for every use without a name. Cases, closed votes and patient figures must never get one."""
VOTES = pgettext("questions", "Votes")
MEETINGS = _("Meetings")
DOCUMENTS = _("Documents")
USES = {
    "action_item": _("Tasks"),
    "document_task": _("Tasks"),
    "item_decision": _("Decisions"),
    "minuted_seat": _("Decisions"),
    "settled_election": _("Decisions"),
    "slate_term": _("Decisions"),
    "amendment": _("Amendments"),
    "application": _("Applications"),
    "appointment": _("Appointments"),
    "attendance": MEETINGS,
    "bank_account": _("Bank accounts"),
    "bank_statement": _("Bank statements"),
    "category": _("Categories"),
    "circular": _("Messages"),
    "circular_member": _("Messages"),
    "class_assignment": _("Members"),
    "comment": _("Comments"),
    "composition_minimum": _("Composition"),
    "criterion": _("Admission criteria"),
    "evidence": _("Evidence"),
    "fund": _("Funds"),
    "invoice": _("Invoices"),
    "item_vote": MEETINGS,
    "leg": _("Journal entries"),
    "mandate": _("Mandates"),
    "meeting": MEETINGS,
    "member": _("Members"),
    "old_minutes": MEETINGS,
    "payment": _("Payments"),
    "promise": _("Grants"),
    "review": _("Reviews"),
    "seat": _("Seats"),
    "source_change": _("Change to a law"),
    "standard": _("Standards"),
    "standard_edition": _("Standards"),
    "succession": _("Merger"),
    "tariff_rule": _("Fee scales"),
    "task": _("Tasks"),
}
"""By the table that refers to the thing."""
LASTING_KEYS = frozenset(
    {"member", "category", "college", "membership_class", "licence", "user", "appointment", "body", "seat"}
    | {"department", "motion", "vote", "rule_profile", "meeting", "promise", "bank_account", "instrument"}
    | {"standard_edition", "agenda_item", "paper", "minutes_document", "item_decision"}
    | {"standard_answer", "standard_letter", "evidence", "status_change"}
)
"""Tables whose ids outlive a deletion in links, in the log, in imports or in the keys of emails."""


def uses_to_tell(uses: Iterable[str]) -> list[str]:
    """Return each use once. ``UNNAMED`` stays only where it alone prevents the deletion; no page lists it."""
    distinct = list(dict.fromkeys(uses))
    named = [use for use in distinct if use != UNNAMED]
    return named or distinct
