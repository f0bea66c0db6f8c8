"""What is wrong with the text of a standard: before notice is given, and for ``govern check``."""

from collections.abc import Collection, Sequence

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.canonical import sha256_hex
from govern.kernel.findings import Finding, of_certified_rows
from govern.kernel.messages import gettext as _
from govern.people.members.queries.categories import list_categories
from govern.services.audit.queries.payloads import compare_with_entries, read_afterwards
from govern.services.cluster.queries import today_here
from govern.standards.models import Edition
from govern.standards.queries.editions import Course, find_course, find_earlier, in_force, list_adopted, list_courses
from govern.standards.queries.laws import list_instruments
from govern.standards.rules.blocks import read_blocks
from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.document import is_whole
from govern.standards.rules.faults import faults_in, faults_in_blocks, lacks_source, turned_round
from govern.standards.rules.revision_notes import read_notes
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.rules.figures import split


def find_faults_of_motion(motion: Motion) -> Sequence[str]:
    """Return the faults that keep a motion on a standard from being announced. Any other motion has none."""
    subject = next((subject for subject in subjects_of(motion.id) if subject.kind == "standard"), None)
    if subject is None:
        return []
    drafted = db.session.scalar(select(Edition.text).where(Edition.motion_id == motion.id))
    # A motion may adopt a standard that exists only on paper, and then has no clauses to check.
    if drafted is None and not read_clauses(motion.text):
        return []
    standard_code, _dash, _label = subject.code.partition("-")
    courses = list_courses(today_here())
    faults = faults_of(split(motion.text).words, standard_code, list_instruments(), courses)
    faults += _find_unfinished(courses, motion)
    # Only a text that was put to the vote without clauses has the drafter's word that it needs none.
    if drafted and read_clauses(drafted) and not read_clauses(motion.text):
        faults.append(_("The text has no clauses left."))
    return faults


def _find_unfinished(courses: Sequence[Course], motion: Motion) -> list[str]:
    """Return what the secretariat has yet to confirm on the page of the edition."""
    course = find_course(courses, motion.id)
    if course is None or not course.is_editable:
        return []
    if course.edition.revision:
        return [_("A revised text is waiting to be confirmed. Select “Edit the text”, then confirm or delete it.")]
    earlier = find_earlier(courses, course.edition)
    follows = read_notes(motion.text).follows
    if follows and (earlier is None or earlier.edition.label != follows):
        return [_("This text now replaces a different edition. Select “Edit the text”, check the changes and save.")]
    return []


def faults_of(
    text: str,
    standard_code: str,
    instruments: Collection[str],
    courses: Sequence[Course],
    categories: Collection[str] = (),
) -> list[str]:
    """Return a sentence for each fault in a new text of this standard.

    ``instruments`` are the codes of all laws. Pass those of the ``categories`` if they are read.
    """
    editions = [adopted for adopted in list_adopted(courses) if adopted.standard.code == standard_code]
    not_annulled = [adopted for adopted in editions if adopted.until is None]
    newest = max(not_annulled, key=lambda adopted: adopted.adopted_on, default=None)
    current_codes = set()
    if newest:
        current_codes = {clause.code for clause in newest.clauses}
    # The code of a clause that was dropped must not be given to another one.
    retired = {}
    for adopted in editions:
        for clause in adopted.clauses:
            if clause.code not in current_codes:
                retired[clause.code] = clause.hash
    categories = categories or [category.code for category in list_categories()]
    faults = faults_in(read_clauses(text), instruments=instruments, categories=categories, retired=retired)
    if is_whole(text):
        # Its one clause only points to the document, which names its own sources.
        excused = {lacks_source(clause) for clause in read_clauses(text)}
        faults = [fault for fault in faults if fault not in excused]
    return [*faults_in_blocks(read_blocks(text)), *faults]


def check_editions() -> Finding:
    """Check that every edition has the text that the log recorded last, and note adopted levels that look wrong."""
    rows = db.session.execute(db.select(Edition.id, Edition.text))
    stored = {edition_id: {"text_hash": sha256_hex(text.encode())} for edition_id, text in rows}
    # A draft that was deleted is in the log, and rightly missing here.
    deleted: dict[int, dict[str, str]] = {int(key): {} for key, _after in read_afterwards(["edition.deleted"])}
    faults = compare_with_entries("Edition", deleted | stored, "edition.drafted", "edition.revised")
    notes = []
    editions = in_force(today_here()) if stored else ()
    for adopted in editions:
        for clause in turned_round(read_blocks(adopted.text)):
            notes.append(
                f"{adopted.standard.code} {adopted.edition.label}, clause {clause.code} is adopted as {clause.level}, "
                "but its words may mean a ban. Only a vote on a new edition corrects it."
            )
    return Finding("standards: texts as in the audit log", len(stored), of_certified_rows(faults), notes)
