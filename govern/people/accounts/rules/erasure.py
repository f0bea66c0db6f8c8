"""Erasing a person, which takes two people of the secretariat."""

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


def check_erasure(*, acts: bool) -> None:
    """Refuse to erase somebody who still ``acts`` in a role."""
    if acts:
        raise RuleBrokenError(
            _("This person still has active roles. First end their appointments or appoint a successor.")
        )


def pseudonym(user_id: int) -> tuple[str, str]:
    """Return the name and address that replace those of an erased person. Nobody can own the address (RFC 2606)."""
    return _("Anonymised person %(number)s", number=str(user_id)), f"erased-{user_id}@erased.invalid"
