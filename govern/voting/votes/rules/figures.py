"""The figures of a motion as they stand in its text: below the words, one line for each subject that has any. Pure.

    - Budget line L2, International campaign: own share EUR 18,000.00; tourism EUR 18,000.00; kind of cost promotion
    - Standard CARE-1.0, Care Standard v1.0: reviewed by health

So they are announced, compared, amended, fingerprinted and frozen as every other word is; what is stored about the
subjects follows from them. Departments have their codes here, which last.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from json import loads
from typing import Any, NamedTuple

from govern.kernel.canonical import canonical_text
from govern.kernel.currency import exponent, major_text
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.money import parse_major
from govern.voting.votes.rules.subjects import SubjectDraft

BUDGET_LINE = "budget_line"
KINDS = {BUDGET_LINE: "Budget line", "standard": "Standard", "admission": "Admission", "other": "Subject"}
OWN = "own share"
REVIEWED = "reviewed by"
COST = "kind of cost"
_AMOUNT = r"(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?"
_SHARE = rf"(?:reviewed by [a-z0-9-]+|(?:own share|[a-z0-9-]+) [A-Z]{{3}} {_AMOUNT})"
_LINE = re.compile(
    rf"- (?P<kind>{'|'.join(KINDS.values())}) (?P<code>[^,\n]+), (?P<title>.+): (?P<shares>{_SHARE}(?:; {_SHARE})*)"
    rf"(?:; {COST} (?P<cost>[^;\n]+))?"
)


class MotionText(NamedTuple):
    """A motion's text in its two parts: the words, and the lines of figures below them."""

    words: str
    lines: list[str]


def has_figures(subject: SubjectDraft) -> bool:
    """Return whether the subject gets a line in the text: it has money or a review, or it is a budget line."""
    # A budget line keeps its line even when an amendment has cut it to nothing.
    return bool(subject.own_minor or subject.shares) or subject.kind == BUDGET_LINE


def describe_subjects_for_log(subjects: Iterable[SubjectDraft]) -> list[dict[str, object]]:
    """Return what the audit log records of the subjects, to the minor unit."""
    entries = []
    for subject in subjects:
        entry: dict[str, object] = {
            "kind": subject.kind,
            "code": subject.code,
            "title": subject.title,
            "own": subject.own_minor,
            "shares": subject.shares,
        }
        if subject.cost:
            entry["cost"] = subject.cost
        entries.append(entry)
    return entries


