"""What a decision on a version of a voting rule does."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import String, cast, exists, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.services.audit.models import AuditEntry
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.actions.paper_votes import check_latest
from govern.voting.bylaws.actions.versions import carry_version, drop_adopted_by, settle_draft
from govern.voting.bylaws.models import PaperVote, RuleDraft, RuleProfile
from govern.voting.bylaws.queries.paper_votes import list_voted_rules
from govern.voting.bylaws.queries.profiles import find_draft, get_profile, terms_of, text_of_version
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.decisions import check_not_older
from govern.voting.votes.queries.matters import Drafts, MatterKind, Settlement, Wording, select_waiting
from govern.voting.votes.rules.subjects import SubjectDraft

_HAS_NO_MOTION = (
    (RuleProfile.status == ProfileStatus.DRAFT)
    & ~exists().where(RuleDraft.profile_id == RuleProfile.id)
    & ~exists().where(PaperVote.profile_id == RuleProfile.id)
)
_later = aliased(RuleProfile)
_IS_NEWEST = ~exists().where(_later.code == RuleProfile.code, _later.version > RuleProfile.version)
_DRAFTED_AT = select(AuditEntry.at).where(
    AuditEntry.object_kind == "rule_profile",
    AuditEntry.object_id == cast(RuleProfile.id, String),
    AuditEntry.action == "rule.drafted",
)


def _carry_out(settlement: Settlement) -> None:
    decision = settlement.decision
    adopted_on = settlement.day if decision.takes_effect else None
    settle_draft(settlement.vote.motion_id, decision.number, adopted_on=adopted_on)


def _undo(_actor: Actor, decision: Decision) -> list[str]:
    return drop_adopted_by(decision.number)


def _find(vote: Vote, _subjects: Sequence[SubjectDraft]) -> int | None:
    draft = find_draft(vote.motion_id)
    return draft.profile_id if draft else None


def _title(name: str) -> str:
    return _("Voting rule: %(name)s", name=name)


def _describe(profile_id: int) -> Wording:
    profile = get_profile(profile_id)
    if db.session.scalar(select(RuleProfile.id).where(RuleProfile.id == profile_id, _HAS_NO_MOTION)) is None:
        raise RuleBrokenError(_("This draft is closed."))
    return Wording(in_cluster_language(_title(profile.name)), text_of_version(profile))


def _move(actor: Actor, profile_id: int) -> Motion:
    wording = _describe(profile_id)
    motion = draft_motion(actor, title=wording.title, text=wording.text, mover="", subjects=[])
    carry_version(get_profile(profile_id), motion.id)
    return motion


def _check(profile_id: int, _body: Body, day: date) -> None:
    profile = get_profile(profile_id)
    if db.session.get(RuleDraft, profile_id) is not None:
        check_latest(profile, today_here())
    else:
        check_latest(profile)
        # Its words will state the first day as a fact.
        if profile.in_force_from < day:
            raise RuleBrokenError(
                _("The rule cannot come into force before the date of the decision. Check both dates.")
            )
    replaced = list_voted_rules(profile.code, profile.body_id, terms_of(profile).purpose)
    decisions = select(Decision).join(RuleDraft, RuleDraft.number == Decision.number)
    for decision in db.session.scalars(decisions.where(RuleDraft.profile_id.in_(rule.id for rule in replaced))):
        check_not_older(day, decision)


def _check_unused(profile_id: int, _decision: Decision) -> None:
    if db.session.scalar(select(Vote.id).where(Vote.profile_id == profile_id, ~Vote.recorded).limit(1)):
        raise RuleBrokenError(_("This cannot be undone: a vote has used this rule."))


def _release(_actor: Actor, profile_id: int) -> None:
    # The number is free again, and the next decision to have it did not adopt this version.
    db.session.get_one(RuleDraft, profile_id).number = ""


RULE_CHANGE = MatterKind(
    is_about=lambda vote, subjects: _find(vote, subjects) is not None,
    carry_out=_carry_out,
    undo=_undo,
    binds_members=True,
    needs_notice=True,
    drafts=Drafts(
        purpose=lambda _profile_id: "statutes",
        describe=_describe,
        move=_move,
        find=_find,
        waiting=select_waiting(
            RuleProfile.id, RuleProfile.name, "statutes", _DRAFTED_AT.limit(1).scalar_subquery()
        ).where(_HAS_NO_MOTION, _IS_NEWEST),
        title=_title,
        link=lambda profile_id: link_to("bylaws.show", profile_id=profile_id),
        check=_check,
        check_unused=_check_unused,
        release=_release,
    ),
)
