"""Two years of books give the figures of a plain ledger, and hledger reads the same from the export."""

import csv
import io
import re
import subprocess
from datetime import date
from decimal import Decimal

import pytest

from govern.overview.queries.accounts import read_figures, read_heading
from tests.support.pages import has, text_in
from tests.support.peers import program
from tests.support.two_years import SHARES, TwoYears, on

pytestmark = pytest.mark.ci

TODAY = date(2029, 3, 1)
FIGURES = ("paid", "repaid", "used", "unspent", "owed")


@pytest.mark.slow
def test_every_figure_of_the_accounts_and_statements_equals_a_plain_ledger(app):
    story = TwoYears().run()
    plain = story.plain
    for year in (2027, 2028):
        first, last = date(year, 1, 1), date(year, 12, 31)
        with on(TODAY):
            found = read_figures(read_heading(year, TODAY))
            printed = story.client.get(f"/ledger/years/{year}")
        assert {each.code: each.balance for each in found.balances if each.code} == plain.balances(year)
        assert [line.spent for line in found.budget] == [
            plain.spent(first, last, line.code, year) for line in found.budget
        ]
        grants = [tuple(getattr(grant, name) for name in FIGURES) for grant in found.grants]
        assert grants == [plain.grant(ministry, last) for ministry in SHARES]
        [cash] = found.cash
        moved = [minor for day, minor in plain.bank if first <= day <= last]
        assert (cash.debit, -cash.credit) == (sum(m for m in moved if m > 0), sum(m for m in moved if m < 0))
        assert found.bank == []
        assert not has(printed, "unspent-in-equity")
        in_table = [int(re.sub(r"\D", "", figure)) for figure in re.findall(r"[\d.]+,\d\d", text_in(printed, "grants"))]
        assert in_table[:10] == [*grants[0], *grants[1]]

    assert len(story.statements) == 9
    for ministry, day, expected, content in story.statements:
        assert tuple(content[name] for name in FIGURES) == expected
        # Only the printer's bill of the last month is not paid, and so not claimed yet.
        line, part = SHARES[ministry]
        unpaid = plain.spent(day.replace(day=15), day, line) if ministry == "health" else 0
        paid_costs = [
            plain.spent(date.min, day, line, year) - unpaid * (year == day.year) for year in (2027, 2028, 2029)
        ]
        claimed = content["before"] + sum(cost["share"] for cost in content["costs"])
        assert claimed == sum(minor // part for minor in paid_costs)
        assert not any(cost["missing"] for cost in content["costs"])


RULES = """skip 1
fields code, date, description, source, account, name, fund, member, debit, credit, currency, member_code
account1 %account
account2 clearing
amount1-in %debit
amount1-out %credit
"""


@pytest.mark.peers
def test_hledger_reads_the_same_balances_from_the_export(app, tmp_path):
    story = TwoYears().run()
    with on(TODAY):
        journal = story.client.get("/ledger/exports/journal?first=2026-01-01&last=2029-02-28")
    (tmp_path / "journal.csv").write_text(journal.data.decode("utf-8-sig"))
    (tmp_path / "journal.csv.rules").write_text(RULES)

    def hledger(*query):
        command = [program("hledger"), "-f", tmp_path / "journal.csv", "balance", "-N", "-O", "csv", *query]
        answer = subprocess.run(command, check=True, capture_output=True, text=True)
        _head, *rows = csv.reader(io.StringIO(answer.stdout))
        return {code: int(Decimal(text.strip("MXN ")) * 100) for code, text in rows}

    assert hledger("clearing") == {}
    for year in (2027, 2028):
        read = hledger("^[123]", "-e", str(year + 1)) | hledger("^[46]", "-p", str(year))
        assert read == story.plain.balances(year)
