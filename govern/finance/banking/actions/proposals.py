"""Booking lines as they are proposed: one, those that a person ticked, or all certain ones in the worker."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.banking.actions.booking import book_line, set_aside
from govern.finance.banking.actions.grants import grant_part
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.choices import Choices, list_choices
from govern.finance.banking.queries.lines import LineRow, is_open, list_open, open_among
from govern.finance.banking.queries.payees import NOT_DUES, list_plain_accounts, may_choose_account
from govern.finance.banking.queries.proposals import parts_of, propose_bookings
from govern.finance.banking.rules.matching import ProposedBooking, with_answer
from govern.finance.banking.rules.parts import AccountPart
from govern.finance.banking.rules.ticks import Answer
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.deductions import settle_difference
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.rules.differences import Difference
from govern.finance.ledger.queries.costs import account_for
from govern.finance.ledger.rules.chart import OF_PAYERS
from govern.finance.ledger.rules.entries import Use
from govern.kernel import clock
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.cluster.queries import in_cluster_language
from govern.services.jobs.actions.queue import enqueue

JOB = "bank.book_certain"
STEP = 100
"""Lines looked at in one transaction of the worker."""


def book_certain(actor: Actor, line_ids: Sequence[int], *, skip_refused: bool = False) -> int:
    """Propose these open lines anew, book those whose proposal is certain, and return how many.

    With ``skip_refused`` a line that the books refuse, such as one in another currency, stays open and stops no other.
    """

    def choose(_row: LineRow, proposal: ProposedBooking | None) -> ProposedBooking | None:
        return proposal if proposal and proposal.certain else None

    return _book_proposals(actor, line_ids, choose, skip_refused=skip_refused)


def book_chosen(
    actor: Actor,
    shown: Mapping[int, str],
    accounts: Mapping[int, str] | None = None,
    differences: Mapping[int, Difference] | None = None,
    answers: Mapping[int, Answer] | None = None,
) -> int:
    """Book lines as a person saw them proposed, and return how many.

    By line, ``shown`` has the key of the proposal, and ``accounts`` what was chosen in its place.
    ``differences`` says why a payment is short, and ``answers`` whether it is the money of a tick. A line whose
    question has no answer stays open.
    """
    choices = list_choices(open_among(accounts)) if accounts else Choices({}, {}, {})

    def choose(row: LineRow, proposal: ProposedBooking | None) -> ProposedBooking | None:
        line = row.line
        if accounts and line.id in accounts:
            part = _read_choice(actor, row, accounts[line.id], choices, proposal)
            if part is None:
                return None
            return ProposedBooking(line.id, parts=(), invoices=(), score=0, reasons=(), account=part)
        if proposal and proposal.tick and answers and line.id in answers:
            if proposal.key != shown[line.id]:
                return None
            return with_answer(proposal, answers[line.id])
        if proposal and proposal.short_minor:
            if not differences or line.id not in differences:
                return None
            proposal = replace(proposal, difference=differences[line.id])
        # Somebody may have booked other lines since the page was drawn. Nobody has approved what is proposed now.
        return proposal if proposal and proposal.key == shown[line.id] else None

    return _book_proposals(actor, list(shown), choose, skip_refused=True)


def _read_choice(
    actor: Actor, row: LineRow, key: str, choices: Choices, proposal: ProposedBooking | None
) -> AccountPart | None:
    """Return the part that a choice in the list stands for, or None if the line cannot be booked so."""
    minor = row.line.amount_minor
    if not may_choose_account(row, proposal):
        return None
    if key in choices.lines:
        return AccountPart(account_for(key), minor, use=Use(key, row.line.counterparty))
    if key in choices.payers:
        return grant_part(actor, key, minor)
    if proposal and proposal.account and proposal.account.account == key:
        # Choosing the proposed account does not drop its fund or budget line.
        return proposal.account
    needs_payer = key in OF_PAYERS and bool(choices.payers)
    if key == NOT_DUES or (key in list_plain_accounts() and not needs_payer):
        return AccountPart(key, minor)
    return None


def _book_proposals(
    actor: Actor,
    line_ids: Sequence[int],
    choose: Callable[[LineRow, ProposedBooking | None], ProposedBooking | None],
    *,
    skip_refused: bool,
) -> int:
    """Book each open line as ``choose`` says, given its present proposal, and return how many."""
    lock_accounts()
    rows = open_among(line_ids)
    proposals = propose_bookings(rows)
    booked = 0
    for row in rows:
        proposal = choose(row, proposals.get(row.line.id))
        if proposal is None:
            continue
        if proposal.may_be_entered:
            # Nobody has said whether it is the same money.
            continue
        try:
            # The savepoint undoes what a refused line has half written, and keeps the lines before it.
            with db.session.begin_nested():
                book_proposal(actor, row.line, proposal)
                booked += 1
        except InputError, RuleBrokenError:
            if not skip_refused:
                raise
    return booked


def start_booking(actor: Actor) -> None:
    """Have the worker book every certain line there is now, some at a time."""
    last_line_id = db.session.scalar(select(func.max(BankLine.id)).where(is_open())) or 0
    progress = {"run": clock.now().isoformat(), "after": 0, "upto": last_line_id}
    asked_by = {"user": actor.user_id, "name": actor.name, "label": actor.label}
    # What the person may not book is refused in the worker too.
    rights = {"roles": sorted(actor.roles), "members": sorted(actor.members)}
    _queue_step(progress | asked_by | rights)


def _queue_step(arguments: dict[str, Any]) -> None:
    enqueue(f"{JOB}:{arguments['run']}:{arguments['after']}", JOB, arguments)


def book_in_worker(arguments: dict[str, Any]) -> None:
    """Book the certain ones of the next open lines as the person who asked for it, then queue the next step."""
    actor = Actor(user_id=arguments["user"], name=arguments["name"], label=arguments["label"])
    roles = frozenset(map(Role, arguments.get("roles", ())))
    actor = replace(actor, roles=roles, members=frozenset(arguments.get("members", ())))
    rows = list_open(after=arguments["after"], limit=STEP)
    # Lines that were imported after the person asked are not part of the request.
    line_ids = [row.line.id for row in rows if row.line.id <= arguments["upto"]]
    if line_ids:
        book_certain(actor, line_ids, skip_refused=True)
        _queue_step(arguments | {"after": line_ids[-1]})


def book_proposal(actor: Actor, line: BankLine, proposal: ProposedBooking) -> None:
    if proposal.account and proposal.account.account == NOT_DUES:
        set_aside(actor, line)
        return
    reason = "; ".join(map(in_cluster_language, proposal.reasons))
    first, *_others = book_line(actor, line, parts_of(proposal), reason=reason)
    if proposal.short_minor and first.payment_id:
        settle_difference(actor, get_payment(first.payment_id), proposal.short_minor, proposal.difference)
