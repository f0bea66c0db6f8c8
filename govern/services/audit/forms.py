"""The filter of the log."""

import re
from collections.abc import Mapping

from flask_babel import gettext as _

from govern.kernel.texts import fold
from govern.services.audit.queries import Filters
from govern.services.audit.rules.names import ACTIONS

EVERYTHING = "all"
"""Asked for as the action: sign-ins too."""


def read_filters(given: Mapping[str, str], year: int | None = None, zone: str = "") -> Filters:
    """From the page's address: ``q`` a person, ``action`` ("vote.opened", or its beginning), ``object`` ("vote 12").

    ``year`` as clocks in ``zone`` show it.
    """
    action = _action(given.get("action", ""))
    kind, _, key = re.sub(r"[\s/#:]+", " ", given.get("object", "")).strip().partition(" ")
    return Filters(
        action="" if action == EVERYTHING else action,
        object_kind=kind.lower(),
        object_id=key,
        person=given.get("q", "").strip(),
        year=(year, zone) if year else None,
        sign_ins=bool(action or kind),
    )


def offered_actions(chosen: str) -> list[tuple[str, str]]:
    """What the log can be narrowed to, by name; also what was typed into an address by hand."""
    offered = [("", _("All actions but sign-ins and fingerprints")), (EVERYTHING, _("All actions"))]
    offered += sorted(((key, str(name)) for key, name in ACTIONS.items()), key=lambda one: fold(one[1]))
    return offered if chosen in dict(offered) else [*offered, (chosen, chosen)]


def _action(text: str) -> str:
    """As it is recorded, also when somebody typed it as it is shown: "Vote opened" is vote.opened."""
    words = text.lower().split()
    return ".".join([words[0], "_".join(words[1:])]) if len(words) > 1 else "".join(words)
