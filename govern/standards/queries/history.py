"""One clause through the editions of its standard."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from govern import texts
from govern.services.cluster.queries import today_here
from govern.standards.queries.editions import AdoptedEdition, Course, in_force, list_adopted
from govern.standards.rules.changes import Change
from govern.standards.rules.clause_changes import compare_clause, list_changed_meanings
from govern.standards.rules.clauses import Clause, read_clauses
from govern.standards.rules.marks import Substantial, find_substantial
from govern.standards.rules.pairing import follow_clauses
from govern.standards.rules.revision_notes import read_notes
from govern.voting.votes.queries.votes import get_motion


@dataclass(frozen=True, slots=True)
class ClauseVersion:
    """A clause as one edition has it. ``parts`` compares it with the version before; ``holds`` says it is in force."""

    adopted: AdoptedEdition
    clause: Clause
    parts: Sequence[texts.Part]
    holds: bool
    other_changes: Sequence[Change]
    """What has changed for it beside its words."""

    @property
    def changed(self) -> bool:
        """Whether the edition before it said something else, or nothing."""
        return any(op != "same" for op, _words in self.parts)


def history_of(courses: Sequence[Course], code: str) -> list[ClauseVersion]:
    """Return a clause as each adopted edition of its standard has it, oldest first.

    It is the clause that has this code today, or had it last. It is followed under its other codes too.
    """
    in_force_ids = {adopted.edition.id for adopted in in_force(today_here(), courses)}
    editions = list_adopted(courses)
    with_code = {}
    for index, adopted in enumerate(editions):
        for clause in adopted.clauses:
            if clause.code == code:
                with_code[index] = clause
    if not with_code:
        return []
    start = max(with_code, key=lambda index: (editions[index].edition.id in in_force_ids, index))
    # From there it is followed backwards and forwards, each time from the last edition in which it was found.
    clauses = {start: with_code[start]}
    for direction in (range(start - 1, -1, -1), range(start + 1, len(editions))):
        last = start
        for index in direction:
            if same := _find_again(clauses[last].code, editions[last], editions[index]):
                clauses[index] = same
                last = index
    versions: list[ClauseVersion] = []
    words_before = ""
    for index, clause in sorted(clauses.items()):
        adopted = editions[index]
        parts = texts.diff_words(words_before, clause.words)
        holds = adopted.edition.id in in_force_ids
        others = _list_other_changes(versions[-1], adopted, clause) if versions else []
        versions.append(ClauseVersion(adopted=adopted, clause=clause, parts=parts, holds=holds, other_changes=others))
        words_before = clause.words
    return versions


def _list_other_changes(before: ClauseVersion, adopted: AdoptedEdition, clause: Clause) -> list[Change]:
    origin = read_notes(adopted.text).origins.get(clause.code)
    is_asked_again = origin is not None and not origin.keeps_answers
    meanings = list_changed_meanings(
        before.clause, clause, before.adopted.text, adopted.text, is_asked_again=is_asked_again
    )
    if find_substantial(before.clause, clause) in {Substantial.PROOF, Substantial.PARTNER}:
        return compare_clause(before.clause, clause) + meanings
    return meanings


def _find_again(code: str, own: AdoptedEdition, other: AdoptedEdition) -> Clause | None:
    """Return a clause as another edition has it. Its words count only where the later one has no notes."""
    own_notes = read_notes(own.text)
    other_notes = read_notes(other.text)
    if own_notes.follows == other.edition.label:
        codes = {now: origin.was for now, origin in own_notes.origins.items()}
    elif other_notes.follows == own.edition.label:
        codes = {origin.was: now for now, origin in other_notes.origins.items()}
    elif (own_notes if own.since > other.since else other_notes).follows:
        return None
    else:
        return follow_clauses(own.text, other.text).get(code)
    return next((clause for clause in other.clauses if clause.code == codes.get(code)), None)


def list_proposed(courses: Sequence[Course], clause: Clause) -> list[Course]:
    """Return the editions on their way to a decision that would change this clause or leave it out."""
    # Moving it under another heading is no change.
    unchanged = replace(clause, section="")
    changing = []
    for course in courses:
        if not course.vote or not course.is_ahead or course.adoptions:
            continue
        proposed = read_clauses(get_motion(course.vote.motion_id).text)
        if unchanged not in [replace(other, section="") for other in proposed]:
            changing.append(course)
    return changing
