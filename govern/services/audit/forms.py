"""The filter of the log."""

import re
from collections.abc import Mapping

from flask_babel import gettext as _

from govern.kernel.texts import fold
from govern.services.audit.queries.entries import Filters
from govern.services.audit.rules.names import ACTIONS

EVERYTHING = "all"
"""Asked for as the action: sign-ins too."""


def read_filters(query: Mapping[str, str], year: int | None = None, zone: str = "") -> Filters:
    """Read the filter from the page's address: ``q`` (a person), ``action`` ("vote.opened") and ``object`` ("vote 12").

    ``year`` is meant as the clocks in ``zone`` show it.
    """
    action = _recorded_action(query.get("action", ""))
    typed_object = re.sub(r"[\s/#:]+", " ", query.get("object", "")).strip()  # also "vote/12" or "vote #12"
    kind, _space, key = typed_object.partition(" ")
    # Sign-ins would flood the plain list. Whoever asks for an action or an object gets everything that fits.
    with_sign_ins = bool(action or kind)
    if action == EVERYTHING:
        action = ""
    year_in_zone = (year, zone) if year else None
    return Filters(
        action=action,
        object_kind=kind.lower(),
        object_id=key,
        person=query.get("q", "").strip(),
        year=year_in_zone,
        sign_ins=with_sign_ins,
    )


def offered_actions(chosen: str) -> list[tuple[str, str]]:
    """Return (value, name) of the actions to filter by, in the order of the reader's language."""
    names = {action: str(name) for action, name in ACTIONS.items()}
    choices = {"": _("All actions except sign-ins and routine entries"), EVERYTHING: _("All actions")}
    for action in sorted(names, key=lambda action: fold(names[action])):
        choices[action] = names[action]
    # What somebody typed into the address by hand must stay selected.
    choices.setdefault(chosen, chosen)
    return list(choices.items())


def _recorded_action(text: str) -> str:
    """Return an action as it is recorded, also if it was typed as it is shown: "Vote opened" is vote.opened."""
    words = text.lower().split()
    if len(words) <= 1:
        return "".join(words)
    noun, *verb = words
    return f"{noun}.{'_'.join(verb)}"
