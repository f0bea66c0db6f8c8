"""The words of emails about money. Each says what the account says when it is written, and again when it leaves."""

from datetime import date

from markupsafe import escape

from govern.finance.dues.models import AccountNotice, Payment
from govern.finance.dues.queries.accounts import standing_of, warn_of_deferral
from govern.finance.dues.queries.asking import NextPayment, PaymentRequest, ask_account
from govern.finance.dues.queries.invoices import asks_refund_back
from govern.finance.dues.queries.paying import list_periods_paid
from govern.finance.dues.rules.standing import MOVED, Standing
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import Replaced, list_offers
from govern.finance.invoices.queries.papers import get_paper
from govern.finance.invoices.rules.claims import CHARGE, DOCUMENT
from govern.kernel.actor import Capacity
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import shown
from govern.kernel.texts import in_fours
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.members.queries.register import get_card
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.documents.queries.issued import get_issued
from govern.services.notifications.actions.formats import link
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Outcome, Part, Quote, Words

WITHOUT_FIGURES = "unsettled:"
"""With what the cause of a notice begins whose account is about to be corrected, so that it asks for no money."""


def invoice_words(
    invoice: Invoice, billed: str, asked: PaymentRequest, *, replaced: Replaced | None = None, correction: str = ""
) -> Words:
    """Write the email of an invoice to the member that owes it; ``billed``: the name of the one it was issued to.

    ``correction``: what the enclosed paper says about paying that no longer holds.
    """
    whole = _money(invoice.amount_minor)
    open_minor = asked.figures.owed_minor
    text: list[Part] = [_("%(label)s: %(text)s", label=billed, text=invoice.title)]
    if replaced:
        text += _replacement_parts(replaced)
    if invoice.kind == CHARGE and asks_refund_back(invoice):
        text.append(
            _("We refunded this amount to you because your account was in credit, but that credit no longer exists.")
        )
    if asked.member_id != invoice.member_id:
        text.append(_("You took over this invoice when %(member)s merged into your organisation.", member=billed))
    if not open_minor:
        text.append(
            _("The invoice is for %(amount)s. Nothing is outstanding, so you do not need to pay.", amount=whole)
        )
    in_all = _(
        "The invoice is for %(amount)s, of which %(rest)s is outstanding.", amount=whole, rest=_money(open_minor)
    )
    if 0 < open_minor < invoice.amount_minor and not asked.next_part_minor:
        text.append(in_all)
    if not open_minor and (credit_minor := standing_of(asked.member_id, today_here()).credit_minor):
        text.append(
            _(
                "You have overpaid by %(amount)s. This will count towards your next invoice, unless we refund it.",
                amount=_money(credit_minor),
            )
        )
    if correction:
        text.append(correction)
    text += payment_parts(asked)
    if asked.next_part_minor:
        # A bookkeeper pays the first amount that she reads, so the sum of all instalments comes after them.
        text.append(in_all)
    if asked.others_minor:
        others = _money(asked.others_minor)
        text.append(_("You owe %(amount)s on other invoices.", amount=others))
        if asked.payment and not asked.payment.offer and _has_running_offer(invoice):
            text.append(_("The discount on this invoice applies only if earlier invoices are also paid on time."))
    role = capacity_key(Capacity.MEMBER, asked.member_id)
    to_pay_minor = asked.next_part_minor or asked.to_pay_minor
    if asked.payment and _is_discounted_until_due(asked):
        to_pay_minor = asked.payment.minor
    return {
        "subject": _invoice_subject(invoice, to_pay_minor),
        "text": text,
        "button": (_("See the invoice"), link(f"/dues/invoices/{invoice.id}", role)),
        "small": _("This email shows what is outstanding today."),
    }


def correct_paper(invoice: Invoice, payment: NextPayment | None) -> str:
    """Return the sentence that corrects the enclosed invoice if the mail asks for a transfer to another account.

    The invoice stays as it was issued, while the bank account or the direct debit may have changed. Otherwise "".
    """
    if payment is None or payment.debit is not None or not payment.sender.pay_to:
        return ""
    # The paper itself is asked: who bills can be changed on the day of issue, or dated back.
    try:
        wording = get_issued(DOCUMENT, invoice.id).wording
    except RuleBrokenError:  # it was altered, so the email leaves without it
        return ""
    if escape(payment.sender.pay_to) in wording.parts["main"]:
        return ""
    paper = get_paper(invoice)
    if paper.debit is not None:
        return _(
            "The invoice says that we will collect the amount by direct debit. "
            "This no longer applies, so pay by bank transfer instead."
        )
    # The invoice asked for no payment, so it names no account that could mislead.
    if not paper.payable_minor:
        return ""
    return _(
        "Our bank account has changed since the invoice was issued. Pay into the account below. Do not use the "
        "account or the codes on the invoice."
    )


