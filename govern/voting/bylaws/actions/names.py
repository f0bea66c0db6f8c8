"""Correct the name of a rule. What the rule says stays the same, so this needs no vote."""

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import list_in_force, list_versions


def correct_rule_name(actor: Actor, profile: RuleProfile, name: str) -> None:
    """Correct every version that shows the same name. Typing the original again removes the correction."""
    name = " ".join(name.split())
    old_name = profile.shown_name
    if name == old_name:
        return
    _check_free(profile, name)
    for version in list_versions(profile.code):
        if version.shown_name == old_name:
            version.corrected_name = None if name == version.name else name
    record(actor, "rule.name_corrected", "rule_profile", profile.id, before={"name": old_name}, after={"name": name})


def _check_free(profile: RuleProfile, name: str) -> None:
    """People choose a rule by its name, so it must not pass for another of its body."""
    for other in list_in_force(today_here()):
        is_beside = other.body_id == profile.body_id and other.code != profile.code
        if is_beside and caseless(other.shown_name) == caseless(name):
            raise InputError(_("This body already has a rule with this name."))
