"""The page "Your statutes": what it saves, what it leaves alone, and that nothing is counted before it."""

from dataclasses import replace
from datetime import date
from fractions import Fraction

import lxml.html
import pytest

from govern.counting.rule import Quorum
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import StepMissingError
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.rules.lifecycle import Mode
from govern.people.bodies.models import Body
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.bylaws.actions.versions import (
    carry_version,
    copy_version,
    draft_version,
    settle_draft,
    store_version,
)
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import find_profile_for, list_in_force, read_rule, rule_data, terms_of
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision
from tests.support.competition import ticked_for
from tests.support.decided import rule_draft
from tests.support.edits import forms_of, opened, save
from tests.support.moving_in import stored
from tests.support.online import draft_vote, instant, on, open_until, read_english, work
from tests.support.pages import has, leads_to, refusal, text_in
from tests.support.room import SWAP
from tests.support.small_cluster import found_small_cluster
from tests.support.statutes import PAGE, answer_statutes
from tests.support.votes import simple


@pytest.fixture
def cluster(app):
    with on(1):
        found = found_small_cluster()
        get_cluster().statutes_confirmed_on = None
        read_english()
    with on(2):
        yield found


@pytest.fixture
def secretary(cluster):
    return cluster.secretary.client()


def rule_for(purpose, body_id):
    db.session.rollback()
    return find_profile_for(purpose, today_here(), body_id=body_id)


def shown_answers(secretary):
    return dict(opened(secretary, PAGE).form_values())


def test_confirming_changes_no_rule_and_ends_the_question_on_home(cluster, secretary):
    assert leads_to(secretary.get("/"), PAGE, "setup")
    answer_statutes(secretary)
    assert [rule.is_default for rule in stored(RuleProfile)] == [True, True]
    assert not leads_to(secretary.get("/"), PAGE)


ANSWERS = {
    "notice_days": "15",
    "votes": "weighted_quorum",
    "quorum": "more_than 1/2",
    "number": "5",
    "second_call": "30 0",
    "second_quorum": "at_least 1/10",
    "base": "present",
    "proxies": "2",
    "elections": "secret",
    "outside": "all_agree",
    "admits": "assembly",
    "amending_majority": "at_least 3/4",
    "amending_quorum": "at_least 2/3",
    "board_notice_days": "3",
    "board_quorum": "none",
    "board_number": "2",
    "board_outside": "all_vote",
}


def test_the_answers_are_shown_again_and_saving_them_again_adds_nothing(cluster, secretary):
    answer_statutes(secretary, **ANSWERS, casting_vote=True)
    assert shown_answers(secretary).items() >= (ANSWERS | {"casting_vote": "y"}).items()
    versions = len(stored(RuleProfile))
    answer_statutes(secretary)
    assert len(stored(RuleProfile)) == versions == 7

    election = rule_for("election", cluster.assembly_id)
    terms = terms_of(election)
    assert (election.counting, terms.secrecy, terms.outside_meeting, terms.proxies) == ("heads", "secret", "advice", 2)
    assert read_rule(rule_for("ordinary", cluster.assembly_id).rule).quorum == (
        Quorum("weight", Fraction(1, 2), comparison="more_than"),
        Quorum(number=Fraction(5)),
    )
    assert [body.notice_days for body in stored(Body)] == [15, 3]


def test_the_answers_are_said_back_before_they_are_saved(cluster, secretary):
    sent = shown_answers(secretary) | ANSWERS
    said = text_in(secretary.post(f"{PAGE}/preview", data=sent, headers=SWAP), "said-back")
    assert "Otherwise there is a second call 30 minutes later. Quorum: at least 10 % of" in said
    assert "at least three quarters" in said
    assert len(stored(RuleProfile)) == 2
    assert "missing" in text_in(
        secretary.post(f"{PAGE}/preview", data=sent | {"quorum": "x"}, headers=SWAP), "said-back"
    )


def test_a_change_reaches_the_rules_that_said_the_same_and_no_others(cluster, secretary):
    answer_statutes(secretary, elections="secret", amending_majority="at_least 2/3", amending_quorum="at_least 3/4")
    sanctions = rule_draft(db.session.get(Body, cluster.assembly_id), "sanctions", rule_data(stored(RuleProfile)[0]))
    store_version(SYSTEM, replace(sanctions, terms=Terms("sanction")))
    db.session.commit()

    answer_statutes(secretary, quorum="at_least 1/3", proxies="1")

    rules = [rule_for(purpose, cluster.assembly_id) for purpose in ("ordinary", "election", "statutes", "sanction")]
    assert [str(read_rule(rule.rule).quorum[0].share) for rule in rules] == ["1/3", "1/3", "3/4", "1/2"]
    assert [terms_of(rule).proxies for rule in rules] == [1, 1, 1, 0]
    assert has(secretary.get(PAGE), "other-rules")


