"""Answer a preview of minutes that is posted with the released fields ``place`` and ``mark``. No page sends them.

Those fields number the paragraphs and sections as their release cut them, so this module must go on cutting a text in
exactly that way. It writes the pieces under the items, as typed minutes.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from enum import IntEnum
from itertools import pairwise
from textwrap import dedent, shorten
from typing import NamedTuple

from flask import redirect, request, url_for
from sqlalchemy import select
from werkzeug.wrappers import Response
from wtforms import SelectField, SelectMultipleField

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold, printable
from govern.meetings.actions.agenda import add_minuted_item, is_spare_item, note_outcome, remove_item
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.attendance import give_duty, record_attendance
from govern.meetings.actions.decided import DecidedDraft, add_decided, ask_to_confirm, close_item
from govern.meetings.actions.document import drop_documents
from govern.meetings.actions.locks import lock_minutable
from govern.meetings.actions.minutes import forget_upload, write_minute, write_other_text
from govern.meetings.forms.marks import MarkForms
from govern.meetings.models import (
    ActionItem,
    AgendaItem,
    Attendance,
    ItemDecision,
    Meeting,
    MinutesDocument,
    MinutesUpload,
)
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.document import list_minutes_documents
from govern.meetings.queries.item_lines import agreed_by_item
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.document import LONGEST_DOCUMENT, MINUTES_FILE
from govern.meetings.rules.document_cues import ACTION_LABELS, DECIDED_LABELS, has_label, suggest_decision, suggest_task
from govern.meetings.rules.lifecycle import CAME, Answer, Duty, Presence
from govern.meetings.rules.marks import MarkKind
from govern.services.attachments.actions import Upload, add_papers, take_away
from govern.services.attachments.queries import find_place, get_paper, papers_of
from govern.services.cluster.queries import country_here, in_cluster_language
from govern.services.files.queries import content_of
from govern.tasks.models import TaskDraft
from govern.tasks.rules import Terms
from govern.texts import plain
from govern.texts.files import read_file
from govern.texts.markers import read_marker
from govern.web.choices import SelectChoice
from govern.web.forms import PlainForm, accepted, submitted
from govern.web.pages import page

MOST_PARAGRAPHS = 1000
LONGEST_HEADING = 200
WRAPPED_AT = 60
"""A line of this length that ends no sentence goes on in the next one."""
ALIKE = 0.8
FEWEST_ITEMS = 2

_FRONT_MATTER = re.compile(r"---\n.{0,2000}?\n---\n", re.DOTALL)
_AGENDA = re.compile(r"agenda|agenda items|ordem (de trabalhos|do dia)|orden del dia|gundem")
_FRAME = re.compile(
    r"(\w+ )?(present|presentes|attendees|attendance|absent|ausentes|asistentes|katilanlar)"
    r"|approval|minutes|next meeting .*"
)
_NUMBERED_ROW = re.compile(r"\| *(\d{1,2})[.)]? *\|(.*)")
_ITEM_LABEL = re.compile(r"(?:item|ponto|punto|gündem) (\d{1,2})\b[ .:\u2013-]*|(\d{1,2}) (?=[^\W\d])", re.IGNORECASE)


NEXT_LABEL = re.compile(
    rf"(?<=[.!?])[ \n](?=[*_]{{0,2}}(?:{DECIDED_LABELS}|{ACTION_LABELS})\b[^.:\n]{{0,30}}:)", re.IGNORECASE
)
"""The space before a sentence that begins with "Action:" or the like."""

# A sentence may end in "attendance" or "participants", so these two are labels only where no word precedes them.
_CAME = r"present|attendees|attending|in attendance|(?<!\w )(?:attendance(?: list)?|participants)"
_CAME += "|presentes|presencas|asistentes|katilanlar|katilimcilar"
_EXCUSED = "excused|apologies(?: for absence)?|regrets|justificaram|faltas justificadas|excusados|mazeretliler?"
_ABSENT = "absent|not present|ausentes|faltaram|katilmayanlar"
_LIST_LABEL = re.compile(
    rf"\b(?:(?P<excused>{_EXCUSED})|(?P<absent>{_ABSENT})|(?P<present>{_CAME}))[*_ ]{{0,3}}(?::|$)", re.MULTILINE
)
_LIST_END = re.compile(r"\n(?:#|\d)|\n\n(?![-*•\n])")


NO_ITEM = "none"
NEW_ITEM = "new"
AS_ABOVE = "above"


class Look(IntEnum):
    """What may set a heading apart, the most telling first."""

    HEADING = 0
    NUMBERED = 1
    EMPHASISED = 2
    BULLET = 3
    PLAIN = 4


class Rank(NamedTuple):
    look: Look
    depth: int = 0


@dataclass(frozen=True, slots=True)
class MinutesParagraph:
    index: int
    source: str
    """As it stands in the text, with its marker and the space that follows it."""
    words: str
    rank: Rank
    number: int | None

    @property
    def title(self) -> str:
        return " ".join(plain(self.words).split()).rstrip(":")


@dataclass(frozen=True, slots=True)
class MinutesSection:
    """A heading with what follows it. Only the first section of a text can lack the heading."""

    paragraphs: Sequence[MinutesParagraph]
    heading: MinutesParagraph | None = None
    position: int | None = None
    """That of the agenda item which the heading names."""
    is_business: bool = False
    """It looks like an item, whether or not the agenda has it."""
    is_opening: bool = False
    """It stands before the first item, and could become an item without changing any number that the text gives."""

    @property
    def index(self) -> int:
        return self.paragraphs[0].index

    def list_under(self, title: str) -> Sequence[MinutesParagraph]:
        """Return the paragraphs, without a heading that only repeats this title of an item."""
        if self.heading and len(self.paragraphs) > 1 and _key(self.heading.words) == _key(title):
            return self.paragraphs[1:]
        return self.paragraphs


def join_paragraphs(paragraphs: Iterable[MinutesParagraph], without: Collection[int] = ()) -> str:
    pieces = []
    for paragraph in paragraphs:
        if paragraph.index not in without:
            pieces.append(paragraph.source)
        elif paragraph.source.endswith("\n"):
            pieces.append("\n\n")
    return re.sub(r"\n{3,}", "\n\n", dedent("".join(pieces))).strip()


def lay_out(text: str, titles: Sequence[str]) -> list[MinutesSection]:
    """Cut the text into sections, each with the position of the item among ``titles`` that its heading names."""
    paragraphs = _read_paragraphs(text)
    matches = _match_titles(paragraphs, titles)
    rank = _rank_of_matches(paragraphs, matches) or _rank_of_structure(paragraphs)
    positions = {index: position for index, position in matches.items() if paragraphs[index].rank == rank}
    # A heading may look different from the others. Its text must not run on under the item before it.
    for index, position in reversed(matches.items()):
        if position not in positions.values():
            positions[index] = position

    starts = _find_headings(paragraphs, rank, positions)
    sections = []
    for start, end in pairwise([*sorted({0, *starts}), len(paragraphs)]):
        heading = paragraphs[start] if start in starts else None
        sections.append(MinutesSection(paragraphs[start:end], heading, positions.get(start), starts.get(start, False)))
    if _begins_with_opening(sections):
        sections[0] = replace(sections[0], is_opening=True)
    return _place_by_number(sections, len(titles))


def _begins_with_opening(sections: Sequence[MinutesSection]) -> bool:
    first, *others = sections
    has_words = any(paragraph.rank.look is not Look.HEADING for paragraph in first.paragraphs)
    items = [section.heading for section in others if section.is_business and section.heading]
    is_numbered = any(heading.number is not None for heading in items)
    return has_words and not first.is_business and bool(items) and not is_numbered


def _find_headings(
    paragraphs: Sequence[MinutesParagraph], rank: Rank | None, named: Collection[int]
) -> dict[int, bool]:
    """Return the indexes at which sections begin, each with whether it looks like an item."""
    starts = {}
    in_frame = False
    last_number = 0
    for paragraph in paragraphs:
        if paragraph.index in named:
            starts[paragraph.index] = True
            last_number = paragraph.number or 0
        elif rank is None or rank.look is Look.PLAIN:
            continue
        elif paragraph.rank < rank and paragraph.rank.look in {Look.HEADING, rank.look}:
            in_frame = _is_frame(paragraph) and paragraph.rank.look is not Look.HEADING
            if starts:
                starts[paragraph.index] = False
        elif paragraph.rank == rank and not in_frame:
            # A list inside an item begins again with a lower number.
            if rank.look is Look.NUMBERED and (paragraph.number or 0) <= last_number:
                continue
            starts[paragraph.index] = not _is_frame(paragraph)
            last_number = paragraph.number or 0
    return starts


def _place_by_number(sections: list[MinutesSection], items: int) -> list[MinutesSection]:
    """Place a reworded heading by its number, if all the others have the numbers of the agenda."""
    placed = [section for section in sections if section.position]
    if not placed or any(section.heading and section.heading.number != section.position for section in placed):
        return sections
    free = set(range(1, items + 1)) - {section.position for section in placed}
    for place, section in enumerate(sections):
        if section.is_business and section.heading and section.heading.number in free:
            sections[place] = replace(section, position=section.heading.number)
    return sections


def _key(words: str) -> str:
    return " ".join(re.findall(r"\w+", fold(words)))


def _is_frame(paragraph: MinutesParagraph) -> bool:
    return bool(_FRAME.fullmatch(_key(paragraph.words)))


def _match_titles(paragraphs: Sequence[MinutesParagraph], titles: Sequence[str]) -> dict[int, int]:
    """Return, by index of a paragraph, the position of the item whose title it most resembles."""
    keys = [_key(title) for title in titles]
    matches = {}
    for paragraph in paragraphs:
        own = _key(paragraph.title[:LONGEST_HEADING])
        scores = [_resemblance(own, key, paragraph.rank.look) for key in keys]
        best = max(scores, default=0)
        if best >= ALIKE:
            equals = [position for position, score in enumerate(scores, 1) if score == best]
            matches[paragraph.index] = paragraph.number if paragraph.number in equals else equals[0]
    return matches


def _resemblance(heading: str, title: str, look: Look) -> float:
    if not heading or not title:
        return 0
    if heading == title:
        return 1
    if look >= Look.BULLET:
        return 0
    if heading.startswith(f"{title} "):
        return ALIKE
    return SequenceMatcher(None, heading.split(), title.split()).ratio()


def _rank_of_matches(paragraphs: Sequence[MinutesParagraph], matches: Mapping[int, int]) -> Rank | None:
    """Return how the headings of items look. A copy of the agenda, with nothing between its lines, does not count."""
    named: dict[Rank, set[int]] = {}
    for index, position in matches.items():
        if index + 1 not in matches:
            named.setdefault(paragraphs[index].rank, set()).add(position)
    return max(sorted(named), key=lambda rank: len(named[rank]), default=None)


def _rank_of_structure(paragraphs: Sequence[MinutesParagraph]) -> Rank | None:
    """Without an agenda to go by, take the highest level that has several headings."""
    counts = Counter[Rank]()
    for paragraph in paragraphs:
        if (
            paragraph.rank.look < Look.BULLET
            and not _is_frame(paragraph)
            and not _AGENDA.fullmatch(_key(paragraph.words))
        ):
            counts[paragraph.rank] += 1
    return min((rank for rank, count in counts.items() if count >= FEWEST_ITEMS), default=None)


def _read_paragraphs(text: str) -> list[MinutesParagraph]:
    if len(text) > LONGEST_DOCUMENT:
        raise InputError(_("Shorten this to %(most)s characters.", most=LONGEST_DOCUMENT))
    sources = []
    if front_matter := _FRONT_MATTER.match(text):
        sources.append(front_matter[0])
        text = text[front_matter.end() :]
    for block in _read_blocks(_unfold_item_table(text)):
        cuts = [] if block.startswith("|") else [cut.end() for cut in NEXT_LABEL.finditer(block)]
        # The full stop of "1. Action:" ends no sentence.
        cuts = [cut for cut in cuts if cut > LONGEST_HEADING or _read_paragraph(0, block[:cut] + "X").words != "X"]
        sources += [block[start:end] for start, end in pairwise([0, *cuts, len(block)])]
    if len(sources) > MOST_PARAGRAPHS:
        raise InputError(
            _("The minutes have more than %(most)s paragraphs. Leave out any annexes.", most=MOST_PARAGRAPHS)
        )
    paragraphs = [_read_paragraph(index, source) for index, source in enumerate(sources)]
    for paragraph, following in pairwise(list(paragraphs)):
        is_short_line = paragraph.rank.look is Look.PLAIN and len(paragraph.words) < WRAPPED_AT
        if is_short_line and following.rank.look is Look.BULLET and not paragraph.words.endswith((".", ":")):
            # Plain text has no other way to show a heading.
            paragraphs[paragraph.index] = replace(paragraph, rank=Rank(Look.EMPHASISED))
    return paragraphs


def _unfold_item_table(text: str) -> str:
    """Turn minutes that are mostly one table, with a numbered row for each item, into numbered paragraphs."""
    lines = text.split("\n")
    if 2 * sum(len(line) for line in lines if _NUMBERED_ROW.match(line)) < len(text):
        return text
    unfolded = []
    for line in lines:
        if not line.startswith("|"):
            unfolded.append(line)
        elif line.strip("|-: "):
            cells = re.split(r"(?<!\\)\|", _NUMBERED_ROW.sub(r"\1. \2", line))
            unfolded += [f"{cell.strip()}\n" for cell in cells if cell.strip()]
    return "\n".join(unfolded)


def _read_blocks(text: str) -> list[str]:
    """Return each paragraph with the empty lines after it. Text that is pasted from Word has one on each line."""
    blocks: list[list[str]] = []
    previous = ""
    for line in text.splitlines(keepends=True):
        if blocks and _continues(previous, line.strip()):
            blocks[-1].append(line)
        elif line.strip():
            blocks.append([line])
        previous = line.strip()
    return ["".join(lines) for lines in blocks]


def _continues(previous: str, line: str) -> bool:
    if not line or (previous.startswith("|") and line.startswith("|")):
        return True
    if not previous or previous.startswith(("#", "|")) or line.startswith(("#", "|")) or read_marker(line):
        return False
    is_wrapped = (
        WRAPPED_AT <= len(previous) <= 2 * WRAPPED_AT and previous[-1] not in ".!?:" and len(line) > WRAPPED_AT / 2
    )
    return line[0].islower() or is_wrapped or not line.strip("=-")


def _read_paragraph(index: int, source: str) -> MinutesParagraph:
    words = source.strip()
    hashes = re.match(r"(#{1,6}) +", words)
    if hashes:
        words = words[hashes.end() :]
    is_bold = words.startswith("**") and words.endswith("**") and "**" not in words[2:-2]
    if is_bold:
        words = words[2:-2]

    rank = Rank(Look.EMPHASISED if is_bold or words.isupper() else Look.PLAIN)
    indent = len(source) - len(source.lstrip(" \t"))
    number = None
    if marker := read_marker(words):
        words = words[marker.end :]
        number = int(marker.label) if marker.label.isdecimal() else None
        rank = Rank(Look.BULLET if number is None else Look.NUMBERED, indent)
    elif (label := _ITEM_LABEL.match(words)) and (label[1] or hashes or is_bold):
        words = words[label.end() :]
        number = int(label[1] or label[2])
        rank = Rank(Look.NUMBERED, indent)
    if hashes:
        rank = Rank(Look.HEADING, len(hashes[1]))
    return MinutesParagraph(index, source, words, rank, number)


def suggest_attendance(text: str, names: Iterable[str]) -> dict[str, Presence]:
    """Return those whom the text lists by their full name under "Present:", "Excused:" or "Absent:"."""
    text = fold(text)
    labels = list(_LIST_LABEL.finditer(text))
    ends = [label.start() for label in labels[1:]] + [len(text)]
    lists = {Presence.PRESENT: "", Presence.ABSENT: "", Presence.EXCUSED: ""}
    for label, end in zip(labels, ends, strict=False):
        [listed, *_rest] = _LIST_END.split(text[label.end() : end].lstrip("*_ \n"), maxsplit=1)
        presence = Presence(label.lastgroup or "")
        # The list ends with its sentence, but not at "Dr." or an initial.
        [listed, *_rest] = re.split(
            r"(?<!\b\w)(?<!\b[dms][rs])(?<!\b[ds]ra)(?<!\bmrs)(?<!\bprof)\. ", listed, maxsplit=1
        )
        for part in re.split(r"[;\n]", listed):
            if presence is not Presence.PRESENT or not re.search(rf"\b(?:{_EXCUSED}|{_ABSENT})\b", part):
                lists[presence] += f"{part}\n"
    found = {}
    for name in names:
        for presence, listed in lists.items():
            if re.search(rf"\b{re.escape(fold(name))}\b", listed):
                found[name] = presence
    return found


@dataclass(frozen=True, slots=True)
class DocumentChoices:
    """What was chosen in the preview. Sections and paragraphs go by their index."""

    places: Mapping[int, str]
    """The id of an item, or one of the three words above."""
    decisions: Mapping[int, DecidedDraft]
    closed: Collection[int]
    """The decisions whose items are to be closed to others."""
    tasks: Mapping[int, tuple[Terms, TaskDraft]]
    attendance: Mapping[int, Presence]
    chair: Attendance | None


def _tidy(text: str) -> str:
    """Return the text with plain line ends; InputError if it is empty, or too long to lay out."""
    text = "\n".join(printable(text).splitlines()).strip()
    if not text:
        raise InputError(_("Paste the minutes or choose a file."))
    lay_out(text, [])
    return text


def take_in(
    actor: Actor, meeting: Meeting, upload: MinutesUpload, sections: Sequence[MinutesSection], choices: DocumentChoices
) -> None:
    """Write text, attendance, decisions and tasks into the minutes, all or nothing."""
    lock_minutable(meeting)
    record_attendance(actor, meeting, choices.attendance)
    if choices.chair is not None:
        if choices.chair.presence not in CAME:
            raise InputError(_("Tick %(name)s as present, or choose who chaired instead.", name=choices.chair.name))
        give_duty(actor, choices.chair, Duty.CHAIR)

    placed = _place(actor, meeting, sections, choices.places)
    for item, paragraphs in placed.items():
        for paragraph in paragraphs:
            entry = _apply_mark(actor, item, paragraph, choices)
            if entry is not None and _is_taken_whole(paragraph, paragraphs, entry):
                entry.source = paragraph.words
    is_replacement = meeting.other_text is not None
    for item in list_items(meeting.id):
        if item in placed:
            note_outcome(actor, item, None)
            _write_item(actor, item, placed[item])
        elif is_replacement:
            _write_item(actor, item, [])
            if is_spare_item(item):
                remove_item(actor, item)
    write_other_text(actor, meeting, join_paragraphs(placed.get(None, [])))
    _keep_original(actor, meeting, upload)
    forget_upload(meeting)
    ask_to_confirm(meeting)


def _place(
    actor: Actor, meeting: Meeting, sections: Sequence[MinutesSection], places: Mapping[int, str]
) -> dict[AgendaItem | None, list[MinutesParagraph]]:
    """Return the paragraphs of each item, and under None those that belong to no item."""
    items = {str(item.id): item for item in list_items(meeting.id)}
    placed: dict[AgendaItem | None, list[MinutesParagraph]] = {}
    item = None
    for section in sections:
        place = places[section.index]
        if place == NEW_ITEM:
            item = add_minuted_item(actor, meeting, title_of_section(meeting, section))
        elif place != AS_ABOVE:
            item = items.get(place)
        placed.setdefault(item, []).extend(section.list_under(item.shown_title if item else ""))
    return placed


def title_of_section(meeting: Meeting, section: MinutesSection) -> str:
    if section.is_opening:
        return in_cluster_language(_("Opening of the meeting"))
    if section.heading is None or not section.heading.title:
        return meeting.shown_title
    return shorten(section.heading.title, LONGEST_HEADING, placeholder=" …")


def _write_item(actor: Actor, item: AgendaItem, paragraphs: Sequence[MinutesParagraph]) -> None:
    """Write the text, without what has become a decision or task: two copies could drift apart."""
    entries: list[ItemDecision | ActionItem] = [*list_decided(item.meeting_id, ItemDecision.item_id == item.id)]
    entries += agreed_by_item([item.id]).get(item.id, [])
    taken: set[int] = set()
    for entry in entries:
        same = [each.index for each in paragraphs if each.words == entry.source and each.index not in taken]
        taken.update(same[:1])
        if not same:
            # It comes from a document that is being replaced.
            entry.source = None
    write_minute(actor, item, join_paragraphs(paragraphs, without=taken))


def _is_taken_whole(
    paragraph: MinutesParagraph, others: Sequence[MinutesParagraph], entry: ItemDecision | ActionItem
) -> bool:
    """Return whether the entry says all that the paragraph says, and the text can do without it."""
    depths = {other.rank.depth for other in others if other.rank.look is not Look.HEADING}
    # In a nested list or a running account, its place is part of its meaning.
    if len(depths) != 1 or not has_label(paragraph.words):
        return False
    if isinstance(entry, ActionItem):
        return entry.title.split() == suggest_task(paragraph.words).split()
    return entry.text.split() == suggest_decision(paragraph.words).text.split()


def _apply_mark(
    actor: Actor, item: AgendaItem | None, paragraph: MinutesParagraph, choices: DocumentChoices
) -> ItemDecision | ActionItem | None:
    index = paragraph.index
    if index not in choices.decisions and index not in choices.tasks:
        return None
    where = f"“{shorten(paragraph.title, 60, placeholder=' …')}”"
    if item is None:
        raise InputError(_("%(where)s: choose the item that this belongs to.", where=where))
    try:
        if index in choices.closed:
            close_item(actor, item, closed=True)
        if index in choices.decisions:
            return add_decided(actor, item, choices.decisions[index])
        terms, draft = choices.tasks[index]
        task = assign_task(actor, item, terms, **draft)
        return db.session.scalar(select(ActionItem).filter_by(task_id=task.id))
    except InputError as refused:
        raise InputError([f"{where}: {fault}" for fault in refused.faults]) from refused
    except RuleBrokenError as refused:
        raise InputError([f"{where}: {refused}"]) from refused


def _keep_original(actor: Actor, meeting: Meeting, upload: MinutesUpload) -> None:
    """Attach the document. An earlier one goes for good, because it may have been the wrong file."""
    for earlier in papers_of(MINUTES_FILE, meeting.id):
        take_away(actor, get_paper(earlier.id), reason=in_cluster_language(_("Another document was uploaded.")))
    if upload.content is None:
        file = Upload(f"{in_cluster_language(_('Minutes'))}.txt", upload.text.encode())
    else:
        file = Upload(upload.file_name, upload.content)
    add_papers(actor, find_place(MINUTES_FILE, meeting.id), [file])


class PreviewForm(PlainForm):
    """Where each section goes, which paragraphs are marked, and who came."""

    came = SelectMultipleField(coerce=int)
    chair = SelectField(coerce=int, default=0)

    def __init__(self, meeting: Meeting, upload: MinutesUpload) -> None:
        super().__init__()
        self.items = list_items(meeting.id)
        self.sections = lay_out(upload.text, [item.shown_title for item in self.items])
        self.lines = list_attendance(meeting.id)
        self.listed = suggest_attendance(upload.text, [line.name for line in self.lines])
        self.mark = released_mark(meeting, self.items, list_minutes_documents(meeting))
        self._replaces = meeting.other_text is not None
        people = [SelectChoice(line.id, line.name) for line in self.lines]
        self.came.choices = people
        self.chair.choices = [SelectChoice(0, ""), *people]

        self.places = {}
        self.decisions = {}
        self.tasks = {}
        forms = MarkForms(meeting, self.items)
        for section in self.sections:
            self.places[section.index] = request.form.get(
                f"place{section.index}", self._suggest_place(meeting, section)
            )
            for paragraph in section.paragraphs:
                kind = request.form.get(f"mark{paragraph.index}")
                if kind == MarkKind.DECISION:
                    self.decisions[paragraph.index] = forms.for_decision(f"{kind}{paragraph.index}", request.form)
                elif kind == MarkKind.TASK:
                    self.tasks[paragraph.index] = forms.for_task(f"{kind}{paragraph.index}", request.form)

    def _suggest_place(self, meeting: Meeting, section: MinutesSection) -> str:
        if section.position:
            return str(self.items[section.position - 1].id)
        if meeting.recorded and (section.is_business or section.is_opening or len(self.sections) == 1):
            return NEW_ITEM
        return NO_ITEM

    def _presence_of(self, line: Attendance) -> Presence:
        """Return what the register says or, where it is empty, the document or the person's reply."""
        if self._replaces and line.name in self.listed:
            return self.listed[line.name]
        if line.presence is not Presence.INVITED:
            return line.presence
        return self.listed.get(line.name, Presence.EXCUSED if line.answer is Answer.NO else Presence.ABSENT)

    def to_choices(self) -> DocumentChoices:
        if request.form.get("seen") != self.mark:
            raise InputError(_("The minutes have changed since you opened this page. Compare them again."))
        invalid = [form for form in (*self.decisions.values(), *self.tasks.values()) if not form.validate()]
        if invalid:
            raise InputError(_("Complete the fields below the paragraphs that you marked."))
        if self.lines and not self.came.data:
            raise InputError(_("Tick who attended."))
        decisions = {index: form.draft for index, form in self.decisions.items()}
        return DocumentChoices(
            places=self.places,
            decisions=decisions,
            closed={index for index, form in self.decisions.items() if form.confidential.data},
            tasks={index: (form.terms, form.draft) for index, form in self.tasks.items()},
            attendance={line.id: self._read_tick(line) for line in self.lines},
            chair=next((line for line in self.lines if line.id == self.chair.data), None),
        )

    def _read_tick(self, line: Attendance) -> Presence:
        known = self._presence_of(line)
        is_ticked = line.id in (self.came.data or ())
        if is_ticked == (known in CAME):
            return known
        return Presence.PRESENT if is_ticked else Presence.ABSENT


