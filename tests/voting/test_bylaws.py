"""The editor of by-laws through HTTP: sections, preview, refusals that keep what was typed, versions, drafts."""

import re
from datetime import date, timedelta
from fractions import Fraction

import lxml.html
import pytest

from govern.counting.electors import Elector
from govern.counting.motion import count_motion
from govern.counting.rule import parse_rule
from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.models import User
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import find_newest_profile, find_profile_in_force, rule_data, terms_of
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.bylaws.rules.patterns import PATTERNS
from govern.voting.bylaws.rules.terms import parse_terms, rule_of_call
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.queries.votes import get_vote
from tests.support import factories
from tests.support import votes as story
from tests.support.motions import attached, fields_of
from tests.support.pages import refusal, text_in
from tests.support.votes import YES, cast_ballot

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]


@pytest.fixture
def house(lite_app, at_d):
    return story.found()


@pytest.fixture
def client(lite_app, house):
    return lite_app.test_client().as_user(house.staff_user, "staff")


def filled(house, **given):
    """The form of a statutes rule as a browser sends it."""
    attached(house)
    return {
        "code": "statutes",
        "name": "Change of the statutes",
        "purpose": "statutes",
        "body": house.assembly.id,
        "electorate": "all",
        "binding": "y",
        "counting": "heads",
        "criteria-0-name": "Members",
        "criteria-0-count": "heads",
        "criteria-0-of": "yes",
        "criteria-0-comparison": "at_least",
        "criteria-0-threshold": "3/4",
        "criteria-0-base": "cast",
        "criteria-0-within": "",
        "colleges_needed": "0",
        "colleges_comparison": "more_than",
        "blocking_heads": "",
        "quorum-0-count": "heads",
        "quorum-0-comparison": "at_least",
        "quorum-0-share": "2/3",
        "quorum-0-whichever": "greater",
        "quorum-0-within": "",
        "tie": "rejected",
        "silence": "none",
        "method": "motion",
        "seats": "1",
        "notice_days": "0",
        "consultation_days": "0",
        "opening_days": "30",
        "least_days": "0",
        "most_days": "0",
        "day_kind": "calendar",
        "mandate_days": "30",
        "mandate_number": "y",
        "secrecy": "named",
        "may_change": "y",
        "proxies": "0",
        "has_second_call": "y",
        "second_call_after_days": "14",
        "second_call_opening_days": "12",
        "second_call_times": "1",
        "second_call_quorum-0-share": "1/3",
        "review_days": "0",
        "declaring": "clock",
        "contest_days": "0",
        "annulling": "nobody",
        "adoption": "paper",
        "source": "Statutes, article 30",
        "in_force_from": "2026-11-20",
    } | given


HALF = {"criteria-0-threshold": "1/2", "criteria-0-comparison": "more_than"}


def test_a_rule_is_recorded_with_every_parameter(client, house):
    assert client.post("/votes/rules/new", data=filled(house)).status_code == 303
    profile = find_newest_profile("statutes")
    terms = terms_of(profile)
    assert (terms.purpose, terms.mandate_number, profile.mandate_days) == ("statutes", True, 30)
    assert (terms.second_call.after_days, terms.second_call.opening_days) == (14, 12)
    assert parse_terms(terms.to_dict()) == terms
    said = client.get("/votes/rules").text
    assert "at least three quarters of the members voting for or against must be in favour" in said
    assert "the vote is repeated 14 days after it closes and stays open for 12 days" in said
    copy = client.get("/votes/rules/new?code=statutes").text
    assert 'value="3/4"' in copy


@pytest.mark.slow
def test_what_a_body_cannot_hold_is_refused_and_reserved_seats_are_copied(client, house):
    story.seat_board(house)
    board = house.board.id
    db.session.commit()
    for change, said in (
        (HALF | {"tie": "casting_vote"}, "Nobody has a casting vote"),
        ({"body": board, "proxies": "1"}, "Proxies are not allowed in a board or any other body with individual seats"),
        ({"body": board, "electorate": "category:HOS"}, "seats, voting cannot be limited to a category"),
        (
            {"purpose": "election", "weight_cap": "1/5"},
            "cannot cap a member&#39;s share of the votes in an election",
        ),
    ):
        refused = client.post("/votes/rules/new", data=filled(house, **change))
        assert (refused.status_code, said in refused.text) == (422, True)
    seats = {"code": "seats", "method": "approval", "seats": "3", "reserve_II": "2"}
    assert client.post("/votes/rules/new", data=filled(house, **seats)).status_code == 303
    assert terms_of(find_newest_profile("seats")).reserved == (("II", 2),)
    copy = lxml.html.fromstring(client.get("/votes/rules/new?code=seats").text)
    assert copy.xpath("//input[@name='reserve_II']/@value") == ["2"]