def test_changing_the_statutes_has_a_second_call_only_where_the_page_says_so(cluster, secretary):
    answer_statutes(secretary, second_call="30 0", amending_second_quorum="no_call")
    assert terms_of(rule_for("statutes", cluster.assembly_id)).second_call is None
    assert shown_answers(secretary)["amending_second_quorum"] == "no_call"

    answer_statutes(secretary, second_call="0 7", amending_second_quorum="same")
    assert terms_of(rule_for("statutes", cluster.assembly_id)).second_call.after_days == 7


@pytest.mark.parametrize("base", ["cast", "present"])
def test_the_chair_decides_a_tie_under_either_simple_majority(cluster, secretary, base):
    answer_statutes(secretary, board_base=base, casting_vote=True)
    assert "the casting vote decides" in text_in(secretary.get(PAGE), "said-back")
    vote_id = open_until(cluster, draft_vote(cluster, "ordinary-board"), 16)
    voters = (cluster.chair, cluster.vice_chair, cluster.treasurer, cluster.seated_delegate)
    for person, choice in zip(voters, ("yes", "yes", "no", "no"), strict=True):
        client = person.client(f"seat:{person.seat_id}")
        assert client.post(f"/votes/{vote_id}/ballots", data={"choice": choice}).status_code == 303
    with on(18):
        work()
    assert [decision.outcome for decision in stored(Decision)] == ["adopted"]


def test_a_casting_vote_that_could_never_decide_is_refused(cluster, secretary):
    refused = save(secretary, opened(secretary, PAGE), board_majority="at_least 2/3", casting_vote=True)
    assert "can only decide a tie" in refusal(refused)


def test_what_the_page_does_not_ask_is_kept(cluster, secretary):
    ordinary = rule_for("ordinary", cluster.assembly_id)
    rule = simple(quorum=[{"share": "7/20", "number": 4, "whichever": "less"}], silence="abstention")
    rule["criteria"].append(rule["criteria"][0] | {"name": "Veto", "of": "no", "comparison": "at_most"})
    terms = Terms(notice_days=5, contest_days=30, annulling="chair")
    own = store_version(SYSTEM, replace(copy_version(ordinary), rule=rule, terms=terms, source="Article 9"))
    rule_before = own.rule
    db.session.commit()

    answer_statutes(secretary, proxies="3")

    saved = rule_for("ordinary", cluster.assembly_id)
    assert (saved.version, saved.rule, saved.source) == (3, rule_before, "Article 9")
    assert terms_of(saved) == replace(terms, proxies=3)


def test_the_first_answers_held_all_along_and_later_ones_from_their_day(cluster, secretary):
    assert "since" not in shown_answers(secretary)
    answer_statutes(secretary, proxies="1")
    answer_statutes(secretary, proxies="2")
    days = [rule.in_force_from for rule in stored(RuleProfile) if rule.body_id == cluster.assembly_id]
    assert days == [date(2026, 12, 1), date(2026, 12, 1), date(2026, 12, 2)]
    assert save(secretary, opened(secretary, PAGE), proxies="3", since="2026-12-03").status_code == 422


def test_what_members_have_voted_changes_only_by_a_vote(cluster, secretary):
    ordinary = rule_for("ordinary", cluster.assembly_id)
    voted = draft_version(SYSTEM, replace(copy_version(ordinary), replaces_default=True))
    motion = draft_motion(SYSTEM, title="A rule", text="The rule stays.", mover="", subjects=[])
    carry_version(voted, motion.id)
    settle_draft(motion.id, "2026-001", adopted_on=today_here())
    db.session.commit()

    assert has(secretary.get(PAGE), "voted-rules")
    for answers in ({"quorum": "none"}, {"amending_quorum": "none"}, {"elections": "secret"}, {"admits": "assembly"}):
        refused = save(secretary, opened(secretary, PAGE), board_number="2", **answers)
        assert "adopted by a vote" in refusal(refused)
    assert len(stored(RuleProfile)) == 3
    answer_statutes(secretary, board_number="2")
    assert len(stored(RuleProfile)) == 4


