"""Closed items and conflicts of interest without a vote: who reads a planted word, and who counts."""

from datetime import timedelta

import pytest

from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.agenda import note_outcome
from govern.meetings.actions.approval import approve
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.queries.confirmers import list_waiting_decisions
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.rules.lifecycle import Outcome
from govern.people.accounts.queries.people import get_user
from govern.texts.files import read_file
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.recusals import contest, rule_on
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.votes import get_vote, list_recused
from tests.support import factories as make
from tests.support.decided import confirm, rule_draft
from tests.support.facts_page import Facts, send_form, upload, written_up
from tests.support.mailbox import Mailbox
from tests.support.meetings import START, found, hold, pressed, vote_on
from tests.support.minutes_files import odt
from tests.support.moving_in import faults_of_check, mails_after_work, stored
from tests.support.pages import has, refusal, text_in
from tests.support.votes import simple

pytestmark = pytest.mark.ci

SECRET = "The lawyer fears a quokka.\n\nDecided: we pay at most one quokka.\n\nAction: haggle over the quokka."


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(START + timedelta(days=1)):
        made = found()
        store_version(made["staff"], rule_draft(made.board, "ordinary", simple()))
        yield made


@pytest.fixture
def client_of(app, house):
    def sign_in(name):
        seat = house.seats.get(f"{name}_seat")
        return app.test_client().as_user(house.people[name], f"seat:{seat}" if seat else "")

    return sign_in


def hana_of(house):
    return f"{house.people['hana']}-{house.members['M01']}"


def places_with_the_word(client):
    addresses = [
        "/",
        "/tasks?owner=all",
        "/tasks/1",
        "/meetings/1",
        "/meetings/1/minutes",
        "/meetings/1/minutes/print",
        "/meetings/1/decisions",
    ]
    addresses += ["/decisions/2026-001", "/votes/1", "/search?q=lawyer", "/search?q=haggle", "/search?q=most"]
    addresses += [f"/meetings/documents/{key}{rest}" for key in (1, 2, 3) for rest in ("", "/file")]
    return [address for address in addresses if b"quokka" in client.get(address, follow_redirects=True).data]


def enclosed_words(mail):
    return " ".join(read_file(content).text for name, content in mail.files.items() if name.endswith(".pdf"))


@pytest.mark.slow
def test_a_conflict_keeps_text_versions_decision_and_task_from_the_members_people(app, house, client_of):
    facts = written_up(client_of("petra"), hold(house).id, "We met.")
    facts.keep_from(1, conflicts=hana_of(house), text=SECRET)
    facts.mark("Decision", "we pay")
    facts.mark("Task", "haggle", owner=f"body:{get_meeting(1).body_id}")
    assert "Withheld from Hana (Clinic M01)" in text_in(facts.page(), "send")
    facts.send(not_secret="y")
    [waiting] = list_waiting_decisions(get_meeting(1))
    assert (waiting.checked.attended, len(waiting.checked.voters)) == (2, 2)
    confirm(client_of("irene"), 1)
    facts.keep_from(1, text=SECRET.replace("fears a", "fears no"))
    facts.send(not_secret="y")

    client_of("owen").post("/meetings/1/corrections", data={"item": -1, "text": "It was half a quokka."})
    facts.client.post("/meetings/corrections/1/answer", data={"accepted": "no", "answer": "A whole quokka."})
    as_delegate = app.test_client().as_user(house.people["hana"], f"member:{house.members['M01']}")
    assert places_with_the_word(client_of("hana")) + places_with_the_word(as_delegate) == []
    assert len(places_with_the_word(client_of("owen"))) >= 12
    mails_after_work()
    mails = Mailbox().take(to=get_user(house.people["hana"]).email)
    assert {"minutes-circulated", "minutes-revised"} <= {mail.kind for mail in mails}
    assert [mail for mail in mails if "quokka" in mail.text + enclosed_words(mail)] == []
    with clock.frozen_at(START + timedelta(days=20)):
        approve(house["staff"], get_meeting(1))
        assert places_with_the_word(client_of("hana")) == []
        assert not has(client_of("hana").get("/meetings/1/minutes"), "altered")
    assert faults_of_check() == []


