"""Reads of reminders: terms, who is due for what, what was sent."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache
from itertools import groupby
from operator import attrgetter
from typing import Any

from sqlalchemy import func, select, true
from sqlalchemy.orm import joinedload

from govern.database import fetch
from govern.database.statements import build_once
from govern.extensions import db
from govern.finance.banking.queries.accounts import list_bank_days
from govern.finance.banking.queries.lines import count_received
from govern.finance.dues.models import OpenItem
from govern.finance.dues.queries.accounts import arrears_count_from, open_on, small_amount_on
from govern.finance.dues.queries.invoices import is_overdue
from govern.finance.dues.queries.tariffs import find_tariff
from govern.finance.dues.rules.standing import DAYS_TO_PAY
from govern.finance.dunning.models import (
    DunningHold,
    DunningItem,
    DunningLetter,
    DunningNotice,
    DunningOverride,
    DunningRun,
    DunningTerms,
    DunningText,
)
from govern.finance.dunning.rules.schedule import (
    BankDays,
    Case,
    DunningStep,
    LateInstalment,
    Level,
    Terms,
    decide_step,
    known_until,
    levels_of,
    list_behind,
    why_bank_is_behind,
)
from govern.finance.dunning.rules.texts import default_text, find_language
from govern.finance.invoices.models import Instalment, Invoice, InvoiceSending
from govern.finance.invoices.queries.invoices import WAS_EMAILED, never_cancelled
from govern.finance.invoices.rules.claims import OPENING
from govern.finance.ledger.rules.booking_texts import read_text
from govern.kernel.findings import Finding, of_certified_rows
from govern.kernel.messages import gettext as _
from govern.kernel.periods import period_between
from govern.people.members.models import Member
from govern.people.members.queries.register import member_card, on_the_roll
from govern.services.cluster.queries import day_here
from govern.services.notifications.queries import reached_nobody

SOME = 100
"""Notices shown at once."""
REMINDER_TOPIC = "reminder:"
_no_email_got_out = (DunningNotice.sent_to == "") | reached_nobody(REMINDER_TOPIC, DunningNotice.id)
IS_TO_POST = _no_email_got_out & DunningNotice.id.not_in(select(DunningLetter.notice_id))


@dataclass(frozen=True, slots=True)
class Preview:
    """What sending would do on a day: ``stopped`` says why nothing is sent at all; ``due`` and ``others`` by member."""

    on: date
    stopped: str
    bank_day: date | None
    due: tuple[DunningStep, ...]
    others: tuple[DunningStep, ...]
    behind: BankDays = ()
    """The bank accounts whose statements are too old."""


def get_terms(on: date) -> Terms:
    """Return the terms in force; where none were set, the levels of the year's tariff without fees.

    The small amount, once there is one, takes the place of the tolerance that earlier versions had for reminders alone.
    """
    small = select(small_amount_on(on).label("minor")).subquery()
    newest = select(small.c.minor, DunningTerms).select_from(small).outerjoin(DunningTerms, true())
    small_minor, row = db.session.execute(newest.order_by(DunningTerms.id.desc()).limit(1)).one()
    if row:
        tolerance_minor = row.tolerance_minor if small_minor is None else small_minor
        return Terms(levels_of(row.levels), tolerance_minor, row.bank_days, row.gap_days)
    tariff = find_tariff(on.year)
    days = tariff.reminder_days if tariff is not None else "15,45,75"
    return Terms(tuple(Level(int(one)) for one in days.split(",") if one.strip()), small_minor or 0)


@build_once
def _late(on: date) -> Any:
    # Correcting an invoice does not start its reminders, or their fees, all over again.
    debt_id = func.coalesce(Instalment.original_id, Instalment.id)
    sent = (
        select(
            debt_id.label("debt_id"),
            func.max(DunningItem.level).label("level"),
            func.max(DunningNotice.sent_on).label("sent_on"),
        )
        .join_from(DunningItem, DunningNotice, DunningNotice.id == DunningItem.notice_id)
        .join(Instalment, Instalment.id == DunningItem.instalment_id)
        .group_by(debt_id)
        .subquery("sent")
    )
    hold = (
        select(DunningHold.member_id, func.max(DunningHold.until_on).label("until_on"))
        .where(DunningHold.lifted_at.is_(None), DunningHold.until_on >= on)
        .group_by(DunningHold.member_id)
        .subquery("hold")
    )
    return (
        select(
            OpenItem.instalment_id,
            OpenItem.member_id,
            OpenItem.due_on,
            OpenItem.asked_minor,
            OpenItem.to_pay_minor,
            OpenItem.held,
            Invoice.number,
            Invoice.text,
            Invoice.text_wording,
            Instalment.period_start,
            Instalment.period_end,
            member_card.c.code,
            member_card.c.name,
            func.coalesce(sent.c.level, 0).label("level"),
            sent.c.sent_on,
            hold.c.until_on,
            DunningOverride.extra_days,
            DunningOverride.no_fee,
            DunningOverride.language,
        )
        .join_from(OpenItem, Invoice, Invoice.id == OpenItem.invoice_id)
        .join(member_card, member_card.c.id == OpenItem.member_id)
        .join(Instalment, Instalment.id == OpenItem.instalment_id)
        .outerjoin(sent, sent.c.debt_id == debt_id)
        .outerjoin(hold, hold.c.member_id == OpenItem.member_id)
        .outerjoin(DunningOverride, DunningOverride.member_id == OpenItem.member_id)
        .where(open_on(on), OpenItem.asked_minor > 0, OpenItem.due_on < on)
        .order_by(member_card.c.code, OpenItem.member_id, OpenItem.due_on, OpenItem.instalment_id)
    )


def list_cases(on: date, of_member: int | None = None) -> list[Case]:
    """Return every member that is late on ``on``, or just one, with what it was sent and what stops a reminder."""
    statement = _late(on)
    if of_member is not None:
        statement = statement.where(OpenItem.member_id == of_member)
    read_once = cache(read_text)  # the invoices of a year share one text
    cases = []
    for member_id, group in groupby(db.session.execute(statement), key=attrgetter("member_id")):
        rows = list(group)
        # Nobody is reminded of what a direct debit collects. If that is all, the member is listed with this reason.
        to_pay = [row for row in rows if row.to_pay_minor]
        if to_pay:
            rows = to_pay
        oldest = rows[0]
        case = Case(
            member_id=member_id,
            code=oldest.code,
            name=oldest.name,
            parts=tuple(_late_instalment(row, read_once(row.text, row.text_wording)) for row in rows),
            held=_why_not_reminded(oldest),
            extra_days=oldest.extra_days or 0,
            no_fee=bool(oldest.no_fee),
            language=oldest.language or "",
        )
        cases.append(case)
    return cases


def find_oldest_late(case: Case) -> Invoice | None:
    """Return the oldest of a member's late invoices that Govern issued. Of an imported one it lacks the real paper."""
    statement = (
        select(Invoice)
        .join(Instalment, Instalment.invoice_id == Invoice.id)
        .where(Instalment.id.in_([part.instalment_id for part in case.parts]))
        .where(Invoice.kind != OPENING, Invoice.sequence > 0)
        .order_by(Instalment.due_on, Instalment.id)
    )
    return db.session.scalars(statement.limit(1)).first()


