"""The stored text of a standard, paragraph by paragraph, and what a new edition changes. Pure."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import lru_cache

from govern import texts
from govern.kernel.messages import gettext as _
from govern.standards.rules.clauses import (
    CODES,
    Clause,
    Level,
    levels_in,
    propose_level,
    quote,
    read_clause,
    unquote,
    write_clause,
)
from govern.texts.asides import Aside, Why
from govern.texts.markers import read_marker, without_marker

_NOTE = re.compile(r"NOTE((?:\n>.*)+)")
_ASIDE = re.compile(rf"\n*^ASIDE ({'|'.join(Why)})$((?:\n>.*)*)", re.MULTILINE)
SHORT = 80


class Kind(StrEnum):
    """Only a clause binds."""

    HEADING = "heading"
    CLAUSE = "clause"
    EXPLANATION = "explanation"


@dataclass(frozen=True, slots=True)
class Block:
    """``text``: the author's Markdown; ``stored``: the passage that holds it."""

    kind: Kind
    text: str
    stored: str
    clause: Clause | None = None

    @property
    def words(self) -> str:
        """What it says, in one line."""
        return self.clause.words if self.clause else " ".join(texts.plain(self.text).split())

    @property
    def mark(self) -> str:
        """What tells that it is still the paragraph that somebody saw."""
        return texts.hash_of(self.stored)[:12]

    @property
    def is_note(self) -> bool:
        return _NOTE.fullmatch(self.stored) is not None


def heading(words: str, rank: int = 2) -> Block:
    words = " ".join(words.split())
    return Block(Kind.HEADING, words, f"{'#' * min(rank, 6)} {words}")


def clause_block(clause: Clause) -> Block:
    return Block(Kind.CLAUSE, clause.written or clause.words, write_clause(clause), clause)


def explanation(words: str, *, confirmed: bool = False) -> Block:
    """``confirmed``: it binds nobody, whatever it sounds like."""
    is_like_notation = any(
        texts.is_coded(each.text) or each.text.startswith(("NOTE", "ASIDE", CODES)) for each in texts.split(words)
    )
    is_note = is_like_notation or (confirmed and sounds_binding(words))
    return Block(Kind.EXPLANATION, words, "\n".join(["NOTE", *quote(words)]) if is_note else words)


def sounds_binding(words: str) -> bool:
    return any(level.is_binding for level in levels_in(words))


def read_block(passage: str, section: str = "") -> Block:
    if clause := read_clause(passage.strip(), section):
        return replace(clause_block(clause), stored=passage.strip())
    if note := _NOTE.fullmatch(passage):
        return Block(Kind.EXPLANATION, unquote(note[1]), passage)
    if signs := re.match(r"\s*#{1,6}\s+", passage):
        return Block(Kind.HEADING, passage[signs.end() :], passage)
    return Block(Kind.EXPLANATION, passage, passage)


@lru_cache(maxsize=64)
def read_blocks(text: str) -> tuple[Block, ...]:
    """Return every paragraph in its order. Words that lead to clauses stand before the first of them."""
    text, found, shown = without_asides(text), list[Block](), set[str]()
    for passage in texts.split(text):
        if passage.text.startswith(CODES):
            continue
        block = read_block(text[text.rfind("\n", 0, passage.start) + 1 : passage.end], passage.section)
        lead = block.clause.lead if block.clause else ""
        if lead and lead not in shown:
            found.append(explanation(lead))
        if block.kind is Kind.HEADING:
            shown.clear()
        shown.update((lead, block.text.strip()))
        found.append(block)
    return tuple(found)


def write_blocks(blocks: Sequence[Block], asides: Iterable[Aside] = ()) -> str:
    """Return the stored text. Words that lead to a clause are stored in it, so that it is amended and quoted whole."""
    passages, shown = [], set[str]()
    for block, after in zip(blocks, [*blocks[1:], None], strict=False):
        text = block.text.strip()
        leads = block.kind is Kind.EXPLANATION and after and after.clause and after.clause.lead == text
        if not leads or text in shown:  # as read_blocks puts it back
            passages.append(block.stored)
        if block.kind is Kind.HEADING:
            shown.clear()
        shown.add(text)
    named = ("\n".join([f"ASIDE {why}", *quote(words)]) for why, words in asides)
    return "\n\n".join([*passages, *named]).strip()


