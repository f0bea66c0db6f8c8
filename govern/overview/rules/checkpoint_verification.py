"""Check the checkpoints, proofs and signatures of witnesses in a bundle. Pure."""

import json
from collections.abc import Iterator, Mapping

from govern.services.audit.rules.checkpoints import LOG, Key, find_cosignature, parse_proof, parse_witness_key
from govern.services.audit.rules.checkpoints import read_checkpoint as read
from govern.services.audit.rules.heads import Head, signs
from govern.services.audit.rules.merkle import extends, includes, leaf_hash

Outcome = tuple[bool, str, str]
"""Whether it holds, what is said if it does ("" for nothing), and the fault if it does not."""


def continues(files: Mapping[str, bytes], head: Head, size: int, root: bytes) -> bool:
    """Whether the bundle proves that its head begins with the tree of this size and root."""
    paths = (proof["path"] for proof in json.loads(files["heads.json"])["proofs"] if proof["size"] == size)
    return any(extends(size, root, head.size, head.root, [bytes.fromhex(step) for step in path]) for path in paths)


def check_checkpoints(
    files: Mapping[str, bytes], head: Head, folders: list[str], named: list[Key]
) -> Iterator[Outcome]:
    """Bundles of earlier versions have none of these files. ``named``: witnesses that must have seen each decision."""
    if "checkpoint" in files:
        own = read(files["checkpoint"])
        key = Key(own.origin, LOG, head.public_key)
        same = (own.size, own.root, files["checkpoint.vkey"]) == (head.size, head.root, f"{key}\n".encode())
        holds = same and signs(key.public, own.signature, own.body.encode())
        yield holds, f"The checkpoint is that head, in the log {own.origin}.", "checkpoint: it is not the signed head."
    for folder in folders:
        yield from _check_proofs(files, head, folder, named)


def _check_proofs(files: Mapping[str, bytes], head: Head, folder: str, named: list[Key]) -> Iterator[Outcome]:
    number, seen = json.loads(files[f"{folder}decision.json"])["number"], []
    for name in sorted(name for name in files if name.startswith(folder) and name.endswith(".tlog-proof")):
        position, path, note = parse_proof(files[name].decode())
        entry, under = files[f"{folder}decision.entry"], read(note.encode())
        holds = json.loads(entry)["with"]["after"]["number"] == number and note.startswith(f"{under.body}\n")
        holds &= includes(under.root, leaf_hash(entry), position, under.size, path)
        holds &= continues(files, head, under.size, under.root) and under.origin == read(files["checkpoint"]).origin
        yield holds, "", f"{name}: it does not prove decision {number} in this log."
        if holds and name != f"{folder}decision.tlog-proof":
            seen.append(key := parse_witness_key(files[name.replace(".tlog-proof", ".vkey")].decode().strip()))
            signed = find_cosignature(note, key)
            said = (
                f"Decision {number} was seen on {signed[1]:%Y-%m-%d %H:%M} UTC by the witness {key}" if signed else ""
            )
            whose = (
                "" if key in named else " (a key that only the bundle names: ask the witness, and use --witness-key)"
            )
            yield bool(signed), f"{said}{whose}.", f"{name}: the signature of the witness {key.name} is not valid."
    for key in named:
        yield key in seen, "", f"The witness {key.name} has not signed for decision {number} with the key you named."
