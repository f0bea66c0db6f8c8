"""The rule that was entered is the rule that applies: defaults, retiring, and rules for a purpose."""

from datetime import date

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.actions.versions import adopt_ordinary
from govern.voting.bylaws.queries.profiles import find_newest_profile, find_profile_for, list_in_force, terms_of
from govern.voting.bylaws.rules.patterns import PATTERNS
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import votes as story
from tests.support.assembly import RULE
from tests.support.motions import attached
from tests.support.pages import leads_to, refusal, text_in

pytestmark = pytest.mark.ci

NEW = "/votes/rules/new"
RENEW = f"{NEW}?code=ordinary-ga"


@pytest.fixture
def house(app, at_d):
    made = story.found()
    adopt_ordinary(made.staff, made.assembly)
    db.session.commit()
    return made


@pytest.fixture
def client(app, house):
    return app.test_client().as_user(house.staff_user, "staff")


def form_at(client, address):
    db.session.commit()
    return lxml.html.fromstring(client.get(address).text).xpath("//main//form")[0]


def send(client, address, **typed):
    """Send a form as a browser does, with all that it had filled in."""
    return client.post(address, data=dict(form_at(client, address).form_values()) | {"source": "Bylaws 2.9"} | typed)


def retire(client, code, **typed):
    return send(client, f"/votes/rules/{find_newest_profile(code).id}/retire", **typed)


def in_force(day=date.max):
    db.session.expire_all()
    return {rule.code for rule in list_in_force(day)}


def ordinary():
    return find_profile_for("ordinary", today_here())


def test_an_entered_rule_replaces_the_default_and_holds_only_what_was_typed(client):
    assert "ends a day after everybody has voted" in text_in(client.get("/bodies/1"), "ordinary-rule")
    assert client.get(f"{NEW}?like=ordinary&body=1").location == RENEW
    send(client, RENEW, name="Ours", ends_early="y", in_force_from="2019-05-01", **{"quorum-0-share": "2/3"})
    assert (in_force(), ordinary().name) == ({"ordinary-ga"}, "Ours")
    assert terms_of(ordinary()) == Terms(ends_early=True, may_change=False)
    assert "two thirds" in text_in(client.get("/bodies/1"), "ordinary-rule")


def test_a_new_rule_stands_beside_the_ordinary_one(client):
    send(client, NEW, name="Dissolving", **{"criteria-0-threshold": "3/4"})
    assert (in_force(), ordinary().code) == ({"ordinary-ga", "dissolving"}, "ordinary-ga")


@pytest.mark.parametrize("purpose", ["ordinary", "statutes"])
def test_only_its_own_new_version_takes_the_place_of_a_rule(client, purpose):
    send(client, f"{NEW}?like=statutes")
    send(client, NEW, name="Loans")
    for address in (NEW, f"{NEW}?code=loans"):
        assert "is already the rule for this" in refusal(send(client, address, name="Dissolving", purpose=purpose))
    assert find_profile_for(purpose, date.max).code.startswith(purpose)


def test_a_special_majority_that_had_taken_the_place_of_the_default_gives_it_back(client, house):
    story.adopt(house, RULE, code="dissolving", replaces_default=True)
    assert in_force() == {"dissolving"}
    assert send(client, f"{NEW}?code=dissolving", purpose="other").status_code == 303
    assert (in_force(), ordinary().code) == ({"ordinary-ga", "dissolving"}, "ordinary-ga")


@pytest.mark.parametrize("purpose", PATTERNS)
def test_a_common_rule_sets_no_terms_but_those_among_the_main_fields(purpose):
    terms = PATTERNS[purpose].terms
    is_named = terms.secrecy == "named"
    assert terms == Terms(purpose, notice_days=terms.notice_days, secrecy=terms.secrecy, ends_day_after=is_named)


def test_only_an_announced_vote_keeps_the_default(client, house):
    default_id = ordinary().id
    announce_vote(house.staff, story.prepare(house, ordinary()))
    story.prepare(house, ordinary())
    story.adopt(house, RULE, code="ours", name="Ours", replaces_default=True)
    assert send(client, "/votes/1/edit", mover="Somebody else").status_code == 303
    attached(house)
    assert story.open_now(house, get_vote(1)).profile_id == default_id
    with pytest.raises(RuleBrokenError, match="choose one of these: Ours"):
        announce_vote(house.staff, get_vote(2))


def test_a_body_keeps_its_ordinary_rule_and_another_ends_on_its_day(client):
    for answer in (retire(client, "ordinary-ga"), send(client, RENEW, purpose="budget")):
        assert "needs this rule for its ordinary decisions" in refusal(answer)
    send(client, NEW, name="Loans")
    retire(client, "loans", in_force_from="2027-01-01")
    assert in_force(date(2026, 12, 31)) == {"ordinary-ga", "loans"}
    assert in_force(date(2027, 1, 1)) == {"ordinary-ga"}


@pytest.mark.slow
def test_what_a_vote_adopted_one_person_cannot_retire(client, house):
    def adopt(vote_id):
        attached(house)
        vote = story.open_now(house, get_vote(vote_id))
        story.cast_all(house, vote, story.YES)
        with clock.frozen_at(vote.closes_at):
            declare(house.staff, vote)
        db.session.commit()
        return vote.closes_at

    story.adopt(house, RULE, code="statutes", terms=Terms("statutes"))
    send(client, NEW, name="Loans", purpose="other", adoption="motion")
    with clock.frozen_at(adopt(1)):
        client.as_user(house.staff_user, "staff")
        address = f"/votes/rules/{find_newest_profile('loans').id}/retire"
        assert "/on-paper/" in send(client, address, adoption="paper").location
        send(client, address)
        assert "loans" in in_force()
        adopt(2)
    assert get_vote(2).text.endswith("is retired.")
    assert "loans" not in in_force()


@pytest.mark.parametrize(("code", "purpose"), [("standard", "ordinary"), ("quality", "standard")])
def test_a_standard_is_decided_only_under_the_rule_for_standards(client, house, code, purpose):
    story.prepare(house, ordinary(), subjects=[SubjectDraft("standard", "S-1", "Aftercare")])
    story.adopt(house, RULE, code=code, terms=Terms(purpose))
    assert form_at(client, "/votes/1/edit").inputs["profile"].value_options == [code]
    attached(house)
    with pytest.raises(RuleBrokenError, match="does not apply"):
        story.open_now(house, get_vote(1))


@pytest.mark.parametrize("is_kept", [True, False])
def test_home_asks_once_about_rules_of_an_earlier_release(client, house, is_kept):
    story.adopt(house, RULE, code="ours", terms=Terms(second_call=SecondCall())).needs_check = True
    db.session.commit()
    address = "/votes/rules/bodies/1"
    assert leads_to(client.get("/"), address)
    doubts = text_in(client.get(address), "doubts")
    assert "still use the default" in doubts
    assert "A single voter" in doubts
    send(client, address if is_kept else f"{NEW}?code=ours")
    assert not leads_to(client.get("/"), address)
    assert ordinary().is_default == is_kept


def test_a_body_whose_only_rule_is_an_early_one_for_admissions_keeps_it_as_its_ordinary_rule(app, at_d):
    rule = story.adopt(story.found(), RULE, code="admission")
    assert ordinary() is rule
