"""The subjects of a motion: the budget lines, standards and admissions that it touches."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _

TARIFF = "tariff"
"""The kind of the subject that names the draft of a fee scale. Its code is the draft's id."""
ACCOUNTS = "accounts"
"""The kind of the subject that names the annual accounts."""


@dataclass(frozen=True, slots=True)
class SubjectDraft:
    """What a motion touches. ``own_minor``: the cluster's share; ``shares``: each department's, by its id.

    Minor units of the cluster's currency; a share of 0 puts the subject before that department without its money.
    ``cost``: the kind of cost of a budget line.
    """

    kind: str
    code: str
    title: str
    own_minor: int = 0
    shares: Mapping[int, int] = field(default_factory=dict)
    cost: str = ""


def check_subjects(subjects: Sequence[SubjectDraft]) -> None:
    """Raise InputError with every fault unless each subject has a code of its own, a title and no negative amount."""
    faults: list[str] = []
    for row, subject in enumerate(subjects, 1):
        if not subject.code or not subject.title:
            faults.append(_("Subject %(row)s: enter a code and a title.", row=row))
    # Semicolons and commas separate the parts of a subject's line in the text, which must be read back.
    for subject in subjects:
        if ";" in subject.cost:
            faults.append(_("%(code)s: the cost type must not contain a semicolon.", code=subject.code))
    codes = [subject.code for subject in subjects if subject.code]
    for code in codes:
        if "," in code:
            faults.append(_("%(code)s: the code must not contain a comma.", code=code))
    for code in sorted(set(codes)):
        if codes.count(code) > 1:
            faults.append(_("Two subjects have the code %(code)s.", code=code))
    for subject in subjects:
        if any(minor < 0 for minor in (subject.own_minor, *subject.shares.values())):
            faults.append(_("%(code)s: an amount cannot be negative.", code=subject.code))
    if faults:
        raise InputError(faults)


def check_confidential(subjects: Sequence[SubjectDraft]) -> None:
    """Refuse to close a motion to others if it binds members or a department reviews it: they must read it."""
    if any(subject.kind in {"budget_line", "standard"} or subject.shares for subject in subjects):
        raise RuleBrokenError(
            _("A vote on budget lines or standards, or one that a department reviews, cannot be confidential.")
        )
