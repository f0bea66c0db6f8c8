"""Accepting errors in the record takes the administrator and somebody from outside the secretariat."""

from sqlalchemy import ColumnElement, func, select

from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingKind
from govern.people.accounts.queries.people import list_staff
from govern.second_person import OpenRequest, RequestKind
from govern.services.audit.models import AuditEntry
from govern.system.queries.findings import PROPOSAL_STEPS, Proposal, list_proposals
from govern.system.rules.access import OVERSEERS


def describe_acceptance(proposal: Proposal) -> OpenRequest:
    staff = list_staff()
    return OpenRequest(
        ACCEPTANCE,
        headline=_("Accept errors in the records"),
        link=link_to("system.index"),
        asked_by_id=proposal.proposer_id,
        asked_by=proposal.proposed_by,
        reason=proposal.reason,
        is_open_to=lambda actor: actor.user_id not in staff,
    )


def _list_acceptances() -> list[OpenRequest]:
    waiting, _accepted = list_proposals()
    return [describe_acceptance(waiting)] if waiting else []


def _is_last_step_a_proposal() -> ColumnElement[bool]:
    # Both are taken in one pass, so that the index of actions is used, and the log is never read backwards.
    last_proposal = func.max(AuditEntry.id).filter(AuditEntry.action == "findings.proposed")
    statement = select(last_proposal == func.max(AuditEntry.id)).where(AuditEntry.action.in_(PROPOSAL_STEPS))
    return statement.scalar_subquery()


ACCEPTANCE = RequestKind(
    PendingKind(name="findings", menu_entry="settings", icon="triangle-alert", action=_("Answer"), personal=True),
    roles=frozenset(OVERSEERS),
    whom_to_invite=_("Invite an auditor or a chair who is not in the secretariat"),
    any_waits=_is_last_step_a_proposal(),
    list_waiting=_list_acceptances,
)
