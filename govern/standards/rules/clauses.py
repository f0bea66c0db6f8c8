"""What standards say, how far a clause binds, and whom. Pure."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum
from functools import lru_cache
from typing import Protocol

from govern import texts
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.tariffs.years import add_months
from govern.texts.markers import without_marker


class Level(StrEnum):
    """How far a clause binds, the strictest first."""

    MUST_NOT = "MUST NOT"
    MUST = "MUST"
    SHOULD_NOT = "SHOULD NOT"
    SHOULD = "SHOULD"
    MAY = "MAY"

    @property
    def is_binding(self) -> bool:
        return self in {Level.MUST, Level.MUST_NOT}

    @property
    def is_answered(self) -> bool:
        return self is not Level.MAY

    @property
    def is_negative(self) -> bool:
        return self in {Level.MUST_NOT, Level.SHOULD_NOT}


_NOT = (
    r"(?:n't|(?:,[^,.]{1,60},|[:,])? (?:also |therefore |however )?"
    r"(?:not(?! only)|never|neither|no longer|(?:under|in|at|on|by) no))"
)
_NOBODY = (
    r"(?:no(?! (?:later|earlier|less|fewer|matter|\d))|nobody|none|neither|nothing|nor|never)(?=[ -])"
    r"(?:(?! (?:and|but) (?:it|they|the|each)\b)[^.;:]){0,120}?"
)
_BEGINS = (
    r"(?:^|(?<=[.;:,)] )|(?<= and )|(?<= but )|(?<=\bunder )|(?<=\bin )|(?<=\bat )|(?<=\bon )|(?<=\bby )|(?<= that ))"
)
_IS = r"(?:is|are|be|remains?)(?: \w+ly)?"
_DEVE, _PODE = r"dev(?:e|em|era|erao)", r"pod(?:e|em|era|erao)"
_NAO = r"(?:nao|nunca|jamais|nem)(?: (?:se|[oa]s?|lhes?))?"
_NINGUEM = r"(?:nenhuma?|ninguem|nada|nem|em (?:caso|circunstancia) alguma?)\b[^.;:]{0,120}?"
_E = r"(?:e|sao|sera|serao|esta|estao|fica|ficam)"
WORDS = (
    (
        Level.MAY,
        rf"(?:shall not be|{_IS} not) (?:required|obliged|obligated|mandatory|prohibited|forbidden)|need not"
        r"|(?:do|does) not have to",
        rf"nao {_E} (?:obrigad|obrigatori|proibid|vedad)\w+|nao (?:tem|tera|terao) (?:de|que)",
    ),
    (
        Level.MUST_NOT,
        rf"(?:must|shall|may){_NOT}|shan't|can ?not|{_BEGINS}{_NOBODY} (?:must|shall|may|{_IS} (?:allowed|permitted))"
        rf"|{_IS} (?:prohibited|forbidden|banned)|(?:prohibited|forbidden)(?: \w+)?(?=:|$)"
        r"|(?:not|never) (?:be )?(?:allowed|permitted)",
        rf"{_NAO} (?:{_DEVE}|{_PODE})|{_DEVE}:? (?:nao(?! so)|nunca)|{_NINGUEM} (?:{_DEVE}|{_PODE})"
        rf"|(?:proibid|vedad|interdit)[oa]s?|proibe|proibicoes|{_NAO} (?:{_E} )?(?:permit|admit|autoriz)\w+",
    ),
    (
        Level.SHOULD_NOT,
        rf"(?:should|ought){_NOT}|{_BEGINS}{_NOBODY} should|not recommended|{_IS} discouraged"
        r"|(?:recommended|advised) (?:not to|against)",
        rf"{_NAO} (?:deveriam?|convem|(?:{_E} )?(?:recomend|aconselh)\w+)|{_NINGUEM} deveriam?|desaconselh\w+"
        r"|recomenda-se (?:que )?nao",
    ),
    (
        Level.MUST,
        rf"must|shall|may only|{_IS} (?:required|obliged|obligated|mandatory)|(?:has|have|undertakes?) to",
        rf"{_DEVE}|(?:so|apenas) {_PODE}|(?:tem|tera|terao) (?:de|que)|(?:obrigam?|comprometem?)-se|obrigad[oa]s? a"
        r"|obrigatori\w+|(?:e|constitui) (?:dever|obrigacao)"
        r"|(?:sao|constituem) (?:ainda )?(?:deveres|obrigacoes)",
    ),
    (
        Level.SHOULD,
        rf"should|ought to|{_IS} (?:recommended|encouraged|advised)",
        rf"deveriam?|convem|(?:recomenda|aconselha)m?-se|{_E} (?:recomend|aconselh)\w+",
    ),
    (Level.MAY, rf"may|{_IS} (?:allowed|permitted|optional)", rf"{_PODE}|{_E} (?:permitid|facultad)[oa]s?"),
)
"""Level, English and Portuguese, in small letters without accents. Negations come first, and use their words up."""
_PATTERNS = [(level, re.compile(rf"\b(?:{'|'.join(words)})\b")) for level, *words in WORDS]
_MONTH = re.compile(r"(?<=[\w,][ -])May\b(?! [Nn](?:ot|ever))|(?i:\bmay[ -]\d)")


def levels_in(words: str) -> list[Level]:
    """Return every level that the words speak of, the strictest first."""
    said = fold(_MONTH.sub("", " ".join(texts.plain(words).split()))).replace("\u2019", "'")
    found = set()
    for level, pattern in _PATTERNS:
        said, times = pattern.subn("_", said)
        if times:
            found.add(level)
    return [level for level in Level if level in found]


def propose_level(words: str, lead: str = "") -> Level | None:
    """Return the strictest level of the words and their lead; a lead that says no is never turned round."""
    found = levels_in(f"{lead} {words}")
    if lead and any(level.is_negative for level in levels_in(lead)[:1]):
        found = [level for level in found if level.is_negative]
    return next(iter(found), None)


# --- Who may do what with standards.


class Drafted(Protocol):
    """A standard, or a draft of it."""

    @property
    def body_id(self) -> int | None:
        """The committee that drafts it."""


def may_read(actor: Actor, *_: object) -> bool:
    """Everybody who acts for somebody may read the standards, what they come from and who keeps them."""
    return actor.capacity is not Capacity.NONE


def may_found(actor: Actor, *_: object) -> bool:
    """The secretariat may add and change standards and laws."""
    return actor.is_staff


def may_record_change(actor: Actor) -> bool:
    """The secretariat, and liaisons of departments that review standards, may record that a law changes."""
    return actor.is_staff or actor.has(Role.LIAISON)


def may_draft(actor: Actor, standard: Drafted) -> bool:
    """The secretariat, and whoever holds a seat in the standard's committee, may draft it."""
    return actor.is_staff or (
        actor.capacity is Capacity.SEAT and actor.body_id is not None and actor.body_id == standard.body_id
    )