def read_asides(text: str) -> list[Aside]:
    return [Aside(Why(why), unquote(words)) for why, words in _ASIDE.findall(text)]


def without_asides(text: str) -> str:
    return _ASIDE.sub("", text)


def find_lead(blocks: Sequence[Block], at: int) -> str:
    """Return the words that lead to the point at this place; "" where there are none."""
    own = blocks[at].clause
    if own and own.written:
        return own.lead
    if not own and not read_marker(blocks[at].text.strip()):
        return ""
    for before in reversed(blocks[:at]):
        if before.clause and before.clause.written:
            return before.clause.lead
        if before.kind is not Kind.CLAUSE and before.words.endswith(":"):
            return before.text.strip()
        if before.kind is Kind.HEADING or not (before.clause or read_marker(before.text.strip())):
            break
    return ""


def as_kind(blocks: Sequence[Block], at: int, kind: Kind, free_code: str) -> Block:
    """Return the paragraph at this place as one of another kind, with all its words."""
    block = blocks[at]
    if kind is Kind.CLAUSE:
        words, lead = block.text.strip(), find_lead(blocks, at)
        marker, taken = read_marker(words), {each.clause.code for each in blocks if each.clause}
        own = marker.label if marker and "." in marker.label and marker.label not in taken else free_code
        level = propose_level(without_marker(words), lead) or Level.MUST
        return clause_block(block.clause or Clause(own, level, "").worded(words, lead))
    more = (block.clause.why, block.clause.judged, block.clause.proof) if block.clause else ()
    words = "\n".join(filter(None, (block.text, *more)))
    return heading(words) if kind is Kind.HEADING else explanation(words, confirmed=True)


def put_block(blocks: Sequence[Block], at: int, new: Sequence[Block]) -> list[Block]:
    """Return the text with others in the place of one paragraph; clauses that it leads to get its new words."""
    found = [*blocks[:at], *new, *blocks[at + 1 :]]
    old = blocks[at].text.strip() if at < len(blocks) and not blocks[at].clause else None
    lead = new[0].text.strip() if new and not new[0].clause else ""
    for place, block in enumerate(found[at + len(new) :], at + len(new)):
        if block.kind is Kind.HEADING or block.text.strip() == old:
            break
        if block.clause and block.clause.lead == old:
            found[place] = clause_block(block.clause.worded(block.clause.written, lead))
    return found


def stray_duties(blocks: Sequence[Block]) -> list[Block]:
    """Return the explanations that sound like a duty or a ban and lead to no clause."""
    leads = {block.clause.lead for block in blocks if block.clause}
    return [
        block
        for block in blocks
        if block.kind is Kind.EXPLANATION and block.text.strip() not in leads and sounds_binding(block.text)
    ]


def turned_round(blocks: Sequence[Block]) -> list[Clause]:
    """Return the clauses whose level says the opposite of their words, or of those that lead to them."""
    found = []
    for at, block in enumerate(blocks):
        if (clause := block.clause) is None:
            continue
        words = without_marker(block.text)
        if not clause.written and re.match(r"(?i)(?:not|never)\b", words):
            words = f"{clause.level} {words}"
        lead = without_marker(find_lead(blocks, at))
        is_denied = any(level.is_negative for level in levels_in(lead)[:1])
        said = {True} if is_denied else {level.is_negative for level in levels_in(f"{lead} {words}")}
        if said and clause.level.is_negative not in said:
            found.append(clause)
    return found


def faults_in_blocks(blocks: Sequence[Block]) -> Iterator[str]:
    """Yield a sentence for each duty outside a clause that nobody confirmed, and each level against its words."""
    for block in stray_duties(blocks):
        if not block.is_note:
            words = block.words if len(block.words) <= SHORT else f"{block.words[:SHORT]}…"
            yield _("“%(words)s” sounds like a duty, but it is not in a clause. Nobody would answer it.", words=words)
    for clause in turned_round(blocks):
        yield _("The level of %(code)s says the opposite of its words. Choose another level.", code=clause.code)