def test_an_item_without_a_decision_is_closed_to_the_ministry(house, client_of):
    ministry = make.department()
    name = ministry.name
    house.people["lia"] = make.liaison(ministry).id
    facts = written_up(client_of("petra"), hold(house, body=house.assembly).id, f"Staff (closed)\n\n{SECRET}")
    assert name in text_in(facts.page(), "readers")
    assert "Staff (closed)" in text_in(facts.page(), "doubts")
    key = facts.mark("Decision", "we pay", heading="Staff (closed)")
    assert "without the confidential content" in facts.why_refused()
    assert name in facts.why_refused(not_secret="y")

    facts.press(f"unmark {key}")
    upload(facts.client, 1, "We met.")
    facts.press("item", own_item="Staff (closed)")
    item = list_items(1)[-1]
    assert (item.title, item.confidential) == ("Staff", True)
    facts.keep_from(item.id, text=SECRET)
    facts.send(not_secret="y")
    assert "We met." in client_of("lia").get("/meetings/1/minutes").text
    assert places_with_the_word(client_of("lia")) == []
    assert "/meetings/1/minutes" in places_with_the_word(client_of("grace"))


@pytest.mark.reads_back("mail:item-conflict-withdrawn")
def test_a_chair_with_a_conflict_reads_no_unsent_document(house, client_of):
    facts = written_up(client_of("petra"), hold(house).id, SECRET)
    assert "/meetings/documents/1/file" in places_with_the_word(client_of("irene"))
    facts.keep_from(1, conflicts=f"{house.people['irene']}-0")
    assert places_with_the_word(client_of("irene")) == []
    facts.keep_from(1, conflicts=[])
    Mailbox().one("item-conflict-withdrawn").says("Irene is no longer recorded")


def test_a_later_conflict_hides_a_confirmed_decision_and_leaves_its_result(house, client_of):
    facts = written_up(client_of("petra"), hold(house).id, "We met.")
    facts.keep_from(1, text=SECRET)
    facts.mark("Decision", "we pay", yes=3)
    facts.send(not_secret="y")
    confirm(client_of("irene"), 1)
    before = stored(Decision)[0].result
    facts.keep_from(1, conflicts=hana_of(house))
    facts.send(not_secret="y")
    assert places_with_the_word(client_of("hana")) == []
    assert "We met." in client_of("hana").get("/meetings/1/minutes").text
    with clock.frozen_at(START + timedelta(days=20)):
        approve(house["staff"], get_meeting(1))
    assert stored(Decision)[0].result == before


@pytest.mark.reads_back("mail:item-conflict-entered", "mail:item-conflict-objection", "mail:item-conflict-ruled")
def test_whoever_is_told_objects_and_the_chair_rules(house, client_of):
    facts = written_up(client_of("petra"), hold(house).id, "We met.")
    facts.keep_from(1, conflicts=hana_of(house), text=SECRET)
    facts.mark("Decision", "we pay")
    facts.send(not_secret="y")
    mailbox = Mailbox()
    mailbox.one("item-conflict-entered").says("Hana (Clinic M01)", "you can object")
    address = "/meetings/items/1/conflicts"
    assert client_of("owen").post(f"{address}/objection", data={"code": 1, "reason": "No."}).status_code == 403
    send_form(client_of("hana"), address, "contest", reason="We sold that firm.")
    mailbox.one("item-conflict-objection", to=get_user(house.people["irene"]).email).says("We sold that firm.")
    assert "sold that firm" not in client_of("owen").get(address).text
    assert address in client_of("hana").get("/meetings/1/minutes").text
    assert [address in client_of(name).get("/").text for name in ("irene", "owen")] == [True, False]
    assert "must first rule" in list_waiting_decisions(get_meeting(1))[0].obstacle

    send_form(client_of("irene"), address, "ruling", **{"ruling-lifted": "lifted", "ruling-reason": "They did."})
    mailbox.one("item-conflict-ruled", to=get_user(house.people["hana"]).email).says("no longer recorded", "They did.")
    assert "/meetings/1/minutes" in places_with_the_word(client_of("hana"))
    assert list_waiting_decisions(get_meeting(1))[0].checked.attended == 3


@pytest.mark.parametrize("opened", [False, True])
def test_a_vote_inherits_the_conflict_unless_it_has_opened(house, client_of, opened):
    hold(house)
    attach_vote(house["staff"], list_items(1)[0], vote_on(house, opened=opened).id)
    Facts(client_of("petra"), 1).keep_from(1, conflicts=hana_of(house))
    if not opened:
        open_vote(house["staff"], get_vote(1), closes_at=clock.now() + timedelta(hours=1), recusals={})
    assert len(list_recused(1)) == (0 if opened else 1)
    assert ("X is admitted" in client_of("hana").get("/votes/1").text) == opened


