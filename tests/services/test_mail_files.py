"""An email waits for a file that fails, and says so when it goes without one. No test here needs Pango."""

from datetime import date, timedelta

import pytest
from sqlalchemy import update

from govern import config
from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.actions.notices import Change, tell_member
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.queries.replacements import Basis
from govern.kernel import clock, messages
from govern.kernel.actor import SYSTEM
from govern.kernel.currency import Money
from govern.people.installation.queries import list_signs
from govern.people.members.actions.register import change_member
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.models import Mail
from govern.services.notifications.queries import find_pause, list_undelivered
from govern.web import pdf
from tests.support import meetings
from tests.support.facts_page import written_up
from tests.support.mailbox import Mailbox
from tests.support.minutes_files import minutes_as_odt
from tests.support.pages import has
from tests.support.payers import bill, secretariat, two_hotels

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
NOTE = "We could not attach a document to this email."
DIED = pdf.PdfFailedError("the process that makes PDF files ended")
NO_PANGO = pdf.PdfMissingError("PDF files cannot be created.")


@pytest.fixture
def failures(lite_app, at_d, monkeypatch):
    """What the next documents raise, one each. The others are printed."""
    errors = []

    def render(_printer, document):
        if errors:
            raise errors.pop(0)
        return document.html.encode()

    monkeypatch.setattr(pdf.Printer, "render", render)
    return errors


@pytest.fixture
def bills(failures):
    two_hotels()
    return bill()


def set_pango(monkeypatch, *, is_installed):
    monkeypatch.setattr(pdf, "printer_check", pdf.PrinterCheck())
    monkeypatch.setattr(pdf.Printer, "prints_test_page", lambda _printer: is_installed)


def sent_after(minutes):
    with clock.frozen_at(clock.now() + timedelta(minutes=minutes)):
        return Mailbox().take()


def admits_missing_file(mail):
    mail.says(NOTE)
    mail.never_says("attached")


@pytest.mark.parametrize("error", [DIED, OSError("Too many open files"), ValueError(), MemoryError()], ids=repr)
def test_after_a_passing_failure_the_email_waits_and_nobody_is_blamed(bills, failures, error):
    send_invoices(SYSTEM, bills, on=TODAY)
    failures.append(error)
    # After an outage: an error that is stored with so old an email would list its address.
    with clock.frozen_at(clock.now() + timedelta(hours=5)):
        [other] = sent_after(0)
        assert (list_undelivered(), find_pause()) == ([], None)
        [waited] = sent_after(1)
    assert [*other.files, *waited.files] == ["invoice-2026-0002.pdf", "invoice-2026-0001.pdf"]
    waited.never_says(NOTE)


def test_after_a_quarter_of_an_hour_the_email_goes_without_its_file(bills, failures):
    send_invoices(SYSTEM, bills[:1], on=TODAY)
    failures += [DIED] * 9
    assert [sent_after(minutes) for minutes in (0, 1, 3, 7, 14)] == [[]] * 5
    [mail] = sent_after(15)
    assert (mail.files, mail.facts["Amount"]) == ({}, "EUR 1,000.00")
    admits_missing_file(mail)


def test_once_a_file_has_failed_other_emails_go_first(bills, failures):
    send_invoices(SYSTEM, bills, on=TODAY)
    queue_mail(key="task-assigned:1:1", to="ana@example.org", subject="Book a hall", text="For Monday.")
    failures.append(DIED)
    assert [mail.kind for mail in sent_after(1)] == ["task-assigned", "invoice-sending"]


def test_without_pango_a_bill_and_a_credit_note_go_at_once(bills, failures):
    send_invoices(SYSTEM, bills[:1], on=TODAY)
    cancel_invoice(SYSTEM, bills[1], reason="Closed", on=TODAY)
    failures += [NO_PANGO] * 2
    for_bill, for_note = sent_after(0)
    admits_missing_file(for_bill)
    admits_missing_file(for_note)


def test_an_email_keeps_the_one_of_its_two_files_that_can_be_made(failures):
    aurora, _borealis = two_hotels()
    first, _second = bill()
    change_member(SYSTEM, aurora.member, buyer_reference="04011000-12345-03")
    correct_invoice(SYSTEM, first, Basis.SAME, reason="No reference", on=TODAY)
    failures.append(NO_PANGO)
    [mail] = sent_after(0)
    assert len(mail.files) == 1
    admits_missing_file(mail)