MOST_PAIRS = 40_000
"""Paragraphs left over in one edition times those in the other, above which like words are not looked for."""
MOSTLY = 0.5
_NAMED = r"(?i:clauses?|sections?|points?|rules?|articles?|cláusulas?|pontos?|artigos?|n\.?º|números?)\s+"


@dataclass(frozen=True, slots=True)
class Change:
    """A paragraph of the earlier edition beside the same one of the later; None where it is new or gone."""

    old: Block | None
    new: Block | None


def pair(old: Sequence[Block], new: Sequence[Block]) -> dict[int, int]:
    """Return for each place in the later text the place in the earlier: with the same or like words."""
    found: dict[int, int] = {}
    _pair_by(old, new, found, lambda block: (block.kind, _code(block), block.words))
    _pair_by(old, new, found, lambda block: (block.kind, block.words))
    taken = set(found.values())
    left = {at: set(block.words.casefold().split()) for at, block in enumerate(old) if at not in taken}
    right = {at: set(block.words.casefold().split()) for at, block in enumerate(new) if at not in found}
    if len(left) * len(right) <= MOST_PAIRS:
        shares = [
            (_code(old[a]) == _code(new[b]), share, a, b)
            for a, one in left.items()
            for b, two in right.items()
            if old[a].kind is new[b].kind and (share := len(one & two) / max(len(one | two), 1)) >= MOSTLY
        ]
        for _same_code, _share, a, b in sorted(shares, key=lambda each: each[1] + each[0] / 4, reverse=True):
            if a not in taken and b not in found:
                found[b] = a
                taken.add(a)
    return found


def _code(block: Block) -> str:
    return block.clause.code if block.clause else ""


def _pair_by(old: Sequence[Block], new: Sequence[Block], found: dict[int, int], key: Callable[[Block], object]) -> None:
    taken, waiting = set(found.values()), dict[object, list[int]]()
    for at, block in enumerate(old):
        if at not in taken and key(block):
            waiting.setdefault(key(block), []).append(at)
    for at, block in enumerate(new):
        if at not in found and waiting.get(key(block)):
            found[at] = waiting[key(block)].pop(0)


@lru_cache(maxsize=32)
def list_changes(old_text: str, new_text: str) -> tuple[Change, ...]:
    """Return what is new or differs in the order of the later text, then what is gone. Layout is no change."""
    old, new = _own(read_blocks(old_text)), _own(read_blocks(new_text))
    found = pair(old, new)
    _pair_by(old, new, found, _code)
    both = [Change(old[found[at]] if at in found else None, block) for at, block in enumerate(new)]
    gone = [Change(old[at], None) for at in sorted({*range(len(old))} - {*found.values()})]
    return (*(each for each in both if _said(each.old) != _said(each.new)), *gone)


def _own(blocks: Sequence[Block]) -> list[Block]:
    """Without the words that lead to clauses: a change of these shows in the clauses."""
    leads = {block.clause.lead for block in blocks if block.clause}
    return [block for block in blocks if block.kind is not Kind.EXPLANATION or block.text.strip() not in leads]


def _said(block: Block | None) -> object:
    if block and block.clause:
        return replace(block.clause, section="", written="", lead="")
    return block and block.words


def lost_references(changes: Sequence[Change], new_text: str) -> Iterator[tuple[Block, str]]:
    """Yield each paragraph that names a clause which is gone or has another code now, with the code that it names."""
    blocks = read_blocks(new_text)
    gone = {_code(each.old) for each in changes if each.old} - {_code(block) for block in blocks} - {""}
    for code in sorted(gone):
        before = r"(?<![\w.-])" if code[0].isalpha() else _NAMED
        named = re.compile(rf"{before}{re.escape(code)}(?![\w-]|\.\w)")
        yield from ((block, code) for block in blocks if block.kind is not Kind.HEADING and named.search(block.stored))
