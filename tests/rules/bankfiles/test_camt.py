"""camt.053 and camt.054: signs, balances, details, refusals."""

import pytest

from govern.bankfiles.reading import read_bank_file
from govern.kernel.errors import InputError
from tests.support.camt import balance, entry, only, statement
from tests.support.pages import figures


@pytest.mark.parametrize("version", [f"{number:02}" for number in range(2, 14)])
def test_every_version_is_read_by_its_local_names(version):
    found = read_bank_file(statement(entry(), version=version))
    assert found.format == f"camt.053.001.{version}"
    assert found.statements[0].account == "DE89370400440532013000"


def test_chain_sums_and_signs():
    found = only(
        statement(balance("OPBD", "5.00", "DBIT"), entry("10.00"), entry("2.50", "DBIT"), balance("CLBD", "2.50"))
    )
    assert (found.opening_minor, found.closing_minor, found.chain_ok) == (-500, 250, True)
    assert (found.credits_minor, found.debits_minor) == (1000, 250)
    assert found.entries[0].value_date.isoformat() == "2027-03-02"


def test_balances_that_do_not_chain_are_told():
    found = only(statement(balance("PRCD", "5.00"), entry("10.00"), balance("CLBD", "16.00")))
    assert found.chain_ok is False
    assert "do not add up" in found.warnings[0]


def test_a_balance_without_a_mark_is_a_credit_with_a_warning_and_an_entry_without_one_refuses():
    plain = balance("OPBD", "5.00").replace("<CdtDbtInd>CRDT</CdtDbtInd>", "")
    found = only(statement(plain, entry("10.00"), balance("CLBD", "15.00")))
    assert (found.opening_minor, found.chain_ok) == (500, True)
    assert "not marked as a credit or a debit" in found.warnings[0]
    with pytest.raises(InputError, match=r"indicator \(CdtDbtInd\) is missing"):
        only(statement(entry().replace("<CdtDbtInd>CRDT</CdtDbtInd>", "")))


def test_interim_balances_carry_a_statement_over_pages():
    first = only(statement(balance("OPBD", "1.00"), entry("10.00"), balance("ITBD", "11.00")))
    last = only(statement(balance("ITBD", "11.00"), entry("10.00"), balance("CLBD", "21.00")))
    assert (first.chain_ok, last.chain_ok, last.opening_minor) == (True, True, 1100)


def test_currencies_have_their_own_decimals():
    assert only(statement(entry("1500", ccy="JPY"), ccy="JPY")).entries[0].amount_minor == 1500
    assert only(statement(entry("1.500", ccy="KWD"), ccy="KWD")).entries[0].amount_minor == 1500
    assert only(statement(entry("18.15000"))).entries[0].amount_minor == 1815
    with pytest.raises(InputError, match="too many decimal places"):
        read_bank_file(statement(entry("18.155")))


def test_a_collective_entry_keeps_its_payments_beneath_it():
    one = """<TxDtls><Refs><EndToEndId>E1</EndToEndId></Refs><Amt Ccy="EUR">4.00</Amt>
    <RltdPties><Dbtr><Pty><Nm>Spa Baltic</Nm></Pty>
    </Dbtr><DbtrAcct><Id><IBAN>DE02120300000000202051</IBAN></Id></DbtrAcct></RltdPties>
    <RmtInf><Ustrd>Dues 2027</Ustrd>
    <Strd><CdtrRefInf><Ref>RF18539007547034</Ref></CdtrRefInf></Strd></RmtInf></TxDtls>"""
    found = only(statement(entry("10.00", details=one + one.replace("4.00", "6.00"))))
    (whole,) = found.entries
    assert [detail.amount_minor for detail in whole.details] == [400, 600]
    assert whole.details[0].as_json() == {
        "amount_minor": 400,
        "reference": "Dues 2027 RF18539007547034",
        "counterparty": "Spa Baltic",
        "account": "DE02120300000000202051",
        "end_to_end_id": "E1",
    }
    assert found.warnings == ()


@pytest.mark.parametrize(
    ("details", "name"),
    [
        ("<Btch><MsgId>DD2026-0001</MsgId><PmtInfId>DD2026-0001-RCUR</PmtInfId></Btch>", "DD2026-0001-RCUR"),
        ("<Btch><MsgId>DD2026-0001</MsgId><PmtInfId>NOTPROVIDED</PmtInfId></Btch>", "DD2026-0001"),
        ("<Btch><MsgId>DD2026-0001</MsgId></Btch><TxDtls><Amt Ccy='EUR'>10.00</Amt></TxDtls>", "DD2026-0001"),
        (
            "<TxDtls><Refs><MsgId>DD2026-0001</MsgId><EndToEndId>NOTPROVIDED</EndToEndId></Refs>"
            "<Amt Ccy='EUR'>10.00</Amt></TxDtls>",
            "DD2026-0001",
        ),
    ],
)
def test_a_file_booked_in_one_sum_keeps_its_name(details, name):
    (found,) = only(statement(entry(details=details))).entries
    assert found.details[0].reference == name


