"""What if: shocks on the dues, computed and shown, never written."""

from collections.abc import Sequence

from flask import request
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues import rules
from govern.finance.dues.queries.declarations import list_drafts
from govern.finance.dues.queries.tariffs import engine_of, find_running, list_assessable, read_document, reliefs_of_year
from govern.finance.dues.routes import bp
from govern.finance.dues.rules.assessment import Assessed, assess_all
from govern.finance.dues.rules.shocks import Aftermath, Shock, named_in, strike, unknown_in
from govern.services.cluster.queries import get_cluster, today_here
from govern.tariffs import over_the_cap
from govern.web.access import allow
from govern.web.pages import page

ALL, HALF = 100, 50
LARGEST = 3


def _asked(now: Sequence[Assessed]) -> Shock:
    gone, hard = (named_in(request.args.get(name, ""), now) for name in ("gone", "hard"))
    percent = request.args.get("percent", type=int) or HALF
    return Shock(gone, hard, min(max(percent, 1), ALL))


@bp.get("/scenarios")
@allow(rules.may_read_ledger)
def scenarios() -> Response:
    """The difference when members leave, cannot pay in full, or another tariff holds. Nothing is written."""
    year, drafts = today_here().year, list_drafts()
    tariff, text = find_running(year)
    draft = next((one for one in drafts if str(one.id) == request.args.get("draft")), None)
    now, faults = list[Assessed](), list[str]()
    warnings, found, shock = list[str](), None, _asked([])
    if tariff is not None:
        members, granted = list_assessable(year), reliefs_of_year(year)
        made = engine_of(tariff, text)
        now, faults = assess_all(made, members, year, granted)
        shock = _asked(now)
        other = read_document(draft.document) if draft else made
        then, more = assess_all(other, members, draft.from_year, granted) if draft else (now, [])
        found, faults = strike(now, then, shock), [*faults, *more]
        warnings = [*over_the_cap(other, found.votes), *_unknown(shock, now)]
    return page(
        "dues/scenarios.html",
        year=year,
        shock=shock,
        typed=request.args,
        draft=draft,
        drafts=drafts,
        found=found,
        faults=faults,
        warnings=warnings,
        offers=_offers(now, found),
        currency=get_cluster().currency,
    )


def _unknown(shock: Shock, now: Sequence[Assessed]) -> list[str]:
    missing = unknown_in({*shock.gone, *shock.hard}, now)
    return [_("No member and no category is called %(codes)s.", codes=", ".join(missing))] if missing else []


def _offers(now: Sequence[Assessed], found: Aftermath | None) -> list[tuple[str, str]]:
    """(sentence, code) of what would hurt most: the largest payers, and the category that pays most."""
    if found is None or not now:
        return []
    largest = sorted(now, key=lambda one: (-one.computation.amount_minor, one.payer.code))[:LARGEST]
    sums: dict[tuple[str, ...], int] = {}
    for one in now:
        sums[one.payer.category] = sums.get(one.payer.category, 0) + one.computation.amount_minor
    category = max(sums, key=lambda key: (sums[key], key))
    offers = [(_("%(name)s leaves", name=one.payer.name), one.payer.code) for one in largest]
    return [*offers, (_("All of %(name)s leave", name=category[-1]), category[0])]