@pytest.mark.parametrize("enclosure", ["invoice:999", "left-out:1"])
def test_an_old_email_whose_file_is_gone_says_so_in_its_language(bills, enclosure):
    queue_mail(key="task-assigned:1:1", to="ana@example.org", subject="Cuota", text="Hola.", enclosure=enclosure)
    db.session.execute(update(Mail).values(layout="", language="es"))
    [mail] = sent_after(0)
    mail.says("Hola.", "No hemos podido adjuntar un documento a este correo. Si lo necesita, pídalo a la secretaría.")


def test_a_notice_from_before_the_upgrade_promises_no_file(bills, failures):
    released = "%(text)s\n\nWe are billing you %(amount)s for the bank's charges. Bill %(number)s is attached."
    text = messages.gettext(released, text="It failed.", amount=Money(3_50, "EUR"), number="2026-0001")
    tell_member(Change("", bills[0].member_id, TODAY, "Debit", text, enclosure="invoice:1"), had_vote=False)
    failures.append(NO_PANGO)
    [mail] = sent_after(0)
    admits_missing_file(mail)


@pytest.mark.parametrize("is_installed", [True, False])
def test_pages_that_send_bills_say_beforehand_that_pango_is_missing(bills, monkeypatch, is_installed):
    set_pango(monkeypatch, is_installed=is_installed)
    [sign] = [sign for sign in list_signs(config.current()) if "PDF" in sign.text]
    assert ("can be created" in sign.text) is is_installed
    office = secretariat()
    assert ("with the PDF" in office.get("/dues/years/2026").text) is is_installed
    assert ("Download all as PDF" in office.get("/dues/years/2026").text) is is_installed
    for path in ("", "years/2026", "unsent", "invoices/1", "statements/1/reduce?invoice=1", "invoices/1/correct"):
        page = office.get(f"/dues/{path}")
        assert page.status_code == 200, path
        assert ("without the PDF" in page.text) is not is_installed, path


def test_without_pango_typed_minutes_go_without_a_file_as_their_page_says(lite_app, failures, monkeypatch):
    set_pango(monkeypatch, is_installed=False)
    with clock.frozen_at(meetings.START + timedelta(days=1)):
        house = meetings.found()
        meetings.minute(house, meetings.hold(house, title="Without a printer"))
        petra = lite_app.test_client().as_user(house.people["petra"])
        assert has(petra.get("/meetings/1/circulate"), "no-pdf")
        petra.post("/meetings/1/circulate")
        failures += [NO_PANGO] * 3
        admits_missing_file(Mailbox().take("minutes-circulated")[0])


@pytest.mark.parametrize(("name", "needs_pango"), [("board.odt", False), ("board.txt", True)])
def test_uploaded_minutes_warn_only_if_they_go_as_a_pdf(lite_app, at_d, monkeypatch, name, needs_pango):
    set_pango(monkeypatch, is_installed=False)
    content = b"The board met, and chose offer A." if needs_pango else minutes_as_odt()
    with clock.frozen_at(meetings.START + timedelta(days=1)):
        house = meetings.found()
        meeting_id = meetings.hold(house).id
        petra = lite_app.test_client().as_user(house.people["petra"])
        written_up(petra, meeting_id, content, name)
        assert has(petra.get("/meetings/1/circulate", follow_redirects=True), "no-pdf") is needs_pango


def test_the_check_asks_the_program_that_prints(tmp_path, monkeypatch):
    (tmp_path / "weasyprint.py").write_text("raise OSError('cannot load library libpango-1.0-0')")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    assert not pdf.PrinterCheck().passes()


@pytest.mark.parametrize(("kept_seconds", "answers"), [(60, [False, False, False]), (0, [False, True, True])])
def test_the_check_is_repeated_after_a_while_until_it_passes(monkeypatch, kept_seconds, answers):
    printed = iter([b"M", b"P%PDF"])
    monkeypatch.setattr(pdf.Printer, "_ask", lambda *_given: next(printed))
    monkeypatch.setattr(pdf, "KEPT_SECONDS", kept_seconds)
    check = pdf.PrinterCheck()
    assert [check.passes() for _time in answers] == answers
