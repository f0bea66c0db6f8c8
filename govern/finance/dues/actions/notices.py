"""Tell a member, in one email, that its debt or its right to vote has changed.

An action asks ``has_vote`` before it changes the account, and calls ``tell_member`` as its last step.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import date
from secrets import token_hex

from sqlalchemy import and_, delete, select

from govern.extensions import db
from govern.finance.dues import signals
from govern.finance.dues.mails import WITHOUT_FIGURES, invited_words, notice_words
from govern.finance.dues.models import AccountMovement, AccountNotice, Payment, ToldVote
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.asking import payer_of
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.standing import Standing
from govern.finance.invoices.queries.payers import Contact, contacts_of
from govern.kernel.actor import Role
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.invited import list_invited_to_act
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Words

NOTICE = "account-notice"
"""With what the key of a notice's email begins."""
INVITED = "vote-notice"
"""The same for a delegate who has not accepted yet."""
VOTE = "vote:"
"""With what the cause of a notice begins that tells of nothing but the vote."""
REMOVED = "removed:"
CORRECTED = "correction:"
"""The same for a correction after which the member owes more, and for any other."""


@dataclass(frozen=True, slots=True)
class Change:
    """What happened to the account of ``member_id`` on a day. ``subject`` and ``text`` are messages.

    ``cause`` names it, such as "payment:12": where one action sets off another, only the first of them tells.
    It is "" for what can happen again, and is told each time.
    """

    cause: str
    member_id: int
    on: date
    subject: str
    text: str
    enclosure: str = ""


@dataclass(slots=True)
class HeldNotices:
    """The notices of a correction that is under way, and how each account stood ``before`` it, by member."""

    before: dict[int, Standing] = field(default_factory=dict)
    changes: dict[int, list[Change]] = field(default_factory=lambda: defaultdict(list))
    is_complete: bool = False

    def remember(self, members: Iterable[int]) -> None:
        """Note how these accounts stand, unless the correction has changed them already."""
        for member_id in members:
            if member_id not in self.before:
                self.before[member_id] = standing_of(member_id, today_here())


held_notices: ContextVar[HeldNotices | None] = ContextVar("held_notices", default=None)
"""Set inside ``corrections.as_one_change``."""


def has_vote(member_id: int, on: date) -> bool:
    """Return whether dues let the member, or its successor, vote today; for a change dated ahead, on that day."""
    day = max(on, today_here())
    return standing_of(payer_of(member_id, day), day).good


def tell_member(change: Change, *, had_vote: bool, also: Sequence[Contact] = ()) -> list[Contact]:
    """Mail a change of a member's account to those who get its bills, or its successor's; return to whom.

    ``had_vote`` says whether its dues let it vote before the change. If that differs now, its delegates are told too.
    ``also`` are further people, such as whoever asked for the change.
    """
    today = today_here()
    day = max(change.on, today)
    payer_id = payer_of(change.member_id, day)
    if held := held_notices.get():
        held.remember([payer_id])
        held.changes[payer_id].append(change)
        return contacts_of([payer_id], today).get(payer_id, [])
    earlier_notice = select(AccountNotice.id).filter_by(cause=change.cause, member_id=payer_id)
    # One action can set off another for the same cause, and only the first tells.
    if change.cause and db.session.scalar(earlier_notice) is not None:
        return []
    can_vote = standing_of(payer_id, day).good
    known = _remember_notified_vote(payer_id, day, can_vote=can_vote)
    if known is not None and known != can_vote:
        had_vote = known  # it changed before this action, and the member has not heard of it yet
    # It is stored so that the mail can be worded anew, with the figures of the moment at which it leaves.
    notice = AccountNotice(cause=change.cause or None, member_id=payer_id, on=change.on, had_vote=had_vote)
    notice.say(change.subject, change.text)
    db.session.add(notice)
    db.session.flush()

    vote_changes = can_vote != had_vote
    contacts = contacts_of([payer_id], today, with_delegates=vote_changes).get(payer_id, [])
    people = {person.id or person.email: person for person in [*contacts, *also]}
    for who, person in people.items():
        with translated_for(person):
            words = notice_words(notice, today)
            if person.id is None:  # nobody at that address can sign in
                words["button"] = None
            queue_mail(
                key=f"account-notice:{notice.id}:{who}",
                to=person.email,
                user_id=person.id,
                enclosure=change.enclosure,
                **words,
            )
    if vote_changes:
        _tell_invited(notice, {person.email for person in people.values()}, today)
    if vote_changes and not can_vote and day == today:
        signals.vote_suspended.send(payer_id)
    return list(people.values())


def explain_correction(change: Change, *, instead_of: Collection[str] = ()) -> None:
    """Add to the notice of a correction that is under way, in place of the changes with these causes."""
    if held := held_notices.get():
        payer_id = payer_of(change.member_id, today_here())
        others = [other for other in held.changes[payer_id] if other.cause not in instead_of]
        held.changes[payer_id] = [*others, change]


