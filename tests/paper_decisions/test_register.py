"""Decisions taken on paper in the register: two people, their own numbers, and no claim that Govern counted."""

import re

import pytest

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Role
from govern.moving_in.kinds.decisions import DECISIONS
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Category
from govern.services.attachments.models import Attachment
from govern.services.notifications.models import Mail
from govern.voting.votes.models import Certificate, Decision
from tests.support import factories
from tests.support.mailbox import Mailbox
from tests.support.moving_in import bring_in, faults_of_check, mails_after_work, stored, upload
from tests.support.pages import leads_to, refusal, text_in
from tests.support.paper import enter, press, record, undo

MARK = "Recorded (votes counted outside Govern)"
PAGE = "/decisions/7~2019"


def numbers():
    return [decision.number for decision in stored(Decision)]


@pytest.mark.slow
def test_an_earlier_decision_counts_once_another_person_confirms_it(clerk, second, member):
    page = enter(clerk, text="The lighthouse is rented.", minutes=b"Item 7.").location
    assert "second person" in press(clerk, page, "confirm")
    assert (numbers(), member.get(page).status_code) == ([], 403)
    assert press(second, page, "confirm") == ""
    for address in ("/", "/decisions", PAGE, f"{PAGE}/dossier", "/search?q=lighthouse", "/decisions/export?file=csv"):
        assert MARK in member.get(address).text, address
    assert "14 May 2019" in member.get(PAGE).text
    assert member.get(f"/papers/{stored(Attachment)[-1].id}").data == b"Item 7."
    assert (db.session.get(Certificate, 1), mails_after_work(), faults_of_check()) == (None, [], [])


def test_no_page_vouches_for_its_count(app, clerk, second):
    record(clerk, second)
    assert clerk.get("/votes/1").location == PAGE
    addresses = [f"{PAGE}/certificate", f"{PAGE}/certificate.pdf", f"{PAGE}/bundle.zip"]
    for rule in app.url_map.iter_rules():
        if rule.arguments == {"vote_id"} and "GET" in rule.methods and rule.endpoint != "votes.show":
            addresses.append(app.url_map.bind("localhost").build(rule.endpoint, {"vote_id": 1}))
    assert [address for address in addresses if clerk.get(address).status_code not in {403, 404}] == []


def test_a_later_vote_replaces_it_and_then_it_cannot_be_undone(clerk, second, vote_on):
    page = record(clerk, second)
    act = {"kind": "superseded", "by": vote_on("Faro"), "effective_on": "2026-11-20", "reason": "Moved again"}
    assert clerk.post(f"{PAGE}/acts/new", data=act).status_code == 303
    assert leads_to(clerk.get("/decisions?state=superseded"), PAGE)
    assert "refers to decision 7/2019" in undo(clerk, second, page)
    backwards = act | {"by": "7/2019", "effective_on": "2026-12-24"}
    assert "older than this one" in refusal(clerk.post("/decisions/2026-001/acts/new", data=backwards))


@pytest.mark.slow
def test_undoing_takes_two_people_and_frees_the_number(clerk, second):
    page = record(clerk, second)
    assert "There is no pending request" in press(second, page, "undo")
    press(clerk, page, "undo-request")
    assert "second person" in press(clerk, page, "undo")
    assert leads_to(second.get("/"), page)
    assert "seat moves" in clerk.get("/search?q=Porto").text
    assert press(second, page, "undo") == ""
    assert "seat moves" not in clerk.get("/search?q=Porto").text + clerk.get("/votes/?view=all").text
    record(clerk, second, title="The seat moves to Faro")
    assert (numbers(), faults_of_check()) == (["7/2019"], [])


@pytest.mark.reads_back("mail:paper-vote-undone")
def test_a_decision_since_setting_up_needs_minutes_and_the_members_hear_of_it(clerk, second):
    without = enter(clerk, decided_on="2026-11-20", number="1").location
    assert "Add the minutes" in press(second, without, "confirm")
    page = record(clerk, second, decided_on="2026-11-20", number="2", minutes=b"Item 2.", rejected="y")
    assert undo(clerk, second, page) == ""
    mailbox = Mailbox()
    told = mailbox.take("paper-vote")
    corrected = mailbox.take("paper-vote-undone")
    assert len(told) == len(corrected) == 5
    told[0].says("This proposal was rejected", "Porto", "decision 2")
    corrected[0].says("Rui Second", "have undone", "decision 2")


