"""What a change of an account would do to the member's vote, for the form that asks to confirm it. Nothing is stored.

Each forecast changes a copy of the account's facts and has ``rules.account.reckon`` decide, as the action will.
"""

from collections.abc import Callable, Collection
from copy import deepcopy
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cached_property

from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.models import AccountMovement, Deduction, InvoicePlan, Payment, ReductionRequest, Relief
from govern.finance.dues.queries.accounts import get_policy, list_mergers, load_facts
from govern.finance.dues.queries.declarations import first_day_of
from govern.finance.dues.queries.reductions import IS_WAITING
from govern.finance.dues.queries.reminded import list_reminded
from govern.finance.dues.rules.account import Facts, MovementKind, Span, reckon
from govern.finance.dues.rules.declarations import ReliefKind, sum_to_defer
from govern.finance.dues.rules.standing import Due, Standing, standing
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.payers import contacts_of
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.people.members.queries.mergers import follow_mergers
from govern.people.members.queries.register import list_roll
from govern.people.members.rules.voting_rights import why_no_vote

Edit = Callable[[Facts], object]
"""Changes the facts of the member whose invoice or payment it is, which after a merger is not the one that pays."""


@dataclass(frozen=True, slots=True)
class Effect:
    """Who is told, and what becomes of the vote. ``may_vote``: membership gives a vote at all.

    ``needed``: where the form asks for an amount, the least that gives the vote back. ``afterwards``: what follows
    when a deferral ends.
    """

    is_reached: bool
    may_vote: bool
    had_vote: bool
    has_vote: bool
    is_successor: bool
    needed: Money | None = None
    afterwards: str = ""

    @property
    def changes_vote(self) -> bool:
        return self.may_vote and self.had_vote != self.has_vote

    @property
    def sentences(self) -> list[str]:
        """What a form says before a change of an account is confirmed: who is told, and what becomes of the vote."""
        sentences: list[str] = []
        if self.is_successor:
            sentences.append(_("This member has merged with another, so the change applies to its successor."))
        if self.is_reached:
            sentences.append(_("The member will be notified by email."))
        else:
            sentences.append(_("The member has no email address, so you will need to contact them yourself."))
        if self.may_vote:
            sentences.append(self._vote_sentence())
        if self.may_vote and self.afterwards:
            sentences.append(self.afterwards)
        return sentences

    def _vote_sentence(self) -> str:
        """Say what a planned change of the account would do to the member's vote."""
        if self.had_vote and self.has_vote:
            return _("The member will keep its voting rights.")
        if self.had_vote:
            return _("The member will then have been in arrears for too long, so its voting rights will be suspended.")
        if not self.has_vote:
            return _("The member's voting rights will remain suspended.")
        if self.needed is not None:
            return _(
                "The member's voting rights are suspended. A payment of %(amount)s or more will restore them.",
                amount=self.needed,
            )
        return _("The member's voting rights will be restored.")


