"""Check from a bundle alone how a vote was held: its roll and papers, options, the room, a secret ballot. Pure."""

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from govern.counting.ballots import parse_ballots
from govern.counting.electors import Group
from govern.counting.motion import QuorumResult, count_motion_groups
from govern.counting.rule import parse_rule
from govern.counting.versions import FIRST
from govern.kernel.canonical import canonical_bytes, canonical_text, digest, sha256_hex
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
from govern.voting.secret_ballots.rules import INVALID, hash_of_contents, hash_of_list
from govern.voting.votes.rules.ballots import parse, to_bytes
from govern.voting.votes.rules.figures import agree
from govern.voting.votes.rules.lifecycle import SubjectDraft

Files = Mapping[str, bytes]
Logged = Sequence[Mapping[str, Any]]

# --- Check from a bundle alone that a vote in a meeting was counted with those whom the log names as present.

ANSWERS = ("yes", "no", "abstain")


def closing_of(logged: Logged, vote_id: object) -> Mapping[str, Any]:
    """What the log says of the moment the chair closed a vote; nothing for one that was not held in a meeting."""
    found = (one for one in logged if one["action"] == "vote.closed" and one["object"] == ["vote", str(vote_id)])
    return next((one["with"]["after"] for one in found), {})


def is_unnamed(logged: Logged, vote_id: object) -> bool:
    """Whether hands were counted by numbers alone, so that no elector of the count file has a name."""
    return ANSWERS[0] in closing_of(logged, vote_id)


def room_faults(
    electors: Sequence[Mapping[str, Any]], ballots: Sequence[Mapping[str, Any]], logged: Logged, vote_id: object
) -> Iterator[str]:
    """What does not hold of the electors of the count file; ``ballots``: those that were cast by name."""
    closed = closing_of(logged, vote_id)
    if not closed:
        return
    voted = {ballot["elector"] for ballot in ballots}
    present, told = set(closed["present"]) | voted, [one for one in electors if one.get("present")]
    if not is_unnamed(logged, vote_id):
        if {one["id"] for one in told} != present:
            yield "vote.json: those present are not those in the log."
        return
    if len(told) != len(present):
        yield "vote.json: so many were not present by the log."
    raised = Counter({answer: closed[answer] for answer in ANSWERS}) + Counter(each["choice"] for each in ballots)
    if Counter(one["vote"] for one in electors if one["vote"]) != raised:
        yield "vote.json: its votes are not the ballots and the hands in the log."


# --- Check a decision by secret ballot from its bundle alone: who took part as the log says, contents as opened.

SEALED = "sealed.json"


