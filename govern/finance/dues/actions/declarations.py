"""Figures members declare and the secretariat approves; reliefs one person proposes and another approves."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.actions.accounts import book_alone, reckon_anew
from govern.finance.dues.actions.notices import has_vote
from govern.finance.dues.actions.payments import check_write_off, start_deferral, write_off
from govern.finance.dues.actions.requests import reschedule, tell_granted, tell_refused
from govern.finance.dues.actions.tariffs import renew_unbilled
from govern.finance.dues.models import Assessment, DuesRequest, InvoicePlan, Relief, UnitDeclaration
from govern.finance.dues.queries.accounts import has_waiting_plan, standing_of
from govern.finance.dues.queries.declarations import first_day_of
from govern.finance.dues.queries.tariffs import engine_of, find_tariff, found_day
from govern.finance.dues.queries.years import Missing
from govern.finance.dues.rules.declarations import (
    AT_ASSESSMENT,
    DeclarationState,
    ReliefKind,
    check_relief,
    check_second_person,
)
from govern.finance.invoices.actions import agree_plan, check_plan
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries import get_invoice
from govern.finance.invoices.rules import Parts
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.actions.register import report_units
from govern.people.members.models import Member
from govern.people.members.queries.register import get_card, get_member
from govern.people.members.rules import LAST_YEAR
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tariffs.payers import FOUNDED, NUMBER, Facts, ungrouped

LONGEST = 200


def declare_units(  # noqa: PLR0913 - the fields of a declaration
    actor: Actor, member: Member, *, year: int, unit: str, value: str, evidence: str, on: date
) -> UnitDeclaration:
    """The member says how many ``unit`` it has in ``year``, or what it is from that year on; it bills once approved.

    InputError for what nobody can have. A later declaration of the same stands beside the earlier one.
    """
    name, value = engine.slug(unit), ungrouped(value.strip())
    if not name or not value or len(value) > LONGEST:
        raise InputError(_("Type the figure."))
    tariff = find_tariff(year)
    lasts = tariff is not None and _checked(engine_of(tariff), member, year, name, value)
    made = UnitDeclaration(
        member_id=member.id,
        year=year,
        unit=name,
        value=value.replace(",", "") if NUMBER.fullmatch(value) else value,
        lasts=lasts,
        evidence=evidence,
        declared_on=on,
        declared_by_id=actor.user_id or 0,
        declared_by=actor.name,
        state=DeclarationState.DECLARED,
    )
    db.session.add(made)
    db.session.flush()
    after = {"member": member.code, "year": year, "unit": name, "value": made.value, "evidence": evidence}
    record(actor, "units.declared", "unit_declaration", made.id, after=after)
    return made


def record_figure(  # noqa: PLR0913 - the fields of a declaration
    actor: Actor, member: Member, *, year: int, unit: str, value: str, evidence: str, on: date
) -> UnitDeclaration:
    """What the secretariat knows of a member by its evidence: it bills at once."""
    if not evidence.strip():
        raise InputError(_("Name the licence, the letter or the register that shows it."))
    made = declare_units(actor, member, year=year, unit=unit, value=value, evidence=evidence, on=on)
    return approve_units(actor, made, on=on)


def record_missing(actor: Actor, typed: Sequence[tuple[Missing, str]], *, year: int, on: date) -> None:
    """Record what was typed for figures that a year still needs, all or none.

    InputError naming each member whose figure nobody can have.
    """
    faults = []
    for one, value in typed:
        payer = one.gap.payer
        same = value == one.last
        evidence = _("As in %(year)s", year=one.last_year) if same else _("Typed when %(year)s was billed", year=year)
        try:
            record_figure(
                actor,
                get_member(payer.member_id),
                year=year,
                unit=one.gap.key,
                value=value,
                evidence=in_cluster_language(evidence),
                on=on,
            )
        except InputError as refused:
            faults += [f"{payer.who}: {fault}" for fault in refused.faults]
    if faults:
        raise InputError(faults)


def _checked(made: engine.Tariff, member: Member, year: int, name: str, value: str) -> bool:
    """Whether what is declared is a fact that lasts; InputError for a figure or a day nobody can have."""
    if name == FOUNDED and found_day(value) is None:
        raise InputError(_("Type the day of founding, such as 2019-05-31."))
    lasts = name in engine.facts_read(made)
    if not lasts:
        Facts(made, engine.Payer(member.code, member.name, facts={name: value}), year).declared(name)
    return lasts


def approve_units(actor: Actor, made: UnitDeclaration, *, on: date) -> UnitDeclaration:
    """The declared figure bills from now on; one approved before for the same year and unit is replaced."""
    if made.state is not DeclarationState.DECLARED:
        raise RuleBrokenError(_("This figure was answered already."))
    same = select(UnitDeclaration).filter_by(member_id=made.member_id, year=made.year, unit=made.unit)
    for one in db.session.scalars(same.filter_by(state=DeclarationState.APPROVED)):
        one.state = DeclarationState.REPLACED
    db.session.flush()
    _answer(actor, made, DeclarationState.APPROVED, on, "")
    card = get_card(made.member_id)
    if card.category.unit and made.unit in engine.names_of_count(card.category.unit) and made.value.isdigit():
        report_units(
            actor,
            card.member,
            year=made.year,
            units=int(made.value),
            evidence=made.evidence,
            reported_on=made.declared_on,
        )
    _compute_again(actor, made.member_id, made.year, LAST_YEAR if made.lasts else made.year)
    return made


def _compute_again(actor: Actor, member_id: int, first: int, last: int) -> None:
    """Bring the member's dues of these years up to date where no invoice asks for them yet."""
    years = select(Assessment.year).where(Assessment.member_id == member_id, Assessment.year.between(first, last))
    for year in db.session.scalars(years.order_by(Assessment.year)).all():
        renew_unbilled(actor, year, member_id)


