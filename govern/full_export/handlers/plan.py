"""What goes into the ZIP for a scope, and what its index says was left out."""

from collections.abc import Iterator

from govern.finance.dues.rules.access import may_read_ledger
from govern.finance.ledger.queries.reports import count_lines
from govern.full_export.queries import documents, finances, meetings
from govern.full_export.queries.lists import list_importable, list_page_lists
from govern.full_export.queries.stored_tables import list_stored_sheets, list_unknown_tables
from govern.full_export.rules.access import Scope
from govern.full_export.rules.contents import Download, KeptFile, Part
from govern.full_export.rules.tables import LEFT_OUT
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.overview.routes.accounts import AT_ONCE
from govern.services.cluster.queries import find_logo


def list_tables(actor: Actor, scope: Scope) -> Iterator[Part]:
    if scope.year is None:
        yield from list_page_lists()
        yield from list_importable(actor)
    for year in finances.list_years(scope):
        yield from finances.list_year_tables(actor, year)
    yield from list_stored_sheets(actor, scope)


def list_documents(actor: Actor, scope: Scope) -> Iterator[Part]:
    if scope.year is None:
        yield from documents.list_decisions()
        yield from meetings.list_meeting_files(actor)
        yield from documents.list_standards()
        yield from documents.list_signed_files(actor)
        if logo := find_logo():
            yield KeptFile("attachments", _("Logo"), "logo.png", lambda: logo)
    for year in finances.list_years(scope):
        yield from _list_accounts(actor, year)
        yield from finances.list_use_statements(year)
        yield from finances.list_vouchers(year)
    yield from finances.list_invoices(scope)
    yield from documents.list_attachments(scope)
    if scope.with_cases:
        yield from documents.list_case_files()


def _list_accounts(actor: Actor, year: int) -> Iterator[Download]:
    """Yield the annual accounts and their annex. A year that has not begun has neither."""
    folder = f"books/{year}"
    values = {"year_id": year}
    title = _("Annual accounts for %(year)s", year=str(year))
    yield Download(folder, title, "overview.accounts_pdf", values, f"accounts-{year}", is_optional=True)
    if not may_read_ledger(actor):
        return
    endpoint = "overview.annex_pdf"
    if count_lines(year) > AT_ONCE:
        # A PDF is laid out in memory as a whole, so a long year comes as a page to print.
        endpoint = "overview.annex"
    title = _("Annex to the annual accounts for %(year)s", year=str(year))
    yield Download(folder, title, endpoint, values, f"annex-{year}", is_optional=True)


def list_left_out(scope: Scope) -> Iterator[str]:
    if scope.year is not None:
        yield _("Other years, and all non-financial records.")
        yield _("Direct debit mandates and payment reminders.")
        return
    if not scope.with_cases:
        yield _("Complaints, because they are confidential. Whoever runs the server can export them.")
    yield _("Ballots in votes that are open or were withdrawn.")
    yield from LEFT_OUT
    if unknown := list_unknown_tables():
        yield _("Tables that were added to this installation: %(names)s.", names=unknown)
