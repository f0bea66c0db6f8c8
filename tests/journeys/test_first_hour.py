"""From the founding link to 28 members, the statutes, a board of five, the first invoices and an open vote."""

from datetime import UTC, datetime, timedelta

import pytest

from tests.journeys.installing import Person, mail_server
from tests.support.ports import wait_until_up
from tests.support.running import Running

pytestmark = pytest.mark.ci

MOST_PRESSES = 53 // 2
"""Half of what 0.6.0 needs by its shortest way. Every link, button, tick, choice and file counts; typing does not."""
TREES = """Alder Ash Aspen Beech Birch Cedar Cherry Cypress Elder Elm Fir Hazel Holly Larch Laurel Lime Maple Oak Olive
Palm Pear Pine Plum Poplar Rowan Teak Willow Yew""".split()  # noqa: SIM905
MEMBERS = "Name;Type;Contact person;E-mail\n" + "".join(
    f"{tree} Clinic;Clinics;Dana {tree};{tree.lower()}@example.org\n" for tree in TREES
)
STATUTES = {
    "quorum": "more than half",
    "second_call": "30 minutes later",
    "proxies": "2",
    "elections": "secret, with one vote each",
    "amending_majority": "at least three quarters",
}


class Founder(Person):
    """Types no address: she goes only where the pages lead."""

    presses = 0

    def press(self, name, **how):
        self.presses += 1
        super().press(name, **how)

    def tick(self, name):
        self.presses += 1
        self.page.locator(f"main [name={name}]").check()

    def choose(self, name, label):
        self.presses += 1
        self.page.locator(f"main [name={name}]").select_option(label=label)

    def upload(self, text):
        self.presses += 1
        with self.page.expect_navigation():
            self.page.set_input_files("input[type=file]", [{"name": "m.csv", "mimeType": "", "buffer": text.encode()}])

    def type_in(self, **fields):
        for name, text in fields.items():
            self.page.locator(f"main [name={name}]").fill(text)


def found(ada, inbox):
    ada.type_in(cluster="Lake Health Cluster", zone="Europe/Zurich", currency="CHF", name="Ada Keller")
    ada.type_in(email="ada@example.org", password="seven boats on the lake")
    ada.press("Set up the cluster")
    host, port = inbox.address.split(":")
    ada.type_in(host=host, port=port, sender="govern@example.org")
    ada.press("Save and send")
    inbox.wait_for("ada", "Test")
    ada.press("We are an existing association")


def answer_statutes(ada):
    ada.type_in(notice_days="15")
    for name, label in STATUTES.items():
        ada.choose(name, label)
    ada.tick("casting_vote")
    ada.page.locator("#said-back").get_by_text("the casting vote decides").wait_for()
    assert "second call 30 minutes later" in ada.page.inner_text("#said-back")
    ada.press("Save and confirm")


def send_invoices(ada):
    ada.type_in(**{"rules-1-fixed": "900"})
    ada.press("Save and test")
    ada.type_in(adopted_by="General assembly")
    ada.press("Adopt the fee scale")
    ada.press("No, charge them in Govern", role="link")
    ada.type_in(address="Quay 1", iban="CH9300762011623852957", last_number="0")
    ada.press("Issue and send")


def open_vote(ada):
    ada.press("Votes", role="link")
    ada.press("New vote", role="link")
    # The server is a process of its own, on the real clock.
    last_day = datetime.now(UTC).date() + timedelta(days=14)
    ada.type_in(title="Shall we buy a boat?", text="We buy a boat.", closes_on=last_day.isoformat())
    ada.press("Save the draft vote")
    assert "At least 15 of 28 members must vote" in ada.page.inner_text("main")
    ada.tick("competition")
    ada.press("Open the vote now")


def test_the_first_hour_takes_half_the_presses(tmp_path, browser):
    with mail_server() as inbox, Running(tmp_path) as govern:
        link = govern.wait_for(r"/start/\S+")
        wait_until_up(f"{govern.address}/health", govern.process)
        ada = Founder(browser, govern.address)
        ada.goto(link)
        found(ada, inbox)
        ada.upload(MEMBERS)
        ada.press("Import and send invitations")
        answer_statutes(ada)
        ada.type_in(**{f"rows-{row}-person": f"Dana {tree}" for row, tree in enumerate(TREES[:5])})
        ada.press("Save and invite")
        send_invoices(ada)
        inbox.wait_for("beech", "Payment notice")
        ada.page.wait_for_url("**/dues/?year=*")
        open_vote(ada)

        # Dana Beech is a representative, sits on the board and is its treasurer.
        inbox.wait_for("beech", "Vote open")
        subjects = [subject for to, subject, _text in inbox.got if to.startswith("beech")]
        ada.close()
        govern.stop()

    assert len(subjects) == 3, subjects
    assert ada.presses <= MOST_PRESSES