def _late_instalment(row: Any, what: str) -> LateInstalment:
    return LateInstalment(
        instalment_id=row.instalment_id,
        number=row.number,
        what=what,
        due_on=row.due_on,
        open_minor=row.to_pay_minor or row.asked_minor,
        sent=row.level,
        sent_on=row.sent_on,
        period=period_between(row.period_start, row.period_end),
    )


def _why_not_reminded(row: Any) -> str:
    if not row.to_pay_minor:
        return _("The amount is being collected by direct debit.")
    if row.held:
        return _("Reminders are paused, because the member has been given more time.")
    if row.until_on is not None:
        return _("Paused until %(day)s.", day=row.until_on)
    return ""


def preview(on: date, currency: str, cases: Sequence[Case] | None = None) -> Preview:
    """Return who would get which reminder on ``on``, and who none and why; five statements, however many members.

    ``cases``: what ``list_cases`` returned for that day, where the caller has it already.
    """
    if cases is None:
        cases = list_cases(on)
    terms = get_terms(on)
    accounts = list_bank_days()
    steps = [decide_step(case, terms, on, currency) for case in cases]
    return Preview(
        on=on,
        stopped=why_bank_is_behind(accounts, count_received(), terms, on),
        bank_day=known_until(accounts),
        behind=list_behind(accounts, terms, on),
        due=tuple(step for step in steps if step.level),
        others=tuple(step for step in steps if not step.level),
    )


