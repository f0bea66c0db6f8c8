"""Self-check that ``govern check`` runs over by-laws, the texts of motions and the figures in them."""

from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.canonical import sha256_hex
from govern.kernel.findings import Finding
from govern.services.audit.queries import compare_with_entries, read_afterwards
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.rules.schedule import title_of_call
from govern.voting.votes.models import Motion, Subject, SubjectShare, TextVersion, Vote
from govern.voting.votes.queries.records import drafts_of
from govern.voting.votes.rules.figures import agree

ACTIONS = ("motion.drafted", "motion.revised", "motion.amended", "vote.call_planned")


def check_motions() -> Finding:
    """Each motion has question, text, versions and subjects, to the minor unit, as the audit log says."""
    told, known = _logged()
    motions = {motion.id: motion for motion in db.session.scalars(select(Motion).order_by(Motion.id))}
    subjects: dict[int, list[Any]] = {key: [] for key in motions}
    statement = select(Subject, SubjectShare.department_id, SubjectShare.minor)
    statement = statement.outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
    for row in db.session.execute(statement.order_by(Subject.id, SubjectShare.department_id)):
        subjects[row.Subject.motion_id].append(tuple(row))
    faults = []
    for key, motion in motions.items():
        said, text_hash = told.get(key, {}), sha256_hex(motion.text.encode())
        if motion.title != said.get("title", motion.title):
            faults.append(f"Motion {key}: its question is not the one that the audit log recorded.")
        if text_hash != said.get("text_hash", text_hash):
            faults.append(f"Motion {key}: its text is not the one that the audit log recorded.")
        if "subjects" in said and not agree(drafts_of(subjects[key]), said["subjects"]):
            faults.append(f"Motion {key}: its subjects, or their amounts, are not those that the audit log recorded.")
    for version in db.session.scalars(select(TextVersion).order_by(TextVersion.motion_id, TextVersion.number)):
        if sha256_hex(version.text.encode()) not in known.get(version.motion_id, {version.text_hash}):
            faults.append(f"Motion {version.motion_id}: version {version.number} is no text that the audit log knows.")
    return Finding("motions: text and figures as in the audit log", len(motions), faults)


def _logged() -> tuple[dict[int, dict[str, Any]], dict[int, set[str]]]:
    """What the log says last of each motion, and the hashes of all its texts.

    A further call has the subjects of the call before it, which earlier entries do not repeat.
    """
    told: dict[int, dict[str, Any]] = {}
    known: dict[int, set[str]] = {}
    motion_of = {row.id: row.motion_id for row in db.session.execute(select(Vote.id, Vote.motion_id))}
    for key, after in read_afterwards(ACTIONS):
        motion = after["motion"] if "earlier" in after else int(key)
        before = told.get(motion_of[after["earlier"]], {}) if "earlier" in after else told.get(motion, {})
        if "earlier" in after and "title" in before:
            # Old entries do not name it, and all were in English.
            before = before | {"title": title_of_call(before["title"], after["call"], str.__str__)}
        told[motion] = before | after
        known.setdefault(motion, set()).add(after["text_hash"])
    return told, known


def check_rules() -> Finding:
    """Every version of a rule says what it said when it was entered."""
    stored = {one.id: {"rule": one.rule, "terms": one.terms} for one in db.session.scalars(select(RuleProfile))}
    faults = compare_with_entries("Rule version", stored, "rule.adopted", "rule.drafted")
    return Finding("by-laws: rules as in the audit log", len(stored), faults)


CHECKS = (check_motions, check_rules)
