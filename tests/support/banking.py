"""Bank files and books for the tests of banking."""

from datetime import date

from sqlalchemy import select, update

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.imports import confirm_import, upload_statement
from govern.finance.banking.models import BankLine, BankMovement, BankStatement
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_tariff
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import report_units
from tests.support import factories
from tests.support.worlds import copied

IBAN = "DE89370400440532013000"
SAVINGS = "GB82WEST12345698765432"
SENDER = "DE02120300000000202051"


@copied
def billed(count):
    """``count`` clinics that each owe 1,560.00 EUR for 2026, and one bank account."""
    factories.cluster()
    clinics = factories.category("CLI", "Clinics", factories.college(), unit="licensed room or chair")
    adopt_tariff(
        SYSTEM,
        name="Tariff 2026",
        from_year=2026,
        currency="EUR",
        rules=[(clinics, clinics.unit, 1200_00, 60_00, 3000_00)],
        bands=[(None, 1)],
        adopted_by="2025-007",
    )
    members = [
        factories.member(clinics, f"M{n:03}", f"Clinic {word}")
        for n, word in zip(range(1, count + 1), WORDS, strict=False)
    ]
    for member in members:
        report_units(SYSTEM, member, year=2026, units=6, reported_on=date(2025, 12, 1))
    open_year(SYSTEM, 2026)
    invoices = issue_invoices(SYSTEM, 2026, issued_on=date(2026, 1, 10))
    account = add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
    return members, invoices, account


WORDS = ("Aurora", "Borealis", "Cascadia", "Dolomite", "Estrela", "Fjordland", "Galatea", "Hesperia")


def transaction(amount="1560.00", reference="", **others):
    """One booked entry of a camt file; a minus makes it a debit. Others: name, account, ref (the bank's), day."""
    given = {"name": "Somebody", "account": SENDER, "ref": "", "day": "2026-03-01"} | others
    mark, plain = ("DBIT", amount[1:]) if amount.startswith("-") else ("CRDT", amount)
    role = "Cdtr" if mark == "DBIT" else "Dbtr"
    bank = f"<AcctSvcrRef>{given['ref']}</AcctSvcrRef>" if given["ref"] else ""
    return (
        f'<Ntry><Amt Ccy="EUR">{plain}</Amt><CdtDbtInd>{mark}</CdtDbtInd><Sts>BOOK</Sts>'
        f"<BookgDt><Dt>{given['day']}</Dt></BookgDt>{bank}"
        f"<NtryDtls><TxDtls><RltdPties><{role}><Nm>{given['name']}</Nm></{role}><{role}Acct><Id>"
        f"<IBAN>{given['account']}</IBAN></Id></{role}Acct></RltdPties>"
        f"<RmtInf><Ustrd>{reference}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>"
    )


def camt(*entries, kind="053", iban=IBAN):
    """A camt.053 or camt.054 file."""
    root, item = {"053": ("BkToCstmrStmt", "Stmt"), "054": ("BkToCstmrDbtCdtNtfctn", "Ntfctn")}[kind]
    return (
        f'<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.{kind}.001.08"><{root}><{item}><Id>1</Id>'
        f"<Acct><Id><IBAN>{iban}</IBAN></Id><Ccy>EUR</Ccy></Acct>{''.join(entries)}</{item}></{root}></Document>"
    ).encode()


def bring_in(content, name="statement.xml"):
    """Upload and confirm a file; returns its import."""
    run = upload_statement(SYSTEM, file_name=name, content=content, given={})
    confirm_import(SYSTEM, run)
    return run


def balances(opening_minor, closing_minor, day):
    """The opening and closing balance of a camt file, which stand before its transactions."""
    return "".join(
        f'<Bal><Tp><CdOrPrtry><Cd>{code}</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">{abs(minor) / 100:.2f}</Amt>'
        f"<CdtDbtInd>{'DBIT' if minor < 0 else 'CRDT'}</CdtDbtInd><Dt><Dt>{day}</Dt></Dt></Bal>"
        for code, minor in (("OPBD", opening_minor), ("CLBD", closing_minor))
    )


def bring_statement(last_day, *lines, opening=0, iban=IBAN):
    """Import a statement with balances, whose ``lines`` are (day, minor units, text). Return them as stored."""
    closing = opening + sum(minor for _day, minor, _text in lines)
    entries = [transaction(f"{minor / 100:.2f}", text, day=day) for day, minor, text in lines]
    run = bring_in(camt(balances(opening, closing, last_day), *entries, iban=iban))
    stored = select(BankLine).join(BankMovement).where(BankMovement.import_id == run.id)
    return db.session.scalars(stored.order_by(BankLine.id)).all()


def compare_with(balance_minor):
    """Compare the only account as if its statements ended with this balance."""
    db.session.execute(update(BankStatement).values(closing_minor=balance_minor))
    [comparison] = list_comparisons()
    assert comparison.on
    return comparison


def march(day):
    return date(2026, 3, day)


def add_savings():
    return add_account(SYSTEM, name="Savings", number=SAVINGS, currency="EUR")
