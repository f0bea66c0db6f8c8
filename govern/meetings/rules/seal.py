"""The hash that seals approved minutes, and extracts that can be checked against it.

Version 1 is one hash of the whole content. Version 2 is the hash of the hashes of its *parts* (head, attendance,
corrections, each item, each of the secretary's documents), so that an extract can show some parts and only the hashes
of the others.
"""

from collections.abc import Collection, Iterator, Mapping
from json import loads
from typing import Any

from govern.kernel.canonical import digest, sha256_hex
from govern.voting.elections.rules.particulars import Candidate, seat_words
from govern.voting.votes.rules.minuted import read_stated_result
from govern.voting.votes.rules.ties import describe_ties

FIRST = "govern-minutes/1"
FORMAT = "govern-minutes/2"
EXTRACT = "govern-extract/1"
EXTRACT_FILE = "extract.json"
MINUTES_DOCUMENT = "minutes"
EXTRACT_DOCUMENT = "extract"
"""The kinds of issued documents that approved minutes are stored as."""
HEAD = "head"
OTHER_TEXT = "other text"
Parts = Mapping[str, Mapping[str, Any]]


def hash_of_first(content: Mapping[str, object]) -> str:
    """Return the hash of minutes of version 1, which covers their whole content at once."""
    return digest({"format": FIRST, **content})


def item_part(position: int) -> str:
    return f"item {position}"


def document_part(position: int | None) -> str:
    """Name the part for the document of the item at this position or, without one, for the main document."""
    return "document" if position is None else f"document of item {position}"


def salt_parts(parts: Parts, salt: str) -> Parts:
    """Give each part a salt of its own, so that nobody can guess a closed item from its hash.

    The salts are derived by a hash, so those shown in an extract tell nothing about the others.
    """
    salted = {}
    for name, part in parts.items():
        own_salt = sha256_hex(f"{salt}|{name}".encode())
        salted[name] = {**part, "salt": own_salt}
    return salted


def hash_of(parts: Parts, others: Mapping[str, str] | None = None) -> str:
    """Return the hash of minutes of version 2. ``others`` are the hashes of the parts that an extract leaves out."""
    hashes = dict(others or {})
    for name, part in parts.items():
        hashes[name] = digest(part)
    return digest({"format": FORMAT, "parts": hashes})


def extract_of(parts: Parts, positions: Collection[int]) -> dict[str, object]:
    """Return an extract: the head of the minutes and the items at these positions, and only the hashes of the rest."""
    shown = {HEAD, *map(item_part, positions)}
    return {
        "format": EXTRACT,
        "minutes_hash": hash_of(parts),
        "parts": {name: part for name, part in parts.items() if name in shown},
        "others": {name: digest(part) for name, part in parts.items() if name not in shown},
    }


def fits_seal(extract: Mapping[str, Any]) -> bool:
    """Return whether what an extract shows belongs to the minutes whose hash it names."""
    return bool(hash_of(extract["parts"], extract["others"]) == extract["minutes_hash"])


def describe_extract(extract: Mapping[str, Any]) -> Iterator[str]:
    """Yield what an extract says, line by line, so that a reader can compare it with the paper."""
    head = extract["parts"][HEAD]
    yield f"Minutes of {head['title']} ({head['body']}, {head['cluster']}), {head['starts_at']}."
    yield f"They are sealed with the fingerprint {extract['minutes_hash']}."
    items = [part for name, part in extract["parts"].items() if name != HEAD]
    for item in sorted(items, key=lambda part: part["position"]):
        yield f"Item {item['position']}: {item['title']}"
        for vote in item["votes"]:
            yield from _describe_vote(vote)
        for decided in item.get("decided", ()):
            yield from _describe_decided(decided)
        for title in item.get("reworded", ()):
            yield f"  {title}: its paragraph in the minutes was changed afterwards, and may say something else."


def _describe_decided(decided: Mapping[str, Any]) -> Iterator[str]:
    result = read_stated_result(decided["result"])
    outcome = "annulled" if decided["annulled"] else " ".join([result.headline, *result.remarks])
    yield f"  Decision {decided['number']}, {decided['title']}: {outcome}"
    yield f"  Recorded, not counted by Govern. Confirmed by {decided['confirmed_by']}."
    for line in decided["text"].splitlines():
        if line.strip():
            yield f"    {line}"
    for document in result.documents:
        yield f"    Document: {document['title']} (SHA-256 {document['sha256']})"


def _describe_vote(vote: Mapping[str, Any]) -> Iterator[str]:
    """Yield the lines that say what an extract of minutes holds of one vote: its decision, then its text."""
    number = f"Decision {vote['number']}" if vote["number"] else "No decision"
    if vote.get("amendment") and not vote["number"]:
        number = "Step of a motion"
    outcome = "annulled" if vote["annulled"] else vote["outcome"]
    if vote["winners"]:
        outcome += ": " + "; ".join(vote["winners"])
    if vote.get("advisory"):
        outcome += " (advice only)"
    yield f"  {number}, {vote['title']}: {outcome}"
    if vote.get("says_ties") and vote["result"]:
        corrections = vote.get("count_corrections")
        result = corrections[-1]["result"] if corrections else loads(vote["result"])
        for sentence in describe_ties(result):
            yield f"  {sentence}"
    # Earlier releases sealed no particulars of elections.
    if election := vote.get("election"):
        for seat_sentence in seat_words([Candidate(**candidate) for candidate in election["candidates"]]):
            yield f"  {seat_sentence}"
    for line in vote["text"].splitlines():
        if line.strip():
            yield f"    {line}"
