"""The commands of the install page, typed in an empty folder: up to a vote that is decided and an invoice that is sent.

Server and worker are the programs that the written services start; mails go to a real mail server.
"""

import os
import re
import shlex
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests.journeys.installing import MEMBERS, Person, bill, mail_server, open_vote
from tests.support.ports import free_port, wait_until_up

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs" / "how-to" / "install.md"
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


@pytest.fixture
def inbox():
    with mail_server() as found:
        yield found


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


@pytest.fixture
def services(tmp_path):
    found = Services(tmp_path, free_port())
    yield found
    found.stop()


def test_from_an_empty_folder_to_a_decided_vote_and_a_sent_invoice(tmp_path, inbox, services, browser):
    address = f"http://127.0.0.1:{services.port}"
    printed = set_up(tmp_path, address=address, mail=inbox.address)
    services.start()
    ada = Person(browser, address)
    ada.goto(re.search(r"/invitations/\S+", printed)[0])
    ada.press("Accept and sign in")
    ada.goto("/move-in/tables/members")
    with ada.page.expect_navigation():
        ada.page.set_input_files("input[type=file]", [{"name": "m.csv", "mimeType": "", "buffer": MEMBERS.encode()}])
    ada.press("Import and send invitations")
    bill(ada)
    open_vote(ada)
    for name in ("lark", "merlin"):
        delegate = Person(browser, address)
        delegate.goto(re.search(r"/invitations/\S+", inbox.wait_for(name, "invited")[2])[0])
        delegate.press("Accept and sign in")
        delegate.press(re.compile("boat"), role="link")
        delegate.page.get_by_role("radio", name=re.compile("^For")).check()
        delegate.press(re.compile("^Submit vote"))
        delegate.close()
    assert "Amount: CHF\xa0900.00" in inbox.wait_for("swift", "Payment notice")[2]

    services.stop()
    services.start(days=15)
    inbox.wait_for("lark", "Adopted")  # the worker may send a link to sign in before it declares the result
    ada.goto("/sign-in?next=/decisions")
    ada.page.get_by_label("Email").first.fill("ada@example.org")
    ada.press("Email me a link")
    ada.goto(re.search(r"/sign-in/link/\S+", inbox.wait_for("ada", "sign in")[2])[0])
    ada.press("Sign in")
    ada.press(re.compile("boat"), role="link")
    assert "Adopted" in ada.page.get_by_role("main").inner_text()
    ada.close()
