"""A decision with everything that proves it, as one signed archive."""

import json
from base64 import b64encode
from collections import defaultdict
from collections.abc import Callable, Sequence
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.canonical import canonical_bytes, sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.zips import pack
from govern.meetings.queries.lists import items_of_vote
from govern.overview.queries.dossier import tasks_behind
from govern.overview.queries.register import export_register_entries
from govern.overview.rules.verification.files import ATTACHED, FORMAT, REGISTER, REVIEWS, ROLL, SEALED
from govern.reviews.queries.exports import export_reviews
from govern.reviews.queries.reviews import lines_of
from govern.services.attachments.queries import describe_papers
from govern.services.audit.keys import signing_key
from govern.services.audit.queries.checkpoints import checkpoint_files
from govern.services.audit.queries.entries import list_entry_ids
from govern.services.audit.queries.heads import list_head_sizes, load_tree, prove
from govern.services.audit.queries.payloads import find_objects
from govern.services.audit.rules.gaps import GAP_OBJECT
from govern.services.audit.rules.heads import Head, head_document, public_bytes
from govern.tasks.models import Goal
from govern.voting.bylaws.rules.roll import Block
from govern.voting.elections.queries.contests import get_contest, lot_of
from govern.voting.secret_ballots.queries.boxes import find_box
from govern.voting.secret_ballots.queries.counting import list_opened
from govern.voting.secret_ballots.queries.receipts import list_receipts
from govern.voting.votes.models import Certificate, Decision
from govern.voting.votes.queries.counting import count_bytes, count_file
from govern.voting.votes.queries.decisions import list_amendment_results
from govern.voting.votes.queries.exports import (
    list_blocks,
    list_frozen_roll,
    list_recusals,
    list_salted_ballots,
    list_salted_contents,
)
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import VoteDetail, find_certificate, get_vote_detail
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.voting.votes.signals import exporting


class LoggedPaper(NamedTuple):
    """A kind of object that belongs to a decision, with the entry of the log that says so."""

    kind: str
    action: str
    belongs_to: str


LOGGED_PAPERS = (
    LoggedPaper("review", "review.started", belongs_to="decision"),
    LoggedPaper("comment", "comment.written", belongs_to="vote"),
    LoggedPaper("amendment", "amendment.proposed", belongs_to="vote"),
)
"""These are looked up in the log, not in their tables, so that the bundle shows it if one was deleted."""

Files = dict[str, bytes]

ObjectIds = defaultdict[str, set[int | str]]
"""By kind, the objects whose entries in the log the bundle has to prove."""
Print = Callable[[VoteDetail], bytes | None]
"""Makes the dossier of a declared vote as PDF, or returns None where the server cannot."""


def build_bundle(decisions: Sequence[Decision], *, in_folders: bool, paper: Print | None = None) -> bytes:
    """Return a signed ZIP of these decisions, which ``govern verify`` checks offline.

    With ``in_folders`` each decision has a folder named by its number; otherwise the one decision is at the root.
    Raise RuleBrokenError while the log has no signed head that covers them.
    """
    files: Files = {}
    objects: ObjectIds = defaultdict(set)
    folders = []
    decision_by_folder = {}
    for decision in decisions:
        folder = f"{decision.number}/" if in_folders else ""
        folders.append(folder)
        decision_by_folder[folder] = decision.id
        detail = get_vote_detail(decision.vote_id)
        for name, content in _files_of(decision, detail, objects).items():
            files[folder + name] = content
        for step in list_amendment_results(detail.vote):
            for name, content in _files_of(step, get_vote_detail(step.vote_id), objects).items():
                files[f"{folder}{step.number}/{name}"] = content
        pdf = paper(detail) if paper else None
        if pdf is not None:
            files[f"{folder}dossier.pdf"] = pdf

    owners: dict[str, set[object]] = {
        "decision": {decision.number for decision in decisions},
        "vote": {decision.vote_id for decision in decisions},
    }
    for logged in LOGGED_PAPERS:
        objects[logged.kind].update(find_objects(logged.action, logged.belongs_to, owners[logged.belongs_to]))
    # No export hides that the record has a gap.
    gap_kind, gap_key = GAP_OBJECT
    objects[gap_kind].add(gap_key)
    head = _add_log(files, objects, decision_by_folder)

    # The manifest holds the hash of every file, so one signature covers them all.
    hashes = {name: sha256_hex(content) for name, content in files.items()}
    files["manifest.json"] = canonical_bytes({"format": FORMAT, "decisions": folders, "files": hashes})
    key = signing_key()
    signature = {
        "key_id": head.key_id,
        "public_key": public_bytes(key).hex(),
        "signature": key.sign(files["manifest.json"]).hex(),
    }
    files["signature.json"] = to_json_file(signature)
    return pack(files)


