"""What must be put right in a text before notice of it is given, and what ``govern check`` verifies of texts."""

from collections.abc import Collection, Sequence

from govern.audit.queries.payloads import compare_with_entries
from govern.cluster.queries import today_here
from govern.extensions import db
from govern.kernel.canonical import sha256_hex
from govern.kernel.findings import Finding
from govern.members.queries import list_categories
from govern.standards.models import Edition
from govern.standards.queries.editions import list_courses, list_held
from govern.standards.queries.sources import list_instruments
from govern.standards.rules import read_clauses
from govern.standards.rules.faults import faults_in
from govern.votes.queries import Motion, subjects_of


def inspect(motion: Motion) -> Sequence[str]:
    """The faults of a motion on a standard; nothing is asked of any other text."""
    subject = next((each for each in subjects_of(motion.id) if each.kind == "standard"), None)
    return faults_of(motion.text, subject.code.partition("-")[0], list_instruments()) if subject is not None else []


def faults_of(text: str, standard_code: str, instruments: Collection[str]) -> Sequence[str]:
    """The faults of a text that shall be the next edition of a standard."""
    clauses = read_clauses(text)
    if not clauses:
        return []
    held = [each for each in list_held(list_courses(today_here())) if each.standard.code == standard_code]
    newest = max((each for each in held if each.until is None), key=lambda each: each.adopted_on, default=None)
    now = {clause.code for clause in newest.clauses} if newest else set()
    said = {clause.code: clause.hash for each in held for clause in each.clauses if clause.code not in now}
    categories = [each.code for each in list_categories()]
    return faults_in(clauses, instruments=instruments, categories=categories, retired=said)


def check_editions() -> Finding:
    """Every edition has the text that was last saved."""
    rows = db.session.execute(db.select(Edition.id, Edition.text))
    stored = {key: {"text_hash": sha256_hex(text.encode())} for key, text in rows}
    faults = compare_with_entries("Edition", stored, "edition.drafted", "edition.revised")
    return Finding("standards: texts as in the audit log", len(stored), faults)
