"""The packages that an installation can do without: nobody else imports them."""

from govern.budgets import wiring as budgets
from govern.finance.direct_debits import wiring as direct_debits
from govern.insights import wiring as insights
from govern.standards import wiring as standards
from govern.voting.discussion import wiring as discussion
from govern.voting.proxies import wiring as proxies

FEATURES = (discussion, proxies, direct_debits, standards, budgets, insights)
