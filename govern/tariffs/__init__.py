"""The tariff engine: a tariff is data (govern-tariff/1, docs/reference/tariff.md), a fee is computed from it exactly.

`read_tariff` reads and checks a document, `compute_all` gives every member's fee with its steps or names everybody
whose data allow none, `votes_of` turns fees into votes. Integers and fractions only. Pure: no database, no web.
"""

from govern.tariffs._periods import days_of, due_day_in
from govern.tariffs.asking import facts_read, figures_read
from govern.tariffs.cases import periods_of
from govern.tariffs.computing import Fee, Step, compute_all, compute_fee, joining_fee, spared_fee
from govern.tariffs.counts import key_of_label, names_of_label
from govern.tariffs.gaps import Gap, gaps_of, lacks_any
from govern.tariffs.instalments import instalments_of, offers_of
from govern.tariffs.model import FORMAT, Tariff
from govern.tariffs.payers import Payer
from govern.tariffs.places import names_of_count, slug
from govern.tariffs.preview import as_json, as_text, preview
from govern.tariffs.reading import read_tariff
from govern.tariffs.roster import read_roster
from govern.tariffs.sharing import shares_totals
from govern.tariffs.weights import over_the_cap, votes_of

__all__ = [
    "FORMAT",
    "Fee",
    "Gap",
    "Payer",
    "Step",
    "Tariff",
    "as_json",
    "as_text",
    "compute_all",
    "compute_fee",
    "days_of",
    "due_day_in",
    "facts_read",
    "figures_read",
    "gaps_of",
    "instalments_of",
    "joining_fee",
    "key_of_label",
    "lacks_any",
    "names_of_count",
    "names_of_label",
    "offers_of",
    "over_the_cap",
    "periods_of",
    "preview",
    "read_roster",
    "read_tariff",
    "shares_totals",
    "slug",
    "spared_fee",
    "votes_of",
]
