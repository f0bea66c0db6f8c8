"""Figures members declare and the secretariat approves; reliefs one person proposes and another approves."""

from collections.abc import Collection
from dataclasses import replace
from datetime import date

from sqlalchemy import select

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts, store_open_items
from govern.finance.dues.actions.assessing import follow_changes
from govern.finance.dues.actions.former_figures import keep_former_figure
from govern.finance.dues.actions.movements import start_deferral
from govern.finance.dues.actions.notices import has_vote
from govern.finance.dues.actions.reducing import book_reduction, check_still_wanted
from govern.finance.dues.actions.requests import reschedule, tell_granted, tell_refused
from govern.finance.dues.models import Assessment, DuesRequest, InvoicePlan, Relief, UnitDeclaration
from govern.finance.dues.queries.accounts import has_waiting_plan, standing_of
from govern.finance.dues.queries.declarations import find_document_asking, first_day_of
from govern.finance.dues.queries.payers import found_day
from govern.finance.dues.queries.tariffs import engine_of, find_tariff
from govern.finance.dues.rules.declarations import AT_ASSESSMENT, DeclarationState, ReliefKind, check_relief
from govern.finance.dues.rules.figures import label_of
from govern.finance.dues.second_person import describe_relief
from govern.finance.invoices.actions.issuing import agree_plan, check_plan
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.invoices.rules.claims import Parts
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.people.members.actions.register import report_units
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.units import LAST_YEAR
from govern.second_person import check_second_person
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.tariffs.payers import CONTINENTAL, FOUNDED, NUMBER, Facts, ungrouped, with_decimal_point
from govern.tariffs.reading import is_money

LONGEST = 200


def declare_units(  # noqa: PLR0913 - the fields of a declaration
    actor: Actor,
    member: Member,
    *,
    year: int,
    unit: str,
    value: str,
    evidence: str,
    on: date,
    document: engine.Tariff | None = None,
    valid_from: date | None = None,
) -> UnitDeclaration:
    """Record how many ``unit`` a member has in ``year``, or a fact about it that holds from that year on.

    Dues rest on it only once the secretariat approves it. Raises InputError for a value that nobody can have.
    ``document``: the tariff or draft that asks for it, if that is known. ``valid_from``: the day of that year
    from which it holds; without one, it holds for all of it.
    """
    if valid_from is not None and valid_from.year != year:
        raise InputError(_("Enter a date in %(year)s.", year=year))
    name = engine.slug(unit)
    value = ungrouped(value.strip())
    if not name or not value or len(value) > LONGEST:
        raise InputError(_("Enter the figure."))
    document = document or find_document_asking(name, year)
    lasts = False
    if document is not None:
        lasts = _check_declared_value(document, member, year, name, value)
    # A number is stored without its separators of thousands.
    if not lasts and is_money(name) and CONTINENTAL.fullmatch(value):
        value = with_decimal_point(value)
    elif NUMBER.fullmatch(value):
        value = value.replace(",", "")
    declaration = UnitDeclaration(
        member_id=member.id,
        year=year,
        unit=name,
        label=label_of(name, member.category.unit, document),
        value=value,
        lasts=lasts,
        valid_from=valid_from,
        evidence=evidence,
        declared_on=on,
        declared_by_id=actor.user_id or 0,
        declared_by=actor.name,
        state=DeclarationState.DECLARED,
    )
    db.session.add(declaration)
    db.session.flush()
    after = {"member": member.code, "year": year, "unit": name, "value": value, "evidence": evidence}
    if valid_from is not None:
        after["valid_from"] = valid_from
    record(actor, "units.declared", "unit_declaration", declaration.id, after=after)
    return declaration


def _check_declared_value(document: engine.Tariff, member: Member, year: int, name: str, value: str) -> bool:
    """Refuse a figure or a day that nobody can have. Return whether the value is a fact that lasts beyond the year."""
    if name == FOUNDED and found_day(value) is None:
        raise InputError(_("Enter the founding date, such as 2019-05-31."))
    if name in engine.facts_read(document):
        return True
    # Reading the figure as the tariff will raises the InputError that the assessment would raise later.
    payer = engine.Payer(member.code, member.name, facts={name: value})
    Facts(document, payer, year).declared(name)
    return False


def approve_units(actor: Actor, declaration: UnitDeclaration, *, on: date) -> UnitDeclaration:
    """Approve a declared figure, so that dues rest on it. It replaces one approved for the same year and unit."""
    store_approval(actor, declaration, on=on)
    follow_figures(actor, years_touched(declaration))
    return declaration