def test_admissions_go_back_to_the_board(cluster, secretary):
    answer_statutes(secretary, admits="assembly")
    answer_statutes(secretary, admits="board")
    assert "admission" not in {rule.code for rule in list_in_force(today_here())}
    answer_statutes(secretary, admits="assembly")
    assert shown_answers(secretary)["admits"] == "assembly"


@pytest.mark.parametrize("address", ["/votes/new", "/votes/options/new", "/meetings/record"])
def test_the_first_vote_or_meeting_asks_for_the_statutes_and_goes_on(cluster, secretary, address):
    asked = secretary.get(address).location
    assert asked.startswith(PAGE)
    assert save(secretary, opened(secretary, asked)).location == address
    assert secretary.get(address).status_code == 200


def test_the_way_back_stays_on_this_site(cluster, secretary):
    assert save(secretary, opened(secretary, f"{PAGE}?next=//example.org/")).location == PAGE


def test_nothing_opens_and_nobody_is_called_under_a_rule_that_nobody_has_seen(cluster, secretary):
    vote_id = draft_vote(cluster, "ordinary-ga")
    refused = secretary.post(f"/votes/{vote_id}/open", data=ticked_for(vote_id) | {"closes_on": "2026-12-16"})
    assert leads_to(refused, PAGE)
    assembly = db.session.get(Body, cluster.assembly_id)
    times = {"starts_at": instant(20), "ends_at": instant(20, 12)}
    meeting = plan_meeting(SYSTEM, assembly, title="Assembly", place="León", mode=Mode.UNSTATED, **times)
    with pytest.raises(StepMissingError):
        call_meeting(SYSTEM, meeting)


def test_a_cluster_that_has_voted_before_is_not_stopped(cluster, secretary):
    answer_statutes(secretary)
    open_until(cluster, draft_vote(cluster, "ordinary-ga"), 16)
    get_cluster().statutes_confirmed_on = None
    db.session.commit()
    assert secretary.get("/votes/new").status_code == 200
    open_until(cluster, draft_vote(cluster, "ordinary-ga"), 16)


def chosen_rule(page):
    [code] = lxml.html.fromstring(page.text).xpath("//select[@name='profile']/option[@selected]/@value")
    return code


def test_a_vote_begins_with_the_rule_that_fits(cluster, secretary):
    answer_statutes(secretary, elections="secret", amending_majority="at_least 3/4")
    assert chosen_rule(secretary.get("/votes/new")) == "ordinary-ga"
    assert chosen_rule(secretary.get("/votes/options/new")) == rule_for("election", cluster.assembly_id).code

    sent = {"title": "Reforma de los estatutos", "text": "Se suprime el artículo 4.", "profile": "ordinary-ga"}
    asked = secretary.post("/votes/new", data=sent)
    assert "“Estatutos” seems to apply" in asked.text
    [form] = [form for form in forms_of(asked) if form.get("id") == "vote-form"]
    assert save(secretary, form).status_code == 303


@pytest.mark.parametrize(
    ("answers", "ballots", "outcome"),
    [
        ({"quorum": "more_than 1/2"}, (6, 0, 0), "no_quorum"),
        ({"quorum": "at_least 1/3"}, (2, 1, 1), "adopted"),
        ({"quorum": "at_least 1/3", "base": "present"}, (2, 1, 1), "rejected"),
        ({"quorum": "at_least 1/4", "number": "4"}, (3, 0, 0), "no_quorum"),
        ({"quorum": "more_than 1/2", "number": "4", "either": True}, (4, 0, 0), "adopted"),
        ({"quorum": "more_than 1/2", "number": "4", "either": True}, (3, 0, 0), "no_quorum"),
        ({"majority": "at_least 2/3", "base": "entitled"}, (7, 0, 0), "rejected"),
    ],
)
def test_a_vote_is_counted_by_the_answers(cluster, secretary, answers, ballots, outcome):
    yes, no, abstain = ballots
    answer_statutes(secretary, **answers)
    vote_id = open_until(cluster, draft_vote(cluster, "ordinary-ga"), 16)
    for person, choice in zip(cluster.delegates, ["yes"] * yes + ["no"] * no + ["abstain"] * abstain, strict=False):
        client = person.client(f"member:{person.member_id}")
        assert client.post(f"/votes/{vote_id}/ballots", data={"choice": choice}).status_code == 303
    with on(18):
        work()
    assert [decision.outcome for decision in stored(Decision)] == [outcome]
