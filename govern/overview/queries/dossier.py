"""Everything the record knows about one decision, and the bundle of files that proves it."""

import json
from base64 import b64encode
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import chain
from typing import Any

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_bytes, sha256_hex
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.zips import pack
from govern.meetings.queries.lists import items_of_vote
from govern.overview import signals
from govern.overview.queries.register import register_told, states_on
from govern.overview.rules import DecisionState
from govern.overview.rules.verification import FORMAT, REVIEWS
from govern.overview.rules.vote_verification import ATTACHED, REGISTER, ROLL, SEALED
from govern.reviews.queries import ReviewLine, lines_of, tell
from govern.reviews.rules import Effect
from govern.services.attachments.queries import tell_papers
from govern.services.audit.keys import signing_key
from govern.services.audit.queries import find_objects, list_entry_ids, list_head_sizes, load_tree, prove
from govern.services.audit.queries.checkpoints import checkpoint_files
from govern.services.audit.rules.heads import Head, head_document, public_bytes
from govern.tasks.models import Task
from govern.tasks.queries import list_readable, tasks_from
from govern.voting.bylaws.rules.roll import Block
from govern.voting.elections.queries import get_contest, lot_of
from govern.voting.secret_ballots.queries import find_box, list_opened, list_receipts
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.ballots import (
    list_blocks,
    list_frozen_roll,
    list_recusals,
    list_salted_ballots,
    list_salted_contents,
)
from govern.voting.votes.queries.counting import Corrected, corrected_of, count_bytes, count_file, with_corrections
from govern.voting.votes.queries.decisions import ActLine, DossierContents, acts_of, read_dossier_contents
from govern.voting.votes.queries.electors import Notes, list_notes
from govern.voting.votes.queries.motions import RelatedDecision, list_chain
from govern.voting.votes.queries.votes import VoteDetail, find_certificate, get_vote_detail, select_details, subjects_of
from govern.voting.votes.rules.access import may_see_roll
from govern.voting.votes.rules.lifecycle import VoteKind

# --- Everything the record knows about one decision.

LINES_SHOWN = 100
"""Electors on the page of a decision; the whole roll has a page of its own."""


@dataclass(frozen=True, slots=True)
class Dossier:
    """One decision with what led to it and what followed.

    ``hidden``: the reader has a conflict of interest. It sees title, grounds and the result with its count and state,
    and none of the papers: text, subjects, discussion, reviews, tasks, minutes, entries of the register.
    """

    sheet: VoteDetail
    decision: Decision
    papers: DossierContents
    effect: Effect
    reviews: Sequence[ReviewLine]
    items: Sequence[Any]
    tasks: Sequence[Any]
    hidden: bool
    state: DecisionState
    acts: Sequence[ActLine]


@dataclass(frozen=True, slots=True)
class Declared:
    """The vote that led to a decision, with who was recused and who voted by proxy.

    ``corrected``: where today's count gives another result.
    """

    sheet: VoteDetail
    notes: Notes
    chain: Sequence[RelatedDecision]
    corrected: Corrected | None


def get_declared(number: str) -> Declared:
    """The vote that led to decision ``number`` with what stands at its head, or NotFoundError."""
    statement = with_corrections(select_details()).where(Decision.number == number)
    found = db.session.execute(statement).one_or_none()
    if found is None:
        raise NotFoundError
    sheet = VoteDetail.of(found)
    return Declared(sheet, list_notes([sheet.vote.id])[sheet.vote.id], list_chain(sheet.motion), corrected_of(found))


def get_declared_sheet(number: str) -> VoteDetail:
    """The vote that led to decision ``number`` with what stands at its head, or NotFoundError."""
    return get_declared(number).sheet


def decision_of(sheet: VoteDetail) -> Decision:
    """What was decided by the vote, or NotFoundError."""
    if sheet.decision is None:
        raise NotFoundError
    return sheet.decision


def load_dossier(
    actor: Actor, sheet: VoteDetail, today: date, *, electors: int = LINES_SHOWN, official: bool = False
) -> Dossier:
    """What ``actor`` may see of a declared decision.

    ``official``: with the text of approved minutes alone, as an export holds them.
    """
    decision, barred = decision_of(sheet), barred_for(actor, sheet.vote)
    hidden = barred.hides(decision.vote_id)
    papers = read_dossier_contents(actor, sheet, decision, electors=electors if may_see_roll(actor, sheet) else 0)
    reviews, items = lines_of(decision.id), items_of_vote(decision.vote_id, None if official else actor, barred)
    state, effect = states_on([decision], today)[decision.id]
    found = Dossier(
        sheet=sheet,
        decision=decision,
        papers=papers,
        effect=effect,
        reviews=reviews,
        items=items,
        tasks=() if hidden else _readable(actor, tasks_behind(decision, reviews, items)),
        hidden=hidden,
        state=state,
        acts=acts_of(decision.id),
    )
    return _without_papers(found) if hidden else found


