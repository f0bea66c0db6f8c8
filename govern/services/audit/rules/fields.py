"""The values of an entry by name. Pure."""

from govern.kernel.messages import gettext as _


def field_name(key: str) -> str:
    """``closes_at`` as "Closes at", in the reader's language where it has a word for that."""
    return str(_(key.replace("_", " ").capitalize()))


FIELDS = (
    _("Act"),
    _("Agreed"),
    _("Amount minor"),
    _("Asked at"),
    _("Asked by"),
    _("Called at"),
    _("Cash"),
    _("Choice"),
    _("Clause"),
    _("Closes at"),
    _("Content"),
    _("Disposition"),
    _("Distance"),
    _("Effective on"),
    _("Elector"),
    _("Email"),
    _("Ends on"),
    _("Finding"),
    _("Ground"),
    _("Hat"),
    _("Holders"),
    _("Instalment id"),
    _("Items"),
    _("Label"),
    _("Least"),
    _("Legs"),
    _("Mapping"),
    _("Measure"),
    _("Member id"),
    _("Minor"),
    _("Minute"),
    _("Minutes hash"),
    _("Most seats"),
    _("Motion"),
    _("Opens at"),
    _("Paper"),
    _("Parts"),
    _("Position"),
    _("Presence"),
    _("Public key"),
    _("Request"),
    _("Result hash"),
    _("Saved as"),
    _("Scope"),
    _("Shares"),
    _("Size"),
    _("Stays"),
    _("Step"),
    _("Subjects"),
    _("Term months"),
    _("Text hash"),
    _("Total minor"),
    _("User"),
    _("With"),
)
"""Names that no page has for something else: here for the translators."""
