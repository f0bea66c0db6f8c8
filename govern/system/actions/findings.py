"""Keep what a check found, and accept findings: one person proposes, another agrees."""

import json
from collections.abc import Collection, Sequence
from datetime import datetime

from govern import database
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.findings import Finding, RowFault
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.requests import ask_second_person
from govern.services.audit.actions import record
from govern.services.audit.handlers import enter_accepted
from govern.services.audit.queries.self_checks import log_holds
from govern.system import mails
from govern.system.actions.tasks import ask_for
from govern.system.models import LastCheck
from govern.system.queries.findings import Proposal, find_last_check, list_proposals, write_fault
from govern.system.queries.keys import get_overseers
from govern.system.rules.tasks import TaskKind
from govern.system.second_person import ACCEPTANCE, describe_acceptance


def store_check(findings: Sequence[Finding], began_at: datetime) -> None:
    """Keep the result of a check, unless one that began later has ended first."""
    faults = [write_fault(fault) for finding in findings for fault in finding.faults]
    values = {"at": began_at, "log_holds": log_holds(findings), "faults": json.dumps(faults)}
    statement = database.upsert_into(LastCheck).values(id=1, **values)
    is_older = LastCheck.at <= began_at
    db.session.execute(statement.on_conflict_do_update(index_elements=["id"], set_=values, where=is_older))


def propose(actor: Actor, fault_ids: Collection[str], reason: str) -> None:
    faults = _get_found(fault_ids)
    get_overseers()  # refuses if nobody could answer
    record(actor, "findings.proposed", "check", 1, after=_logged(faults, reason, actor.name))
    [request] = ACCEPTANCE.list_waiting()
    ask_second_person(request, mails.list_faults(faults))


def accept(actor: Actor, key: str) -> None:
    """Agree to the proposal with this key, and have the record checked again."""
    proposal = _get_to_answer(actor, key)
    faults = _get_found([fault.id for fault in proposal.faults])
    enter_accepted(faults)
    record(actor, "findings.accepted", "check", 1, after=_logged(faults, proposal.reason, proposal.proposed_by))
    mails.tell_answer(actor, faults, proposal.reason, accepted=True)
    ask_for(TaskKind.CHECK)


def refuse(actor: Actor, key: str) -> None:
    proposal = _get_to_answer(actor, key)
    record(actor, "findings.refused", "check", 1, after=_logged(proposal.faults, proposal.reason, proposal.proposed_by))
    mails.tell_answer(actor, proposal.faults, proposal.reason, accepted=False)


def withdraw(actor: Actor, key: str) -> None:
    proposal = _get_waiting(key)
    after = _logged(proposal.faults, proposal.reason, proposal.proposed_by)
    record(actor, "findings.withdrawn", "check", 1, after=after)


def _get_waiting(key: str) -> Proposal:
    db.session.get(LastCheck, 1, with_for_update=True)  # two answers at once wait for each other
    proposal, _accepted = list_proposals()
    if proposal is None or proposal.key != key:
        raise RuleBrokenError(_("This proposal has already been dealt with or replaced."))
    return proposal


def _get_to_answer(actor: Actor, key: str) -> Proposal:
    proposal = _get_waiting(key)
    if not describe_acceptance(proposal).may_agree(actor):
        raise RuleBrokenError(
            _("Only an auditor or a chair from outside the secretariat can respond to this proposal.")
        )
    return proposal


def _get_found(fault_ids: Collection[str]) -> list[RowFault]:
    """Return these faults of the last check; refuse if it has not found one of them, or allows no acceptance."""
    result = find_last_check()
    acceptable = result.acceptable if result else {}
    if not fault_ids or not acceptable.keys() >= set(fault_ids):
        raise RuleBrokenError(
            _("The records have changed since the check was run. Run the check again, then accept the new findings.")
        )
    return [fault for fault_id, fault in acceptable.items() if fault_id in fault_ids]


def _logged(faults: Sequence[RowFault], reason: str, proposer: str) -> dict[str, object]:
    return {"findings": [write_fault(fault) for fault in faults], "reason": reason, "proposed_by": proposer}
