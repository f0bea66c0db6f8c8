"""Why somebody voted as it did, in its own words beside a named ballot. Pure."""

from govern import texts
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

LONGEST_STATEMENT = 1000


def check_statement(reason: str) -> str:
    """The reason given with a ballot as it is kept, "" for none; InputError when it is too long."""
    if not reason:
        return ""
    said = texts.tidy(reason)
    if len(said) > LONGEST_STATEMENT:
        raise InputError(
            _("Shorten the reason to %(longest_statement)s characters.", longest_statement=LONGEST_STATEMENT)
        )
    return said
