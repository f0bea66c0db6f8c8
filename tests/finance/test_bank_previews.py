"""Which account and days a bank file is of, and which of its transactions are new."""

from datetime import date

import pytest

from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.accounts import list_bank_days
from govern.finance.banking.queries.imports import read_parts
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.previews import preview_for, preview_of
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError
from tests.support import factories
from tests.support.banking import IBAN, SENDER, bring_in

pytestmark = pytest.mark.ci

OTHER = "DE36500105170005000091"


@pytest.fixture(autouse=True)
def account(app, at_d):
    factories.cluster()
    add_account(SYSTEM, name="Main", number=IBAN, currency="EUR")


def table(*rows):
    return "\n".join(["Date,Description,Amount,Balance", *(f"2026-05-{row}" for row in rows)]).encode()


MORNING = table("28,Deposit,100.00,1100.00", "29,Taxi,-20.00,1080.00")
EVENING = table("29,Taxi,-20.00,1060.00", "30,Fee,-6.00,1054.00")


@pytest.mark.parametrize("files", [(MORNING, EVENING), (EVENING, MORNING)], ids=["in order", "later first"])
def test_the_balances_prove_a_second_identical_transaction_in_another_file(files):
    together = [*read_parts(files[0], {}), *read_parts(files[1], {})]
    assert preview_for(together, {}).new == 4
    assert [bring_in(content).new_movements for content in files * 2] == [2, 2, 0, 0]


def test_files_that_overlap_add_nothing_twice():
    bring_in(MORNING)
    assert bring_in(table("29,Taxi,-20.00,1080.00", "30,Fee,-6.00,1074.00")).new_movements == 1


def test_an_overlap_that_cancels_out_is_no_proof_of_more_transactions():
    overlap = ["29,Taxi,-20.00,1080.00", "29,Refund,20.00,1100.00"]
    bring_in(table("29,Deposit,100.00,1100.00", *overlap))
    assert bring_in(table(*overlap, "30,Fee,-6.00,1094.00")).new_movements == 1


@pytest.mark.parametrize(
    ("end", "as_of", "warns"),
    [
        ("20260228", "20260504", True),
        ("20260504", "20260228", False),
        ("20260228", "20260301", False),
        ("0", "20260228", False),
    ],
)
def test_an_ofx_file_does_not_reach_to_the_day_of_its_download(end, as_of, warns):
    content = (
        f"<OFX><STMTRS><CURDEF>EUR<BANKACCTFROM><ACCTID>{IBAN}</BANKACCTFROM><BANKTRANLIST><DTEND>{end}"
        "<STMTTRN><DTPOSTED>20260216<TRNAMT>-12.00<FITID>F1<MEMO>Fee</STMTTRN></BANKTRANLIST>"
        f"<LEDGERBAL><BALAMT>9988.00<DTASOF>{as_of}</LEDGERBAL></STMTRS></OFX>"
    )
    run = bring_in(content.encode())
    assert list_bank_days() == [("Main", date(2026, 2, 28))]
    assert ("later transactions" in run.warnings) is warns


def with_ibans(first, second):
    return f"Date,IBAN,Description,Amount\n2026-05-28,{first},Dues,50.00\n2026-05-29,{second},Taxi,-20.00".encode()


@pytest.mark.parametrize("second", [OTHER, ""])
def test_ibans_without_a_column_of_names_are_those_of_the_payers(second):
    bring_in(with_ibans(SENDER, second))
    assert [row.line.counter_account for row in list_open()] == [SENDER, second]


@pytest.mark.parametrize("first", [OTHER, IBAN])
def test_a_table_with_rows_of_an_account_that_was_not_added_is_refused(first):
    with pytest.raises(InputError, match=OTHER):
        preview_of(with_ibans(first, OTHER), {})
