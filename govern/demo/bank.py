"""The bank of the story: one account, and one statement that nobody has booked yet."""

from datetime import date

from govern.demo.founding import World
from govern.demo.people import FINANCE
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.booking import book_other
from govern.finance.banking.actions.imports import confirm_import, upload_statement
from govern.finance.banking.queries.lines import list_open
from govern.finance.invoices.queries import find_live_invoice
from govern.finance.invoices.rules import reference_of
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules import BANK, DUES_FUND

IBAN = "PT50000201231234567890154"
NATIONAL = "0002/01231234567890154"
MINOR = 100
LINES = (
    ("M11", 510 * MINOR, "Second half of dues", "COAST PHYSIOTHERAPISTS ASSN"),
    ("", 120 * MINOR, "Two tables at the autumn dinner", "R. MARQUES"),
    ("", 250 * MINOR, "Quota 2026 obrigado", "HOLDING ATLANTICO SGPS"),
    ("", -780, "Comissao de manutencao", "BANCO"),
)


def plan(world: World) -> None:
    line = world.timeline
    line.add(line.at(line.on(-329), 9), lambda: _open(world))
    line.add(line.at(line.on(-1), 9), lambda: _import(world))


def _open(world: World) -> None:
    add_account(world.staff(FINANCE), name="Main account", number=IBAN, currency="EUR")


def _import(world: World) -> None:
    staff, day = world.staff(FINANCE), world.timeline.on(-2)
    content = statement(world, day).encode()
    run = upload_statement(staff, file_name=f"statement-{day.isoformat()}.sta", content=content, given={})
    confirm_import(staff, run)
    dinner = next(row.line for row in list_open() if row.line.amount_minor == 120 * MINOR)
    book_other(staff, dinner, account="4900", fund=DUES_FUND, text="Autumn dinner")


def statement(world: World, day: date) -> str:
    """An MT940 statement of ``day``; the first line carries the payment reference of M11's invoice."""
    invoice = find_live_invoice(world.members["M11"].id, world.timeline.day.year)
    reference = f"{LINES[0][2]} {reference_of(invoice.number)}" if invoice is not None else LINES[0][2]
    opening = balance_of(BANK, until=day)
    closing = opening + sum(minor for _code, minor, _text, _name in LINES)
    written = [":20:AUREL", f":25:{NATIONAL}", ":28C:221/1", f":60F:C{day:%y%m%d}EUR{_amount(opening)}"]
    for number, (code, minor, text, name) in enumerate(LINES, 1):
        mark = "C" if minor > 0 else "D"
        written.append(f":61:{day:%y%m%d}{day:%m%d}{mark}{_amount(abs(minor))}NTRFNONREF//AC{day:%y%m%d}{number:04}")
        words = reference if code else text
        parts = [words[start : start + 27] for start in range(0, len(words), 27)]
        purpose = "".join(f"?{20 + place}{part}" for place, part in enumerate(parts))
        written.append(f":86:166?00TRANSFER{purpose}?32{name[:27]}")
    return "\n".join([*written, f":62F:C{day:%y%m%d}EUR{_amount(closing)}", "-", ""])


def _amount(minor: int) -> str:
    return f"{minor // MINOR},{minor % MINOR:02}"
