"""Check a decision between options from its bundle alone: frozen question, lot, ballots, count. Pure."""

import json
from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any

from govern.counting.ballots import parse_ballots
from govern.counting.electors import Group
from govern.counting.motion import QuorumResult, count_motion_groups
from govern.counting.rule import parse_rule
from govern.counting.versions import FIRST
from govern.kernel.canonical import canonical_bytes, canonical_text, sha256_hex
from govern.overview.rules.secret_verification import SEALED, ballots_of
from govern.voting.elections.rules import (
    commitment_of,
    conclude,
    count_contest,
    draw,
    head_of,
    labels_of,
    named,
    paper_of,
    seed_of,
)
from govern.voting.votes.rules.contents import parse, to_bytes

OPTIONS = "options.json"
Files = Mapping[str, bytes]


def faults_of(
    files: Files, folder: str, decision: Mapping[str, Any], logged: Mapping[str, Mapping[str, Any]]
) -> Iterator[str]:
    """What does not hold, naming the file; ``logged``: what the log says of ``contest.frozen`` and ``vote.opened``."""
    frozen, contest = json.loads(files[folder + OPTIONS]), json.loads(files[f"{folder}contest.json"])
    if sha256_hex(files[folder + OPTIONS]) != logged["contest.frozen"].get("frozen_hash"):
        yield f"{folder}{OPTIONS}: it is not what was frozen when the vote opened."
    yield from _lot_faults(folder, frozen, contest, decision, logged)
    yield from _ballot_faults(folder, frozen, json.loads(files[f"{folder}vote.json"]), contest, _cast(files, folder)[0])


def recounted(files: Files, folder: str, count: int) -> dict[str, object]:
    """The result that vote.json gives by the count of that number."""
    frozen, contest = json.loads(files[folder + OPTIONS]), json.loads(files[f"{folder}contest.json"])
    # The names are those that were frozen, whatever a later count thinks of them.
    ballots = parse_ballots(json.loads(files[f"{folder}vote.json"]), f"{folder}vote.json", FIRST)
    ballots.version = count
    quorum = _quorum(json.loads(files[f"{folder}rule.json"]), contest["blocks"], _cast(files, folder)[1])
    return conclude(frozen, count_contest(frozen, ballots), quorum).to_dict()


def _cast(files: Files, folder: str) -> tuple[Any, Any]:
    """The ballots, and who took part; a secret vote keeps the two apart."""
    if folder + SEALED in files:
        return ballots_of(files, folder)
    named = json.loads(files[f"{folder}ballots.json"])["ballots"]
    return named, named


def _lot_faults(
    folder: str,
    frozen: Mapping[str, Any],
    contest: Mapping[str, Any],
    decision: Mapping[str, Any],
    logged: Mapping[str, Mapping[str, Any]],
) -> Iterator[str]:
    """The lot is drawn again from what was frozen and the public input, and is the one the log published."""
    told, roll_hash = logged["contest.frozen"], logged["vote.opened"].get("roll_hash", "")
    rule_hash = sha256_hex(canonical_bytes(frozen))
    seed = seed_of(rule_hash, decision["text_hash"], roll_hash, contest["public_input"])
    drawn = canonical_text(draw(seed, "tie", labels_of(frozen)))
    for name, value in {"seed": seed, "public_input": contest["public_input"], "tie_order": drawn}.items():
        if told.get(name) != value:
            yield f"{folder}contest.json: its {name} is not the one that the log published when the vote opened."
    if canonical_text(contest["tie_order"]) != drawn:
        yield f"{folder}contest.json: its tie order does not follow from the seed."


def _ballot_faults(
    folder: str, frozen: Mapping[str, Any], vote: Mapping[str, Any], contest: Mapping[str, Any], ballots: Any
) -> Iterator[str]:
    """vote.json holds the frozen question with the lot, and the ballots of ballots.json without their names."""
    head = head_of(frozen, vote.get("title", ""), contest["tie_order"])
    if canonical_bytes({**vote, "ballots": []}) != canonical_bytes({**head, "ballots": []}):
        yield f"{folder}vote.json: its options, seats or tie order are not those frozen."
    paper, labels = paper_of(frozen), labels_of(frozen)
    weights = {block["number"]: block["weight"] for block in contest["blocks"]}
    cast: Counter[bytes] = Counter()
    for ballot in ballots:
        content = parse(paper, to_bytes(ballot["content"]))
        weighed = {"weight": weights[ballot["block"]]} if weights[ballot["block"]] != 1 else {}
        cast[canonical_bytes(weighed | named(content, labels))] += 1
    counted: Counter[bytes] = Counter()
    for pile in vote["ballots"]:
        counted[canonical_bytes({key: value for key, value in pile.items() if key != "count"})] += pile["count"]
    if cast != counted:
        yield f"{folder}vote.json: its ballots are not those of ballots.json."


def _quorum(rule: dict[str, Any], blocks: Any, ballots: Any) -> tuple[QuorumResult, ...]:
    took = Counter(ballot["block"] for ballot in ballots)
    groups = []
    for block in blocks:
        like = (block["kind"], block["college"], block["category"], block["weight"])
        for vote, number in (("abstain", took[block["number"]]), (None, block["electors"] - took[block["number"]])):
            if number:
                groups.append(Group(*like, vote, block["recused"], block["casting"], number))  # type: ignore[arg-type]  # the choices are votes
    return count_motion_groups(parse_rule(rule), groups).quorum


def opened_by(ballot: Mapping[str, Any], vote_id: object) -> str:
    """The commitment that this ballot opens."""
    return commitment_of(int(str(vote_id)), ballot["elector"], to_bytes(ballot["content"]), ballot["salt"])