# --- Clauses as they stand in the stored text of a standard, which nobody types or reads.
#
#     3.a MUST NOT (CLI, HOS) [makes verifiable: FLR art. 22]
#     >> Members must not:
#     > a) guarantee the result of a treatment;
#     Why: Nobody can.
#     Judged by: the adverts of a year
#     Proof: the adverts
#
# Behind ">" stand the author's words as they were written, behind ">>" those that lead to them. Without categories a
# clause binds every member. Earlier versions had the words in the first line and knew no bans; such a clause is read
# as it always was:
#
#     C-05 MUST (CLI, HOS) Sterilisation is logged and checked every quarter. [makes verifiable: FLR art. 22]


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

    ``partner``: another member has to confirm the agreement that proves it. ``words``: what a member reads, in one
    line and without numbers. ``written`` and ``lead``: the author's Markdown that they come from; "" in earlier texts.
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

    def worded(self, written: str, lead: str = "") -> "Clause":
        said = " ".join(without_marker(texts.plain(each).strip()) for each in (lead, written))
        return replace(self, words=" ".join(said.split()), written=written, lead=lead)

    @property
    def hash(self) -> str:
        """What a member answers: changed when duty or words change, and with nothing else."""
        return texts.hash_of(f"{self.level} {self.words}")

    def binds_category(self, code: str) -> bool:
        return not self.binds or code in self.binds


