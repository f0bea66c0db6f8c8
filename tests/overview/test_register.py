"""The register: states of decisions, what is entered later, and what is found in it by whom."""

import json
from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.overview.queries.register import select_register, states_on
from govern.overview.queries.search import search_everything
from govern.overview.rules.decision_state import DecisionState
from govern.overview.rules.hits import Search
from govern.services.search.rules import excerpt, words_of
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.queries.contests import list_options
from govern.voting.elections.rules.contests import Standing
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.actions.register import end_act, enter_act
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.decisions import RegisterFilter
from govern.voting.votes.queries.register import acts_of
from govern.voting.votes.rules.decisions import ActKind
from tests.support import contests, factories
from tests.support import votes as story
from tests.support.factories import ZONE
from tests.support.votes import NO, YES, cast_ballot, simple

pytestmark = pytest.mark.usefixtures("app", "at_d")

DAY = timedelta(days=1)


@pytest.fixture
def house(app, at_d):
    return story.found(members={"M01", "M02", "M03"})


@pytest.fixture
def rule(house):
    return story.adopt(house, simple())


def decided(house, rule, *, title="Budget", text="The text.", choice=YES):
    vote = story.open_now(house, story.prepare(house, rule, title=title, text=text))
    for code in house.members:
        cast_ballot(house.delegate(code), vote, choice)
    with story.after_closing(vote):
        return declare(house.staff, vote)


def state(decision, day):
    return states_on([decision], day)[decision.id][0]


def today():
    return clock.today(ZONE)


def found_in(actor, day, text="", wanted=None, **chosen):
    statement = select_register(actor, RegisterFilter(**chosen), text=text, state=wanted, day=day)
    return [row.Decision.number for row in db.session.execute(statement)]


def test_a_decision_is_superseded_by_a_later_one_from_its_day_on(house, rule):
    first, second = decided(house, rule), decided(house, rule)
    day = clock.local_day(second.decided_at, ZONE)
    enter_act(house.staff, first, ActKind.SUPERSEDED, by=second.number, effective_on=day + DAY, reason="New budget")
    assert state(first, day) is DecisionState.IN_FORCE
    assert state(first, day + DAY) is DecisionState.SUPERSEDED
    assert [line.by_number for line in acts_of(first.id)] == [second.number]
    assert [line.number for line in acts_of(second.id)] == [first.number]


def test_a_stay_ends_by_itself_or_is_lifted(house, rule):
    first, second = decided(house, rule), decided(house, rule)
    day = clock.local_day(first.decided_at, ZONE)
    stay = {"effective_on": day, "reason": "Appeal A-1"}
    enter_act(house.staff, first, ActKind.STAYED, ends_on=day + 3 * DAY, **stay)
    lifted = enter_act(house.staff, second, ActKind.STAYED, **stay)
    assert state(first, day + 3 * DAY) is DecisionState.STAYED
    assert state(first, day + 4 * DAY) is DecisionState.IN_FORCE
    end_act(house.staff, lifted, effective_on=day + DAY, reason="Appeal rejected")
    assert state(second, day) is DecisionState.STAYED
    assert state(second, day + DAY) is DecisionState.IN_FORCE
    with pytest.raises(RuleBrokenError, match="already been ended"):
        end_act(house.staff, lifted, effective_on=day + DAY, reason="Again")


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"reason": " "}, "reason"),
        ({"by": "1999-001"}, "no decision"),
        ({"by": "own"}, "not of this one"),
        ({"effective_on": -1}, "Choose a date on or after the date of the decision"),
        ({"kind": ActKind.ENDED}, "Choose"),
    ],
)
def test_what_cannot_be_entered_is_refused(house, rule, given, message):
    first, second = decided(house, rule), decided(house, rule)
    day = clock.local_day(first.decided_at, ZONE)
    values = {"kind": ActKind.RESCINDED, "by": second.number, "effective_on": 0, "reason": "Mistake"} | given
    values["effective_on"] = day + values["effective_on"] * DAY
    if values["by"] == "own":
        values["by"] = first.number
    with pytest.raises((InputError, RuleBrokenError), match=message):
        enter_act(house.staff, first, values.pop("kind"), **values)


def test_nothing_is_taken_from_what_had_no_effect_nor_by_it(house, rule):
    adopted, rejected = decided(house, rule), decided(house, rule, choice=NO)
    day = clock.local_day(rejected.decided_at, ZONE)
    with pytest.raises(RuleBrokenError, match="never in force"):
        enter_act(house.staff, rejected, ActKind.STAYED, effective_on=day, reason="x")
    with pytest.raises(RuleBrokenError, match="never in force"):
        enter_act(house.staff, adopted, ActKind.RESCINDED, by=rejected.number, effective_on=day, reason="x")
    earlier = {"by": adopted.number, "effective_on": day, "reason": "x"}
    later = decided(house, rule)
    with pytest.raises(RuleBrokenError, match="older"):
        enter_act(house.staff, later, ActKind.SUPERSEDED, **earlier)


def test_the_register_is_cut_down_to_each_state_and_every_decision_has_exactly_one(house, rule):
    decisions = [decided(house, rule, title=f"Matter {nth}") for nth in range(6)]
    decisions.append(decided(house, rule, title="Rejected", choice=NO))
    day = clock.local_day(decisions[0].decided_at, ZONE)
    last = decisions[5].number
    enter_act(house.staff, decisions[0], ActKind.SUPERSEDED, by=last, effective_on=day, reason="x")
    enter_act(house.staff, decisions[1], ActKind.STAYED, effective_on=day, reason="x")
    enter_act(house.staff, decisions[1], ActKind.RESCINDED, by=last, effective_on=day, reason="x")
    enter_act(house.staff, decisions[2], ActKind.STAYED, effective_on=day, reason="x")
    states = states_on(decisions, day)
    listed = {each: found_in(house.staff, day, wanted=each) for each in DecisionState}
    for decision in decisions:
        assert [each for each, numbers in listed.items() if decision.number in numbers] == [states[decision.id][0]]
    assert listed[DecisionState.RESCINDED] == [decisions[1].number]
    assert listed[DecisionState.NONE] == [decisions[6].number]