def released_mark(meeting: Meeting, items: Sequence[AgendaItem], documents: Sequence[MinutesDocument]) -> str:
    """Return the value of the field ``seen``: indexes mean something only in the same text and agenda."""
    upload = None if documents else db.session.get(MinutesUpload, meeting.id)
    text = upload.text if upload else [document.file.sha256 for document in documents]
    return digest([text, [[item.id, item.shown_title, item.minute] for item in items]])


def _get_upload(meeting: Meeting) -> MinutesUpload:
    """Return the waiting text, or else the uploaded document as the plain text that the indexes refer to."""
    if upload := db.session.get(MinutesUpload, meeting.id):
        return upload
    documents = list_minutes_documents(meeting)
    if [document.item_id for document in documents] != [None]:
        raise RuleBrokenError(_("The minutes have changed since you opened this page. Compare them again."))
    content = content_of(documents[0].file)
    text = _tidy(read_file(content, LONGEST_DOCUMENT, country_here()).text)
    return MinutesUpload(meeting_id=meeting.id, text=text, file_name=documents[0].file.name, content=content)


def answer_released_preview(reader: Actor, meeting: Meeting) -> Response:
    """Take the text apart as the fields say or, with ``edited``, change it first."""
    lock_minutable(meeting)
    upload = _get_upload(meeting)
    form = PreviewForm(meeting, upload)

    def edit() -> None:
        upload.text = _tidy(request.form["edited"])
        drop_documents(reader, meeting)
        db.session.add(upload)

    def save() -> None:
        choices = form.to_choices()
        drop_documents(reader, meeting)
        take_in(reader, meeting, upload, form.sections, choices)

    if "edited" in request.form:
        if accepted(form, edit):
            return redirect(url_for(".preview_minutes", meeting_id=meeting.id), code=303)
    elif submitted(form, save, _("The draft has been saved.")):
        return redirect(url_for(".circulate", meeting_id=meeting.id), code=303)
    return page("meetings/waiting_upload.html", form=form, meeting=meeting, upload=upload, seen=form.mark)