WHY, JUDGED, PROOF, PARTNER = "Why", "Judged by", "Proof", "Proof by another member"
CODES = "Codes of members and laws:"
_CODES = re.compile(rf"^{CODES} .*\n*", re.MULTILINE)
_HEAD = re.compile(
    r"(?P<code>\S+)\s+(?P<level>MUST|SHOULD|MAY)\b\s*(?:\((?P<binds>[^()]*)\)\s*)?(?P<words>.*)", re.DOTALL
)
_BASIS = re.compile(rf"\[(?P<relation>{'|'.join(Relation)})(?::\s*(?P<told>[^\[\]]*))?\]")
_QUOTED = re.compile(
    rf"(?P<code>\S+) (?P<level>{'|'.join(Level)})(?: \((?P<binds>[^()\n]*)\))?(?P<words>(?: \[[^\[\]\n]*\])*)"
    r"(?P<lead>(?>\n>>.*)*+)(?P<written>(?:\n>.*)+)\s*"
)
_BECAUSE = ", because "
_FIELD = re.compile(rf"^\s*(?P<name>{PARTNER}|{PROOF}|{JUDGED}|{WHY}):\s*", re.MULTILINE)


@lru_cache(maxsize=256)
def read_clauses(text: str) -> tuple[Clause, ...]:
    passages = (each for each in texts.split(text) if each.kind == "point")
    return tuple(filter(None, (read_clause(each.text, each.section) for each in passages)))


def read_clause(passage: str, section: str = "") -> Clause | None:
    said, *told = _FIELD.split(passage)
    found = _QUOTED.fullmatch(said) or _HEAD.fullmatch(said)
    if found is None or not texts.marker_of(passage):
        return None
    more = dict(zip(told[::2], (" ".join(each.split()) for each in told[1::2]), strict=True))
    clause = Clause(
        code=found["code"],
        level=Level(found["level"]),
        words=" ".join(_BASIS.sub("", found["words"]).split()),
        binds=tuple(filter(None, (each.strip() for each in (found["binds"] or "").split(",")))),
        bases=tuple(_basis(each) for each in _BASIS.finditer(found["words"])),
        why=more.get(WHY, ""),
        judged=more.get(JUDGED, ""),
        proof=more.get(PARTNER, more.get(PROOF, "")),
        partner=PARTNER in more,
        section=section,
    )
    return clause.worded(unquote(found["written"]), unquote(found["lead"])) if found.re is _QUOTED else clause


def quote(words: str, sign: str = ">") -> list[str]:
    """Return the lines in which words are stored, so that none of them is taken for notation."""
    return [f"{sign} {line}".rstrip() for line in words.splitlines()]


def unquote(lines: str) -> str:
    return re.sub(r"(?m)^>>? ?", "", lines.strip())


def _basis(found: re.Match[str]) -> Basis:
    relation, told = Relation(found["relation"]), " ".join((found["told"] or "").split())
    if relation is Relation.GAP:
        return Basis(relation, reason=told)
    source, _because, reason = told.partition(_BECAUSE)
    instrument, _blank, article = source.partition(" ")
    return Basis(relation, instrument, article, reason)


def write_clause(clause: Clause) -> str:
    binds = f"({', '.join(clause.binds)})" if clause.binds else ""
    words = "" if clause.written else clause.words
    head = " ".join(filter(None, (clause.code, clause.level, binds, words, *map(_write_basis, clause.bases))))
    quoted = [*quote(clause.lead, ">>"), *quote(clause.written)]
    named = ((WHY, clause.why), (JUDGED, clause.judged), (PARTNER if clause.partner else PROOF, clause.proof))
    return "\n".join([head, *quoted, *(f"{name}: {said}" for name, said in named if said)])


def _write_basis(basis: Basis) -> str:
    told = _BECAUSE.join(filter(None, (basis.source, basis.reason))).replace("[", "(").replace("]", ")")
    return f"[{basis.relation}: {told}]" if told else f"[{basis.relation}]"


def spell_out(text: str, names: Mapping[str, str]) -> str:
    """The text with a last line that says what its codes of members and laws stand for. ``names``: code to name."""
    clauses = read_clauses(text)
    codes = dict.fromkeys(code for each in clauses for code in (*each.binds, *(it.instrument for it in each.bases)))
    told = "; ".join(f"{code} = {names[code]}" for code in codes if code in names)
    return "\n\n".join(filter(None, (_CODES.sub("", text).strip(), told and f"{CODES} {told}")))


