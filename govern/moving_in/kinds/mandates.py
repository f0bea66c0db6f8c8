"""The table of direct debit mandates that are in force."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.finance.direct_debits.actions.mandates import add_mandate, end_mandate, remove_unused_mandates
from govern.finance.direct_debits.models import Mandate
from govern.finance.direct_debits.queries.mandates import IS_USED, LAST_USED, is_in_force, is_possible
from govern.finance.direct_debits.rules.countries import checked_debtor_bic, checked_debtor_iban
from govern.finance.direct_debits.rules.mandates import MANDATE, Scheme, check_collected_before, check_mandate, is_spent
from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.moving_in.models import TableImport
from govern.moving_in.rules.plans import CellError, Plan, in_column, member_id_in
from govern.moving_in.rules.rows import Column, Holds, Row, find_meaning, read_yes_or_no
from govern.moving_in.signals import Cells, Made, Options, TableKind
from govern.people.members.models import Member
from govern.people.members.rules.lookup import index_by_code_and_name
from govern.services.cluster.queries import today_here

COLUMNS = (
    Column("member", _("Member"), required=True, hint=_("The member's code or name.")),
    Column("reference", _("Mandate reference"), required=True, hint=_("The reference that the bank has on record.")),
    Column("iban", _("IBAN"), required=True),
    Column("signed_on", _("Signed on"), Holds.DAY, required=True),
    Column(
        "collected_on",
        _("Last collection"),
        Holds.DAY,
        hint=_("A mandate lapses after 36 months without a collection."),
    ),
    Column("holder", _("Account holder"), rare=True),
    Column("bic", _("BIC"), rare=True),
    Column("scheme", _("Scheme"), hint=_("CORE or B2B. Leave empty for CORE.")),
    Column("one_off", _("One-off collection"), hint=_("Yes or no. Leave empty for no."), rare=True),
    Column("ended_on", _("Ended on"), Holds.DAY, hint=_("Mandates that have ended will not be imported."), rare=True),
)


class SignedMandate(NamedTuple):
    row: Row
    member: Member
    iban: str
    scheme: Scheme
    one_off: bool


def plan_mandates(_actor: Actor, rows: Sequence[Row]) -> Plan[SignedMandate]:
    today = today_here()
    members = {member.id: member for member in db.session.scalars(select(Member))}
    index = index_by_code_and_name(members.values())
    stored = {mandate.reference.lower(): mandate for mandate in db.session.scalars(select(Mandate))}
    references = set(stored)
    with_mandate = set(db.session.scalars(select(Mandate.member_id).where(is_in_force(today))))
    plan = Plan[SignedMandate]()
    for row in rows:
        with plan.checking(row):
            if row["ended_on"] and row["ended_on"] <= today:
                plan.skip(row, _("Ended"))
                continue
            member = members[member_id_in(row, index)]
            item = _read_mandate(row, member, today)
            reference = row["reference"].lower()
            same = stored.get(reference)
            if same and (same.member_id, same.iban) == (member.id, item.iban):
                plan.skip(row)
                continue
            if reference in references:
                raise CellError("reference", _("Mandate %(chosen)s already exists.", chosen=row["reference"]))
            if member.id in with_mandate:
                why = _("%(name)s already has a mandate. End it before you record another one.", name=member.name)
                raise CellError("member", why)
            references.add(reference)
            with_mandate.add(member.id)
            remark = ""
            if is_spent(row["signed_on"], row["collected_on"], today, one_off=item.one_off, used=False):
                remark = _("Lapsed: no collection for 36 months")
            plan.add(row, item, remark, member=member.name, scheme=item.scheme.value)
    return plan


def _read_mandate(row: Row, member: Member, today: date) -> SignedMandate:
    with in_column("signed_on" if MANDATE.fullmatch(row["reference"]) else "reference"):
        check_mandate(row["reference"], row["signed_on"], today)
    with in_column("iban"):
        iban = checked_debtor_iban(row["iban"])
    with in_column("bic"):
        checked_debtor_bic(row["bic"], iban)
    with in_column("one_off"):
        one_off = read_yes_or_no(row["one_off"])
    if row["collected_on"]:
        with in_column("collected_on"):
            check_collected_before(row["collected_on"], row["signed_on"], today, one_off=one_off)
    scheme = find_meaning(row["scheme"] or Scheme.CORE.value, "mandate_schemes")
    if scheme is None:
        raise CellError("scheme", _("Enter CORE or B2B."))
    return SignedMandate(row, member, iban, Scheme(scheme), one_off)


def store_mandates(actor: Actor, _run: TableImport, items: Sequence[SignedMandate], _options: Options) -> Made:
    ids = []
    for item in items:
        row = item.row
        mandate = add_mandate(
            actor,
            item.member,
            scheme=item.scheme,
            iban=item.iban,
            holder=row["holder"],
            signed_on=row["signed_on"],
            reference=row["reference"],
            bic=row["bic"],
            one_off=item.one_off,
            collected_before_on=row["collected_on"],
        )
        if row["ended_on"]:
            end_mandate(actor, mandate, on=row["ended_on"], reason="")
        ids.append(mandate.id)
    return {"mandates": ids}


def undo_mandates(actor: Actor, run: TableImport) -> None:
    remove_unused_mandates(actor, run.ids_of("mandates"))


def list_mandate_rows(actor: Actor) -> Iterator[Cells]:
    if not may_read_ledger(actor):
        return
    statement = select(Mandate, Member.code, LAST_USED, IS_USED).join(Mandate.member).where(is_in_force(today_here()))
    for mandate, code, last_used, is_used in db.session.execute(statement.order_by(Member.code)):
        if mandate.one_off and is_used:
            continue
        collections = [day for day in (last_used, mandate.collected_before_on) if day]
        yield [
            code,
            mandate.reference,
            mandate.iban,
            mandate.signed_on,
            max(collections) if collections else "",
            mandate.holder,
            mandate.bic,
            mandate.scheme.value,
            _("Yes") if mandate.one_off else _("No"),
            mandate.ended_on or "",
        ]


MANDATES = TableKind(
    key="mandates",
    title=_("Direct debit mandates"),
    lead=_("Each mandate keeps its reference, so nobody has to sign again."),
    columns=COLUMNS,
    may_import=may_manage_dues,
    plan=plan_mandates,
    store=store_mandates,
    undo=undo_mandates,
    unread_advice=_(
        "Every mandate without an end date will be imported as active. Delete any cancelled mandates from the file."
    ),
    list_rows=list_mandate_rows,
    list_page="direct_debits.mandates",
    is_offered=is_possible,
)
