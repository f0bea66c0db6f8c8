"""Check the papers around a vote from a bundle alone: the roll, the discussion, the versions, the register. Pure.

Each is compared with what the audit log said when it happened, so that neither a word nor an answer can be changed
afterwards. Bundles written before these files were part of an export hold none of them.
"""

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from govern.kernel.canonical import digest, sha256_hex
from govern.overview.rules.room_verification import is_unnamed
from govern.overview.rules.secret_verification import SEALED
from govern.voting.votes.rules.course import SubjectDraft
from govern.voting.votes.rules.figures import agree

ROLL, COMMENTS, AMENDMENTS, REGISTER = "roll.json", "comments.json", "amendments.json", "register.json"
ATTACHED = "papers.json"
REGISTER_ACTIONS = tuple(f"decision.{what}" for what in ("annulled", "superseded", "rescinded", "stayed", "act_ended"))
"""What the log calls the deeds that the register tells."""
Entered = tuple[str, Mapping[str, Any]]
"""An entry of the log: its action, and the values after it."""
ALIKE = ("kind", "college", "category", "weight", "recused", "casting")
"""What a count looks at in an elector."""
Files = Mapping[str, bytes]
Logged = Sequence[Mapping[str, Any]]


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
    """Keys of what was entered in the discussion of this vote."""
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
    """An entry of the register as the log has it."""
    said = {"act": act["id"], "reason": act["reason"], "effective_on": act["effective_on"]}
    if act["kind"] == "ended":
        return "decision.act_ended", said | {"ends": act["ends"]}
    return f"decision.{act['kind']}", said | {
        "number": act["decision"],
        "by": act["by"] or None,
        "ends_on": act["ends_on"],
    }
