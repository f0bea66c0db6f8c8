"""The page that answers how the cluster stands, and for the people of a member how far it takes part."""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any, NamedTuple

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.insights import actions
from govern.insights.queries.engagement import find_own, year_of
from govern.insights.queries.figures import Snapshot, find_newest_snapshot
from govern.insights.queries.membership import list_members
from govern.insights.queries.sources import BALANCE, OTHER, SOURCES, find_source
from govern.insights.routes import wording
from govern.insights.routes.blueprint import bp
from govern.insights.rules.access import may_manage_figures, may_open_insights, may_read_figures
from govern.insights.rules.balance import MEANINGS
from govern.insights.rules.figures import NOTHING, add_up
from govern.insights.rules.indicators import AREAS, INDICATORS, Indicator
from govern.insights.rules.verdict import TESTS, judge_cluster
from govern.overview.queries.setup import is_being_set_up
from govern.overview.rules.costs import ACTION_NAMES, Action
from govern.people.members.queries.composition import list_minimum_rows
from govern.services.attachments.queries import PaperVersions as Papers
from govern.services.attachments.queries import list_papers
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.pages import page

PROOF = "indicator"
"""Papers that prove an indicator hang on this kind of place."""


class IndicatorRow(NamedTuple):
    """An indicator as the page shows it; ``papers``: what proves one that has no list.

    ``is_missing``: there is neither something that counts nor a file.
    """

    indicator: Indicator
    is_missing: bool
    figure: str = ""
    period: str = ""
    least: str = ""
    state: str = ""
    papers: Sequence[Papers] = ()
    ways: Sequence[tuple[str, str, str]] = ()


@bp.get("/")
@allow(may_open_insights)
def index() -> Response:
    """Show what the group is, where it is weak, and its figures. A member's people see its own part instead."""
    if not may_read_figures(actor()):
        own = find_own(actor())
        year = year_of(own) if own else None
        return page("insights/own.html", own=own, year=year, labels=wording.TAKING_PART)
    snapshot = find_newest_snapshot()
    amounts = snapshot.amounts
    rows = list_indicators(snapshot)
    areas = []
    for name, indicators in AREAS:
        areas.append(_area(name, [row for row in rows if row.indicator in indicators]))
    standards_kept = amounts.get("standards-shown", NOTHING)
    breaches = amounts.get("breaches", NOTHING)
    return page(
        "insights/index.html",
        snapshot=snapshot,
        no_verdict=_why_no_verdict(snapshot, today_here()),
        answer=judge_cluster(amounts),
        wording=wording,
        tests=TESTS,
        action_names=ACTION_NAMES,
        meanings=MEANINGS,
        balance=[_balance_row(action, snapshot) for action in (*Action, None)],
        services=[(minimum, amounts.get(f"service-{minimum.id}")) for minimum in list_minimum_rows()],
        areas=areas,
        may_manage=may_manage_figures(actor()),
        compliance=wording.write_compliance(standards_kept, breaches),
        keeping=[(name, find_source(name), amounts.get(name, NOTHING)) for name in ("standards-shown", "breaches")],
    )


def _why_no_verdict(snapshot: Snapshot, today: date) -> str:
    """Return why it is too early or too late to judge the cluster by these figures, or "" if it is not."""
    if snapshot.on is None:
        return ""
    members = SOURCES["members"]
    has_other_members = add_up(members.measure, list_members(today)) != snapshot.amounts.get("members")
    # The worker counts each night, so yesterday's figures are the newest for part of the day.
    if has_other_members or today - snapshot.on > timedelta(days=1):
        return str(_("These figures are out of date. The assessment will reappear when they have been recalculated."))
    if is_being_set_up(today):
        return str(_("The assessment will appear once the cluster is set up and has taken its first decision."))
    return ""


@bp.post("/count")
@allow(may_manage_figures)
def count() -> Response:
    """Count everything now; the worker does so each night."""
    actions.count_figures()
    flash_message(_("The figures are up to date."))
    return redirect(url_for(".index"), code=303)


def list_indicators(snapshot: Snapshot) -> list[IndicatorRow]:
    """Return the 31 indicators of the label, each with its figure or its files."""
    papers = list_papers(PROOF, [key for key, indicator in INDICATORS.items() if not indicator.source])
    return [_indicator_row(indicator, snapshot, papers.get(key, ())) for key, indicator in INDICATORS.items()]


def _indicator_row(indicator: Indicator, snapshot: Snapshot, papers: Sequence[Papers]) -> IndicatorRow:
    if not indicator.source:
        # The record cannot show this one, so a file has to prove it.
        return IndicatorRow(indicator, is_missing=not any(paper.shown for paper in papers), papers=papers)
    source = SOURCES[indicator.source]
    amount = snapshot.amounts.get(indicator.source, NOTHING)
    least = snapshot.thresholds.get(indicator.source)
    state = wording.state_of(source, amount, least)
    period = ""
    if snapshot.on:
        period = wording.write_period(source.period, snapshot.on, snapshot.budget)
    remedies: Sequence[tuple[str, str, str]] = ()
    if state == "bad":
        remedies = wording.list_remedies(actor(), indicator.name)
    return IndicatorRow(
        indicator,
        is_missing=not amount.part,
        figure=wording.write_figure(source.measure, amount),
        period=period,
        least=wording.write_threshold(source.measure, least),
        state=state,
        ways=remedies,
    )


def _area(name: str, rows: Sequence[IndicatorRow]) -> tuple[str, Sequence[IndicatorRow], str, bool]:
    """Return an area of the label: its name, its rows, what is wrong in words, and whether a threshold is missed."""
    below = sum(1 for row in rows if row.state == "bad")
    missing = sum(1 for row in rows if row.is_missing)
    faults = []
    if below:
        faults.append(ngettext("%(num)s below your threshold", "%(num)s below your threshold", below))
    if missing:
        faults.append(ngettext("%(num)s missing", "%(num)s missing", missing))
    return name, rows, ", ".join(faults) or _("complete"), below > 0


def _balance_row(action: Action | None, snapshot: Snapshot) -> dict[str, Any]:
    """Return what is spent, decided and done for an action, or for none."""
    if action is None:
        key = OTHER
        title: str = _("Not assigned")
        meaning = ""
    else:
        key = action.value
        title = ACTION_NAMES[action]
        meaning = MEANINGS[action]
    names = [f"money-{key}", f"decisions-{key}", f"tasks-{key}"]
    amounts = {name: snapshot.amounts.get(name, NOTHING) for name in names}
    return {
        "action": action,
        "name": title,
        "meaning": meaning,
        "cells": [(name, wording.write_figure(BALANCE[name].measure, amount)) for name, amount in amounts.items()],
        "money": amounts[f"money-{key}"],
        "busy": any(amount.part for amount in amounts.values()),
    }
