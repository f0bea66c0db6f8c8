"""Bring the accounts that an earlier version stored up to date, after its tables have been migrated."""

from datetime import date, timedelta

from sqlalchemy import func, or_, select

from govern.extensions import db
from govern.finance.dues.actions.accounts import book_mergers, defer, lock_accounts, store_open_items
from govern.finance.dues.actions.notices import NOTICE
from govern.finance.dues.models import (
    AccountMovement,
    AccountNotice,
    Relief,
    ReminderRuleStart,
    ToldSuspension,
    ToldVote,
)
from govern.finance.dues.queries.accounts import (
    list_mergers,
    list_open_items,
    list_outdated,
    load_facts,
    standing_of,
    with_relatives,
)
from govern.finance.dues.rules.account import history, reckon
from govern.finance.dues.rules.declarations import ReliefKind, sum_to_defer
from govern.finance.dues.rules.standing import DAYS_TO_ANSWER
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.currency import grouped
from govern.people.members.models import Member
from govern.services.cluster.queries import day_here, find_cluster, today_here
from govern.services.notifications.models import Mail
from govern.services.notifications.queries import was_taken


def carry_over() -> list[str]:
    """Finish an upgrade: make movements of older waivers and mergers, and reckon what is not stored yet.

    Return a sentence for the operator about each account that was corrected.
    """
    cluster = find_cluster()
    if cluster is None:  # not founded yet
        return []
    lock_accounts()
    # Whatever is added below has a higher key, by which it is found for the report.
    newest_id = db.session.scalar(select(AccountMovement.id).order_by(AccountMovement.id.desc()).limit(1)) or 0

    with_movement = select(AccountMovement.relief_id).where(AccountMovement.relief_id.is_not(None))
    waivers = select(Relief).where(Relief.kind == ReliefKind.WAIVER, Relief.id.not_in(with_movement))
    for relief in db.session.scalars(waivers.order_by(Relief.approved_at, Relief.id)).all():
        if relief.approved_at is not None:
            approved_on = clock.local_day(relief.approved_at, cluster.zone)
            _fix_waiver(relief, max(relief.valid_from, approved_on))
    book_mergers()
    outdated = list_outdated(load_facts(None))
    if outdated:
        store_open_items(with_relatives(outdated, list_mergers()))
    _start_reminder_rule()

    is_affected = or_(Member.id == AccountMovement.member_id, Member.id == AccountMovement.successor_id)
    new_movements = (
        select(AccountMovement, Member)
        .join(Member, is_affected)
        .where(AccountMovement.id > newest_id)
        .order_by(Member.code, AccountMovement.id)
    )
    rows = db.session.execute(new_movements)
    return [_describe_correction(movement, member, cluster.currency) for movement, member in rows]


def _start_reminder_rule() -> None:
    """Let debts need a reminder from today on. Whoever was told of a suspension counts as reminded of its debts."""
    start = db.session.scalar(select(ReminderRuleStart).filter_by(first_on=None))
    if start is None:
        return
    today = today_here()
    # Until the told members are noted, today too is judged without reminders.
    start.first_on = date.max
    db.session.flush()
    # Their time to answer is over, or the upgrade would give them back the vote for some days.
    reminded_on = today - timedelta(days=DAYS_TO_ANSWER)
    for told in db.session.scalars(select(ToldVote).filter_by(has_vote=False)).all():
        instalment_ids = _list_told_debts(told.member_id)
        for instalment_id in instalment_ids:
            db.session.add(
                ToldSuspension(member_id=told.member_id, instalment_id=instalment_id, reminded_on=reminded_on)
            )
        if not instalment_ids:
            # It never heard of the suspension, so it need not hear of its end.
            db.session.delete(told)
    start.first_on = today
    db.session.flush()


def _list_told_debts(member_id: int) -> list[int]:
    """Return what was overdue when an email last told the member that it has no vote."""
    notices = select(AccountNotice).filter_by(member_id=member_id).order_by(AccountNotice.id.desc())
    for notice in db.session.scalars(notices).all():
        is_its_mail = Mail.key.startswith(f"{NOTICE}:{notice.id}:")
        sent_at = db.session.scalar(select(func.min(Mail.sent_at)).where(is_its_mail, was_taken()))
        if sent_at is None:
            continue
        # The email was worded as it left.
        day = max(notice.on, day_here(sent_at))
        if standing_of(member_id, day).good:
            return []
        return [item.instalment_id for item in list_open_items(day, member_id) if item.due_on < day]
    return []


def _fix_waiver(relief: Relief, first: date) -> None:
    """Turn a waiver of an earlier version, which had no fixed sum, into a deferral that has one.

    The sum is fixed on the first day, from ``first`` on, on which the member was asked to pay something.
    """
    facts = load_facts([relief.member_id])[relief.member_id]
    later = [(day, account) for day, account in history(facts) if day > first]
    for day, account in [(first, reckon(facts, first)), *later]:
        asked_minor = sum(item.asked_minor for item in account.items)
        minor = sum_to_defer(asked_minor, relief.percent, relief.amount_minor)
        if minor and day <= relief.valid_to:
            defer(SYSTEM, relief, day, minor)
            return


def _describe_correction(movement: AccountMovement, member: Member, currency: str) -> str:
    """Tell the operator, in English, what a movement added by an upgrade changes for ``member``.

    It is a deferral, which has a last day, or a merger's move, which counts the other way round for the successor.
    """
    minor = movement.amount_minor
    if member.id != movement.member_id:
        minor = -minor
    amount = f"{currency} {grouped(abs(minor), currency)}"
    if movement.last_on is not None:
        return f"{member.code} {member.name}: its waiver defers {amount} from {movement.on} to {movement.last_on}."
    change = "more" if minor > 0 else "less"
    return f"{member.code} {member.name}: owes {amount} {change} from {movement.on}, by a merger ({movement.text})."