def test_texts_are_found_by_beginnings_without_accents(house, rule):
    decision = decided(house, rule, title="Orçamento", text="Clinic Évora, Łódź, 새빛병원: non-objection.")
    decided(house, rule, title="Other", text="Nothing of that.")
    for words in (
        "evora",
        "ÉVORA",
        "lodz",
        "ŁÓDŹ",
        "새빛",
        "orcamento clin",
        "non-objection",
        "objec",
        decision.number,
    ):
        assert found_in(house.staff, today(), text=words) == [decision.number], words
    assert found_in(house.staff, today(), text="evora nothing") == []
    assert found_in(house.staff, today(), text='"*) :& |') == []
    assert found_in(house.staff, today(), text='xyz" OR "evora') == []


def test_recused_papers_are_not_found_before_and_after_closing(house, rule):
    prepared = story.prepare(house, rule, title="Award", text="The supplier is Quimera.")
    outsider = factories.actor_of(house.staff_user, Capacity.LIAISON, Role.LIAISON, department_id=1)
    assert [hit.kind for hit in search_everything(house.staff, Search("quimera"))] == ["vote"]
    assert search_everything(house.delegate("M01"), Search("quimera")) == []
    vote = story.open_now(house, prepared, recusals={"M01": "supplier"})
    assert [hit.kind for hit in search_everything(house.delegate("M02"), Search("quimera"))] == ["vote"]
    assert search_everything(house.delegate("M01"), Search("quimera")) == []
    assert [hit.title for hit in search_everything(house.delegate("M01"), Search("award"))] == ["Award"]
    assert search_everything(outsider, Search("quimera")) == []
    with story.after_closing(vote):
        declare(house.staff, vote)
        assert [hit.kind for hit in search_everything(outsider, Search("quimera"))] == ["decision"]
        assert search_everything(house.delegate("M01"), Search("quimera")) == []
        assert found_in(house.delegate("M01"), today(), text="quimera") == []


def test_a_revised_text_is_found_by_its_new_words_only(house, rule):
    vote = story.prepare(house, rule, title="Award", text="alpha")
    motion = db.session.get(Motion, vote.motion_id)
    revise_motion(house.staff, motion, title="Prize", text="omega", mover="Board", subjects=[])
    titles = {word: len(search_everything(house.staff, Search(word))) for word in ("alpha", "award", "omega", "prize")}
    assert titles == {"alpha": 0, "award": 0, "omega": 1, "prize": 1}


def test_an_election_is_found_by_those_who_stand(app, at_d):
    house = story.found()
    prepared = contests.prepare(house, contests.board_election(house))
    declining = next(option for option in list_options(prepared.id) if option.label == "Ruta Vale")
    answer_nomination(house.staff, declining, Standing.DECLINED)
    vote = story.open_now(house, prepared, recusals={"M18": "brother of a candidate"})
    contests.mark(house, vote, "M14", "Elena Marsh")
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        for words, found in (("marsh", True), ("college elects jonas", True), ("ruta", False)):
            assert found_in(house.delegate("M01"), today(), text=words) == ([decision.number] if found else []), words
        assert found_in(house.delegate("M18"), today(), text="marsh") == []


def test_words_and_the_line_around_them():
    assert words_of("  Évora,  L-3 ") == ["evora", "l", "3"]
    text = "word " * 60 + "the Évora clause " + "word " * 60
    line = excerpt(text, ["evora"])
    assert "Évora" in line
    assert len(line) < 180
    assert excerpt("short", ["nothing"]) == "short"


def test_the_line_stays_short_behind_a_long_word():
    line = excerpt("word " * 5000 + "x" * 100 + " the Évora clause", ["evora"])
    assert line.startswith("… x")
    assert line.endswith("the Évora clause")
    assert len(line) < 180


def test_the_certificate_is_a_pdf_that_holds_the_signed_document(app, house, rule):
    pdfium = pytest.importorskip("pypdfium2")
    number = decided(house, rule).number
    client = app.test_client().as_user(house.staff_user, "staff")
    db.session.commit()
    answer = client.get(f"/decisions/{number}/certificate.pdf")
    assert answer.mimetype == "application/pdf"
    document = pdfium.PdfDocument(answer.data)
    text = "".join(page.get_textpage().get_text_range() for page in document)
    assert number in text
    assert document.count_attachments() == 1
    kept = json.loads(bytes(document.get_attachment(0).get_data()))
    assert sha256_hex(kept["document"].encode()) == kept["document_hash"]


def test_the_page_filters_by_year_and_bears_a_number_that_no_database_holds(app, house, rule):
    decided(house, rule, title="Quince harvest")
    staff = app.test_client().as_user(house.staff.user_id, "staff")
    assert "Quince harvest" in staff.get("/decisions?year=2026").text
    for query in ("year=2025", f"year={10**30}", f"body={10**30}", f"department={10**30}"):
        answer = staff.get(f"/decisions?{query}")
        assert (answer.status_code, "Quince harvest" in answer.text) == (200, False)
