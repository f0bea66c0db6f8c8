"""What changes budgets."""

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from functools import partial
from typing import Any

from sqlalchemy import select, update

from govern.budgets.models import Booking, Budget, Limit, Notice, Order, Statement, StatementBooking
from govern.budgets.queries.plans import BudgetLine, breaches_of, list_limits, list_lines, read_years, year_of
from govern.budgets.queries.spending import ORDER, TREASURER, Place, get_place, list_usage
from govern.budgets.queries.statements import Claim, get_account, list_claims, was_told
from govern.budgets.rules.limits import kind_of, list_kinds, read_share
from govern.budgets.rules.spending import Usage
from govern.extensions import db
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.balances import COSTS, get_fund, select_legs_of
from govern.finance.ledger.rules import LegDraft, Use
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.canonical import canonical_text, digest
from govern.kernel.clock import local_day
from govern.kernel.currency import Money
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import list_holders
from govern.reviews.mails import liaisons_of, secretariat, send
from govern.reviews.rules import EffectState
from govern.services.attachments.queries import LARGEST_KEY
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.notifications.actions.queue import link
from govern.services.notifications.rules.shape import Fact, Facts, Words
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.actions.motions import REVISED, draft_motion, revise_motion
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.votes import subjects_of
from govern.voting.votes.rules.decisions import TAKES_EFFECT
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.lifecycle import SubjectDraft

# --- Orders: money of a line that is promised to a supplier.


def place_order(actor: Actor, place: Place, *, what: str, supplier: str, minor: int) -> Order:
    """Promise money of a line; RuleBrokenError in a year that is over, on a held line, for more than is left."""
    if not what.strip() or not supplier.strip() or minor <= 0:
        raise InputError(_("Say what is ordered, from whom, and for how much."))
    if place.year < today_here().year:
        raise RuleBrokenError(
            _("The year %(year)s is over. Order on a line of this year's budget.", year=str(place.year))
        )
    db.session.scalars(select(Budget).where(Budget.year == place.year).with_for_update()).all()  # one order at a time
    line = get_place(place.id).line
    if not line.is_free and not line.agreed:
        raise RuleBrokenError(*why_held(line))
    _check_left(place.year, line, minor)
    values = {"year": place.year, "line": line.code, "what": what.strip(), "supplier": supplier.strip(), "minor": minor}
    order = Order(**values, ordered_on=today_here(), ordered_by=actor.signature)
    db.session.add(order)
    db.session.flush()
    record(actor, "order.recorded", "budget_order", order.id, after=values)
    return order


def why_held(line: BudgetLine) -> tuple[str, str]:
    """(why the line may not be used now, when an order may be tried again); empty where it is free."""
    state, at, code = line.effect.state, line.held_until or line.effect.at, line.code
    day = local_day(at, get_cluster().zone) if at else None
    if state is EffectState.EFFECTIVE:
        return "", ""
    if line.agreed:
        lower = Money(line.usable, get_cluster().currency)
        return _("The change of %(code)s is not agreed yet.", code=code), _(
            "Until the change is agreed, %(amount)s can be used.", amount=lower
        )
    if state is EffectState.OBJECTED:
        again = _("You can order after a new decision on this budget line and its review.")
        return _("A department objected to %(code)s on %(day)s.", code=code, day=day), again
    if day:
        return _("%(code)s is under review.", code=code), _("The review ends on %(day)s. Order after that.", day=day)
    again = _("The review continues after the reply.")
    return _("%(code)s is under review. A department is waiting for a reply.", code=code), again


def _check_left(year: int, line: BudgetLine, minor: int) -> None:
    usage, currency = list_usage(year, [line])[line.code], get_cluster().currency
    if minor > usage.left:
        parts = {name: Money(getattr(usage, name), currency) for name in ("left", "planned", "ordered", "spent")}
        raise RuleBrokenError(
            _(
                "%(left)s left on %(code)s: %(planned)s planned, %(ordered)s ordered, %(spent)s spent. "
                "This order is %(over)s too high.",
                code=line.code,
                over=Money(minor - usage.left, currency),
                **parts,
            )
        )


def end_order(actor: Actor, order: Order) -> Order:
    """It is billed in full or not needed any more: what nobody billed is free again."""
    if order.ended_on is not None:
        raise RuleBrokenError(_("This order was already closed."))
    order.ended_on = today_here()
    db.session.flush()
    record(actor, "order.ended", "budget_order", order.id, after={"on": order.ended_on})
    return order


