"""A plugin that skips what needs Pango where it is missing, and says at the end what was skipped.

No test is marked. One needs Pango if Govern was denied a PDF file while it ran, and it then failed. Most tests that
print something on their way pass without it, and so still count.
"""

import os
import subprocess
import sys
from collections import defaultdict
from functools import cache

import pytest

from govern.web import pdf

NO_PANGO = "Pango is not installed, so no PDF file can be made (see docs/reference/server.md)"
ENVIRONMENT = dict(os.environ)
"""As it was before any test changed it."""
WAS_DENIED_PDF = pytest.StashKey[bool]()


@cache
def lacks_pango():
    """Ask WeasyPrint and not Govern, so that a fault in Govern's printing never passes for a missing library."""
    command = [sys.executable, "-c", "import weasyprint"]
    return subprocess.run(command, env=ENVIRONMENT, capture_output=True, check=False).returncode != 0


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    """Watch both ways in which Govern learns that it cannot print."""
    render = pdf.Printer.render
    passes = pdf.PrinterCheck.passes

    def watched_render(printer, document):
        try:
            return render(printer, document)
        except pdf.PdfMissingError:
            item.stash[WAS_DENIED_PDF] = True
            raise

    def watched_passes(check):
        has_passed = passes(check)
        if not has_passed:
            item.stash[WAS_DENIED_PDF] = True
        return has_passed

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pdf.Printer, "render", watched_render)
        patch.setattr(pdf.PrinterCheck, "passes", watched_passes)
        return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if report.failed and WAS_DENIED_PDF in item.stash and lacks_pango():
        file, line, _name = item.location
        report.outcome = "skipped"
        report.longrepr = (file, line, NO_PANGO)
    return _fail_if_required(report)


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report():
    report = yield
    return _fail_if_required(report)


def _fail_if_required(report):
    """Where everything is said to be there, a skipped test or file has failed."""
    if report.skipped and os.environ.get("GOVERN_REQUIRE_ALL") and not hasattr(report, "wasxfail"):
        report.outcome = "failed"
        report.longrepr = f"skipped although GOVERN_REQUIRE_ALL is set: {_reason_of(report)}"
    return report


def pytest_terminal_summary(terminalreporter):
    tests_by_reason = defaultdict(list)
    for report in terminalreporter.stats.get("skipped", []):
        tests_by_reason[_reason_of(report)].append(report.nodeid)
    for reason, tests in tests_by_reason.items():
        terminalreporter.write_line(f"\n{len(tests)} skipped: {reason}", yellow=True)
        for test in sorted(tests):
            terminalreporter.write_line(f"  {test}")


def _reason_of(report):
    _file, _line, reason = report.longrepr
    return reason.removeprefix("Skipped: ")
