"""What members, liaisons and the secretariat are told of each other's answers, and who is reminded."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.people.bodies.rules import BodyKind
from govern.services.notifications.models import Mail
from govern.standards.actions.evidence import follow_commitments
from govern.standards.models import Standard
from tests import factories as make
from tests.support.commitments import CARE, TODAY, add, adopt, client_of, file, say


def row(client, name):
    """What the matrix says of a member, by clause."""
    text = client.get("/standards/matrix").text
    codes = re.findall(r"<th[^>]*><a[^>]*>([\w-]+)</a>", text)
    line = next(each for each in text.split("<tr>") if name in each and "<td" in each)
    cells = [re.sub(r"<[^>]+>", "", each).strip() for each in re.findall(r"<td.*?</td>", line, re.DOTALL)]
    return dict(zip(codes, cells, strict=True)) if "colspan" not in line else cells


@pytest.fixture
def answered(world):
    client, until = client_of(world, "lumen"), (TODAY + timedelta(days=20)).isoformat()
    say(client, world, "lumen", "C-01", "dissent", reason="Our entrance is a listed building.")
    say(client, world, "lumen", "C-05", "exception", until=until, reason="The device comes later.")
    say(client, world, "lumen", "C-09")
    return world


def test_others_are_told_the_status_and_no_reason(answered):
    liaison = answered["app"].test_client().as_user(make.liaison(make.department()), "liaison:1")
    told = {"C-01": "Not yet", "C-05": "Not yet", "C-09": "✓", "A-01": "No answer"}
    for client in (client_of(answered, "sorriso"), liaison):
        assert row(client, "Lumen Eye Clinic") == told
    auditor = answered["app"].test_client().as_user(answered["auditor"], "office")
    assert row(auditor, "Lumen Eye Clinic") == told | {"C-01": "Dissent", "C-05": "Exception"}
    assert row(auditor, "General Hospital") == ["No answer"]
    say(client_of(answered, "general"), answered, "general", "C-01")
    assert row(auditor, "General Hospital") == {"C-01": "✓", "C-05": "", "C-09": "No answer", "A-01": ""}
    assert liaison.get("/standards/network").status_code == 403


def test_whoever_says_that_it_has_an_agreement_has_none_before_the_other_side_says_so(answered):
    say(client_of(answered, "lumen"), answered, "lumen", "A-01")
    assert row(client_of(answered, "sorriso"), "Lumen Eye Clinic")["A-01"] == "Not yet"


def mails(to=None):
    found = db.session.scalars(select(Mail).order_by(Mail.id)).all()
    return [mail.subject for mail in found if to is None or mail.user_id == to]


def follow(days):
    with clock.frozen_at(clock.now() + timedelta(days=days)):
        follow_commitments()
        follow_commitments()
        db.session.commit()


def test_a_month_before_an_exception_or_a_proof_ends_its_member_is_warned_once(answered):
    client, lumen = client_of(answered, "lumen"), answered["people"]["lumen"]
    last = TODAY + timedelta(days=40)
    add(client, answered, "lumen", "C-09", files=file(), title="Call sheet", covers_to=last.isoformat())
    follow(0)
    assert mails(lumen) == ["Your exception from C-05 ends on Thu 10 Dec 2026"]
    follow(9)
    assert len(mails(lumen)) == 1
    follow(10)
    follow(11)
    assert mails(lumen)[1:] == ["Call sheet ends on Wed 30 Dec 2026"]


def test_what_is_followed_by_another_proof_warns_nobody(answered):
    client, lumen = client_of(answered, "lumen"), answered["people"]["lumen"]
    last = TODAY + timedelta(days=15)
    add(client, answered, "lumen", "C-09", files=file(), covers_to=last.isoformat())
    add(client, answered, "lumen", "C-09", files=file(), covers_from=last.isoformat())
    follow(0)
    assert mails(lumen) == ["Your exception from C-05 ends on Thu 10 Dec 2026"]


def test_after_ninety_days_a_member_is_reminded_and_two_weeks_later_the_board_hears_of_it_once(answered):
    seat = make.seat(make.body("BOARD", "Board", BodyKind.BOARD), 1, "Board: seat 1")
    chair = make.seat_holder(seat).id
    general = answered["people"]["general"]
    follow(79)  # the standard has been in force for ten days already
    assert mails(general) == []
    follow(80)
    follow(93)
    assert mails(general) == ["2 clauses wait for your answer"]
    assert mails(chair) == []
    follow(94)
    follow(95)
    assert mails(chair) == ["3 members have not answered"]


def test_a_new_edition_gives_no_more_time_for_words_that_stood_there_before(answered):
    text = CARE.replace("at the entrance", "at every entrance")
    adopt(db.session.get_one(Standard, answered["care"]), "1.1", text, TODAY + timedelta(days=79))
    follow(80)
    assert mails(answered["people"]["general"]) == ["2 clauses wait for your answer"]
    address = f"/standards/commitments/{answered['general']}/{answered['care']}/C-01"
    assert client_of(answered, "general").get(address).status_code == 200


def test_home_asks_for_answers_until_all_are_given(answered):
    follow(0)
    client = client_of(answered, "general")
    assert "2 clauses of our standards to answer" in client.get("/").text
    for code in ("C-01", "C-09"):
        say(client, answered, "general", code)
    assert "of our standards to answer" not in client.get("/").text
