"""Restrict a member's right to vote, and lift the restriction."""

from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.models import Member, Restriction
from govern.people.members.rules.periods import check_period
from govern.people.members.rules.status import check_document, check_reason
from govern.services.audit.actions import record


def restrict_vote(  # noqa: PLR0913 - the facts of a restriction
    actor: Actor, member: Member, *, valid_from: date, valid_to: date | None, reason: str, document: str
) -> Restriction:
    """Take the vote from a member for a while, by a decision. It stays active and owes its dues."""
    check_reason(reason)
    check_document(document)
    check_period(valid_from, valid_to)
    restriction = Restriction(
        member_id=member.id, valid_from=valid_from, valid_to=valid_to, reason=reason.strip(), document=document.strip()
    )
    db.session.add(restriction)
    db.session.flush()
    after = {"from": valid_from, "to": valid_to, "reason": reason, "document": document}
    record(actor, "member.vote_restricted", "member", member.id, after=after)
    signals.sanctioned.send(restriction)
    return restriction


def lift_restriction(actor: Actor, restriction: Restriction, *, on: date, reason: str) -> None:
    """End a restriction on ``on``, before its time."""
    check_reason(reason)
    if restriction.lifted_on is not None:
        raise RuleBrokenError(_("This restriction has already been lifted."))
    check_period(restriction.valid_from, on)
    restriction.lifted_on = on
    db.session.flush()
    record(actor, "member.restriction_lifted", "member", restriction.member_id, after={"on": on, "reason": reason})
