"""How the stored text of a standard is shown and amended wherever it is a motion."""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property, lru_cache

from flask import has_request_context, render_template, request, url_for
from flask_babel import gettext as _
from markupsafe import Markup

from govern import texts
from govern.people.members.queries.categories import list_categories
from govern.services.cluster.queries import list_departments, today_here
from govern.services.notifications.rules.shape import Part
from govern.standards.forms.amendments import build_amendment_form
from govern.standards.forms.paragraphs import ParagraphForm
from govern.standards.queries.documents import compare_with_edition, find_compared_edition
from govern.standards.queries.editions import Course, find_course, list_courses
from govern.standards.queries.laws import list_instruments
from govern.standards.queries.revisions import annotate_amended, compare_motion
from govern.standards.routes import labels
from govern.standards.routes.change_mails import describe_changes
from govern.standards.rules.blocks import Block, read_block, read_blocks
from govern.standards.rules.changes import Change, spell_links
from govern.standards.rules.clauses import CODES, Basis, Clause, common_bases, read_clauses, without_table_signs
from govern.standards.rules.document import is_checklist, is_whole
from govern.standards.rules.faults import turned_round
from govern.standards.rules.levels import Level
from govern.standards.rules.revision_notes import NOTES, read_notes, without_notes
from govern.texts.differences import shorten_part
from govern.voting.votes.actions.notice import describe_file_changes
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.main_document import FileComparison, find_main_paper
from govern.voting.votes.routes.wording import Notation
from govern.voting.votes.rules.main_document import document_of

_REVIEWED = re.compile(r"- Standard [^,\n]+, (?P<title>.+): (?P<shares>reviewed by [\w-]+(?:; reviewed by [\w-]+)*)")
_STORED = re.compile(rf"\b(?:MUST|SHOULD|MAY|BINDS|NOTE|ASK)\b|^- Standard |^{CODES}|^{NOTES}", re.MULTILINE)
WORDS_AROUND_CHANGE = 15


