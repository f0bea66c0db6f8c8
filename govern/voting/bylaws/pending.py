"""The to-do item of a body whose rules from an earlier release are in doubt."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import exists

from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingItem, PendingKind, RareItems
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.doubts import list_doubts
from govern.voting.bylaws.rules.access import may_write_bylaws

DOUBTED_RULES = PendingKind(name="rules", menu_entry="votes", icon="scale", action=_("Check the rules"))


def _list_bodies(_actor: Actor, today: date) -> Iterator[PendingItem]:
    for body in dict.fromkeys(doubt.rule.body for doubt in list_doubts(today)):
        headline = _("%(body)s: do the voting rules match your statutes?", body=body.name)
        yield PendingItem(DOUBTED_RULES, headline, link_to("bylaws.check", body_id=body.id))


RULES_TO_CHECK = RareItems(may_write_bylaws, exists().where(RuleProfile.needs_check), _list_bodies)
