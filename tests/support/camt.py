"""Bank statements in camt.053, piece by piece."""

from govern.bankfiles.reading import read_bank_file

ENTRY = """<Ntry><Amt Ccy="{ccy}">{amount}</Amt><CdtDbtInd>{mark}</CdtDbtInd>{reversal}<Sts>{status}</Sts>
<BookgDt><Dt>2027-03-01</Dt></BookgDt><ValDt><DtTm>2027-03-02T00:00:00+01:00</DtTm></ValDt>
<AcctSvcrRef>B1</AcctSvcrRef><NtryDtls>{details}</NtryDtls></Ntry>"""
BALANCE = """<Bal><Tp><CdOrPrtry><Cd>{code}</Cd></CdOrPrtry></Tp><Amt Ccy="{ccy}">{amount}</Amt>
<CdtDbtInd>{mark}</CdtDbtInd><Dt><Dt>2027-03-01</Dt></Dt></Bal>"""


def entry(amount="10.00", mark="CRDT", **others):
    parts = {"ccy": "EUR", "status": "BOOK", "details": "", "reversal": ""} | others
    return ENTRY.format(amount=amount, mark=mark, **parts)


def balance(code, amount, mark="CRDT", ccy="EUR"):
    return BALANCE.format(code=code, amount=amount, mark=mark, ccy=ccy)


def statement(*parts, version="08", ccy="EUR"):
    return (
        '<?xml version="1.0" encoding="UTF-8"?>'
        f'<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.{version}">'
        f"<BkToCstmrStmt><Stmt><Id>1</Id><Acct><Id><IBAN>DE89 3704 0044 0532 0130 00</IBAN></Id><Ccy>{ccy}</Ccy></Acct>"
        f"{''.join(parts)}</Stmt></BkToCstmrStmt></Document>"
    ).encode()


def only(content):
    (found,) = read_bank_file(content).statements
    return found
