"""The words of a reminder: as a letter, and as an email with a box of facts."""

from datetime import date

from govern.finance.dues.mails import correct_paper, next_payment_parts
from govern.finance.dues.queries.accounts import get_policy, standing_of
from govern.finance.dues.queries.asking import ask_account, ask_invoice
from govern.finance.dues.rules.standing import DAYS_TO_ANSWER, Standing, last_voting_day
from govern.finance.dunning.queries import find_oldest_late, find_text
from govern.finance.dunning.rules.schedule import Case, LateInstalment
from govern.finance.dunning.rules.texts import SUSPENDED, WARNING, default_text, text_of, without_account
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules.references import reference_of
from govern.kernel.actor import Capacity
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import shown
from govern.kernel.texts import in_fours
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.members.queries.register import list_roll
from govern.people.members.rules.voting_rights import why_no_vote
from govern.services.cluster.queries import get_cluster
from govern.services.notifications.actions.formats import link
from govern.services.notifications.rules.shape import Item, Listing, Part, Words


class ReminderText:
    """The reminder of a level for what is late on a day. Make and use it with ``language`` in force."""

    def __init__(self, case: Case, *, level: int, fee: Invoice | None, language: str, on: date) -> None:
        self.case = case
        self.on = on
        self.enclosed = fee or find_oldest_late(case)
        standing = standing_of(case.member_id, on)
        self.values = _values(case, standing, fee.amount_minor if fee else 0, on)
        subject, body = find_text(level, language)
        self.is_ours = (subject, body) == default_text(level)
        may_vote = any(not why_no_vote(member) for member in list_roll(on, [case.member_id]))
        if not may_vote and "{suspended_on}" in f"{subject} {body}":
            # The cluster's own words warn of losing a vote that this member does not have.
            self.is_ours = True
        is_suspended = may_vote and not standing.good
        if self.is_ours:
            subject, body = default_text(level, is_suspended=is_suspended, may_vote=may_vote)
        self.has_account = bool(sender_on(on).pay_to)
        # A letter can be posted days after it was written, and the member's time to answer begins only then.
        self.day_may_move = may_vote and standing.is_untold
        self.subject = text_of(str(subject), self.values)
        self.paragraphs = str(body).split("\n\n")
        if is_suspended and self.is_ours:  # after greeting, request and items
            self.paragraphs.insert(3, str(SUSPENDED))
        elif is_suspended and "{suspended_on}" in f"{subject} {body}":  # the cluster's words warn of a past day
            self.paragraphs = [*str(body).rstrip().split("\n\n"), str(SUSPENDED)]
        elif self.day_may_move and "{suspended_on}" not in f"{subject} {body}":
            # This reminder is enough for the vote to be lost, and no other may follow. So it says when.
            self.paragraphs = str(body).rstrip().split("\n\n")
            self.paragraphs.insert(3 if self.is_ours else len(self.paragraphs), str(WARNING))
        payment = ask_invoice(fee, on).payment if fee else None
        if payment is not None:
            sentence = _(
                "The fee for this reminder is {fee} and is charged separately on invoice %(number)s. "
                "Pay it by %(day)s.",
                number=payment.invoice.number,
                day=payment.due_on,
            )
            # Before the cluster's name, or after the cluster's own words.
            self.paragraphs.insert(-1 if self.is_ours else len(self.paragraphs), str(sentence))

    def as_letter(self) -> str:
        paragraphs = list(self.paragraphs)
        if self.day_may_move:
            sentence = _(
                "Your voting rights will not be suspended until at least %(days)s days after this reminder is sent.",
                days=DAYS_TO_ANSWER,
            )
            paragraphs.insert(-1 if self.is_ours else len(paragraphs), str(sentence))
        return self._fill("\n\n".join(paragraphs))

    def _fill(self, template: str) -> str:
        return text_of(template if self.has_account else without_account(template), self.values)

    def as_mail(self) -> Words:
        payment = ask_account(self.case.member_id, self.on).payment
        box = next_payment_parts(payment) if payment else []
        if self.enclosed and (correction := correct_paper(self.enclosed, payment)):
            box.insert(0, correction)
        text: list[Part] = []
        for paragraph in self.paragraphs:
            if paragraph.strip() == "{items}":
                text.append(Listing([Item(_line(part).removeprefix("- ")) for part in self.case.parts]))
            elif self.is_ours and "{iban}" in paragraph:
                text += box
            else:
                text.append(self._fill(paragraph))
        if not self.is_ours:  # the cluster's own words stay whole
            text += box
        address = link("/dues/mine", capacity_key(Capacity.MEMBER, self.case.member_id))
        return {"subject": self.subject, "text": text, "button": (_("Pay or ask to pay in instalments"), address)}


def _values(case: Case, standing: Standing, fee_minor: int, on: date) -> dict[str, str]:
    cluster = get_cluster()
    oldest = min(part.due_on for part in case.parts)
    numbers = dict.fromkeys(part.number for part in case.parts)
    counts_from = min(standing.counts_from or oldest, on)
    suspended = standing.earliest_last_day or last_voting_day(counts_from, on, get_policy(on))
    return {
        "member": case.name,
        "amount": shown(Money(case.total, cluster.currency)),
        "days": str((on - counts_from).days),
        "items": "\n".join(_line(part) for part in case.parts),
        "references": ", ".join(in_fours(reference_of(number)) for number in numbers),
        "iban": sender_on(on).pay_to or str(_("our account")),
        "fee": shown(Money(fee_minor, cluster.currency)),
        "suspended_on": shown(suspended),
        "cluster": cluster.name,
    }


def _line(part: LateInstalment) -> str:
    line = _(
        "- %(what)s, invoice %(number)s, due on %(day)s: %(amount)s",
        what=_("Dues for %(period)s", period=part.period) if part.period else part.what,
        number=part.number,
        day=part.due_on,
        amount=Money(part.open_minor, get_cluster().currency),
    )
    return str(line)