def _without_papers(dossier: Dossier) -> Dossier:
    papers = replace(dossier.papers, subjects=(), versions=(), motion_id=None, annulment=None)
    return replace(dossier, papers=papers, reviews=(), items=(), acts=())


def tasks_behind(decision: Decision, reviews: Sequence[ReviewLine], items: Sequence[Any]) -> Sequence[Any]:
    """Tasks that came from the decision or its vote, from its reviews, and from agenda items that embed the vote."""
    sources: dict[str, list[int]] = {
        "decision": [decision.id],
        "vote": [decision.vote_id],
        "review": [line.review.id for line in reviews],
        "agenda_item": [item.item_id for item in items],
    }
    return tasks_from(sources)


def _readable(actor: Actor, tasks: Sequence[Any]) -> Sequence[Any]:
    return list_readable(actor, Task.id.in_([row.Task.id for row in tasks])) if tasks else ()


# --- Gather a decision with everything that proves it, as files.

ENTERED = (
    ("review", "review.started", "decision"),
    ("comment", "comment.written", "vote"),
    ("amendment", "amendment.proposed", "vote"),
)
"""What the log knows of a decision's papers, so that one taken out of the database is missed in the bundle too."""
Files = dict[str, bytes]
Print = Callable[[VoteDetail], bytes | None]
"""Makes the dossier of a declared vote as PDF, or None where that cannot be done."""


def bundle(decisions: Sequence[Decision], *, in_folders: bool, paper: Print | None = None) -> bytes:
    """The canonical archive of these decisions; RuleBrokenError while the log has no signed head to prove them by.

    One decision stands at the root; with ``in_folders`` each has a folder named by its number. ``paper`` prints each.
    """
    files: Files = {}
    about: dict[str, set[int | str]] = {}
    folders = [f"{decision.number}/" if in_folders else "" for decision in decisions]
    for folder, decision in zip(folders, decisions, strict=True):
        sheet = _add_decision(files, folder, decision, about)
        if paper is not None and (printed := paper(sheet)) is not None:
            files[f"{folder}dossier.pdf"] = printed
    keys: dict[str, set[object]] = {
        "decision": {decision.number for decision in decisions},
        "vote": {each.vote_id for each in decisions},
    }
    for kind, action, name in ENTERED:
        about.setdefault(kind, set()).update(find_objects(action, name, keys[name]))
    head = _add_log(files, about, {folder: each.id for folder, each in zip(folders, decisions, strict=True)})
    manifest = {"format": FORMAT, "decisions": folders, "files": {name: sha256_hex(files[name]) for name in files}}
    files["manifest.json"] = canonical_bytes(manifest)
    key = signing_key()
    told = {"key_id": head.key_id, "public_key": public_bytes(key).hex()}
    files["signature.json"] = _json(told | {"signature": key.sign(files["manifest.json"]).hex()})
    return pack(files)


def _json(value: object) -> bytes:
    return (
        json.dumps(json.loads(canonical_bytes(value)), indent=1, sort_keys=True, ensure_ascii=False) + "\n"
    ).encode()


def _add_decision(files: Files, folder: str, decision: Decision, about: dict[str, set[int | str]]) -> VoteDetail:
    sheet = get_vote_detail(decision.vote_id)
    added = signals.exporting.send(sheet)
    reviews, items = lines_of(decision.id), items_of_vote(decision.vote_id)
    by_options = sheet.vote.kind is VoteKind.OPTIONS
    parts: Mapping[str, object] = {
        "decision.json": _decision(decision, sheet),
        "ballots.json": {"ballots": _contents(sheet) if by_options else _ballots(sheet)},
        "recusals.json": {"recusals": _recusals(sheet)},
        REVIEWS: {"reviews": tell(reviews)},
        "tasks.json": {"tasks": [_task(line) for line in tasks_behind(decision, reviews, items)]},
        "minutes.json": {"items": [_item(item) for item in items]},
        ATTACHED: {"papers": tell_papers("motion", sheet.motion.id)},
        ROLL: {"electors": list_frozen_roll(sheet.vote.id)},
        REGISTER: register_told(decision),
    }
    for name, content in chain(parts.items(), *(each.files.items() for each in added)):
        files[folder + name] = _json(content)
    if by_options:
        _add_contest(files, folder, sheet)
    else:
        files[folder + "vote.json"] = _json(count_file(sheet.vote))
    if sheet.vote.secret:
        files[folder + SEALED] = _json(_sealed(sheet))
    files[folder + "rule.json"] = sheet.vote.rule.encode()
    files[folder + "text.md"] = sheet.vote.text.encode()
    files[folder + "terms.json"] = sheet.vote.terms.encode()
    if certificate := find_certificate(decision.id):
        files[folder + "certificate.json"] = _json(_certificate(certificate))
    keys: tuple[tuple[str, int], ...] = (
        ("decision", decision.id),
        ("vote", sheet.vote.id),
        ("motion", sheet.motion.id),
    )
    for kind, key in keys:
        about.setdefault(kind, set()).add(key)
    about.setdefault("department", set()).update(line.review.department_id for line in reviews)
    for kind, ids in chain.from_iterable(each.objects.items() for each in added):
        about.setdefault(kind, set()).update(ids)
    return sheet


