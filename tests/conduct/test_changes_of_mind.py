"""People withdraw, drop out, leave and miss days, and the case always has a way on."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from govern.conduct.queries.figures import count_by_clause
from govern.extensions import db
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.queries.people import get_user
from govern.people.members.actions.restrictions import restrict_vote
from govern.people.members.actions.status import move_member
from govern.people.members.models import Member, Restriction
from govern.people.members.rules.status import MemberStatus
from govern.services.jobs.actions.queue import run_due
from govern.services.notifications.models import Mail
from tests.support import factories as make
from tests.support.cases import APPEAL, PANEL, on, undertaking

TODAY = date(2026, 11, 20)


def clinic(cluster):
    return db.session.get_one(Member, cluster.members["clinic"])


@pytest.mark.slow
def test_before_the_ruling(cluster):
    case = cluster.complain(about="rival", name="Ana Reis", name_shown="y").do("patient", "withdraw")
    late = case.send("office", "refuse", text="Typed with care")
    assert (late.status_code, "Typed with care" in late.text, case.send("patient", "admit").status_code) == (
        422,
        True,
        403,
    )
    case.do("patient", "reopen", text="Again.").do("office", "refuse", text="Not ours.").do(
        "office", "reopen", text="It is."
    )
    case.do("office", "correct", member_id=cluster.members["clinic"], happened_on="2026-11-01").admit()
    assert [case.page(who).status_code for who in ("clinic", "rival")] == [200, 404]
    case.do("patient", "settle").do("patient", "disagree")
    assert (case.row.state, case.row.complainant_says) == ("answer", None)
    case.do("office", "extend", text="Holidays", day="2026-12-19").do("office", "pause", text="A court has it.")
    with on(2027, 1, 20):
        assert (case.row.waits_for, case.do("office", "resume").row.due_on) == ("", date(2027, 2, 22))
        case.do("clinic", "answer", text="No.").seat().do("judge", "draft", rung=0, reasons="Unfinished thought")
        assert ["Unfinished" in case.page(who).text for who in ("advocate", "clinic", "office")] == [True, False, False]
        case.do("clinic", "settle").do("patient", "settle")
        assert (case.row.outcome, case.row.rulings, case.waits_on_home("judge")) == ("settled", [], False)
        assert case.do("patient", "reopen", text="They did not keep it.").row.state == "answer"


@pytest.mark.slow
def test_on_the_panel_and_on_appeal(cluster):
    case = cluster.complain().hear().do("judge", "draft", rung=0, reasons="No.")
    first = case.row.draft.id
    case.do("advocate", "confirm", agrees="no", seen=first).do("hotelier", "confirm", agrees="no", seen=first)
    assert (case.row.state, case.waits_on_home("advocate")) == ("panel", True)
    case.do("advocate", "draft", rung=2, reasons="Yes.", seen=first, **undertaking(3))
    assert case.refuses("judge", "confirm", agrees="yes", seen=first)
    case.do("judge", "confirm", agrees="yes", seen=case.row.draft.id)
    assert [case.waits_on_home(who) for who in ("judge", "hotelier")] == [False, True]
    assert case.send("hotelier", "step_down", text="I know her.").location == "/"
    case.do("office", "stand_in", name="x", email=get_user(cluster.people["board"]).email)
    case.do("board", "confirm", agrees="no", seen=case.row.draft.id)
    assert (case.row.state, case.page("hotelier").status_code) == ("ruled", 404)
    case.do("clinic", "accept").do("clinic", "appeal", text="On second thought.").do(
        "patient", "appeal", text="Too mild."
    )
    assert case.pass_on().do("clinic", "drop_appeal").row.state == "appeal"
    case.seat(APPEAL).do("office", "replace", user_id=cluster.people["mayor"], text="Silent.")
    with on(2026, 12, 10):
        assert (case.do("patient", "drop_appeal").row.state, case.row.due_on) == ("remedy", date(2026, 12, 24))
        case.do("clinic", "prove", text="Done.").do("office", "kept").do(
            "office", "keep_back", text="Nothing to learn."
        )
        assert (case.row.outcome, case.row.waits_for) == ("breach", "")
    counted = count_by_clause(date(2026, 1, 1), date(2026, 12, 31))
    assert counted == {"Adverts, M-01": {"breach": 1}}


@pytest.mark.slow
def test_a_member_that_leaves_can_still_answer_and_loses_no_vote(cluster):
    case, other = cluster.complain().admit(), cluster.complain().hear()
    move_member(SYSTEM, clinic(cluster), MemberStatus.RESIGNED, on=TODAY, reason="Letter")
    assert (case.waits_on_home("clinic"), cluster.client("clinic").get("/cases/").status_code) == (True, 200)
    case.do("clinic", "answer", text="We left.").seat().rule(4, months=2).accept()
    assert (case.row.outcome, db.session.query(Restriction).count()) == ("breach", 0)
    assert other.do("office", "end", text="It has left.").row.outcome == "ended"


def test_an_office_with_a_conflict_reads_nothing_and_is_told_the_way_out(cluster):
    make.appointment(
        get_user(cluster.people["office"]), Capacity.MEMBER, Role.DELEGATE, member_id=cluster.members["rival"]
    )
    case = cluster.complain()
    assert (case.page("office").status_code, cluster.mails("office")) == (404, [])
    assert 'href="/cases/"' in cluster.client("office").get("/").text.partition('id="needs"')[2]
    cluster.people["other"], cluster.roles["other"] = make.staff("Olga Other").id, "staff"
    assert case.waits_on_home("other")


@pytest.mark.slow
def test_any_other_sanction_has_the_same_appeal(cluster):
    restrict_vote(SYSTEM, clinic(cluster), valid_from=TODAY, valid_to=None, reason="Rude", document="B-1")
    restricted = cluster.newest()
    assert (restricted.row.appeal_by, restricted.waits_on_home("clinic")) == (date(2026, 12, 4), True)
    restricted.do("clinic", "appeal", text="We were not.").seat(APPEAL).rule(0, APPEAL)
    assert db.session.scalars(select(Restriction.lifted_on)).one() == TODAY
    move_member(SYSTEM, clinic(cluster), MemberStatus.SUSPENDED, on=TODAY, reason="No licence")
    suspended = cluster.newest()
    cluster.deliver()
    with on(2026, 12, 5):
        assert (suspended.row.outcome, suspended.refuses("clinic", "appeal", text="Late.")) == ("stands", True)
        move_member(
            SYSTEM, clinic(cluster), MemberStatus.EXCLUDED, on=date(2026, 12, 5), reason="Still none", document="B-2"
        )
    with on(2026, 12, 9):
        excluded = cluster.newest().do("clinic", "appeal", text="Here it is.").seat(APPEAL).rule(0, APPEAL)
        assert (excluded.row.outcome, clinic(cluster).status) == ("overturned", "active")
        assert cluster.client("clinic").get("/members/").status_code == 200
    assert count_by_clause(date(2026, 1, 1), date(2026, 12, 31)) == {}


def test_a_stand_in_without_any_role_signs_in_and_finds_the_case(cluster):
    case = cluster.complain().admit().do("clinic", "answer", text="No.").seat(PANEL[:2])
    case.do("office", "stand_in", name="Ida Free", email="ida@example.org")
    ida = cluster.client("ida")
    ida.post("/sign-in/link", data={"email": "ida@example.org"})
    run_due()
    texts = " ".join(db.session.scalars(select(Mail.text).where(Mail.to == "ida@example.org")))
    assert ida.post(re.search(r"/sign-in/link/\S+", texts)[0]).status_code == 303
    assert (case.waits_on_home("ida"), "draft" in case.offered("ida")) == (True, True)
    assert [ida.get(path).status_code for path in ("/cases/", "/cases/figures", "/members/")] == [200, 403, 403]


def test_the_office_hears_when_a_sitter_can_sit_no_longer(cluster):
    case, before = cluster.complain().hear(), len(cluster.mails("office"))
    get_user(cluster.people["judge"]).active = False
    with on(2026, 11, 23):
        assert (case.row.waits_for, len(cluster.mails("office"))) == ("office", before + 1)


@pytest.mark.slow
def test_each_side_is_told_where_it_stands_and_the_office_keeps_a_name_to_itself(cluster):
    case = cluster.complain(name="Olga Paciente").hear()
    assert case.refuses("office", "write", text="As OLGA PACIENTE told me")
    case.do("office", "write", text="Dear Olga Paciente", private="y").do("clinic", "write", text="Olga Paciente?")
    found = [cluster.client(who).get("/search?q=c-2026-001").text for who in ("office", "rival")]
    assert ['href="/cases/1"' in each for each in found] == [True, False]
    case.do("judge", "draft", rung=0, reasons="No.")
    assert ["Your turn" in case.page(who).text for who in ("judge", "advocate")] == [False, True]
    case.do("office", "replace", user_id=cluster.people["judge"], text="Silent.").seat(["judge"])
    case.rule(4, months=2, departure="Grave.", **undertaking()).accept()
    assert 'id="no-vote"' in cluster.client("clinic").get("/").text
    listed = cluster.client("rival").get("/members/?show=suspended").text
    assert re.findall(r'<th scope="row">\s*<a href="/members/(\d+)"', listed) == [str(cluster.members["clinic"])]
    assert case.do("office", "back", text="It ran again.").waits_on_home("clinic")
    assert not case.do("clinic", "answer", text="It did not.").waits_on_home("clinic")
