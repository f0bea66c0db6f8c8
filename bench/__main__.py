"""Measure, print each row when it is done, and write RESULTS.md after a whole run."""

import argparse
import sys
import time
import traceback
from collections.abc import Callable, Iterator
from datetime import UTC, datetime

from bench import report
from bench.ballots import ballot_rows
from bench.banking import bank_rows
from bench.documents import document_rows
from bench.facts import machine_facts
from bench.figures import Row
from bench.hall import hall_rows
from bench.memory import memory_rows
from bench.moving import moving_rows
from bench.pages import ledger_rows, page_rows
from bench.recounts import recount_rows, verify_rows
from bench.revisions import revision_rows
from bench.sheets import sheet_rows
from bench.standards import standard_rows
from bench.starting import start_rows
from bench.unit import unit_milliseconds, with_its_unit

PARTS: dict[str, tuple[Callable[[int], Iterator[Row]], int, int]] = {
    "ballot": (ballot_rows, 1000, 100),
    "hall": (hall_rows, 1000, 50),
    "pages": (page_rows, 1000, 30),
    "memory": (memory_rows, 30, 5),
    "ledger": (ledger_rows, 10_000, 100),
    "standards": (standard_rows, 240, 40),
    "revisions": (revision_rows, 600, 200),
    "sheets": (sheet_rows, 500, 200),
    "recount": (recount_rows, 1_000_000, 20_000),
    "verify": (verify_rows, 200_000, 10_000),
    "documents": (document_rows, 100, 50),
    "bank": (bank_rows, 10_000, 1000),
    "moving": (moving_rows, 10, 2),
    "start": (start_rows, 2, 1),
}
"""What measures, its size, and its size with --quick."""


def main(arguments: list[str]) -> int:
    """Measure; 0 when every target is met, 1 otherwise."""
    options = parser().parse_args(arguments)
    facts = machine_facts()
    rows: list[Row] = []
    print(report.HEAD, end="", flush=True)
    for name in options.only or PARTS:
        began = time.monotonic()
        for row in measure(name, quick=options.quick):
            print(report.line(row), end="", flush=True)
            rows.append(row)
        print(f"{name}: {time.monotonic() - began:.0f} s", file=sys.stderr, flush=True)
    if not (options.quick or options.only):
        report.write(rows, facts, datetime.now(UTC).strftime("%-d %B %Y"))
    return int(not all(row.met for row in rows))


def measure(name: str, *, quick: bool) -> Iterator[Row]:
    """Yield the rows of one part. If it fails, a last row says so, and the other parts still run."""
    part, whole, small = PARTS[name]
    unit_milliseconds.cache_clear()  # a part that failed may have left one
    try:
        for row in part(small if quick else whole):
            yield with_its_unit(row)
    except Exception as error:
        traceback.print_exc()
        # The error's words may name folders of this machine, so they stay on the terminal.
        detail = f"{type(error).__name__}; repeat it with `python3 run.py bench --only {name}`"
        yield Row(name, [], detail, failed=True)


def parser() -> argparse.ArgumentParser:
    """The command line."""
    found = argparse.ArgumentParser(prog="python3 run.py bench", description=__doc__)
    found.add_argument("--quick", action="store_true", help="small sizes; RESULTS.md stays as it is")
    found.add_argument("--only", nargs="+", choices=PARTS, help="some parts; RESULTS.md stays as it is")
    return found


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