def _has_running_offer(invoice: Invoice) -> bool:
    return any(until_on >= today_here() for until_on, _minor in list_offers([invoice.id])[invoice.id])


def _is_discounted_until_due(asked: PaymentRequest) -> bool:
    """Return whether only paying late would cost the discount, as after raising an invoice that had earned it."""
    if asked.payment is None or asked.payment.offer is None:
        return False
    return all(day == asked.payment.offer.until_on for day, _minor in asked.parts)


def _replacement_parts(replaced: Replaced) -> list[Part]:
    sentence = _(
        "This replaces invoice %(number)s for %(amount)s, which has been cancelled. Anything you have paid "
        "counts towards the new invoice.",
        number=replaced.invoice.number,
        amount=_money(-replaced.note.amount_minor),
    )
    return [sentence, Quote(replaced.note.title, _("Reason"))]


def _invoice_subject(invoice: Invoice, to_pay_minor: int) -> str:
    """Return the subject of an invoice's mail, which names what is still to pay of it."""
    if not to_pay_minor:
        return _("%(document)s: nothing to pay", document=invoice.document_name)
    if to_pay_minor < invoice.amount_minor:
        return _("%(document)s: %(amount)s to pay", document=invoice.document_name, amount=_money(to_pay_minor))
    return _("%(label)s: %(text)s", label=invoice.document_name, text=_money(to_pay_minor))


def moved_invoice_words(invoice: Invoice) -> Words:
    """Write the email of an invoice that went to another member while the email waited."""
    return {
        "subject": _invoice_subject(invoice, to_pay_minor=0),
        "text": _(
            "Another member now owes the balance of invoice %(number)s. You do not need to pay.", number=invoice.number
        ),
    }


def cancelled_invoice_words(invoice: Invoice, replacement: Invoice | None) -> Words:
    """Write the email of an invoice that was cancelled while the email waited. Its credit note follows it."""
    if replacement:
        text = _("Invoice %(number)s has been replaced by %(other)s.", number=invoice.number, other=replacement.number)
        return {"subject": text, "text": text}
    return {
        "subject": _invoice_subject(invoice, to_pay_minor=0),
        "text": _("Invoice %(number)s has been cancelled. You do not need to pay.", number=invoice.number),
    }


def note_subject(note: Invoice) -> str:
    return _("%(label)s: %(text)s", label=note.document_name, text=_money(abs(note.amount_minor)))


def receipt_words(payment: Payment) -> Words:
    facts = [
        Fact(_("Amount"), Money(payment.amount_minor, payment.currency)),
        Fact(_("Received on"), payment.received_on),
        Fact(_("Period"), shown(list_periods_paid(payment)), wraps=True),
        Fact(_("Reference"), payment.reference, wraps=True),
    ]
    return {
        "subject": _("Receipt for payment %(number)s", number=payment.id),
        "text": [_("We have received this payment for %(member)s.", member=payment.member.name), Facts(facts)],
        "button": dues_button(payment.member_id),
    }


def notice_words(notice: AccountNotice, today: date) -> Words:
    """Write a notice: what happened, what it means for the vote, and what the account asks for now."""
    if (notice.cause or "").startswith(WITHOUT_FIGURES):
        return {"subject": notice.subject, "text": [notice.text], "button": dues_button(notice.member_id)}
    day = max(today, notice.on)
    standing = standing_of(notice.member_id, day)
    text: list[Part] = [notice.text]
    if day > today:
        text.append(_("Unless you pay before %(day)s, this will be the status of your account on that date.", day=day))
    text += _vote_parts(notice, standing, is_ahead=day > today)
    text += account_parts(notice.member_id, standing, day)
    return {"subject": notice.subject, "text": text, "button": dues_button(notice.member_id)}


def invited_words(notice: AccountNotice, today: date) -> Words | None:
    """Tell a delegate who has not accepted yet that the vote changes; None where it does not.

    Nobody knows yet that the address is right, so the email names no amount.
    """
    day = max(today, notice.on)
    standing = standing_of(notice.member_id, day)
    outcomes = [part for part in _vote_parts(notice, standing, is_ahead=day > today) if isinstance(part, Outcome)]
    if standing.good == notice.had_vote or not outcomes:
        return None
    result = outcomes[0].text
    why = _(
        "You have been invited to be this member's voting representative. "
        "Once you accept the invitation, you can see the reason for this change under Our dues."
    )
    return {"subject": result, "text": [Outcome(result, good=standing.good), why]}


def dues_button(member_id: int) -> tuple[str, str]:
    return _("See your dues"), link("/dues/mine", capacity_key(Capacity.MEMBER, member_id))