@pytest.mark.parametrize("purpose", PATTERNS)
def test_a_usual_rule_is_adopted_as_it_is_offered(client, house, purpose):
    deciding = (factories.body("BOARD", "Board", BodyKind.BOARD) if PATTERNS[purpose].by_board else house.assembly).id
    db.session.commit()
    offered = lxml.html.fromstring(client.get(f"/votes/rules/new?like={purpose}").text)
    form = next(form for form in offered.forms if form.get("id") == "rule-form")
    typed = {"source": "Statutes", "name": form.fields["name"] or "Other matters"}
    assert client.post("/votes/rules/new", data=dict(form.form_values()) | typed).status_code == 303
    profile = db.session.scalars(db.select(RuleProfile)).one()
    pattern = PATTERNS[purpose]
    assert terms_of(profile) == pattern.terms
    assert parse_rule(rule_data(profile)) == parse_rule(dict(pattern.rule))
    assert profile.body_id == deciding


def test_the_preview_says_what_it_takes_and_writes_nothing(client, house):
    htmx = {"HX-Request": "true"}
    part = client.post("/votes/rules/preview", data=filled(house), headers=htmx)
    assert part.status_code == 200
    assert "18 of 23 members" in text_in(part, "simulation")
    assert "Quorum: at least 16 of 23 members." in part.text
    whole = client.post("/votes/rules/preview", data=filled(house))
    assert "How this would work with the current voters" in whole.text
    assert db.session.scalars(db.select(RuleProfile)).all() == []
    broken = client.post("/votes/rules/preview", data=filled(house) | {"criteria-0-threshold": "often"}, headers=htmx)
    assert "Condition 1, Majority: Enter a share such as 2/3" in broken.text


def saved(client, house, **given):
    """The rule that was adopted out of the form."""
    assert client.post("/votes/rules/new", data=filled(house, **given)).status_code == 303
    return parse_rule(rule_data(find_newest_profile("statutes")))


def test_names_that_nobody_typed_are_those_that_everybody_reads(client, house):
    db.session.execute(db.update(User).values(locale="pt_PT"))
    db.session.commit()
    assert fields_of(client.get("/votes/rules/new"))["name"] == "Ordinary decisions"
    first = {name: value for name, value in filled(house).items() if name.startswith("criteria-0-")}
    more = {name.replace("-0-", "-1-"): value for name, value in first.items()} | {"criteria-1-name": ""}
    rule = saved(client, house, **{"criteria-0-name": ""}, **more)
    assert [each.name for each in rule.criteria] == ["Majority", "Condition 2"]


@pytest.mark.parametrize(
    ("row", "least"),
    [
        # "Twelve members are a quorum", whatever the list beside the empty share says.
        ({"share": "", "number": "12", "comparison": "more_than"}, 12),
        ({"share": "", "number": "12", "comparison": "at_least"}, 12),
        # "More than half of the members, and at least 15": of 24 the half is passed by 13.
        ({"share": "1/2", "number": "15", "comparison": "more_than"}, 15),
        ({"share": "1/2", "number": "5", "comparison": "more_than"}, 13),
        ({"share": "1/2", "number": "5", "comparison": "at_least"}, 12),
        # "More than half or 10 members, whichever is less."
        ({"share": "1/2", "number": "10", "comparison": "more_than", "whichever": "less"}, 10),
        ({"share": "1/2", "number": "15", "comparison": "more_than", "whichever": "less"}, 13),
    ],
)
def test_a_number_for_a_quorum_is_the_least_that_must_take_part(client, house, row, least):
    typed = {f"{of}-0-{name}": value for of in ("quorum", "second_call_quorum") for name, value in row.items()}
    saved(client, house, **typed)
    assert fewest_present(24) == {least}
    copied = fields_of(client.get("/votes/rules/new?code=statutes")) | {"source": "Statutes"}
    assert client.post("/votes/rules/new", data=copied).status_code == 303
    assert fewest_present(24) == {least}


