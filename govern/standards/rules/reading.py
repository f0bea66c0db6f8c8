"""A standard as people have it, read into clauses. Pure."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from govern import texts
from govern.kernel.messages import gettext as _
from govern.standards.rules.clauses import Clause, Level, Relation, read_clauses
from govern.texts import Passage

#
# A standard that has no codes gets the numbers it has: point b below "3.2.1 Keys" is the clause 3.2.1.b. SHALL counts
# as MUST, and the duty of "Each clinic SHALL:" holds for the points below it. What has codes already stays as it was
# written.

LONGEST = 100_000
"""Signs of a text that can be voted on."""
_LEVELS = ((Level.MUST, r"\b(?:MUST|SHALL)\b"), (Level.SHOULD, r"\bSHOULD\b"), (Level.MAY, r"\bMAY\b"))
_EDITION = re.compile(r"\b(?:version|edition)\b\W{0,3}(\d+(?:\.\d+)*)", re.IGNORECASE)
_HEAD_FIELD = re.compile(r"^(title|code|edition|version):\s*[\"']?(.+?)[\"']?\s*$", re.IGNORECASE | re.MULTILINE)
_SOURCE = re.compile(r"\[(?P<relation>[^\[\]:]+)(?=[:\]])[^\[\]]*\](?!\()")
_LEVEL = re.compile(r"(?:MUST|SHALL|SHOULD|MAY)\b")
_LIKE_CODE = re.compile(r"(?P<series>[A-Z]{1,3}-)\d{1,3}\s")


@dataclass(frozen=True, slots=True)
class Reading:
    """What was understood. ``text``: the standard as it is kept; ``refused``: line and reason of what is unclear."""

    title: str
    code: str
    edition: str
    text: str
    passages: list[dict[str, Any]] = field(default_factory=list)
    refused: list[dict[str, Any]] = field(default_factory=list)

    @property
    def report(self) -> dict[str, Any]:
        """The same as ``govern import standard --json`` prints it."""
        return {name: getattr(self, name) for name in ("title", "edition", "passages", "refused")}


def read_standard(text: str) -> Reading:
    """Title, number of the edition and passages of a standard, however it was written down."""
    text = text.replace("\r\n", "\n").replace("\r", "\n").rstrip()
    found = texts.read(text)
    head = "\n".join(each.text for each in found if each.kind == "title")
    said = {name.lower(): value for name, value in _HEAD_FIELD.findall(head)}
    lines, passages = text.split("\n"), []
    ends = [each.line - 1 for each in found[1:]] + [len(lines)]
    written: list[str] = []
    for passage, end, level in zip(found, ends, _levels(found), strict=True):
        clause = next(iter(read_clauses(_spelled(passage, level))), None)
        if passage.kind not in {"heading", "title"}:
            passages.append(_to_dict(passage, clause, level))
        if passage.kind != "title":
            unsigned = passage.kind == "heading" and not lines[passage.line - 1].lstrip().startswith("#")
            rewritten = unsigned or (clause and not (passage.is_coded and passage.text.startswith(clause.level)))
            spelled = _spelled(passage, level) or passage.source
            apart = [""] if written and written[-1] else []
            written += [*apart, spelled, ""] if rewritten else lines[passage.line - 1 : end]
    numbered = _EDITION.search(f"{head}\n{found[0].text if found else ''}")
    return Reading(
        title=said.get("title") or _title(found),
        code=said.get("code", ""),
        edition=said.get("edition") or said.get("version") or (numbered[1] if numbered else "1.0"),
        text="\n".join(written).strip(),
        passages=passages,
        refused=sorted(_refused(found, text), key=lambda each: int(each["line"])),
    )


def write_standard(title: str, code: str, edition: str, text: str) -> str:
    """A standard as a file that ``read_standard`` reads back."""
    said = {"title": title, "code": code, "edition": edition}
    return "\n".join(["---", *(f'{name}: "{value}"' for name, value in said.items()), "---", "", text])


def _title(found: Sequence[Passage]) -> str:
    """The first line, where it is a title or a heading without a number."""
    is_named = found and (found[0].kind == "title" or (found[0].kind == "heading" and not found[0].code))
    return found[0].shown.split("\n")[0].strip() if is_named else ""


def _levels(found: Sequence[Passage]) -> Iterator[Level | None]:
    """How far each passage binds: by its own words, or by those above its list; definitions bind nobody."""
    above: Level | None = None
    for passage in found:
        own = next((level for level, words in _LEVELS if re.search(words, passage.text)), None)
        if passage.kind in {"heading", "title", "definition"}:
            above = None
            yield None
        elif passage.kind == "text" and passage.text.rstrip().endswith(":"):
            above = own
            yield None
        else:
            yield (above if passage.kind == "point" and not passage.is_coded else None) or own


def _spelled(passage: Passage, level: Level | None) -> str:
    """The passage as a clause of the text; what is nested in it stays below it, indented."""
    if passage.kind not in {"point", "text"} or not passage.code or level is None:
        return ""
    lines = [line for line in passage.text.split("\n") if line.strip()]
    if passage.is_coded:
        return "\n".join([f"{passage.code} {re.sub('^SHALL', 'MUST', lines[0])}", *lines[1:]])
    return "\n".join(
        [f"{passage.code} {level} {lines[0]}", *(line if line[0].isspace() else f"   {line}" for line in lines[1:])]
    )


def _to_dict(passage: Passage, clause: Clause | None, level: Level | None) -> dict[str, Any]:
    return {
        "code": passage.code,
        "level": clause.level.value if clause else level and level.value,
        "binds": list(clause.binds) if clause else [],
        "basis": [
            {"relation": each.relation.value, "source": each.instrument, "article": each.article}
            for each in (clause.bases if clause else ())
        ],
        "text": clause.words if clause and passage.is_coded else passage.shown,
    }


def _refused(found: Sequence[Passage], text: str) -> Iterator[dict[str, Any]]:
    """What cannot be kept as it stands."""
    if len(text) > LONGEST:
        yield _refuse(1, _("The text has more than %(most)s characters. Import it chapter by chapter.", most=LONGEST))
    if all(each.kind in {"heading", "title"} for each in found):
        yield _refuse(1, _("There is no text below the title."))
    taken: dict[str, int] = {}
    series = {
        each.code[: each.code.index("-") + 1] for each in found if each.code and each.is_coded and "-" in each.code
    }
    for passage in found:
        like = _LIKE_CODE.match(passage.text)
        if like and like["series"] in series:
            yield _refuse(passage.line, _("%(code)s needs MUST, SHOULD or MAY after its code.", code=like[0].strip()))
        if passage.kind == "point" and passage.code:
            first = taken.setdefault(passage.code, passage.line)
            if first != passage.line:
                yield _refuse(passage.line, _("%(code)s is already in line %(line)s.", code=passage.code, line=first))
        if passage.is_coded:
            yield from _sources(passage)


def _sources(passage: Passage) -> Iterator[dict[str, Any]]:
    if not _LEVEL.match(passage.text):
        yield _refuse(passage.line, _("%(code)s needs MUST, SHOULD or MAY after its code.", code=passage.code))
    for source in _SOURCE.finditer(passage.text):
        if source["relation"].strip() not in set(Relation):
            yield _refuse(passage.line, _("Begin %(source)s with: %(all)s.", source=source[0], all=list(Relation)))


def _refuse(line: int, why: str) -> dict[str, Any]:
    return {"line": line, "why": why}
