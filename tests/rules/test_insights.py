"""What figures say of a group, after what the client's sources and the European label ask."""

import pytest

from govern.insights.rules.balance import action_of, find_promotion_excess
from govern.insights.rules.engagement import Frequency, TakingPart, is_falling, points_of, says_enough
from govern.insights.rules.figures import Amount, Item, Measure, add_up, is_reached, read_threshold
from govern.insights.rules.indicators import INDICATORS
from govern.insights.rules.verdict import GOVERNED, GROWN, ORGANISED, TESTS, Kind, judge_cluster
from govern.kernel.errors import InputError
from govern.overview.rules.costs import Action

CLUSTER = {
    "territory": Amount(24, 24),
    "kinds": Amount(488, 576),
    "public-side": Amount(2, 2),
    "board": Amount(9, 9),
    "secretariat": Amount(1, 1),
    "decisions": Amount(6, 6),
    "standards": Amount(1, 1),
    "goals": Amount(2, 2),
    "money-promotion": Amount(70_000, 164_000),
}


def test_a_group_that_passes_the_five_tests_is_a_cluster():
    assert judge_cluster(CLUSTER).kinds == [Kind.CLUSTER]


@pytest.mark.parametrize("source", CLUSTER)
def test_each_figure_can_fail_its_test(source):
    whole = CLUSTER[source].whole
    found = judge_cluster(CLUSTER | {source: Amount(whole if source == "money-promotion" else 0, whole)})
    assert Kind.CLUSTER not in found.kinds
    assert [fact.source for facts in found.lacks.values() for fact in facts] == [source]


def test_a_group_without_board_or_decisions_is_a_hub():
    alone = CLUSTER | {"board": Amount(0, 0), "decisions": Amount(0, 0)}
    found = judge_cluster(alone)
    assert found.kinds == [Kind.HUB]
    assert [test for test in TESTS if found.lacks[test.name]] == [ORGANISED, GOVERNED]


def test_a_group_that_mostly_advertises_its_members_is_a_portal():
    found = judge_cluster(CLUSTER | {"board": Amount(0, 0), "money-promotion": Amount(80, 100)})
    assert found.kinds == [Kind.PORTAL]
    assert found.lacks[GROWN.name]


def test_a_group_without_members_is_nothing_yet():
    assert judge_cluster({}).kinds == []


def test_a_weak_point_is_told_only_where_each_line_has_its_action():
    """Otherwise the money without one may be for it."""
    spent = {"money-other": Amount(0, 100), "tasks-integration": Amount(1, 4), "decisions-development": Amount(1, 2)}
    assert judge_cluster(CLUSTER | spent).weak == [Action.SEGMENTATION, Action.ADMINISTRATION]
    assert judge_cluster(CLUSTER | spent | {"money-other": Amount(1, 100)}).weak == []


@pytest.mark.parametrize(
    ("counts", "share"),
    [((4, 5, 3, 4, 3, 3, 2), 0.847), ((12,), 0), ((1, 1), 0.5)],
)
def test_variety_is_how_often_two_drawn_members_differ(counts, share):
    found = add_up(Measure.VARIETY, [Item(str(count), count, count) for count in counts])
    assert round(float(found.share), 3) == share


def test_a_figure_is_reached_exactly_at_its_threshold():
    assert is_reached(Measure.SHARE, Amount(4, 5), read_threshold(Measure.SHARE, "80"))
    assert not is_reached(Measure.SHARE, Amount(799, 1000), read_threshold(Measure.SHARE, "80"))
    assert is_reached(Measure.COUNT, Amount(15, 15), 15)
    assert not is_reached(Measure.SHARE, Amount(0, 0), 0)


def test_a_threshold_is_read_as_people_write_it():
    assert read_threshold(Measure.SHARE, "12,5 %") == read_threshold(Measure.SHARE, "12.50") == 1250
    assert read_threshold(Measure.COUNT, " 15 ") == 15
    refused = {Measure.SHARE: ("101", "100.5", "33.333", "abc"), Measure.COUNT: ("1.5", "1,500", "-1")}
    for measure, typed in ((measure, text) for measure, texts in refused.items() for text in texts):
        with pytest.raises(InputError, match="whole number"):
            read_threshold(measure, typed)


def test_a_kind_of_cost_names_its_action_in_any_language():
    assert action_of("L2", "Promotion", {}) is action_of("L2", " promoção", {}) is Action.PROMOTION
    assert action_of("L2", "shows", {}) is None
    assert action_of("L2", "shows", {"L2": Action.INTEGRATION}) is Action.INTEGRATION


def test_promotion_outgrows_the_rest_when_it_gets_more_than_all_of_it():
    rest = [(Action.INTEGRATION, 30), (None, 20)]
    assert find_promotion_excess([(Action.PROMOTION, 50), *rest]) is None
    assert find_promotion_excess([(Action.PROMOTION, 51), *rest]) == (51, 101)


def test_one_missed_vote_is_no_habit():
    assert not says_enough(TakingPart(votes=Frequency(0, 1), dues=Frequency(0, 4)))
    assert says_enough(TakingPart(votes=Frequency(0, 2), meetings=Frequency(0, 1)))


def test_the_points_of_a_member_add_up():
    """Votes 40, meetings 25, dues 20, tasks 15: voted 2 of 5 times, came to 1 of 3, paid half in time, did no task."""
    year = TakingPart(votes=Frequency(2, 5), meetings=Frequency(1, 3), dues=Frequency(2, 4), tasks=Frequency(0, 1))
    assert [row.reached for row in year.rows] == [16, 8, 10, 0]
    assert points_of(year) == 34
    assert points_of(TakingPart(dues=Frequency(4, 4))) is None
    unasked = TakingPart(votes=Frequency(0, 5), dues=Frequency(2, 4))  # no meeting and no task: 10 of 60
    assert (unasked.sums, points_of(unasked)) == ((10, 60), 17)


@pytest.mark.parametrize(
    ("points", "before", "falls"),
    [
        (34, None, True),
        (34, 34, True),
        (34, 20, False),
        (75, 95, True),
        (75, 94, False),
        (50, None, False),
        (None, 90, False),
    ],
)
def test_a_member_falls_back_when_it_has_few_points_or_lost_many(points, before, falls):
    assert is_falling(points, before) is falls


def test_the_label_has_31_indicators():
    assert len(INDICATORS) == 31