def to_json_file(value: object) -> bytes:
    """Write the canonical form of a value, indented so that a person can read it."""
    plain_data = json.loads(canonical_bytes(value))
    text = json.dumps(plain_data, indent=1, sort_keys=True, ensure_ascii=False)
    return f"{text}\n".encode()


def _files_of(decision: Decision, detail: VoteDetail, objects: ObjectIds) -> Files:
    """Return the files of one decision, and add to ``objects`` whatever they rest on."""
    vote = detail.vote
    reviews = lines_of(decision.id)
    items = items_of_vote(decision.vote_id)
    is_contest = vote.kind is VoteKind.OPTIONS
    documents: dict[str, object] = {
        "decision.json": _decision(decision, detail),
        "ballots.json": {"ballots": _contents(detail) if is_contest else _ballots(detail)},
        "recusals.json": {"recusals": _recusals(detail)},
        REVIEWS: {"reviews": export_reviews(reviews)},
        "tasks.json": {"tasks": [_task(line) for line in tasks_behind(decision, reviews, items)]},
        "minutes.json": {"items": [_item(item) for item in items]},
        ATTACHED: {"papers": describe_papers("motion", detail.motion.id)},
        ROLL: {"electors": list_frozen_roll(vote.id)},
        REGISTER: export_register_entries(decision),
    }
    objects["decision"].add(decision.id)
    objects["vote"].add(vote.id)
    objects["motion"].add(detail.motion.id)
    objects["department"].update(line.review.department_id for line in reviews)
    for of_feature in exporting.send(detail):
        documents.update(of_feature.files)
        for kind, ids in of_feature.objects.items():
            objects[kind].update(ids)

    files = {name: to_json_file(document) for name, document in documents.items()}
    if is_contest:
        files |= _contest_files(detail)
    else:
        files["vote.json"] = to_json_file(count_file(vote))
    if vote.secret:
        files[SEALED] = to_json_file(_sealed(detail))
    # These three were hashed when the vote opened, so they go out byte for byte as they are stored.
    files["rule.json"] = vote.rule.encode()
    files["text.md"] = vote.text.encode()
    files["terms.json"] = vote.terms.encode()
    certificate = find_certificate(decision.id)
    if certificate is not None:
        files["certificate.json"] = to_json_file(_certificate(certificate))
    return files


def _subject(subject: Any) -> dict[str, object]:
    fields = {
        "kind": subject.kind,
        "code": subject.code,
        "title": subject.title,
        "own_minor": subject.own_minor,
        "shares": subject.shares,
    }
    if subject.cost:
        fields["cost"] = subject.cost
    return fields


def _certified_body(decision: Decision) -> str | None:
    """Return the name that the body had when the certificate was signed, with which a verifier compares it."""
    document = db.session.scalar(select(Certificate.document).where(Certificate.decision_id == decision.id))
    return loads(document).get("body") if document else None


def _decision(decision: Decision, detail: VoteDetail) -> dict[str, object]:
    vote = detail.vote
    return {
        "id": decision.id,
        "number": decision.number,
        "title": decision.title,
        "outcome": decision.outcome,
        "decided_at": decision.decided_at,
        "declared_at": decision.declared_at,
        "declared_by": decision.declared_by,
        "body": _certified_body(decision) or detail.body_name,
        "mover": detail.motion.mover,
        "vote": vote.id,
        "motion": detail.motion.id,
        "opened_at": vote.opens_at,
        "closed_at": vote.closes_at,
        "record_date": vote.record_date,
        "rule_name": detail.profile.name,
        "rule_source": detail.profile.source,
        "rule_hash": vote.rule_hash,
        "text_hash": vote.text_hash,
        "result_hash": decision.result_hash,
        "result": json.loads(decision.result),
        "subjects": [_subject(subject) for subject in subjects_of(detail.motion.id)],
    }