class Wording:
    """Puts clauses into the reader's language. It reads each list from the database once, and only if it has to."""

    def __init__(self) -> None:
        self.spelled: dict[str, str] = {}

    @cached_property
    def categories(self) -> dict[str, str]:
        return {category.code: category.name for category in list_categories()}

    @cached_property
    def laws(self) -> dict[str, str]:
        return {code: law.title for code, law in list_instruments().items()}

    @cached_property
    def departments(self) -> dict[str, str]:
        return {department.code: department.name for department in list_departments(ended=True)}

    @cached_property
    def courses(self) -> list[Course]:
        return list_courses(today_here())

    def knowing(self, text: str) -> Wording:
        """Take the names that the text itself gives to its codes."""
        for line in re.findall(rf"(?m)^{CODES} (.*)", text):
            self.spelled |= dict(re.findall(r"(?:^|; )(\S+) = (.*?)(?=; \S+ = |$)", line))
        return self

    def source(self, bases: Sequence[Basis]) -> str:
        """Return the sources of a clause in sentences: the law and its article, the relation to it, and the reason."""
        sentences = []
        for basis in bases:
            law = ""
            if code := basis.instrument:
                law = self.spelled.get(code) or self.laws.get(code, code)
            citation = ", ".join(part for part in (law, basis.article) if part)
            if citation:
                sentences.append(f"{citation}.")
            sentences.append(str(labels.RELATIONS[basis.relation]))
            if basis.reason:
                sentences.append(_("Reason: %(reason)s", reason=basis.reason))
        return " ".join(sentences)

    def category_names(self, codes: Sequence[str]) -> list[str]:
        return [self.spelled.get(code) or self.categories.get(code, code) for code in codes]

    def partners(self, clause: Clause) -> str:
        """Return with whom a clause needs an agreement, or "" if it needs none."""
        if not clause.partner:
            return ""
        names = self.category_names(clause.partner_categories)
        return f" {_('or')} ".join(names) or str(_("any member (no category named)"))

    def details(self, clause: Clause, common: Sequence[Basis] = ()) -> list[tuple[str, str]]:
        """Return (name, value) of all that is decided about a clause beside its words.

        Its source is left out if it is ``common``, the one that is named once for the whole text.
        """
        source = ""
        if clause.bases != common:
            source = self.source(clause.bases) or _("No source.")
        insisted = (
            _("This level has been confirmed, although the clause's wording seems to contradict it.")
            if clause.is_insisted_on
            else ""
        )
        details = [
            (_("Level"), insisted),
            (_("Applies to"), ", ".join(self.category_names(clause.binds)) or _("every member")),
            (_("Requires an agreement with"), self.partners(clause)),
            (_("Reason"), clause.why),
            (_("Assessment criteria"), clause.judged),
            (_("Evidence"), clause.proof),
            (_("Source"), source),
        ]
        return [(name, value) for name, value in details if value]

    def markdown(self, block: Block, without: Sequence[tuple[str, str]] = ()) -> str:
        """Return a paragraph as Markdown for people, with the details of a clause except those in ``without``."""
        clause = block.clause
        if block.pending:
            return f"{block.lead} {block.text}".strip()
        if clause is None:
            return block.text if block.is_note else block.stored
        words = clause.words
        # A clause with points of its own keeps its lines.
        if "\n" in clause.written:
            words = "\n".join(part for part in (clause.lead, clause.written) if part)
        if clause.level is not Level.AS_WORDED:
            words = f"{labels.level(clause.level).word} · {words}"
        lines = [f"**{clause.code}:** {words}"]
        for name, value in self.details(clause):
            if (name, value) not in without:
                lines.append(f"*{name}:* {value}")
        return "\n".join(lines)

    def sides(self, change: Change, *, with_audience: bool = False) -> list[texts.Part]:
        """Compare two versions of a paragraph word by word. Details appear only if they are new or changed."""
        old = change.old
        new = change.new
        unchanged = []
        if old and old.clause:
            unchanged = self.details(old.clause)
        if new and new.clause:
            unchanged = [detail for detail in self.details(new.clause) if detail in unchanged]
            if old is None:
                unchanged = [(_("Source"), self.source(new.clause.bases))]
            if with_audience:
                always = {str(_("Applies to")), str(_("Requires an agreement with"))}
                unchanged = [(name, value) for name, value in unchanged if str(name) not in always]
        return texts.diff_words(self._plain(old, unchanged), self._plain(new, unchanged))

    def in_brief(self, change: Change) -> list[texts.Part]:
        """Return a change for a page. Voters need to see who is bound, and to whom, beside any new words."""
        return [shorten_part(part, WORDS_AROUND_CHANGE) for part in self.sides(change, with_audience=True)]

    def _plain(self, block: Block | None, without: Sequence[tuple[str, str]]) -> str:
        """Return a paragraph without markup, but with the addresses of its links and a line for each row of a table."""
        if block is None:
            return ""
        if block.clause and block.clause.written:
            written = spell_links(block.text).removeprefix(f"{block.clause.code} ")
            block = replace(block, clause=block.clause.worded(written, spell_links(block.lead)))
        return texts.plain(without_table_signs(spell_links(self.markdown(block, without))))

    def passage(self, passage: str) -> str:
        """Return a stored passage as Markdown for people."""
        if reviewed := _REVIEWED.fullmatch(passage):
            codes = re.findall(r"reviewed by ([\w-]+)", reviewed["shares"])
            names = ", ".join(self.departments.get(code, code) for code in codes)
            return str(_("%(title)s is reviewed by: %(names)s", title=reviewed["title"], names=names))
        # The codes are spelled out wherever they occur, so their legend is not needed.
        if passage.startswith(CODES):
            return ""
        return self.markdown(read_block(passage))


def wording() -> Wording:
    """Return the Wording of this request. A worker, whose context lasts, gets a new one each time."""
    if not has_request_context():
        return Wording()
    found: Wording = request.environ.setdefault("govern.standards.wording", Wording())
    return found


def readable(text: str) -> str:
    """Return a text as Markdown for people, with each passage of the notation put into words."""
    if not _STORED.search(text):
        return text
    text = without_notes(text)
    clause_wording = wording().knowing(text)
    parts = []
    position = 0
    for passage in texts.split(text):
        parts.append(text[position : passage.start])
        parts.append(clause_wording.passage(passage.text))
        position = passage.end
    parts.append(text[position:])
    return "".join(parts)


