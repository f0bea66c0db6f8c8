"""Whole files with all that banks put around the payments, written for these tests; and any damage to them."""

from pathlib import Path

import pytest
from click.testing import CliRunner
from hypothesis import given, settings
from hypothesis import strategies as st

from govern.bankfiles.command import run
from govern.bankfiles.reading import read_bank_file
from govern.cli.bank import bank
from govern.kernel.errors import InputError
from tests.support import camt
from tests.support.selection import examples

FILES = Path(__file__).parent / "files"
SMALL = (
    b":20:A\n:25:1\n:60F:C261230EUR1,00\n:61:2612301230C1,NTRFNONREF//7\n:86:166?00X?20SVWZ+Dues\n:62F:C261230EUR2,00\n-\n",
    b'<D xmlns="camt.053.001.02"><BkToCstmrStmt><Stmt><Ntry><Amt Ccy="EUR">1.00</Amt><CdtDbtInd>CRDT</CdtDbtInd>'
    b"<Sts>BOOK</Sts><BookgDt><Dt>2027-01-01</Dt></BookgDt></Ntry></Stmt></BkToCstmrStmt></D>",
    b"OFXHEADER:100\n\n<OFX><STMTRS><CURDEF>EUR<STMTTRN><DTPOSTED>20270101<TRNAMT>1.00</STMTTRN></STMTRS></OFX>",
    b"Buchungstag;Betrag;Saldo\n31.01.2027;1,00;3,00\n01.02.2027;-2,00;1,00\n",
)


def read(name):
    return read_bank_file((FILES / name).read_bytes()).statements


def test_two_statements_in_one_message():
    first, second = read("two-statements.xml")
    assert [(s.opening_minor, s.entries[0].amount_minor, s.closing_minor, s.chain_ok) for s in (first, second)] == [
        (12050, 8000, 20050, True),
        (20050, -4525, 15525, True),
    ]


def test_a_notice_in_another_currency_than_its_payments():
    (notice,) = read("notice.xml")
    assert [(e.amount_minor, len(e.details)) for e in notice.entries] == [(-150000, 3)]


def test_three_banks_in_one_file():
    """An old account in marks, subfields broken inside words, further lines behind an entry, a closing day in March."""
    three = read("three-banks.sta")
    assert [(s.currency, len(s.entries), s.closing_minor, s.chain_ok) for s in three] == [
        ("DEM", 3, 218020, True),
        ("EUR", 2, 42095, True),
        ("PLN", 3, 504000, True),
    ]
    dues = three[1].entries[1].details[0]
    assert (dues.reference.split()[0], dues.counterparty) == ("Mitgliedsbeitrag", "KLINIK AM KAI")


def test_an_envelope_without_braces_and_words_behind_the_closing_balance():
    (dutch,) = read("envelope.sta")
    assert ([e.amount_minor for e in dutch.entries], dutch.chain_ok) == ([-2503, -111, 368], True)


def test_tags_that_are_never_closed_on_one_line():
    (canada,) = read("one-line.ofx")
    assert (len(canada.entries), canada.credits_minor - canada.debits_minor) == (3, 52673)
    assert (canada.closing_minor, canada.currency) == (138234, "CAD")


def test_a_returned_debit_told_over_many_columns():
    (german,) = read("returned-debit.csv")
    assert [e.amount_minor for e in german.entries] == [-150, 2000, -10390, -1240]
    returned = german.entries[-1]
    assert (returned.reversal, [d.amount_minor for d in returned.details]) == (True, [-800, -190, -250])


def test_an_empty_message_is_refused_whole():
    code, out, told = run(str(FILES / "head-alone.xml"), None, as_json=True)
    assert (code, out) == (1, "")
    assert "nothing to import" in told


@pytest.mark.slow
@settings(max_examples=examples(300))
@given(st.sampled_from(SMALL), st.integers(0, 400), st.integers(0, 40), st.binary(max_size=6))
def test_any_damage_is_read_or_refused_and_never_a_crash(content, start, cut, put):
    damaged = content[:start] + put + content[start + cut :]
    try:
        found = read_bank_file(damaged)
    except InputError:
        return
    assert found.as_json()["statements"]


def test_the_command_answers_as_promised(tmp_path):
    file, mapping = tmp_path / "a.csv", tmp_path / "map.json"
    file.write_bytes(b"Tag;Wert\n31.01.2027;1,00\n")
    assert run(str(file), None, as_json=False)[0] == 1
    mapping.write_text('{"date": "Tag", "amount": "Wert", "currency": "EUR"}')
    code, out, _told = run(str(file), str(mapping), as_json=False)
    assert (code, "1.00" in out) == (0, True)
    mapping.write_text("[1]")
    assert run(str(file), str(mapping), as_json=False)[0] == 1
    assert run(str(tmp_path / "none"), None, as_json=True)[0] == 1


def test_the_command_prints_what_it_read_or_ends_with_the_fault(tmp_path):
    file = tmp_path / "march.xml"
    file.write_bytes(camt.statement(camt.entry("12.34")))
    read = CliRunner().invoke(bank, [str(file)])
    assert (read.exit_code, read.stderr) == (0, "")
    assert "12.34" in read.stdout
    file.write_bytes(b"<Document>")
    refused = CliRunner().invoke(bank, [str(file)])
    assert (refused.exit_code, refused.stdout) == (1, "")
    assert "march.xml" in refused.stderr
