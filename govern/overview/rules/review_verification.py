"""Check the reviews of an exported decision: every answer, question and reply is the one in the audit log. Pure."""

import json
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from govern.reviews.rules import STARTED, differences

REVIEWS = "review.json"


def review_faults(
    files: Mapping[str, bytes], folder: str, decision: Mapping[str, Any], logged: Sequence[Mapping[str, Any]]
) -> Iterator[str]:
    """What does not hold, naming the file. ``logged``: the entries of the audit log, oldest first."""
    told = json.loads(files[folder + REVIEWS])["reviews"]
    entries: defaultdict[int, list[Mapping[str, Any]]] = defaultdict(list)
    names: dict[int, str] = {}
    for entry in logged:
        kind, key = entry["object"]
        if kind == "review":
            entries[int(key)].append(entry)
        elif kind == "department" and "name" in (after := entry["with"]["after"] or {}):
            names[int(key)] = after["name"]
    begun = [
        entries[key]
        for key in sorted(entries)
        if entries[key][0]["action"] == STARTED and entries[key][0]["with"]["after"]["decision"] == decision["number"]
    ]
    if len(told) != len(begun):
        yield f"{folder}{REVIEWS}: it holds {len(told)} reviews, and the audit log {len(begun)}."
    for review, own in zip(told, begun, strict=False):
        wrong = differences(review, own)
        if names.get(own[0]["with"]["after"]["department"], review["department"]) != review["department"]:
            wrong.append("department")
        if wrong:
            place = f"{review['subject']}, {review['department']}"
            yield f"{folder}{REVIEWS}: the review of {place} is not as the audit log recorded it: {', '.join(wrong)}."
