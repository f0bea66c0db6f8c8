"""Set the figures of the by-laws about membership."""

from dataclasses import asdict

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import MembershipRules
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.rules.by_laws import ByLaws
from govern.services.audit.actions import record


def set_by_laws(actor: Actor, figures: ByLaws) -> None:
    """Store the figures of the by-laws. Only the notice of a resignation may be 0, which means at any time."""
    shortest_period = min(figures.decision_months, figures.appeal_days, figures.change_days, figures.contact_months)
    if shortest_period < 1 or figures.notice_months < 0:
        raise RuleBrokenError(
            _(
                "The time limits for deciding on an application, appealing, reporting a change and keeping contact "
                "details must each be set to 1 or more."
            )
        )
    if not 0 <= figures.inside_percent <= 100:  # noqa: PLR2004 - percent
        raise RuleBrokenError(_("The percentage of members based within the territory must be between 0 and 100."))
    before = asdict(get_by_laws())
    db.session.merge(MembershipRules(id=1, **asdict(figures)))
    db.session.flush()
    record(actor, "membership_rules.set", "membership_rules", 1, before=before, after=asdict(figures))
