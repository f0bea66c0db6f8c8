"""Clauses as the stored text of a standard holds them. Nobody types or reads this notation. Pure.

    3.a MUST NOT (CLI, HOS) [makes verifiable: FLR art. 22]
    >> Members must not:
    > a) guarantee the result of a treatment;
    Why: Nobody can.
    Judged by: the adverts of a year
    Proof: the adverts
    Needs an agreement with: REC, TOU
    Level confirmed: 5f0c1e77a2b9

After ">" come the author's words as they were written, and after ">>" those that lead to them. A clause without
categories binds every member, and one without a level has BINDS in its place.

Earlier versions had the words in the first line and knew no bans; such a clause is still
read as it always was:

    C-05 MUST (CLI, HOS) Sterilisation is logged and checked every quarter. [makes verifiable: FLR art. 22]
"""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import lru_cache

from govern import texts
from govern.kernel.texts import caseless
from govern.standards.rules.levels import Level
from govern.standards.rules.suggestions import suggest_level
from govern.texts.markers import without_marker


class Relation(StrEnum):
    """What a clause does with its source; a gap has none."""

    RESTATES = "restates"
    VERIFIABLE = "makes verifiable"
    EXCEEDS = "exceeds"
    GAP = "fills a gap"


@dataclass(frozen=True, slots=True)
class Basis:
    """Where a duty comes from: ``[exceeds: CPD art. 8, because the patient has to understand it]``.

    ``instrument``: its code. ``reason``: why the clause asks for more, or for something nothing asks for.
    """

    relation: Relation
    instrument: str = ""
    article: str = ""
    reason: str = ""

    @property
    def source(self) -> str:
        """``FLR art. 22``; "" for a gap."""
        return f"{self.instrument} {self.article}".strip()


@dataclass(frozen=True, slots=True)
class Clause:
    """One duty. ``binds``: codes of the categories, none for everybody; ``section``: the heading above it.

    ``partner``: only an agreement with another member proves it. ``partner_categories``: the codes of the categories
    that this member may have; earlier texts name none, and accept any. ``words``: what a member reads, in one
    line and without numbers. ``written`` and ``lead``: the author's Markdown that they come from; "" in earlier texts.
    ``confirmed``: the mark that it had when somebody insisted on a level that its words seem to contradict.
    """

    code: str
    level: Level
    words: str
    binds: tuple[str, ...] = ()
    bases: tuple[Basis, ...] = ()
    why: str = ""
    judged: str = ""
    proof: str = ""
    partner: bool = False
    section: str = ""
    written: str = ""
    lead: str = ""
    confirmed: str = ""
    partner_categories: tuple[str, ...] = ()

    def worded(self, written: str, lead: str = "") -> Clause:
        """Return the clause with the author's Markdown ``written``, led to by ``lead``, and the plain words of both."""
        plain = " ".join(without_marker(texts.plain(part).strip()) for part in (lead, written))
        return replace(self, words=" ".join(plain.split()), written=written, lead=lead)

    @property
    def lead_words(self) -> str:
        """Its lead-in in one line, without a number. A heading leads to its points as if it ended in a colon."""
        words = self.worded(self.lead).words
        return f"{words}:" if words[-1:].isalnum() else words

    @property
    def own_words(self) -> str:
        """Its words without the lead-in, which is the same for a whole list and so tells no point from another."""
        return self.worded(self.written).words if self.lead else self.words

    @property
    def quotation(self) -> str:
        """Its words as people read them: after its lead-in, and with a line for each point."""
        own_lines = without_marker(texts.plain(without_table_signs(self.written)).strip()) or self.words
        return f"{self.lead_words} {own_lines}".strip()

    @property
    def nearest_level(self) -> Level:
        """Its level, for formats in which every clause has one. Without a label it is a duty, or plainly a ban."""
        if self.level is not Level.AS_WORDED:
            return self.level
        is_ban = suggest_level(self.written or self.words, self.lead) is Level.MUST_NOT
        return Level.MUST_NOT if is_ban else Level.MUST

    @property
    def hash(self) -> str:
        """The hash of its level and words, which is what a member answers to."""
        return texts.hash_of(f"{self.level} {self.words}")

    @property
    def mark(self) -> str:
        return self.hash[:12]

    @property
    def is_insisted_on(self) -> bool:
        """Whether its level was confirmed for these very words. Any change of either undoes that."""
        return bool(self.confirmed) and self.confirmed == self.mark

    def binds_category(self, code: str) -> bool:
        return not self.binds or code in self.binds

    def accepts_partner(self, category: str) -> bool:
        return not self.partner_categories or category in self.partner_categories