def explain_fee(short: Payment, whole: Payment) -> None:
    """Tell of a bank's fee, and not of the two steps by which a correction has added it to a payment."""
    change = Change("", whole.member_id, whole.received_on, *fee_words(whole.amount_minor - short.amount_minor))
    explain_correction(change, instead_of={*causes_of(short.id), payment_corrected(whole).cause})


def _remember_notified_vote(member_id: int, day: date, *, can_vote: bool) -> bool | None:
    """Store what a notice says about the member's vote on ``day``; return what it was last told, if that is known.

    The daily job compares this with the member's standing, and writes only where the two differ.
    """
    today = today_here()
    notified = db.session.get(ToldVote, member_id)
    known = None
    if notified is None:
        notified = ToldVote(member_id=member_id, has_vote=standing_of(member_id, today).good)
        db.session.add(notified)
    else:
        known = notified.known_on(day)
    if day > today:
        # The notice only announces a change. Until that day the member knows what it knew.
        notified.has_vote = notified.known_on(today)
        notified.announced_on = day
        notified.announced_vote = can_vote
        return None
    announcement_has_come = notified.announced_on is not None and notified.announced_on <= today
    if known != can_vote or announcement_has_come:
        notified.announced_on = None  # this notice overtakes it
    notified.has_vote = can_vote
    return known


def forget_notified_votes(members: Collection[int]) -> None:
    """Forget what these members were told of their votes, so that an import of the past sends them no mail."""
    db.session.execute(delete(ToldVote).where(ToldVote.member_id.in_(members)))


def _tell_invited(notice: AccountNotice, reached: Collection[str], today: date) -> None:
    """Tell a member's delegates who have not accepted their invitation yet that its vote has changed.

    Addresses that the notice itself has ``reached`` are left out.
    """
    delegates = and_(Appointment.member_id == notice.member_id, Appointment.role == Role.DELEGATE)
    for _post, user in list_invited_to_act(delegates, today):
        with translated_for(user):
            words = invited_words(notice, today)
            if words is not None and user.email not in reached:
                queue_mail(key=f"vote-notice:{notice.id}:{user.id}", to=user.email, user_id=user.id, **words)


def rewrite_notice(key: Sequence[str]) -> Words | None:
    """Word the mail about a change of an account anew as it leaves, so that its figures are today's.

    ``key`` are the parts of the mail's key, the notice's id first. Return None, which drops the mail, if it was only
    about the vote and that is again as it was.
    """
    notice = db.session.get_one(AccountNotice, int(key[0]))
    today = today_here()
    if (notice.cause or "").startswith(VOTE) and standing_of(notice.member_id, today).good == notice.had_vote:
        return None
    return notice_words(notice, today)


def rewrite_invited(key: Sequence[str]) -> Words | None:
    return invited_words(db.session.get_one(AccountNotice, int(key[0])), today_here())


def payment_taken_back(payment: Payment, on: date, *, returned: bool) -> Change:
    """Say that a payment no longer counts: the bank ``returned`` it, or it was recorded wrongly."""
    values = {"amount": Money(payment.amount_minor, payment.currency), "day": payment.received_on}
    if returned:
        subject = _("Your payment of %(amount)s has been returned", amount=values["amount"])
        text = _("The bank has returned your payment of %(amount)s dated %(day)s, so it no longer counts.", **values)
    else:
        subject = _("A payment of %(amount)s has been removed from your account", amount=values["amount"])
        text = _(
            "We incorrectly recorded a payment of %(amount)s dated %(day)s, and have removed it from your account.",
            **values,
        )
    return Change(f"payment:{payment.id}", payment.member_id, on, subject, text)


def return_taken_back(payment: Payment, on: date) -> Change:
    """Say that a payment counts although the member was told that it had come back."""
    amount = Money(payment.amount_minor, payment.currency)
    subject = _("Correction: your payment of %(amount)s was not returned", amount=amount)
    text = _(
        "We told you that the bank had returned your payment of %(amount)s dated %(day)s. That was our mistake.",
        amount=amount,
        day=payment.received_on,
    )
    return Change(f"restored:{payment.id}", payment.member_id, on, subject, text)


def causes_of(payment_id: int) -> tuple[str, str]:
    """Return the causes of the notices that a payment was taken back, and that it was restored."""
    return f"payment:{payment_id}", f"restored:{payment_id}"


def awaits_correction(member_id: int) -> bool:
    """Return whether the member must hear of its next payment: the last correction told it that it owes more."""
    if held_notices.get():
        return True
    of_corrections = AccountNotice.cause.startswith(REMOVED) | AccountNotice.cause.startswith(CORRECTED)
    causes = select(AccountNotice.cause).where(
        AccountNotice.member_id == payer_of(member_id, today_here()), of_corrections
    )
    last = db.session.scalar(causes.order_by(AccountNotice.id.desc()).limit(1))
    return last is not None and last.startswith(REMOVED)