def query_units(actor: Actor, made: UnitDeclaration, *, remark: str, on: date) -> None:
    """Ask the member about a figure; it does not bill, and the member declares again."""
    if made.state is not DeclarationState.DECLARED:
        raise RuleBrokenError(_("This figure was answered already."))
    if not remark.strip():
        raise RuleBrokenError(_("Type your question; the member reads it."))
    _answer(actor, made, DeclarationState.QUERIED, on, remark)


def _answer(actor: Actor, made: UnitDeclaration, state: DeclarationState, on: date, remark: str) -> None:
    made.state, made.decided_by_id, made.decided_by = state, actor.user_id, actor.name
    made.decided_on, made.remark = on, remark.strip()
    db.session.flush()
    after = {"state": state.value, "unit": made.unit, "value": made.value, "remark": made.remark}
    record(actor, f"units.{state.value}", "unit_declaration", made.id, after=after)


def propose_relief(  # noqa: PLR0913 - the fields of a relief
    actor: Actor,
    member: Member,
    *,
    kind: ReliefKind,
    valid_from: date,
    valid_to: date,
    reason: str,
    percent: int = 0,
    amount_minor: int = 0,
    parts: int = 0,
) -> Relief:
    """A relief for a member that holds once a second person approves it, and ends by itself after ``valid_to``."""
    check_relief(kind, percent, amount_minor, valid_from, valid_to)
    if not reason.strip():
        raise RuleBrokenError(_("Say why; the reason is shown with the dues."))
    if kind is ReliefKind.WRITE_OFF:
        check_write_off(member, amount_minor)
    made = Relief(
        member_id=member.id,
        kind=kind,
        percent=percent,
        amount_minor=amount_minor,
        parts=parts,
        valid_from=valid_from,
        valid_to=valid_to,
        reason=reason.strip(),
        proposed_by_id=actor.user_id or 0,
        proposed_by=actor.name,
        proposed_at=clock.now(),
    )
    db.session.add(made)
    db.session.flush()
    size = {"kind": kind.value, "percent": percent, "amount_minor": amount_minor, "parts": parts}
    after = {"member": member.code, **size, "from": valid_from, "to": valid_to, "reason": made.reason}
    record(actor, "relief.proposed", "relief", made.id, after=after)
    return made


