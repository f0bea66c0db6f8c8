"""How often those without an account may send something."""

import hmac
from datetime import timedelta

from flask import request

from govern.config import secret
from govern.people.accounts.actions.login import count_attempt
from govern.people.accounts.rules import Limit

_HOUR, _DAY = timedelta(hours=1), timedelta(days=1)
COMPLAINTS_AN_HOUR, COMPLAINTS_A_DAY = Limit("complaint-hour", 20, _HOUR), Limit("complaint-day", 40, _DAY)
ALL_COMPLAINTS = Limit("complaint-all", 400, _DAY)
STEPS_BY_NETWORK, STEPS_BY_LINK = Limit("case-network", 120, _HOUR), Limit("case-link", 30, _HOUR)


def _network() -> str:
    """One of 4,096 groups of addresses: enough to stop a machine, too few to tell who complained."""
    return hmac.new(secret().encode(), (request.remote_addr or "").encode(), "sha256").hexdigest()[:3]


def count_complaint() -> None:
    """What one network is refused does not use up everybody's."""
    count_attempt((COMPLAINTS_AN_HOUR, _network()), (COMPLAINTS_A_DAY, _network()))
    count_attempt((ALL_COMPLAINTS, ""))


def count_step(token: str) -> None:
    count_attempt((STEPS_BY_NETWORK, _network()))
    count_attempt((STEPS_BY_LINK, token))
