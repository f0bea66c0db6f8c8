"""A standard as people have it, read into headings, clauses and explanations. Pure.

The reader only proposes, and changes no word. A clause gets the number it has: point b below "3.2.1 Keys" is 3.2.1.b.
One without a number of its own gets a code such as C-01.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any
from unicodedata import normalize

from govern import texts
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.standards.rules import blocks
from govern.standards.rules.blocks import Block, Kind, pair
from govern.standards.rules.clauses import CODES, Clause, Level, Relation, is_code, levels_in, next_code, propose_level
from govern.texts.asides import Aside, Brought, Why
from govern.texts.markers import ARTICLE, BULLET, CHAPTER, DOTTED, without_marker
from govern.texts.outline import Paragraph, read_outline

LONGEST = 100_000
"""Signs of a text that can be voted on."""
LONGEST_STORED = 400_000
"""The same with the notation, which repeats sources and the words that lead to a clause."""
SHORTEST_LINE = 25
"""Signs that the lines of the longest text have on average; with more lines it has too many paragraphs."""
MOST_PARAGRAPHS = 2000
MOST_CLAUSES = 900
_EDITION = re.compile(r"\b(?:version|edition|versão|edição)\b\W{0,3}(\d+(?:\.\d+)*)", re.IGNORECASE)
_HEAD = re.compile(r"---[ \t]*\n((?:[\w-]+:.*\n)(?:.*\n){0,98}?)(?:---|\.\.\.)[ \t]*(?:\n|$)")
_HEAD_FIELD = re.compile(r"^(title|code|edition|version):[ \t]*(.+)$", re.IGNORECASE | re.MULTILINE)
_SOURCE = re.compile(r"\[(?P<relation>[^\[\]:]+)(?=[:\]])[^\[\]]*\](?!\()")
_LIKE_CODE = re.compile(r"(?P<series>[A-Z]{1,3}-)\d{1,3}\s")
_TERM = re.compile(r"(\*\*|__)(?P<term>[^*_]+?)\s*(?::\s*\1|\1\s*:|\1(?=\s+means\b))")
_DEFINITIONS = re.compile(r"(?i)\b(?:definitions|glossary|definições|glossário)(?: (?:and|e) \w+)?\W*$")
_DEFINES = re.compile(r"(?i)\bshall mean\b|\bto be interpreted as described\b")
_CHOICE = re.compile(r"(?i)\b(?:one (?:or more )?of|either|uma? d[oa]s)\b[^.]{0,80}$|\b(?:or|ou)\W*$")
_QUALIFIES = re.compile(
    r"(?i)except\b|unless\b|provided that\b|excep?tua|exce[pt]+o\b|salvo\b"
    r"|(?:however, )?(?:this|that|it|the above|o disposto n|ist?s?o|est[ae]|tal)[^.]{0,60}?"
    r"(?:does not apply|do not apply|applies only|only applies|não se aplica|só se aplica|não é aplicável)"
)
"""How a paragraph begins that narrows the clause above it."""
_LAST_SENTENCE = re.compile(r"(.*[a-zà-ÿ)]{3}[.!?])\s+([A-ZÀ-Ý].*)", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Reading:
    """What was understood. ``refused``: line and reason of what is unclear in a file written in the notation.

    ``uncoded``: the blocks before clauses without a number got their codes.
    """

    title: str
    code: str
    edition: str
    blocks: Sequence[Block]
    uncoded: Sequence[Block] = ()
    asides: Sequence[Aside] = ()
    passages: list[dict[str, Any]] = field(default_factory=list)
    refused: list[dict[str, Any]] = field(default_factory=list)

    @property
    def text(self) -> str:
        return blocks.write_blocks(self.blocks, self.asides)

    @property
    def report(self) -> dict[str, Any]:
        """The same as ``govern import standard --json`` prints it."""
        told = {name: getattr(self, name) for name in ("title", "edition", "passages", "refused")}
        return told | {"asides": [{"why": why.value, "text": words} for why, words in self.asides]}

    def following(self, earlier: str) -> "Reading":
        """Return the same in the place of a stored text, whose clauses hand on their codes, sources and proofs."""
        return replace(self, blocks=_with_codes(self.uncoded, blocks.read_blocks(earlier)))

    def check(self) -> None:
        """Raise InputError with each line that was refused."""
        if self.refused:
            raise InputError([_("Line %(line)s: %(why)s", line=each["line"], why=each["why"]) for each in self.refused])


def read_standard(brought: Brought | str) -> Reading:
    """Return what a text proposes, however it was written down."""
    text, asides = Brought(brought) if isinstance(brought, str) else brought
    text = "\n".join(normalize("NFC", text).removeprefix("\ufeff").splitlines()).rstrip()
    head = _HEAD.match(text)
    said = {name.lower(): value.strip("\"' ") for name, value in _HEAD_FIELD.findall(head[1] if head else "")}
    if head:
        text = "\n" * head[0].count("\n") + text[head.end() :]
        rest = _HEAD_FIELD.sub("", head[1]).strip()
        asides += (Aside(Why.PROPERTIES, rest),) if rest else ()
    too_long = _refuse(1, _("The text has more than %(most)s characters. Import it chapter by chapter.", most=LONGEST))
    longest = LONGEST_STORED if "code" in said else LONGEST
    if len(text) > longest or sum(map(bool, text.split("\n"))) > longest // SHORTEST_LINE:
        return Reading(said.get("title", ""), "", "1.0", [], refused=[too_long if len(text) > longest else _too_many()])
    outline, feet = read_outline(text, levels_in)
    reader = _Reader(outline)
    found = reader.read(outline)
    if not any(block.clause for block in found):
        reader = _Reader(outline, numbered=Level.MUST)
        found = reader.read(outline)
    refused = [*_refused(outline), *_unfit(found)]
    if len(blocks.write_blocks(found, asides)) > LONGEST_STORED:
        refused.append(too_long)
    coded = _with_codes(found, ())
    top = [each.text for each in outline[:3] if not each.marker and not levels_in(each.text)]
    numbered = _EDITION.search("\n".join([head[1] if head else "", *top]))
    is_titled = outline and outline[0].rank and not outline[0].marker
    return Reading(
        title=said.get("title") or (texts.plain(outline[0].text).strip() if is_titled else ""),
        code=said.get("code", ""),
        edition=said.get("edition") or said.get("version") or (numbered[1] if numbered else "1.0"),
        blocks=coded,
        uncoded=found,
        asides=[*asides, *feet],
        passages=[
            _to_dict(*each) for each in zip(coded, reader.names, strict=True) if each[0].kind is not Kind.HEADING
        ],
        refused=sorted(refused, key=lambda each: int(each["line"])),
    )


def write_standard(title: str, code: str, edition: str, text: str) -> str:
    """A standard as a file that ``read_standard`` reads back."""
    said = {"title": title, "code": code, "edition": edition}
    return "\n".join(["---", *(f'{name}: "{value}"' for name, value in said.items()), "---", "", text])


class _Reader:
    """Goes through the outline once. ``numbered``: the level of numbered paragraphs whose words propose none."""

    def __init__(self, outline: Sequence[Paragraph], numbered: Level | None = None) -> None:
        self.numbered = numbered
        self.taken = {each.text.split()[0] for each in outline if each.is_stored}
        self.found: list[Block] = []
        self.names: list[str | None] = []
        """What people call each block that is no clause: the number of its place, or the term that it defines."""
        self.defines = False

    def read(self, outline: Sequence[Paragraph]) -> list[Block]:
        number, lead, last = "", "", None
        for each, label in _labelled(outline):
            if each.rank:
                is_subtitle = last is not None and last.rank and not each.marker
                number = label if label[:1].isdigit() else number if is_subtitle else ""
                lead = " ".join(each.text.split()) if levels_in(each.text) else ""
                self.defines = bool(_DEFINITIONS.search(each.text))
                self._add(blocks.heading(each.text, each.rank))
            elif each.is_stored or each.text.startswith(CODES):
                self._add(_stored(each.text))
            elif (above := self._narrowed_by(each)) is not None:
                written = "\n".join([above.written, *each.lines()]).strip()
                self.found[-1] = blocks.clause_block(above.worded(written, above.lead))
            else:
                lead = lead if each.marker else ""
                self._propose(each, _code(number, each, label), "" if _is_sentence(each) else lead)
            last = each
        return self.found

    def _narrowed_by(self, paragraph: Paragraph) -> Clause | None:
        """The clause to which an exception belongs, so that whoever answers it reads both."""
        above = self.found[-1].clause if self.found else None
        narrows = _QUALIFIES.match(texts.plain(without_marker(paragraph.text))) and not levels_in(paragraph.text)
        return above if above and above.written and narrows else None

    def _add(self, block: Block, name: str | None = None) -> None:
        self.found.append(block)
        self.names.append(name or None)

    def _propose(self, paragraph: Paragraph, code: str, lead: str, depth: int = 0) -> None:
        text, points = paragraph.text, paragraph.points
        level = propose_level(without_marker(text), without_marker(lead))
        if level is None and paragraph.marker and paragraph.marker.style != BULLET:
            level = self.numbered
        term = None if paragraph.marker else _TERM.match(text)
        if paragraph.is_table and level and not self.defines:
            for row, label in _labelled(read_outline(_rows(text), lambda _words: True)[0]):
                self._propose(row, _code(code, row, label), lead)
        elif self.defines or _DEFINES.search(text):
            self._add(blocks.explanation("\n".join(paragraph.lines()), confirmed=True), term and term["term"].strip())
        elif level is None:
            self._add(blocks.explanation("   " * depth + text), term["term"].strip() if term else code)
            self._points(points, code, text if text.endswith(":") else "", depth + bool(paragraph.marker))
        elif points and not paragraph.marker and not lead and _leads_to_clauses(paragraph, level):
            self._lead(paragraph, code)
        elif paragraph.leads or propose_level("", lead) or not any(levels_in("\n".join(it.lines())) for it in points):
            whole = "\n".join(paragraph.lines()).strip()
            below = propose_level(without_marker(whole), without_marker(lead))
            self._clause(
                code, level if paragraph.leads and points and level.is_binding else below or level, whole, lead
            )
        else:
            self._clause(code, level, text, lead)
            self._points(points, code, "", 0)

    def _lead(self, paragraph: Paragraph, code: str) -> None:
        """The last sentence leads to the points; a duty before it is a clause of its own."""
        lead, parts = paragraph.text, _LAST_SENTENCE.fullmatch(paragraph.text)
        if parts and (level := propose_level(parts[1])):
            self._clause(code, level, parts[1], "")
            lead = parts[2]
        self._add(blocks.explanation(lead), code)
        self._points(paragraph.points, code, lead, 0)

    def _points(self, points: Sequence[Paragraph], code: str, lead: str, depth: int) -> None:
        ended = False
        for each, label in _labelled(points):
            is_alone = ended and _is_sentence(each) and propose_level(lead) is not None
            self._propose(each, _code(code, each, label), "" if is_alone else lead, depth)
            ended = each.text.endswith(".")

    def _clause(self, code: str, level: Level, written: str, lead: str) -> None:
        code = code if is_code(code) and code not in self.taken else ""
        self.taken.add(code)
        self._add(blocks.clause_block(Clause(code, level, "").worded(written, lead)))


def _is_sentence(point: Paragraph) -> bool:
    """Whether a point says by itself how far it binds, and needs no words that lead to it."""
    words = texts.plain(without_marker(point.text))
    return words[:1].isupper() and bool(levels_in(words.partition(". ")[0]))


def _labelled(paragraphs: Sequence[Paragraph]) -> Iterator[tuple[Paragraph, str]]:
    """Each with its own number. Markdown counts on where every point says "1."."""
    ones = 0
    for each in paragraphs:
        label = each.marker.label if each.marker and each.marker.style != CHAPTER else ""
        ones = ones + 1 if label == "1" and not each.rank else 0
        yield each, str(ones) if ones else label


def _code(above: str, paragraph: Paragraph, label: str) -> str:
    if paragraph.marker is None:
        return above
    return label if paragraph.marker.style in {ARTICLE, DOTTED} or not label else f"{above}.{label}".lstrip(".")


def _leads_to_clauses(lead: Paragraph, level: Level) -> bool:
    """Whether each point binds by itself: not where one of them is enough, nor where they are no list."""
    is_choice = any(_CHOICE.search(each.text[-200:]) for each in (lead, *lead.points))
    return all(each.marker for each in lead.points) and (level.is_negative or not is_choice)


def _rows(table: str) -> str:
    """A table of duties as one paragraph a row."""
    rows = [[cell.strip() for cell in re.split(r"(?<!\\)\|", row) if cell.strip(" :-")] for row in table.split("\n")]
    begun = [[f"{row[0]} {row[1]}", *row[2:]] if row[1:] and row[0][0].isdigit() else row for row in rows if row]
    return "\n\n".join(" · ".join(row) for row in begun)


def _stored(passage: str) -> Block:
    """A passage in the notation stays as it is, but SHALL is MUST, and a ban is one."""
    block = blocks.read_block(re.sub(r"^(\S+\s+)SHALL\b", r"\1MUST", passage))
    clause = block.clause
    if clause and blocks.turned_round([block]):
        words = f"{passage.split()[1]} {clause.words}" if re.match(r"(?i)not\b|never\b", clause.words) else block.text
        level = propose_level(words, clause.lead) or clause.level
        return blocks.clause_block(replace(clause, level=level).worded(words, clause.lead))
    return block


def _with_codes(found: Sequence[Block], earlier: Sequence[Block]) -> list[Block]:
    """Give each clause a code, and what its earlier self had beside the words."""
    same, done = pair(earlier, found), list[Block]()
    taken = {block.clause.code for block in found if block.clause}
    used = taken | {block.clause.code for block in earlier if block.clause}
    free = free_code(used)
    for at, block in enumerate(found):
        clause, was = block.clause, earlier[same[at]].clause if at in same else None
        if clause is None or not clause.written:
            done.append(earlier[same[at]] if at in same and earlier[same[at]].text == block.text and not was else block)
            continue
        code = clause.code or (was.code if was and was.code not in taken else free)
        free = next_code([free]) if code == free else free
        taken.add(code)
        if was and not (clause.bases or clause.binds):
            level = was.level if was.written and was.words == clause.words else clause.level
            clause = replace(was, level=level).worded(clause.written, clause.lead)
        done.append(blocks.clause_block(replace(clause, code=code)))
    return done


def free_code(taken: set[str]) -> str:
    """Return the next code of the series with letters that a text has, or C-01."""
    return next_code(sorted(code for code in taken if code[:1].isalpha())) or "C-01"


def _to_dict(block: Block, name: str | None) -> dict[str, Any]:
    clause = block.clause
    return {
        "code": clause.code if clause else name,
        "level": clause.level.value if clause else None,
        "binds": list(clause.binds) if clause else [],
        "basis": [
            {"relation": each.relation.value, "source": each.instrument, "article": each.article}
            for each in (clause.bases if clause else ())
        ],
        "text": block.words,
    }


def _unfit(found: Sequence[Block]) -> Iterator[dict[str, Any]]:
    if all(block.kind is Kind.HEADING or block.text.startswith(CODES) for block in found):
        yield _refuse(1, _("There is no text below the title."))
    if len(found) > MOST_PARAGRAPHS or sum(block.kind is Kind.CLAUSE for block in found) > MOST_CLAUSES:
        yield _too_many()


def _too_many() -> dict[str, Any]:
    most = {"paragraphs": MOST_PARAGRAPHS, "clauses": MOST_CLAUSES}
    return _refuse(1, _("A text can have %(paragraphs)s paragraphs and %(clauses)s clauses. Split it.", **most))


def _refused(outline: Sequence[Paragraph]) -> Iterator[dict[str, Any]]:
    """What is unclear in passages that are written in the notation."""
    taken: dict[str, int] = {}
    series = {like["series"] for each in outline if each.is_stored and (like := _LIKE_CODE.match(each.text))}
    for each in outline:
        code, like = each.text.split()[0], _LIKE_CODE.match(each.text)
        clause = _stored(each.text).clause if each.is_stored else None
        if clause is None:
            if like and like["series"] in series and not each.rank:
                yield _refuse(each.line, _("%(code)s needs MUST, SHOULD or MAY after its code.", code=code))
            continue
        if (first := taken.setdefault(code, each.line)) != each.line:
            yield _refuse(each.line, _("%(code)s is already in line %(line)s.", code=code, line=first))
        for source in _SOURCE.finditer(clause.words if like and not clause.written else ""):
            yield _refuse(each.line, _("Begin %(source)s with: %(all)s.", source=source[0], all=list(Relation)))


def _refuse(line: int, why: str) -> dict[str, Any]:
    return {"line": line, "why": why}
