"""Motions that have an effect by themselves: a version of a rule, a tariff, a membership, an amendment."""

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import or_, select, union

from govern.extensions import db
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.declarations import find_voted_tariff
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.people.bodies.queries import get_body_by_id
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Application
from govern.voting.bylaws.models import RuleDraft, RuleProfile
from govern.voting.bylaws.queries.profiles import find_draft, find_profile_for, find_profile_in_force
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.votes import signals
from govern.voting.votes.models import Decision, Motion, Subject, Vote
from govern.voting.votes.queries.motions import count_versions
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import votes_of
from govern.voting.votes.rules.subjects import TARIFF, SubjectDraft

Proposed = RuleProfile | TariffDraft | Application
FIXED_WORDING = _(
    "This wording describes exactly what will take effect, so it cannot be changed here. To propose something "
    "different, withdraw this vote and start again from the page for the amendment, rule, fee scale, application "
    "or complaint."
)


def find_proposed(motion: Motion, subjects: Sequence[SubjectDraft] | None = None) -> Proposed | None:
    """Return the rule, tariff or application that waits for this motion to be adopted, or None.

    ``subjects``: the motion's own, where they have been read already.
    """
    rule_draft = find_draft(motion.id)
    if rule_draft is not None:
        if rule_draft.profile.status is ProfileStatus.ADOPTED:
            return None
        return rule_draft.profile
    if subjects is None:
        subjects = subjects_of(motion.id)
    for subject in subjects:
        if subject.kind == TARIFF and subject.code.isdecimal():
            tariff_draft = db.session.get(TariffDraft, int(subject.code))
            # A draft gets its ``tariff_id`` when it is adopted, and then waits no longer.
            if tariff_draft and tariff_draft.tariff_id is None:
                return tariff_draft
            return None
    votes = select(Vote.id).where(Vote.motion_id == motion.id)
    awaits_admission = Application.vote_id.in_(votes) & (Application.outcome == "")
    awaits_appeal = Application.appeal_vote_id.in_(votes) & (Application.appeal_outcome == "")
    return db.session.scalar(select(Application).where(or_(awaits_admission, awaits_appeal)))


def filter_fixed_wordings(motion_ids: Collection[int]) -> set[int]:
    """Return those of these undecided motions whose words come from a rule, a tariff or an application."""
    of_rules = select(RuleDraft.motion_id).where(RuleDraft.motion_id.in_(motion_ids))
    of_tariffs = select(Subject.motion_id).where(Subject.motion_id.in_(motion_ids), Subject.kind == TARIFF)
    is_applied_for = or_(Application.vote_id == Vote.id, Application.appeal_vote_id == Vote.id)
    of_applications = select(Vote.motion_id).join(Application, is_applied_for).where(Vote.motion_id.in_(motion_ids))
    return set(db.session.scalars(union(of_rules, of_tariffs, of_applications)))


def has_brought_into_force(motion: Motion) -> bool:
    """Return whether the motion proposed a rule or a tariff that no longer waits for it."""
    proposed = find_draft(motion.id) is not None or any(each.kind == TARIFF for each in subjects_of(motion.id))
    return proposed and find_proposed(motion) is None


def has_fixed_words(motion: Motion, votes: Sequence[Vote]) -> bool:
    """Return whether Govern wrote the motion from something else, which takes effect whatever the motion says."""
    subjects = subjects_of(motion.id)
    return find_proposed(motion, subjects) is not None or _has_own_effect(votes, subjects)


def _has_own_effect(votes: Sequence[Vote], subjects: Sequence[SubjectDraft]) -> bool:
    """Return whether it decides an amendment, or what a higher package carries out, such as an exclusion."""
    return any(vote.amends_id is not None for vote in votes) or any(signals.fixes_words.send(subjects))


def check_free_words(motion: Motion) -> None:
    if has_fixed_words(motion, votes_of(motion.id)):
        raise RuleBrokenError(FIXED_WORDING)


def is_reworded(motion: Motion) -> bool:
    """Return whether a motion with fixed words no longer says what Govern wrote, which earlier releases allowed."""
    if count_versions(motion) > 1:
        return True
    # A repeated motion has its words from the earlier one.
    earlier = db.session.get(Motion, motion.follows_id) if motion.follows_id else None
    return earlier is not None and earlier.text == motion.text and is_reworded(earlier)


def rule_for_bylaws(code: str, day: date) -> RuleProfile:
    """Return the rule under which the rule ``code`` is changed: that for statutes or, before there is one, itself."""
    found = find_profile_for("statutes", day) or find_profile_in_force(code, day)
    if found is None:
        raise RuleBrokenError(
            _("There is no rule for changing the statutes yet. Record the first such rule as adopted on paper.")
        )
    return found


def check_proposal(vote: Vote, motion: Motion, subjects: Sequence[SubjectDraft], rule: RuleProfile, day: date) -> None:
    """Raise RuleBrokenError unless the motion says what it would bring into force, under the rule that is meant."""
    proposed = find_proposed(motion, subjects)
    if proposed is None and not _has_own_effect([vote], subjects):
        return
    if is_reworded(motion):
        raise RuleBrokenError(
            _(
                "The text of this vote does not match what would come into force if it passed. "
                "Withdraw the vote and start a new one on the same matter."
            )
        )
    if isinstance(proposed, TariffDraft):
        check_tariff_body(proposed, get_body_by_id(rule.body_id))
    if isinstance(proposed, RuleProfile):
        needed = rule_for_bylaws(proposed.code, day)
        if needed.code != rule.code:
            raise RuleBrokenError(
                _(
                    "Rule changes must be decided under the rule %(name)s. Choose that rule for this vote.",
                    name=needed.name,
                )
            )


def check_tariff_body(draft: TariffDraft, body: Body) -> None:
    """Refuse to let ``body`` vote on a tariff that would replace one which another body has adopted by vote.

    The assembly may replace any.
    """
    voted = find_voted_tariff(draft.from_year)
    if voted is None or body.kind is BodyKind.ASSEMBLY:
        return
    adopted = (
        select(Vote.body_id).join(Decision, Decision.vote_id == Vote.id).where(Decision.number == voted.adopted_by)
    )
    if db.session.scalar(adopted) != body.id:
        raise RuleBrokenError(
            _(
                "The current fee scale was adopted by a vote, so only the body that adopted it or the assembly can "
                "replace it. Choose a voting rule for one of these bodies."
            )
        )
