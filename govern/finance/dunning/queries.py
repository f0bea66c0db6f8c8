"""Reads of reminders: terms, who is due for what, what was sent."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache
from itertools import groupby
from operator import attrgetter
from typing import Any

from sqlalchemy import Select, String, Subquery, and_, cast, exists, func, or_, select, true, union_all
from sqlalchemy.orm import joinedload

from govern.database import fetch
from govern.database.statements import build_once
from govern.extensions import db
from govern.finance.banking.queries.accounts import list_bank_days
from govern.finance.banking.queries.lines import count_received
from govern.finance.dues.models import OpenItem
from govern.finance.dues.queries.accounts import list_standing, open_on, small_amount_on
from govern.finance.dues.queries.reminded import DEBT_ID
from govern.finance.dues.queries.tariffs import find_tariff
from govern.finance.dues.rules.standing import DAYS_TO_PAY
from govern.finance.dunning.models import (
    DunningHold,
    DunningItem,
    DunningLetter,
    DunningMention,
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
    add_notices,
    decide_step,
    known_until,
    levels_of,
    list_behind,
    needs_notice,
    why_bank_is_behind,
)
from govern.finance.dunning.rules.texts import default_text, find_language
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries.invoices import never_cancelled
from govern.finance.invoices.rules.claims import OPENING
from govern.finance.ledger.rules.booking_texts import read_text
from govern.kernel.findings import Finding, of_certified_rows
from govern.kernel.messages import gettext as _
from govern.kernel.periods import period_between
from govern.people.members.queries.register import list_roll, member_card
from govern.people.members.rules.voting_rights import why_no_vote
from govern.services.notifications.models import NoticeParty
from govern.services.notifications.queries import first_taken_at, reached_nobody
from govern.services.notifications.rules.notices import MEMBER_PARTY

SOME = 100
"""Notices shown at once."""
REMINDER_TOPIC = "reminder:"
_no_email_got_out = (DunningNotice.sent_to == "") | reached_nobody(REMINDER_TOPIC, DunningNotice.id)
IS_TO_POST = _no_email_got_out & DunningNotice.id.not_in(select(DunningLetter.notice_id))
_TOPIC = REMINDER_TOPIC + cast(DunningNotice.id, String)
_MAILED_AT = first_taken_at(_TOPIC, MEMBER_PARTY + cast(DunningNotice.member_id, String))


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


@dataclass(frozen=True, slots=True)
class UntoldDebtors:
    """The names of voters that are late, and of whose debt no reminder has got out.

    ``to_notify``: none is written yet. ``waiting``: its email has not left, or its letter is not posted.
    """

    to_notify: Sequence[str] = ()
    waiting: Sequence[str] = ()


def _select_named() -> Subquery:
    """Select notice_id and instalment_id of all that notices name."""
    items = select(DunningItem.notice_id, DunningItem.instalment_id)
    return union_all(items, select(DunningMention.notice_id, DunningMention.instalment_id)).subquery()


def select_reminders_sent() -> Select[*tuple[Any, ...]]:
    """Select for each instalment that a notice names when the mail server took it, and when it was posted."""
    named = _select_named()
    return (
        select(DunningNotice.member_id, named.c.instalment_id, _MAILED_AT.label("mailed_at"), DunningLetter.posted_on)
        .join_from(DunningNotice, named, named.c.notice_id == DunningNotice.id)
        .outerjoin(DunningLetter, DunningLetter.notice_id == DunningNotice.id)
    )


def _select_noticed() -> Subquery:
    """Select member_id and debt_id of what a notice names that has got out, or still will."""
    named = _select_named()
    # An email without a record, as after restoring a backup, is not sent any more and is not listed as a letter.
    is_followed = or_(DunningNotice.sent_to == "", exists().where(NoticeParty.topic == _TOPIC))
    is_posted = DunningNotice.id.in_(select(DunningLetter.notice_id))
    return (
        select(DunningNotice.member_id, DEBT_ID.label("debt_id"))
        .join_from(DunningNotice, named, named.c.notice_id == DunningNotice.id)
        .join(Instalment, Instalment.id == named.c.instalment_id)
        .where(or_(is_followed, is_posted, _MAILED_AT.is_not(None)))
        .distinct()
        .subquery()
    )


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
    sent = (
        select(
            DEBT_ID.label("debt_id"),
            func.max(DunningItem.level).label("level"),
            func.max(DunningNotice.sent_on).label("sent_on"),
        )
        .join_from(DunningItem, DunningNotice, DunningNotice.id == DunningItem.notice_id)
        .join(Instalment, Instalment.id == DunningItem.instalment_id)
        .group_by(DEBT_ID)
        .subquery("sent")
    )
    noticed = _select_noticed()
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
            noticed.c.debt_id.is_not(None).label("has_notice"),
            hold.c.until_on,
            DunningOverride.extra_days,
            DunningOverride.no_fee,
            DunningOverride.language,
        )
        .join_from(OpenItem, Invoice, Invoice.id == OpenItem.invoice_id)
        .join(member_card, member_card.c.id == OpenItem.member_id)
        .join(Instalment, Instalment.id == OpenItem.instalment_id)
        .outerjoin(sent, sent.c.debt_id == DEBT_ID)
        .outerjoin(noticed, and_(noticed.c.member_id == OpenItem.member_id, noticed.c.debt_id == DEBT_ID))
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
            is_paused=bool(to_pay) and not oldest.held and oldest.until_on is not None,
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
        has_notice=row.has_notice,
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
    """Return who would get which reminder on ``on``, and who none and why; six statements, however many members.

    ``cases``: what ``list_cases`` returned for that day, where the caller has it already.
    """
    if cases is None:
        cases = list_cases(on)
    terms = get_terms(on)
    accounts = list_bank_days()
    steps = [decide_step(case, terms, on, currency) for case in cases]
    if passed_over := [step.case.member_id for step in steps if not step.level and needs_notice(step.case, terms, on)]:
        steps = add_notices(steps, _list_voters(passed_over, on))
    return Preview(
        on=on,
        stopped=why_bank_is_behind(accounts, count_received(), terms, on),
        bank_day=known_until(accounts),
        behind=list_behind(accounts, terms, on),
        due=tuple(step for step in steps if step.is_sent),
        others=tuple(step for step in steps if not step.is_sent),
    )


def _list_voters(members: Collection[int], on: date) -> set[int]:
    """Return those of these members that have a vote to lose."""
    return {member.id for member in list_roll(on, members) if not why_no_vote(member)}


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
    owed = select(DEBT_ID).join_from(OpenItem, Instalment).where(open_on(on), OpenItem.to_pay_minor > 0).correlate(None)
    named = _select_named()
    unpaid = select(named.c.notice_id).join(Instalment, Instalment.id == named.c.instalment_id)
    unpaid = unpaid.where(DEBT_ID.in_(owed))
    statement = select(DunningNotice).where(IS_TO_POST, DunningNotice.id.in_(unpaid))
    statement = statement.options(joinedload(DunningNotice.member)).order_by(DunningNotice.id)
    return db.session.scalars(statement.limit(SOME)).all()


def list_untold_cases(on: date) -> list[Case]:
    """Return the voters that are late, and whose vote lasts longer because no reminder has got out."""
    cases = list_cases(on)
    if not cases:
        return []
    untold = [member_id for member_id, standing in list_standing(on).items() if standing.is_untold]
    voters = _list_voters(untold, on) if untold else set()
    return [case for case in cases if case.member_id in voters]


def name_untold_debtors(cases: Sequence[Case]) -> UntoldDebtors:
    return UntoldDebtors(
        to_notify=[case.name for case in cases if case.lacks_notice],
        waiting=[case.name for case in cases if not case.lacks_notice],
    )


def was_last_reminded_by_letter(member_id: int) -> bool:
    latest = select(_no_email_got_out).where(DunningNotice.member_id == member_id).order_by(DunningNotice.id.desc())
    return bool(db.session.scalar(latest.limit(1)))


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
    bare = select(DunningNotice.id).where(DunningNotice.id.not_in(select(_select_named().c.notice_id)))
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