def test_a_returned_debit_is_a_reversal():
    details = "<TxDtls><RtrInf><Rsn><Cd>MS03</Cd></Rsn></RtrInf></TxDtls>"
    assert only(statement(entry("8.00", "DBIT", details=details))).entries[0].reversal is True
    assert only(statement(entry("8.00", "DBIT", reversal="<RvslInd>true</RvslInd>"))).entries[0].reversal is True


@pytest.mark.parametrize("status", ["PDNG", "INFO", "<Cd>PDNG</Cd>"])
def test_what_is_not_booked_is_left_out_with_a_warning(status):
    found = only(statement(entry(status=status), entry("1.00")))
    assert len(found.entries) == 1
    assert "not been booked yet" in found.warnings[0]


def test_a_report_of_the_running_day_counts_with_what_is_booked():
    report = statement(entry(), entry("7.00", status="PDNG")).replace(b"camt.053", b"camt.052")
    found = read_bank_file(report.replace(b"BkToCstmrStmt", b"BkToCstmrAcctRpt").replace(b"Stmt>", b"Rpt>"))
    assert (found.format, found.statements[0].credits_minor) == ("camt.052.001.08", 1000)


BAD = {
    "unknown indicator": (statement(entry(mark="FOOBAR")), "FOOBAR"),
    "unknown status": (statement(entry(status="MAYBE")), "MAYBE"),
    "no number": (statement(entry("12..34")), "not an amount"),
    "a sign": (statement(entry("-5.00")), "must not have a plus or minus sign"),
    "wrong root": (b"<Document><Other/></Document>", "not a camt.053"),
    "no statement": (b'<D xmlns="camt.053.001.02"><BkToCstmrStmt/></D>', "nothing to import"),
    "an order": (b"<D><CstmrCdtTrfInitn/></D>", "pain.001 payment order"),
    "namespace of another": (b'<D xmlns="x:camt.054.001.02"><BkToCstmrStmt/></D>', "namespace is camt.054"),
    "entities": (b'<!DOCTYPE d [<!ENTITY a "b">]><D>&a;</D>', "document type"),
    "broken": (b"<Document><BkToCstmrStmt>", "XML is malformed"),
    "broken encoding": (statement(entry()).replace(b"<Id>1", b"<Id>\xff\xfe"), "line"),
    "no such day": (statement(entry()).replace(b"2027-03-01", b"2027-02-30"), "not a real date"),
}


@pytest.mark.parametrize("name", BAD)
def test_what_cannot_be_trusted_is_refused_whole_with_its_place(name):
    content, reason = BAD[name]
    with pytest.raises(InputError, match=reason):
        read_bank_file(content)


def test_an_entry_in_another_currency_counts_as_the_balances_say():
    parts = "<InstdAmt><Amt Ccy='CHF'>19.69</Amt></InstdAmt><TxAmt><Amt Ccy='EUR'>20.97</Amt></TxAmt>"
    foreign = entry("20.97", "DBIT", details=f"<TxDtls><Amt Ccy='EUR'>20.97</Amt><AmtDtls>{parts}</AmtDtls></TxDtls>")
    for closing, amount, chain in (("80.31", -1969, True), ("79.03", -2097, True), ("70.00", -2097, None)):
        balances = balance("OPBD", "100.00", ccy="CHF"), balance("CLBD", closing, ccy="CHF")
        found = only(statement(balances[0], foreign, balances[1], ccy="CHF"))
        assert (found.entries[0].amount_minor, found.chain_ok) == (amount, chain)
        assert "the entry is in EUR, but the account is in CHF" in " ".join(found.warnings)


def test_utf_8_under_a_declaration_of_utf_16_is_read():
    content = statement(entry()).replace(b'encoding="UTF-8"', b'encoding="utf-16"')
    assert only(content).credits_minor == 1000
    assert only(content.decode().encode("utf-16")).credits_minor == 1000


def test_an_entry_without_a_date_gets_the_last_day_of_the_statement():
    undated = '<Ntry><Amt Ccy="EUR">10.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts></Ntry>'
    made = "<CreDtTm>2027-04-02T08:00:00</CreDtTm>"
    period = "<FrToDt><ToDtTm>2027-03-31T23:59:59</ToDtTm></FrToDt>"
    found = only(statement(made, period, undated))
    assert found.entries[0].date.isoformat() == "2027-03-31"
    assert "the entry has no date" in found.warnings[0]
    assert only(statement(made, undated)).entries[0].date.isoformat() == "2027-04-02"
    with pytest.raises(InputError, match="no booking date"):
        only(statement(undated))


def test_the_banks_own_totals_are_compared_with_the_entries():
    summary = """<TxsSummry><TtlCdtNtries><NbOfNtries>2</NbOfNtries><Sum>17.00</Sum></TtlCdtNtries>
    <TtlDbtNtries><NbOfNtries>1</NbOfNtries><Sum>2.50</Sum></TtlDbtNtries></TxsSummry>"""
    entries = [entry("10.00"), entry("2.50", "DBIT")]
    assert not only(statement(summary, *entries, entry("7.00"))).warnings
    count, total = only(statement(summary, *entries)).warnings
    assert "number of entries as 2, but the file has 1" in count
    assert figures(total)[-2:] == ["17.00", "10.00"]