# --- What costs were for: told by the books when they are booked or reversed, or given later.


def follow_entry(actor: Actor, entry: Entry, legs: Sequence[LegDraft]) -> None:
    """Note what the costs of a new entry are for; a reversal goes back to the lines of what it reverses."""
    keys = db.session.scalars(select_legs_of(entry.id)).all()
    if entry.reverses_id is None:
        for leg_id, leg in zip(keys, legs, strict=True):
            if leg.use is not None:
                assign_cost(actor, leg_id, leg.use)
        return
    answers = dict(zip(db.session.scalars(select_legs_of(entry.reverses_id)), keys, strict=True))
    for booking in db.session.scalars(select(Booking).where(Booking.leg_id.in_(answers))).all():
        _note(actor, Booking(**_booking_values(booking), leg_id=answers[booking.leg_id], held=""))
        waiting = update(Notice).where(Notice.leg_id == booking.leg_id, Notice.noted_by == "")
        db.session.execute(waiting.values(noted_by=actor.signature))


def assign_cost(actor: Actor, leg_id: int, use: Use) -> Booking:
    """Say which line or order a cost was for; it may be said anew until a department was told of it.

    What was paid although the line is held is marked, and told to the treasurer and the departments that share it.
    """
    cost = db.session.execute(select(COSTS).where(COSTS.c.id == leg_id)).one_or_none()
    if cost is None:
        raise InputError(_("Only an expense can have a budget line. Choose an expense account."))
    reversed_by = select(COSTS.c.id).where(COSTS.c.reverses_id == cost.entry_id)
    if cost.reverses_id is not None or db.session.scalar(reversed_by.limit(1)) is not None:
        raise RuleBrokenError(_("This cost was reversed."))
    if was_told(leg_id):
        raise RuleBrokenError(
            _("This cost is already in a statement to a department. Reverse the entry and book it again.")
        )
    place, order = _find_use(use.key)
    line, fund = place.line, get_fund(cost.fund_code)
    if fund.department_id is not None and fund.department_id not in line.shares:
        told = {"fund": fund.name, "code": line.code}
        raise RuleBrokenError(
            _("The payer of the fund %(fund)s has no share in %(code)s. Choose another fund or line.", **told)
        )
    before = list_usage(place.year, [line])[line.code]
    is_held = not line.is_free and before.spent + cost.minor > line.usable
    booking = Booking(
        leg_id=leg_id,
        year=place.year,
        line=place.line.code,
        order_id=order.id if order else None,
        supplier=order.supplier if order else use.supplier.strip(),
        invoice=use.invoice.strip(),
        held=line.effect.state.value if is_held else "",
    )
    _note(actor, booking)
    if booking.held and db.session.get(Notice, (leg_id, TREASURER)) is None:
        _tell_held(place.line, leg_id, Money(cost.minor, cost.currency))
    after = list_usage(place.year, [line])[line.code]
    if after.over and not before.over:
        _tell_overspent(f"cost-{leg_id}", place.year, line, after)
    return booking


def _find_use(key: str) -> tuple[Place, Order | None]:
    kind, _colon, name = key.partition(":")
    order = (
        db.session.get(Order, int(name)) if kind == ORDER and name.isdecimal() and int(name) <= LARGEST_KEY else None
    )
    try:
        return get_place(f"{order.year}-{order.line}" if order else name), order
    except NotFoundError:
        raise InputError(_("This budget line does not exist any more. Choose another one.")) from None


def _booking_values(booking: Booking) -> dict[str, object]:
    return {name: getattr(booking, name) for name in ("year", "line", "order_id", "supplier", "invoice")}


def _note(actor: Actor, booking: Booking) -> None:
    db.session.merge(booking)
    db.session.flush()
    record(actor, "cost.assigned", "leg", booking.leg_id, after=_booking_values(booking) | {"held": booking.held})


def _tell_held(line: BudgetLine, leg_id: int, amount: Money) -> None:
    """A mail to each, and a line on their home until they say that they know."""
    db.session.add_all(Notice(leg_id=leg_id, department_id=key) for key in (TREASURER, *line.shares))
    db.session.flush()

    def letter(role: str) -> Words:
        name = f"{line.code} {line.title}"
        facts = [Fact(_("Budget line"), name, wraps=True), Fact(_("Paid"), amount)]
        return Words(
            subject=_("Paid during a review or objection: %(line)s", line=name),
            text=[_("Money was paid during a review or objection."), Facts(facts), why_held(line)[0]],
            button=(_("See the payment"), link(f"/budgets/held/{leg_id}", role)),
        )

    send(f"held-cost:{leg_id}", _concerned(line.shares), letter)