def test_the_chair_hears_of_a_decision_unless_she_confirmed_it_or_it_is_closed_to_her(app, clerk, second):
    seat = factories.seat(factories.body("B", "Directors", BodyKind.BOARD), 1, "Chair", is_chair=True)
    chair = factories.seat_holder(seat, role=Role.CHAIR)
    address = chair.email
    committee = factories.body("C", "Committee", BodyKind.COMMITTEE).id
    recent = {"decided_on": "2026-11-20", "minutes": b"Item 2."}
    record(clerk, app.test_client().as_user(chair), number="1", **recent)
    record(clerk, second, number="2", body=committee, confidential="y", **recent)
    page = record(clerk, second, number="3", **recent)
    assert undo(clerk, second, page) == ""
    mailbox = Mailbox()
    mailbox.one("paper-vote", to=address).says("decision 3")
    mailbox.one("paper-vote-undone", to=address).says("decision 3")


@pytest.mark.slow
def test_a_closed_decision_stays_with_its_body(app, clerk, second, member):
    board = factories.body("B", "Directors", BodyKind.BOARD).id
    committee = factories.body("C", "Committee", BodyKind.COMMITTEE)
    seat = factories.seat(committee, 1, "Chair", is_chair=True)
    other_chair = app.test_client().as_user(factories.seat_holder(seat, role=Role.CHAIR))
    director = factories.seat_holder(factories.seat(db.session.get(Body, board), 1, "Director")).email
    page = enter(clerk, body=board, decided_on="2026-11-20", confidential="y", minutes=b"Porto").location
    assert "do not have access" in press(other_chair, page, "confirm")
    assert press(second, page, "confirm") == ""
    for address in (page, PAGE, "/decisions", "/search?q=seat", *(f"/papers/{one.id}" for one in stored(Attachment))):
        assert ["Porto" in who.get(address).text for who in (clerk, member, other_chair)] == [True, False, False]
    Mailbox().take("paper-vote")[0].never_says("Porto")
    assert undo(clerk, second, page) == ""
    assert [mail.to for mail in stored(Mail) if mail.key.startswith("paper-vote")] == [director, director]


def test_missing_minutes_wait_for_the_secretariat_and_not_for_the_chair(app, clerk):
    seat = factories.seat(factories.body("C", "Committee", BodyKind.COMMITTEE), 1, "Chair", is_chair=True)
    chair = app.test_client().as_user(factories.seat_holder(seat, role=Role.CHAIR))
    without = enter(clerk, decided_on="2026-11-20").location
    complete = enter(clerk, decided_on="2026-11-20", number="8", minutes=b"Minutes").location
    assert [leads_to(clerk.get("/"), page) for page in (without, complete)] == [True, False]
    assert [leads_to(chair.get("/"), page) for page in (without, complete)] == [False, True]


@pytest.mark.parametrize("since", ["2026-11-20", "2026-12-24"])
def test_a_suspended_decision_is_not_exported_as_adopted(clerk, second, since):
    record(clerk, second)
    clerk.post(f"{PAGE}/acts/new", data={"kind": "stayed", "effective_on": since, "reason": "Appeal"})
    [row] = DECISIONS.list_rows(SYSTEM)
    assert row[5] == "suspended"


@pytest.mark.slow
def test_a_vote_never_gets_a_number_from_paper(clerk, second, vote_on):
    page = enter(clerk, decided_on="2026-03-01", number="2026-007").location
    assert vote_on("Before it is confirmed") == "2026-008"
    assert press(second, page, "confirm") == ""
    assert [fault for fault in faults_of_check() if "missing" in fault] == []


@pytest.mark.slow
def test_a_table_keeps_numbers_results_and_ends(clerk, second):
    table = (
        "No;Date;Body;Subject;Result;Revoked on\n"
        "1;14.05.2019;General assembly;Dues rise;carried;01.01.2021\n"
        "1;20.05.2020;GA;Logo;lost;\n"
        ";20.05.2020;GA;Auditor;elected;\n"
    )
    run = bring_in(clerk, "decisions", table)
    page = clerk.get(f"{run}/undo").location
    assert press(second, page, "confirm") == ""
    assert numbers() == ["1", "1 (2020-05-20)", "2020-05-20.1"]
    for state, title in (("superseded", "Dues rise"), ("none", "Logo"), ("effective", "Auditor")):
        assert title in text_in(clerk.get(f"/decisions?state={state}"), "list")
    assert "nothing new" in refusal(clerk.post(upload(clerk, "decisions", table)))
    assert undo(clerk, second, page) == ""
    assert (numbers(), faults_of_check()) == ([], [])


