"""What ``govern check`` verifies of by-laws, the texts of motions and the figures in them."""

from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.canonical import sha256_hex
from govern.kernel.findings import Finding, of_certified_rows
from govern.services.audit.queries.payloads import compare_with_entries, read_afterwards
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.rules.calls import title_of_call
from govern.voting.votes.models import Motion, Subject, SubjectShare, TextVersion, Vote
from govern.voting.votes.queries.subjects import drafts_of
from govern.voting.votes.rules.figures import match_logged_subjects

ACTIONS = ("motion.drafted", "motion.revised", "motion.amended", "vote.call_planned")


def check_motions() -> Finding:
    """Verify that question, text, versions and subjects of each motion are as the audit log says, to the cent."""
    latest, known_hashes = _read_logged_motions()
    motions = db.session.scalars(select(Motion).order_by(Motion.id)).all()
    statement = (
        select(Subject, SubjectShare.department_id, SubjectShare.minor)
        .outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
        .order_by(Subject.id, SubjectShare.department_id)
    )
    subject_rows: dict[int, list[Any]] = {motion.id: [] for motion in motions}
    for row in db.session.execute(statement):
        subject_rows[row.Subject.motion_id].append(tuple(row))
    faults = []
    for motion in motions:
        key = motion.id
        # Old entries lack some of these values, and what was never logged cannot be a fault.
        logged = latest.get(key, {})
        if "title" in logged and motion.title != logged["title"]:
            faults.append(f"Motion {key}: its question is not the one that the audit log recorded.")
        if "text_hash" in logged and sha256_hex(motion.text.encode()) != logged["text_hash"]:
            faults.append(f"Motion {key}: its text is not the one that the audit log recorded.")
        if "subjects" in logged and not match_logged_subjects(drafts_of(subject_rows[key]), logged["subjects"]):
            faults.append(f"Motion {key}: its subjects, or their amounts, are not those that the audit log recorded.")
    for version in db.session.scalars(select(TextVersion).order_by(TextVersion.motion_id, TextVersion.number)):
        if sha256_hex(version.text.encode()) not in known_hashes.get(version.motion_id, {version.text_hash}):
            faults.append(f"Motion {version.motion_id}: version {version.number} is no text that the audit log knows.")
    return Finding("motions: text and figures as in the audit log", len(motions), of_certified_rows(faults))


def _read_logged_motions() -> tuple[dict[int, dict[str, Any]], dict[int, set[str]]]:
    """Return, by motion, what the log says last of it, and the hashes of all the texts that it ever had."""
    latest: dict[int, dict[str, Any]] = {}
    known_hashes: dict[int, set[str]] = {}
    motion_of_vote = dict(db.session.execute(select(Vote.id, Vote.motion_id)).all())
    for key, after in read_afterwards(ACTIONS):
        if "earlier" in after:
            # This entry plans a further call, which inherits from the call before it what old entries do not repeat.
            motion_id = after["motion"]
            before = latest.get(motion_of_vote[after["earlier"]], {})
            if "title" in before:
                # Old entries do not name the title, and all of them were written in English.
                before = before | {"title": title_of_call(before["title"], after["call"], str.__str__)}
        else:
            motion_id = int(key)
            before = latest.get(motion_id, {})
        latest[motion_id] = before | after
        known_hashes.setdefault(motion_id, set()).add(after["text_hash"])
    return latest, known_hashes


def check_rules() -> Finding:
    """Every version of a rule says what it said when it was entered."""
    stored = {one.id: {"rule": one.rule, "terms": one.terms} for one in db.session.scalars(select(RuleProfile))}
    deleted: dict[int, dict[str, str]] = {}
    for _key, after in read_afterwards(("body.deleted", "vote.deleted")):
        deleted |= {rule_id: {} for rule_id in after["rules"]}
    faults = compare_with_entries("Rule version", deleted | stored, "rule.adopted", "rule.drafted")
    return Finding("by-laws: rules as in the audit log", len(stored), of_certified_rows(faults))


TEXT_CHECKS = (check_motions, check_rules)
