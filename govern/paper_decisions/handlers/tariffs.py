"""A decision on paper puts a tariff in force."""

from sqlalchemy import String, cast, select

from govern.extensions import db
from govern.finance.dues.actions.tariffs import check_adoptable, put_in_force, withdraw_decided
from govern.finance.dues.handlers.decisions import TARIFF
from govern.finance.dues.models import Assessment, TariffDraft
from govern.finance.dues.queries.declarations import find_voted_tariff, get_draft
from govern.finance.dues.queries.tariff_wording import text_of_draft
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.paper_decisions.signals import DraftKind, Wording
from govern.services.cluster.queries import in_cluster_language
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision, Motion, PaperDecision, Subject, Vote
from govern.voting.votes.queries.decisions import check_not_older
from govern.voting.votes.queries.register import took_effect
from govern.voting.votes.rules.subjects import SubjectDraft


def _describe(draft_id: int) -> Wording:
    draft = get_draft(draft_id)
    check_adoptable(draft)
    return Wording(in_cluster_language(_("Adoption of %(name)s", name=draft.name)), text_of_draft(draft))


def _check(entry: PaperDecision) -> None:
    voted = find_voted_tariff(get_draft(entry.draft_id).from_year)
    if voted is None:
        return
    decision = db.session.scalar(select(Decision).where(Decision.number == voted.adopted_by))
    if decision is None and entry.paper_vote.earlier:
        # A paper vote without a number adopted it, and those only ever replace a vote in Govern.
        raise RuleBrokenError(
            _("The current fee scale was adopted in a later vote. An earlier decision cannot replace it.")
        )
    check_not_older(entry.decided_on, decision)


def _adopt(actor: Actor, entry: PaperDecision) -> Motion:
    draft = get_draft(entry.draft_id)
    put_in_force(SYSTEM, draft, adopted_by=entry.number)
    subject = SubjectDraft(TARIFF, str(draft.id), draft.name)
    return draft_motion(actor, title=entry.title, text=entry.text, mover="", subjects=[subject])


def _check_undo(entry: PaperDecision) -> None:
    draft = get_draft(entry.draft_id)
    if db.session.scalar(select(Assessment.id).where(Assessment.tariff_id == draft.tariff_id).limit(1)):
        raise RuleBrokenError(_("This cannot be undone: dues have been calculated with this fee scale."))
    # A tariff deletes the one with the same first year, which undoing would not bring back.
    same_year = select(cast(TariffDraft.id, String)).where(TariffDraft.from_year == draft.from_year)
    replaced = (
        select(Decision.number)
        .join(Vote)
        .join(Subject, Subject.motion_id == Vote.motion_id)
        .where(Subject.kind == TARIFF, Subject.code.in_(same_year), Decision.id != entry.decision_id, took_effect())
    )
    if number := db.session.scalar(replaced.limit(1)):
        raise RuleBrokenError(
            _("You cannot undo this, because decision %(number)s covers the same year.", number=number)
        )


def _undo(actor: Actor, entry: PaperDecision) -> None:
    withdraw_decided(actor, number=entry.number)


TARIFF_DRAFT = DraftKind(
    purpose="budget", describe=_describe, check=_check, adopt=_adopt, check_undo=_check_undo, undo=_undo
)
