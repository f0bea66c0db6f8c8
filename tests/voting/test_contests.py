"""Votes between options: from nominations to seats, on both engines."""

import json
from datetime import timedelta

import pytest

from govern.counting.command import run
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import InputError, NotAllowedError, NotFoundError, RuleBrokenError
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.actions.casting import cast_content
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import prepare_contest, revise_contest
from govern.voting.elections.actions.seats import seat_elected
from govern.voting.elections.queries.checks import CHECKS
from govern.voting.elections.queries.contests import get_contest, list_options
from govern.voting.elections.queries.counting import contest_result_of, count_lines, tally_of
from govern.voting.elections.queries.seats import plan_seats
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Order, Standing
from govern.voting.elections.rules.lots import draw, seed_of
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import change_profile
from govern.voting.votes.models import OptionBallot
from govern.voting.votes.queries.counting import count_bytes, turnout_of, verdict_of
from govern.voting.votes.rules.lifecycle import Choice, VoteKind
from tests.support import contests as material
from tests.support import votes as story
from tests.support.contests import mark, rank
from tests.support.votes import cast_ballot

pytestmark = [pytest.mark.usefixtures("app", "at_d"), pytest.mark.postgresql_in_all]

MARSH, FELD, VALE = "Elena Marsh", "Jonas Feld", "Ruta Vale"
MARKS = {
    "M13": (MARSH, FELD),
    "M14": (MARSH, FELD),
    "M15": (MARSH, FELD),
    "M16": (VALE, MARSH),
    "M17": (FELD, MARSH),
    "M18": (VALE,),
}


@pytest.fixture
def house(app, at_d):
    return story.found(board=True)


def recounted(vote, tmp_path, method):
    path = tmp_path / "vote.json"
    path.write_bytes(b"".join(count_lines(vote)))
    status, out, told = run(str(path), method, as_json=True)
    assert (status, told) == (0, "")
    return json.loads(out)


def test_two_board_seats_of_college_II(house, tmp_path):
    vote = material.opened(house, material.board_election(house))
    for code, names in MARKS.items():
        mark(house, vote, code, *names)
    with story.after_closing(vote):
        result = contest_result_of(vote)
        assert result.count.figures["totals"] == {MARSH: "5", FELD: "4", VALE: "2"}
        assert result.count.winners == (MARSH, FELD)
        assert (result.outcome, result.vacant) == ("elected", {})
        decision = declare(house.staff, vote)
        assert decision.outcome == "elected"
        assert recounted(vote, tmp_path, "approval") == json.loads(decision.result)["count"]


def test_an_unfilled_reserved_seat_is_vacant_and_never_filled_from_another_college(house):
    options = [OptionDraft("Only one", college="II"), OptionDraft("A", college="I"), OptionDraft("B", college="I")]
    draft = material.board_election(house, options=options, electorate="", seats=3, most=3)
    vote = material.opened(house, draft)
    for code in ("M01", "M02", "M03", "M04", "M05"):
        mark(house, vote, code, "A", "B")
    mark(house, vote, "M13", "Only one")
    with story.after_closing(vote):
        result = contest_result_of(vote)
        assert "Only one" in result.count.winners
        assert len(result.count.winners) == 2
        assert dict(result.vacant) == {"II": 1}


def test_only_the_college_votes_and_the_others_are_told_why(house):
    vote = material.opened(house, material.board_election(house))
    with pytest.raises(NotAllowedError, match="Only members of college II vote"):
        mark(house, vote, "M01", MARSH)
    assert turnout_of(vote).heads_entitled == len(material.COLLEGE_II)


def test_a_ballot_is_replaced_until_the_vote_closes_and_never_after(house):
    vote = material.opened(house, material.board_election(house))
    first = mark(house, vote, "M13", MARSH)
    assert mark(house, vote, "M13", FELD) != first
    stored = db.session.scalars(db.select(OptionBallot)).all()
    assert [json.loads(each.content) for each in stored] == [{"approve": [material.numbers(vote)[FELD]]}]
    with story.after_closing(vote), pytest.raises(RuleBrokenError, match="has closed"):
        mark(house, vote, "M13", MARSH)


def test_nobody_votes_for_two_electors(house):
    vote = material.opened(house, material.board_election(house))
    mark(house, vote, "M13", MARSH)
    house.delegates["M14"] = house.delegates["M13"]
    with pytest.raises(RuleBrokenError, match="already voted on behalf of Member M13"):
        mark(house, vote, "M14", MARSH)


def test_projects_nobody_voted_on_are_declared_with_none_selected(house, tmp_path):
    options = [OptionDraft("Bench", cost_minor=100_00), OptionDraft("Lamp", cost_minor=50_00)]
    draft = ContestDraft(asked=OptionKind.PROJECTS, method=Method.EQUAL_SHARES, options=options, budget_minor=120_00)
    vote = material.opened(house, draft)
    with story.after_closing(vote):
        count = json.loads(declare(house.staff, vote).result)["count"]
        assert (count["winners"], count["steps"][0]) == ([], "Nobody voted.")
        assert recounted(vote, tmp_path, "equal-shares") == count


