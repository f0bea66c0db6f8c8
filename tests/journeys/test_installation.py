"""The commands of the install page, typed in an empty folder: up to a vote that is decided and an invoice that is sent.

Server and worker are the programs that the written services start; mails go to a real mail server.
"""

import email
import email.policy
import os
import re
import shlex
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest
from aiosmtpd.controller import Controller

from tests.journeys.conftest import Visitor, free_port, wait_until_up

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs" / "how-to" / "install.md"
LONGEST_WAIT = 120
MEMBERS = "Name;Type;Contact person;E-mail\n" + "".join(
    f"Clinic {name};Clinics;{name} Office;{name.lower()}@example.org\n" for name in ("Lark", "Merlin", "Swift")
)
# The services' own program, with a clock that is put forward.
LATER = """
import sys
from datetime import timedelta
from govern.kernel import clock
real, days = clock.now, int(sys.argv.pop(1))
clock.now = lambda: real() + timedelta(days=days)
from govern.cli import main
main()
"""


class Inbox:
    """Every mail the cluster has sent: (to, subject, text)."""

    def __init__(self):
        self.got = []

    async def handle_DATA(self, _server, _session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        self.got.append((envelope.rcpt_tos[0], mail["Subject"], mail.get_body(("plain",)).get_content()))
        return "250 OK"

    def wait_for(self, name, subject):
        """The first mail to somebody with these words in its subject, once the worker has sent it."""
        end = time.monotonic() + LONGEST_WAIT
        while time.monotonic() < end:
            if found := next((mail for mail in self.got if mail[0].startswith(name) and subject in mail[1]), None):
                return found
            time.sleep(0.1)
        raise AssertionError(f"no mail to {name} about {subject}: {[mail[:2] for mail in self.got]}")


@pytest.fixture
def inbox():
    found = Inbox()
    controller = Controller(found, hostname="127.0.0.1", port=free_port())
    controller.start()
    found.address = f"127.0.0.1:{controller.port}"
    yield found
    controller.stop()


def commands():
    """What the page has people type: each line as its words."""
    blocks = re.findall(r"^( *)```\n(.*?)^\1```", PAGE.read_text(), re.MULTILINE | re.DOTALL)
    lines = "".join(block for _indent, block in blocks).replace("\\\n", " ").splitlines()
    return [shlex.split(line) for line in lines if line.strip()]


def environment(folder):
    kept = {name: value for name, value in os.environ.items() if not name.startswith("GOVERN_")}
    return kept | {"HOME": str(folder), "GOVERN_INSTANCE": str(folder / "instance"), "PYTHONPATH": str(ROOT)}


def set_up(folder, **changed):
    """Type the page's command with all its answers, and another address and mail server."""
    typed = next(line for line in commands() if line[:4] == ["python3", "run.py", "govern", "setup"] and line[4:])
    for name, value in changed.items():
        typed[typed.index(f"--{name}") + 1] = value
    command = [sys.executable, "-P", "-m", "govern", *typed[3:]]
    done = subprocess.run(command, env=environment(folder), cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


class Services:
    """What systemd does with the files that were written."""

    def __init__(self, folder, port):
        self.folder, self.port, self.running = folder, port, []

    def start(self, days=0):
        for name, more in (("govern", ["--port", str(self.port)]), ("govern-worker", [])):
            text = (self.folder / "instance" / "services" / f"{name}.service").read_text()
            python, *_, command = shlex.split(re.search(r"^ExecStart=(.*)", text, re.MULTILINE)[1])
            given = dict([re.search(r"^Environment=(.*)", text, re.MULTILINE)[1].split("=", 1)])
            env = environment(self.folder) | given
            self.running.append(subprocess.Popen([python, "-P", "-c", LATER, str(days), command, *more], env=env))
        wait_until_up(f"http://127.0.0.1:{self.port}/help", self.running[-2])

    def stop(self):
        for process in self.running:
            process.send_signal(signal.SIGTERM)
        for process in self.running:
            process.wait(60)
        self.running.clear()


class Person(Visitor):
    """Other journeys check how these pages look."""

    def check(self):
        pass

    def press(self, name, *, role="button", exact=False):
        """Press a button or link, and wait for the page it leads to: without a check the next step comes at once."""
        with self.page.expect_navigation():
            self.page.get_by_role(role, name=name, exact=exact).first.click()

    def send(self, **texts):
        """Fill in fields by their labels, and press the main button of the form."""
        for label, text in texts.items():
            self.page.get_by_label(label.replace("_", " ")).first.fill(text)
        with self.page.expect_navigation():
            self.page.locator("main form button.primary").first.click()


@pytest.fixture
def services(tmp_path):
    found = Services(tmp_path, free_port())
    yield found
    found.stop()


def bill(ada):
    """A tariff of one amount, and the invoices of the next year."""
    ada.goto("/dues/tariffs/drafts/new")
    ada.page.locator("#rules-1-fixed").fill("900")
    ada.press("Save and try it")
    ada.page.get_by_label("Adopted by", exact=True).first.fill("General assembly")
    ada.press("Adopt the tariff")
    ada.press("Send invoices", role="link")
    for label, text in (("Address", "Quay 1"), ("Registration number", "CH-77")):
        ada.page.get_by_label(label).first.fill(text)
    ada.page.get_by_label("Account", exact=True).fill("CH9300762011623852957")
    ada.press("Issue and send")


def open_vote(ada):
    """The assembly is there from the founding on, with its ordinary rule; without colleges all vote together."""
    ada.goto("/votes/new")
    ada.page.get_by_label("Rule", exact=True).select_option(index=1)
    ada.send(Question="Shall we buy a boat?", Text_to_be_decided="We buy a boat.")
    ada.press("Open", role="link")
    ada.send()
    ada.press("Open the vote now")


def test_from_an_empty_folder_to_a_decided_vote_and_a_sent_invoice(tmp_path, inbox, services, browser):
    address = f"http://127.0.0.1:{services.port}"
    printed = set_up(tmp_path, address=address, mail=inbox.address)
    services.start()
    ada = Person(browser, address)
    ada.goto(re.search(r"/invitations/\S+", printed)[0])
    ada.press("Accept and sign in")
    ada.goto("/members/imports")
    ada.page.set_input_files("input[type=file]", [{"name": "m.csv", "mimeType": "", "buffer": MEMBERS.encode()}])
    ada.press("Check the file")
    ada.press(re.compile("3 members"))
    ada.goto("/members/invitations")
    ada.press("Invite 3 people")
    bill(ada)
    open_vote(ada)
    for name in ("lark", "merlin"):
        delegate = Person(browser, address)
        delegate.goto(re.search(r"/invitations/\S+", inbox.wait_for(name, "invited")[2])[0])
        delegate.press("Accept and sign in")
        delegate.press(re.compile("boat"), role="link")
        delegate.page.get_by_role("radio", name=re.compile("^For")).check()
        delegate.press(re.compile("^Cast"))
        delegate.close()
    assert "Amount: CHF\xa0900.00" in inbox.wait_for("swift", "Invoice")[2]

    services.stop()
    services.start(days=15)
    ada.goto("/sign-in?next=/decisions")
    ada.page.get_by_label("E-mail").first.fill("ada@example.org")
    ada.press("E-mail me a link")
    ada.goto(re.search(r"/sign-in/link/\S+", inbox.wait_for("ada", "sign in")[2])[0])
    ada.press("Sign in")
    ada.press(re.compile("boat"), role="link")
    assert "Adopted" in ada.page.get_by_role("main").inner_text()
    ada.close()