def store_approval(actor: Actor, declaration: UnitDeclaration, *, on: date) -> None:
    """Approve a figure without computing any dues again. The caller goes on to ``follow_figures``."""
    if declaration.state is not DeclarationState.DECLARED:
        raise RuleBrokenError(_("This figure has already been dealt with."))
    member = get_member(declaration.member_id)
    counted = member.category.unit
    is_own_count = bool(counted) and declaration.unit in engine.names_of_label(counted)
    names = engine.names_of_label(counted) if is_own_count else {declaration.unit}
    keep_former_figure(member.id, names, declaration.value, declaration.valid_from or date(declaration.year, 1, 1))
    approved_before = select(UnitDeclaration).filter_by(
        member_id=declaration.member_id, year=declaration.year, unit=declaration.unit, state=DeclarationState.APPROVED
    )
    for earlier in db.session.scalars(approved_before):
        earlier.state = DeclarationState.REPLACED
    db.session.flush()
    _answer_declaration(actor, declaration, DeclarationState.APPROVED, on, remark="")

    # The register shows the count of a category's own unit too, and the two must agree.
    if not is_own_count:
        return
    if declaration.value.isdigit():
        report_units(
            actor,
            member,
            year=declaration.year,
            units=int(declaration.value),
            evidence=declaration.evidence,
            reported_on=declaration.declared_on,
        )
    _drop_other_counts(member.id, declaration.year, counted, declaration.value)


def years_touched(declaration: UnitDeclaration) -> set[tuple[int, int]]:
    """Return (member id, year) of the dues that may rest on a figure. A lasting fact changes all later years too."""
    last_year = LAST_YEAR if declaration.lasts else declaration.year
    return {(declaration.member_id, year) for year in range(declaration.year, last_year + 1)}


def follow_figures(actor: Actor, touched: Collection[tuple[int, int]]) -> None:
    """Bring the dues of each (member id, year) up to date, or note that the invoice for them differs."""
    years = {year for _member_id, year in touched}
    assessed = select(Assessment.member_id, Assessment.year).where(Assessment.year.in_(years))
    members_by_year: dict[int, set[int]] = {}
    for member_id, year in db.session.execute(assessed.order_by(Assessment.year)):
        if (member_id, year) in touched:
            members_by_year.setdefault(year, set()).add(member_id)
    for year, member_ids in members_by_year.items():
        follow_changes(actor, year, member_ids)


def follow_register(actor: Actor, member_id: int, year: int, units: int) -> None:
    """Let dues rest on a count that was typed into the register, although another had been declared."""
    _drop_other_counts(member_id, year, get_member(member_id).category.unit, str(units))
    follow_figures(actor, {(member_id, year)})


def _drop_other_counts(member_id: int, year: int, unit: str, value: str) -> None:
    """Replace what was declared under any name of a count, because a declaration wins over the register."""
    names = engine.names_of_label(unit)
    approved = select(UnitDeclaration).filter_by(member_id=member_id, year=year, state=DeclarationState.APPROVED)
    for declaration in db.session.scalars(approved).all():
        if declaration.unit in names and declaration.value != value:
            declaration.state = DeclarationState.REPLACED
    db.session.flush()


def query_units(actor: Actor, declaration: UnitDeclaration, *, remark: str, on: date) -> None:
    """Send a declared figure back to the member with a question. It is not billed by, and the member declares again."""
    if declaration.state is not DeclarationState.DECLARED:
        raise RuleBrokenError(_("This figure has already been dealt with."))
    if not remark.strip():
        raise RuleBrokenError(_("Enter your question. The member will see it."))
    _answer_declaration(actor, declaration, DeclarationState.QUERIED, on, remark)


def _answer_declaration(
    actor: Actor, declaration: UnitDeclaration, state: DeclarationState, on: date, remark: str
) -> None:
    """Store and log the secretariat's answer to a declared figure: approved, or queried with a ``remark``."""
    declaration.state = state
    declaration.decided_by_id = actor.user_id
    declaration.decided_by = actor.name
    declaration.decided_on = on
    declaration.remark = remark.strip()
    db.session.flush()
    after = {"state": state.value, "unit": declaration.unit, "value": declaration.value, "remark": declaration.remark}
    record(actor, f"units.{state.value}", "unit_declaration", declaration.id, after=after)