def _concerned(payers: Iterable[int]) -> list[tuple[Any, str]]:
    """The treasurer, or else the secretariat, and the liaisons of these payers."""
    treasurers = [(user, Capacity.OFFICE) for user in list_holders({Role.TREASURER}, today_here())]
    return [*(treasurers or secretariat()), *(one for key in payers for one in liaisons_of(key))]


def _tell_overspent(cause: str, year: int, line: BudgetLine, usage: Usage, payers: Iterable[int] = ()) -> None:
    """``payers``: those that are told beside the ones that share the line now."""

    def letter(role: str) -> Words:
        name = f"{line.code} {line.title}"
        currency = get_cluster().currency
        facts = [
            Fact(_("Budget line"), name, wraps=True),
            Fact(_("Planned"), Money(usage.planned, currency)),
            Fact(_("Spent or ordered"), Money(usage.used, currency)),
            Fact(_("Over budget"), Money(usage.over, currency)),
        ]
        return Words(
            subject=_("Over budget: %(title)s", title=name),
            text=[_("This line is over its budget. No payer is charged more than its share."), Facts(facts)],
            button=(_("See the budget"), link(f"/budgets/{year}", role)),
        )

    send(f"overspent:{cause}", _concerned({*line.shares, *payers}), letter)


def note_held(actor: Actor, notice: Notice) -> None:
    """The treasurer or the department has seen that a held line was used."""
    if not notice.noted_by:
        notice.noted_by = actor.signature
        db.session.flush()
        record(actor, "held_cost.noted", "leg", notice.leg_id, after={"department": notice.department_id})


# --- Drafting the budget of a year, and which motions set it.


def save_draft(  # noqa: PLR0913 - the fields of a motion
    actor: Actor,
    year: int,
    draft: Motion | None,
    *,
    text: str,
    mover: str,
    subjects: Sequence[SubjectDraft],
    title: str = "",
) -> Motion:
    """Keep the draft of a year's budget as it is, also where it breaks a limit: then it is not put to the vote.

    Each version says why it took the place of the one before.
    """
    if draft is None:
        title = title or in_cluster_language(_("Budget %(year)s", year=year))
        draft = draft_motion(actor, title=title, text=text, mover=mover, subjects=subjects)
        db.session.add(Budget(motion_id=draft.id, year=year))
        db.session.flush()
        return draft
    db.session.merge(Budget(motion_id=draft.id, year=year))  # a new title must not move it to another year
    currency = get_cluster().currency
    refused = " ".join(
        in_cluster_language(breach.say(currency)) for breach in breaches_of(draft, subjects_of(draft.id))
    )
    reason = in_cluster_language(_("The version before was refused. %(why)s", why=refused)) if refused else REVISED
    return revise_motion(
        actor, draft, title=title or draft.title, text=text, mover=mover, subjects=subjects, reason=reason
    )


def enter_lines(decision: Decision, vote: Vote, _profile: RuleProfile, subjects: Sequence[SubjectDraft]) -> None:
    """What was decided on budget lines belongs to the budget of a year; a line cut below what is used is told."""
    codes = {subject.code for subject in subjects if subject.kind == BUDGET_LINE}
    if not codes:
        return
    year = year_of(db.session.get_one(Motion, vote.motion_id))
    db.session.merge(Budget(motion_id=vote.motion_id, year=year))
    old = {line.code: line for line in read_years({year}, today_here(), reviewed=False, before=vote.motion_id)[year]}
    if decision.outcome in TAKES_EFFECT and codes & old.keys():
        lines = [line for line in list_lines(year, today_here()) if line.code in codes & old.keys()]
        usage = list_usage(year, lines)
        for line in lines:
            if usage[line.code].over and line.minor < old[line.code].minor:
                _tell_overspent(f"{decision.id}-{line.code}", year, line, usage[line.code], old[line.code].shares)


# --- Limits of funds as their agreements have them.


