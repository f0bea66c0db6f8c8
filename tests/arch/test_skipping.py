"""Without Pango, a test that needs it is skipped and named, and any other counts as always."""

import os
import subprocess
import sys

import pytest

pytestmark = pytest.mark.slow
TESTS = """
from govern.web import pdf

def test_prints():
    pdf.render(pdf.Document("<title>Bill</title>"))

def test_asks_first():
    assert pdf.can_make_pdf()

def test_does_without():
    assert not pdf.can_make_pdf()

def test_is_broken():
    assert 1 + 1 == 3
"""


def run_without_pango(folder, **variables):
    (folder / "weasyprint.py").write_text("raise OSError('cannot load library libpango')")
    (folder / "test_some.py").write_text(TESTS)
    env = {"PYTHONPATH": os.pathsep.join([str(folder), *sys.path]), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", **variables}
    command = [sys.executable, "-m", "pytest", "-p", "tests.support.skipping", "--tb=no"]
    return subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, check=False).stdout


def test_only_what_needs_pango_is_skipped(tmp_path):
    said = run_without_pango(tmp_path)
    assert "1 failed, 1 passed, 2 skipped" in said
    assert "2 skipped: Pango is not installed" in said
    assert "\n  test_some.py::test_asks_first\n  test_some.py::test_prints\n" in said


def test_nothing_is_skipped_where_all_is_required(tmp_path):
    assert "3 failed, 1 passed in" in run_without_pango(tmp_path, GOVERN_REQUIRE_ALL="1")
