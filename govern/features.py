"""The packages that an installation can do without, and the form in which it can add one of its own."""

from typing import Protocol

from flask import Flask

from govern.budgets import wiring as budgets
from govern.finance.direct_debits import wiring as direct_debits
from govern.insights import wiring as insights
from govern.standards import wiring as standards
from govern.voting.discussion import wiring as discussion
from govern.voting.proxies import wiring as proxies

FEATURES = (discussion, proxies, direct_debits, standards, budgets, insights)


class Package(Protocol):
    """What ``create_app`` takes as a feature: a module with this function, like each ``wiring``."""

    def register(self, app: Flask) -> None:
        """Add the blueprints, and connect to the signals of other packages."""
