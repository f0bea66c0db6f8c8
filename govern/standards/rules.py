"""What standards say and whom they bind. Pure."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from enum import StrEnum
from functools import lru_cache
from typing import Any, Protocol

from govern import texts
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs.years import add_months
from govern.tasks.rules import answers_for
from govern.texts import Passage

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


# --- What a member says to a clause, what proves it, and what others are told of both. Pure.

WARNED = timedelta(days=30)
"""So long before its last day the member hears that a proof or an exception ends."""
ANSWERED_IN, NAMED = timedelta(days=90), timedelta(days=14)
"""So long a member has to answer once a clause is in force; so long after the reminder the board hears of it."""


class Choice(StrEnum):
    """What a member answers to a clause."""

    KEPT = "kept"
    EXCEPTION = "exception"
    DISSENT = "dissent"


class State(StrEnum):
    """Where a member stands with a clause; derived from its answers, its proofs and the day."""

    OPEN = "open"
    CHANGED = "changed"
    ENDED = "ended"
    PROVEN = "proven"
    KEPT = "kept"
    UNPROVEN = "unproven"
    EXCEPTION = "exception"
    DISSENT = "dissent"


WAITING = frozenset({State.OPEN, State.CHANGED, State.ENDED})
"""No answer counts: none was given, the words changed since, or an exception has ended."""


class Told(StrEnum):
    """All that other members and liaisons are told."""

    KEEPS = "keeps"
    NOT_YET = "not_yet"
    NONE = "none"


@dataclass(frozen=True, slots=True)
class Proof:
    """What proves clauses from ``first`` to ``last`` (None: without end).

    ``licensed``: by a licence of the register; ``partner``: the member that confirms it, "" where nobody has to.
    ``ended``: one of both sides has ended it, or the partner said no. ``serves``: standards and codes of the clauses.
    """

    id: int
    member_id: int
    owner: str
    title: str
    first: date
    last: date | None
    licensed: bool = False
    partner_id: int | None = None
    partner: str = ""
    confirmed: bool = True
    ended: bool = False
    serves: frozenset[tuple[int, str]] = frozenset()

    def counts_on(self, day: date) -> bool:
        """Whether it proves anything on this day."""
        return self.confirmed and not self.ended and self.first <= day and (self.last is None or day <= self.last)


def proves(clause: Clause, proofs: Iterable[Proof], day: date) -> bool:
    """Whether one of ``proofs`` counts; an agreement is proven by nobody but the other side of it."""
    return any(each.counts_on(day) and (bool(each.partner) or not clause.partner) for each in proofs)


def last_proof(clause: Clause, proofs: Sequence[Proof], day: date) -> Proof | None:
    """The one after whose last day nothing proves the clause any more; None while there is no such day."""
    found = [each for each in proofs if proves(clause, [each], day)]
    last = max(found, key=lambda each: each.last or date.max, default=None)
    if last is None or last.last is None or proves(clause, proofs, last.last + timedelta(days=1)):
        return None
    return last


def state_of(clause: Clause, choice: Choice, until: date | None, proofs: Iterable[Proof], day: date) -> State:
    """Where a member stands that answered so to these words."""
    if choice is not Choice.KEPT:
        return State.ENDED if until is not None and until < day else State(choice.value)
    if proves(clause, proofs, day):
        return State.PROVEN
    return State.UNPROVEN if clause.proof else State.KEPT


def told_of(clause: Clause, state: State) -> Told:
    """What others hear. Whoever says that it has an agreement has none until the other side says so too."""
    if state in WAITING:
        return Told.NONE
    kept = state in {State.PROVEN, State.KEPT} or (state is State.UNPROVEN and not clause.partner)
    return Told.KEEPS if kept else Told.NOT_YET


def check_answer(choice: Choice, until: date | None, reason: str, today: date) -> None:
    """InputError where an exception has no end to come, or where a reason is missing."""
    faults: list[str] = []
    if choice is Choice.EXCEPTION and (until is None or until <= today):
        faults.append(_("Choose a last day after today."))
    if choice is not Choice.KEPT and not reason.strip():
        faults.append(_("Say why. Only the secretariat and the auditor read it."))
    if faults:
        raise InputError(faults)


def may_answer(actor: Actor, member: object) -> bool:
    """Delegates, deputies and administrators of a member may say what it keeps, and prove it."""
    return answers_for(actor).member_id == getattr(member, "id", 0)


def reads_states(actor: Actor) -> bool:
    """The secretariat and auditors read all answers, with their reasons and proofs."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def may_read_answers(actor: Actor, member: object) -> bool:
    """Delegates, deputies and administrators of a member, the secretariat and auditors may read what it answered to
    the clauses, with its reasons and proofs."""
    return reads_states(actor) or may_answer(actor, member)


def may_read_agreement(actor: Actor, proof: Proof) -> bool:
    """Delegates, deputies and administrators of both sides, the secretariat and auditors may read what proves a
    clause."""
    return reads_states(actor) or may_end(actor, proof)


def may_read_proof(actor: Actor, proof: Proof) -> bool:
    """Its files are for nobody but the member that added it, the secretariat and auditors."""
    return reads_states(actor) or answers_for(actor).member_id == proof.member_id


def may_confirm(actor: Actor, proof: Proof) -> bool:
    """Delegates, deputies and administrators of the other member may confirm an agreement."""
    return proof.partner_id is not None and answers_for(actor).member_id == proof.partner_id


def may_end(actor: Actor, proof: Proof) -> bool:
    """Delegates, deputies and administrators of both sides may end an agreement, and those of a member its proofs."""
    return answers_for(actor).member_id == proof.member_id or may_confirm(actor, proof)


def may_compare(actor: Actor, *_: object) -> bool:
    """Everybody but observers may see which members keep a clause; only the secretariat and auditors see more."""
    return actor.capacity is not Capacity.NONE and not actor.has(Role.OBSERVER)


def may_see_network(actor: Actor, *_: object) -> bool:
    """Representatives of members, holders of seats, the secretariat, the treasurer and auditors may see who has an
    agreement with whom."""
    return may_compare(actor) and actor.capacity is not Capacity.LIAISON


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


# --- A standard as people have it, in Markdown, read into clauses with codes. Pure.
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