def fewest_present(members):
    """With how many of the members present the body can decide at all, in the first vote and when it is repeated."""
    profile = find_newest_profile("statutes")
    rule, terms = parse_rule(rule_data(profile)), terms_of(profile)

    def decides(call, here):
        electors = [Elector(str(n), "yes" if n < here else None) for n in range(members)]
        return count_motion(rule_of_call(rule, terms, call), electors).outcome != "no_quorum"

    return {next(here for here in range(members + 1) if decides(call, here)) for call in (1, 2)}


def test_a_quorum_adopted_as_more_than_a_number_keeps_its_meaning_in_the_next_version(client, house):
    story.adopt(house, story.simple(quorum=[{"number": 12, "comparison": "more_than"}]), code="statutes")
    db.session.commit()
    assert "Quorum: at least 13 members must take part." in client.get("/votes/rules").text
    assert fields_of(client.get("/votes/rules/new?code=statutes"))["quorum-0-number"] == "13"


def test_what_it_says_names_a_method_that_cannot_fill_the_seats(client, house):
    typed = filled(house) | {"purpose": "election", "method": "schulze", "seats": "3"}
    assert "This method can fill only one seat." in client.post("/votes/rules/preview", data=typed).text


def test_a_rounded_share_is_asked_about_once(client, house):
    rounded = filled(house) | {"criteria-0-threshold": "66.67 %"}
    asked = client.post("/votes/rules/new", data=rounded)
    assert (asked.status_code, "Do you mean two thirds?" in asked.text) == (422, True)
    yes = client.post("/votes/rules/preview", data=rounded | {"meant": "66.67 %"})
    assert (yes.status_code, fields_of(yes)["criteria-0-threshold"]) == (200, "2/3")
    assert "at least two thirds of the members voting for or against must be in favour" in yes.text
    keep = client.post("/votes/rules/preview", data=rounded | {"keep": "66.67 %"})
    assert (fields_of(keep)["criteria-0-threshold"], "Do you mean" in keep.text) == ("66.67 %", False)
    kept = lxml.html.fromstring(keep.text).xpath("//input[@name='kept'][@form='rule-form']/@value")
    assert client.post("/votes/rules/new", data=rounded | {"kept": kept}).status_code == 303
    assert parse_rule(rule_data(find_newest_profile("statutes"))).criteria[0].threshold == Fraction(6667, 10000)
    copy = client.get("/votes/rules/new?code=statutes").text
    assert ('value="66.67 %"' in copy, "Do you mean" in copy) == (True, False)


def test_the_casting_vote_is_offered_only_where_yes_and_no_can_be_equal(client, house):
    story.seat_board(house)
    board = house.board.id
    db.session.commit()
    simple = {"criteria-0-threshold": "50 %", "criteria-0-comparison": "more_than", "body": board, "second_share": ""}
    offered = filled(house, **simple, tie="casting_vote")
    for change, ties in (
        ({}, True),
        ({"criteria-0-threshold": "2/3"}, False),
        ({"criteria-0-base": "present"}, False),
        ({"criteria-0-comparison": "at_least"}, False),
        ({"body": house.assembly.id, "tie": "rejected"}, False),
    ):
        part = client.post("/votes/rules/preview", data=offered | change, headers={"HX-Request": "true"}).text
        assert ("data-no-tie" not in part) == ties
        assert ("In the event of a tie, the casting vote decides." in part) == ties
    assert saved(client, house, **simple, tie="casting_vote").tie == "casting_vote"
    assert saved(client, house, **simple | {"criteria-0-threshold": "2/3"}, tie="casting_vote").tie == "rejected"


def test_what_it_says_is_shown_before_the_rule_has_a_name(client, house):
    shown = client.post("/votes/rules/preview", data=filled(house, name="", code=""))
    assert shown.status_code == 200
    assert "at least three quarters of the members voting for or against must be in favour" in shown.text


