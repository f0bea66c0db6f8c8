"""The figures of a motion as they stand in its text: below the words, one line for each subject that has any. Pure.

    - Budget line L2, International campaign: own share EUR 18,000.00; tourism EUR 18,000.00; kind of cost promotion
    - Standard CARE-1.0, Care Standard v1.0: reviewed by health

So they are announced, compared, amended, fingerprinted and frozen as every other word is; what is stored about the
subjects follows from them. Departments have their codes here, which last.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from json import loads
from typing import Any

from govern.kernel.canonical import canonical_text
from govern.kernel.currency import exponent, major_text
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.money import parse_major
from govern.voting.votes.rules.lifecycle import SubjectDraft

BUDGET_LINE = "budget_line"
KINDS = {BUDGET_LINE: "Budget line", "standard": "Standard", "admission": "Admission", "other": "Subject"}
OWN, REVIEWED, COST = "own share", "reviewed by", "kind of cost"
_AMOUNT = r"(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?"
_SHARE = rf"(?:reviewed by [a-z0-9-]+|(?:own share|[a-z0-9-]+) [A-Z]{{3}} {_AMOUNT})"
_LINE = re.compile(
    rf"- (?P<kind>{'|'.join(KINDS.values())}) (?P<code>[^,\n]+), (?P<title>.+): (?P<shares>{_SHARE}(?:; {_SHARE})*)"
    rf"(?:; {COST} (?P<cost>[^;\n]+))?"
)


def has_figures(subject: SubjectDraft) -> bool:
    """Whether money or a department's review stands in the text for it; a budget line may be cut to nothing."""
    return bool(subject.own_minor or subject.shares) or subject.kind == BUDGET_LINE


def told_subjects(subjects: Iterable[SubjectDraft]) -> list[dict[str, object]]:
    """What the audit log holds of the subjects, to the minor unit."""
    return [
        {"kind": each.kind, "code": each.code, "title": each.title, "own": each.own_minor, "shares": each.shares}
        | ({"cost": each.cost} if each.cost else {})
        for each in subjects
    ]


def agree(subjects: Iterable[SubjectDraft], logged: Sequence[Mapping[str, Any]]) -> bool:
    """Whether these are the subjects that the log holds; entries of old say nothing of titles."""
    found = loads(canonical_text(told_subjects(subjects)))
    return len(found) == len(logged) and all(one | two == one for one, two in zip(found, logged, strict=True))


def is_line(text: str) -> bool:
    return _LINE.fullmatch(text.strip()) is not None


def is_budget_line(text: str) -> bool:
    return text.lstrip().startswith(f"- {KINDS[BUDGET_LINE]} ") and is_line(text)


def shown_words(text: str) -> str:
    """The text as pages draw it: of the lines of figures only those of a budget stay in it."""
    words, lines = split(text)
    return "\n\n".join(filter(None, (words, "\n".join(filter(is_budget_line, lines)))))


def name_of(text: str) -> str:
    """``Budget line L2``: what people call the line."""
    found = _LINE.fullmatch(text.strip())
    if found and found["kind"] == KINDS[BUDGET_LINE]:
        return _("Budget line %(code)s", code=found["code"])
    return f"{found['kind']} {found['code']}" if found else ""


def write(words: str, subjects: Iterable[SubjectDraft], currency: str, codes: Mapping[int, str]) -> str:
    """The whole text: ``words`` with the lines of the subjects. ``codes``: departments by their ids."""
    lines = [_line(subject, currency, codes) for subject in subjects if has_figures(subject)]
    return "\n\n".join(filter(None, (words, "\n".join(lines))))


def _line(subject: SubjectDraft, currency: str, codes: Mapping[int, str]) -> str:
    own = [f"{OWN} {_amount(subject.own_minor, currency)}"] if subject.own_minor or not subject.shares else []
    shares = [
        f"{codes[key]} {_amount(minor, currency)}" if minor else f"{REVIEWED} {codes[key]}"
        for key, minor in sorted(subject.shares.items())
    ]
    title = " ".join(subject.title.split())
    cost = [f"{COST} {subject.cost}"] if subject.cost else []
    return f"- {KINDS.get(subject.kind, KINDS['other'])} {subject.code}, {title}: {'; '.join(own + shares + cost)}"


def _amount(minor: int, currency: str) -> str:
    whole, point, decimals = major_text(minor, currency).partition(".")
    return f"{currency} {int(whole):,}{point}{decimals}"


def split(text: str) -> tuple[str, list[str]]:
    """The words of a text, and its lines of figures; texts written before figures stood in them have none."""
    lines, found = text.rstrip().split("\n"), []
    while lines and (not lines[-1].strip() or is_line(lines[-1])):
        if line := lines.pop().strip():
            found.append(line)
    return ("\n".join(lines).rstrip(), found[::-1]) if found else (text, [])


def read(lines: Sequence[str], currency: str, codes: Mapping[int, str]) -> list[SubjectDraft]:
    """The subjects that these lines name; InputError for a department or currency that is not there."""
    return [_subject(line, currency, {code: key for key, code in codes.items()}) for line in lines]


def _subject(line: str, currency: str, departments: Mapping[str, int]) -> SubjectDraft:
    found = _LINE.fullmatch(line)
    if found is None:
        raise InputError(_("This line cannot be read: %(line)s", line=line))
    own, shares = 0, {}
    for part in found["shares"].split("; "):
        who, minor = (part.removeprefix(f"{REVIEWED} "), 0) if part.startswith(REVIEWED) else _paid(part, currency)
        if who == OWN:
            own = minor
        elif who in departments:
            shares[departments[who]] = minor
        else:
            raise InputError(
                _("No department has the code %(who)s. There are: %(names)s.", who=who, names=sorted(departments))
            )
    kind = next(key for key, name in KINDS.items() if name == found["kind"])
    return SubjectDraft(kind, found["code"], found["title"], own, shares, found["cost"] or "")


def _paid(part: str, currency: str) -> tuple[str, int]:
    who, named, amount = part.rsplit(" ", 2)
    if named != currency:
        raise InputError(_("Use %(currency)s for amounts, not %(named)s.", currency=currency, named=named))
    if len(amount.partition(".")[2]) not in {0, exponent(currency)}:  # 20.000 may mean twenty thousand
        raise InputError(
            _(
                "%(amount)s is not clear. Write amounts like %(value)s.",
                amount=amount,
                value=_amount(2000000, currency),
            )
        )
    return who, parse_major(amount.replace(",", ""), currency)


def check_line(old: str, new: str) -> None:
    """A line of figures gives way to lines of figures alone, or to nothing; InputError showing the form."""
    if is_line(old) and not all(is_line(line) for line in new.splitlines() if line.strip()):
        raise InputError(_("Change only the amounts in this line: %(old)s", old=old))
