"""A discussion as its page shows it: clauses with what was said and proposed about them."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l

from govern import texts
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.texts import Change, Clause, Part
from govern.voting.discussion.models import Amendment, Comment
from govern.voting.discussion.rules.amendments import (
    UNDECIDED,
    AmendmentState,
    conflicts,
    furthest_first,
    is_to_document,
)
from govern.voting.discussion.rules.comments import Disposition, Window, may_edit_comment
from govern.voting.votes.models import TextVersion
from govern.voting.votes.queries.wording import readable
from govern.voting.votes.routes import wording
from govern.voting.votes.routes.labels import Tag
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.main_document import is_of_document, read_amendment
from govern.web import formats

ANSWERS = {
    Disposition.ACCEPTED: Tag("ok", _l("Accepted"), "check"),
    Disposition.PARTLY: Tag("ok", _l("Accepted in part"), "circle-check"),
    Disposition.REJECTED: Tag("bad", _l("Rejected"), "x"),
    Disposition.NOTED: Tag("mute", _l("Noted"), "info"),
}
STATES = {
    AmendmentState.PROPOSED: Tag("info", _l("Proposed"), "git-compare"),
    AmendmentState.VOTING: Tag("warn", _l("Being voted on"), "vote"),
    AmendmentState.ADOPTED: Tag("ok", _l("Adopted"), "circle-check"),
    AmendmentState.REJECTED: Tag("bad", _l("Not adopted"), "circle-x"),
    AmendmentState.WITHDRAWN: Tag("mute", _l("Withdrawn"), "undo-2"),
    AmendmentState.FALLEN: Tag("mute", _l("Lapsed"), "circle-minus"),
}


GONE = _l("A clause that is no longer in the text")


@dataclass(frozen=True, slots=True)
class Remark:
    """A comment with its replies and what this reader may do with it."""

    comment: Comment
    replies: list[Remark]
    answer: Tag | None
    is_waiting: bool
    may_edit: bool


@dataclass(frozen=True, slots=True)
class ComparedAmendment:
    """An amendment with its words compared; ``conflicts``: the others that change the same words."""

    amendment: Amendment
    place: str
    parts: list[Part]
    state: Tag
    conflicts: list[Amendment]


@dataclass(frozen=True, slots=True)
class Passage:
    """A clause of the text with what stands under it; None: the whole text, or a clause that is gone."""

    clause: Clause | None
    place: str
    remarks: list[Remark] = field(default_factory=list)
    proposals: list[ComparedAmendment] = field(default_factory=list)

    @property
    def thread(self) -> str:
        return thread_id(self.clause.key if self.clause else "")

    @property
    def label(self) -> str:
        """Its place without the heading above it; "" where the passage shows its name itself."""
        if self.clause is None or self.clause.kind == "heading" or texts.is_coded(self.clause.text):
            return ""
        return self.place.removeprefix(f"{self.clause.section}: ")


def place_of(clause: Clause) -> str:
    """Return what people call a clause, such as "Point 3", "Care: Point 1" or "Budget line L2"."""
    if is_of_document(clause.text):
        return str(_("The document"))
    if figures.is_line(clause.text):
        return str(figures.name_of(clause.text))
    if clause.kind == "heading":
        return str(_("Heading: %(name)s", name=clause.name))
    if clause.kind == "point":
        name = _("Point %(name)s", name=clause.name)
    else:
        name = _("Paragraph %(name)s", name=clause.name)
    if clause.section:
        return f"{clause.section}: {name}"
    return str(name)


def place_or_gone(clause: Clause | None) -> str:
    """Return what people call the clause or, for None, say that it is no longer in the text."""
    return place_of(clause) if clause else str(GONE)


def clause_of(clauses: Sequence[Clause], amendment: Amendment) -> Clause | None:
    """Return the clause of the present text that an amendment is about, or None if it is gone."""
    if is_to_document(amendment):
        return None
    hashes = []
    # Once it is adopted, the clause has the amendment's new words.
    if amendment.state is AmendmentState.ADOPTED:
        hashes = [clause.hash for clause in texts.split(amendment.new_text)]
    for wanted in (*hashes, amendment.old_hash):
        if clause := texts.find_clause(clauses, amendment.clause_key, wanted):
            return clause
    return None


def thread_id(clause_key: str) -> str:
    """Return the id of the element with the comments on a clause, or on the whole text for ""."""
    # A key may have characters that a selector cannot.
    return f"thread-{clause_key.encode().hex()}"


def passages(
    actor: Actor, text: str, comments: Sequence[Comment], amendments: Sequence[Amendment]
) -> tuple[list[Passage], Passage, list[Remark]]:
    """Sort comments and amendments under their clauses, and return (the clauses, the whole text, late comments).

    Whatever is about a clause that is gone is listed under the whole text.
    """
    clauses = texts.split(text)
    by_key = {clause.key: Passage(clause, place_of(clause)) for clause in clauses}
    whole = Passage(None, str(_("The whole text")))
    late = []
    for remark in remarks_of(actor, comments):
        comment = remark.comment
        if comment.late:
            late.append(remark)
            continue
        clause = texts.find_clause(clauses, comment.clause_key, comment.clause_hash)
        if clause and comment.clause_key:
            by_key[clause.key].remarks.append(remark)
        else:
            whole.remarks.append(remark)
    for proposal in proposals_of(clauses, amendments):
        if clause := clause_of(clauses, proposal.amendment):
            by_key[clause.key].proposals.append(proposal)
        else:
            whole.proposals.append(proposal)
    shown = [passage for passage in by_key.values() if passage.remarks or passage.proposals or _is_visible(passage)]
    return shown, whole, late


def _is_visible(passage: Passage) -> bool:
    """Return whether a clause has words for people to read, and not only markup that a feature stores in the text."""
    # The document and its amendments stand above the clauses.
    if passage.clause is None or is_of_document(passage.clause.text):
        return False
    return bool(readable(passage.clause.text))


def remarks_of(actor: Actor, comments: Sequence[Comment]) -> list[Remark]:
    """Return the comments in their order, each with its replies."""
    now = clock.now()
    threads: dict[int | None, Remark] = {}
    for comment in comments:
        remark = Remark(
            comment=comment,
            replies=[],
            answer=ANSWERS[comment.disposition] if comment.disposition else None,
            is_waiting=comment.parent_id is None and not comment.late and comment.disposition is None,
            may_edit=comment.disposition is None and may_edit_comment(actor, comment, now),
        )
        if comment.parent_id in threads:
            threads[comment.parent_id].replies.append(remark)
        elif comment.parent_id is None:
            threads[comment.id] = remark
    return list(threads.values())


def proposals_of(clauses: Sequence[Clause], amendments: Sequence[Amendment]) -> list[ComparedAmendment]:
    """Return the amendments as the page shows them: the undecided ones in voting order, then the settled ones."""
    rivals = conflicts(amendments)
    in_order = furthest_first(amendments)
    in_order.sort(key=lambda amendment: amendment.state not in UNDECIDED)
    return [
        ComparedAmendment(
            amendment=amendment,
            place=_place_of_amendment(clauses, amendment),
            parts=wording.diff_words(amendment.old_text, amendment.new_text),
            state=STATES[amendment.state],
            conflicts=[other for other in amendments if other.id in rivals[amendment.id]],
        )
        for amendment in in_order
    ]


def _place_of_amendment(clauses: Sequence[Clause], amendment: Amendment) -> str:
    if change := read_amendment(amendment.new_text):
        return change.where
    return place_or_gone(clause_of(clauses, amendment))


def deadline_text(window: Window) -> str:
    """Return the end of the time for comments, such as "Tue 24 Nov 2026, 24:00", or "" if none is set."""
    if window.closes_at is None:
        return ""
    return formats.current().closing_text(window.closes_at)


def liaisons_deadline_text(window: Window) -> str:
    """Return the end of the time for the comments of liaisons, or "" if they have no more than others."""
    if window.grace_at is None or window.grace_at == window.closes_at:
        return ""
    return formats.current().closing_text(window.grace_at)


@dataclass(frozen=True, slots=True)
class Comparison:
    """Two versions of a text side by side."""

    old: TextVersion
    new: TextVersion
    changes: list[Change]
    added: int
    removed: int


def compare(versions: Sequence[TextVersion], old: int | None, new: int | None) -> Comparison | None:
    """Compare the versions with these numbers, by default the last two. Return None while there is only one."""
    if len(versions) <= 1:
        return None
    by_number: Mapping[int, TextVersion] = {version.number: version for version in versions}
    later = by_number.get(new or 0, versions[-1])
    predecessor = by_number.get(later.number - 1, versions[0])
    earlier = by_number.get(old or 0, predecessor)
    changes = wording.compare(earlier.text, later.text)
    words: Counter[str] = Counter()
    for change in changes:
        for op, text in change.parts:
            words[op] += len(text.split())
    return Comparison(old=earlier, new=later, changes=changes, added=words["added"], removed=words["removed"])


def runs(changes: Sequence[Change]) -> list[tuple[bool, list[Change]]]:
    """Group neighbouring clauses by whether they differ (or moved), so that the page can fold the others away."""
    return [(differs, list(run)) for differs, run in groupby(changes, lambda change: change.changed or change.moved)]


def side(change: Change, op: str) -> list[Part]:
    """Return one side of a comparison: the earlier words for ``op`` "removed", the later ones for "added"."""
    return [(kind, words) for kind, words in change.parts if kind in {"same", op}]


def count_remarks(remarks: Sequence[Remark]) -> dict[str, int]:
    """Return how many comments there are, how many await an answer, and how many came too late."""
    return {
        "all": len(remarks),
        "waiting": sum(remark.is_waiting for remark in remarks),
        "late": sum(remark.comment.late for remark in remarks),
    }