WHY = "Why"
JUDGED = "Judged by"
PROOF = "Proof"
PARTNER = "Proof by another member"
AGREEMENT = "Needs an agreement with"
CONFIRMED = "Level confirmed"
CODES = "Codes of members and laws:"
_CODES = re.compile(rf"^{CODES} .*\n*", re.MULTILINE)
_HEAD = re.compile(
    r"(?P<code>\S+)\s+(?P<level>MUST|SHOULD|MAY|BINDS)\b\s*(?:\((?P<binds>[^()]*)\)\s*)?(?P<words>.*)", re.DOTALL
)
_BASIS = re.compile(rf"\[(?P<relation>{'|'.join(Relation)})(?::\s*+(?P<text>[^\[\]]*))?\]")
_QUOTED = re.compile(
    rf"(?P<code>\S+) (?P<level>{'|'.join(Level)})(?: \((?P<binds>[^()\n]*)\))?(?P<words>(?: \[[^\[\]\n]*\])*)"
    r"(?P<lead>(?>\n>>.*)*+)(?P<written>(?:\n>.*+)+)\s*"
)
_BECAUSE = ", because "
_FIELD = re.compile(rf"^[^\S\n]*(?P<name>{PARTNER}|{AGREEMENT}|{PROOF}|{JUDGED}|{WHY}|{CONFIRMED}):\s*", re.MULTILINE)


_TABLE_RULE = re.compile(r"^[ \t]*\|[-:| \t]*$\n?", re.MULTILINE)
_TABLE_ROW = re.compile(r"^[ \t]*\|(.*)$", re.MULTILINE)


def without_table_signs(words: str) -> str:
    """Return Markdown with a plain line for each row of a table. An empty cell keeps its place."""
    return _TABLE_ROW.sub(_join_cells, _TABLE_RULE.sub("", words))


def _join_cells(row: re.Match[str]) -> str:
    return " · ".join(cell.strip() for cell in row[1].removesuffix("|").split("|"))


@lru_cache(maxsize=256)
def read_clauses(text: str) -> tuple[Clause, ...]:
    """Return the clauses of a stored text, in their order."""
    clauses = []
    for passage in texts.split(text):
        if passage.kind == "point" and (clause := read_clause(passage.text, passage.section)):
            clauses.append(clause)
    return tuple(clauses)


def read_clause(passage: str, section: str = "") -> Clause | None:
    """Return the clause that a stored passage holds, or None if it is no clause. ``section`` is its heading."""
    # Splitting at "Why:", "Proof:" and the like gives the head, and then each name followed by its value.
    head, *rest = _FIELD.split(passage)
    found = _QUOTED.fullmatch(head) or _HEAD.fullmatch(head)
    if found is None or not texts.marker_of(passage):
        return None
    fields = {name: " ".join(value.split()) for name, value in zip(rest[::2], rest[1::2], strict=True)}
    clause = Clause(
        code=found["code"],
        level=Level(found["level"]),
        words=" ".join(_BASIS.sub("", found["words"]).split()),
        binds=_read_categories(found["binds"] or ""),
        bases=tuple(_read_basis(basis) for basis in _BASIS.finditer(found["words"])),
        why=fields.get(WHY, ""),
        judged=fields.get(JUDGED, ""),
        proof=fields.get(PARTNER, fields.get(PROOF, "")),
        partner=PARTNER in fields or AGREEMENT in fields,
        partner_categories=_read_categories(fields.get(AGREEMENT, "")),
        section=section,
        confirmed=fields.get(CONFIRMED, ""),
    )
    if found.re is _QUOTED:
        return clause.worded(unquote(found["written"]), unquote(found["lead"]))
    # The earlier notation has the words in the first line.
    return clause