def propose_plan(actor: Actor, invoice: Invoice, parts: Parts, *, document: str) -> Relief:
    """Other instalments for an invoice, agreed in ``document``; they hold once a second person approves them.

    What was paid stays paid: the parts sum to the whole invoice, so name what is settled as the first of them.
    """
    book_alone()
    check_plan(invoice, parts, document)
    if has_waiting_plan(invoice):
        raise RuleBrokenError(_("Another plan for this invoice waits for approval. Refuse it first."))
    made = propose_relief(
        actor,
        get_member(invoice.member_id),
        kind=ReliefKind.PLAN,
        valid_from=parts[0][0],
        valid_to=parts[-1][0],
        reason=document,
        amount_minor=invoice.amount_minor,
        parts=len(parts),
    )
    db.session.add(InvoicePlan(relief_id=made.id, invoice_id=invoice.id, parts=canonical_text(list(parts))))
    db.session.flush()
    return made


def take_up(actor: Actor, request: DuesRequest, member: Member) -> Relief:
    """The first of two persons is for what a member asks; it holds once a second one approves."""
    book_alone()
    db.session.refresh(request)
    if request.relief_id is not None or request.closed_at is not None:
        raise RuleBrokenError(_("This request is decided already."))
    made = propose_relief(
        actor,
        member,
        kind=request.kind,
        valid_from=request.valid_from,
        valid_to=request.valid_to,
        reason=request.reason,
        percent=request.percent,
        amount_minor=standing_of(member.id, today_here()).overdue_minor if request.kind is ReliefKind.PLAN else 0,
        parts=request.parts,
    )
    request.relief = made
    db.session.flush()
    return made


def approve_relief(actor: Actor, made: Relief) -> Relief:
    """The relief holds; a plan replaces the instalments of its invoice, or all that are late.

    NotAllowedError for the person who proposed it, RuleBrokenError when it was answered.
    """
    _check_open(made)
    check_second_person(actor.user_id or 0, made.proposed_by_id)
    had_vote = has_vote(made.member_id, first_day_of(made, today_here()))
    made.approved_by_id, made.approved_by, made.approved_at = actor.user_id or 0, actor.name, clock.now()
    db.session.flush()
    record(actor, "relief.approved", "relief", made.id, after={"proposed_by": made.proposed_by})
    if (plan := db.session.get(InvoicePlan, made.id)) is not None:
        document = f"{made.reason}, approved by {made.approved_by}"
        agree_plan(actor, get_invoice(plan.invoice_id), plan.instalments, on=today_here(), document=document)
    elif made.kind is ReliefKind.PLAN:
        reschedule(actor, made, on=today_here())
    elif made.kind is ReliefKind.WAIVER:
        start_deferral(actor, made)
    elif made.kind is ReliefKind.WRITE_OFF:
        write_off(actor, made)
    elif made.kind in AT_ASSESSMENT:
        _compute_again(actor, made.member_id, made.valid_from.year, made.valid_to.year)
    reckon_anew([made.member_id])
    if made.kind not in AT_ASSESSMENT:  # those change what will be billed, and the invoice says so
        tell_granted(made, had_vote=had_vote)
    return made


def refuse_relief(actor: Actor, made: Relief) -> None:
    """The relief does not hold; whoever proposed it may withdraw it the same way."""
    _check_open(made)
    made.refused_at = clock.now()
    db.session.flush()
    record(actor, "relief.refused", "relief", made.id)
    tell_refused(made)


def _check_open(made: Relief) -> None:
    book_alone()
    db.session.refresh(made)
    if made.approved_at is not None or made.refused_at is not None:
        raise RuleBrokenError(_("This relief was answered already."))
