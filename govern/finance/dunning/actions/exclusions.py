"""Propose the exclusion of members that are very late, and withdraw the proposal once they have paid."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from itertools import groupby
from operator import attrgetter
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.models import OpenItem
from govern.finance.dues.queries.accounts import get_policy, list_open_items, list_standing, list_suspended
from govern.finance.dues.queries.tariffs import find_tariff
from govern.finance.dues.rules.account import Item
from govern.finance.dues.rules.standing import Standing
from govern.finance.dunning import signals
from govern.finance.dunning.models import ExclusionProposal
from govern.finance.dunning.queries import list_lately_deferred, why_stopped
from govern.finance.dunning.rules.exclusions import Exclusion
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.members.queries.register import list_names
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here


def propose_exclusions(_arguments: Mapping[str, Any] | None = None) -> None:
    """Bring members that are later than the tariff allows before those who decide, once for each instalment. Daily."""
    if find_cluster() is None:  # not founded yet
        return
    today = today_here()
    tariff = find_tariff(today.year)
    # While the bank is not up to date, the member may have paid.
    if tariff is None or why_stopped(today):
        return
    proposed_already = set(db.session.scalars(select(ExclusionProposal.instalment_id)))
    # When a deferral ends its sum is very late at once, and the member has had no time to answer.
    spared = proposed_already | list_lately_deferred(today)
    very_late = list_suspended(today, replace(get_policy(today), suspend_after_days=tariff.exclude_after_days))
    exclusions = []
    for member in sorted(list_names(), key=attrgetter("code")):
        standing = very_late.get(member.id)
        if standing and standing.deciding and standing.deciding.instalment_id not in spared:
            exclusions.append(_exclusion(member.id, member.name, standing.deciding, standing, today))
    now = clock.now()  # one instant for all, by which the proposals of a round are found again
    for exclusion in exclusions:
        values = {
            "instalment_id": exclusion.instalment_id,
            "member_id": exclusion.member_id,
            "days_late": exclusion.days_late,
        }
        db.session.add(ExclusionProposal(**values, proposed_at=now))
        record(SYSTEM, "exclusion.proposed", "member", exclusion.member_id, after=values)
    db.session.flush()
    if exclusions:
        signals.exclusions_proposed.send(SYSTEM, exclusions)


def _exclusion(member_id: int, name: str, item: Item | OpenItem, standing: Standing, today: date) -> Exclusion:
    return Exclusion(member_id, name, item.instalment_id, (today - item.due_on).days, standing.overdue_minor)


def withdraw_exclusions() -> list[tuple[list[int], list[Exclusion]]]:
    """Withdraw each proposed exclusion whose ground has gone. It can be proposed again later.

    For each round of proposals that lost one, return all its instalments and the proposals that remain.
    """
    proposals = db.session.scalars(select(ExclusionProposal).order_by(ExclusionProposal.proposed_at)).all()
    if not proposals:
        return []
    today = today_here()
    standings = list_standing(today)
    still_to_pay = {
        item.instalment_id: item
        for item in list_open_items(today)
        if item.to_pay_minor and not item.held and item.due_on >= (standings[item.member_id].counts_from or date.max)
    }
    changed_rounds = []
    for _proposed_at, of_round in groupby(proposals, key=attrgetter("proposed_at")):
        instalment_ids = []
        remaining = []
        for proposal in of_round:
            instalment_ids.append(proposal.instalment_id)
            item = still_to_pay.get(proposal.instalment_id)
            # After a merger the successor owes the instalment, and the proposal was not about the successor.
            if item is not None and item.member_id == proposal.member_id:
                remaining.append(_exclusion(item.member_id, item.member.name, item, standings[item.member_id], today))
                continue
            after = {"instalment_id": proposal.instalment_id}
            record(SYSTEM, "exclusion.withdrawn", "member", proposal.member_id, after=after)
            db.session.delete(proposal)
        if len(remaining) < len(instalment_ids):
            changed_rounds.append((instalment_ids, remaining))
    db.session.flush()
    return changed_rounds