def _read_categories(codes: str) -> tuple[str, ...]:
    return tuple(code.strip() for code in codes.split(",") if code.strip())


def quote(words: str, sign: str = ">") -> list[str]:
    """Return the lines in which words are stored, so that none of them is taken for notation."""
    return [f"{sign} {line}".rstrip() for line in words.splitlines()]


def unquote(lines: str) -> str:
    return re.sub(r"(?m)^>>? ?", "", lines.strip())


def _read_basis(found: re.Match[str]) -> Basis:
    """Return the source that a bracket names, as in ``[exceeds: CPD art. 8, because ...]``."""
    relation = Relation(found["relation"])
    text = " ".join((found["text"] or "").split())
    # A gap has no law behind it, only a reason.
    if relation is Relation.GAP:
        return Basis(relation, reason=text)
    source, _because, reason = text.partition(_BECAUSE)
    instrument, _blank, article = source.partition(" ")
    return Basis(relation=relation, instrument=instrument, article=article, reason=reason)


def write_clause(clause: Clause) -> str:
    """Return a clause as the stored text holds it. ``read_clause`` reads it back."""
    head = [clause.code, clause.level.value]
    if clause.binds:
        head.append(f"({', '.join(clause.binds)})")
    # A clause in the earlier notation has its words in the first line.
    if not clause.written:
        head.append(clause.words)
    head += [_write_basis(basis) for basis in clause.bases]
    lines = [" ".join(part for part in head if part), *quote(clause.lead, ">>"), *quote(clause.written)]
    proof_name = PARTNER if clause.partner and not clause.partner_categories else PROOF
    for name, value in ((WHY, clause.why), (JUDGED, clause.judged), (proof_name, clause.proof)):
        # Even without a value, that name says that an agreement is needed.
        if value or name == PARTNER:
            lines.append(f"{name}: {value}".rstrip())
    if clause.partner_categories:
        lines.append(f"{AGREEMENT}: {', '.join(clause.partner_categories)}")
    if clause.is_insisted_on:
        lines.append(f"{CONFIRMED}: {clause.confirmed}")
    return "\n".join(lines)


def _write_basis(basis: Basis) -> str:
    text = _BECAUSE.join(part for part in (basis.source, basis.reason) if part)
    if not text:
        return f"[{basis.relation}]"
    # A square bracket in the text would end the source early.
    text = text.replace("[", "(").replace("]", ")")
    return f"[{basis.relation}: {text}]"


def spell_out(text: str, names: Mapping[str, str]) -> str:
    """Return the text with a last line that explains its codes of categories and laws. ``names`` has them by code."""
    codes: list[str] = []
    for clause in read_clauses(text):
        codes += clause.binds + clause.partner_categories
        codes += [basis.instrument for basis in clause.bases]
    legend = "; ".join(f"{code} = {names[code]}" for code in dict.fromkeys(codes) if code in names)
    without_old_legend = _CODES.sub("", text).strip()
    if not legend:
        return without_old_legend
    return f"{without_old_legend}\n\n{CODES} {legend}"


def common_bases(clauses: Sequence[Clause]) -> tuple[Basis, ...]:
    """Return the law behind the whole text: the sources shared by more than half of the clauses that name any."""
    counts = Counter(clause.bases for clause in clauses if clause.bases)
    for bases, count in counts.items():
        if 2 * count > counts.total():
            return bases
    return ()


def comes_from(clause: Clause, source: str) -> bool:
    """Return whether the clause names this article as a source, as in ``FLR art. 22``."""
    return any(caseless(basis.source) == caseless(source) for basis in clause.bases)
