"""The books and the bank of the story: funds, a campaign, a closed period, a statement that nobody has booked."""

from datetime import date, timedelta

from govern.demo.founding import World
from govern.demo.people import FINANCE, TREASURER
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.actions.imports import confirm_import, upload_statement
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.rules.parts import AccountPart
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.actions.chart import add_fund
from govern.finance.ledger.actions.manual_entries import book_by_hand, book_opening
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.actions.promises import record_promise
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.periods import closing_points
from govern.finance.ledger.rules.chart import BANK, FundKind
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import Actor, Capacity, Role

MINOR = 100
GRANT = "g-tourism"
HEALTH_GRANT = "g-health"
CAMPAIGN = "autumn"


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-320, 9, lambda: _begin(world))
    line.add_on(-302, 9, lambda: _close(world))
    line.add_on(-100, 9, lambda: _grant(world))
    line.add_on(-50, 9, lambda: _campaign(world))
    line.add_on(-39, 9, lambda: _promise(world))


def treasurer(world: World) -> Actor:
    person = world.person(TREASURER)
    return Actor(person.id, person.name, Capacity.OFFICE, "office", "Treasurer", frozenset({Role.TREASURER}))


def _begin(world: World) -> None:
    """Opening balances, and a fund for the grant of each department."""
    staff = world.staff(FINANCE)
    tourism, health = (world.departments[code].id for code in ("tourism", "health"))
    add_fund(staff, code=GRANT, name="Tourism grant", kind=FundKind.GRANT, department_id=tourism)
    add_fund(staff, code=HEALTH_GRANT, name="Health grant", kind=FundKind.GRANT, department_id=health)
    add_fund(staff, code=CAMPAIGN, name="Autumn campaign", kind=FundKind.JOINT)
    legs = [LegDraft(BANK, 18_250 * MINOR), LegDraft(BANK, 6_000 * MINOR, fund=GRANT)]
    book_opening(
        treasurer(world), booked_on=world.timeline.on(-325), document="Last year's audited accounts", legs=legs
    )


def _promise(world: World) -> None:
    """The Department of Health promises 28,000 in two parts; the first comes 20 days late."""
    line = world.timeline
    staff = world.staff(FINANCE)
    record_promise(
        staff,
        department_id=world.departments["health"].id,
        fund=HEALTH_GRANT,
        what="Grant for the aftercare network",
        document="Letter from the department",
        parts=[(line.on(-60), 16_800 * MINOR), (line.on(30), 11_200 * MINOR)],
    )
    book_by_hand(
        treasurer(world),
        booked_on=line.on(-40),
        text="Grant from the Department of Health",
        document="Letter from the department, first payment",
        legs=[LegDraft(BANK, 16_800 * MINOR, fund=HEALTH_GRANT), LegDraft("4200", -16_800 * MINOR, fund=HEALTH_GRANT)],
    )


def _close(world: World) -> None:
    """What was before the first invoices is closed."""
    last_on = world.timeline.on(-302) - timedelta(days=1)
    close_period(
        treasurer(world),
        name="Start of the books",
        last_on=last_on,
        today=world.timeline.on(-302),
        points=closing_points(last_on),
    )


def _grant(world: World) -> None:
    book_by_hand(
        treasurer(world),
        booked_on=world.timeline.on(-100),
        text="Grant from the Department of Tourism",
        document="Grant agreement T-118, second payment",
        legs=[LegDraft(BANK, 9_000 * MINOR, fund=GRANT), LegDraft("4200", -9_000 * MINOR, fund=GRANT)],
    )


def _campaign(world: World) -> None:
    """Dues put money into the campaign, which pays its printer: each fund balances for itself."""
    given = 2_500 * MINOR
    printed = 1_840 * MINOR
    book_by_hand(
        treasurer(world),
        booked_on=world.timeline.on(-50),
        text="Share of dues in the autumn campaign",
        document="Board decision on the campaign",
        legs=[
            LegDraft("1900", given),
            LegDraft(BANK, -given),
            LegDraft(BANK, given, fund=CAMPAIGN),
            LegDraft("1900", -given, fund=CAMPAIGN),
        ],
    )
    book_by_hand(
        treasurer(world),
        booked_on=world.timeline.on(-48),
        text="Leaflets and posters",
        document="Invoice 4711 from Farol Printers",
        legs=[LegDraft("6300", printed, fund=CAMPAIGN), LegDraft(BANK, -printed, fund=CAMPAIGN)],
    )


IBAN = "PT50000201231234567890154"
NATIONAL = "0002/01231234567890154"
LINES = (
    ("M11", 510 * MINOR, "Second half of dues", "COAST PHYSIOTHERAPISTS ASSN"),
    ("", 120 * MINOR, "Two tables at the autumn dinner", "R. MARQUES"),
    ("", 250 * MINOR, "Quota {year} obrigado", "HOLDING ATLANTICO SGPS"),
    ("", -780, "Comissao de manutencao", "BANCO"),
)


def plan_statement(world: World) -> None:
    line = world.timeline
    line.add_on(-329, 9, lambda: _open(world))
    line.add_on(-1, 9, lambda: _import(world))


def _open(world: World) -> None:
    add_account(world.staff(FINANCE), name="Main account", number=IBAN, currency="EUR")


def _import(world: World) -> None:
    staff = world.staff(FINANCE)
    day = world.timeline.on(-2)
    content = statement(world, day).encode()
    run = upload_statement(staff, file_name=f"statement-{day.isoformat()}.sta", content=content, given={})
    confirm_import(staff, run)
    dinner = next(row.line for row in list_open() if row.line.amount_minor == 120 * MINOR)
    book_line(staff, dinner, [AccountPart("4900", dinner.amount_minor, text="Autumn dinner")])


def statement(world: World, day: date) -> str:
    """An MT940 statement of ``day``; the first line carries the payment reference of M11's invoice."""
    invoice = find_live_invoice(world.members["M11"].id, world.timeline.dues_year)
    reference = LINES[0][2]
    if invoice is not None:
        reference += f" {reference_of(invoice.number)}"
    opening = balance_of(BANK, until=day)
    closing = opening + sum(minor for _code, minor, _text, _name in LINES)
    written = [":20:AUREL", f":25:{NATIONAL}", ":28C:221/1", f":60F:C{day:%y%m%d}EUR{_amount(opening)}"]
    for number, (code, minor, text, name) in enumerate(LINES, 1):
        mark = "C" if minor > 0 else "D"
        written.append(f":61:{day:%y%m%d}{day:%m%d}{mark}{_amount(abs(minor))}NTRFNONREF//AC{day:%y%m%d}{number:04}")
        words = reference if code else text.format(year=world.timeline.dues_year)
        parts = [words[start : start + 27] for start in range(0, len(words), 27)]
        purpose = "".join(f"?{20 + place}{part}" for place, part in enumerate(parts))
        written.append(f":86:166?00TRANSFER{purpose}?32{name[:27]}")
    return "\n".join([*written, f":62F:C{day:%y%m%d}EUR{_amount(closing)}", "-", ""])


def _amount(minor: int) -> str:
    return f"{minor // MINOR},{minor % MINOR:02}"