def within(passage: str, text: str) -> str | None:
    """Return a clause as Markdown for people, or None if it is none. A common source is named only once."""
    block = read_block(passage)
    if block.clause is None:
        return None
    common, first_code = _common_source(text)
    clause_wording = wording()
    if not common or block.clause.bases != common:
        return clause_wording.markdown(block)
    source = clause_wording.source(common)
    words = clause_wording.markdown(block, without=[(_("Source"), source)])
    if block.clause.code == first_code:
        words += f"\n*{_('Source for all clauses that do not have a source of their own')}:* {source}"
    return words


@lru_cache(maxsize=8)
def _common_source(text: str) -> tuple[tuple[Basis, ...], str]:
    """Return the source that most clauses of a text share, and the code of the first that has it."""
    clauses = read_clauses(text)
    common = common_bases(clauses)
    return common, next((clause.code for clause in clauses if clause.bases == common), "")


def draw(text: str, motion_id: int | None, level: int) -> Markup | None:
    """Render the text of a standard, with headings from ``level`` on, or return None if the text has no clauses.

    If it is the text of a motion that proposes a new edition, what that changes comes first.
    """
    clauses = read_clauses(text)
    if not _is_standard(text):
        return None
    clause_wording = wording().knowing(text)
    blocks = read_blocks(text)
    comparison = compare_motion(clause_wording.courses, motion_id, text) if motion_id else None
    common = common_bases(clauses) if len(clauses) > 1 else ()
    html = render_template(
        "standards/text.html",
        parts=_parts(blocks),
        common=common,
        turned=turned_round(blocks),
        level=level,
        clause_wording=clause_wording,
        standard_labels=labels,
        comparison=comparison,
        notes=read_notes(text),
        is_whole=is_whole(text),
        is_checklist=is_checklist(text),
    )
    return Markup(html)  # noqa: S704 - a template has escaped it


def _is_standard(text: str) -> bool:
    return bool(read_clauses(text)) or without_notes(text) != text


def draw_changes(text: str, motion_id: int) -> Markup | None:
    """Render what a motion changes in its standard, or return None if it replaces no earlier edition or draft."""
    clause_wording = wording().knowing(text)
    comparison = compare_motion(clause_wording.courses, motion_id, text) if _is_standard(text) else None
    if not comparison:
        return None
    html = render_template("standards/changes.html", clause_wording=clause_wording, comparison=comparison)
    return Markup(html)  # noqa: S704 - a template has escaped it


def tell_changes(motion: Motion, is_held_again: bool) -> list[Part]:  # noqa: FBT001 - a hook has no keywords
    """Return the same for an email."""
    if not _is_standard(motion.text):
        return []
    clause_wording = wording().knowing(motion.text)
    comparison = compare_motion(clause_wording.courses, motion.id, motion.text)
    parts = describe_file_changes(compare_file(motion.text, motion.id))
    if comparison:
        parts += describe_changes(comparison, clause_wording.sides, is_held_again=is_held_again)
    return parts


def compare_file(text: str, motion_id: int) -> FileComparison | None:
    """Compare the document of a motion with the edition that it replaces."""
    if document_of(text) is None or not _is_standard(text):
        return None
    earlier = find_compared_edition(wording().courses, motion_id, text)
    if earlier is None:
        return None
    return compare_with_edition(earlier, text, find_main_paper(motion_id, text))


def _parts(blocks: Sequence[Block]) -> list[Clause | str]:
    """Return the clauses, and the stored passages between them in one piece, so that their lists hold together."""
    parts: list[Clause | str] = []
    for block in blocks:
        # The lead-in of an open paragraph is a block of its own here.
        words = block.text if block.pending else block.stored
        if block.clause or not parts or not isinstance(parts[-1], str):
            parts.append(block.clause or words)
        else:
            parts[-1] += f"\n\n{words}"
    return parts


def amendment_form(passage: str) -> ParagraphForm | None:
    block = read_block(passage)
    if not block.clause and not block.is_note:
        return None
    return build_amendment_form(block, wording().categories, wording().laws)


def editor(motion: Motion) -> str | None:
    """Return the URL at which the motion's text is edited as a standard, or None if it is none or can no longer be."""
    course = find_course(wording().courses, motion.id)
    if course and course.is_editable:
        return url_for("standards.edition", draft_id=course.edition.id)
    return None


NOTATION = Notation(
    readable=readable,
    draw=draw,
    changes=draw_changes,
    form=amendment_form,
    editor=editor,
    within=within,
    told=tell_changes,
    amended=annotate_amended,
    compared_file=compare_file,
)