def test_a_motions_answer_is_no_ballot_between_options_nor_the_other_way_round(house):
    vote = material.opened(house, material.board_election(house))
    with pytest.raises(RuleBrokenError, match="This is an election"):
        cast_ballot(house.delegate("M13"), vote, Choice.YES)
    motion = story.open_now(house, story.prepare(house, story.adopt(house, story.simple())))
    with pytest.raises(NotFoundError):
        cast_content(house.delegate("M13"), motion.id, {"approve": []})


def test_no_figure_leaves_before_closing(house):
    vote = material.opened(house, material.board_election(house))
    mark(house, vote, "M13", MARSH)
    for told in (contest_result_of, count_bytes, tally_of):
        with pytest.raises(RuleBrokenError, match="hidden until the vote closes"):
            told(vote)


def test_everybody_nominated_answers_before_opening(house):
    vote = material.prepare(house, material.board_election(house), answered=False)
    first, second, third = list_options(vote.id)
    with pytest.raises(RuleBrokenError, match="Elena Marsh, Jonas Feld, and Ruta Vale have not responded"):
        story.open_now(house, vote)
    answer_nomination(house.delegate("M13"), first, Standing.ACCEPTED)
    answer_nomination(house.staff, second, Standing.DECLINED, note="by letter")
    answer_nomination(house.staff, third, Standing.ACCEPTED)
    story.open_now(house, vote)
    assert material.numbers(vote) == {MARSH: 1, FELD: None, VALE: 2}
    with pytest.raises(RuleBrokenError, match="Nominations are closed"):
        answer_nomination(house.staff, second, Standing.ACCEPTED)


def test_a_revision_keeps_the_answers_that_still_apply(house):
    vote = material.prepare(house, material.board_election(house))
    kept = [*material.candidates(house)[:2], OptionDraft("New", college="II")]
    revise_contest(house.staff, vote, material.board_election(house, options=kept))
    assert [(o.label, o.standing) for o in list_options(vote.id)] == [
        (MARSH, Standing.ACCEPTED),
        (FELD, Standing.ACCEPTED),
        ("New", Standing.NOMINATED),
    ]


def test_the_lot_is_drawn_at_opening_and_can_be_drawn_again(house):
    vote = material.opened(house, material.board_election(house, public_input="7 11 23", order=Order.RANDOM))
    sheet = get_contest(vote.id)
    contest = sheet.contest
    seed = seed_of(contest.frozen_hash, vote.text_hash, contest.roll_hash, "7 11 23")
    labels = [option["label"] for option in sheet.frozen["options"]]
    assert contest.seed == seed
    assert json.loads(contest.tie_order) == draw(seed, "tie", labels)
    assert [option["number"] for option in sheet.ballot_options] == draw(seed, "order", labels)


def test_a_tie_is_settled_by_the_published_lot(house, tmp_path):
    vote = material.opened(house, material.board_election(house, seats=1, reserved={}, most=1))
    mark(house, vote, "M13", MARSH)
    mark(house, vote, "M14", FELD)
    lot = get_contest(vote.id).tie_order
    with story.after_closing(vote):
        result = contest_result_of(vote)
        assert result.count.winners == (next(name for name in lot if name != VALE),)
        assert not result.count.ties
        assert any("tie" in step.lower() for step in result.count.steps)
        assert recounted(vote, tmp_path, "approval") == result.count.to_dict()


@pytest.mark.parametrize(
    "method", [Method.IRV, Method.STV_SCOTTISH, Method.STV_MEEK, Method.SCHULZE, Method.RANKED_PAIRS]
)
def test_ranked_methods_count_as_the_command_does(house, tmp_path, method):
    seats = 2 if "stv" in method else 1
    draft = material.board_election(house, method=method, electorate="", reserved={}, seats=seats, most=None)
    vote = material.opened(house, draft)
    for at, code in enumerate(code for code in house.members if code != "M19"):
        rank(house, vote, code, *((MARSH, FELD, VALE), (FELD, VALE), (VALE,), ())[at % 4])
    with story.after_closing(vote):
        assert verdict_of(vote).count.to_dict() == recounted(vote, tmp_path, method)


def test_weights_count_and_scores_add_up(house, tmp_path):
    draft = material.board_election(house, method=Method.SCORE, electorate="", reserved={}, most=None, top=5)
    vote = material.opened(house, draft, counting="weight")
    known = material.numbers(vote)
    cast_content(house.delegate("M15"), vote.id, {"scores": {str(known[MARSH]): 5, str(known[VALE]): 1}})
    cast_content(house.delegate("M14"), vote.id, {"scores": {str(known[FELD]): 4}})
    with story.after_closing(vote):
        totals = contest_result_of(vote).count.figures["totals"]
        assert totals == {MARSH: "15", FELD: "8", VALE: "3"}
        assert recounted(vote, tmp_path, "score")["totals"] == totals


