"""Recompute an exported decision from its bundle alone: hashes, proofs, signatures, the result. Pure.

What it trusts: the signing key, unless a fingerprint is pinned or a witness (a signed head kept earlier) is given; the
report says so plainly.
"""

import json
from base64 import b64decode
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from govern.counting.electors import parse_motion
from govern.counting.errors import CountingError
from govern.counting.motion import count_motion
from govern.counting.rule import parse_rule
from govern.counting.versions import NOW
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import InputError
from govern.kernel.zips import unpack
from govern.meetings.rules.minutes import EXTRACT, EXTRACT_FILE, fits_seal, tell_extract
from govern.overview.rules.vote_verification import (
    OPTIONS,
    ROLL,
    SEALED,
    Files,
    Logged,
    answer_faults,
    closing_of,
    faults_of,
    is_unnamed,
    opened_by,
    paper_faults,
    recounted,
    room_faults,
    secret_faults,
)
from govern.reviews.rules import STARTED, differences
from govern.services.audit.rules.heads import (
    LOG,
    Checkpoint,
    Head,
    Key,
    encode,
    find_cosignature,
    fingerprint,
    parse_head,
    parse_proof,
    parse_witness_key,
    signs,
)
from govern.services.audit.rules.heads import read_checkpoint as read
from govern.services.audit.rules.merkle import extends, includes, leaf_hash
from govern.voting.elections.rules import contest_to_dict
from govern.voting.votes.rules.decisions import correction, count_of, recountable, steps_of

Outcome = tuple[bool, str, str]
"""Whether it holds, what is said if it does ("" for nothing), and the fault if it does not."""


def continues(files: Files, head: Head, size: int, root: bytes) -> bool:
    """Whether the bundle proves that its head begins with the tree of this size and root."""
    paths = (proof["path"] for proof in json.loads(files["heads.json"])["proofs"] if proof["size"] == size)
    return any(extends(size, root, head.size, head.root, [bytes.fromhex(step) for step in path]) for path in paths)


def check_checkpoints(files: Files, head: Head, folders: list[str], named: list[Key]) -> Iterator[Outcome]:
    """Bundles of earlier versions have none of these files. ``named``: witnesses that must have seen each decision."""
    if "checkpoint" in files:
        own = read(files["checkpoint"])
        key = Key(own.origin, LOG, head.public_key)
        same = (own.size, own.root, files["checkpoint.vkey"]) == (head.size, head.root, f"{key}\n".encode())
        holds = same and signs(key.public, own.signature, own.body.encode())
        yield holds, f"The checkpoint is that head, in the log {own.origin}.", "checkpoint: it is not the signed head."
    for folder in folders:
        yield from _check_proofs(files, head, folder, named)


def _check_proofs(files: Files, head: Head, folder: str, named: list[Key]) -> Iterator[Outcome]:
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


UNVOUCHED = (
    "Nobody outside vouches for the signing key: name its fingerprint with --key, or give a head kept earlier "
    "or a mail with a result with --witness. Until then the signer itself is taken on trust."
)


# --- Check the certificate of an exported decision: its signature, its hash in the log, what it says.

SAME = ("number", "title", "outcome", "body", "rule_hash", "text_hash", "result_hash", "declared_by")


def check_certificate(
    files: Files, folder: str, decision: Mapping[str, Any], logged: Logged
) -> tuple[list[str], list[str]]:
    """(what was checked, what does not hold); a decision whose log names no certificate needs none."""
    name, told = f"{folder}certificate.json", _hash_in_log(logged, decision)
    if told is None and name not in files:
        return [], []
    if told is None or name not in files:
        return [], [f"{name}: the log and the bundle do not both hold a certificate of decision {decision['number']}."]
    kept = json.loads(files[name])
    document = json.loads(kept["document"])
    data = kept["document"].encode()
    key = bytes.fromhex(kept["public_key"])
    terms = sha256_hex(files.get(f"{folder}terms.json", b"{}"))
    checks = {
        f"{name}: its document is not the one in the log.": sha256_hex(data) == told,
        f"{name}: its signature does not fit its document.": signs(key, bytes.fromhex(kept["signature"]), data),
        f"{name}: it does not say what decision.json says.": all(document[key] == decision[key] for key in SAME),
        f"{name}: its arithmetic is not that of the result.": document["steps"] == _steps(document, decision),
        f"{name}: it does not say what was chosen.": _says_contest(files, folder, document, decision),
        f"{name}: its document is not in its canonical form.": canonical_text(document) == kept["document"],
        f"{folder}terms.json: they are not the terms the certificate names.": document["terms_hash"] == terms,
    }
    said = f"Decision {decision['number']} is certified by {kept['certified_by']}, signed with {fingerprint(key)}."
    faults = [fault for fault, holds in checks.items() if not holds]
    return ([] if faults else [said]), faults


