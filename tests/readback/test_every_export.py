"""Every kind of download has a test that reads the file and compares it with the record.

The kind of an export is its endpoint. A view is one if it, or anything that it calls, answers with a file or has the
worker make one.
"""

import dis
import inspect
import re
from functools import cache
from types import CodeType, FunctionType, ModuleType

import pytest

from govern.services.documents.routes.copies import send_copy
from govern.services.files.actions.exports import start_export
from govern.services.files.routes import send_made_pdf, send_pdf
from tests.support.readback import claimed

pytestmark = pytest.mark.ci

SIGNS_OF_A_FILE = re.compile(r"Content-Disposition|\b(mimetype|content_type) ?=[^=]")
WHY_NO_EXPORT = {
    "a file that somebody uploaded, as it came": (
        "attachments.picture",
        "attachments.show",
        "cluster.logo_file",
        "conduct.file",
        "conduct.linked_file",
        "ledger.document",
        "meetings.document_page",
        "meetings.download_document",
    ),
    "a PDF": ("meetings.earlier_signed", "overview.make_annex", "overview.make_pack", "overview.pack_pdf"),
    "hands out what the worker made for another view": ("files.download",),
    "has the worker issue or send invoices, and makes no file": ("dues.bill",),
    "says nothing of the record": (
        "accounts.second_step_qr",
        "installation.health",
        "installation.health_all",
        "public.openapi",
    ),
}
NO_EXPORTS = {endpoint for endpoints in WHY_NO_EXPORT.values() for endpoint in endpoints}


def _instructions(code):
    """Those of a function, and of the functions inside it."""
    for instruction in dis.get_instructions(code):
        yield instruction
        if isinstance(instruction.argval, CodeType):
            yield from _instructions(instruction.argval)


def _called(function):
    """The functions that it names, automatically or as ``module.function``."""
    found = None
    for instruction in _instructions(function.__code__):
        if instruction.opname == "LOAD_GLOBAL":
            found = function.__globals__.get(instruction.argval)
        elif instruction.opname in {"LOAD_ATTR", "LOAD_METHOD"} and isinstance(found, ModuleType):
            found = vars(found).get(instruction.argval)
        else:
            found = None
        if isinstance(found, FunctionType):
            yield found


@cache
def _read(function):
    """Whether it answers with a file itself, and what it calls. Hundreds of views share the same helpers."""
    return bool(SIGNS_OF_A_FILE.search(inspect.getsource(function))), list(_called(function))


def sends_a_file(function, seen):
    function = inspect.unwrap(function)
    # PDFs are found by their templates, in a test of their own.
    is_pdf = function in {send_pdf, send_made_pdf, send_copy}
    if is_pdf or function in seen or not function.__module__.startswith("govern."):
        return False
    seen.add(function)
    answers_with_a_file, called = _read(function)
    if function is start_export or answers_with_a_file:
        return True
    return any(sends_a_file(other, seen) for other in called)


@pytest.mark.slow
def test_every_export_is_read_back(lite_app):
    found = {endpoint for endpoint, view in lite_app.view_functions.items() if sends_a_file(view, set())}
    exports, read = found - NO_EXPORTS, claimed("export")
    unread = ", ".join(sorted(exports - read))
    assert not unread, f'mark the test that reads each of {unread}: pytest.mark.reads_back("export:<endpoint>")'
    assert sorted((read | NO_EXPORTS) - found) == [], "these send no file any more"
