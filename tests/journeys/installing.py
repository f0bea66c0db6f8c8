"""What the journeys through a new installation share: a real mail server, and the first steps in a browser."""

import email
import email.policy
import time
from contextlib import contextmanager

from aiosmtpd.controller import Controller

from tests.journeys.conftest import Visitor
from tests.support.ports import free_port

LONGEST_WAIT = 120
MEMBERS = "Name;Type;Contact person;E-mail\n" + "".join(
    f"Clinic {name};Clinics;{name} Office;{name.lower()}@example.org\n" for name in ("Lark", "Merlin", "Swift")
)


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


@contextmanager
def mail_server():
    found = Inbox()
    controller = Controller(found, hostname="127.0.0.1", port=free_port())
    controller.start()
    found.address = f"127.0.0.1:{controller.port}"
    try:
        yield found
    finally:
        controller.stop()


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


def bill(ada):
    """A tariff of one amount, and the invoices of the next year."""
    ada.goto("/dues/tariffs/drafts/new")
    ada.page.locator("#rules-1-fixed").fill("900")
    first_year = ada.page.locator("#from_year")
    first_year.fill(str(int(first_year.input_value()) + 1))
    ada.press("Save and test")
    ada.page.get_by_label("Adopted by", exact=True).first.fill("General assembly")
    ada.press("Adopt the fee scale")
    ada.press("Send invoices", role="link")
    for label, text in (("Address", "Quay 1"), ("Registration number", "CH-77")):
        ada.page.get_by_label(label).first.fill(text)
    ada.page.get_by_label("Account", exact=True).fill("CH9300762011623852957")
    ada.press("Issue and send")


def open_vote(ada):
    """The assembly is there from the founding on. Its default rule is confirmed before the first vote."""
    ada.goto("/votes/new")
    ada.press("Save and confirm")
    ada.send(Question="Shall we buy a boat?", Text_to_be_voted_on="We buy a boat.")
    ada.press("Open", role="link")
    ada.send()
    ada.page.get_by_label("I confirm that nothing here").check()
    ada.press("Open the vote now")
