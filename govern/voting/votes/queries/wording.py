"""The text of a motion: written from its subjects, read back into them, and checked for faults."""

from collections.abc import Sequence

from govern.kernel.currency import Money
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import shown
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, list_payers
from govern.services.notifications.rules.shape import Part
from govern.voting.votes import signals
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.main_document import find_main_paper
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.main_document import document_of, in_words
from govern.voting.votes.rules.subjects import SubjectDraft, check_subjects


def readable(text: str) -> str:
    """Return a text, or a passage of it, as Markdown without any notation."""
    text = in_words(readable_words(text))
    rows = text.split("\n")
    if not any(map(figures.is_line, rows)):
        return text
    payers = list_payers(ended=True)
    return "\n".join(_row_in_words(row, payers) for row in rows)


def read_subject(row: str, payers: Sequence[Department]) -> SubjectDraft | None:
    """Return the subject that a row of a motion stores, or None, also where its payer or currency is unknown."""
    if not figures.is_line(row):
        return None
    try:
        return figures.read([row.strip()], get_cluster().currency, {payer.id: payer.code for payer in payers})[0]
    except InputError:
        return None


def _row_in_words(row: str, payers: Sequence[Department]) -> str:
    subject = read_subject(row, payers)
    if subject is None:
        return row
    currency = get_cluster().currency
    parts = []
    if subject.own_minor or not subject.shares:
        parts.append(f"{_("Cluster's contribution")} {shown(Money(subject.own_minor, currency))}")
    for payer in payers:
        if minor := subject.shares.get(payer.id):
            parts.append(f"{payer.name} {shown(Money(minor, currency))}")
        elif payer.id in subject.shares:
            parts.append(str(_("reviewed by %(name)s", name=payer.name)))
    return f"- {subject.code} {subject.title}: {'; '.join(parts)}"


def readable_words(text: str) -> str:
    """Return the same, but with the lines of figures that no feature words left as they are stored."""
    for notation in signals.notations.all().values():
        text = notation.readable(text)
    return text


def readable_motion(text: str, motion_id: int) -> str:
    """Return the whole text of a motion as Markdown without any notation, with what it comes to at its head."""
    for notation in signals.notations.all().values():
        text = notation.summed_up(text, motion_id) or text
    return readable(text)


def tell_changes(motion: Motion, *, is_held_again: bool = False) -> list[Part]:
    """Return the parts of a mail that say what the motion changes, in the language now in force."""
    return [part for notation in signals.notations.all().values() for part in notation.told(motion, is_held_again)]


def check_subjects_allowed(
    motion: Motion, subjects: Sequence[SubjectDraft], before: Sequence[SubjectDraft] = ()
) -> None:
    """Let higher packages refuse the ``subjects`` of a motion; ``before``: those that it touches already."""
    signals.before_settling.send(motion, subjects, before)


def _department_codes() -> dict[int, str]:
    """Code of every department there ever was, by its key."""
    return {department.id: department.code for department in list_payers(ended=True)}


def write_text(words: str, subjects: Sequence[SubjectDraft], earlier: Motion | None = None) -> str:
    """Return the whole text of a motion: its words, and below them the figures of its subjects."""
    if earlier is not None and words == figures.split(earlier.text).words and list(subjects) == subjects_of(earlier.id):
        # The text stays the same to the letter, because a further call is recognised by its hash.
        return earlier.text
    return figures.write(words, subjects, get_cluster().currency, _department_codes())


def tidy_amounts(text: str) -> str:
    """Write the amounts of an amendment as motions do: ``EUR 40,000`` becomes ``EUR 40,000.00``."""
    words, lines = figures.split(text)
    if not lines:
        return text
    return write_text(words, figures.read(lines, get_cluster().currency, _department_codes()))


def read_text(motion: Motion, text: str) -> tuple[str, list[SubjectDraft]]:
    """Return an amended text as it will be stored, with the subjects that its figures name; InputError if unclear."""
    words, lines = figures.split(text)
    for notation in signals.notations.all().values():
        words = notation.amended(motion, words)
    stored = subjects_of(motion.id)
    if not lines and not figures.split(motion.text).lines:
        return words, stored
    # Subjects without figures are not in the text, so an amendment leaves them as they are.
    subjects = [subject for subject in stored if not figures.has_figures(subject)]
    subjects += figures.read(lines, get_cluster().currency, _department_codes())
    check_subjects(subjects)
    return write_text(words, subjects), subjects


def faults_of(motion: Motion) -> list[str]:
    """What must be put right in the text first; each sentence says where."""
    faults = [fault for found in signals.before_notice.send(motion) for fault in found]
    return faults + _list_missing_files(motion)


def _list_missing_files(motion: Motion) -> list[str]:
    document = document_of(motion.text)
    if document is None or find_main_paper(motion.id, motion.text) is not None:
        return []
    return [_("The file %(name)s has been removed. Edit the text and upload the file again.", name=document.name)]


def check_document(motion: Motion) -> None:
    """Refuse a motion whose file is gone. Words that a meeting has decided on are not checked for other faults."""
    if faults := _list_missing_files(motion):
        raise InputError(faults)


def check_wording(motion: Motion) -> None:
    """InputError with every fault of the text."""
    if faults := faults_of(motion):
        raise InputError(faults)


def check_amended(motion: Motion, text: str) -> None:
    """Raise InputError with every fault that the motion would have with this text and does not have now."""
    known_faults = faults_of(motion)
    amended = Motion(id=motion.id, text=text)
    new_faults = [fault for fault in faults_of(amended) if fault not in known_faults]
    if new_faults:
        raise InputError(new_faults)
