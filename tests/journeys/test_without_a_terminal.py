"""One command in an empty folder, and then only a browser: up to a downloaded backup, which another folder restores."""

import re

import pytest

from govern.kernel.encryption import is_encrypted
from tests.journeys.installing import MEMBERS, Person, bill, mail_server, open_vote
from tests.support.commands import run
from tests.support.ports import wait_until_up
from tests.support.running import Running

INVOICE_NUMBER = re.compile(r"\b\d{4}-\d{4}\b")
PASSWORD = "seven boats on the lake"


@pytest.fixture
def inbox():
    with mail_server() as mails:
        yield mails


def open_printed_link(browser, govern):
    link = govern.wait_for(r"/start/\S+")
    wait_until_up(f"{govern.address}/health", govern.process)
    person = Person(browser, govern.address)
    person.goto(link)
    return person


def accept_invitation(browser, govern, mails, name):
    person = Person(browser, govern.address)
    link = re.search(r"\S+(/invitations/\S+)", mails.wait_for(name, "invited")[2])
    assert link[0].startswith(govern.address)
    person.goto(link[1])
    person.press("Accept and sign in")
    return person


def found(ada, mails):
    """The cluster, and its mail server on the page that follows."""
    ada.send(
        Cluster_name="Lake Health Cluster",
        Time_zone="Europe/Zurich",
        Currency="CHF",
        Your_name="Ada Keller",
        mail_address="ada@example.org",
        Password=PASSWORD,
    )
    host, port = mails.address.split(":")
    for name, text in {"host": host, "port": port, "sender": "govern@example.org"}.items():
        ada.page.locator(f"#mail-form [name={name}]").fill(text)
    ada.press("Save and send")
    mails.wait_for("ada", "Test")


def invite_people(ada):
    ada.goto("/move-in/tables/members")
    with ada.page.expect_navigation():
        ada.page.set_input_files("input[type=file]", [{"name": "m.csv", "mimeType": "", "buffer": MEMBERS.encode()}])
    ada.press(re.compile("3 members"))
    ada.goto("/members/invitations")
    ada.press("Invite 3 people")
    ada.goto("/people/invite")
    ada.page.get_by_label("Role").select_option("auditor")
    ada.send(mail_address="otto@example.org", Full_name="Otto Frei")


def vote(delegate):
    delegate.press(re.compile("boat"), role="link")
    delegate.page.get_by_role("radio", name=re.compile("^For")).check()
    delegate.press(re.compile("^Submit vote"))


def save_download(person, button, folder):
    with person.page.expect_download() as started:
        person.page.get_by_role("button", name=button).click()
    file = folder / started.value.suggested_filename
    started.value.save_as(file)
    return file


def make_recovery_key(auditor, folder):
    auditor.goto("/settings/system")
    auditor.press("Create the recovery key", role="link")
    key = re.search(r"AGE-SECRET-KEY-1\w{58}", save_download(auditor, "Download the key", folder).read_text())[0]
    auditor.page.locator("#use-key textarea").fill(key)
    auditor.press("Use this key")
    return key


def download_backup(ada, folder):
    ada.goto("/settings/system")
    ada.press("Back up now")
    ada.press("Download a backup")
    file = save_download(ada, "Download the file", folder)
    ada.page.locator("#backups").get_by_role("button", name="Back up now").wait_for()
    assert not ada.page.locator("#fault-backup").count()
    return file


def invoice_numbers(mails):
    """Those of the three invoices that go out next."""
    subjects = [mails.wait_for(name, "Payment notice")[1] for name in ("lark", "merlin", "swift")]
    mails.got.clear()
    return sorted(INVOICE_NUMBER.search(subject)[0] for subject in subjects)


def restore(ada, backup, recovery_key, last_invoice):
    ada.press("Restore a backup", role="link")
    ada.page.set_input_files("input[type=file]", backup)
    ada.send(Recovery_key=recovery_key)
    ada.press("Sign in")
    ada.page.get_by_label("Yes, or I am not sure").check()
    for field in ada.page.locator("main input[type=text]:visible").all():
        field.fill("0")
    year = last_invoice[:4]
    ada.page.locator(f"[name=invoice_{year}]").fill(last_invoice)
    ada.press("This copy replaces the original")


def test_from_an_empty_folder_to_a_restore_in_another(tmp_path, inbox, browser):
    first, second = tmp_path / "first", tmp_path / "second"
    first.mkdir()
    second.mkdir()
    with Running(first) as govern:
        ada = open_printed_link(browser, govern)
        found(ada, inbox)
        invite_people(ada)
        open_vote(ada)
        delegate = accept_invitation(browser, govern, inbox, "lark")
        vote(delegate)
        auditor = accept_invitation(browser, govern, inbox, "otto")
        recovery_key = make_recovery_key(auditor, tmp_path)
        backup = download_backup(ada, tmp_path)
        bill(ada)
        lost = invoice_numbers(inbox)
        for person in (ada, delegate, auditor):
            person.close()
        govern.stop()

    with Running(second) as govern:
        ada = open_printed_link(browser, govern)
        restore(ada, backup, recovery_key, last_invoice=lost[-1])
        bill(ada)
        given_again = invoice_numbers(inbox)
        turnout = ada.goto("/votes/1").get_by_role("main").inner_text()
        ada.close()
        govern.stop()

    assert [int(number[5:]) for number in lost + given_again] == [1, 2, 3, 4, 5, 6]
    assert is_encrypted(backup)
    assert "1 of 3" in turnout
    run(second / "instance", "check")


def test_the_first_page_offers_the_browsers_time_zone(tmp_path, browser):
    with Running(tmp_path) as govern, browser.new_context(timezone_id="America/Chicago") as context:
        link = govern.wait_for(r"/start/\S+")
        wait_until_up(f"{govern.address}/health", govern.process)
        page = context.new_page()
        page.goto(govern.address + link)
        assert page.get_by_label("Time zone").input_value() == "America/Chicago"
        assert [page.input_value(field) for field in ("#country", "#currency")] == ["US", "USD"]
        page.select_option("#country", "MX")
        assert page.input_value("#currency") == "MXN"
        govern.stop()
