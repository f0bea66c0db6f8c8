"""How the stored text of a standard is shown and amended wherever it is a motion."""

import re
from collections.abc import Sequence
from functools import cached_property
from typing import Any

from flask import has_request_context, render_template, request, url_for
from flask_babel import gettext as _
from markupsafe import Markup

from govern import texts
from govern.people.members.queries.register import list_categories
from govern.services.cluster.queries import list_departments, today_here
from govern.standards.forms import ParagraphForm
from govern.standards.models import Edition
from govern.standards.queries.editions import Course, find_course, find_earlier, list_courses, list_instruments
from govern.standards.routes import labels
from govern.standards.rules.blocks import Block, list_changes, lost_references, read_block, read_blocks, turned_round
from govern.standards.rules.clauses import CODES, Basis, Clause, common_bases, read_clauses
from govern.voting.votes.models import Motion
from govern.voting.votes.routes.wording import Notation
from govern.voting.votes.rules import figures

_REVIEWED = re.compile(r"- Standard [^,\n]+, (?P<title>.+): (?P<shares>reviewed by [\w-]+(?:; reviewed by [\w-]+)*)")
_STORED = re.compile(rf"\b(?:MUST|SHOULD|MAY|NOTE)\b|^- Standard |^{CODES}", re.MULTILINE)


class Wording:
    """Says clauses in the reader's language. Reads the database once, and only where it has to."""

    def __init__(self) -> None:
        self.spelled: dict[str, str] = {}

    @cached_property
    def categories(self) -> dict[str, str]:
        return {each.code: each.name for each in list_categories()}

    @cached_property
    def laws(self) -> dict[str, str]:
        return {code: law.title for code, law in list_instruments().items()}

    @cached_property
    def departments(self) -> dict[str, str]:
        return {each.code: each.name for each in list_departments(ended=True)}

    @cached_property
    def courses(self) -> list[Course]:
        return list_courses(today_here())

    def knowing(self, text: str) -> "Wording":
        """Take the names that the text itself gives to its codes."""
        for line in re.findall(rf"(?m)^{CODES} (.*)", text):
            self.spelled |= dict(re.findall(r"(?:^|; )(\S+) = (.*?)(?=; \S+ = |$)", line))
        return self

    def source(self, bases: Sequence[Basis]) -> str:
        said = []
        for basis in bases:
            code = basis.instrument
            law = ", ".join(
                filter(None, (code and (self.spelled.get(code) or self.laws.get(code, code)), basis.article))
            )
            said += [law and f"{law}.", str(labels.RELATIONS[basis.relation])]
            said += [_("Reason: %(reason)s", reason=basis.reason)] if basis.reason else []
        return " ".join(filter(None, said))

    def details(self, clause: Clause, common: Sequence[Basis] = ()) -> list[tuple[str, str]]:
        """Return all that is decided about a clause beside its words, but for the source of the whole text."""
        binds = ", ".join(self.spelled.get(code) or self.categories.get(code, code) for code in clause.binds)
        proof = f"{clause.proof} ({_('Another member confirms it.')})" if clause.partner else clause.proof
        source = "" if clause.bases == common else self.source(clause.bases) or _("No source.")
        names = (_("Applies to"), _("Why"), _("Judged by"), _("Proof"), _("Source"))
        return [pair for pair in zip(names, (binds, clause.why, clause.judged, proof, source), strict=True) if pair[1]]

    def markdown(self, block: Block, without: Sequence[tuple[str, str]] = ()) -> str:
        """``without``: details that are not repeated."""
        if (clause := block.clause) is None:
            return block.text if block.is_note else block.stored
        words = "\n".join(filter(None, (clause.lead, clause.written))) if "\n" in clause.written else clause.words
        details = (f"*{name}:* {said}" for name, said in self.details(clause) if (name, said) not in without)
        return "\n".join([f"**{clause.code}:** {labels.level(clause.level)[1]} · {words}", *details])

    def sides(self, old: Block | None, new: Block | None) -> list[texts.Part]:
        """Compare the words, and those details that are new or changed."""
        before = self.details(old.clause) if old and old.clause else []
        same = [each for each in self.details(new.clause) if each in before] if new and new.clause else before
        return texts.diff_words(*(texts.plain(self.markdown(block, same)) if block else "" for block in (old, new)))

    def passage(self, passage: str) -> str:
        if reviewed := _REVIEWED.fullmatch(passage):
            codes = re.findall(r"reviewed by ([\w-]+)", reviewed["shares"])
            names = ", ".join(self.departments.get(code, code) for code in codes)
            return str(_("%(title)s is reviewed by: %(names)s", title=reviewed["title"], names=names))
        return "" if passage.startswith(CODES) else self.markdown(read_block(passage))

    def changes(self, edition: Edition, text: str) -> dict[str, Any]:
        """Return what standards/changes.html shows of a text, against the edition before it."""
        earlier = find_earlier(self.courses, edition)
        found = list_changes(earlier.text, text) if earlier else ()
        return {"earlier": earlier, "changes": found, "lost": list(lost_references(found, text))}


def wording() -> Wording:
    """Return the one of this request; a worker, whose context lasts, gets a new one."""
    if not has_request_context():
        return Wording()
    found: Wording = request.environ.setdefault("govern.standards.wording", Wording())
    return found


def readable(text: str) -> str:
    if not _STORED.search(text):
        return text
    say, parts, at = wording().knowing(text), [], 0
    for passage in texts.split(text):
        parts += [text[at : passage.start], say.passage(passage.text)]
        at = passage.end
    return "".join([*parts, text[at:]])


def draw(text: str, motion_id: int | None, level: int) -> Markup | None:
    clauses = read_clauses(text)
    if not clauses:
        return None
    say, blocks = wording().knowing(text), read_blocks(text)
    course = find_course(say.courses, motion_id) if motion_id else None
    html = render_template(
        "standards/text.html",
        parts=_parts(blocks),
        common=common_bases(clauses) if len(clauses) > 1 else (),
        turned=turned_round(blocks),
        level=level,
        say=say,
        words=labels,
        **(say.changes(course.edition, figures.split(text)[0]) if course else {}),
    )
    return Markup(html)  # noqa: S704 - a template has escaped it


def draw_changes(text: str, motion_id: int) -> Markup | None:
    say = wording().knowing(text)
    course = find_course(say.courses, motion_id) if read_clauses(text) else None
    told = say.changes(course.edition, figures.split(text)[0]) if course else {}
    return Markup(render_template("standards/changes.html", say=say, **told)) if told.get("earlier") else None  # noqa: S704 - as above


def _parts(blocks: Sequence[Block]) -> list[Clause | str]:
    """Return the clauses, and the stored passages between them in one piece, so that their lists hold together."""
    parts: list[Clause | str] = []
    for block in blocks:
        if block.clause or not parts or not isinstance(parts[-1], str):
            parts.append(block.clause or block.stored)
        else:
            parts[-1] += f"\n\n{block.stored}"
    return parts


def amendment_form(passage: str) -> ParagraphForm | None:
    block = read_block(passage)
    if not block.clause and not block.is_note:
        return None
    return ParagraphForm.of(block, wording().categories, wording().laws, sent=request.method == "POST")


def editor(motion: Motion) -> str | None:
    course = find_course(wording().courses, motion.id)
    return url_for("standards.edition", draft_id=course.edition.id) if course and course.is_editable else None


NOTATION = Notation(readable=readable, draw=draw, changes=draw_changes, form=amendment_form, editor=editor)
