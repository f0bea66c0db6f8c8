"""Erasing a person, which takes two people of the secretariat."""

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


def check_second(asked_by: int, confirmed_by: int) -> None:
    """Refuse a confirmation by the same person who asked: this takes two people."""
    if asked_by == confirmed_by:
        raise RuleBrokenError(_("You made this request, so a second person in the secretariat must confirm it."))


def check_erasure(asked_by: int, confirmed_by: int, *, acts: bool) -> None:
    """Refuse an erasure that one person both asked for and confirms, or of somebody who still ``acts`` in a role."""
    check_second(asked_by, confirmed_by)
    if acts:
        raise RuleBrokenError(_("This person still acts for somebody. End or replace the appointments first."))


def pseudonym(user_id: int) -> tuple[str, str]:
    """Return the name and address that replace those of an erased person. Nobody can own the address (RFC 2606)."""
    return _("Former person %(number)s", number=str(user_id)), f"erased-{user_id}@erased.invalid"
