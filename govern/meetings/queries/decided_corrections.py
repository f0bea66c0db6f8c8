"""The correction of a confirmed decision: a draft that replaces it, and the words that its new paragraph proposes."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from sqlalchemy import exists, or_, select

from govern.extensions import db
from govern.finance.dues.models import Tariff
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.models import ItemDecision, MinutesDocument
from govern.meetings.queries.decided import list_decided, mark_of
from govern.meetings.queries.document import follow_paragraphs
from govern.meetings.rules.differences import carry_over, follow_figures
from govern.meetings.rules.document_cues import SuggestedDecision, suggest_decision
from govern.meetings.rules.figures import list_replaced_amounts
from govern.texts.differences import Difference, list_differences
from govern.voting.votes.models import Motion, RegisterAct, Subject
from govern.voting.votes.rules.main_document import document_of
from govern.voting.votes.rules.minuted import StatedResult


@dataclass(frozen=True, slots=True)
class DecisionCorrection:
    """A decision that stands, and the ``draft`` that waits to replace it."""

    earlier: ItemDecision
    draft: ItemDecision

    @property
    def number(self) -> str:
        return self.draft.replaces_number or ""

    @property
    def keeps_words(self) -> bool:
        """Whether only the paragraph has changed. All that can be confirmed then is that it means the same."""
        return self.draft.vote_id is None and _list_stated(self.draft) == _list_stated(self.earlier)

    @property
    def has_new_paragraph(self) -> bool:
        return self.earlier.paragraphs not in {"", self.draft.paragraphs}

    @property
    def replaces_amount(self) -> bool:
        """Whether the minutes now have another amount than the decision, which cannot mean the same."""
        earlier = self.earlier
        return bool(list_replaced_amounts(earlier.paragraphs, self.draft.paragraphs, earlier.text))

    @property
    def differences(self) -> list[Difference]:
        return list_differences(_in_lines(self.earlier), _in_lines(self.draft))

    @property
    def paragraph_differences(self) -> list[Difference]:
        """What has changed in its paragraphs, unless the decision has exactly the same changes."""
        differences = list_differences(self.earlier.paragraphs, self.draft.paragraphs)
        return [] if _list_changed(differences) == _list_changed(self.differences) else differences

    @property
    def mark(self) -> str:
        """The mark of the draft as it is stored. It holds as long as a new check of it would find nothing new."""
        draft = self.draft
        return mark_of(draft, draft.profile_id, draft.result, confidential=draft.item.confidential)


def _list_changed(differences: Iterable[Difference]) -> list[tuple[str, str]]:
    return [(kind, words.strip()) for each in differences for kind, words in each.parts if kind != "same"]


def _list_stated(decided: ItemDecision) -> list[object]:
    """Return what its writer says, as opposed to what Govern works out."""
    result = decided.result
    words = [decided.title, decided.text, decided.mover]
    return [*words, result.outcome, result.figures, result.weighted, result.secret, decided.inquorate]


def _in_lines(decided: ItemDecision) -> str:
    return "\n".join([decided.title, decided.text, decided.mover, decided.result.headline])


def pair_corrections(written: Collection[ItemDecision]) -> list[DecisionCorrection]:
    """Return the corrections that wait among these decisions."""
    standing = {each.decision.number: each for each in written if each.decision and not each.annulled_at}
    drafts = [each for each in written if each.decision is None]
    return [
        DecisionCorrection(standing[each.replaces_number], each) for each in drafts if each.replaces_number in standing
    ]


def list_own_corrections(actor: Actor, written: Collection[ItemDecision]) -> list[DecisionCorrection]:
    """Return those that the actor was asked to confirm. Confirming checks again that they may."""
    return [each for each in pair_corrections(written) if actor.user_id in each.draft.asked_ids]


def find_correction(decided: ItemDecision) -> DecisionCorrection | None:
    """Return the waiting correction of which this is the draft, or the earlier decision."""
    corrections = pair_corrections(list_decided(decided.item.meeting_id))
    return next((each for each in corrections if decided in {each.earlier, each.draft}), None)


def list_unprinted(of_item: Collection[ItemDecision]) -> list[int]:
    """Return the keys of those that the minutes leave out: corrected decisions, and drafts that only repeat one."""
    replaced = {each.replaces_number for each in of_item if each.decision}
    corrected = [each.id for each in of_item if each.decision and each.decision.number in replaced]
    return corrected + [each.draft.id for each in pair_corrections(of_item) if each.keeps_words]


def why_not_correctable(decided: ItemDecision) -> str:
    """Return why other words cannot simply take the place of a confirmed decision, or "".

    Amounts, editions and the departments' reviews belong to the words of a prepared motion, and would not follow.
    """
    decision = decided.decision
    if decision is None:
        return ""
    if decided.is_election:
        return _(
            "Seats have been filled under decision %(number)s, so its wording cannot be changed. "
            "If the decision is wrong, undo it on the decision's page. This needs two people.",
            number=decision.number,
        )
    has_subject = exists().where(Subject.motion_id == decided.motion_id)
    is_relied_on = or_(
        exists().where(or_(RegisterAct.decision_id == decision.id, RegisterAct.by_id == decision.id)),
        exists().where(Motion.follows_id == decided.motion_id),
        exists().where(Tariff.adopted_by == decision.number),
    )
    found = db.session.execute(select(has_subject.label("has_subject"), is_relied_on.label("is_relied_on"))).one()
    if found.has_subject or _adopts_more_than_words(decided):
        return _(
            "Decision %(number)s decides on a draft, an application or a document, so its wording cannot be "
            "changed. If the decision is wrong, two people must undo it on the decision's page.",
            number=decision.number,
        )
    if found.is_relied_on:
        return _(
            "You cannot change the wording of decision %(number)s because a later vote, a fee scale or an entry in "
            "the register refers to it. If the decision is wrong, two people must undo it on the decision's page.",
            number=decision.number,
        )
    return ""


def _adopts_more_than_words(decided: ItemDecision) -> bool:
    return bool(decided.result.binds_members or decided.result.documents or document_of(decided.text))


class ProposedWords(NamedTuple):
    paragraphs: str
    title: str
    text: str
    result: StatedResult
    lacks_outcome: bool = False
    """The paragraph no longer says that it was adopted, so a person must choose the outcome."""

    def changes(self, decided: ItemDecision) -> bool:
        return (self.title, self.text, self.result) != (decided.title, decided.text, decided.result)

    def with_words_of(self, decided: ItemDecision) -> ProposedWords:
        return ProposedWords(self.paragraphs, decided.title, decided.text, decided.result)


def propose_words(
    decided: ItemDecision, latest: Iterable[MinutesDocument], written: Sequence[ItemDecision]
) -> ProposedWords:
    """Return the decision with the changes that were made in its paragraphs. ``written``: all those of the meeting."""
    old = decided.paragraphs
    taken = {paragraph for other in written if not other.annulled_at for paragraph in other.paragraphs.splitlines()}
    new = follow_paragraphs(decided, latest, taken)
    is_prepared = decided.decision is None and decided.vote_id is not None
    if new in {"", old} or is_prepared or decided.is_election or _adopts_more_than_words(decided):
        return ProposedWords(new, decided.title, decided.text, decided.result)

    title = follow_figures(old, new, decided.title)
    text = carry_over(_as_text(old), _as_text(new), decided.text) or decided.text
    before = suggest_decision(old)
    after = suggest_decision(new)
    lacks_outcome = before.outcome is not None and after.outcome is None
    return ProposedWords(new, title, text, _follow_result(decided.result, before, after), lacks_outcome)


def _as_text(paragraphs: str) -> str:
    return paragraphs.replace("\n", "\n\n")


def _follow_result(result: StatedResult, before: SuggestedDecision, after: SuggestedDecision) -> StatedResult:
    """Take over an outcome or a count that the paragraph now plainly states differently."""
    if after.outcome and after.outcome != before.outcome:
        result = replace(result, outcome=after.outcome, figures=after.figures)
    if after.figures and after.figures != before.figures:
        result = replace(result, figures=after.figures)
    return result
