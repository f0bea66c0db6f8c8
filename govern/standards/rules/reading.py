"""A standard as people have it, read into headings, clauses and explanations. Pure.

The reader changes no word. What is not written in the notation stays open for the drafter.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any
from unicodedata import normalize

from govern import texts
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.standards.rules import blocks
from govern.standards.rules.blocks import Block, Kind
from govern.standards.rules.choices import settle
from govern.standards.rules.clauses import CODES, Relation
from govern.standards.rules.correcting import Corrector
from govern.standards.rules.corrections import LineCorrection, follow
from govern.standards.rules.dividing import divide, read_stored
from govern.standards.rules.inheriting import inherit
from govern.standards.rules.levels import levels_in, states_level
from govern.standards.rules.proposals import list_audiences
from govern.standards.rules.revision_notes import without_notes
from govern.standards.rules.sections import codes_by_place, renumber
from govern.texts.asides import Aside, Brought, Why
from govern.texts.limits import too_long, too_many_paragraphs
from govern.texts.outline import Paragraph, read_outline
from govern.voting.votes.rules.main_document import LONGEST_DOCUMENT, check_typed
from govern.words import any_of, words_of

LONGEST = LONGEST_DOCUMENT
LONGEST_STORED = 1_000_000
"""Signs of a text with the notation, which repeats sources and the words that lead to a clause."""
SHORTEST_LINE = 40
"""Signs that the lines of the longest text have on average."""
MOST_PARAGRAPHS = 5000
_EDITION = re.compile(rf"\b{any_of(words_of('texts')['edition'])}\b\W{{0,5}}(\d+(?:\.\d+)*)")
_HEAD = re.compile(r"(?:---|\+{3})[ \t]*\n([\w-]+(?::| ?=).*\n(?:.*\n){0,98}?)(?:---|\.{3}|\+{3})[ \t]*(?:\n|$)")
"""The front matter of a Markdown file, in YAML or TOML."""
_HEAD_FIELD = re.compile(r"^(title|code|edition|version)(?::| ?=)[ \t]*(.+)$", re.IGNORECASE | re.MULTILINE)
_SOURCE = re.compile(r"\[(?P<relation>[^\[\]:]+)(?=[:\]])[^\[\]]*\](?!\()")
_TERM = re.compile(r"(\*\*|__)(?P<term>[^*_]+?)(?:(?<!\s)\s+)?(?::\s*\1|\1\s*:|\1(?=\s+means\b))")
_LIKE_CODE = re.compile(r"(?P<series>[A-Z]{1,3}-)\d{1,3}\s")


@dataclass(frozen=True, slots=True)
class Reading:
    """What was understood. ``refused``: line and reason of what is unclear in a file written in the notation.

    ``passages``: the paragraphs as they would be if the proposals were confirmed for every member.
    ``stated_edition``: the version that the text names, "" if it names none.
    """

    title: str
    code: str
    stated_edition: str
    blocks: Sequence[Block]
    asides: Sequence[Aside] = ()
    passages: list[dict[str, Any]] = field(default_factory=list)
    refused: list[dict[str, Any]] = field(default_factory=list)

    @property
    def edition(self) -> str:
        return self.stated_edition or "1.0"

    @property
    def text(self) -> str:
        return blocks.write_blocks(self.blocks, self.asides)

    @property
    def report(self) -> dict[str, Any]:
        """The reading as ``govern import standard --json`` prints it."""
        return {
            "title": self.title,
            "edition": self.edition,
            "passages": self.passages,
            # Whom the text binds is asked in the draft. The key belongs to the released format.
            "questions": [],
            "refused": self.refused,
            "asides": [{"why": why.value, "text": words} for why, words in self.asides],
        }

    def following(self, earlier: str, in_force: str = "", corrections: Sequence[LineCorrection] = ()) -> Reading:
        """Return the same in the place of a stored text, whose clauses hand on their codes, sources and proofs.

        The ``corrections`` of an earlier file are made again, or each would show as a change.
        """
        corrector = Corrector(self.blocks)
        corrector.repeat(corrections)
        corrected = renumber(self.blocks, corrector.blocks, set()) if corrections else self.blocks
        found = inherit(corrected, blocks.read_blocks(earlier), blocks.read_blocks(in_force))
        return replace(self, blocks=found, asides=[*self.asides, *follow(corrector.corrections, corrected, found)])

    def check(self) -> None:
        """Raise InputError with each line that was refused."""
        if self.refused:
            faults = [_("Line %(line)s: %(why)s", line=refusal["line"], why=refusal["why"]) for refusal in self.refused]
            raise InputError(faults)


def read_standard(brought: Brought | str) -> Reading:
    """Return the headings, clauses and explanations that a text proposes, however it was written down."""
    if isinstance(brought, str):
        brought = Brought(brought)
    text = normalize("NFC", brought.text).removeprefix("\ufeff")
    text = "\n".join(text.splitlines()).rstrip()
    # A version of a motion may be downloaded and brought back. Its notes are written anew.
    text = without_notes(text)
    check_typed(text)
    front_matter, text = _cut_front_matter(text)
    fields = {name.lower(): value.strip("\"' ") for name, value in _HEAD_FIELD.findall(front_matter)}
    asides = list(brought.asides)
    if other_properties := _HEAD_FIELD.sub("", front_matter).strip():
        asides.append(Aside(Why.PROPERTIES, other_properties))
    # A file with a code was exported from here, and the notation makes it longer than its text.
    longest = LONGEST_STORED if "code" in fields else LONGEST
    if refusal := _check_length(text, longest):
        return Reading(title=fields.get("title", ""), code="", stated_edition="", blocks=[], refused=[refusal])

    outline, page_feet = read_outline(text, states_level)
    if refusal := _check_outline(outline):
        return Reading(title=fields.get("title", ""), code="", stated_edition="", blocks=[], refused=[refusal])
    is_exported = "code" in fields and any(paragraph.is_stored for paragraph in outline)
    found = divide(outline, is_exported=is_exported)
    refused = [*_notation_refusals(outline), *_size_refusals(found, asides)]
    return Reading(
        title=fields.get("title") or _find_title(outline),
        code=fields.get("code", ""),
        stated_edition=fields.get("edition") or fields.get("version") or _find_edition(front_matter, outline),
        blocks=found,
        asides=[*asides, *page_feet],
        passages=_report_passages(found),
        refused=sorted(refused, key=lambda refusal: int(refusal["line"])),
    )


def as_outlined(brought: Brought) -> Brought:
    """Return a text as Markdown with the headings and paragraphs that are found in it, however it was laid out."""
    text = "\n".join(normalize("NFC", brought.text).splitlines())
    front_matter, body = _cut_front_matter(text)
    outline, page_feet = read_outline(body, states_level)
    passages = [f"---\n{front_matter}---"] if front_matter else []
    for paragraph in outline:
        if paragraph.rank:
            passages.append(blocks.heading(paragraph.text, paragraph.rank).stored)
        else:
            # The points of a list that has words above it are passages of their own.
            depth = 0 if paragraph.marker else -1
            passages.append("\n".join(paragraph.lines(depth)).strip())
    return Brought("\n\n".join(passages), (*brought.asides, *page_feet))


def _cut_front_matter(text: str) -> tuple[str, str]:
    """Return the lines between the "---" at the top of a Markdown file ("" without), and the text without them."""
    head = _HEAD.match(text)
    if not head:
        return "", text
    # Empty lines take their place, so that a refusal names the line of the file.
    padding = "\n" * head[0].count("\n")
    return head[1], padding + text[head.end() :]


def _check_length(text: str, longest: int) -> dict[str, Any] | None:
    """Return the refusal of a text that has too many characters or lines to be read at all, or None."""
    if len(text) > longest:
        return _too_long()
    lines = [line for line in text.split("\n") if line]
    most_lines = longest // SHORTEST_LINE
    if len(lines) > most_lines:
        return _refusal(1, _("The text has more than %(most)s lines. Split it into chapters.", most=most_lines))
    return None


def _check_outline(outline: Sequence[Paragraph]) -> dict[str, Any] | None:
    """Return the refusal of a text with too many paragraphs or too long lead-ins, before its words are looked at."""
    if sum(paragraph.size for paragraph in outline) > MOST_PARAGRAPHS:
        return _too_many()
    repeated = 0
    articles_lead = 0
    for paragraph, following in zip(outline, [*outline[1:], None], strict=False):
        if paragraph.rank:
            articles_lead = 0
        repeated += articles_lead + len(paragraph.text) * len(paragraph.points)
        if following and paragraph.leads_to_article(following):
            articles_lead = len(paragraph.text)
    return _too_long_with_leads() if repeated > LONGEST_STORED else None


def _too_long_with_leads() -> dict[str, Any]:
    return _refusal(
        1,
        _(
            "The text is too long because Govern repeats the opening words of a list for each point in it. "
            "Split the text into parts."
        ),
    )


def _too_long() -> dict[str, Any]:
    return _refusal(1, too_long(LONGEST))


def _find_title(outline: Sequence[Paragraph]) -> str:
    """Return the first paragraph if it is a heading without a number, and otherwise ""."""
    if outline and outline[0].rank and not outline[0].marker:
        return texts.plain(outline[0].text).strip()
    return ""


def _find_edition(front_matter: str, outline: Sequence[Paragraph]) -> str:
    """Return the number after "Version" or "Edition" at the top of the text, or "". Clauses do not count."""
    top = [paragraph.text for paragraph in outline[:3] if not paragraph.marker]
    found = _EDITION.search(front_matter)
    return found[1] if found else find_stated_edition(top)


def find_stated_edition(paragraphs: Iterable[str]) -> str:
    """Return the first number after "Version" or "Edition" in a paragraph that is no duty, or ""."""
    found = _EDITION.search("\n".join(words for words in paragraphs if not levels_in(words)))
    return found[1] if found else ""


def write_standard(title: str, code: str, edition: str, text: str) -> str:
    """Return a standard as a file that ``read_standard`` reads back."""
    return f'---\ntitle: "{title}"\ncode: "{code}"\nedition: "{edition}"\n---\n\n{text}'


def _report_passages(found: Sequence[Block]) -> list[dict[str, Any]]:
    audiences = list_audiences(found, {})
    confirmed = {at: replace(audience, doubt="") for at, audience in audiences.items()}
    codes = codes_by_place(found)
    passages = []
    for at, block in enumerate(settle(found, confirmed, levels={}, taken=set())):
        if block.kind is not Kind.HEADING:
            term = _TERM.match(block.text)
            passages.append(_report_passage(block, term["term"].strip() if term else codes.get(at)))
    return passages


def _report_passage(block: Block, name: str | None) -> dict[str, Any]:
    """Return a paragraph as ``govern import standard --json`` prints it. ``name`` is for one that is no clause."""
    clause = block.clause
    if clause is None:
        return {
            "code": name,
            "level": None,
            "binds": [],
            "basis": [],
            "text": " ".join(texts.plain(block.text).split()),
        }
    sources = [
        {"relation": basis.relation.value, "source": basis.instrument, "article": basis.article}
        for basis in clause.bases
    ]
    return {
        "code": clause.code,
        "level": clause.nearest_level.value,
        "binds": list(clause.binds),
        "basis": sources,
        "text": block.words,
    }


def _size_refusals(found: Sequence[Block], asides: Sequence[Aside]) -> Iterator[dict[str, Any]]:
    if all(block.kind is Kind.HEADING or block.text.startswith(CODES) for block in found):
        yield _refusal(1, _("There is no text below the title."))
    if len(found) > MOST_PARAGRAPHS:
        yield _too_many()
    elif len(blocks.write_blocks(found, asides)) > LONGEST_STORED:
        yield _too_long_with_leads()


def _too_many() -> dict[str, Any]:
    return _refusal(1, too_many_paragraphs(MOST_PARAGRAPHS))


def _notation_refusals(outline: Sequence[Paragraph]) -> Iterator[dict[str, Any]]:
    """Yield a refusal for each slip in the passages that are written in the notation."""
    series_in_use = set()
    for paragraph in outline:
        if paragraph.is_stored and (like_code := _LIKE_CODE.match(paragraph.text)):
            series_in_use.add(like_code["series"])
    first_lines: dict[str, int] = {}
    for paragraph in outline:
        code = paragraph.text.split()[0]
        like_code = _LIKE_CODE.match(paragraph.text)
        clause = read_stored(paragraph.text).clause if paragraph.is_stored else None
        if clause is None:
            # "C-07 Rooms are cleaned", among clauses of the series "C-", was meant to be one too.
            if like_code and like_code["series"] in series_in_use and not paragraph.rank:
                yield _refusal(
                    paragraph.line, _("The code %(code)s must be followed by MUST, SHOULD or MAY.", code=code)
                )
            continue
        first_line = first_lines.setdefault(code, paragraph.line)
        if first_line != paragraph.line:
            yield _refusal(
                paragraph.line, _("The code %(code)s is already used on line %(line)s.", code=code, line=first_line)
            )
        if like_code and not clause.written:
            # Sources that were understood are no longer among the words, so a bracket that is left is a misspelt one.
            for source in _SOURCE.finditer(clause.words):
                why = _("%(source)s must begin with one of these: %(all)s.", source=source[0], all=list(Relation))
                yield _refusal(paragraph.line, why)


def _refusal(line: int, why: str) -> dict[str, Any]:
    return {"line": line, "why": why}