def test_a_rule_for_elections_says_what_elections_use(client, house):
    election = {"purpose": "election", "criteria-0-threshold": "", "code": "board", "review_days": "15"}
    assert client.post("/votes/rules/new", data=filled(house, **election)).status_code == 303
    said = client.get("/votes/rules").text
    assert "Quorum: at least two thirds of the members must take part." in said
    assert "Each election sets its own method and the number of seats." in said
    for of_a_motion in ("in favour", "A tie", "to review what is adopted"):
        assert of_a_motion not in said
    ranked = filled(house, **election | {"method": "stv-scottish", "seats": "3"})
    text = client.post("/votes/rules/preview", data=ranked, headers={"HX-Request": "true"}).text
    assert "Method: Single transferable vote" in text
    assert "stv-scottish" not in text


def test_a_secret_rule_by_weight_is_refused_before_anybody_relies_on_it(client, house):
    refused = client.post("/votes/rules/new", data=filled(house, counting="weight", secrecy="secret"))
    assert (refused.status_code, "In a secret vote, every ballot must carry the same weight" in refused.text) == (
        422,
        True,
    )
    assert client.post("/votes/rules/new", data=filled(house, secrecy="secret")).status_code == 303


def test_the_preview_of_an_election_tells_its_quorum_and_no_majority(client, house):
    election = filled(house, method="approval", seats="3")
    text = client.post("/votes/rules/preview", data=election, headers={"HX-Request": "true"}).text
    assert "3 seats to fill." in text
    assert "Quorum: at least 16 of 23 members." in text
    assert "Quorum: at least two thirds of the members must take part." in text
    for of_a_motion in ("passes with", "Smallest group", "abstaining"):
        assert of_a_motion not in text


@pytest.mark.parametrize(
    ("change", "said"),
    [
        ({"criteria-0-threshold": "often"}, "Enter a share such as 2/3 or 75 %."),
        ({"criteria-0-threshold": "50 % + 1"}, "choose “more than” and enter 1/2."),
        ({"criteria-0-threshold": "0 %", "criteria-0-comparison": "at_most"}, "Enter a share that is greater than 0"),
        (
            {"criteria-0-threshold": "100 %", "criteria-0-comparison": "more_than"},
            "A rule cannot require more than 100 per cent of the votes.",
        ),
        ({"criteria-0-threshold": "75"}, "A share of 75 would be more than 100 per cent. Did you mean 75 per cent?"),
        ({"method": "irv", "seats": "3"}, "This method can fill only one seat"),
        ({"method": "stv-scottish", "seats": "3", "reserve_II": "1"}, "Seats can be reserved only with plurality"),
        ({"criteria-0-threshold": ""}, "Enter the majority required."),
        ({"least_days": "20", "most_days": "10"}, "(20 days) is longer than the maximum (10 days)"),
        ({"source": ""}, "Enter the document and article"),
        ({"seats": "3"}, "Choose an election method"),
        ({"name": ""}, "Name: fill in this field."),
        ({"criteria-1-threshold": "1/2"}, "Condition 2, Majority calculated from: "),
        ({"in_force_from": ""}, "In force from: fill in this field."),
    ],
)
def test_refused_input_is_kept_and_told_where(client, house, change, said):
    refused = client.post("/votes/rules/new", data=filled(house) | {"name": "My own words"} | change)
    assert refused.status_code == 422
    assert said in refused.text
    assert "name" in change or "My own words" in refused.text
    assert db.session.scalars(db.select(RuleProfile)).all() == []


def test_a_rule_under_which_a_category_is_above_its_limit_is_refused(client, house):
    form = filled(house, counting="weight", category_cap="1/5") | {"criteria-0-count": "weight"}
    refused = client.post("/votes/rules/new", data=form)
    assert refused.status_code == 422
    assert re.search(r"HOS \D+14 \D+58 \D+1/5 \(11 3/5\)", refusal(refused))