def _steps(document: Mapping[str, Any], decision: Mapping[str, Any]) -> object:
    """Certificates written before votes between options had their own wording hold no steps of them."""
    result = decision["result"]
    return [] if "criteria" not in result and "contest" not in document else list(steps_of(result))


def _says_contest(files: Files, folder: str, document: Mapping[str, Any], decision: Any) -> bool:
    """Winners, vacant seats, figures and lot are those of the frozen question, the result and the published lot."""
    if "contest" not in document:
        return True
    frozen, lot = json.loads(files[folder + OPTIONS]), json.loads(files[f"{folder}contest.json"])
    return canonical_text(contest_to_dict(frozen, decision["result"], lot)) == canonical_text(document["contest"])


def _hash_in_log(logged: Logged, decision: Mapping[str, Any]) -> str | None:
    for entry in logged:
        if entry["action"] == "decision.certified" and entry["object"][1] == str(decision["id"]):
            return str(entry["with"]["after"]["certificate_hash"])
    return None


# --- Check the reviews of an exported decision: every answer, question and reply is the one in the audit log.

REVIEWS = "review.json"


def review_faults(files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> Iterator[str]:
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


# --- Check which ballots of an exported decision were cast by proxy: the log names the proxy of each.

PROXIES = "proxies.json"
CASTING = frozenset(
    {f"{kind}.{done}" for kind in ("ballot", "marks", "sealed_ballot") for done in ("cast", "replaced")}
)


def proxy_faults(files: Files, folder: str, vote_id: object, logged: Logged) -> Iterator[str]:
    """What does not hold between ``proxies.json`` and the last entry of each elector; older bundles have none."""
    if folder + PROXIES not in files:
        return
    last: dict[str, int | None] = {}
    for entry in logged:
        if entry["action"] in CASTING and entry["object"] == ["vote", str(vote_id)]:
            after = entry["with"]["after"]
            last[after["elector"]] = after.get("proxy")
    told = {each["elector"]: each["proxy"] for each in json.loads(files[folder + PROXIES])["proxies"]}
    if told != {elector: proxy for elector, proxy in last.items() if proxy is not None}:
        yield f"{folder}{PROXIES}: its ballots are not those that the log says were cast by proxy."


# --- The bundle as a whole.

FORMAT = "govern-bundle/1"
Recount = Callable[[int], Mapping[str, Any]]
"""Gives the result by the count of that number."""
Kept = Head | Checkpoint | None
UNLISTED = frozenset({"manifest.json", "signature.json"})


@dataclass
class Report:
    """What was checked (sentences), what does not hold (each naming the file), and what holds but is worth knowing."""

    checked: list[str] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    trust: str = ""

    def need(self, holds: bool, fault: str) -> bool:  # noqa: FBT001 - reads as a sentence
        """Note ``fault`` unless it holds."""
        if not holds:
            self.faults.append(fault)
        return holds

    @contextmanager
    def part(self, *said: str) -> Iterator[None]:
        """Count ``said`` among what was checked, but only when the block found no fault."""
        before = len(self.faults)
        yield
        if len(self.faults) == before:
            self.checked.extend(said)


def verify(data: bytes, *, key: str | None = None, witness: Kept = None, cosigners: Sequence[Key] = ()) -> Report:
    """Check a bundle; InputError when it cannot even be read. ``key``: the signing key that is trusted,
    as its fingerprint, or as certificates or mails show it. ``cosigners``: witnesses that must have seen each decision.
    """
    report = Report()
    files = unpack(data)
    report.checked.append("Every byte of the archive is where it belongs.")
    if EXTRACT_FILE in files and "manifest.json" not in files:
        with _shape_of(EXTRACT_FILE):
            _check_extract(report, files, key=key, witness=witness)
        report.need(not cosigners, "An extract of minutes has no signatures of witnesses. Ask for an export.")
        return report
    manifest = _load(files, "manifest.json")
    if not isinstance(manifest, Mapping) or manifest.get("format") != FORMAT:
        raise InputError(f"manifest.json: its format must be {FORMAT}.")
    with _shape_of("manifest.json"):
        _check_files(report, files, manifest)
    with _shape_of("signature.json"):
        signer = _check_signature(report, files)
    head = _head(files)
    with _shape_of("audit.json"):
        _check_log(report, files, head, signer)
    for folder in manifest.get("decisions", []):
        try:
            _check_decision(report, files, folder)
        except (CountingError, KeyError, TypeError, ValueError, AttributeError) as error:
            report.faults.append(f"{folder}: it cannot be recounted: {error}")
    with _shape_of("checkpoint"):
        outcomes = check_checkpoints(files, head, manifest.get("decisions", []), list(cosigners))
        for holds, said, fault in () if report.faults else outcomes:  # an altered file is named already
            report.checked.extend([said] if report.need(holds, fault) and said else [])
    _check_trust(report, files, head, key=key, witness=witness)
    report.trust = "" if key or witness or cosigners else UNVOUCHED
    return report


def _check_extract(report: Report, files: Files, *, key: str | None, witness: Kept) -> None:
    """An extract of minutes: its parts belong to their fingerprint, and the cluster's key has signed it."""
    extract, told = _load(files, EXTRACT_FILE), _load(files, "signature.json")
    if extract["format"] != EXTRACT:
        raise InputError(f"{EXTRACT_FILE}: its format must be {EXTRACT}.")
    signer = bytes.fromhex(told["public_key"])
    with report.part(f"The extract is signed by the key {fingerprint(signer)}.", *tell_extract(extract)):
        report.need(fits_seal(extract), f"{EXTRACT_FILE}: it is not what the sealed minutes say.")
        holds = signs(signer, bytes.fromhex(told["signature"]), files[EXTRACT_FILE])
        report.need(holds, f"signature.json: it does not sign {EXTRACT_FILE}.")
    for named in filter(None, (key, _key_of(witness, signer).hex() if witness else None)):
        with report.part("The signing key is the one you named."):
            report.need(_is_key(named, signer), "signature.json: it is not signed by the key you named.")
    if key is None and witness is None:
        report.trust = UNVOUCHED
    elif witness:
        report.notes.append("An extract shows only that the key is the same. To compare the log, ask for an export.")


def _is_key(named: str, public_key: bytes) -> bool:
    text = "".join(named.split())
    in_hex = text.lower().removeprefix("sha256:") in {sha256_hex(public_key), public_key.hex()}
    return in_hex or text.endswith(f"+{encode(LOG + public_key)}")


@contextmanager
def _shape_of(name: str) -> Iterator[None]:
    """InputError naming the file when its content does not have the form of an export."""
    try:
        yield
    except (KeyError, TypeError, ValueError, AttributeError) as error:
        raise InputError(f"{name}: it does not have the form of an export ({type(error).__name__}: {error}).") from None


def _head(files: Files) -> Head:
    _load(files, "head.json")
    try:
        return parse_head(files["head.json"])
    except InputError:
        raise InputError("head.json: it is no signed head, or was changed after it was signed.") from None


def _load(files: Files, name: str) -> Any:
    if name not in files:
        raise InputError(f"{name}: missing from the bundle.")
    try:
        return json.loads(files[name])
    except ValueError:
        raise InputError(f"{name}: it is not JSON.") from None


def _check_files(report: Report, files: Files, manifest: Mapping[str, Any]) -> None:
    listed = dict(manifest.get("files", {}))
    with report.part(f"{len(listed)} files have the hashes of the manifest."):
        for name in sorted(set(listed) - set(files)):
            report.faults.append(f"{name}: listed in manifest.json and missing.")
        for name in sorted(set(files) - set(listed) - UNLISTED):
            report.faults.append(f"{name}: not listed in manifest.json.")
        for name in sorted(set(listed) & set(files)):
            report.need(sha256_hex(files[name]) == listed[name], f"{name}: its hash is not the one in manifest.json.")


def _check_signature(report: Report, files: Files) -> bytes:
    told = _load(files, "signature.json")
    public_key, signature = bytes.fromhex(told["public_key"]), bytes.fromhex(told["signature"])
    with report.part(f"The manifest is signed by the key {fingerprint(public_key)}."):
        holds = signs(public_key, signature, files["manifest.json"])
        report.need(holds, "signature.json: it does not sign manifest.json.")
    return public_key


def _check_log(report: Report, files: Files, head: Head, signer: bytes) -> None:
    entries = _load(files, "audit.json")["entries"]
    with report.part(f"{len(entries)} entries of the audit log stand under the signed head of {head.size}."):
        report.need(head.public_key == signer, "head.json: it is signed by another key than the manifest.")
        for entry in entries:
            path = [bytes.fromhex(step) for step in entry["path"]]
            leaf = leaf_hash(b64decode(entry["payload"]))
            proved = includes(head.root, leaf, entry["position"], head.size, path)
            report.need(proved, f"audit.json: entry {entry['id']} does not stand under the signed head.")


def _logged(files: Files) -> list[dict[str, Any]]:
    entries = _load(files, "audit.json")["entries"]
    return [json.loads(b64decode(entry["payload"])) for entry in entries]


def _check_decision(report: Report, files: Files, folder: str) -> None:
    decision, logged = _load(files, f"{folder}decision.json"), _logged(files)
    checked, faults = check_certificate(files, folder, decision, logged)
    report.faults.extend(faults)
    report.checked.extend(checked)
    number = f"Decision {decision['number']}"
    told = f"{number}: the roll, the discussion, the versions of the text and the register were compared with the log."
    with report.part(*((told,) if folder + ROLL in files else ())):
        report.faults.extend(paper_faults(files, folder, decision, logged))
    with report.part(f"{number}: the answers of the departments were compared with the log."):
        report.faults.extend(review_faults(files, folder, decision, logged))
    recounted = f"{number} recounted: {decision['outcome']}."
    result = canonical_text(decision["result"])
    report.need(
        sha256_hex(result.encode()) == decision["result_hash"],
        f"{folder}decision.json: its result is not the one that was declared.",
    )
    by_options = folder + OPTIONS in files
    lot = f"{number}: the lot follows from the frozen vote and its public input."
    with report.part(recounted, *((lot,) if by_options else ())):
        report.faults.extend(proxy_faults(files, folder, decision["vote"], logged))
        _check_entries(report, files, folder, decision, logged)
        (_check_contest if by_options else _check_motion)(report, files, folder, decision, logged)
        if folder + SEALED in files:
            report.faults.extend(secret_faults(files, folder, decision["vote"], logged))


def _check_motion(report: Report, files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> None:
    """A decision on a motion: its rule, its text, its ballots and its count."""
    vote = parse_motion(_load(files, f"{folder}vote.json"), f"{folder}vote.json")
    _compare(report, folder, decision, lambda count: count_motion(vote.rule, vote.electors, count).to_dict())
    rule = parse_rule(json.loads(files[f"{folder}rule.json"]))
    report.need(rule == vote.rule, f"{folder}vote.json: its rule is not that of rule.json.")
    _check_ballots(report, files, folder, decision, logged)


def _compare(report: Report, folder: str, decision: Mapping[str, Any], recount: Recount) -> None:
    """Count again: by the count that made the result, which must agree, and by today's, which may correct it."""
    result = decision["result"]
    count = count_of(result)
    agrees = canonical_text(recountable(recount(count))) == canonical_text(recountable(result))
    report.need(agrees, f"{folder}vote.json: recounting it gives another result.")
    if count != NOW and (corrected := correction(result, recount(NOW))):
        report.notes.append(f"Decision {decision['number']}: {corrected}")


def _check_contest(report: Report, files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> None:
    """A decision between options: its question, its lot, its ballots and its count."""
    last: dict[str, str] = {}
    for entry in logged:
        after = entry["with"]["after"] or {}
        if entry["object"] != ["vote", str(decision["vote"])]:
            continue
        if entry["action"] in {"marks.cast", "marks.replaced"}:
            last[after["elector"]] = after["commitment"]
    report.faults.extend(faults_of(files, folder, decision, logged))
    _compare(
        report, folder, decision, lambda count: recounted(files, folder, count, closing_of(logged, decision["vote"]))
    )
    ballots = _load(files, f"{folder}ballots.json")["ballots"]
    opened = {ballot["elector"]: opened_by(ballot, decision["vote"]) for ballot in ballots}
    report.need(opened == last, f"{folder}ballots.json: it does not open the commitments in the log.")


def _check_entries(report: Report, files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> None:
    """The log itself names the number, the outcome and the hashes; nobody can change the files to fit it.

    Text and rule are the files that the hashes stand for.
    """
    told = {
        (entry["action"], entry["object"][1]): entry["with"]["after"] or {}
        for entry in logged
        if entry["action"] in {"decision.declared", "vote.opened"}
    }
    declared = told.get(("decision.declared", str(decision["id"])), {})
    opened = told.get(("vote.opened", str(decision["vote"])), {})
    for name in ("number", "outcome", "result_hash"):
        report.need(
            declared.get(name) == decision[name], f"{folder}decision.json: its {name} is not the one in the log."
        )
    frozen = {
        "text_hash": ("text.md", "the text that was decided on"),
        "rule_hash": ("rule.json", "the rule frozen when the vote opened"),
    }
    for name, (file, what) in frozen.items():
        report.need(sha256_hex(files[folder + file]) == decision[name], f"{folder}{file}: it is not {what}.")
        report.need(opened.get(name) == decision[name], f"{folder}decision.json: its {name} is not the one in the log.")


def _check_ballots(report: Report, files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> None:
    """Each ballot opens the last commitment its elector left in the log; each commitment has its ballot."""
    last: dict[str, str] = {}
    for entry in logged:
        if entry["action"] in {"ballot.cast", "ballot.replaced"} and entry["object"][1] == str(decision["vote"]):
            last[entry["with"]["after"]["elector"]] = entry["with"]["after"]["commitment"]
    if folder + SEALED in files:
        report.faults.extend(answer_faults(files, folder, _load(files, f"{folder}vote.json")["electors"]))
        return
    ballots = _load(files, f"{folder}ballots.json")["ballots"]
    electors = _load(files, f"{folder}vote.json")["electors"]
    report.faults.extend(folder + fault for fault in room_faults(electors, ballots, logged, decision["vote"]))
    votes = {e["id"]: e.get("vote") for e in electors if e.get("vote")}
    opened = {}
    for ballot in ballots:
        content = f"{ballot['salt']}|{decision['vote']}|{ballot['elector']}|{ballot['choice']}"
        opened[ballot["elector"]] = sha256_hex(content.encode())
    report.need(opened == last, f"{folder}ballots.json: it does not open the commitments in the log.")
    same = {ballot["elector"]: ballot["choice"] for ballot in ballots} == votes
    report.need(
        same or is_unnamed(logged, decision["vote"]), f"{folder}vote.json: its votes are not those of ballots.json."
    )


def _check_trust(report: Report, files: Files, head: Head, *, key: str | None, witness: Kept) -> None:
    if key is not None:
        with report.part("The signing key is the one you named."):
            pinned = _is_key(key, head.public_key)
            report.need(pinned, f"head.json: it is signed by {head.key_id}, not by the key you named.")
    if witness is not None:
        with _shape_of("heads.json"):
            _check_witness(report, files, head, witness)


def _key_of(witness: Head | Checkpoint, own: bytes) -> bytes:
    return witness.public_key if isinstance(witness, Head) else witness.signer([own])


def _check_witness(report: Report, files: Files, head: Head, witness: Head | Checkpoint) -> None:
    if _key_of(witness, head.public_key) != head.public_key:
        report.faults.append(
            "witness: it was signed by another key: it is of another cluster, or the key was replaced."
        )
    elif witness.size > head.size:
        report.faults.append(
            "witness: it is newer than this bundle; ask for a new export. If this is one, the log was cut or restored."
        )
    elif continues(files, head, witness.size, witness.root):
        report.checked.append(f"The log continues the head of {witness.size} entries that you kept.")
    else:
        report.faults.append("witness: the log was rewritten, or restored from a backup, since that head was signed.")