def test_no_vote_opens_while_an_objection_waits(house, client_of):
    hold(house)
    attach_vote(house["staff"], list_items(1)[0], vote_on(house, opened=False).id)
    Facts(client_of("petra"), 1).keep_from(1, conflicts=hana_of(house))
    send_form(client_of("hana"), "/meetings/items/1/conflicts", "contest", reason="We sold that firm.")
    with pytest.raises(RuleBrokenError, match="must first rule"):
        open_vote(house["staff"], get_vote(1), closes_at=clock.now() + timedelta(hours=1), recusals={})


def test_a_ruling_on_the_vote_lifts_the_conflict_of_its_item(house, client_of):
    hold(house)
    attach_vote(house["staff"], list_items(1)[0], vote_on(house, opened=False).id)
    Facts(client_of("petra"), 1).keep_from(1, conflicts=hana_of(house))
    code = f"S{house.seats['hana_seat']}"
    contest(house["hana_seat"], get_vote(1), code, reason="We sold that firm.")
    rule_on(house["chair"], get_vote(1), code, lifted=True, reason="They did.")
    assert "Choose between two offers" in client_of("hana").get("/meetings/1").text


def test_a_conflict_follows_its_item_into_the_next_notice(house, client_of):
    hold(house)
    petra = client_of("petra")
    Facts(petra, 1).keep_from(1, conflicts=hana_of(house))
    note_outcome(house["staff"], list_items(1)[0], Outcome.NOT_REACHED)
    mailbox = Mailbox()
    mailbox.take()
    page = petra.get("/meetings/1").text
    for button in ("Plan the next meeting", "Plan a meeting", "Call the meeting", "Send the notice"):
        page = pressed(petra, page, button)
    assert ["two offers" in client_of(name).get("/meetings/2").text for name in ("hana", "owen")] == [False, True]
    mails = mailbox.take(to=get_user(house.people["hana"]).email)
    assert ["two offers" in mail.text + str(mail.files) for mail in mails] == [False, False]


def test_minutes_with_a_kept_item_do_not_go_out_on_the_usual_tick(house, client_of):
    words = "The lawyer fears that a court would award a whole quokka."
    facts = written_up(client_of("petra"), hold(house).id, f"We met.\n\n{words}")
    facts.keep_from(1, conflicts=hana_of(house))
    assert "without the confidential content" in facts.why_refused()
    facts.keep_from(1, text=words)
    assert "without the confidential content" in facts.why_refused()
    upload(facts.client, 1, "The same, in other words.")
    assert facts.press("enter", may_read="y").status_code == 303
    assert "without the confidential content" in facts.why_refused()


@pytest.mark.parametrize("outsider", ["hana", "lia"])
def test_an_item_that_loses_readers_takes_the_circulated_document_from_them(house, client_of, outsider):
    house.people["lia"] = make.liaison(make.department()).id
    facts = written_up(
        client_of("petra"), hold(house, body=house.assembly).id, odt(f"<p>We met.</p><p>{SECRET}</p>"), "board.odt"
    )
    facts.send(not_secret="y")
    mailbox = Mailbox()
    mailbox.take()
    assert "/search?q=lawyer" in places_with_the_word(client_of(outsider))

    change = {"conflicts": hana_of(house)} if outsider == "hana" else {"closed": "y"}
    facts.keep_from(1, **change)
    assert places_with_the_word(client_of(outsider)) == []
    assert facts.address in facts.client.get("/").text
    assert has(facts.client.get("/meetings/1/minutes"), "in-doubt")
    assert not any(mail.files for mail in mailbox.take())
    with clock.frozen_at(START + timedelta(days=20)):
        assert "send the document again" in refusal(client_of("petra").post("/meetings/1/approve"))

    upload(facts.client, 1, "We met.")
    facts.keep_from(1, text=SECRET)
    facts.send(not_secret="y")
    assert places_with_the_word(client_of(outsider)) == []
    assert "We met." in client_of(outsider).get("/meetings/1/minutes").text
    assert {"quokka" in mail.text for mail in mailbox.take("minutes-revised")} == {False}


def test_a_decision_below_a_closed_heading_proposes_closing_its_item(house, client_of):
    facts = written_up(client_of("petra"), hold(house).id, f"# Staff (closed)\n\n{SECRET}")
    facts.mark("Decision", "we pay", item=1)
    facts.send(not_secret="y")
    confirm(client_of("irene"), 1)
    assert places_with_the_word(client_of("grace")) == []
