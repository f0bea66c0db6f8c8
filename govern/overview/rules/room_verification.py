"""Check from a bundle alone that a vote in a meeting was counted with those whom the log names as present. Pure."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

Logged = Sequence[Mapping[str, Any]]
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
