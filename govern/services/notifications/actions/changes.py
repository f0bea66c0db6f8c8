"""Say in a mail what has changed in a text."""

from collections.abc import Sequence
from textwrap import shorten

from flask_babel import _, ngettext

from govern.services.notifications.rules.shape import Item, Listing
from govern.texts.differences import Difference

MOST_CHANGES = 12
LONGEST_QUOTE = 600


def list_of_changes(changes: Sequence[Item]) -> Listing:
    """List the first changes, and say how many others there are."""
    shown = list(changes[:MOST_CHANGES])
    if others := len(changes) - len(shown):
        shown.append(Item(ngettext("and %(num)s more", "and %(num)s more", others)))
    return Listing(shown, _("Changes made"))


def quote_difference(difference: Difference) -> Item:
    before = shorten(difference.before, LONGEST_QUOTE, placeholder=" …")
    after = shorten(difference.after, LONGEST_QUOTE, placeholder=" …")
    if not before:
        return Item(_("Added: “%(words)s”", words=after))
    if not after:
        return Item(_("Removed: “%(words)s”", words=before))
    return Item(_("Now: “%(words)s”", words=after), note=_("Before: “%(words)s”", words=before))
