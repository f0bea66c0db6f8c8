"""Reminding: terms, texts, exceptions, and sending, which happens in the worker."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import groupby
from operator import attrgetter
from typing import Any

from flask_babel import force_locale
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.accounts import book_alone
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.models import OpenItem
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.dues.queries.tariffs import find_tariff
from govern.finance.dunning import signals
from govern.finance.dunning.mails import ReminderText
from govern.finance.dunning.models import (
    DunningHold,
    DunningItem,
    DunningLetter,
    DunningNotice,
    DunningOverride,
    DunningRun,
    DunningTerms,
    DunningText,
    ExclusionProposal,
)
from govern.finance.dunning.queries import (
    get_notice,
    get_terms,
    list_cases,
    list_lately_deferred,
    oldest_late,
    preview,
    why_stopped,
)
from govern.finance.dunning.rules import (
    DunningStep,
    Terms,
    check_language,
    check_terms,
    check_text,
    find_language,
    levels_text,
)
from govern.finance.invoices.actions import ENCLOSURE, note_sendings
from govern.finance.invoices.queries import get_invoice
from govern.finance.invoices.queries.papers import party_of
from govern.finance.invoices.queries.payers import Contact, contacts_of
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Capacity
from govern.kernel.countries import country_names
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, get_cluster, in_cluster_language, today_here
from govern.services.jobs.actions import enqueue
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Words

SEND_JOB = "dunning.send"
LONGEST = 200


@dataclass(frozen=True, slots=True)
class Exclusion:
    """A member late enough for its exclusion to be proposed; ``instalment_id`` is what is late longest."""

    member_id: int
    name: str
    instalment_id: int
    days_late: int


def set_terms(actor: Actor, terms: Terms) -> None:
    """New terms from now on; earlier ones stay on record."""
    check_terms(terms)
    levels = levels_text(terms.levels)
    values = {"tolerance_minor": terms.tolerance_minor, "bank_days": terms.bank_days, "gap_days": terms.gap_days}
    row = DunningTerms(levels=levels, **values, user_id=actor.user_id or 0, recorded_at=clock.now())
    db.session.add(row)
    db.session.flush()
    record(actor, "dunning.terms_set", "dunning_terms", row.id, after=values | {"levels": levels})


def set_text(actor: Actor, *, level: int, language: str, subject: str, body: str) -> None:
    """The cluster's own text of a level in a language, instead of the one before."""
    check_text(subject, body)
    language = check_language(language)
    texts = db.session.scalars(select(DunningText).where(DunningText.level == level))
    text = next((one for one in texts if find_language(one.language) == language), None) or DunningText(level=level)
    text.language, text.subject, text.body = language, subject.strip(), body.replace("\r\n", "\n").strip() + "\n"
    db.session.add(text)
    db.session.flush()
    after = {"level": level, "language": language, "subject": text.subject, "body": text.body}
    record(actor, "dunning.text_set", "dunning_text", text.id, after=after)


def set_override(actor: Actor, member: Member, *, extra_days: int, language: str, no_fee: bool) -> None:
    if extra_days < 0:
        raise InputError(_("Extra days cannot be below 0."))
    language = check_language(language) if language else ""
    row = db.session.get(DunningOverride, member.id) or DunningOverride(member_id=member.id)
    row.extra_days, row.language, row.no_fee = extra_days, language, no_fee
    db.session.add(row)
    db.session.flush()
    after = {"extra_days": extra_days, "language": language, "no_fee": no_fee}
    record(actor, "dunning.override_set", "member", member.id, after=after)


def hold(actor: Actor, member: Member, *, until_on: date, reason: str, today: date) -> DunningHold:
    """No notice to ``member`` up to ``until_on``. The vote is not touched: that needs a relief of two persons."""
    if not reason.strip():
        raise InputError(_("Say why reminders are paused."))
    if until_on < today:
        raise InputError(_("Choose a day after today."))
    values = {"member_id": member.id, "until_on": until_on, "reason": reason.strip()[:LONGEST]}
    row = DunningHold(**values, set_at=clock.now(), set_by_id=actor.user_id or 0, set_by=actor.name)
    db.session.add(row)
    db.session.flush()
    record(actor, "dunning.held", "member", member.id, after=values)
    return row


