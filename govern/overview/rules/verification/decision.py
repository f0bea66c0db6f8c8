"""Check one decision of a bundle: compare its files with the log, and count it again."""

import json
from base64 import b64decode
from collections.abc import Callable, Mapping
from typing import Any

from govern.counting.electors import parse_motion
from govern.counting.motion import count_motion
from govern.counting.rule import parse_rule
from govern.counting.versions import NOW
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.overview.rules.verification.certificate import check_certificate
from govern.overview.rules.verification.contest import commitment_opened_by, contest_faults, recount_contest
from govern.overview.rules.verification.files import (
    OPTIONS,
    ROLL,
    SEALED,
    Files,
    Logged,
    entries_about,
    last_commitments,
    load_json,
)
from govern.overview.rules.verification.papers import paper_faults
from govern.overview.rules.verification.proxies import proxy_faults
from govern.overview.rules.verification.report import Report
from govern.overview.rules.verification.reviews import review_faults
from govern.overview.rules.verification.room import closing_of, is_unnamed, room_faults
from govern.overview.rules.verification.secret_ballots import answer_faults, secret_faults
from govern.voting.votes.rules.count_corrections import CORRECTED
from govern.voting.votes.rules.results import correction, count_of, recountable

Recount = Callable[[int], Mapping[str, Any]]
"""Gives the result by the count of that number."""


def _read_log(files: Files) -> list[dict[str, Any]]:
    entries = load_json(files, "audit.json")["entries"]
    return [json.loads(b64decode(entry["payload"])) for entry in entries]


def check_decision(report: Report, files: Files, folder: str, *, step: str = "") -> None:
    """Check the decision in ``folder``: its certificate, its papers, its reviews, and the count itself.

    ``step`` is the key of the vote on an amendment, if that is what the folder must hold.
    """
    decision = load_json(files, f"{folder}decision.json")
    logged = _read_log(files)
    name = f"Decision {decision['number']}"
    if step:
        name = f"Vote {decision['vote']} on an amendment"
        report.need(decision["number"] == step, f"{folder}decision.json: it is not the vote that the log names.")
    entries = dict(entries_about(logged, "decision", decision["id"]))
    if CORRECTED in entries:
        report.notes.append(f"{name}: a slip in its count was corrected later. See {folder}register.json.")
    for key in entries.get("decision.declared", {}).get("amendments", ()):
        if report.need(f"{folder}{key}/decision.json" in files, f"{folder}{key}: its count is missing."):
            check_decision(report, files, f"{folder}{key}/", step=key)

    checked, faults = check_certificate(files, folder, decision, logged)
    report.faults.extend(faults)
    report.checked.extend(checked)

    papers_checked = []
    if folder + ROLL in files:  # the bundles of early versions hold no papers
        papers_checked.append(
            f"{name}: the roll, the discussion, the versions of the text and the register were compared with the log."
        )
    with report.part(*papers_checked):
        report.faults.extend(paper_faults(files, folder, decision, logged))
    with report.part(f"{name}: the answers of the departments were compared with the log."):
        report.faults.extend(review_faults(files, folder, decision, logged))

    result_hash = sha256_hex(canonical_text(decision["result"]).encode())
    report.need(
        result_hash == decision["result_hash"], f"{folder}decision.json: its result is not the one that was declared."
    )
    is_contest = folder + OPTIONS in files
    outcome = decision["outcome"].replace("_", " ")
    count_checked = [f"{name} recounted: {outcome}."]
    if is_contest:
        count_checked.append(f"{name}: the lot follows from the frozen vote and its public input.")
    with report.part(*count_checked):
        report.faults.extend(proxy_faults(files, folder, decision["vote"], logged))
        _check_entries(report, files, folder, decision, logged)
        if is_contest:
            _check_contest(report, files, folder, decision, logged)
        else:
            _check_motion(report, files, folder, decision, logged)
        if folder + SEALED in files:
            report.faults.extend(secret_faults(files, folder, decision["vote"], logged))


def _check_motion(report: Report, files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> None:
    """A decision on a motion: its rule, its text, its ballots and its count."""
    vote = parse_motion(load_json(files, f"{folder}vote.json"), f"{folder}vote.json")
    _compare_with_recount(
        report, folder, decision, lambda count: count_motion(vote.rule, vote.electors, count).to_dict()
    )
    rule = parse_rule(json.loads(files[f"{folder}rule.json"]))
    report.need(rule == vote.rule, f"{folder}vote.json: its rule is not that of rule.json.")
    _check_ballots(report, files, folder, decision, logged)


def _compare_with_recount(report: Report, folder: str, decision: Mapping[str, Any], recount: Recount) -> None:
    """Count again: by the count that made the result, which must agree, and by today's, which may correct it."""
    result = decision["result"]
    count = count_of(result)
    agrees = canonical_text(recountable(recount(count))) == canonical_text(recountable(result))
    report.need(agrees, f"{folder}vote.json: recounting it gives another result.")
    if count != NOW and (corrected := correction(result, recount(NOW))):
        report.notes.append(f"Decision {decision['number']}: {corrected}")


def _check_contest(report: Report, files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> None:
    """Check a decision between options: its question, its lot, its ballots and its count."""
    vote_id = decision["vote"]
    commitments = last_commitments(logged, vote_id, "marks")
    report.faults.extend(contest_faults(files, folder, decision, logged))
    closing = closing_of(logged, vote_id)
    _compare_with_recount(report, folder, decision, lambda count: recount_contest(files, folder, count, closing))
    ballots = load_json(files, f"{folder}ballots.json")["ballots"]
    opened = {ballot["elector"]: commitment_opened_by(ballot, vote_id) for ballot in ballots}
    report.need(opened == commitments, f"{folder}ballots.json: it does not open the commitments in the log.")


def _check_entries(report: Report, files: Files, folder: str, decision: Mapping[str, Any], logged: Logged) -> None:
    """Check the number, the outcome and the hashes against the log, so that nobody can change the files to fit."""
    declared = dict(entries_about(logged, "decision", decision["id"])).get("decision.declared", {})
    opened = dict(entries_about(logged, "vote", decision["vote"])).get("vote.opened", {})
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
    """Check that each ballot opens the last commitment its elector left in the log, and that none is missing."""
    vote_id = decision["vote"]
    electors = load_json(files, f"{folder}vote.json")["electors"]
    if folder + SEALED in files:
        # A secret vote has no named ballots.
        report.faults.extend(answer_faults(files, folder, electors))
        return

    ballots = load_json(files, f"{folder}ballots.json")["ballots"]
    report.faults.extend(folder + fault for fault in room_faults(electors, ballots, logged, vote_id))
    opened = {}
    for ballot in ballots:
        content = f"{ballot['salt']}|{vote_id}|{ballot['elector']}|{ballot['choice']}"
        opened[ballot["elector"]] = sha256_hex(content.encode())
    commitments = last_commitments(logged, vote_id, "ballot")
    report.need(opened == commitments, f"{folder}ballots.json: it does not open the commitments in the log.")

    if is_unnamed(logged, vote_id):
        # Hands were counted by numbers, which ``room_faults`` has compared.
        return
    counted = {elector["id"]: elector["vote"] for elector in electors if elector.get("vote")}
    cast = {ballot["elector"]: ballot["choice"] for ballot in ballots}
    report.need(cast == counted, f"{folder}vote.json: its votes are not those of ballots.json.")
