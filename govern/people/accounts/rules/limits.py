"""How often somebody may try to sign in, and under which key attempts are counted."""

from dataclasses import dataclass
from datetime import timedelta
from ipaddress import IPv6Address, ip_address, ip_network

from govern.kernel.messages import ngettext


@dataclass(frozen=True, slots=True)
class Limit:
    """At most ``hits`` attempts within ``window`` of the first one."""

    name: str
    hits: int
    window: timedelta


# Attempts are counted before the secret is looked at, so guesses sent at the same time cannot pass together; one that
# was right is taken back. Strangers share the windows of an account; a device on which its person has signed in before
# has windows of its own, so that nobody locks others out. The long windows bound what a patient guesser gets; those by
# network are wide because an assembly of 200 people shares one.
PASSWORD_BY_ACCOUNT = Limit("password-account", 10, timedelta(minutes=15))
PASSWORD_BY_ACCOUNT_DAY = Limit("password-account-day", 50, timedelta(days=1))
PASSWORD_BY_ADDRESS = Limit("password-address", 300, timedelta(minutes=15))
LINK_BY_ADDRESS = Limit("link-address", 1000, timedelta(minutes=30))
NEW_BALLOT_LINK = Limit("ballot-link", 3, timedelta(minutes=30))
NEW_BALLOT_LINK_DAY = Limit("ballot-link-day", 10, timedelta(days=1))
CODE_BY_ACCOUNT = Limit("code-account", 8, timedelta(minutes=15))
CODE_BY_ACCOUNT_DAY = Limit("code-account-day", 40, timedelta(days=1))
LONGEST_WINDOW = timedelta(days=1)


def address_key(address: str) -> str:
    """Return the key under which attempts are counted: an IPv4 address, or the /64 that an IPv6 household has."""
    try:
        parsed = ip_address(address)
    except ValueError:
        return "unknown"
    if isinstance(parsed, IPv6Address):
        if parsed.ipv4_mapped:
            return str(parsed.ipv4_mapped)
        return str(ip_network((parsed, 64), strict=False))
    return str(parsed)


def wait_message(wait: timedelta) -> str:
    """Say when to try again, in minutes that are rounded up."""
    minutes = max(1, -int(-wait.total_seconds() // 60))
    return ngettext(
        "There have been too many attempts. Try again in %(num)s minute.",
        "There have been too many attempts. Try again in %(num)s minutes.",
        minutes,
    )
