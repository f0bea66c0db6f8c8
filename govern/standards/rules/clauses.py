"""What standards say and whom they bind. Pure."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from functools import lru_cache
from typing import Protocol

from govern import texts
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs.years import add_months

# --- Who may do what with standards.


class Drafted(Protocol):
    """A standard, or a draft of it."""

    @property
    def body_id(self) -> int | None:
        """The committee that drafts it."""


def may_read(actor: Actor, *_: object) -> bool:
    """Everybody who acts for somebody may read the standards, what they come from and who keeps them."""
    return actor.capacity is not Capacity.NONE


def may_found(actor: Actor) -> bool:
    """The secretariat may add a standard."""
    return actor.is_staff


def may_record_change(actor: Actor) -> bool:
    """The secretariat, and liaisons of departments that review standards, may record that a law changes."""
    return actor.is_staff or actor.has(Role.LIAISON)


def may_draft(actor: Actor, standard: Drafted) -> bool:
    """The secretariat, and whoever holds a seat in the standard's committee, may draft it."""
    return actor.is_staff or (
        actor.capacity is Capacity.SEAT and actor.body_id is not None and actor.body_id == standard.body_id
    )


# --- Clauses as they stand in the text of a standard, read and written. Pure.
#
#     C-05 MUST (CLI, HOS) Sterilisation is logged and checked every quarter. [makes verifiable: FLR art. 22]
#     Why: Infection is what patients from abroad fear first.
#     Judged by: the log of four quarters has no gap.
#     Proof: the log
#
# Each stands between empty lines; categories and instruments have their codes here, which last. All but code, level and
# words may be missing; without categories a clause binds every member. Every other passage of the text explains.


class Level(StrEnum):
    """How far a clause binds."""

    MUST = "MUST"
    SHOULD = "SHOULD"
    MAY = "MAY"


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


@dataclass(frozen=True, slots=True)
class Clause:
    """One duty. ``binds``: codes of the categories, none for everybody; ``section``: the heading above it.

    ``partner``: another member has to confirm the agreement that proves it.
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

    @property
    def hash(self) -> str:
        """What a member answers: changed when duty or words change, and with nothing else."""
        return texts.hash_of(f"{self.level} {self.words}")

    def binds_category(self, code: str) -> bool:
        """Whether members of this category have to keep it."""
        return not self.binds or code in self.binds


WHY, JUDGED, PROOF, PARTNER = "Why", "Judged by", "Proof", "Proof by another member"
CODES = "Codes of members and laws:"
_CODES = re.compile(rf"^{CODES} .*\n*", re.MULTILINE)
_HEAD = re.compile(
    r"(?P<code>\S+)\s+(?P<level>MUST|SHOULD|MAY)\b\s*(?:\((?P<binds>[^()]*)\)\s*)?(?P<words>.*)", re.DOTALL
)
_BASIS = re.compile(rf"\[(?P<relation>{'|'.join(Relation)})(?::\s*(?P<told>[^\[\]]*))?\]")
_BECAUSE = ", because "
_FIELD = re.compile(rf"^\s*(?P<name>{PARTNER}|{PROOF}|{JUDGED}|{WHY}):\s*", re.MULTILINE)


@lru_cache(maxsize=256)
def read_clauses(text: str) -> tuple[Clause, ...]:
    """The clauses of a standard's text in their order."""
    passages = (each for each in texts.split(text) if each.kind == "point")
    return tuple(filter(None, (_read(each) for each in passages)))


def _read(passage: texts.Clause) -> Clause | None:
    said, *told = _FIELD.split(passage.text)
    found = _HEAD.fullmatch(said)
    if found is None:
        return None
    more = dict(zip(told[::2], (" ".join(each.split()) for each in told[1::2]), strict=True))
    return Clause(
        code=found["code"],
        level=Level(found["level"]),
        words=" ".join(_BASIS.sub("", found["words"]).split()),
        binds=tuple(filter(None, (each.strip() for each in (found["binds"] or "").split(",")))),
        bases=tuple(_basis(each) for each in _BASIS.finditer(found["words"])),
        why=more.get(WHY, ""),
        judged=more.get(JUDGED, ""),
        proof=more.get(PARTNER, more.get(PROOF, "")),
        partner=PARTNER in more,
        section=passage.section,
    )


def _basis(found: re.Match[str]) -> Basis:
    relation, told = Relation(found["relation"]), " ".join((found["told"] or "").split())
    if relation is Relation.GAP:
        return Basis(relation, reason=told)
    source, _because, reason = told.partition(_BECAUSE)
    instrument, _blank, article = source.partition(" ")
    return Basis(relation, instrument, article, reason)


def write_clause(clause: Clause) -> str:
    """The clause as a passage of the text."""
    binds = f"({', '.join(clause.binds)})" if clause.binds else ""
    head = " ".join(filter(None, (clause.code, clause.level, binds, clause.words, *map(_write_basis, clause.bases))))
    named = ((WHY, clause.why), (JUDGED, clause.judged), (PARTNER if clause.partner else PROOF, clause.proof))
    return "\n".join([head, *(f"{name}: {said}" for name, said in named if said)])


def _write_basis(basis: Basis) -> str:
    source = f"{basis.instrument} {basis.article}".strip()
    told = _BECAUSE.join(filter(None, (source, basis.reason)))
    return f"[{basis.relation}: {told}]" if told else f"[{basis.relation}]"


def spell_out(text: str, names: Mapping[str, str]) -> str:
    """The text with a last line that says what its codes of members and laws stand for. ``names``: code to name."""
    clauses = read_clauses(text)
    codes = dict.fromkeys(code for each in clauses for code in (*each.binds, *(it.instrument for it in each.bases)))
    told = "; ".join(f"{code} = {names[code]}" for code in codes if code in names)
    return "\n\n".join(filter(None, (_CODES.sub("", text).strip(), told and f"{CODES} {told}")))


def write_bases(bases: Sequence[Basis]) -> str:
    """The sources as people edit them, one a line."""
    return "\n".join(_write_basis(basis)[1:-1] for basis in bases)


def comes_from(clause: Clause, source: str) -> bool:
    """Whether the clause names this article, as in ``FLR art. 22``."""
    return any(f"{basis.instrument} {basis.article}".casefold() == source.casefold() for basis in clause.bases)


def read_bases(text: str) -> tuple[Basis, ...]:
    """The sources of ``write_bases``; InputError naming the line that says no source."""
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    found = [_BASIS.fullmatch(f"[{line}]") for line in lines]
    faults = [line for line, basis in zip(lines, found, strict=True) if basis is None]
    if faults:
        raise InputError([_("Write “%(line)s” as in: restates: FLR art. 5", line=line) for line in faults])
    return tuple(_basis(basis) for basis in found if basis is not None)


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
    codes = [clause.code for clause in clauses]
    twice = [_("Two clauses have the code %(code)s.", code=each) for each in sorted({*codes}) if codes.count(each) > 1]
    return twice + [fault for clause in clauses for fault in _faults(clause, instruments, categories, retired)]


def _faults(
    clause: Clause, instruments: Collection[str], categories: Collection[str], retired: Mapping[str, str]
) -> Iterator[str]:
    code = clause.code
    if retired.get(code, clause.hash) != clause.hash:
        yield _("%(code)s was another clause in an earlier edition. Choose a new code.", code=code)
    if clause.level is Level.MUST and not clause.bases:
        yield _("%(code)s says MUST but has no source. Name the law, or say why it fills a gap.", code=code)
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