@pytest.mark.parametrize(
    ("row", "why"),
    [
        ("2,2026-11-20,GA,Today,adopted", "separately"),
        ("2,2019-05-14,Senate,Logo,adopted", "not one of your governing bodies"),
        ("2,2019-05-14,GA,Logo,suspended", "would be imported as if it were in force"),
        ("2,2019-05-14,GA,Logo,", "adopted”, “rejected” or “elected"),
        ("1,2019-05-14,GA,Other words,adopted", "different details"),
    ],
)
def test_a_row_that_is_not_clear_is_refused(clerk, row, why):
    preview = upload(clerk, "decisions", f"number,date,body,title,result\n1,2019-05-14,GA,Dues,adopted\n{row}\n")
    assert why in text_in(clerk.get(preview), "faults")


@pytest.mark.slow
def test_the_register_is_in_the_order_of_dates_on_every_page(clerk, second, vote_on):
    vote_on("Counted here")
    rows = [f"R{year},{year}-05-14,GA,Accounts" for year in range(1950, 2010)]
    bring_in(clerk, "decisions", "\n".join(["number,date,body,title", *rows]))
    press(second, "/votes/on-paper/1", "confirm")
    first = clerk.get("/decisions").text
    rest = clerk.get(re.search(r"/decisions\?before=\d+", first)[0]).text
    listed = re.findall(r'href="/decisions/([R2][\d-]+)', first + rest)
    assert listed == ["2026-001", *(f"R{year}" for year in range(2009, 1949, -1))]


def test_invited_delegates_are_told_too_and_members_without_one_are_named(clerk, second):
    category = stored(Category)[0]
    factories.member(category, name="Lonely Clinic")
    invited = factories.delegate(factories.member(category), awaits=Awaits.PERSON).email
    page = enter(clerk, decided_on="2026-11-20", minutes=b"Item 2.").location
    assert text_in(second.get(page), "unreached").endswith("Lonely Clinic")
    press(second, page, "confirm")
    Mailbox().one("paper-vote", to=invited).says("Porto", "Accept the invitation")


@pytest.mark.slow
def test_one_row_is_corrected_although_another_has_been_relied_on(clerk, second):
    table = "number,date,body,title\n1,2018-05-14,GA,Dues\n2,2019-05-14,GA,{}\n"
    bring_in(clerk, "decisions", table.format("Lgoo"))
    press(second, "/votes/on-paper/1", "confirm")
    clerk.post("/decisions/1/acts/new", data={"kind": "stayed", "effective_on": "2026-11-20", "reason": "Appeal"})
    assert "refers to decision 1" in press(clerk, "/votes/on-paper/decisions/1", "undo-request")
    page = clerk.post("/votes/on-paper/decisions/2/undo-request").location
    assert press(second, page, "undo") == ""
    run = bring_in(clerk, "decisions", table.format("Logo"))
    press(second, clerk.get(f"{run}/undo").location, "confirm")
    assert ([decision.title for decision in stored(Decision)], faults_of_check()) == (["Dues", "Logo"], [])


def test_a_word_is_found_inside_a_sentence_without_spaces(clerk, second, member):
    press(second, enter(clerk, text="本年度のサーバー予算を承認する。").location, "confirm")
    for address in ("/search", "/decisions"):
        assert PAGE in member.get(f"{address}?q=予算").text
        assert PAGE in member.get(f"{address}?q=サーバー 承認").text
        assert PAGE not in member.get(f"{address}?q=予算 否決").text


@pytest.mark.parametrize(("heading", "cell", "number"), [("", "", "2018-04-09.1"), ("No,", "17,", "17")])
def test_no_beside_yes_is_a_count_and_not_the_number(clerk, second, heading, cell, number):
    bring_in(clerk, "decisions", f"{heading}Date,Decided by,Title,Yes,No,Abstain\n{cell}2018-04-09,GA,Fair,5,2,0\n")
    press(second, "/votes/on-paper/1", "confirm")
    assert numbers() == [number]
    assert "Votes for: 5. Votes against: 2. Abstentions: 0." in text_in(clerk.get(f"/decisions/{number}"), "text")
