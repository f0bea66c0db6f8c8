"""What members, liaisons and the secretariat are told of each other's answers, and who is reminded."""

import re
from datetime import timedelta

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.people.bodies.rules import BodyKind
from govern.services.jobs.actions.queue import run_due
from govern.standards.actions.reminders import plan_reminders
from govern.standards.models import Standard
from govern.standards.queries.editions import list_courses
from govern.standards.queries.history import history_of
from tests.support import factories as make
from tests.support.commitments import CARE, TODAY, add, adopt, client_of, file, mails, say, staff_of, state
from tests.support.mailbox import Mailbox
from tests.support.pages import figures, to_do

pytestmark = pytest.mark.ci


def row(client, key):
    """What the matrix says in the row with this id, by clause in its order."""
    text = client.get("/standards/matrix").text
    codes = re.findall(r'href="#clause-\d+">([\w-]+)</a>', text)
    cells = re.findall(r"<td.*?</td>", text.partition(f'<tr id="{key}">')[2].partition("</tr>")[0], re.DOTALL)
    return dict(zip(codes, (" ".join(re.sub(r"<[^>]+>", " ", each).split()) for each in cells), strict=True))


@pytest.fixture
def answered(world):
    client, until = client_of(world, "lumen"), (TODAY + timedelta(days=20)).isoformat()
    say(client, world, "lumen", "C-01", "dissent", reason="Our entrance is a listed building.")
    say(client, world, "lumen", "C-05", "exception", until=until, reason="The device comes later.")
    say(client, world, "lumen", "C-09")
    staff_of(world).post("/standards/requests/2", data={"verdict": "accepted"})
    return world


def test_others_tell_shown_from_says_so_and_not_yet_and_read_no_reason(answered):
    lumen, general = (f"member-{answered[name]}" for name in ("lumen", "general"))
    liaison = answered["app"].test_client().as_user(make.liaison(make.department()), "liaison:1")
    say(client_of(answered, "lumen"), answered, "lumen", "A-01")  # no agreement before the other side says so
    say(client_of(answered, "general"), answered, "general", "C-09")
    piece = add(client_of(answered, "general"), answered, "general", "C-09", files=file()).location
    assert row(liaison, general)["C-09"] == "Self-declared"
    staff_of(answered).post(f"{piece}/verdict", data={"verdict": "accepted"})
    told = {"C-01": "Not yet", "C-05": "Not yet", "C-09": "Self-declared", "A-01": "Not yet"}
    for client in (client_of(answered, "sorriso"), liaison):
        assert row(client, lumen) == told
        assert row(client, general) == {"C-01": "Not yet", "C-05": "", "C-09": "With evidence", "A-01": ""}
    auditor = answered["app"].test_client().as_user(answered["auditor"], "office")
    more = {"C-01": "Not yet: Disagrees", "C-05": "Not yet: Exception", "A-01": "Not yet: No agreement"}
    assert row(auditor, lumen) == told | more


def test_the_largest_gaps_stand_first_with_their_totals(answered):
    client = client_of(answered, "sorriso")
    rows = lxml.html.fromstring(client.get("/standards/matrix").text).xpath("//*[@id='totals']//tbody/tr")
    totals = {line.findtext("th/a"): [cell.text_content() for cell in line.findall("td")] for line in rows}
    assert list(totals.items()) == [
        ("C-01", ["3", "0", "0"]),
        ("C-09", ["2", "1", "0"]),
        ("C-05", ["2", "0", "0"]),
        ("A-01", ["2", "0", "0"]),
    ]
    order = re.findall(r'<tr id="member-(\d+)"', client.get("/standards/matrix").text)
    assert order == [str(answered[name]) for name in ("sorriso", "lumen", "general")]


def follow(days):
    with clock.frozen_at(clock.now() + timedelta(days=days)):
        plan_reminders()
        db.session.commit()
        run_due()


def test_a_month_before_an_exception_or_a_proof_ends_its_member_is_warned_once(answered):
    client, lumen = client_of(answered, "lumen"), answered["people"]["lumen"]
    last = TODAY + timedelta(days=40)
    add(client, answered, "lumen", "C-09", files=file(), title="Call sheet", covers_to=last.isoformat())
    follow(0)
    assert mails(lumen)[1:] == ["Your exception to C-05 ends on Thu 10 Dec 2026"]
    follow(9)
    assert len(mails(lumen)) == 2
    follow(10)
    follow(11)
    assert mails(lumen)[2:] == ["Call sheet expires on Wed 30 Dec 2026"]


def test_what_is_followed_by_another_proof_warns_nobody(answered):
    client, lumen = client_of(answered, "lumen"), answered["people"]["lumen"]
    last = TODAY + timedelta(days=15)
    add(client, answered, "lumen", "C-09", files=file(), covers_to=last.isoformat())
    add(client, answered, "lumen", "C-09", files=file(), covers_from=last.isoformat())
    follow(0)
    assert mails(lumen)[1:] == ["Your exception to C-05 ends on Thu 10 Dec 2026"]


