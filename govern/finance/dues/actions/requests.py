"""A member in arrears asks for instalments or relief; two persons of the secretariat answer."""

from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.notices import Change, fee_words, tell_member, write_off_words
from govern.finance.dues.models import AccountMovement, DuesRequest, Relief
from govern.finance.dues.queries.accounts import find_fee_of, list_open_items, standing_of
from govern.finance.dues.queries.declarations import find_waiting, first_day_of
from govern.finance.dues.queries.invoices import list_instalments
from govern.finance.dues.queries.reductions import reduction_of
from govern.finance.dues.rules.declarations import (
    ASKED_FOR,
    WAITING,
    ReliefKind,
    check_plan,
    check_relief,
    months_from,
    spread,
)
from govern.finance.dues.rules.reductions import Cause
from govern.finance.invoices.actions.issuing import agree_plan
from govern.finance.invoices.queries.payers import Contact
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.members.models import Member
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail

ANSWERS = {
    (ReliefKind.PLAN, True): _("Your request to pay in instalments has been granted"),
    (ReliefKind.PLAN, False): _("Your request to pay in instalments has been declined"),
    (ReliefKind.WAIVER, True): _("Your request for relief has been granted"),
    (ReliefKind.WAIVER, False): _("Your request for relief has been declined"),
}


def ask_relief(  # noqa: PLR0913 - the fields of a request
    actor: Actor,
    member: Member,
    *,
    kind: ReliefKind,
    reason: str,
    valid_from: date,
    valid_to: date | None = None,
    parts: int = 0,
    percent: int = 0,
    today: date,
) -> DuesRequest:
    """Ask to pay what is late in ``parts``, or to have ``percent`` of what is owed deferred until ``valid_to``.

    RuleBrokenError when nothing is late, a request waits already, or what is asked cannot be.
    """
    lock_accounts()
    if not standing_of(member.id, today).overdue_minor:
        raise RuleBrokenError(_("You cannot make this request, because nothing is overdue."))
    if find_waiting(member.id) is not None:
        raise RuleBrokenError(
            _("You already have a request waiting for an answer. Withdraw it before you make another.")
        )
    if kind not in ASKED_FOR or not reason.strip():
        raise RuleBrokenError(_("Enter a reason. It will be shown to the people who decide on your request."))
    if kind is ReliefKind.PLAN:
        check_plan(parts, valid_from, today)
        last_day = months_from(valid_from, parts)[-1]
    else:
        last_day = valid_to or valid_from
        check_relief(kind, percent, amount_minor=0, first=valid_from, last=last_day)
    dues_request = DuesRequest(
        member_id=member.id,
        kind=kind,
        parts=parts,
        percent=percent,
        valid_from=valid_from,
        valid_to=last_day,
        reason=reason.strip(),
        asked_by_id=actor.user_id or 0,
        asked_by=actor.name,
        asked_at=clock.now(),
    )
    db.session.add(dues_request)
    db.session.flush()
    after = {"member": member.code, "kind": kind.value, "parts": parts, "percent": percent, "to": last_day}
    record(actor, "relief.asked", "dues_request", dues_request.id, after=after | {"reason": dues_request.reason})
    return dues_request


def withdraw_request(actor: Actor, request: DuesRequest) -> None:
    """Withdraw a member's request before it is granted, together with any relief proposed for it."""
    _close(actor, request, "")


def decline_request(actor: Actor, request: DuesRequest, *, remark: str) -> None:
    if not remark.strip():
        raise RuleBrokenError(_("Give a reason for declining. The member will see it."))
    _close(actor, request, remark.strip())
    _tell_declined(request, remark.strip())


def _close(actor: Actor, request: DuesRequest, remark: str) -> None:
    """End a member's request for relief that still waits: declined with a ``remark``, or withdrawn without one.

    A relief that was proposed for it is refused with it.
    """
    lock_accounts()
    # Somebody may have answered it while this request waited for the lock.
    db.session.refresh(request)
    if (relief := request.relief) is not None:
        db.session.refresh(relief)
    if request.state not in WAITING:
        raise RuleBrokenError(_("This request has already been decided."))
    if relief is not None:
        relief.refused_at = clock.now()
    request.closed_at = clock.now()
    request.closed_by = actor.name
    request.remark = remark
    db.session.flush()
    verb = "relief.declined" if remark else "relief.withdrawn"
    record(actor, verb, "dues_request", request.id, after={"remark": remark})


