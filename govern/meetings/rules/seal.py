"""The hash of approved minutes, and the extract that is checked against it. Pure.

Version 1 is one hash of the whole content. Version 2 is the hash of the hashes of its *parts* (head, attendance,
corrections, each item), so that an extract shows some parts and only the hashes of the others. Each part has a
salt of its own: nobody can guess a closed item from its hash.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from govern.kernel.canonical import digest, sha256_hex

FIRST, FORMAT, EXTRACT = "govern-minutes/1", "govern-minutes/2", "govern-extract/1"
EXTRACT_FILE = "extract.json"
HEAD = "head"
Parts = Mapping[str, Mapping[str, Any]]


def hash_of_first(content: Mapping[str, object]) -> str:
    """The hash of minutes of version 1."""
    return digest({"format": FIRST, **content})


def item_part(position: int) -> str:
    """The name of the part that holds an item."""
    return f"item {position}"


def salted(parts: Parts, salt: str) -> Parts:
    """Each part with its own salt, which tells nothing of the others'."""
    return {name: {**part, "salt": sha256_hex(f"{salt}|{name}".encode())} for name, part in parts.items()}


def hash_of(parts: Parts, others: Mapping[str, str] | None = None) -> str:
    """The hash of minutes of version 2; ``others``: the hashes of the parts that are not at hand."""
    hashes = {**(others or {}), **{name: digest(part) for name, part in parts.items()}}
    return digest({"format": FORMAT, "parts": hashes})


def extract_of(parts: Parts, positions: Collection[int]) -> dict[str, object]:
    """The head and these items, with the hashes of everything else."""
    shown = {HEAD, *map(item_part, positions)}
    return {
        "format": EXTRACT,
        "minutes_hash": hash_of(parts),
        "parts": {name: part for name, part in parts.items() if name in shown},
        "others": {name: digest(part) for name, part in parts.items() if name not in shown},
    }


def fits_seal(extract: Mapping[str, Any]) -> bool:
    """Whether what an extract shows belongs to the minutes whose hash it names."""
    return bool(hash_of(extract["parts"], extract["others"]) == extract["minutes_hash"])


def tell_extract(extract: Mapping[str, Any]) -> Iterator[str]:
    """What an extract says, to be compared with the paper."""
    head = extract["parts"][HEAD]
    yield f"Minutes of {head['title']} ({head['body']}, {head['cluster']}), {head['starts_at']}."
    yield f"They are sealed with the fingerprint {extract['minutes_hash']}."
    items = (part for name, part in extract["parts"].items() if name != HEAD)
    for item in sorted(items, key=lambda part: part["position"]):
        yield f"Item {item['position']}: {item['title']}"
        for vote in item["votes"]:
            number = f"Decision {vote['number']}" if vote["number"] else "No decision"
            winners = f": {'; '.join(vote['winners'])}" if vote["winners"] else ""
            yield f"  {number}, {vote['title']}: {'annulled' if vote['annulled'] else vote['outcome']}{winners}"
            yield from (f"    {line}" for line in vote["text"].splitlines() if line.strip())
