"""The codes of standards, editions and clauses."""

import re
from collections.abc import Iterable, Sequence

from govern import texts
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _


def is_code(code: str) -> bool:
    """Return whether a clause can have this code: ``C-11``, ``4.2`` or ``4.2.b``."""
    if not code:
        return False
    # It can if a clause that is stored with it would be read back with it.
    sample = f"{code} MUST x"
    return texts.marker_of(sample) == f"{code} " and texts.is_coded(sample)


def next_code(taken: Iterable[str]) -> str:
    """Return the code after the highest one taken, such as ``C-11`` after ``C-10``, or "" if none ends in a number."""
    matches = [re.fullmatch(r"(?P<prefix>.*?)(?<!\d)(?P<digits>\d+)", code) for code in taken]
    numbered = [match for match in matches if match]
    if not numbered:
        return ""
    highest = max(numbered, key=lambda match: int(match["digits"]))
    following = str(int(highest["digits"]) + 1)
    return highest["prefix"] + following.zfill(len(highest["digits"]))


def next_label(labels: Sequence[str]) -> str:
    """Return a free number for the edition after the last of these: 2.1 after 1.7 and 2.0."""
    label = next_code(labels[-1:]) or "1.0"
    while label in labels:
        label = next_code([label])
    return label


CODE = re.compile(r"[A-Z][A-Z0-9]{1,11}")


def parts_of(name: str) -> tuple[str, str]:
    """Return the standard's code and the edition's label from a name such as ``CARE-1.0``.

    The name is typed freely into a motion, so whatever it is, it is turned into a valid code and label.
    """
    code, _dash, label = name.partition("-")
    code = re.sub(r"[^A-Z0-9]", "", code.upper())
    if not CODE.fullmatch(code):
        code = f"STD{code}"[:12]
    label = re.sub(r"[^\w.-]", "", label)
    return code, label or "1.0"


def check_code(code: str) -> None:
    """Refuse a code for a standard that could not be part of its URLs for good."""
    if not CODE.fullmatch(code):
        raise InputError(_("Use 2 to 12 capital letters and digits, such as CARE. The code cannot be changed later."))


def free_code(taken: set[str]) -> str:
    """Return the next code of the series with letters that a text has, or C-01."""
    return next_code(sorted(code for code in taken if code[:1].isalpha())) or "C-01"