def _ballots(detail: VoteDetail) -> list[dict[str, object]]:
    return [
        {"elector": row.code, "choice": row.choice, "salt": row.salt, "cast_at": row.cast_at}
        for row in list_salted_ballots(detail.vote)
    ]


def _sealed(detail: VoteDetail) -> dict[str, object]:
    """List who took part in a secret vote, and apart from that its ballots, shuffled. Nothing links the two."""
    box = find_box(detail.vote.id)
    receipts = [
        {"elector": code, "block": block, "commitment": commitment}
        for code, block, commitment in list_receipts(detail.vote)
    ]
    return {"receipts": receipts, "contents": list_opened(detail.vote), "invalid": box.invalid if box else 0}


def _contest_files(detail: VoteDetail) -> Files:
    """Return what a vote between options adds: the frozen question, the lot, the summed roll and the ballots."""
    contest = get_contest(detail.vote.id).contest
    field_names = (*Block._fields, "number", "electors")
    blocks = []
    for block in list_blocks(detail.vote.id):
        blocks.append({name: getattr(block, name) for name in field_names})
    return {
        "options.json": contest.frozen.encode(),
        "contest.json": to_json_file(lot_of(contest) | {"blocks": blocks}),
        "vote.json": count_bytes(detail.vote),
    }


def _contents(detail: VoteDetail) -> list[dict[str, object]]:
    return [
        {
            "elector": row.code,
            "block": row.block,
            "content": json.loads(row.content),
            "salt": row.salt,
            "cast_at": row.cast_at,
        }
        for row in list_salted_contents(detail.vote)
    ]


def _certificate(certificate: Any) -> dict[str, object]:
    return {
        "document": certificate.document,
        "public_key": certificate.public_key,
        "signature": certificate.signature,
        "certified_by": certificate.certified_by,
        "certified_at": certificate.certified_at,
    }


def _recusals(detail: VoteDetail) -> list[dict[str, object]]:
    return [
        {"elector": row.code, "label": row.label, "ground": row.recusal_ground, "weight": row.weight}
        for row in list_recusals(detail.vote)
    ]


def _task(line: Any) -> dict[str, object]:
    task = line.Task
    listed = {"title": task.title, "owner": line.owner or "Secretariat", "due_on": task.due_on, "state": task.state}
    goal = db.session.get(Goal, task.id)
    if goal is not None:
        # A finding ends the task of a goal as "done", even if the goal was missed.
        listed["met"] = goal.met
    return listed


def _item(item: Any) -> dict[str, object]:
    return {"meeting": item.meeting_title, "item": item.title, "minute": item.minute, "minutes": item.minutes_state}


def _add_log(files: Files, objects: ObjectIds, decision_by_folder: dict[str, int]) -> Head:
    """Add the log's entries about these objects, each with its proof. Return the signed head that they lead to."""
    entry_ids = list_entry_ids(objects)
    head, proofs = prove(entry_ids)
    if head is None or len(proofs) < len(entry_ids):
        raise RuleBrokenError(
            "Not every entry of the log stands under a checkpoint yet. The background service adds one: try again in a "
            "minute, or run govern work --once first."
        )
    entries = []
    for proof in proofs:
        entry = {
            "id": proof.entry_id,
            "position": proof.position,
            "payload": b64encode(proof.payload).decode(),
            "path": [step.hex() for step in proof.path],
        }
        entries.append(entry)

    # With these, somebody who kept an earlier head can check that the log has only grown since.
    tree = load_tree(head.size)
    consistency_proofs = []
    for size in list_head_sizes(head.size):
        consistency_proofs.append({"size": size, "path": [step.hex() for step in tree.consistency(size)]})

    files["audit.json"] = to_json_file({"entries": entries})
    files["head.json"] = to_json_file(head_document(head))
    files["heads.json"] = to_json_file({"proofs": consistency_proofs})
    files |= checkpoint_files(head, tree, decision_by_folder)
    return head