def add_limit(  # noqa: PLR0913 - the fields of a limit
    actor: Actor,
    *,
    department_id: int | None,
    cost: str,
    on_total: bool,
    share: str,
    ceiling_minor: int | None,
    document: str,
    from_year: int,
    proofs: Iterable[str] = (),
) -> Limit:
    """What an agreement allows from a year on; an earlier one for the same gives way. ``share``: as typed, or ""."""
    if not share.strip() and ceiling_minor is None:
        raise InputError(_("Give a share, an amount or both."))
    if ceiling_minor is not None and ceiling_minor < 0:
        raise InputError(_("An amount cannot be negative."))
    limit = Limit(
        department_id=department_id,
        cost=kind_of(" ".join(cost.replace(";", ",").split()), list_kinds(list_limits(from_year))),
        on_total=on_total,
        share=str(read_share(share)) if share.strip() else "",
        ceiling_minor=ceiling_minor,
        document=" ".join(document.split()),
        from_year=from_year,
        proofs=" ".join(sorted(proofs)),
    )
    db.session.add(limit)
    db.session.flush()
    record(actor, "limit.added", "budget_limit", limit.id, after=_limit_values(limit))
    return limit


def remove_limit(actor: Actor, limit: Limit) -> None:
    """It no longer holds: the one before it does again, if there is any."""
    record(actor, "limit.removed", "budget_limit", limit.id, before=_limit_values(limit))
    db.session.delete(limit)
    db.session.flush()


def _limit_values(limit: Limit) -> dict[str, object]:
    told = ("cost", "on_total", "share", "ceiling_minor", "document", "from_year", "proofs")
    return {"department": limit.department_id} | {name: getattr(limit, name) for name in told}


# --- Tell a department what became of its money. What was told stays as it was.


def send_statement(actor: Actor, department_id: int, *, until: date, chosen: Collection[int]) -> Statement:
    """Tell the department of the ``chosen`` costs up to a day; the others come back in the next statement.

    Every correction that is due goes with them, or alone.
    """
    db.session.scalars(select(Budget).with_for_update()).all()  # one statement at a time: shares follow each other
    account, claims = get_account(department_id), list_claims(department_id, until, chosen)
    if not claims and not account.corrections:
        raise InputError(_("Choose at least one cost."))
    content = {
        "department": account.department.name,
        "from": min([last.to_on for last, _used in account.statements[-1:]] or [c.cost.booked_on for c in claims]),
        "to": until,
        "agreed": sum(account.agreed.values()),
        "promised": account.promised,
        "paid": account.paid,
        "before": account.told,
        "corrections": [each._asdict() for each in account.corrections],
        "costs": [_statement_values(claim) for claim in claims],
    }
    given = {"department_id": account.department_id, "to_on": until, "content": canonical_text(content)}
    statement = Statement(**given, sent_at=clock.now(), sent_by=actor.signature)
    db.session.add(statement)
    db.session.flush()
    shares = [{"leg_id": claim.cost.id, "minor": claim.minor} for claim in claims]
    common = {"department_id": account.department_id, "statement_id": statement.id}
    db.session.add_all(StatementBooking(**common, **share) for share in shares)
    db.session.flush()
    after = {"department": account.department_id, "content": digest(statement.content), "shares": shares}
    record(actor, "statement.sent", "use_statement", statement.id, after=after)
    send(
        f"use:{statement.id}",
        liaisons_of(statement.department_id),
        partial(_letter, statement, account.department.name),
    )
    return statement


def _statement_values(claim: Claim) -> dict[str, Any]:
    cost, booking = claim.cost, claim.cost.Booking
    return {
        "line": f"{booking.year} {booking.line} {claim.line.title}",
        "on": cost.booked_on,
        "text": cost.text,
        "bill": ", ".join(filter(None, (booking.supplier, booking.invoice))) or cost.document or "",
        "entry": cost.entry_id,
        "minor": cost.minor,
        "share": claim.minor,
        "missing": claim.missing,
        "held": booking.held,
        "papers": [{"name": paper.name, "sha256": paper.sha256} for paper in claim.papers],
        "files": [key for key in (cost.file_id, *(paper.file_id for paper in claim.papers)) if key],
    }


def _letter(statement: Statement, department: str, role: str) -> Words:
    facts = [Fact(_("Department"), department, wraps=True), Fact(_("Costs until"), statement.to_on)]
    return Words(
        subject=_("How your department's money was used"),
        text=[_("A new statement lists each cost with your share and its proofs."), Facts(facts)],
        button=(_("See the statement"), link(f"/budgets/statements/{statement.id}", role)),
    )