def lift(actor: Actor, held: DunningHold) -> None:
    if held.lifted_at is not None:
        raise RuleBrokenError(_("This pause has already ended."))
    held.lifted_at = clock.now()
    db.session.flush()
    record(actor, "dunning.lifted", "member", held.member_id, after={"hold": held.id})


def ask_sending(actor: Actor) -> DunningRun:
    """Have the worker send what is due. RuleBrokenError while the bank is not known well enough, or nothing is due."""
    book_alone()
    found = preview(today_here(), get_cluster().currency)
    if found.stopped:
        raise RuleBrokenError(found.stopped)
    if not found.due:
        raise RuleBrokenError(_("Nobody gets a reminder today."))
    if db.session.scalar(select(DunningRun.id).where(DunningRun.ended_at.is_(None))) is not None:
        raise RuleBrokenError(_("Reminders are already being sent."))
    run = DunningRun(asked_at=clock.now(), asked_by_id=actor.user_id or 0, asked_by=actor.name, bank_day=found.bank_day)
    db.session.add(run)
    db.session.flush()
    record(actor, "dunning.asked", "dunning_run", run.id, after={"due": len(found.due), "bank_day": found.bank_day})
    enqueue(f"dunning:{run.id}", SEND_JOB, {"run": run.id})
    return run


def send_in_worker(arguments: Mapping[str, Any]) -> None:
    """The job: send what is due now, all or nothing; a second time it finds the run ended and does nothing."""
    book_alone()
    run = db.session.get_one(DunningRun, arguments["run"], with_for_update=True)
    if run.ended_at is not None:
        return
    actor = Actor(run.asked_by_id, run.asked_by, Capacity.STAFF)
    on = today_here()
    found = preview(on, get_cluster().currency)
    if not found.stopped:
        contacts = contacts_of([one.case.member_id for one in found.due], on)
        for one in found.due:
            _send(actor, run, one, contacts.get(one.case.member_id, []), on)
        run.notices = len(found.due)
    run.ended_at, run.outcome = clock.now(), in_cluster_language(found.stopped)
    db.session.flush()
    record(actor, "dunning.sent", "dunning_run", run.id, after={"notices": run.notices, "stopped": run.outcome})


def _send(actor: Actor, run: DunningRun, one: DunningStep, people: list[Contact], on: date) -> None:
    cluster, case = get_cluster(), one.case
    language = find_language(case.language) or cluster.locale
    fee = None
    enclosure = ""
    if one.fee_minor:
        text = f"Fee for reminder {one.level}"
        fee = charge_costs(actor, get_member(case.member_id), amount_minor=one.fee_minor, text=text, issued_on=on)
        enclosure = f"{ENCLOSURE}:{fee.id}"
        note_sendings(actor, {fee: people})
    party = party_of(case.member_id)
    country = country_names(language).get(party.country, party.country)
    with force_locale(language):
        reminder = ReminderText(case, level=one.level, fee=fee, language=language, on=on)
        body = reminder.as_letter()
    notice = DunningNotice(
        run_id=run.id,
        member_id=case.member_id,
        level=one.level,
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
        for part, level in one.parts
    ]
    db.session.add_all(items)
    db.session.flush()
    with force_locale(language):
        for person in people:
            words = reminder.as_mail()
            if person.id is None:  # nobody at that address can sign in
                words["button"] = None
            key = f"dunning:{notice.id}:{person.id or person.email}"
            queue_mail(key=key, to=person.email, user_id=person.id, enclosure=enclosure, **words)
    after = {"member": case.code, "level": one.level, "total_minor": case.total}
    after["people"] = [person.id for person in people if person.id is not None]
    record(actor, "dunning.notice_sent", "dunning_notice", notice.id, after=after)