def bank_known_until() -> date | None:
    """Return the day up to which the statements of every account are in; None while one has none."""
    return known_until(list_bank_days())


def why_stopped(on: date) -> str:
    """Say why nobody is reminded or proposed for exclusion on a day; "" when the bank is up to date."""
    return why_bank_is_behind(list_bank_days(), count_received(), get_terms(on), on)


def list_held_back(on: date) -> set[int]:
    """Return the late members that cannot be reminded now: all while the bank is behind, or else the paused ones."""
    is_stopped = bool(why_stopped(on))
    return {case.member_id for case in list_cases(on) if is_stopped or case.held}


def find_text(level: int, language: str) -> tuple[str, str]:
    """Return subject and text of a level: the cluster's own in this language, else in any other, else Govern's."""
    texts = db.session.scalars(select(DunningText).where(DunningText.level == level).order_by(DunningText.id)).all()
    if not texts:
        return default_text(level)
    text = next((text for text in texts if find_language(text.language) == find_language(language)), texts[0])
    return text.subject, text.body


def list_texts() -> Sequence[DunningText]:
    return db.session.scalars(select(DunningText).order_by(DunningText.level, DunningText.language)).all()


def list_notices(member_id: int | None = None) -> Sequence[DunningNotice]:
    """Return the latest reminders, newest first; of one member, or of all."""
    statement = select(DunningNotice).options(joinedload(DunningNotice.member))
    if member_id is not None:
        statement = statement.where(DunningNotice.member_id == member_id)
    return db.session.scalars(statement.order_by(DunningNotice.id.desc()).limit(SOME)).all()


def list_letters(on: date) -> Sequence[DunningNotice]:
    """Return the reminders that reached nobody by email and are neither posted nor paid yet, oldest first."""
    owed = select(OpenItem.instalment_id).where(open_on(on), OpenItem.to_pay_minor > 0)
    unpaid = select(DunningItem.notice_id).where(DunningItem.instalment_id.in_(owed))
    statement = select(DunningNotice).where(IS_TO_POST, DunningNotice.id.in_(unpaid))
    statement = statement.options(joinedload(DunningNotice.member)).order_by(DunningNotice.id)
    return db.session.scalars(statement.limit(SOME)).all()


def list_untold_debtors(on: date) -> dict[int, str]:
    """Return, by id, the names of members with an overdue bill of which no email has told them.

    A bill that was posted counts only if that was before it fell due, so that posting it today hides nobody.
    """
    # Nobody knows how an imported bill was sent.
    issued_here = select(Invoice.id).where(Invoice.kind != OPENING, Invoice.sequence > 0)
    emailed = select(InvoiceSending.invoice_id).where(WAS_EMAILED)
    reminded = select(DunningItem.instalment_id).join(DunningNotice).where(~_no_email_got_out)
    posted = select(func.min(InvoiceSending.sent_at)).where(
        InvoiceSending.invoice_id == OpenItem.invoice_id, InvoiceSending.by_post
    )
    # A fee is charged by its reminder, and goes out with it.
    fees = select(DunningNotice.fee_invoice_id).where(DunningNotice.fee_invoice_id.is_not(None))
    statement = (
        select(Member.id, Member.name, OpenItem.due_on, posted.scalar_subquery().label("posted_at"))
        .join_from(OpenItem, OpenItem.member)
        .where(on_the_roll(on), open_on(on), is_overdue(on), OpenItem.instalment_id.not_in(reminded))
        .where(OpenItem.invoice_id.in_(issued_here), OpenItem.invoice_id.not_in(emailed))
        .where(OpenItem.invoice_id.not_in(fees.where(~IS_TO_POST)))
        .order_by(Member.code)
    )
    untold = {}
    for item in db.session.execute(statement):
        if item.posted_at is None or day_here(item.posted_at) > item.due_on:
            untold[item.id] = item.name
    return untold