def _check_whole_years(valid_from: date, valid_to: date) -> None:
    """Refuse a relief for some months of dues by the month. It would lower all months of the year."""
    cut_years = []
    if (valid_from.month, valid_from.day) != (1, 1):
        cut_years.append(valid_from.year)
    if (valid_to.month, valid_to.day) != (12, 31):
        cut_years.append(valid_to.year)
    for year in cut_years:
        tariff = find_tariff(year)
        if tariff is not None and not engine_of(tariff).is_yearly:
            raise RuleBrokenError(
                _(
                    "This concession applies to a whole year's dues. Set the dates from 1 January to 31 December, "
                    "or select Reduce on the invoice."
                )
            )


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
    """Propose a relief for a member. It holds once a second person approves it, and ends after ``valid_to``.

    A relief is less to pay or more time. Its size is ``percent`` or ``amount_minor``; ``parts`` is the number of
    instalments of a payment plan.
    """
    check_relief(kind, percent, amount_minor, valid_from, valid_to)
    if not reason.strip():
        raise RuleBrokenError(_("Give a reason. It will be shown with the dues."))
    if kind in AT_ASSESSMENT and not amount_minor:
        _check_whole_years(valid_from, valid_to)
    relief = Relief(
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
    db.session.add(relief)
    db.session.flush()
    size = {"kind": kind.value, "percent": percent, "amount_minor": amount_minor, "parts": parts}
    after = {"member": member.code, **size, "from": valid_from, "to": valid_to, "reason": relief.reason}
    record(actor, "relief.proposed", "relief", relief.id, after=after)
    # Why a member cannot pay is read on the page, and is not copied into mailboxes.
    ask_second_person(replace(describe_relief(relief), reason=""))
    return relief


def propose_plan(actor: Actor, invoice: Invoice, parts: Parts, *, document: str) -> Relief:
    """Propose other instalments for an invoice, agreed in ``document``. A second person has to approve them.

    What was paid stays paid: the parts sum to the whole invoice, so name what is settled as the first of them.
    """
    lock_accounts()
    check_plan(invoice, parts, document)
    if has_waiting_plan(invoice):
        raise RuleBrokenError(_("Another plan for this invoice is waiting for approval. Refuse it first."))
    relief = propose_relief(
        actor,
        get_member(invoice.member_id),
        kind=ReliefKind.PLAN,
        valid_from=parts[0][0],
        valid_to=parts[-1][0],
        reason=document,
        amount_minor=invoice.amount_minor,
        parts=len(parts),
    )
    db.session.add(InvoicePlan(relief_id=relief.id, invoice_id=invoice.id, parts=canonical_text(list(parts))))
    db.session.flush()
    return relief


def take_up(actor: Actor, request: DuesRequest, member: Member) -> Relief:
    """Propose the relief that a member has asked for. It holds once a second person approves it."""
    lock_accounts()
    db.session.refresh(request)  # it may have been withdrawn or answered before the lock was ours
    if request.relief_id is not None or request.closed_at is not None:
        raise RuleBrokenError(_("This request has already been decided."))
    amount_minor = 0
    if request.kind is ReliefKind.PLAN:  # a plan covers all that is late
        amount_minor = standing_of(member.id, today_here()).overdue_minor
    relief = propose_relief(
        actor,
        member,
        kind=request.kind,
        valid_from=request.valid_from,
        valid_to=request.valid_to,
        reason=request.reason,
        percent=request.percent,
        amount_minor=amount_minor,
        parts=request.parts,
    )
    request.relief = relief
    db.session.flush()
    return relief


def approve_relief(actor: Actor, relief: Relief) -> Relief:
    """Approve a relief that another person has proposed, apply it to the member's account, and tell the member."""
    _lock_unanswered(relief)
    check_second_person(actor.user_id or 0, relief.proposed_by_id)
    request = describe_relief(relief)
    if actor.user_id in request.conflicted_ids:
        raise RuleBrokenError(_("You act for this member, so somebody else must approve writing off its debt."))
    today = today_here()
    # Asked before the change, so that the mail can say whether the member gets its vote back.
    had_vote = has_vote(relief.member_id, first_day_of(relief, today))
    relief.approved_by_id = actor.user_id or 0
    relief.approved_by = actor.name
    relief.approved_at = clock.now()
    db.session.flush()
    record(actor, "relief.approved", "relief", relief.id, after={"proposed_by": relief.proposed_by})
    tell_asker_of_agreement(actor, request)

    # A hold needs no branch: the account is reckoned from the approved relief itself.
    plan_of_one_invoice = db.session.get(InvoicePlan, relief.id)
    if plan_of_one_invoice is not None:
        invoice = get_invoice(plan_of_one_invoice.invoice_id)
        document = f"{relief.reason}, approved by {relief.approved_by}"
        agree_plan(actor, invoice, plan_of_one_invoice.instalments, on=today, document=document)
    elif relief.kind is ReliefKind.PLAN:
        reschedule(actor, relief, on=today)
    elif relief.kind is ReliefKind.WAIVER:
        start_deferral(actor, relief)
    elif relief.kind is ReliefKind.WRITE_OFF:
        book_reduction(actor, check_still_wanted(relief), relief_id=relief.id)
    # These kinds lower the dues themselves, as far as no invoice asks for them yet.
    elif relief.kind in AT_ASSESSMENT:
        years = range(relief.valid_from.year, relief.valid_to.year + 1)
        follow_figures(actor, {(relief.member_id, year) for year in years})
    store_open_items([relief.member_id])
    if relief.kind not in AT_ASSESSMENT:  # those change what will be billed, and the invoice says so
        tell_granted(relief, had_vote=had_vote)
    return relief


def refuse_relief(actor: Actor, relief: Relief) -> None:
    """Refuse a proposed relief. Whoever proposed it may withdraw it the same way."""
    _lock_unanswered(relief)
    relief.refused_at = clock.now()
    db.session.flush()
    record(actor, "relief.refused", "relief", relief.id)
    tell_refused(relief)
    tell_asker_of_refusal(actor, describe_relief(relief))


def _lock_unanswered(relief: Relief) -> None:
    """Take the lock, and refuse a relief that was answered, perhaps while this request waited for the lock."""
    lock_accounts()
    db.session.refresh(relief)
    if relief.approved_at is not None or relief.refused_at is not None:
        raise RuleBrokenError(_("This request has already been decided."))