def rewrite_reminder(key: Sequence[str]) -> Words | None:
    """Word the email of a reminder anew as it leaves; None where the member would not be reminded any more."""
    notice = get_notice(int(key[0]))
    today = today_here()
    case = next(iter(list_cases(today, notice.member_id)), None)
    if case is None or case.held or case.total <= get_terms(today).tolerance_minor:
        return None
    # What fell late since was never reminded of, and must not get the words of a later level.
    if not any(part.sent for part in case.parts):
        return None
    fee = get_invoice(notice.fee_invoice_id) if notice.fee_invoice_id else None
    words = ReminderText(case, level=notice.level, fee=fee, language=notice.language, on=today).as_mail()
    if case.total != notice.total_minor:
        words["small"] = _(
            "This reminder was written on %(day)s for %(amount)s. It now says what is late today.",
            day=notice.sent_on,
            amount=Money(notice.total_minor, notice.currency),
        )
    return words


def note_posted(actor: Actor, notice: DunningNotice, *, on: date) -> DunningLetter:
    if db.session.get(DunningLetter, notice.id) is not None:
        raise RuleBrokenError(_("This letter was already posted."))
    made = DunningLetter(notice_id=notice.id, posted_on=on, posted_by_id=actor.user_id or 0, posted_by=actor.name)
    db.session.add(made)
    db.session.flush()
    record(actor, "dunning.letter_posted", "dunning_notice", notice.id, after={"on": on})
    return made


def propose_exclusions(_arguments: Mapping[str, Any] | None = None) -> None:
    """Once a day: bring members later than the tariff allows to those who decide, once for the same instalment.

    Nobody while the bank is not up to date: it may have been paid.
    """
    if find_cluster() is None:  # not founded yet
        return
    today = today_here()
    tariff = find_tariff(today.year)
    if tariff is None or why_stopped(today):
        return
    known, now = set(db.session.scalars(select(ExclusionProposal.instalment_id))), clock.now()
    # When a deferral ends its sum is very late at once, and the member has had no time to answer.
    spared = known | list_lately_deferred(today)
    found = [row for row in oldest_late(today, tariff.exclude_after_days) if row.instalment_id not in spared]
    late = [_exclusion(item, today) for item in found]
    for one in late:
        values = {"instalment_id": one.instalment_id, "member_id": one.member_id, "days_late": one.days_late}
        db.session.add(ExclusionProposal(**values, proposed_at=now))
        record(SYSTEM, "exclusion.proposed", "member", one.member_id, after=values)
    db.session.flush()
    if late:
        signals.exclusions_proposed.send(SYSTEM, late)


def _exclusion(item: OpenItem, today: date) -> Exclusion:
    return Exclusion(item.member_id, item.member.name, item.instalment_id, (today - item.due_on).days)


def withdraw_exclusions() -> list[tuple[list[int], list[Exclusion]]]:
    """Take back each proposal whose ground has gone; it can be made again.

    Returns, for each round that lost one, all its instalments and the proposals that still stand.
    """
    proposals = db.session.scalars(select(ExclusionProposal).order_by(ExclusionProposal.proposed_at)).all()
    if not proposals:
        return []
    today, changed = today_here(), []
    late = {item.instalment_id: item for item in list_open_items(today) if item.to_pay_minor and not item.held}
    for _at, group in groupby(proposals, key=attrgetter("proposed_at")):
        made = {one.instalment_id: one for one in group}
        gone = [one for key, one in made.items() if key not in late or late[key].member_id != one.member_id]
        for one in gone:
            record(SYSTEM, "exclusion.withdrawn", "member", one.member_id, after={"instalment_id": one.instalment_id})
            db.session.delete(one)
        if gone:
            changed.append((list(made), [_exclusion(late[key], today) for key, one in made.items() if one not in gone]))
    db.session.flush()
    return changed