def test_projects_share_a_budget(house, tmp_path):
    options = [
        OptionDraft("Signs", cost_minor=400_00),
        OptionDraft("Shuttle", cost_minor=700_50),
        OptionDraft("Films", cost_minor=300_00),
    ]
    draft = ContestDraft(OptionKind.PROJECTS, Method.EQUAL_SHARES, options, budget_minor=1200_00)
    vote = material.opened(house, draft, answered=False)
    for code, names in {"M01": ("Signs", "Films"), "M02": ("Signs",), "M03": ("Shuttle",), "M05": ("Films",)}.items():
        mark(house, vote, code, *names)
    with story.after_closing(vote):
        result = contest_result_of(vote)
        assert result.outcome == "selected"
        assert set(result.count.figures["selected"]) == {"Signs", "Films"}
        assert (result.count.figures["cost"], result.count.figures["budget"]) == (700, 1200)
        assert recounted(vote, tmp_path, "equal-shares") == result.count.to_dict()


def test_without_quorum_nobody_is_elected(house):
    vote = material.opened(house, material.board_election(house), rule=story.STATUTES)
    mark(house, vote, "M13", MARSH)
    with story.after_closing(vote):
        assert declare(house.staff, vote).outcome == "no_quorum"


def test_small_colleges_are_not_shown(house):
    draft = material.board_election(house, electorate="", reserved={})
    vote = material.opened(house, draft)
    for code in ("M01", "M02", "M03", "M04", "M05", *material.COLLEGE_II):
        mark(house, vote, code, MARSH)
    mark(house, vote, "M20", VALE)
    with story.after_closing(vote):
        assert set(tally_of(vote).colleges) == {"II"}  # III alone, or I and III by subtraction, would show one ballot


def test_the_elected_take_their_seats(house):
    vote = material.opened(house, material.board_election(house))
    for code, names in MARKS.items():
        mark(house, vote, code, *names)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        today = clock.now().date()
        with pytest.raises(RuleBrokenError, match="no vacant seat"):
            seat_elected(house.staff, decision, on=today)
        from tests.support import factories  # noqa: PLC0415 - seats only this test needs

        for position in (21, 22):
            factories.seat(house.board, position, f"New seat {position}")
        places = seat_elected(house.staff, decision, on=today)
        assert [place.label for place in places] == [MARSH, FELD]
        assert all(place.sits_already for place in plan_seats(decision, get_contest(vote.id), today))
        assert seat_elected(house.staff, decision, on=today + timedelta(days=1))


def test_a_by_law_for_elections_binds_method_seats_and_reserved_seats(house):
    """When it is prepared, and again at the opening, for the rule may be another one by then."""
    law = Terms(purpose="election", method="approval", seats=2, reserved=(("II", 2),))
    profile = story.adopt(house, story.simple(), code="by-law", terms=law)
    motion = draft_motion(house.staff, title="Seats", text="Two.", mover="Board", subjects=[])
    for given, said in (
        ({"method": Method.SCORE, "reserved": {}}, "the method must be: Approval"),
        ({"seats": 3}, "the number of seats must be 2"),
        ({"reserved": {"II": 1}}, "reserved for college II must be 2"),
    ):
        with pytest.raises(RuleBrokenError, match=said):
            prepare_contest(house.staff, motion, profile, material.board_election(house, **given))
    vote = material.prepare(house, material.board_election(house, seats=3))
    change_profile(house.staff, vote, profile)
    with pytest.raises(RuleBrokenError, match="the number of seats must be 2"):
        story.open_now(house, vote)


def test_faults_are_told_before_anything_is_written(house):
    with pytest.raises(InputError, match="reserved"):
        material.prepare(house, material.board_election(house, reserved={"II": 5}))
    vote = material.opened(house, material.board_election(house))
    assert vote.kind is VoteKind.OPTIONS
    with pytest.raises(RuleBrokenError, match="can no longer be changed"):
        revise_contest(house.staff, vote, material.board_election(house))


def faults():
    return [fault for check in CHECKS for fault in check().faults]


@pytest.mark.parametrize(
    ("statement", "said"),
    [
        ("UPDATE contest SET public_input = 'another'", "its options or its lot"),
        ("UPDATE contest SET frozen = replace(frozen, 'Ruta', 'Rita')", "its options or its lot"),
        ("UPDATE option_ballot SET content = '{\"approve\":[2]}'", "is not the one that the audit log recorded"),
        ("UPDATE option_ballot SET content = '{\"approve\":[9]}'", "says what this vote does not offer"),
        ("DELETE FROM option_ballot", "in the audit log and not among the ballots"),
        ("UPDATE option_ballot SET cast_at = '2000-01-01 00:00:00'", "or not in time"),
    ],
)
def test_the_self_check_finds_what_was_changed(house, statement, said):
    vote = material.opened(house, material.board_election(house))
    mark(house, vote, "M13", MARSH)
    assert faults() == []
    db.session.execute(db.text(statement))
    db.session.expire_all()
    assert any(said in fault for fault in faults())