def tell_granted(relief: Relief, *, had_vote: bool) -> None:
    """Tell the member what an approved relief changes. For whoever asked for it, the same email is the answer."""
    if relief.kind is ReliefKind.WRITE_OFF and reduction_of(relief).cause is Cause.CREDIT:
        return  # the credit note is its own notice
    subject, text = _granted_words(relief)
    asker = []
    request = _request_for(relief)
    if request is not None:
        subject = ANSWERS[request.kind, True]
        person = get_user(request.asked_by_id)
        asker.append(Contact(person.id, person.name, person.email, person.locale or ""))
    change = Change(f"relief:{relief.id}", relief.member_id, first_day_of(relief, today_here()), subject, text)
    tell_member(change, had_vote=had_vote, also=asker)


def _granted_words(relief: Relief) -> tuple[str, str]:
    """Return subject and first sentence of the mail that tells a member of an approved relief."""
    currency = get_cluster().currency
    if relief.kind is ReliefKind.WRITE_OFF:
        words = fee_words if find_fee_of(relief) else write_off_words
        return words(relief.amount_minor)
    # A waiver is a deferral. Its sum was fixed at the approval, in a movement.
    if relief.kind is ReliefKind.WAIVER:
        deferral = db.session.scalars(select(AccountMovement).filter_by(relief_id=relief.id)).one()
        amount = Money(-deferral.amount_minor, currency)
        subject = _("%(amount)s has been deferred until %(day)s", amount=amount, day=relief.valid_to)
        return subject, _("We have approved a deferral of %(amount)s. You still owe it.", amount=amount)
    if relief.kind is ReliefKind.PLAN:
        text = _("We have approved your payment plan. Its last instalment is due on %(day)s.", day=relief.valid_to)
        return _("Your payment plan has been approved"), text
    # What is left is a hold, which keeps the vote.
    subject = _("You will keep your vote until %(day)s even if you are in arrears", day=relief.valid_to)
    return subject, _(
        "We have agreed that you can keep your vote until %(day)s, even if you are in arrears.", day=relief.valid_to
    )


def tell_refused(relief: Relief) -> None:
    """Tell who asked for ``relief`` that it is refused; nobody when the secretariat proposed it by itself."""
    request = _request_for(relief)
    if request is not None:
        _tell_declined(request, _("It was not approved. Ask the secretariat for the reason."))


def _request_for(relief: Relief) -> DuesRequest | None:
    return db.session.scalar(select(DuesRequest).where(DuesRequest.relief_id == relief.id))


def _tell_declined(request: DuesRequest, why: str) -> None:
    """Mail whoever asked for instalments or relief that the request is declined, and ``why``."""
    person = get_user(request.asked_by_id)
    with translated_for(person):
        subject = ANSWERS[request.kind, False]
        queue_mail(
            key=f"dues-request:{request.id}:declined",
            to=person.email,
            subject=subject,
            text=f"{subject}. {why}",
            button=(_("See your dues"), link("/dues/restore", capacity_key(Capacity.MEMBER, request.member_id))),
            user_id=person.id,
        )


def reschedule(actor: Actor, relief: Relief, *, on: date) -> None:
    """Spread what is late over the monthly parts of an approved plan, beginning on ``on`` at the earliest."""
    late = [item for item in list_open_items(on, relief.member_id) if item.due_on < on]
    if not late:
        raise RuleBrokenError(
            _("Nothing is overdue any more, so there is nothing to pay in instalments. Refuse the payment plan.")
        )
    days = months_from(max(relief.valid_from, on), relief.parts)
    document = f"plan {relief.id}, approved by {relief.approved_by}"
    # The relief records what the plan really covers, which may have changed since it was proposed.
    relief.amount_minor = sum(item.open_minor for item in late)
    relief.valid_to = days[-1]
    for invoice in dict.fromkeys(item.invoice for item in late):
        instalments = [(part.due_on, part.settled_minor, part.open_minor) for part in list_instalments(invoice, on)]
        agree_plan(actor, invoice, spread(instalments, days, on), on=on, document=document)