def _vote_parts(notice: AccountNotice, standing: Standing, *, is_ahead: bool) -> list[Part]:
    """Say in a mail what a change of the account means for the member's vote: kept, back, or suspended.

    ``is_ahead`` says that the change is dated in the future.
    """
    card = get_card(notice.member_id)
    # This member has no vote whatever it pays, so dues change nothing about it.
    if card.no_vote:
        return []
    name = card.member.name
    if standing.good and notice.had_vote:
        # It keeps its vote. If it is late, this says by when it must pay to keep it.
        return [standing.way_out]
    # Who may vote is fixed when a vote opens.
    from_next_vote = _("Restored voting rights apply from the next vote that opens.")
    if standing.good:
        result = _("%(member)s can vote again", member=name)
        if is_ahead:
            result = _("%(member)s can vote again from %(day)s", member=name, day=notice.on)
        return [Outcome(result, standing.way_out, good=True), from_next_vote]
    if not notice.had_vote:
        result = _("Voting rights for %(member)s remain suspended", member=name)
    elif is_ahead:
        result = _("Voting rights for %(member)s will be suspended on %(day)s", member=name, day=notice.on)
    else:
        result = _("Voting rights suspended for %(member)s", member=name)
    return [Outcome(result, f"{standing.reason} {standing.way_out}", good=False), from_next_vote]


def account_parts(member_id: int, standing: Standing, on: date) -> list[Part]:
    """Say what a member owes in all, and what it is asked to pay next."""
    if standing is MOVED or not standing.owed_minor:
        return [standing.reason]
    owed = _("You owe %(amount)s in total.", amount=_money(standing.owed_minor))
    asked = ask_account(member_id, on)
    if asked.next_part_minor:
        return [*payment_parts(asked), owed]
    return [owed, *payment_parts(asked)]


def payment_parts(asked: PaymentRequest) -> list[Part]:
    """Write the part of a mail that asks for money: what is deferred or collected, what to pay now and later."""
    figures = asked.figures
    parts: list[Part] = []
    if figures.deferred_minor:
        amount = _money(figures.deferred_minor)
        parts.append(_("%(amount)s is deferred until %(day)s.", amount=amount, day=figures.deferred_until))
        if not get_card(asked.member_id).no_vote:
            # A deferral does not move the due day, so the vote can be lost when it ends.
            parts.append(warn_of_deferral(figures, today_here()))
    if figures.under_way_minor:
        amount = _money(figures.under_way_minor)
        parts.append(
            _(
                "We will collect %(amount)s by direct debit on %(day)s. Do not make a separate payment.",
                amount=amount,
                day=figures.collect_on,
            )
        )
    payment = asked.payment
    if payment is None:
        return parts
    parts += next_payment_parts(payment)
    # The amount has a discount for paying early taken off, so the full instalments are listed as the alternative.
    if payment.offer is not None:
        discount = _money(payment.offer.minor)
        if _is_discounted_until_due(asked):
            return [
                *parts,
                _("A discount of %(amount)s has been deducted. You will lose it if you pay late.", amount=discount),
            ]
        heading = _(
            "A discount of %(amount)s has been deducted. If you pay later, the amount due will be:", amount=discount
        )
        parts.append(Listing([_due(day, minor) for day, minor in asked.parts], heading))
        return parts
    # These are the instalments that the next payment does not cover.
    later = []
    covered = 0
    for day, minor in asked.parts:
        covered += minor
        if covered > payment.minor:
            later.append(_due(day, minor))
    parts.append(Listing(later, _("Due later:")))
    return parts


def next_payment_parts(payment: NextPayment) -> list[Part]:
    """Give the box from which a bookkeeper pays, and the payment link."""
    amount = Fact(_("Amount"), _money(payment.minor))
    period = Fact(_("Period"), shown(payment.periods), wraps=True)
    if payment.debit is not None:
        facts = [amount, period, Fact(_("Due on"), payment.due_on), Fact(_("Mandate"), payment.debit.mandate)]
        return [_("We will collect the amount from your account. You do not need to pay."), Facts(facts)]
    if payment.offer is not None:
        day = Fact(_("Pay by"), payment.offer.until_on)
    elif payment.has_later_parts:
        day = Fact(_("Earliest due date"), payment.due_on)
    elif payment.is_late:
        day = Fact(_("Was due on"), payment.due_on)
    else:
        day = Fact(_("Pay by"), payment.due_on)
    sender = payment.sender
    facts = [
        amount,
        period,
        day,
        Fact(_("Payable to"), sender.seller, wraps=True),
        Fact(_("Account"), sender.pay_to, wraps=not sender.iban),
        Fact(_("BIC"), sender.bic),
        Fact(_("Reference"), in_fours(payment.reference)),
    ]
    parts: list[Part] = [Facts(facts)]
    if payment.link:
        parts.append(Listing([Item(_("Pay online"), link=payment.link)]))
    return parts


def _due(day: date, minor: int) -> Item:
    return Item(_("%(amount)s by %(day)s", amount=_money(minor), day=day))


def _money(minor: int) -> Money:
    return Money(minor, get_cluster().currency)
