"""A vote held in a meeting: whoever is in the room takes part, and nobody's votes outweigh the room."""

import json
from typing import Any

import pytest

from govern.counting.command import run
from govern.counting.electors import groups_of, parse_groups, parse_motion
from govern.counting.errors import CountingError
from govern.counting.motion import count_motion, count_motion_groups
from govern.voting.bylaws.rules.simulation import simulate, voices_of

HALF = [{"count": "heads", "share": "1/2"}]


def elector(key: str, vote: str | None, **more: Any) -> dict[str, Any]:
    return {"id": key, "vote": vote, **more}


def room(base: str = "cast", **rule: Any) -> dict[str, Any]:
    criterion = {"name": "Majority", "count": "heads", "base": base, "threshold": "1/2", "comparison": "more_than"}
    return {"criteria": [criterion], "quorum": HALF, **rule}


def count(rule: dict[str, Any], *electors: dict[str, Any]) -> dict[str, Any]:
    data = {"format": "govern-motion/1", "rule": rule, "electors": list(electors)}
    read = parse_motion(data)
    assert parse_motion(read.to_dict()) == read
    counted = count_motion(read.rule, read.electors).to_dict()
    assert count_motion_groups(*parse_groups(data)).to_dict() == counted
    return counted


# Nine are entitled, five must be there. Five are, of whom two never vote: the meeting can decide.
FIVE_HERE = [
    elector("A", "yes", present=True),
    elector("B", "yes", present=True),
    elector("C", "no", present=True),
    elector("D", None, present=True),
    elector("E", None, present=True),
    *(elector(key, None, present=False) for key in "FGHI"),
]


def test_whoever_sits_there_without_voting_makes_the_quorum():
    result = count(room(), *FIVE_HERE)
    assert result["outcome"] == "adopted"
    assert result["quorum"][0]["took_part"] == "5"
    assert "5 members took part: 2 for, 1 against, and 2 present without voting. 4 did not." in result["steps"]


def test_without_a_register_only_ballots_make_it():
    ballots = [{key: value for key, value in one.items() if key != "present"} for one in FIVE_HERE]
    assert count(room(), *ballots)["outcome"] == "no_quorum"


def test_a_majority_of_those_present_counts_the_silent():
    result = count(room("present"), *FIVE_HERE)
    assert (result["outcome"], result["criteria"][0]["base"]) == ("rejected", "5")
    assert any("2 for out of 5 members present" in step for step in result["steps"])


def test_who_is_recused_counts_nowhere_even_in_the_room():
    away = [one | {"recused": True} if one["id"] == "E" else one for one in FIVE_HERE]
    quorum = count(room(), *away)["quorum"][0]
    assert (quorum["took_part"], quorum["entitled"]) == ("4", "8")


def test_present_is_true_or_false():
    with pytest.raises(CountingError, match=r"electors\[0\].present: is a text"):
        count(room(), elector("A", "yes", present="yes"))


WEIGHED = {"name": "Votes", "count": "weight", "base": "cast", "threshold": "1/2", "comparison": "more_than"}


def weighed(**rule: Any) -> dict[str, Any]:
    return {"criteria": [WEIGHED], "quorum": [{"count": "weight", "share": "1/2"}], **rule}


# 60 votes are there, a fifth of them are 12. The large one brings 40 and counts for 12 against 20 others.
LARGE = [elector("L", "yes", weight=40), *(elector(f"S{n}", "no", weight=4) for n in range(5))]


def test_nobody_counts_for_more_than_a_fifth_of_the_votes_present():
    assert count(weighed(), *LARGE)["outcome"] == "adopted"
    result = count(weighed(weight_cap="1/5"), *LARGE)
    assert result["outcome"] == "rejected"
    assert (result["criteria"][0]["yes"], result["criteria"][0]["no"]) == ("12", "20")
    said = "Nobody counts for more than 1/5 of the 60 votes present, which is 12. Reduced to that: 1 member."
    assert said in result["steps"]


def test_the_quorum_is_counted_untrimmed():
    absent = elector("X", None, weight=55)
    quorum = count(weighed(weight_cap="1/5"), *LARGE, absent)["quorum"][0]
    assert (quorum["took_part"], quorum["entitled"], quorum["holds"]) == ("60", "115", True)


def test_the_cap_is_measured_on_who_is_there_not_on_who_votes():
    silent = elector("X", None, weight=40, present=True)
    assert count(weighed(weight_cap="1/5"), *LARGE, silent)["criteria"][0]["yes"] == "20"


def test_nobody_there_is_no_quorum_and_no_fault():
    assert count(weighed(weight_cap="1/5"), elector("A", None, weight=3))["outcome"] == "no_quorum"


def test_a_cap_of_nothing_is_refused():
    with pytest.raises(CountingError, match=r"rule\.weight_cap: is 0"):
        count(weighed(weight_cap="0"), *LARGE)


def test_the_rule_says_it_and_its_preview_knows_it():
    data = {"format": "govern-motion/1", "rule": weighed(weight_cap="1/5"), "electors": LARGE}
    read = parse_motion(data)
    assert any("more than 1/5 of the votes present" in each for each in read.rule.sentences())
    # 12 and five times 4 are 32 votes: with the large member two more are needed, without it nothing passes below five.
    preview = simulate(read.rule, voices_of(groups_of(read.electors)))
    assert (preview.least, preview.sure) == (3, 5)


def test_the_public_command_reads_both(tmp_path):
    file = tmp_path / "vote.json"
    file.write_text(json.dumps({"format": "govern-motion/1", "rule": room(), "electors": FIVE_HERE}))
    status, out, _errors = run(str(file), "motion", as_json=True)
    assert (status, json.loads(out)["outcome"]) == (0, "adopted")