def payment_corrected(payment: Payment) -> Change:
    """Say that a payment is recorded, as a part of a correction or after one."""
    amount = Money(payment.amount_minor, payment.currency)
    subject = _("A payment of %(amount)s has been added to your account", amount=amount)
    text = _(
        "Your account now includes your payment of %(amount)s dated %(day)s.",
        amount=amount,
        day=payment.received_on,
    )
    return Change(f"{CORRECTED}{payment.id}", payment.member_id, payment.received_on, subject, text)


def payment_recovered(payment: Payment, minor: int, on: date) -> Change:
    """Say that a part of a payment, which paid open invoices or was credit, counts for a written-off debt."""
    amount = Money(minor, payment.currency)
    subject = _("%(amount)s has gone towards your written-off debt", amount=amount)
    text = _(
        "%(amount)s of your payment dated %(day)s was for a debt that we had written off. It does"
        " not count towards any other bill.",
        amount=amount,
        day=payment.received_on,
    )
    # Without a cause it is told each time: this can happen to one payment more than once.
    return Change(cause="", member_id=payment.member_id, on=on, subject=subject, text=text)


def fee_words(minor: int) -> tuple[str, str]:
    amount = Money(minor, get_cluster().currency)
    subject = _("You do not need to pay the bank fee of %(amount)s", amount=amount)
    return subject, _("A bank kept %(amount)s of your payment as its fee. We count that as paid.", amount=amount)


def withheld_words(minor: int) -> tuple[str, str]:
    amount = Money(minor, get_cluster().currency)
    subject = _("We have recorded %(amount)s of tax that you withheld", amount=amount)
    return subject, _("You withheld %(amount)s of your payment as tax. We count that as paid.", amount=amount)


def write_off_words(minor: int) -> tuple[str, str]:
    amount = Money(minor, get_cluster().currency)
    subject = _("%(amount)s of your debt has been written off", amount=amount)
    return subject, _(
        "We have written off %(amount)s of what you owed, and are no longer asking you to pay it.", amount=amount
    )


def credit_refunded(refund: AccountMovement) -> Change:
    """Word the notice to a member that its credit was paid back."""
    amount = Money(refund.amount_minor, get_cluster().currency)
    subject = _("We have refunded %(amount)s to you", amount=amount)
    text = _(
        "On %(day)s we refunded %(amount)s of your credit: %(reason)s",
        day=refund.on,
        amount=amount,
        reason=refund.text,
    )
    return Change(f"refund:{refund.id}", refund.member_id, refund.on, subject, text)


def movement_taken_back(movement: AccountMovement, on: date, reason: str) -> Change:
    """Say that a deferral, a write-off or another movement is undone."""
    amount = Money(abs(movement.amount_minor), get_cluster().currency)
    if movement.kind is MovementKind.DEFERRAL:
        subject = _("The deferral of %(amount)s has been withdrawn", amount=amount)
    elif movement.kind is MovementKind.WRITE_OFF:
        subject = _("The write-off of %(amount)s has been reversed", amount=amount)
    elif movement.kind is MovementKind.REFUND:
        subject = _("The refund of %(amount)s has been reversed", amount=amount)
    else:
        subject = _("An entry of %(amount)s on your account has been reversed", amount=amount)
    text = _("%(what)s from %(day)s. Reason: %(reason)s", what=subject, day=on, reason=reason)
    return Change(f"movement:{movement.id}", movement.member_id, on, subject, text)


def merger_recorded(member: Member, successor_id: int, on: date, minor: int) -> Change:
    """Say that the successor takes over the balance of ``member``: a debt, or below 0 a credit."""
    values = {"member": member.name, "amount": Money(abs(minor), get_cluster().currency)}
    if minor > 0:
        subject = _("You are taking over a debt of %(amount)s from %(member)s", **values)
        text = _(
            "%(member)s merges into your organisation on %(day)s. Its debt of %(amount)s transfers to you.",
            day=on,
            **values,
        )
    else:
        subject = _("You are taking over a credit of %(amount)s from %(member)s", **values)
        text = _(
            "%(member)s merges into your organisation on %(day)s. Its credit of %(amount)s transfers to you.",
            day=on,
            **values,
        )
    # Without a cause it is told each time: a merger can be taken back and recorded again.
    return Change(cause="", member_id=successor_id, on=on, subject=subject, text=text)


def merger_awaits_correction(member: Member, successor_id: int, on: date) -> Change:
    """Say that the successor takes over the balance of ``member``, whose invoice still covers the time after that."""
    subject = _("%(member)s is merging into your organisation", member=member.name)
    text = _(
        "%(member)s merges into your organisation on %(day)s. The secretariat is checking its invoice for the time "
        "after that date. Any debt or credit that is left will transfer to you.",
        member=member.name,
        day=on,
    )
    return Change(f"{WITHOUT_FIGURES}{token_hex(8)}", successor_id, on, subject, text)


def merger_taken_back(member: Member, reader_id: int, on: date) -> Change:
    """Say to ``member`` or to its former successor that each has its own account again."""
    subject = _("The merger of %(member)s has been undone", member=member.name)
    text = _("The merger of %(member)s has been undone. It keeps its own debt or credit.", member=member.name)
    return Change("", reader_id, on, subject, text)
