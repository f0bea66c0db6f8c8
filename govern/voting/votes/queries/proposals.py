"""Motions that bring something into force by themselves: a version of a rule, a tariff, a membership.

Their words are written from that thing, and neither of the two changes afterwards.
"""

from datetime import date

from sqlalchemy import or_, select

from govern.extensions import db
from govern.finance.dues.handlers import TARIFF
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.declarations import find_voted_tariff
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.people.bodies.queries import get_body_by_id
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Application
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_draft, find_profile_for, find_profile_in_force, text_of_version
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.records import subjects_of
from govern.voting.votes.queries.texts import count_versions

Proposed = RuleProfile | TariffDraft | Application
FIXED = _(
    "These words come from the rule, the tariff or the application that is voted on, so they cannot be changed. "
    "To propose something else, withdraw this vote and start again from there."
)


def find_proposed(motion: Motion) -> Proposed | None:
    """Return what waits for this motion to be adopted, or None."""
    if (drafted := find_draft(motion.id)) is not None:
        return None if drafted[1].status is ProfileStatus.ADOPTED else drafted[1]
    for subject in subjects_of(motion.id):
        if subject.kind == TARIFF and subject.code.isdecimal():
            draft = db.session.get(TariffDraft, int(subject.code))
            return draft if draft and draft.tariff_id is None else None
    votes = select(Vote.id).where(Vote.motion_id == motion.id)
    first = Application.vote_id.in_(votes) & (Application.outcome == "")
    appeal = Application.appeal_vote_id.in_(votes) & (Application.appeal_outcome == "")
    return db.session.scalar(select(Application).where(or_(first, appeal)))


def has_brought_into_force(motion: Motion) -> bool:
    """Return whether the motion proposed a rule or a tariff that no longer waits for it."""
    proposed = find_draft(motion.id) is not None or any(each.kind == TARIFF for each in subjects_of(motion.id))
    return proposed and find_proposed(motion) is None


def check_free_words(motion: Motion) -> None:
    """Raise RuleBrokenError where the words of the motion come from what it proposes."""
    if find_proposed(motion) is not None:
        raise RuleBrokenError(FIXED)


def rule_for_bylaws(code: str, day: date) -> RuleProfile:
    """Return the rule under which the rule ``code`` is changed: that for statutes or, before there is one, itself."""
    found = find_profile_for("statutes", day) or find_profile_in_force(code, day)
    if found is None:
        raise RuleBrokenError(
            _("There is no rule for changing the statutes yet. Record the first one as adopted on paper.")
        )
    return found


def check_proposal(motion: Motion, rule: RuleProfile, day: date) -> None:
    """Raise RuleBrokenError unless the motion says what it would bring into force, under the rule that is meant."""
    proposed = find_proposed(motion)
    if isinstance(proposed, RuleProfile):
        drifted = motion.text != text_of_version(proposed)
    else:
        drifted = proposed is not None and count_versions(motion) > 1
    if drifted:
        raise RuleBrokenError(
            _("The text is not what would come into force. Withdraw this vote and put the matter to the vote again.")
        )
    if isinstance(proposed, TariffDraft):
        _check_body(proposed, get_body_by_id(rule.body_id))
    if isinstance(proposed, RuleProfile) and (needed := rule_for_bylaws(proposed.code, day)).code != rule.code:
        raise RuleBrokenError(
            _("A rule is changed under the rule %(name)s. Choose it for this vote.", name=needed.name)
        )


def _check_body(draft: TariffDraft, body: Body) -> None:
    voted = find_voted_tariff(draft.from_year)
    if voted is None or body.kind is BodyKind.ASSEMBLY:
        return
    adopted = (
        select(Vote.body_id).join(Decision, Decision.vote_id == Vote.id).where(Decision.number == voted.adopted_by)
    )
    if db.session.scalar(adopted) != body.id:
        raise RuleBrokenError(
            _(
                "A vote adopted the tariff in force. Only the same body or the assembly can replace it: choose one of "
                "their rules."
            )
        )
