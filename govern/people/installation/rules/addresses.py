"""Which addresses of other services Govern is willing to talk to."""

import re

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

HERE = frozenset({"127.0.0.1", "localhost", "::1"})


def check_address(address: str) -> str:
    """Return the address of another service; InputError unless it has HTTPS, or is on this machine."""
    match = re.fullmatch(r"(https?)://(?:([A-Za-z0-9.-]+)|\[([0-9a-f:]+)\])(?::[0-9]{1,5})?(?:/[!-~]*)?", address)
    if match:
        scheme, host_name, ipv6_host = match.groups()
        if scheme == "https" or (host_name or ipv6_host) in HERE:
            return address
    raise InputError(_("%(address)s cannot be used. Enter an address that begins with https://.", address=address))
