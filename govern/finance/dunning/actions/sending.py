"""Send reminders. A person asks for a run, and the worker sends it."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from flask_babel import force_locale
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.queries.accounts import get_policy
from govern.finance.dunning.mails import ReminderText
from govern.finance.dunning.models import DunningItem, DunningLetter, DunningMention, DunningNotice, DunningRun
from govern.finance.dunning.queries import (
    REMINDER_TOPIC,
    Preview,
    bank_known_until,
    get_notice,
    get_terms,
    list_cases,
    list_untold_cases,
    preview,
    was_last_reminded_by_letter,
)
from govern.finance.dunning.rules.schedule import Case, DunningStep
from govern.finance.dunning.rules.texts import find_language
from govern.finance.invoices.actions.sending import ENCLOSURE, note_sendings
from govern.finance.invoices.queries.invoices import SENDING_TOPIC, get_invoice
from govern.finance.invoices.queries.numbering import check_numbering
from govern.finance.invoices.queries.papers import party_of
from govern.finance.invoices.queries.payers import Contact, contacts_of
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Capacity
from govern.kernel.countries import country_names
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import get_card, get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.jobs.actions.queue import enqueue
from govern.services.notifications.actions.notices import note_told_by
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.notices import party_of as notice_party_of
from govern.services.notifications.rules.shape import Words

SEND_JOB = "dunning.send"


def ask_sending(actor: Actor, *, to_untold: bool = False) -> DunningRun:
    """Have the worker send what is due. RuleBrokenError while the bank is not known well enough, or nothing is due.

    ``to_untold``: send instead a notice to every voter that is late and has had none.
    """
    lock_accounts()
    outlook = _plan_run(today_here(), to_untold=to_untold)
    if outlook.stopped:
        raise RuleBrokenError(outlook.stopped)
    if not outlook.due:
        raise RuleBrokenError(_("No reminders are due today."))
    if any(step.fee_minor for step in outlook.due):
        check_numbering(today_here().year)
    if db.session.scalar(select(DunningRun.id).where(DunningRun.ended_at.is_(None))) is not None:
        raise RuleBrokenError(_("Reminders are already being sent."))
    run = _add_run(actor, outlook.bank_day)
    record(actor, "dunning.asked", "dunning_run", run.id, after={"due": len(outlook.due), "bank_day": outlook.bank_day})
    enqueue(f"dunning:{run.id}", SEND_JOB, {"run": run.id, "to_untold": to_untold})
    return run


def _plan_run(on: date, *, to_untold: bool) -> Preview:
    currency = get_cluster().currency
    if not to_untold:
        return preview(on, currency)
    notices = tuple(DunningStep(case, is_notice=True) for case in list_untold_cases(on) if case.lacks_notice)
    return replace(preview(on, currency, cases=()), due=notices)


def _add_run(actor: Actor, bank_day: date | None) -> DunningRun:
    run = DunningRun(asked_at=clock.now(), asked_by_id=actor.user_id or 0, asked_by=actor.name, bank_day=bank_day)
    db.session.add(run)
    db.session.flush()
    return run


def write_suspension_letter(member_id: int) -> None:
    """Put the news of a suspension among the letters to post, where no email reaches the member."""
    today = today_here()
    has_address = bool(contacts_of([member_id], today).get(member_id))
    if (has_address and not was_last_reminded_by_letter(member_id)) or get_card(member_id).no_vote:
        return
    (case,) = list_cases(today, member_id)
    run = _add_run(SYSTEM, bank_known_until())
    run.ended_at = run.asked_at
    run.notices = 1
    _send(SYSTEM, run, DunningStep(case, is_notice=True), people=[], on=today)


def send_in_worker(arguments: Mapping[str, Any]) -> None:
    """Send the reminders that are due now, all or none. A repeated job finds the run ended and does nothing."""
    lock_accounts()
    run = db.session.get_one(DunningRun, arguments["run"], with_for_update=True)
    if run.ended_at is not None:
        return
    actor = Actor(run.asked_by_id, run.asked_by, Capacity.STAFF)
    on = today_here()
    outlook = _plan_run(on, to_untold=arguments.get("to_untold", False))
    if not outlook.stopped:
        contacts = contacts_of([step.case.member_id for step in outlook.due], on)
        for step in outlook.due:
            _send(actor, run, step, contacts.get(step.case.member_id, []), on)
        run.notices = len(outlook.due)
    run.ended_at = clock.now()
    run.outcome = in_cluster_language(outlook.stopped)
    db.session.flush()
    record(actor, "dunning.sent", "dunning_run", run.id, after={"notices": run.notices, "stopped": run.outcome})


def _send(actor: Actor, run: DunningRun, step: DunningStep, people: list[Contact], on: date) -> None:
    """Store one member's reminder as a letter, invoice its fee, and mail it to ``people``."""
    cluster = get_cluster()
    case = step.case
    language = find_language(case.language) or cluster.locale
    fee = None
    topics = []
    if step.fee_minor:
        text = compose_text("reminder_fee", level=step.level)
        fee = charge_costs(actor, get_member(case.member_id), amount_minor=step.fee_minor, text=text, issued_on=on)
        (sending,) = note_sendings(actor, {fee: people})
        topics.append(f"{SENDING_TOPIC}{sending.id}")
    party = party_of(case.member_id)
    country = country_names(language).get(party.country, party.country)
    with force_locale(language):
        reminder = ReminderText(case, level=step.level, fee=fee, language=language, on=on)
        body = reminder.as_letter()
    notice = DunningNotice(
        run_id=run.id,
        member_id=case.member_id,
        level=step.level,
        language=language,
        sent_to=", ".join(person.email for person in people),
        address="\n".join(line for line in (party.name, *party.address.splitlines(), country) if line),
        subject=reminder.subject,
        body=body,
        total_minor=case.total,
        currency=cluster.currency,
        sent_on=on,
        sent_at=clock.now(),
        fee_invoice_id=fee.id if fee is not None else None,
    )
    db.session.add(notice)
    db.session.flush()
    items = [
        DunningItem(notice_id=notice.id, instalment_id=part.instalment_id, level=level, open_minor=part.open_minor)
        for part, level in step.parts
    ]
    db.session.add_all(items)
    others = {part.instalment_id for part in case.parts} - {item.instalment_id for item in items}
    db.session.add_all(DunningMention(notice_id=notice.id, instalment_id=key) for key in sorted(others))
    db.session.flush()
    enclosure = f"{ENCLOSURE}:{reminder.enclosed.id}" if reminder.enclosed else ""
    keys = []
    with force_locale(language):
        for person in people:
            words = reminder.as_mail()
            if person.id is None:  # nobody at that address can sign in
                words["button"] = None
            key = f"dunning:{notice.id}:{person.id or person.email}"
            keys.append(key)
            queue_mail(key=key, to=person.email, user_id=person.id, enclosure=enclosure, **words)
    for topic in [*topics, f"{REMINDER_TOPIC}{notice.id}"]:
        note_told_by(topic, notice_party_of(case.member_id, None), case.name, keys)
    after = {"member": case.code, "level": step.level, "total_minor": case.total}
    after["people"] = [person.id for person in people if person.id is not None]
    record(actor, "dunning.notice_sent", "dunning_notice", notice.id, after=after)


