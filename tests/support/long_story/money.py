"""The tariff, the year's invoices, who paid, and who did not and was reminded."""

import json
from datetime import date
from functools import partial

from govern.demo.books import MINOR
from govern.demo.founding import World
from govern.demo.money import (
    OVERPAID,
    adopt_fee_scale,
    ask_for_instalments,
    say_who_bills,
    send_reminders,
    set_reminder_terms,
    sign_mandate,
)
from govern.demo.people import CATEGORIES, FINANCE, ORGANISATIONS
from govern.demo.timeline import ZONE
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import declare_units, propose_relief
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.actions.tariffs import save_draft
from govern.finance.dues.queries.replacements import Basis
from govern.finance.dues.queries.tariffs import document_of, find_tariff, list_assessments
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.invoices.actions.sending import note_posted
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.kernel import clock
from govern.people.members.actions.register import report_units

WRONG_ROOMS = 160
RIGHT_ROOMS = 150
SLOW = ("M11", "M12", "M19")


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-325, 9, lambda: say_who_bills(world))
    line.add_on(-325, 10, lambda: adopt_fee_scale(world))
    line.add_on(-310, 10, lambda: _open(world))
    line.add_on(-300, 10, lambda: _invoice(world))
    line.add_on(-297, 10, lambda: _correct_rooms(world))
    for index, organisation in enumerate(o for o in ORGANISATIONS if o.code not in SLOW):
        line.add_on(-290 + index, 11, partial(pay_in_full, world, organisation.code))
    line.add_on(-240, 11, lambda: pay(world, "M11", 510 * MINOR))
    line.add_on(-230, 11, lambda: pay(world, "M19", 225 * MINOR))
    for offset in (-200, -120):
        line.add_on(offset, 11, lambda: pay(world, "M12", 200 * MINOR))
    line.add_on(-30, 11, lambda: sign_mandate(world))
    line.add_on(-9, 10, lambda: _look_ahead(world))


def _look_ahead(world: World) -> None:
    """Before the next year is opened: a member declares a chair more, relief waits for a second person, and a new
    version of the tariff is tried."""
    staff = world.staff(FINANCE)
    year = world.timeline.day.year + 1
    today = clock.today(ZONE)
    clinic = CATEGORIES["CLI"][1]
    declare_units(
        world.delegate("M06"), world.members["M06"], year=year, unit=clinic, value="15", evidence="CL-0118", on=today
    )
    propose_relief(
        staff,
        world.members["M12"],
        kind=ReliefKind.REDUCTION,
        percent=25,
        valid_from=date(year, 1, 1),
        valid_to=date(year, 12, 31),
        reason="Lost a ward contract; the plan for this year stands",
    )
    found = find_tariff(year)
    if found is None:
        raise AssertionError("the story adopts its tariff before it looks ahead")
    document = json.loads(document_of(found)) | {"name": f"Draft {year + 1}: 2 percent more"}
    document["indexation"] = {"from_year": year + 1, "percent": 2, "rounding": "half up to 1"}
    save_draft(staff, json.dumps(document, indent=1, ensure_ascii=False), from_year=year + 1)


def _open(world: World) -> None:
    """The year that is invoiced, and each year in which a vote is opened, since weights follow the year."""
    staff = world.staff(FINANCE)
    report_units(
        staff,
        world.members["M15"],
        year=world.timeline.dues_year,
        units=WRONG_ROOMS,
        evidence="Declaration by telephone",
        reported_on=world.timeline.on(-311),
    )
    first_vote = world.timeline.on(-60).year
    for year in sorted({world.timeline.dues_year, first_vote, world.timeline.day.year}):
        open_year(staff, year)


def _invoice(world: World) -> None:
    line = world.timeline
    ids = {code: world.members[code].id for code in SLOW}
    invoices = issue_invoices(
        world.staff(FINANCE),
        line.dues_year,
        issued_on=line.on(-300),
        instalments={
            ids["M11"]: [(line.on(-245), 510 * MINOR), (line.on(-65), 510 * MINOR)],
            ids["M12"]: [(line.on(offset), 200 * MINOR) for offset in (-205, -125, 20, 80)],
            ids["M19"]: [(line.on(-235), 225 * MINOR), (line.on(-150), 225 * MINOR)],
        },
    )
    note_posted(world.staff(FINANCE), invoices)


def _correct_rooms(world: World) -> None:
    """M15 was billed for 160 rooms and has 150: the invoice is cancelled and another one issued."""
    staff = world.staff(FINANCE)
    member = world.members["M15"]
    year = world.timeline.dues_year
    report_units(
        staff, member, year=year, units=RIGHT_ROOMS, evidence="Licence TE-0388", reported_on=world.timeline.on(-297)
    )
    invoice = find_live_invoice(member.id, year)
    if invoice is None:
        raise AssertionError("the story invoices M15 before it corrects the invoice")
    correct_invoice(
        staff, invoice, Basis.TARIFF, reason="160 rooms billed, the licence says 150", on=world.timeline.on(-297)
    )


def plan_reminders(world: World) -> None:
    line = world.timeline
    line.add_on(-140, 9, lambda: set_reminder_terms(world, None))
    for offset in (-130, -100, -70, -45):
        line.add_on(offset, 10, lambda: send_reminders(world))
    line.add_on(-20, 9, lambda: set_reminder_terms(world, 5))
    line.add_on(-12, 9, lambda: ask_for_instalments(world))


def pay_in_full(world: World, code: str) -> None:
    amounts = {a.member_id: a.amount_minor for a in list_assessments(world.timeline.dues_year)}
    pay(world, code, amounts[world.members[code].id] + OVERPAID.get(code, 0))


def pay(world: World, code: str, minor: int) -> None:
    record_payment(
        world.staff(FINANCE),
        world.members[code],
        received_on=clock.today(ZONE),
        amount_minor=minor,
        reference=f"Dues {code}",
    )
