"""The text of a motion with its figures: written from its subjects, and read back from it."""

from collections.abc import Sequence

from govern.services.cluster.queries import get_cluster, list_departments
from govern.voting.votes import signals
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.records import subjects_of
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.course import SubjectDraft, check_subjects


def judge(motion: Motion, subjects: Sequence[SubjectDraft], before: Sequence[SubjectDraft] = ()) -> None:
    """Ask whether the motion may touch ``subjects``; ``before``: those it touches already, where it is on its way."""
    signals.before_settling.send(motion, subjects, before)


def _codes() -> dict[int, str]:
    """Code of every department there ever was, by its key."""
    return {department.id: department.code for department in list_departments(ended=True)}


def write_text(words: str, subjects: Sequence[SubjectDraft], earlier: Motion | None = None) -> str:
    """The whole text, figures included; that of ``earlier`` to the letter where it says the same."""
    if earlier is not None and words == figures.split(earlier.text)[0] and list(subjects) == subjects_of(earlier.id):
        return earlier.text
    return figures.write(words, subjects, get_cluster().currency, _codes())


def tidy_amounts(words: str) -> str:
    """The words of an amendment with amounts as texts write them: ``EUR 40,000`` is ``EUR 40,000.00``."""
    said, lines = figures.split(words)
    return write_text(said, figures.read(lines, get_cluster().currency, _codes())) if lines else words


def read_text(motion: Motion, text: str) -> tuple[str, list[SubjectDraft]]:
    """An amended text of the motion, as it is stored, with the subjects that follow; InputError where none can."""
    (words, lines), stored = figures.split(text), subjects_of(motion.id)
    if not lines and not figures.split(motion.text)[1]:
        return text, stored
    told = figures.read(lines, get_cluster().currency, _codes())
    subjects = [subject for subject in stored if not figures.has_figures(subject)] + told
    check_subjects(subjects)
    return write_text(words, subjects), subjects
