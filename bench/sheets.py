"""A budget's sheet, from its cells over one correction to the saved draft, for a short and a long one."""

import time
from collections.abc import Iterator
from contextvars import Context
from http import HTTPStatus
from statistics import median

from flask.testing import FlaskClient

from bench import filling
from bench.browser import Browsers
from bench.figures import Figure, Row, paired
from bench.installation import SQLITE, installed
from bench.pages import KILO
from bench.revisions import MOST_TIMES, REPETITIONS, TIMES_LONGER, read_form
from bench.unit import both
from govern.extensions import db

GROUP_ROWS = 10
FIRST_YEAR = 2040


def sheet_rows(rows: int) -> Iterator[Row]:
    """On SQLite, without a server. Each run has a year and titles of its own, so that nothing is cached for it."""
    few = rows // TIMES_LONGER
    with installed(SQLITE) as inst:
        person = filling.tell().people["secretariat"]
        client = inst.app.test_client()
        name, _sign, value = Browsers(inst.app, person).cookie(person).partition("=")
        client.set_cookie(name, value)
        db.session.rollback()
        runs = enumerate([few, *[few, rows] * REPETITIONS], FIRST_YEAR)
        _warming, *times = [Context().run(_time_pages, client, year, size) for year, size in runs]
    short, long = times[::2], times[1::2]
    yield Row(
        f"correct a budget's sheet of {rows} rows, against one of {few}",
        [Figure("", paired(long, short), MOST_TIMES, "x")],
        f"read, one correction, save; {few}: {both(median(short))}; {rows}: {both(median(long))}",
    )


def _write_sheet(year: int, rows: int) -> str:
    """Return groups with a heading and a subtotal each. The first is income, which nothing says."""
    lines = ["Item\tLast year\tBudget"]
    costs = 0
    for group in range(rows // GROUP_ROWS):
        amounts = [1000 + 97 * group + 13 * place for place in range(GROUP_ROWS - 2)]
        lines.append(f"Area {group}x")
        lines += [f"Work {year}x{amount}\t900\t{amount}" for amount in amounts]
        lines.append(f"Subtotal\t\t{sum(amounts)}")
        if group:
            costs += sum(amounts)
    return "\n".join([*lines, f"Total\t\t{costs}"])


def _time_pages(client: FlaskClient, year: int, rows: int) -> float:
    """Return the milliseconds of processor time that the three requests take."""
    address = f"/budgets/{year}/draft"
    page = client.get(address)
    seconds = 0.0
    for name, value in (("cells", _write_sheet(year, rows)), ("row-2", "rows-income"), ("mover", "Board")):
        fields = read_form(page.text, "draft")
        # Browsers drop the line break at the start of a text area.
        fields["cells"] = fields["cells"].lstrip()
        fields[name] = value
        began = time.process_time()
        page = client.post(address, data=fields)
        seconds += time.process_time() - began
    if page.status_code != HTTPStatus.SEE_OTHER:
        raise RuntimeError("the corrected sheet was not saved")
    return seconds * KILO
