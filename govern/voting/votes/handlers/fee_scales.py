"""What a decision on a fee scale does."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import String, cast, func, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.dues.actions.tariffs import adopt_decided, check_adoptable, withdraw_decided
from govern.finance.dues.models import Assessment, TariffDraft
from govern.finance.dues.queries.declarations import find_voted_tariff, get_draft
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.services.cluster.queries import get_set_up_day
from govern.voting.votes.actions.proposals import describe_tariff, find_running_vote, move_tariff
from govern.voting.votes.models import Decision, Subject, Vote
from govern.voting.votes.queries.decisions import check_not_older
from govern.voting.votes.queries.matters import (
    Drafts,
    MatterKind,
    Settlement,
    Wording,
    has_subject,
    is_moved,
    select_waiting,
)
from govern.voting.votes.queries.proposals import check_tariff_body
from govern.voting.votes.queries.register import took_effect
from govern.voting.votes.rules.subjects import TARIFF, SubjectDraft

_in_force = aliased(TariffDraft)
_LAST_ADOPTED = select(func.coalesce(func.max(_in_force.id), 0)).where(_in_force.tariff_id.is_not(None))
# A scale that was replaced is a draft again, but nobody is waiting to adopt it.
_WAITING = select_waiting(TariffDraft.id, TariffDraft.name, TARIFF, TariffDraft.drafted_at).where(
    TariffDraft.id > _LAST_ADOPTED.scalar_subquery(),
    TariffDraft.discarded_at.is_(None),
    ~is_moved(TARIFF, cast(TariffDraft.id, String)),
)


def _carry_out(settlement: Settlement) -> None:
    draft_id = _find(settlement.vote, settlement.subjects)
    if draft_id and settlement.decision.takes_effect:
        adopt_decided(draft_id, number=settlement.decision.number)


def _undo(actor: Actor, decision: Decision) -> list[str]:
    return withdraw_decided(actor, number=decision.number)


def _find(_vote: Vote, subjects: Sequence[SubjectDraft]) -> int | None:
    codes = [subject.code for subject in subjects if subject.kind == TARIFF and subject.code.isdecimal()]
    return int(codes[0]) if codes else None


def _describe(draft_id: int) -> Wording:
    draft = get_draft(draft_id)
    check_adoptable(draft)
    if find_running_vote(draft):
        raise RuleBrokenError(_("There is already a vote on this motion."))
    return describe_tariff(draft)


def _check(draft_id: int, body: Body, day: date) -> None:
    draft = get_draft(draft_id)
    check_adoptable(draft)
    voted = find_voted_tariff(draft.from_year)
    if voted is None:
        return
    decision = db.session.scalar(select(Decision).where(Decision.number == voted.adopted_by))
    check_not_older(day, decision)
    if day >= get_set_up_day():
        check_tariff_body(draft, body)
    elif decision is None:
        # A paper vote without a number adopted it, and those only ever replace a vote in Govern.
        raise RuleBrokenError(
            _("The current fee scale was adopted in a later vote. An earlier decision cannot replace it.")
        )


def _check_unused(draft_id: int, decision: Decision) -> None:
    draft = get_draft(draft_id)
    if db.session.scalar(select(Assessment.id).where(Assessment.tariff_id == draft.tariff_id).limit(1)):
        raise RuleBrokenError(_("This cannot be undone: dues have been calculated with this fee scale."))
    # A tariff deletes the one with the same first year, which undoing would not bring back.
    same_year = select(cast(TariffDraft.id, String)).where(TariffDraft.from_year == draft.from_year)
    replaced = (
        select(Decision.number)
        .join(Vote)
        .join(Subject, Subject.motion_id == Vote.motion_id)
        .where(Subject.kind == TARIFF, Subject.code.in_(same_year), Decision.id != decision.id, took_effect())
    )
    if number := db.session.scalar(replaced.limit(1)):
        raise RuleBrokenError(
            _("You cannot undo this, because decision %(number)s covers the same year.", number=number)
        )


def _release(_actor: Actor, draft_id: int) -> None:
    get_draft(draft_id).proposed_at = None


FEE_SCALE = MatterKind(
    is_about=has_subject(TARIFF),
    carry_out=_carry_out,
    undo=_undo,
    binds_members=True,
    needs_notice=True,
    drafts=Drafts(
        purpose=lambda _draft_id: TARIFF,
        describe=_describe,
        move=lambda actor, draft_id: move_tariff(actor, get_draft(draft_id)),
        find=_find,
        waiting=_WAITING,
        title=lambda name: _("Adoption of %(name)s", name=name),
        link=lambda draft_id: link_to("dues.draft", draft_id=draft_id),
        take_back=_release,
        check=_check,
        check_unused=_check_unused,
        release=_release,
    ),
)