def test_after_ninety_days_a_member_is_reminded_and_two_weeks_later_the_board_hears_of_it_once(answered):
    seat = make.seat(make.body("BOARD", "Board", BodyKind.BOARD), 1, "Board: seat 1")
    chair = make.seat_holder(seat).id
    general = answered["people"]["general"]
    follow(79)  # the standard has been in force for ten days already
    assert mails(general) == []
    follow(80)
    with clock.frozen_at(clock.now() + timedelta(days=80)):
        Mailbox().take()
    follow(93)
    assert mails(general) == ["2 clauses are waiting for your answer"]
    assert mails(chair) == []
    follow(94)
    follow(95)
    title = db.session.scalar(db.select(Standard.title))
    assert mails(chair) == [f"3 members have not said whether they comply with {title}"]


def test_a_new_edition_gives_no_more_time_for_words_that_stood_there_before(answered):
    text = CARE.replace("at the entrance", "at every entrance")
    adopt(db.session.get_one(Standard, answered["care"]), "1.1", text, TODAY + timedelta(days=79))
    follow(80)
    assert mails(answered["people"]["general"]) == ["2 clauses are waiting for your answer"]
    address = f"/standards/commitments/{answered['general']}/{answered['care']}/C-01"
    assert client_of(answered, "general").get(address).status_code == 200


def new_edition(world, text, days=0):
    adopt(db.session.get_one(Standard, world["care"]), "1.1", text, TODAY + timedelta(days=days))
    db.session.commit()


@pytest.fixture
def shown(world):
    """Lumen keeps C-05, and its log is accepted."""
    say(client_of(world, "lumen"), world, "lumen", "C-05")
    piece = add(client_of(world, "lumen"), world, "lumen", "C-05", files=file()).location
    staff_of(world).post(f"{piece}/verdict", data={"verdict": "accepted"})
    assert state(world, "lumen", "C-05") == "shown"
    return world


def test_answer_and_evidence_follow_a_clause_that_gets_another_number(shown):
    new_edition(shown, CARE.replace("C-05", "C-14"))
    assert state(shown, "lumen", "C-14") == "shown"


def test_the_address_of_a_clause_follows_it_and_a_code_that_is_used_again_has_no_history_of_another(world):
    new_edition(world, CARE.replace("C-01 MUST The licence is shown at the entrance.", "").replace("C-05", "C-01"))
    courses = list_courses(TODAY)
    for code in ("C-01", "C-05"):
        assert [(each.clause.code, each.holds) for each in history_of(courses, code)] == [
            ("C-05", False),
            ("C-01", True),
        ]


@pytest.mark.parametrize("proof", ["Proof: a sworn report", "Judged by: no gap\nProof: the log"])
def test_a_changed_test_or_proof_asks_again_with_its_own_days_and_the_old_file_shows_nothing(shown, proof):
    client = client_of(shown, "lumen")
    for code in ("C-01", "C-09", "A-01"):
        say(client, shown, "lumen", code)
    new_edition(shown, CARE.replace("Proof: the log", proof))
    assert state(shown, "lumen", "C-05") == "open"
    follow(89)
    assert mails(shown["people"]["lumen"]) == []
    follow(90)
    assert mails(shown["people"]["lumen"]) == [
        "You need an agreement for clause A-01",
        "1 clause is waiting for your answer",
    ]
    say(client, shown, "lumen", "C-05")
    assert state(shown, "lumen", "C-05") == "unproven"


def test_home_asks_for_answers_until_all_are_given(answered):
    follow(0)
    client = client_of(answered, "general")
    assert ["2"] in [figures(said) for link, said in to_do(client.get("/")).items() if "/commitments/" in link]
    for code in ("C-01", "C-09"):
        say(client, answered, "general", code)
    assert not any("/commitments/" in link for link in to_do(client.get("/")))


def test_the_matrix_tells_the_points_of_a_long_lead_in_apart(world):
    lead = "Whoever works for a member, at whatever time of the day and in whichever of its houses, must not:"
    new_edition(world, f"B-1 MUST NOT\n>> {lead}\n> a) smoke;\n\nB-2 MUST NOT\n>> {lead}\n> b) drink.")
    page = staff_of(world).get("/standards/matrix").text
    said = re.findall(r"<small dir[^>]*>(.*?)</small>", page, re.DOTALL)
    assert [(words.startswith(lead), words.split()[-1]) for words in said] == [(True, "smoke;"), (True, "drink.")]


def test_one_grid_holds_all_clauses(world):
    codes = [f"B-{number}" for number in range(1, 13)]
    new_edition(world, "\n\n".join(f"{code} MUST\n> Keep promise {code}." for code in codes))
    assert sorted(row(staff_of(world), f"member-{world['lumen']}")) == sorted(codes)


def test_the_secretariat_is_told_for_which_member_it_gets_a_reminder(answered):
    make.member(make.category("QUIET", "Quiet"), "M77", "Quiet Clinic")
    secretary = make.staff().id
    follow(100)
    assert [subject.partition(": ")[0] for subject in mails(secretary)] == ["Quiet Clinic"]