def secret_faults(files: Files, folder: str, vote_id: object, logged: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """What does not hold between ``sealed.json`` and the log's entries about the vote."""
    told = json.loads(files[folder + SEALED])
    last: dict[str, str] = {}
    after: dict[str, Mapping[str, Any]] = {}
    for entry in logged:
        if entry["object"] == ["vote", str(vote_id)]:
            after[entry["action"]] = said = entry["with"]["after"] or {}
            if entry["action"] in {"sealed_ballot.cast", "sealed_ballot.replaced"}:
                last[said["elector"]] = said["commitment"]
    receipts = {each["elector"]: each["commitment"] for each in told["receipts"]}
    if receipts != last:
        yield f"{folder}{SEALED}: its receipts are not those in the log."
    if hash_of_list(list(receipts.values())) != after.get("sealed_ballots.listed", {}).get("list_hash"):
        yield f"{folder}{SEALED}: its receipts are not those that were listed before the ballots were opened."
    opened = hash_of_contents(told["contents"], told["invalid"])
    if opened != after.get("sealed_ballots.opened", {}).get("contents_hash"):
        yield f"{folder}{SEALED}: its contents are not those that were opened."
    if len(told["contents"]) + told["invalid"] != len(receipts):
        yield f"{folder}{SEALED}: there are not as many contents as receipts."


def answer_faults(files: Files, folder: str, electors: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """The answers of a motion's count file are those that were opened."""
    told = json.loads(files[folder + SEALED])
    opened = Counter(json.loads(content)["choice"] for content in told["contents"])
    opened += Counter({INVALID: told["invalid"]})
    if opened != Counter(elector["vote"] for elector in electors if elector.get("vote")):
        yield f"{folder}vote.json: its votes are not those of {SEALED}."


def ballots_of(files: Files, folder: str) -> tuple[list[dict[str, Any]], list[dict[str, Any]]]:
    """(contents, participants) of a vote between options, each with a block; that of a content means nothing."""
    told = json.loads(files[folder + SEALED])
    took_part = [{"block": each["block"]} for each in told["receipts"]]
    contents = [
        {"content": json.loads(content)} | part for content, part in zip(told["contents"], took_part, strict=False)
    ]
    return contents, took_part


# --- Check the papers around a vote from a bundle alone: the roll, the discussion, the versions, the register. Pure.
#
# Each is compared with what the audit log said when it happened, so that neither a word nor an answer can be changed
# afterwards. Bundles written before these files were part of an export hold none of them.

ROLL, COMMENTS, AMENDMENTS, REGISTER = "roll.json", "comments.json", "amendments.json", "register.json"
ATTACHED = "papers.json"
REGISTER_ACTIONS = tuple(f"decision.{what}" for what in ("annulled", "superseded", "rescinded", "stayed", "act_ended"))
"""What the log calls the acts that the register tells."""
Entered = tuple[str, Mapping[str, Any]]
"""An entry of the log: its action, and the values after it."""
ALIKE = ("kind", "college", "category", "weight", "recused", "casting")
"""What a count looks at in an elector."""


def paper_faults(files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> Iterator[str]:
    """What does not hold, naming the file. ``logged``: the entries of the audit log."""
    checks = {ROLL: _roll, COMMENTS: _comments, AMENDMENTS: _amendments, REGISTER: _register, ATTACHED: _attached}
    for name, faults in checks.items():
        if folder + name in files:
            told = json.loads(files[folder + name])
            yield from (f"{folder}{fault}" for fault in faults(told, files, folder, decision, logged))
    yield from (f"{folder}{fault}" for fault in _subjects(decision, logged))


def _about(logged: Logged, kind: str, key: object) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """(action, what it left) of the entries about an object, oldest first."""
    for entry in logged:
        if entry["object"] == [kind, str(key)]:
            yield entry["action"], entry["with"]["after"] or {}


def _subjects(decision: Mapping[str, Any], logged: Logged) -> Iterator[str]:
    """What was decided on, to the minor unit. A further call of old repeats nothing of it in its own entries."""
    entries = (*_about(logged, "motion", decision["motion"]), *_about(logged, "vote", decision["vote"]))
    said = [left["subjects"] for _action, left in entries if "subjects" in left]
    found = [SubjectDraft(**subject) for subject in decision.get("subjects", ())]
    if said and not agree(found, said[-1]):
        yield "decision.json: its subjects, or their amounts, are not those in the log."


def _roll(told: Any, files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> Iterator[str]:
    electors = told["electors"]
    opened = dict(_about(logged, "vote", decision["vote"])).get("vote.opened", {})
    if digest(electors) != opened.get("roll_hash"):
        yield f"{ROLL}: it is not the roll frozen when the vote opened."
    entitled = [elector for elector in electors if elector["entitled"]]
    if f"{folder}contest.json" in files:
        blocks = json.loads(files[f"{folder}contest.json"])["blocks"]
        if _alike(entitled) != {_like(block): block["electors"] for block in blocks}:
            yield "contest.json: its electors are not those of roll.json."
    elif folder + SEALED not in files and not is_unnamed(logged, decision["vote"]):
        counted = json.loads(files[f"{folder}vote.json"])["electors"]
        if {each["code"]: _like(each) for each in entitled} != {each["id"]: _like(each) for each in counted}:
            yield "vote.json: its electors are not those of roll.json."


def _attached(told: Any, _files: Files, _folder: str, decision: Mapping[str, Any], logged: Logged) -> Iterator[str]:
    opened = dict(_about(logged, "vote", decision["vote"])).get("vote.opened", {})
    if told["papers"] != opened.get("papers", []):
        yield f"{ATTACHED}: these are not the papers that the motion had when its vote opened."


def _alike(electors: Sequence[Mapping[str, Any]]) -> Mapping[tuple[str, ...], int]:
    return Counter(_like(elector) for elector in electors)


def _like(elector: Mapping[str, Any]) -> tuple[str, ...]:
    """As text, because a count file writes weights so."""
    return tuple(str(elector[name]) for name in ALIKE)


def _comments(told: Any, _files: Files, _folder: str, decision: Mapping[str, Any], logged: Logged) -> Iterator[str]:
    comments = {str(comment["id"]): comment for comment in told["comments"]}
    if not _written(logged, "comment.written", decision["vote"]) <= set(comments):
        yield f"{COMMENTS}: comments that stand in the log are missing."
    for key, comment in comments.items():
        after: dict[str, Any] = {}
        for _action, left in _about(logged, "comment", key):
            after |= left
        if after.get("text_hash") != sha256_hex(comment["text"].encode()):
            yield f"{COMMENTS}: comment {key} does not say what was written."
        if (after.get("disposition"), after.get("reason", "")) != (comment["disposition"], comment["reason"]):
            yield f"{COMMENTS}: the answer to comment {key} is not the one in the log."


def _written(logged: Logged, action: str, vote: object) -> set[str]:
    return {
        entry["object"][1] for entry in logged if entry["action"] == action and entry["with"]["after"]["vote"] == vote
    }


def _amendments(told: Any, _files: Files, _folder: str, decision: Mapping[str, Any], logged: Logged) -> Iterator[str]:
    versions, amendments = told["versions"], {str(each["id"]): each["state"] for each in told["amendments"]}
    if not _written(logged, "amendment.proposed", decision["vote"]) <= set(amendments):
        yield f"{AMENDMENTS}: amendments that stand in the log are missing."
    for key, state in amendments.items():
        settled = [left["state"] for _action, left in _about(logged, "amendment", key) if "state" in left]
        if settled and settled[-1] != state:
            yield f"{AMENDMENTS}: what became of amendment {key} is not what the log says."
    # The words of a further call are logged with its vote alone.
    known = {
        left.get("text_hash") for kind in ("motion", "vote") for _action, left in _about(logged, kind, decision[kind])
    }
    for version in versions:
        if sha256_hex(version["text"].encode()) not in known:
            yield f"{AMENDMENTS}: version {version['number']} is not a text that the log knows."
    if sha256_hex(versions[-1]["text"].encode()) != decision["text_hash"]:
        yield f"{AMENDMENTS}: its last version is not the text that was decided on."


def _register(told: Any, _files: Files, _folder: str, decision: Mapping[str, Any], logged: Logged) -> Iterator[str]:
    entries = list(_about(logged, "decision", decision["id"]))
    yield from (f"{REGISTER}: {fault}" for fault in register_faults(told, decision["number"], entries))


def register_faults(told: Any, number: str, entries: Sequence[Entered]) -> Iterator[str]:
    """What the register tells otherwise than the log does. ``entries``: those about this decision."""
    annulled, annulment = dict(entries).get("decision.annulled"), told["annulment"]
    if (annulled and annulled["reason"]) != (annulment and annulment["reason"]):
        yield "the annulment is not the one in the log."
    own = [_entered(act) for act in told["acts"] if act["decision"] == number]
    if sorted(own, key=_act) != sorted((entry for entry in entries if "act" in entry[1]), key=_act):
        yield "the entries of the register are not those in the log."


def _act(entry: Entered) -> int:
    return int(entry[1]["act"])


def _entered(act: Mapping[str, Any]) -> Entered:
    said = {"act": act["id"], "reason": act["reason"], "effective_on": act["effective_on"]}
    if act["kind"] == "ended":
        return "decision.act_ended", said | {"ends": act["ends"]}
    return f"decision.{act['kind']}", said | {
        "number": act["decision"],
        "by": act["by"] or None,
        "ends_on": act["ends_on"],
    }


# --- Check a decision between options from its bundle alone: frozen question, lot, ballots, count.

OPTIONS = "options.json"


def faults_of(files: Files, folder: str, decision: Mapping[str, Any], entries: Logged) -> Iterator[str]:
    """What does not hold, naming the file; ``entries``: those of the audit log."""
    about = list(_about(entries, "vote", decision["vote"]))
    logged: dict[str, Mapping[str, Any]] = {"contest.frozen": {}, "vote.opened": {}, **dict(about)}
    frozen, contest = json.loads(files[folder + OPTIONS]), json.loads(files[f"{folder}contest.json"])
    if sha256_hex(files[folder + OPTIONS]) != logged["contest.frozen"].get("frozen_hash"):
        yield f"{folder}{OPTIONS}: it is not what was frozen when the vote opened."
    yield from _lot_faults(folder, frozen, contest, decision, logged)
    vote = json.loads(files[f"{folder}vote.json"])
    withdrawn = [left["option"] for action, left in about if action == "nomination.withdrawn"]
    head = head_of(frozen, vote.get("title", ""), contest["tie_order"], withdrawn, logged.get("contest.counted"))
    if canonical_bytes({**vote, "ballots": []}) != canonical_bytes({**head, "ballots": []}):
        yield f"{folder}vote.json: its options, seats or tie order are not those frozen, or totals not those logged."
    yield from _ballot_faults(folder, frozen, vote, contest, _cast(files, folder)[0])


def recounted(files: Files, folder: str, count: int, closed: Mapping[str, Any]) -> dict[str, object]:
    """The result that vote.json gives by the count of that number; ``closed``: as ``closing_of`` gives it."""
    frozen, contest = json.loads(files[folder + OPTIONS]), json.loads(files[f"{folder}contest.json"])
    # The names are those that were frozen, whatever a later count thinks of them.
    ballots = parse_ballots(json.loads(files[f"{folder}vote.json"]), f"{folder}vote.json", FIRST)
    ballots.version = count
    took_part = _cast(files, folder)[1]
    if closed:
        blocks, roll = {_like(block): block["number"] for block in contest["blocks"]}, json.loads(files[folder + ROLL])
        took_part = [{"block": blocks[_like(one)]} for one in roll["electors"] if one["code"] in closed["present"]]
    quorum = _quorum(json.loads(files[f"{folder}rule.json"]), contest["blocks"], took_part)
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
    """vote.json holds the ballots of ballots.json without their names."""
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
