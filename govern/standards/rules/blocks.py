"""The stored text of a standard, paragraph by paragraph. Pure."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import lru_cache

from govern import texts
from govern.standards.rules.clauses import CODES, Basis, Clause, common_bases, quote, read_clause, unquote, write_clause
from govern.standards.rules.levels import Level, levels_in
from govern.standards.rules.revision_notes import NOTES, without_notes
from govern.standards.rules.suggestions import is_sentence, suggest_label
from govern.texts.asides import Aside, Why
from govern.texts.markers import ARTICLE, DOTTED, read_marker, without_marker
from govern.voting.votes.rules.main_document import without_document

_NOTE = re.compile(r"NOTE((?:\n>.*)+)")

_OPEN = re.compile(rf"ASK (?P<code>\S+) (?P<level>{'|'.join(Level)}|\?)(?P<rest>[ \n].*)", re.DOTALL)

_ANY_HEAD = "X-0 MUST"
_ASIDE = re.compile(rf"(?:(?<!\n)\n+)?^ASIDE ({'|'.join(Why)})$((?:\n>.*)*)", re.MULTILINE)


class Kind(StrEnum):
    """Only a clause binds."""

    HEADING = "heading"
    CLAUSE = "clause"
    EXPLANATION = "explanation"
    OPEN = "open"
    """The drafter has yet to confirm whom it binds."""


@dataclass(frozen=True, slots=True)
class Block:
    """``text``: the author's Markdown; ``stored``: the passage that holds it.

    An open paragraph has ``pending``, the clause that it would be, whose level means nothing yet. ``suggested`` is the
    label that is proposed for it, if any.
    """

    kind: Kind
    text: str
    stored: str
    clause: Clause | None = None
    pending: Clause | None = None
    suggested: Level | None = None

    @property
    def point(self) -> Clause | None:
        """The clause that it is, or would be."""
        return self.clause or self.pending

    @property
    def lead(self) -> str:
        return self.point.lead if self.point else ""

    @property
    def words(self) -> str:
        """What it says, in one line."""
        if self.point:
            return self.point.words
        return " ".join(texts.plain(self.text).split())

    @property
    def title(self) -> str:
        """The words of a heading, without its number."""
        return without_marker(self.words)

    @property
    def mark(self) -> str:
        """A short hash by which a form finds the paragraph again, as long as it has not changed."""
        return texts.hash_of(self.stored)[:12]

    @property
    def rank(self) -> int:
        """How deep a heading lies, from 1 on; 0 for all else."""
        if self.kind is not Kind.HEADING:
            return 0
        signs, *_words = self.stored.split()
        return len(signs)

    @property
    def is_note(self) -> bool:
        return _NOTE.fullmatch(self.stored) is not None


def heading(words: str, rank: int = 2) -> Block:
    words = " ".join(words.split())
    return Block(Kind.HEADING, words, f"{'#' * min(rank, 6)} {words}")


def clause_block(clause: Clause) -> Block:
    return Block(Kind.CLAUSE, clause.written or clause.words, write_clause(clause), clause)


def open_block(pending: Clause, suggested: Level | None) -> Block:
    """Return a paragraph that is not confirmed yet. It is stored like a clause, but never read as one."""
    rest = write_clause(replace(pending, code="X-0", level=Level.MUST)).removeprefix(_ANY_HEAD)
    stored = f"ASK {pending.code or '-'} {suggested or '?'}{rest}"
    return Block(Kind.OPEN, pending.written, stored, pending=pending, suggested=suggested)


def ask_about(pending: Clause) -> Block:
    """Return an open paragraph with the label that its words propose."""
    return open_block(pending, suggest_label(pending.written.strip(), pending.lead))


def _read_open(passage: str, section: str) -> Block | None:
    found = _OPEN.fullmatch(passage)
    if found is None:
        return None
    pending = read_clause(_ANY_HEAD + found["rest"], section)
    if pending is None or not pending.written:
        return None
    suggested = None if found["level"] == "?" else Level(found["level"])
    return open_block(replace(pending, code=found["code"].removeprefix("-")), suggested)


def ends_in_colon(words: str) -> bool:
    return words.rstrip(" *_\n").endswith(":")


def explanation(words: str, *, confirmed: bool = False) -> Block:
    """Return a paragraph that binds nobody. ``confirmed`` says that the drafter insists on that, however it sounds."""
    passages = texts.split(words)
    looks_like_notation = any(
        texts.is_coded(passage.text) or passage.text.startswith(("NOTE", "ASIDE", "ASK ", CODES, NOTES))
        for passage in passages
    )
    # Quoted as a note, it is neither read back as notation nor reported as a stray duty or an idle lead-in.
    # It also stays whole with its list.
    if looks_like_notation or (confirmed and (sounds_binding(words) or ends_in_colon(words) or len(passages) > 1)):
        return Block(Kind.EXPLANATION, words, "\n".join(["NOTE", *quote(words)]))
    return Block(Kind.EXPLANATION, words, words)


def sounds_binding(words: str) -> bool:
    return any(level.is_binding for level in levels_in(words))


def read_block(passage: str, section: str = "") -> Block:
    if clause := read_clause(passage.strip(), section):
        return replace(clause_block(clause), stored=passage.strip())
    if asked := _read_open(passage.strip(), section):
        return asked
    if note := _NOTE.fullmatch(passage):
        return Block(Kind.EXPLANATION, unquote(note[1]), passage)
    if signs := re.match(r"\s*#{1,6}\s+", passage):
        return Block(Kind.HEADING, passage[signs.end() :], passage)
    return Block(Kind.EXPLANATION, passage, passage)


@lru_cache(maxsize=64)
def read_blocks(text: str) -> tuple[Block, ...]:
    """Return the paragraphs of a stored text. A lead-in becomes one wherever its point would stand below another."""
    text = without_asides(without_notes(without_document(text)))
    blocks = []
    in_sight: set[str] = set()
    for passage in texts.split(text):
        if passage.text.startswith(CODES):
            continue
        # The passage is taken from the start of its line, because its indentation nests it in a list.
        line_start = text.rfind("\n", 0, passage.start) + 1
        block = read_block(text[line_start : passage.end], passage.section)
        if block.lead and block.lead not in in_sight:
            blocks.append(explanation(block.lead))
        _update_sight(in_sight, block)
        blocks.append(block)
    return tuple(blocks)


def _update_sight(in_sight: set[str], block: Block) -> None:
    """Keep in ``in_sight`` the words that a reader would take for the lead-in of a point after this paragraph."""
    if block.kind is not Kind.EXPLANATION or ends_in_colon(block.text):
        in_sight.clear()
    in_sight.add(block.lead if block.point else block.text.strip())


def write_blocks(blocks: Sequence[Block], asides: Iterable[Aside] = ()) -> str:
    """Return the stored text. Words that lead to a clause are stored in it, so that it is amended and quoted whole."""
    passages = []
    in_sight: set[str] = set()
    for block, following in zip(blocks, [*blocks[1:], None], strict=False):
        text = block.text.strip()
        is_lead = block.kind is Kind.EXPLANATION and following is not None and following.lead == text
        # read_blocks puts a lead back, unless the same words are still in sight.
        if not is_lead or text in in_sight:
            passages.append(block.stored)
        _update_sight(in_sight, block)
    for why, words in asides:
        passages.append("\n".join([f"ASIDE {why}", *quote(words)]))
    return "\n\n".join(passages).strip()


def read_asides(text: str) -> list[Aside]:
    return [Aside(Why(why), unquote(words)) for why, words in _ASIDE.findall(text)]


def without_asides(text: str) -> str:
    return _ASIDE.sub("", text)


def find_lead(blocks: Sequence[Block], at: int) -> str:
    """Return the words that lead to the point at index ``at``, such as "Members must not:", or "" if none do."""
    clause = blocks[at].point
    if clause and clause.written:
        return clause.lead
    if not _is_point(blocks[at]):
        return ""
    # Go up the list until a point that knows its lead, or the words that open the list.
    for before in reversed(blocks[:at]):
        if before.point and before.point.written:
            return before.lead
        if before.kind is not Kind.CLAUSE and before.words.endswith(":"):
            return before.text.strip()
        if before.kind is Kind.HEADING and not clause:
            return lead_of_heading(before.text, [blocks[at].text])
        if before.kind is Kind.HEADING or not _is_point(before):
            break
    return ""


def lead_of_heading(words: str, points: Sequence[str]) -> str:
    """Return a heading if the points right below it need it, as "Lying" needs "Unacceptable conduct", and else ""."""
    title = without_marker(texts.plain(words).strip())
    if not any(sign.isalpha() for sign in title):
        return ""
    for point in points:
        marker = read_marker(texts.plain(point).strip())
        is_rule = marker is None or marker.style in {ARTICLE, DOTTED}
        if not is_sentence(point) and (levels_in(words) or not is_rule):
            return " ".join(words.split())
    return ""


def _is_point(block: Block) -> bool:
    return block.point is not None or read_marker(block.text.strip()) is not None


def as_explanation(block: Block) -> Block:
    """Return a paragraph as one that binds nobody, without losing any of its words."""
    if block.kind is Kind.EXPLANATION and (block.is_note or not sounds_binding(block.text)):
        return block
    parts = [block.text]
    if block.point:
        parts += [block.point.why, block.point.judged, block.point.proof]
    return explanation("\n".join(part for part in parts if part), confirmed=True)


def leads_at(blocks: Sequence[Block], at: int) -> bool:
    """Return whether the paragraph at index ``at`` is the lead-in of the next one."""
    return at + 1 < len(blocks) and blocks[at + 1].lead == blocks[at].text.strip()


def put_block(blocks: Sequence[Block], at: int, new: Sequence[Block]) -> list[Block]:
    """Return the paragraphs with ``new`` in place of the one at index ``at``.

    The points that it led to get the new lead-in, and are open again.
    """
    result = [*blocks[:at], *new, *blocks[at + 1 :]]
    if at >= len(blocks) or blocks[at].point:
        return result
    old_lead = blocks[at].text.strip()
    new_lead = ""
    if new and not new[0].point:
        new_lead = new[0].text.strip()
    if new_lead == old_lead:
        return result
    for index in range(at + len(new), len(result)):
        block = result[index]
        # A lead reaches to the next heading, or to where the same words begin another list.
        if block.kind is Kind.HEADING or block.text.strip() == old_lead:
            break
        if block.point and block.lead == old_lead:
            result[index] = ask_about(block.point.worded(block.text, new_lead))
    return result


def with_source(blocks: Sequence[Block], basis: Basis) -> list[Block]:
    """Make ``basis`` the source of every clause, except those that have a source of their own."""
    replaced = {(), common_bases([block.point for block in blocks if block.point])} - {(basis,)}
    result = []
    for block in blocks:
        if block.clause and block.clause.bases in replaced:
            result.append(clause_block(replace(block.clause, bases=(basis,))))
        elif block.pending and block.pending.bases in replaced:
            result.append(open_block(replace(block.pending, bases=(basis,)), block.suggested))
        else:
            result.append(block)
    return result
