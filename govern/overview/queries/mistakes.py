"""What shows that a member is a real one, and was not entered by mistake."""

from sqlalchemy import select

from govern.database import columns_referring_to
from govern.finance.dues.models import Payment
from govern.meetings.models import Attendance
from govern.meetings.rules.lifecycle import Presence
from govern.people.members.actions.deleting import use_in_sanctions
from govern.people.members.models import Member
from govern.services.deletions.queries import name_uses, table_named, uses_in

BALLOTS = ("ballot", "option_ballot", "ballot_receipt")
TAKING_PART = ("conduct_case", "restriction", "succession", "seat", "patient_answer", "standard_answer", "demand")
"""Tables in which any row about a member counts."""


def list_signs_of_life(member: Member) -> list[str]:
    """Name what the member has taken part in. To be invoiced, invited or put on a roll is not to take part."""
    uses = [use_in_sanctions(member)]
    has_paid = (Payment.member_id == member.id) & Payment.reversal_entry_id.is_(None)
    uses += uses_in(table_named("payment"), has_paid)
    mandate = table_named("mandate")
    uses += uses_in(mandate, (mandate.c.member_id == member.id) & mandate.c.ended_on.is_(None))
    has_come = (Attendance.member_id == member.id) & Attendance.presence.in_((Presence.PRESENT, Presence.ONLINE))
    uses += uses_in(table_named("attendance"), has_come)
    elector = table_named("elector")
    for name in BALLOTS:
        has_voted = elector.c.id.in_(select(table_named(name).c.elector_id))
        uses += uses_in(elector, (elector.c.member_id == member.id) & has_voted)
    for column in columns_referring_to("member"):
        if column.table.name in TAKING_PART:
            uses += uses_in(column.table, column == member.id)
    return name_uses(uses)
