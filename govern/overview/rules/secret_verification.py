"""Check a decision by secret ballot from its bundle alone: who took part as the log says, contents as opened. Pure."""

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from govern.voting.secret_ballots.rules import INVALID, hash_of_contents, hash_of_list

SEALED = "sealed.json"
Files = Mapping[str, bytes]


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