def test_a_new_version_never_touches_an_open_vote(client, lite_app, house):
    with clock.frozen_at(clock.now().replace(month=12, day=20)):
        client.post("/votes/rules/new", data=filled(house, mandate_days="0") | {"criteria-0-threshold": "2/3"})
        profile, house = find_newest_profile("statutes"), attached(house)
        vote = story.open_now(house, story.prepare(house, profile), days=16)
        page = lite_app.test_client().as_user(house.delegates["M01"], f"member:{house.members['M01'].id}")
        before = page.get(f"/votes/{vote.id}").text
        assert "at least two thirds" in before
        later = filled(house, in_force_from="2027-01-01", mandate_days="0")
        assert client.post("/votes/rules/new", data=later).status_code == 303
        house, vote = attached(house), db.session.merge(vote)
        for number in range(1, 17):
            cast_ballot(house.delegate(f"M{number:02}"), vote, YES if number <= 11 else story.NO)
    with story.after_closing(vote):
        result = page.get(f"/votes/{vote.id}").text
        house, vote = attached(house), db.session.merge(vote)
        assert re.search(r"68\.7% .* two thirds", text_in(result, "main"))  # 3/4 would have refused it
        assert declare(house.staff, vote).outcome == "adopted"


def test_versions_are_compared_sentence_by_sentence(client, house):
    client.post("/votes/rules/new", data=filled(house))
    client.post("/votes/rules/new", data=filled(house, proxies="2"))
    page = client.get(f"/votes/rules/{find_newest_profile('statutes').id}").text
    assert "Changed since version 1" in page
    assert "One person may hold 2 proxies." in page
    assert "Proxies are not allowed." in page


def test_a_version_drafted_with_its_motion_waits_for_the_vote(client, house):
    client.post("/votes/rules/new", data=filled(house))
    drafted = filled(house, adoption="motion", source="", proxies="2", mandate_days="0")
    assert client.post("/votes/rules/new", data=drafted).status_code == 303
    version = find_newest_profile("statutes")
    assert (version.version, version.status) == (2, ProfileStatus.DRAFT)
    assert "drafted" in text_in(client.get("/votes/rules"), "rule-1")
    attached(house)
    vote = get_vote(1)
    story.open_now(house, vote, days=30)
    story.cast_all(house, vote, YES)
    with clock.frozen_at(vote.closes_at + timedelta(minutes=1)):
        declare(house.staff, vote)
        assert find_profile_in_force("statutes", date(2026, 12, 31)).version == 2


def test_a_cap_that_trims_stands_in_the_rule_and_in_the_next_version_of_the_form(client, house):
    form = filled(house, counting="weight", mandate_days="0") | {"criteria-0-count": "weight", "weight_cap": "1/20"}
    assert client.post("/votes/rules/new", data=form).status_code == 303
    profile = find_newest_profile("statutes")
    # Members with 4 of 58 votes are above a twentieth: member_cap would have refused the rule, and every vote with it.
    assert parse_rule(rule_data(profile)).weight_cap == Fraction(1, 20)
    assert "No voter can account for more than 5 % of the votes present" in client.get("/votes/rules").text
    assert fields_of(client.get("/votes/rules/new?code=statutes"))["weight_cap"] == "5 %"


def test_a_second_call_half_an_hour_later_is_entered_in_minutes(client, house):
    assert client.post("/votes/rules/new", data=filled(house, second_call_after_minutes="30")).status_code == 303
    assert terms_of(find_newest_profile("statutes")).second_call.after_minutes == 30
    assert 'value="30"' in client.get("/votes/rules/new?code=statutes").text


@pytest.mark.parametrize(
    "figure",
    [{"second_call_after_minutes": "30"}, {"second_call_quorum-0-number": "11"}, {"colleges_threshold": "2/3"}],
)
def test_figures_of_a_part_that_is_off_are_not_dropped_silently(client, house, figure):
    off = {"has_second_call": "", "second_call_opening_days": "14", "second_call_quorum-0-share": ""}
    typed = filled(house, colleges_threshold="1/2", **off)
    refused = client.post("/votes/rules/new", data=typed | figure)
    assert (refused.status_code, "Some fields apply only when" in refused.text) == (422, True)
    assert client.post("/votes/rules/new", data=typed).status_code == 303
    assert terms_of(find_newest_profile("statutes")).second_call is None