class Forecast:
    """The accounts of some members as they are today, read in a fixed number of statements."""

    def __init__(self, members: Collection[int], today: date) -> None:
        """Load all that is needed to forecast what a change of these members' accounts would do to their votes."""
        self.today = today
        mergers = list_mergers()
        # After a merger the successor owes the debt, so it is its vote that is at stake.
        self.heirs = follow_mergers({merger.from_id: merger.to_id for merger in mergers if merger.on <= today})
        payers = {self.heirs.get(member_id, member_id) for member_id in members}
        self.facts = load_facts(members, mergers)
        self.contacts = contacts_of(payers, today)
        self.voters = {member.id for member in list_roll(today, payers) if not why_no_vote(member)}
        self.policy = get_policy(today)

    @cached_property
    def reminded(self) -> dict[tuple[int, int], date | None]:
        return list_reminded(self.facts)

    @cached_property
    def short_payments(self) -> dict[int | None, int]:
        """By the relief that waits to write off a bank's fee, the entry of the payment that came short."""
        statement = select(Deduction.relief_id, Payment.entry_id).join_from(Deduction, Payment)
        return dict(db.session.execute(statement.where(Deduction.movement_id.is_(None))).all())

    @cached_property
    def requested_bills(self) -> dict[int, Invoice]:
        """By the relief that waits to reduce one bill, that bill."""
        statement = select(ReductionRequest.relief_id, Invoice).join_from(ReductionRequest, Invoice).join(Relief)
        return dict(db.session.execute(statement.where(IS_WAITING)).all())

    def of_money(self, member_id: int, minor: int) -> Effect:
        """Forecast that so much is paid or written off; below 0, that it is owed again."""
        return self._effect(member_id, lambda own: own.money.append(Span(minor, self.today)))

    def of_return(self, payment: Payment, minor: int) -> Effect:
        """Forecast that so much of a payment no longer pays any invoice."""
        return self._effect(payment.member_id, lambda own: self._add_money(own, payment.entry_id, -minor))

    def _add_money(self, own: Facts, entry_id: int | None, minor: int) -> None:
        """Add money, or below 0 take it off, for the invoice that an entry names, if it names one."""
        named = next((span.named for span in own.money if span.entry == entry_id), None)
        own.money.append(Span(minor, self.today, named=named))

    def of_write_off(self, member_id: int) -> Effect:
        """Forecast a write-off whose amount is yet to be typed."""
        needed = self._standing(member_id, self.today).suspending_minor
        return replace(self.of_money(member_id, needed), needed=Money(needed, self.policy.currency))

    def of_credit_note(self, invoice: Invoice, most_minor: int) -> Effect:
        """Forecast a credit note over ``most_minor`` at most, whose amount is yet to be typed."""
        needed = min(most_minor, self._standing(invoice.member_id, self.today).suspending_minor)
        effect = self._of_forgiving(invoice.member_id, invoice.id, needed)
        return replace(effect, needed=Money(needed, self.policy.currency))

    def of_debit_note(self, credit_note: Invoice) -> Effect:
        return self._of_forgiving(credit_note.member_id, credit_note.corrects_id or 0, credit_note.amount_minor)

    def _of_forgiving(self, member_id: int, invoice_id: int, minor: int) -> Effect:
        return self._effect(member_id, lambda own: self._forgive(own, invoice_id, minor))

    def _forgive(self, own: Facts, invoice_id: int, minor: int) -> None:
        # The bill may be that of a member which has merged into this one.
        for relative in own.family(self.today):
            relative.forgiven.setdefault(invoice_id, []).append(Span(minor, self.today))

    def of_refused_debit(self, member_id: int, minor: int) -> Effect:
        """Forecast what becomes of the member's vote if the bank refuses its running direct debit of ``minor``."""

        def refuse(own: Facts) -> None:
            running = [span for span in own.debits if span.minor == minor and span.until > self.today]
            if running:  # one that is overdue at the bank is asked for again already
                own.debits.remove(running[0])

        return self._effect(member_id, refuse)

    def of_undoing(self, movement: AccountMovement, recovered_minor: int = 0) -> Effect:
        """Forecast that a movement is taken back. ``recovered_minor``: of a write-off, what was paid after all."""

        def undo(own: Facts) -> None:
            if movement.kind is MovementKind.DEFERRAL:
                same = (-movement.amount_minor, movement.on, movement.last_on)
                # The facts do not name their movements, so the deferral is found by its amount and days.
                found = [span for span in own.deferrals if (span.minor, span.first, span.day) == same]
                own.deferrals.remove(max(found, key=lambda span: span.until))
            elif movement.kind is MovementKind.WRITE_OFF and movement.invoice_id is not None:
                own.forgiven[movement.invoice_id].append(Span(movement.amount_minor, self.today))
                own.money.append(Span(recovered_minor, self.today))
            else:
                self._add_money(own, movement.entry_id, movement.amount_minor)

        return self._effect(movement.member_id, undo, max(self.today, movement.on))

    def of_relief(self, relief: Relief, plan: InvoicePlan | None) -> Effect:
        """Forecast what becomes of the member's vote if this relief is approved today.

        ``plan`` holds the instalments where the relief is a payment plan for one invoice.
        """
        member_id = relief.member_id
        first = first_day_of(relief, self.today)
        until = relief.valid_to + timedelta(days=1)
        if relief.kind is ReliefKind.WRITE_OFF:
            if bill := self.requested_bills.get(relief.id):
                return self._effect(member_id, lambda own: self._forgive(own, bill.id, relief.amount_minor))
            entry_id = self.short_payments.get(relief.id)
            return self._effect(member_id, lambda own: self._add_money(own, entry_id, relief.amount_minor))
        # A hold is a period in which late dues do not cost the vote. A waiver defers a sum.
        if relief.kind is ReliefKind.HOLD:
            return self._effect(member_id, lambda own: own.holds.append(Span(minor=0, first=first, until=until)), first)
        if relief.kind is ReliefKind.WAIVER:
            before = self._standing(member_id, first)
            minor = sum_to_defer(before.owed_minor - before.deferred_minor, relief.percent, relief.amount_minor)
            return self._of_deferral(member_id, Span(minor, first, until, day=relief.valid_to))
        if plan is not None:
            return self._effect(member_id, lambda own: _replace_parts(own, plan, first))
        # Monthly parts take the place of all that is late, so the member has its vote without any money moving.
        return replace(self.of_money(member_id, minor=0), has_vote=True)

    def _of_deferral(self, member_id: int, span: Span) -> Effect:
        """Forecast what deferring the sum in ``span`` does to the member's vote, and what follows when that ends."""

        def defer(own: Facts) -> None:
            own.deferrals.append(span)

        afterwards = self._standing(member_id, span.first, defer).after_deferral
        return replace(self._effect(member_id, defer, span.first), afterwards=afterwards)

    def _effect(self, member_id: int, edit: Edit, on: date | None = None) -> Effect:
        """Compare the member's vote on a day without and with the change that ``edit`` makes to a copy of its facts."""
        day = on or self.today
        # After a merger the successor owes the debt, so it is its vote that is at stake.
        payer_id = self.heirs.get(member_id, member_id)
        return Effect(
            is_reached=bool(self.contacts.get(payer_id)),
            may_vote=payer_id in self.voters,
            had_vote=self._standing(member_id, day).good,
            has_vote=self._standing(member_id, day, edit).good,
            is_successor=payer_id != member_id,
        )

    def _standing(self, member_id: int, on: date, edit: Edit | None = None) -> Standing:
        """Return the standing on a day of whoever pays for the member, with ``edit`` made to a copy of its facts."""
        payer_id = self.heirs.get(member_id, member_id)
        # Copied together, so that the member's facts are still among those of its successor.
        payer, own = deepcopy((self.facts[payer_id], self.facts[member_id]))
        if edit is not None:
            edit(own)
        account = reckon(payer, on)
        debt_ids = {part.id: part.rank or part.id for relative in payer.family(on) for part in relative.parts}
        dues = []
        for item in account.items:
            reminded_on = None
            if item.due_on < on:
                reminded_on = self.reminded.get((payer_id, debt_ids[item.instalment_id]))
            # The instalments need no names, because only the figures are used.
            dues.append(Due(what="", amount_minor=item.open_minor, item=item, reminded_on=reminded_on))
        return standing(dues, max(0, account.credit_minor), self.policy, on)


def _replace_parts(own: Facts, plan: InvoicePlan, on: date) -> None:
    earlier = [part for part in own.parts if part.invoice_id == plan.invoice_id]
    own.parts = [part for part in own.parts if part.invoice_id != plan.invoice_id]
    # The keys are negative, so that no stored instalment lends them its reminders.
    for position, (due_on, minor) in enumerate(plan.instalments, start=-len(plan.instalments)):
        own.parts.append(earlier[0]._replace(due_on=due_on, id=position, rank=0, span=Span(minor, on)))