def common_bases(clauses: Sequence[Clause]) -> tuple[Basis, ...]:
    """Return the law behind the whole text: the sources that most of the clauses that name any have in common."""
    named = Counter(clause.bases for clause in clauses if clause.bases)
    return next((bases for bases, times in named.items() if 2 * times > named.total()), ())


def comes_from(clause: Clause, source: str) -> bool:
    """Whether the clause names this article, as in ``FLR art. 22``."""
    return any(basis.source.casefold() == source.casefold() for basis in clause.bases)


def is_code(code: str) -> bool:
    """Return whether a clause can have this code: ``C-11``, ``4.2`` or ``4.2.b``."""
    return bool(code) and texts.marker_of(f"{code} MUST x") == f"{code} " and texts.is_coded(f"{code} MUST x")


def next_code(taken: Iterable[str]) -> str:
    """The code after the highest one taken, ``C-11`` after ``C-10``; "" where none ends in a number."""
    numbered = [found.groups() for code in taken if (found := re.fullmatch(r"(.*?)(\d+)", code))]
    if not numbered:
        return ""
    letters, digits = max(numbered, key=lambda parts: int(parts[1]))
    return f"{letters}{int(digits) + 1:0{len(digits)}}"


# --- From which day an edition is in force. Pure.


def starts_on(adopted_on: date, free_on: date | None, *, from_on: date | None, months: int | None) -> date:
    """The first day in force: the one named, or months after adoption; never before adoption and the last review.

    ``free_on``: the day on which the last review ended without objection.
    """
    said = from_on or (add_months(adopted_on, months) if months else adopted_on)
    return max(said, adopted_on, free_on or adopted_on)


# --- What is wrong with the clauses of a standard before notice of them is given. Pure.

REASONED = {Relation.EXCEEDS, Relation.GAP}


def faults_in(
    clauses: Sequence[Clause], *, instruments: Collection[str], categories: Collection[str], retired: Mapping[str, str]
) -> list[str]:
    """One sentence for each fault. ``retired``: codes that no clause in force has, with the hash of what they said."""
    codes = Counter(clause.code for clause in clauses)
    twice = [_("Two clauses have the code %(code)s.", code=each) for each in sorted(codes) if codes[each] > 1]
    return twice + [fault for clause in clauses for fault in _faults(clause, instruments, categories, retired)]


def lacks_source(clause: Clause) -> str:
    return _("%(code)s has no source. Name the law, or say why it fills a gap.", code=clause.code)


def _faults(
    clause: Clause, instruments: Collection[str], categories: Collection[str], retired: Mapping[str, str]
) -> Iterator[str]:
    code = clause.code
    if retired.get(code, clause.hash) != clause.hash:
        yield _("%(code)s was another clause in an earlier edition. Choose a new code.", code=code)
    if clause.level.is_binding and not clause.bases:
        yield lacks_source(clause)
    for basis in clause.bases:
        if basis.relation is not Relation.GAP and basis.instrument not in instruments:
            yield _("%(code)s: add “%(law)s” to the list of laws first.", code=code, law=basis.instrument)
        if basis.relation in REASONED and not basis.reason:
            yield _("Say why %(code)s goes beyond the law, or which gap it fills.", code=code)
    for each in clause.binds:
        if each not in categories:
            yield _("%(code)s: “%(name)s” is none of %(all)s.", code=code, name=each, all=sorted(categories))


# --- How standards, instruments and their levels are named. Pure.

CODE = re.compile(r"[A-Z][A-Z0-9]{1,11}")


class Reach(StrEnum):
    """Where an instrument is law."""

    NATIONAL = "national"
    REGIONAL = "regional"
    CITY = "city"


def parts_of(name: str) -> tuple[str, str]:
    """``CARE`` and ``1.0`` of ``CARE-1.0``, as a motion names an edition; whatever else was typed becomes a code."""
    code, _dash, label = name.partition("-")
    code = re.sub(r"[^A-Z0-9]", "", code.upper())
    return (code if CODE.fullmatch(code) else f"STD{code}"[:12]), re.sub(r"[^\w.-]", "", label) or "1.0"


def check_code(code: str) -> None:
    """InputError unless the code can stand in an address for good: ``CARE``."""
    if not CODE.fullmatch(code):
        raise InputError(_("Use 2 to 12 capital letters and digits, such as CARE. The code cannot be changed later."))
