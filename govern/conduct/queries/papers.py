"""The papers of a case as each side reads them. A bench reads the same words and files as the member."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import select

from govern.conduct.models import Case, CaseEntry, CaseFile
from govern.conduct.queries.cases import CaseReading
from govern.conduct.rules.metadata import read_plain_words, strip_metadata
from govern.conduct.rules.properties import copy_for_others
from govern.conduct.rules.terms import READERS, Circle, Side
from govern.conduct.rules.withholding import black_out, find_inflected, find_long_numbers, find_words, list_name_parts
from govern.extensions import db
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.files.rules.uploads import JPEG, PDF, PNG, SUFFIXES, CheckedUpload

KNOWING = frozenset({Side.COMPLAINANT, Side.OFFICE})
"""The sides from which nothing of the complainant is hidden."""


class Paper(NamedTuple):
    """An entry with the text and the files that one side gets of it."""

    entry: CaseEntry
    text: str
    files: Sequence[CaseFile]


def list_papers(reading: CaseReading) -> list[Paper]:
    case, side = reading
    entries = [entry for entry in case.entries if side in READERS[entry.circle]]
    if side in KNOWING:
        return [Paper(entry, entry.text, entry.files) for entry in entries]
    return [as_passed_on(case, entry) for entry in entries if not entry.held]


def as_passed_on(case: Case, entry: CaseEntry) -> Paper:
    """Return an entry as member and benches read it."""
    # Their own words stay as they are: a bar over one of several guessed names would show the right one.
    words = case.covered_words if entry.side in KNOWING else []
    return Paper(entry, black_out(entry.text, words), [file for file in entry.files if not file.held_back])


def list_for_member(case: Case) -> list[CaseEntry]:
    """Return the complainant's entries that have words or files for the member."""
    for_all = [entry for entry in case.entries if entry.is_complainants and entry.circle is Circle.ALL]
    return [entry for entry in for_all if entry.text or entry.files]


def list_unpassed(case: Case) -> list[Paper]:
    """Return what the secretariat must see before the member does, as the member will read it."""
    is_all_new = case.is_withheld and not case.told
    return [as_passed_on(case, entry) for entry in list_for_member(case) if entry.held or is_all_new]


def find_name_parts(case: Case, text: str) -> list[str]:
    parts = list_name_parts(case.name, case.email)
    found = find_words(text, parts) + find_inflected(text, parts)
    return list(dict.fromkeys(found))


def list_warnings(case: Case, papers: Sequence[Paper]) -> list[str]:
    """Return how these papers could tell the member who a complainant is whose name is withheld."""
    if not case.is_withheld:
        return []
    warnings = list_name_warnings(case, papers)
    if numbers := find_long_numbers("\n".join(paper.text for paper in papers)):
        warnings.append(_("These numbers could identify the complainant: %(numbers)s.", numbers=numbers))
    if any(paper.files for paper in papers):
        warnings.append(_("Open each file and check it. Govern cannot detect names or faces in images or PDFs."))
    return warnings


def list_name_warnings(case: Case, papers: Sequence[Paper]) -> list[str]:
    """Return a warning for each place in these papers that has a part of a withheld name or address."""
    if not case.is_withheld:
        return []
    warnings: list[str] = []
    if parts := find_name_parts(case, "\n".join(paper.text for paper in papers)):
        warnings.append(_("The text contains parts of the complainant's name or address: %(words)s.", words=parts))
    files = {file.id: file for paper in papers for file in paper.files}
    if not files:
        return warnings
    documents = select(CaseFile.id, CaseFile.content).where(
        CaseFile.id.in_(files), CaseFile.media_type.not_in([JPEG, PNG, PDF])
    )
    for key, content in db.session.execute(documents.order_by(CaseFile.id)):
        if parts := find_name_parts(case, read_plain_words(content)):
            name = name_file(case, files[key])
            warnings.append(
                _("%(file)s contains parts of the complainant's name or address: %(words)s.", file=name, words=parts)
            )
    return warnings


def name_file(case: Case, file: CaseFile) -> str:
    return f"{case.number}-{file.id}{SUFFIXES[file.media_type]}"


def get_file(reading: CaseReading, file_id: int) -> CheckedUpload:
    """Return a file of the case as the reader's side gets it, or raise NotFoundError.

    RuleBrokenError for a complainant's document that cannot be freed of its properties.
    """
    papers = list_papers(reading)
    found = next(((paper.entry, file) for paper in papers for file in paper.files if file.id == file_id), None)
    if found is None:
        raise NotFoundError
    entry, file = found
    stored = CheckedUpload(name_file(reading.case, file), file.media_type, file.content)
    if reading.side in KNOWING:
        return stored
    # Older versions stored pictures with their metadata.
    stored = strip_metadata(stored)
    if entry.side not in KNOWING:
        return stored
    copy = copy_for_others(stored)
    if copy is None:
        raise RuleBrokenError(_("Govern cannot make a safe copy of this file. Ask the secretariat for a printed copy."))
    return copy
