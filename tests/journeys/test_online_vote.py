"""One vote in the small cluster on which everything goes wrong. The emails are read as a mail server takes them."""

from collections import Counter
from urllib.parse import urlsplit

import pytest
from aiosmtpd.controller import Controller

from govern import config
from govern.cli.work import run_round
from govern.extensions import db
from govern.voting.bylaws.queries.profiles import find_assembly_profile
from tests.support.edits import seen
from tests.support.mailbox import Received
from tests.support.online import (
    TEXT,
    TITLE,
    draft_vote,
    extend_until,
    instant,
    key_in,
    on,
    open_until,
    press,
    read_english,
    vote_yes,
)
from tests.support.pages import to_do
from tests.support.peers import free_port
from tests.support.small_cluster import found_small_cluster


class Provider:
    def __init__(self, app):
        self.app = app
        self.is_down = False
        self.taken = []

    async def handle_DATA(self, _server, _session, envelope):
        if self.is_down:
            return "530 5.7.0 Authentication required"
        self.taken.append(Received("", envelope.content))
        return "250 OK"

    def arrivals(self):
        """Let the worker run, and return what arrives."""
        self.taken = []
        db.session.commit()
        assert run_round(self.app) == []
        return self.taken


@pytest.fixture
def provider(lite_app):
    found = Provider(lite_app)
    controller = Controller(found, "127.0.0.1", free_port())
    controller.start()
    settings = {"GOVERN_MAIL_URL": f"smtp://127.0.0.1:{controller.port}", "GOVERN_MAIL_FROM": "govern@example.org"}
    config.store(lite_app.config["GOVERN"].instance, settings)
    yield found
    controller.stop()


def summary(mails):
    """Count the mails by the first words of their subject and the closing that they state."""
    return Counter(
        (" ".join(mail.subject.split(":")[0].split()[:3]), mail.facts.get("Closes", "")[:22]) for mail in mails
    )


def vote_by_link(app, mail, vote_id, choice):
    phone = app.test_client()
    assert phone.post(urlsplit(mail.button).path).location == f"/votes/{vote_id}"
    assert phone.post(f"/votes/{vote_id}/ballots", data={"choice": choice}).status_code == 303


@pytest.mark.slow
def test_an_outage_a_typo_low_turnout_an_extension_a_late_link_and_an_early_end(lite_app, at_d, provider):
    cluster = found_small_cluster()
    read_english()
    secretary = cluster.secretary
    delegates = cluster.delegates
    rule = find_assembly_profile("ordinary", instant(1).date()).code
    planned = "Tue 15 Dec 2026, 24:00"
    extended = "Tue 22 Dec 2026, 24:00"

    with on(1):
        provider.is_down = True
        first_id = open_until(cluster, draft_vote(cluster, rule), 15)
        assert provider.arrivals() == []
    with on(3):
        assert f"/votes/{first_id}" in to_do(secretary.client().get("/"))
        provider.is_down = False
        assert summary(provider.arrivals()) == {("Vote open", planned): 12}
        vote_yes(delegates[:2], first_id)
    with on(4):
        vote_id = key_in(press(secretary, f"/votes/{first_id}/withdraw", reason="Two digits were swapped", again="y"))
        assert provider.arrivals() == []
        address = f"/votes/{vote_id}/edit"
        press(
            secretary,
            address,
            title=TITLE,
            text=TEXT.replace("15,", "51,"),
            profile=rule,
            **seen(secretary.client(), address),
        )
        open_until(cluster, vote_id, 15)
        calls = provider.arrivals()
        assert summary(calls) == {("Vote again", planned): 12}
        calls[0].says("Two digits were swapped", f"Before: “{TEXT}”", "51,000 pesos")
        vote_yes(delegates[:3], vote_id)
    with on(6):
        assert provider.arrivals() == []
    with on(12):
        assert summary(provider.arrivals()) == {("Vote by Tue", planned): 9, ("Quorum not reached", planned): 1}
    with on(13):
        extend_until(cluster, vote_id, 22)
        assert summary(provider.arrivals()) == {("Vote extended", extended): 12}
        vote_yes(delegates[3:-2], vote_id)
    # The links of the first email work on the last day that it gave, and after it.
    with on(15, 23):
        vote_by_link(lite_app, calls[-2], vote_id, "yes")
        [receipt] = provider.arrivals()
        assert (receipt.to, receipt.subject) == (calls[-2].to, f"Your ballot was submitted: {TITLE}")
    with on(16):
        vote_by_link(lite_app, calls[-1], vote_id, "no")
        others = [mail for mail in provider.arrivals() if mail.subject != receipt.subject]
        assert summary(others) == {("Vote will close", "Thu 17 Dec 2026, 10:00"): 13}
    with on(17):
        results = provider.arrivals()
        readers = [*delegates, secretary, cluster.chair, cluster.auditor, cluster.liaison]
        assert sorted(mail.to for mail in results) == sorted(person.email for person in readers)
        results[0].says("11 for, 1 against, 0 abstained", "The decision is in force.")
        results[0].never_says("emailed")
    with on(23):
        assert provider.arrivals() == []
