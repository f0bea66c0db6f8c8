"""The tariff, the year's invoices, who paid, and who did not and was reminded."""

import json
from datetime import date
from functools import partial

from govern.demo.books import IBAN, MINOR
from govern.demo.founding import World
from govern.demo.people import BANDS, CATEGORIES, FINANCE, ORGANISATIONS
from govern.demo.timeline import ZONE
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import declare_units, propose_relief
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.actions.requests import ask_relief
from govern.finance.dues.actions.tariffs import adopt_tariff, save_draft
from govern.finance.dues.queries.replacements import Basis
from govern.finance.dues.queries.tariffs import document_of, find_tariff, list_assessments
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.terms import pause_reminders, set_terms
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.actions.sending import note_posted
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.finance.invoices.rules.sender import INVOICES, Sender
from govern.kernel import clock
from govern.people.members.actions.register import report_units
from govern.services.cluster.queries import get_cluster

WRONG_ROOMS = 160
RIGHT_ROOMS = 150
OVERPAID = 40 * MINOR
SLOW = ("M11", "M12", "M19")


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-325, 9, lambda: _say_who_bills(world))
    line.add_on(-325, 10, lambda: _adopt(world))
    line.add_on(-310, 10, lambda: _open(world))
    line.add_on(-300, 10, lambda: _invoice(world))
    line.add_on(-297, 10, lambda: _correct_rooms(world))
    for index, organisation in enumerate(o for o in ORGANISATIONS if o.code not in SLOW):
        line.add_on(-290 + index, 11, partial(_pay_in_full, world, organisation.code))
    line.add_on(-240, 11, lambda: _pay(world, "M11", 510 * MINOR))
    line.add_on(-230, 11, lambda: _pay(world, "M19", 225 * MINOR))
    for offset in (-200, -120):
        line.add_on(offset, 11, lambda: _pay(world, "M12", 200 * MINOR))
    line.add_on(-30, 11, lambda: _let_collect(world))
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


def _say_who_bills(world: World) -> None:
    """Account and identifiers are those of examples: their digits are right and they belong to nobody."""
    sender = Sender(
        issues=INVOICES,
        seller=get_cluster().name,
        address="Lighthouse Street 12\n8000-123 Aurel",
        country="PT",
        registration="AC-2019-0412",
        exemption="Membership dues are outside the scope of VAT.",
        iban=IBAN,
        bic="CGDIPTPL",
        creditor_id="PT45ZZZ100001",
        terms="Payable without deduction; ask the secretariat for instalments before the day it is due.",
    )
    set_billing(world.staff(FINANCE), sender, from_day=world.timeline.on(-325))


def _let_collect(world: World) -> None:
    """M11, late again, signs a mandate; nobody has collected with it yet."""
    member = world.members["M11"]
    add_mandate(
        world.staff(FINANCE),
        member,
        scheme=Scheme.CORE,
        iban="DE89370400440532013000",
        holder=member.name,
        signed_on=clock.today(ZONE),
    )


def _adopt(world: World) -> None:
    year = world.timeline.dues_year
    adopt_tariff(
        world.staff(FINANCE),
        name=f"Fee scale {year}",
        from_year=year - 1,
        currency="EUR",
        rules=[
            (world.categories[code], unit, fixed * MINOR, per_unit * MINOR, cap * MINOR)
            for code, (_name, unit, _college, fixed, per_unit, cap) in CATEGORIES.items()
        ],
        bands=[(None if below is None else below * MINOR, votes) for below, votes in BANDS],
        adopted_by="General assembly",
    )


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


def _pay_in_full(world: World, code: str) -> None:
    amounts = {a.member_id: a.amount_minor for a in list_assessments(world.timeline.dues_year)}
    _pay(world, code, amounts[world.members[code].id] + (OVERPAID if code == "M05" else 0))


def _pay(world: World, code: str, minor: int) -> None:
    record_payment(
        world.staff(FINANCE),
        world.members[code],
        received_on=clock.today(ZONE),
        amount_minor=minor,
        reference=f"Dues {code}",
    )


LEVELS = (Level(15), Level(45), Level(75))
TOLERANCE = 5_00


def plan_reminders(world: World) -> None:
    line = world.timeline
    line.add_on(-140, 9, lambda: _terms(world, None))
    for offset in (-130, -100, -70, -45):
        line.add_on(offset, 10, lambda: _send(world))
    line.add_on(-20, 9, lambda: _terms(world, 5))
    line.add_on(-12, 9, lambda: _hold(world))


def _terms(world: World, bank_days: int | None) -> None:
    """Statements are imported from D-20 on; before that nobody could ask for them."""
    set_terms(world.staff(FINANCE), Terms(LEVELS, TOLERANCE, bank_days))


def _send(world: World) -> None:
    run = ask_sending(world.staff(FINANCE))
    send_in_worker({"run": run.id})


def _hold(world: World) -> None:
    """M19 asks for instalments and waits for an answer; reminders stop meanwhile, the vote stays suspended."""
    day = world.timeline.on(-12)
    member = world.members["M19"]
    reason = "Talks about instalments"
    pause_reminders(world.staff(FINANCE), member, until_on=world.timeline.on(10), reason=reason, today=day)
    ask_relief(
        world.delegate("M19"),
        member,
        kind=ReliefKind.PLAN,
        parts=3,
        valid_from=world.timeline.on(14),
        reason="Two cancelled seasons; we can pay monthly",
        today=day,
    )
