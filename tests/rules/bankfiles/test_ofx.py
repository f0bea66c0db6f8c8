"""OFX in both spellings."""

import pytest

from govern.bankfiles.reading import read_bank_file
from govern.kernel.errors import InputError

SGML = """OFXHEADER:100
DATA:OFXSGML
ENCODING:USASCII
CHARSET:1252

<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>EUR
<BANKACCTFROM><BANKID>1<ACCTID>77
</BANKACCTFROM><BANKTRANLIST>
<STMTTRN><TRNTYPE>CREDIT<DTPOSTED>20270301235959.000[-5:EST]<TRNAMT>{amount}<FITID>a1
<NAME>Kurh\u00f6he<MEMO>Dues &amp; more
<STMTTRN><TRNTYPE>DEBIT<DTPOSTED>20270302<TRNAMT>-2.50<FITID>a2<NAME>Bank
</BANKTRANLIST><LEDGERBAL><BALAMT>7.50<DTASOF>20270302</LEDGERBAL></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>"""


def read(amount="10.00", text=SGML, encoding="cp1252"):
    (found,) = read_bank_file(text.format(amount=amount).encode(encoding)).statements
    return found


def test_sgml_without_closing_tags_and_with_a_zone():
    found = read()
    assert [entry.amount_minor for entry in found.entries] == [1000, -250]
    assert (found.account, found.closing_minor, found.opening_minor, found.chain_ok) == ("77", 750, None, None)
    assert found.entries[0].date.isoformat() == "2027-03-01"
    assert found.entries[0].details[0].reference == "Dues & more"
    assert found.entries[0].details[0].counterparty == "Kurh\u00f6he"


@pytest.mark.parametrize("amount", ["1234,50", "+1234.50", "1,234.50", "1.234,50", "1234.500"])
def test_a_comma_is_a_decimal_point_too(amount):
    assert read(amount).entries[0].amount_minor == 123450


@pytest.mark.parametrize("amount", ["$120", "1,234", "twelve", "1.2.3", "."])
def test_an_amount_that_is_none_is_refused(amount):
    with pytest.raises(InputError, match="TRNAMT"):
        read(amount)


def test_xml_and_credit_cards():
    text = '<?xml version="1.0" encoding="UTF-8"?><?OFX OFXHEADER="200"?>' + SGML[SGML.index("<OFX>") :].replace(
        "STMTRS", "CCSTMTRS"
    ).replace("BANKACCTFROM", "CCACCTFROM")
    assert read(text=text, encoding="utf-8").entries[0].amount_minor == 1000


def test_files_without_a_bank_statement_are_refused_by_name():
    for inside, reason in (("<INVSTMTRS></INVSTMTRS>", "investment"), ("<MESSAGE>No</MESSAGE>", "The bank says: No")):
        with pytest.raises(InputError, match=reason):
            read_bank_file(f"OFXHEADER:100\n\n<OFX>{inside}</OFX>".encode())


def test_a_transaction_without_a_date_is_refused():
    with pytest.raises(InputError, match="has no date"):
        read(text=SGML.replace("<DTPOSTED>20270302", ""))


def test_words_in_cdata_are_text():
    words = "<NAME><![CDATA[Sol & <Mar>]]></NAME><MEMO><![CDATA[RF4820260001]]></MEMO>"
    (first, _second) = read(text=SGML.replace("<NAME>Kurh\u00f6he<MEMO>Dues &amp; more", words)).entries
    assert (first.details[0].counterparty, first.details[0].reference) == ("Sol & <Mar>", "RF4820260001")


@pytest.mark.parametrize(("action", "left"), [("DELETE", [-250]), ("REPLACE", [-250, 900])])
@pytest.mark.parametrize("first", [True, False])
def test_a_correction_takes_the_place_of_what_it_names(action, left, first):
    correction = (
        f"<STMTTRN><DTPOSTED>20270302<TRNAMT>9.00<FITID>a3<CORRECTFITID>a1<CORRECTACTION>{action}<NAME>Spa</STMTTRN>\n"
    )
    place = "<STMTTRN><TRNTYPE>CREDIT" if first else "</BANKTRANLIST>"
    found = read(text=SGML.replace(place, correction + place))
    assert sorted(entry.amount_minor for entry in found.entries) == left
    assert "its transaction a1" in found.warnings[0]


@pytest.mark.parametrize("label", ["<NAME>Saldo Anterior<MEMO> ", "<NAME>Saldo do dia", "<MEMO>S A L D O"])
def test_a_balance_written_as_a_transaction_is_no_payment(label):
    balance = f"<STMTTRN><TRNTYPE>CREDIT<DTPOSTED>20270302<TRNAMT>7.50<FITID></FITID>{label}"
    found = read(text=SGML.replace("</BANKTRANLIST>", f"{balance}</BANKTRANLIST>"))
    assert [entry.amount_minor for entry in found.entries] == [1000, -250]
    [warning] = found.warnings
    assert "a balance or total given by the bank" in warning


def test_a_payer_may_say_that_it_pays_its_earlier_balance():
    found = read(text=SGML.replace("Dues &amp; more", "Saldo anterior"))
    assert [entry.amount_minor for entry in found.entries] == [1000, -250]
