"""A discussion as its page shows it: clauses with what was said and proposed about them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby

from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy

from govern import texts
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.texts import Change, Clause, Part
from govern.voting.discussion import rules
from govern.voting.discussion.models import Amendment, Comment
from govern.voting.discussion.rules import AmendmentState, Disposition, Window
from govern.voting.votes.models import TextVersion
from govern.voting.votes.queries.motions import readable
from govern.voting.votes.routes import wording
from govern.voting.votes.rules import figures
from govern.web import formats

ANSWERS = {
    Disposition.ACCEPTED: ("ok", lazy("Accepted"), "check"),
    Disposition.PARTLY: ("ok", lazy("Accepted in part"), "circle-check"),
    Disposition.REJECTED: ("bad", lazy("Rejected"), "x"),
    Disposition.NOTED: ("mute", lazy("Noted"), "info"),
}
STATES = {
    AmendmentState.PROPOSED: ("info", lazy("Proposed"), "git-compare"),
    AmendmentState.VOTING: ("warn", lazy("Being voted on"), "vote"),
    AmendmentState.ADOPTED: ("ok", lazy("Adopted"), "circle-check"),
    AmendmentState.REJECTED: ("bad", lazy("Not adopted"), "circle-x"),
    AmendmentState.WITHDRAWN: ("mute", lazy("Withdrawn"), "undo-2"),
    AmendmentState.FALLEN: ("mute", lazy("Lapsed"), "circle-minus"),
}


GONE = lazy("A clause that is no longer in the text")


@dataclass(frozen=True, slots=True)
class Remark:
    """A comment with its replies and what this reader may do with it."""

    comment: Comment
    replies: list["Remark"]
    answer: tuple[str, object, str] | None
    is_waiting: bool
    may_edit: bool


@dataclass(frozen=True, slots=True)
class ComparedAmendment:
    """An amendment with its words compared; ``conflicts``: numbers of others that change the same words."""

    amendment: Amendment
    place: str
    parts: list[Part]
    state: tuple[str, object, str]
    conflicts: list[int]


@dataclass(frozen=True, slots=True)
class Passage:
    """A clause of the text with what stands under it; None: the whole text, or a clause that is gone."""

    clause: Clause | None
    place: str
    remarks: list[Remark] = field(default_factory=list)
    proposals: list[ComparedAmendment] = field(default_factory=list)


def place_of(clause: Clause) -> str:
    """``Point 3``, ``Care, point 1`` or ``Budget line L2``: what people call a clause."""
    if figures.is_line(clause.text):
        return figures.name_of(clause.text)
    if clause.kind == "heading":
        return str(_("Heading: %(name)s", name=clause.name))
    word = (
        _("Point %(name)s", name=clause.name) if clause.kind == "point" else _("Paragraph %(name)s", name=clause.name)
    )
    return f"{clause.section}: {word}" if clause.section else str(word)


def place_or_gone(clause: Clause | None) -> str:
    """The same for the clause of a comment or amendment, which may have been changed since."""
    return place_of(clause) if clause else str(GONE)


def clause_of(clauses: Sequence[Clause], amendment: Amendment) -> Clause | None:
    """The clause an amendment is about; once it is adopted, the one with its words."""
    said = texts.split(amendment.new_text) if amendment.state is AmendmentState.ADOPTED else ()
    wanted = [*(clause.hash for clause in said), amendment.old_hash]
    return next(filter(None, (texts.find_clause(clauses, amendment.clause_key, each) for each in wanted)), None)


def passages(
    actor: Actor, text: str, comments: Sequence[Comment], amendments: Sequence[Amendment]
) -> tuple[list[Passage], Passage, list[Remark]]:
    """The clauses, what is said on the whole (or on clauses that are gone), and what is kept for the next review."""
    clauses = texts.split(text)
    found = {clause.key: Passage(clause, place_of(clause)) for clause in clauses}
    whole = Passage(None, str(_("The whole text")))
    remarks = remarks_of(actor, comments)
    for remark in remarks:
        if not remark.comment.late:
            clause = texts.find_clause(clauses, remark.comment.clause_key, remark.comment.clause_hash)
            (found[clause.key] if clause and remark.comment.clause_key else whole).remarks.append(remark)
    for proposal in proposals_of(clauses, amendments):
        clause = clause_of(clauses, proposal.amendment)
        (found[clause.key] if clause else whole).proposals.append(proposal)
    shown = [each for each in found.values() if each.remarks or each.proposals or _is_read(each)]
    return shown, whole, [remark for remark in remarks if remark.comment.late]


def _is_read(passage: Passage) -> bool:
    return passage.clause is not None and bool(readable(passage.clause.text))


def remarks_of(actor: Actor, comments: Sequence[Comment]) -> list[Remark]:
    """Comments in their order, each with its replies."""
    now = clock.now()
    threads: dict[int | None, Remark] = {}
    for comment in comments:
        remark = Remark(
            comment,
            [],
            ANSWERS[comment.disposition] if comment.disposition else None,
            is_waiting=comment.parent_id is None and not comment.late and comment.disposition is None,
            may_edit=comment.disposition is None and rules.may_edit_comment(actor, comment, now),
        )
        if comment.parent_id in threads:
            threads[comment.parent_id].replies.append(remark)
        elif comment.parent_id is None:
            threads[comment.id] = remark
    return list(threads.values())


def proposals_of(clauses: Sequence[Clause], amendments: Sequence[Amendment]) -> list[ComparedAmendment]:
    """Amendments in the order in which they are decided, those that are settled behind."""
    meeting = rules.conflicts(amendments)
    return [
        ComparedAmendment(
            each,
            place_or_gone(clause_of(clauses, each)),
            wording.diff_words(each.old_text, each.new_text),
            STATES[each.state],
            meeting[each.id],
        )
        for each in sorted(amendments, key=lambda one: (one.state not in rules.UNDECIDED, -one.distance, one.id))
    ]


def until(window: Window) -> str:
    """``Tue 24 Nov 2026, 24:00``, or "" without an end."""
    return formats.current().closing_text(window.closes_at) if window.closes_at else ""


def grace(window: Window) -> str:
    """The same for liaisons, "" where they have no more days."""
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
    """The chosen versions, by default the last two; None while there is one alone."""
    if len(versions) < 2:  # noqa: PLR2004 - two versions
        return None
    by_number: Mapping[int, TextVersion] = {version.number: version for version in versions}
    later = by_number.get(new or 0, versions[-1])
    earlier = by_number.get(old or 0, by_number.get(later.number - 1, versions[0]))
    changes = wording.compare(earlier.text, later.text)
    count = {
        op: sum(len(text.split()) for change in changes for kind, text in change.parts if kind == op)
        for op in ("added", "removed")
    }
    return Comparison(earlier, later, changes, count["added"], count["removed"])


def runs(changes: Sequence[Change]) -> list[tuple[bool, list[Change]]]:
    """Neighbours that differ, or moved, apart from those that say the same."""
    return [(differs, list(run)) for differs, run in groupby(changes, lambda each: each.changed or each.moved)]


def side(change: Change, op: str) -> list[Part]:
    """One side of a comparison: the earlier words (``removed``) or the later ones (``added``)."""
    return [part for part in change.parts if part[0] in {"same", op}]


def counts(remarks: Sequence[Remark]) -> dict[str, int]:
    """Figures of the discussion: comments, those without an answer, and those kept for the next review."""
    return {
        "all": len(remarks),
        "waiting": sum(remark.is_waiting for remark in remarks),
        "late": sum(remark.comment.late for remark in remarks),
    }