def find_letter(notice_id: int) -> DunningLetter | None:
    """Return when the reminder was posted as a letter, and by whom; None if it was not."""
    return db.session.get(DunningLetter, notice_id)


def list_runs() -> Sequence[DunningRun]:
    return db.session.scalars(select(DunningRun).order_by(DunningRun.id.desc()).limit(5)).all()


def get_notice(notice_id: int) -> DunningNotice:
    return fetch(DunningNotice, notice_id)


def get_hold(hold_id: int) -> DunningHold:
    return fetch(DunningHold, hold_id)


def find_override(member_id: int) -> DunningOverride | None:
    """Return the member's exceptions from the terms of reminders, or None."""
    return db.session.get(DunningOverride, member_id)


def list_holds(member_id: int) -> Sequence[DunningHold]:
    of_member = select(DunningHold).where(DunningHold.member_id == member_id)
    return db.session.scalars(of_member.order_by(DunningHold.id.desc())).all()


def oldest_late(on: date, days: int) -> list[OpenItem]:
    """Return the oldest item of each member that is to pay since more than ``days`` and has no hold, by code."""
    late = (
        select(OpenItem).join(OpenItem.member).where(open_on(on), is_overdue(on - timedelta(days=days)), ~OpenItem.held)
    )
    late = late.where(OpenItem.due_on >= arrears_count_from(OpenItem.member_id, on))
    items = db.session.scalars(late.order_by(Member.code, OpenItem.due_on, OpenItem.instalment_id))
    return [next(own) for _member_id, own in groupby(items, key=attrgetter("member_id"))]


def list_lately_deferred(on: date) -> set[int]:
    """Return the instalments of which something was deferred until less than ``DAYS_TO_PAY`` days ago."""
    statement = select(OpenItem.instalment_id).where(
        OpenItem.deferred_until.is_not(None),
        OpenItem.until_on > on - timedelta(days=DAYS_TO_PAY),
        OpenItem.until_on <= on,
    )
    return set(db.session.scalars(statement))


def check_reminders() -> Finding:
    """Verify that every finished run sent as many reminders as it says, and that each reminds of something."""
    sent = (
        select(DunningNotice.run_id, func.count().label("count")).group_by(DunningNotice.run_id).subquery("sent_by_run")
    )
    wrong = select(DunningRun.id).outerjoin(sent, sent.c.run_id == DunningRun.id)
    wrong = wrong.where(DunningRun.ended_at.is_not(None), DunningRun.notices != func.coalesce(sent.c.count, 0))
    faults = [f"Sending {key} of reminders did not send what it says." for key in db.session.scalars(wrong)]
    bare = select(DunningNotice.id).where(DunningNotice.id.not_in(select(DunningItem.notice_id)))
    faults += [f"Reminder {key} reminds of nothing." for key in db.session.scalars(bare.order_by(DunningNotice.id))]
    count = db.session.scalars(select(func.count()).select_from(DunningNotice)).one()
    return Finding("reminders: sent once, each for what was late", count, tuple(of_certified_rows(faults)))


def list_needless_fees(members: Collection[int]) -> list[Invoice]:
    """Return the fees for reminders that these members would not have had, as their accounts now stand."""
    charged = (
        select(DunningNotice, Invoice)
        .join(Invoice, Invoice.id == DunningNotice.fee_invoice_id)
        .where(DunningNotice.member_id.in_(members), never_cancelled())
        .order_by(DunningNotice.id)
    )
    needless: list[Invoice] = []
    for notice, fee in db.session.execute(charged).all():
        late = select(func.coalesce(func.sum(OpenItem.to_pay_minor), 0)).where(
            OpenItem.member_id == notice.member_id,
            open_on(notice.sent_on),
            OpenItem.due_on < notice.sent_on,
            # A needless fee is no reason for the next one.
            OpenItem.invoice_id.not_in([earlier.id for earlier in needless]),
        )
        if db.session.scalars(late).one() <= get_terms(notice.sent_on).tolerance_minor:
            needless.append(fee)
    return needless