def _decision(decision: Decision, sheet: VoteDetail) -> dict[str, object]:
    vote = sheet.vote
    return {
        "id": decision.id,
        "number": decision.number,
        "title": decision.title,
        "outcome": decision.outcome,
        "decided_at": decision.decided_at,
        "declared_at": decision.declared_at,
        "declared_by": decision.declared_by,
        "body": sheet.body_name,
        "mover": sheet.motion.mover,
        "vote": vote.id,
        "motion": sheet.motion.id,
        "opened_at": vote.opens_at,
        "closed_at": vote.closes_at,
        "record_date": vote.record_date,
        "rule_name": sheet.profile.name,
        "rule_source": sheet.profile.source,
        "rule_hash": vote.rule_hash,
        "text_hash": vote.text_hash,
        "result_hash": decision.result_hash,
        "result": json.loads(decision.result),
        "subjects": [
            {"kind": s.kind, "code": s.code, "title": s.title, "own_minor": s.own_minor, "shares": s.shares}
            | ({"cost": s.cost} if s.cost else {})
            for s in subjects_of(sheet.motion.id)
        ],
    }


def _ballots(sheet: VoteDetail) -> list[dict[str, object]]:
    return [
        {"elector": row.code, "choice": row.choice, "salt": row.salt, "cast_at": row.cast_at}
        for row in list_salted_ballots(sheet.vote)
    ]


def _sealed(sheet: VoteDetail) -> dict[str, object]:
    """A secret vote: who took part, and what was in the box in the order of the lot; nothing stands between the two."""
    box = find_box(sheet.vote.id)
    receipts = [
        {"elector": code, "block": block, "commitment": commitment}
        for code, block, commitment in list_receipts(sheet.vote)
    ]
    return {"receipts": receipts, "contents": list_opened(sheet.vote), "invalid": box.invalid if box else 0}


def _add_contest(files: Files, folder: str, sheet: VoteDetail) -> None:
    """What a vote between options adds: the question as frozen, the lot, the roll added up, the ballots file."""
    contest = get_contest(sheet.vote.id).contest
    blocks = [
        {name: getattr(block, name) for name in (*Block._fields, "number", "electors")}
        for block in list_blocks(sheet.vote.id)
    ]
    files[folder + "options.json"] = contest.frozen.encode()
    files[folder + "contest.json"] = _json(lot_of(contest) | {"blocks": blocks})
    files[folder + "vote.json"] = count_bytes(sheet.vote)


def _contents(sheet: VoteDetail) -> list[dict[str, object]]:
    return [
        {
            "elector": row.code,
            "block": row.block,
            "content": json.loads(row.content),
            "salt": row.salt,
            "cast_at": row.cast_at,
        }
        for row in list_salted_contents(sheet.vote)
    ]


def _certificate(certificate: Any) -> dict[str, object]:
    return {
        "document": certificate.document,
        "public_key": certificate.public_key,
        "signature": certificate.signature,
        "certified_by": certificate.certified_by,
        "certified_at": certificate.certified_at,
    }


def _recusals(sheet: VoteDetail) -> list[dict[str, object]]:
    return [
        {"elector": row.code, "label": row.label, "ground": row.recusal_ground, "weight": row.weight}
        for row in list_recusals(sheet.vote)
    ]


def _task(line: Any) -> dict[str, object]:
    task = line.Task
    return {"title": task.title, "owner": line.owner or "Secretariat", "due_on": task.due_on, "state": task.state}


def _item(item: Any) -> dict[str, object]:
    return {"meeting": item.meeting_title, "item": item.title, "minute": item.minute, "minutes": item.minutes_state}


def _add_log(files: Files, about: Mapping[str, set[int | str]], folders: dict[str, int]) -> Head:
    wanted = list_entry_ids(about)
    head, proofs = prove(wanted)
    if head is None or len(proofs) < len(wanted):
        raise RuleBrokenError(
            "Not every entry of the log stands under a signed head yet. The worker sees to it: try again in a "
            "minute, or run govern work --once first."
        )
    tree = load_tree(head.size)
    entries = [
        {
            "id": proof.entry_id,
            "position": proof.position,
            "payload": b64encode(proof.payload).decode(),
            "path": [step.hex() for step in proof.path],
        }
        for proof in proofs
    ]
    grown = [
        {"size": size, "path": [step.hex() for step in tree.consistency(size)]} for size in list_head_sizes(head.size)
    ]
    files["audit.json"] = _json({"entries": entries})
    files["head.json"] = _json(head_document(head))
    files["heads.json"] = _json({"proofs": grown})
    files |= checkpoint_files(head, tree, folders)
    return head