def match_logged_subjects(subjects: Iterable[SubjectDraft], logged: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether the subjects have every value that the log holds of them. Old entries hold no titles."""
    # Through JSON and back, so that the ids of departments are text as they are in the log.
    stored = loads(canonical_text(describe_subjects_for_log(subjects)))
    if len(stored) != len(logged):
        return False
    return all(entry.items() <= subject.items() for subject, entry in zip(stored, logged, strict=True))


def is_line(text: str) -> bool:
    return _LINE.fullmatch(text.strip()) is not None


def is_budget_line(text: str) -> bool:
    return text.lstrip().startswith(f"- {KINDS[BUDGET_LINE]} ") and is_line(text)


def words_for_pages(text: str) -> str:
    """Return the text as pages show it: of the lines of figures only the budget lines stay in it."""
    words, lines = split(text)
    return _join(words, [line for line in lines if is_budget_line(line)])


def _join(words: str, lines: Sequence[str]) -> str:
    parts = [words, "\n".join(lines)]
    return "\n\n".join(part for part in parts if part)


def code_of(text: str) -> str:
    """Return the code of the subject in a line of figures; "" for any other text."""
    line = _LINE.fullmatch(text.strip())
    return line["code"] if line else ""


def name_of(text: str) -> str:
    """Return what people call a line of figures, such as ``Budget line L2``; "" for any other text."""
    line = _LINE.fullmatch(text.strip())
    if line is None:
        return ""
    code = line["code"]
    names = {
        KINDS[BUDGET_LINE]: _("Budget line %(code)s", code=code),
        KINDS["standard"]: _("Standard %(code)s", code=code),
        KINDS["admission"]: _("Admission %(code)s", code=code),
    }
    return names.get(line["kind"], _("Subject %(code)s", code=code))


def write(words: str, subjects: Iterable[SubjectDraft], currency: str, codes: Mapping[int, str]) -> str:
    """Return the whole text: ``words`` with a line for each subject. ``codes``: the codes of departments by id."""
    lines = [_write_line(subject, currency, codes) for subject in subjects if has_figures(subject)]
    return _join(words, lines)


def _write_line(subject: SubjectDraft, currency: str, codes: Mapping[int, str]) -> str:
    """Write a subject's line of figures for the text of a motion, in a form that can be read back.

    For example "- Budget line L2, Campaign: own share EUR 18,000.00; tourism EUR 18,000.00". ``codes`` are the
    departments' codes by key. A department that pays nothing only reviews the subject.
    """
    parts = []
    # A line needs at least one share to be read back, so one without any shows an own share of zero.
    if subject.own_minor or not subject.shares:
        parts.append(f"{OWN} {_write_amount(subject.own_minor, currency)}")
    for department_id, minor in sorted(subject.shares.items()):
        if minor:
            parts.append(f"{codes[department_id]} {_write_amount(minor, currency)}")
        else:
            parts.append(f"{REVIEWED} {codes[department_id]}")
    if subject.cost:
        parts.append(f"{COST} {subject.cost}")
    kind = KINDS.get(subject.kind, KINDS["other"])
    title = " ".join(subject.title.split())
    return f"- {kind} {subject.code}, {title}: {'; '.join(parts)}"


def _write_amount(minor: int, currency: str) -> str:
    whole, point, decimals = major_text(minor, currency).partition(".")
    return f"{currency} {int(whole):,}{point}{decimals}"


def split(text: str) -> MotionText:
    """Split a text into its words and the lines of figures at its end. A text without such lines stays untouched."""
    remaining = text.rstrip().split("\n")
    lines: list[str] = []
    while remaining:
        last = remaining[-1].strip()
        if last and not is_line(last):
            break
        remaining.pop()
        if last:
            lines.append(last)
    if not lines:
        return MotionText(text, [])
    lines.reverse()
    return MotionText("\n".join(remaining).rstrip(), lines)


def read(lines: Sequence[str], currency: str, codes: Mapping[int, str]) -> list[SubjectDraft]:
    """Return the subjects that these lines name; InputError for an unknown department or another currency."""
    department_ids = {code: department_id for department_id, code in codes.items()}
    return [_read_subject(line, currency, department_ids) for line in lines]


def _read_subject(line: str, currency: str, departments: Mapping[str, int]) -> SubjectDraft:
    """Read a line of figures from a motion's text back into its subject; InputError if it cannot be read.

    For example "- Budget line L2, Campaign: own share EUR 18,000.00; tourism EUR 18,000.00". ``departments`` are their
    keys by code.
    """
    match = _LINE.fullmatch(line)
    if match is None:
        raise InputError(_("This line cannot be read: %(line)s", line=line))
    own_minor = 0
    shares = {}
    for part in match["shares"].split("; "):
        payer, minor = _read_share(part, currency)
        if payer == OWN:
            own_minor = minor
        elif payer in departments:
            shares[departments[payer]] = minor
        else:
            raise InputError(
                _("No department has the code %(who)s. The codes are: %(names)s.", who=payer, names=sorted(departments))
            )
    return SubjectDraft(
        kind=next(kind for kind, name in KINDS.items() if name == match["kind"]),
        code=match["code"],
        title=match["title"],
        own_minor=own_minor,
        shares=shares,
        cost=match["cost"] or "",
    )


def _read_share(part: str, currency: str) -> tuple[str, int]:
    """Return payer and minor units of ``tourism EUR 18,000.00``; a department that only reviews pays 0."""
    if part.startswith(REVIEWED):
        return part.removeprefix(f"{REVIEWED} "), 0
    payer, named_currency, amount = part.rsplit(" ", 2)
    if named_currency != currency:
        raise InputError(_("Use %(currency)s for amounts, not %(named)s.", currency=currency, named=named_currency))
    _whole, _point, decimals = amount.partition(".")
    # In much of Europe 20.000 means twenty thousand, so any other number of decimals is refused and not guessed at.
    if len(decimals) not in {0, exponent(currency)}:
        example = _write_amount(2000000, currency)
        raise InputError(
            _("The amount %(amount)s is ambiguous. Use the format %(value)s.", amount=amount, value=example)
        )
    return payer, parse_major(amount.replace(",", ""), currency)


def check_line(old: str, new: str) -> None:
    """Refuse an amendment that replaces a line of figures with anything but lines of figures, or nothing."""
    if is_line(old) and not all(is_line(line) for line in new.splitlines() if line.strip()):
        raise InputError(_("You can only change the amounts in this line: %(old)s", old=old))