def rewrite_reminder(key: Sequence[str]) -> Words | None:
    """Word the email of a reminder anew as it leaves; None where the member would not be reminded any more."""
    notice = get_notice(int(key[0]))
    today = today_here()
    case = next(iter(list_cases(today, notice.member_id)), None)
    if case is None or not _is_still_wanted(notice, case, today):
        return None
    fee = get_invoice(notice.fee_invoice_id) if notice.fee_invoice_id else None
    words = ReminderText(case, level=notice.level, fee=fee, language=notice.language, on=today).as_mail()
    if case.total != notice.total_minor:
        words["small"] = _(
            "This reminder was originally prepared on %(day)s for %(amount)s. "
            "It has been updated to show the amount overdue today.",
            day=notice.sent_on,
            amount=Money(notice.total_minor, notice.currency),
        )
    return words


def _is_still_wanted(notice: DunningNotice, case: Case, today: date) -> bool:
    if not notice.level:
        return (case.is_paused or not case.held) and case.total > get_policy(today).small_minor
    if case.held or case.total <= get_terms(today).tolerance_minor:
        return False
    # What fell late since was never reminded of, and must not get the words of a later level.
    return any(part.sent for part in case.parts)


def note_posted(actor: Actor, notice: DunningNotice, *, on: date) -> DunningLetter:
    if db.session.get(DunningLetter, notice.id) is not None:
        raise RuleBrokenError(_("This letter has already been posted."))
    made = DunningLetter(notice_id=notice.id, posted_on=on, posted_by_id=actor.user_id or 0, posted_by=actor.name)
    db.session.add(made)
    db.session.flush()
    record(actor, "dunning.letter_posted", "dunning_notice", notice.id, after={"on": on})
    return made
