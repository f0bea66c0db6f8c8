"""A list of members as people keep it bills the same as a clean one; what is no member is never billed."""

import io
import json
from datetime import date

import pytest
from openpyxl import Workbook

from govern.kernel.errors import InputError
from govern.tariffs import preview
from tests.rules.tariffs.material import document, major

TARIFF = json.dumps(
    document(
        name="Dues", units=["beds"], rules=[{"components": [{"per_unit": "beds", "amount": 10}]}], proration="monthly"
    )
)
CLEAN = "code,name,beds,joined\nM1,Cl\u00ednica S\u00e3o Jo\u00e3o,40,2019-11-30\nM2,Hotel Aurora,90,2018-01-01\n"


def billed(content):
    found = preview(TARIFF, content, year=2026)
    assert found.faults == (), found.faults
    return {fee.payer.code: (fee.payer.name, major(fee.amount_minor)) for fee in found.fees}, found.warnings


WANTED = {"M1": ("Cl\u00ednica S\u00e3o Jo\u00e3o", "400"), "M2": ("Hotel Aurora", "900")}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "utf-16"])
@pytest.mark.parametrize("day", ["30/11/2019", "2019/11/30", "30 Nov 2019", "30.11.2019", "43799", "2019"])
def test_however_the_list_was_saved(encoding, day):
    rows = CLEAN.replace("2019-11-30", day).replace(",", ";")
    assert billed(f"sep=;\nMembers of the cluster\n\n{rows}".encode(encoding)) == (WANTED, ())


def test_a_sum_is_not_billed_and_is_told():
    assert billed(f"{CLEAN}Total,,130,\n".encode()) == (WANTED, ("Line 4: 'Total' is left out: it is a total.",))


def test_headings_of_other_languages_and_real_days_of_a_spreadsheet():
    book, out = Workbook(), io.BytesIO()
    book.active.append(["Mitgliedsnummer", "Mitglied", "Beds", "Eintritt"])
    book.active.append(["M1", "Cl\u00ednica S\u00e3o Jo\u00e3o", 40, date(2019, 11, 30)])
    book.active.append(["M2", "Hotel Aurora", 90, "2018"])
    book.save(out)
    assert billed(out.getvalue())[0] == WANTED


def test_a_day_that_can_be_two_is_refused_with_its_line():
    with pytest.raises(InputError, match="Line 2, joined: '03/04/2019' could be read as two different dates"):
        preview(TARIFF, CLEAN.replace("2019-11-30", "03/04/2019").encode(), year=2026)
