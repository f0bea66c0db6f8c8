"""The page that answers how the cluster stands; for the people of a member how far it takes part."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response as Redirect

from govern.insights import actions, rules
from govern.insights.queries import BALANCE, OTHER, SOURCES, Kept, find_own, newest, year_of
from govern.insights.routes import bp, words
from govern.insights.rules import AREAS, INDICATORS, MEANINGS, NAMES, NOTHING, TESTS, Action, Indicator, answer
from govern.people.members.queries.composition import list_asked
from govern.services.attachments.queries import Line as Papers
from govern.services.attachments.queries import list_papers
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.pages import page

PROOF = "indicator"
"""Papers that prove an indicator hang on this kind of place."""


class Line(NamedTuple):
    """An indicator as the page shows it; ``papers``: what proves one that has no list.

    ``is_missing``: there is neither something that counts nor a file.
    """

    indicator: Indicator
    is_missing: bool
    said: str = ""
    period: str = ""
    least: str = ""
    state: str = ""
    papers: Sequence[Papers] = ()
    ways: Sequence[tuple[str, str, str]] = ()


@bp.get("/")
@allow(rules.may_open)
def index() -> Response:
    """What the group is, where it is weak, and its figures; a member's people see its own part instead."""
    if not rules.reads_all(actor()):
        own = find_own(actor())
        return page("insights/own.html", own=own, year=year_of(own) if own else None, words=words.TAKING_PART)
    kept = newest()
    lines = list_indicators(kept)
    return page(
        "insights/index.html",
        kept=kept,
        answer=answer(kept.amounts),
        words=words,
        tests=TESTS,
        action_names=NAMES,
        meanings=MEANINGS,
        balance=[_action(each, kept) for each in (*Action, None)],
        services=[(each, kept.amounts.get(f"service-{each.id}")) for each in list_asked()],
        areas=[_area(name, [line for line in lines if line.indicator in found]) for name, found in AREAS],
        may_manage=rules.may_manage(actor()),
    )


@bp.post("/count")
@allow(rules.may_manage)
def count() -> Redirect:
    """Count everything now; the worker does so each night."""
    actions.count_figures()
    flash_message(_("The figures are up to date."))
    return redirect(url_for(".index"), code=303)


def list_indicators(kept: Kept) -> list[Line]:
    """The 31 of the label, each with its figure or its files."""
    papers = list_papers(PROOF, [key for key, one in INDICATORS.items() if not one.source])
    return [_line(one, kept, papers.get(key, ())) for key, one in INDICATORS.items()]


def _line(one: Indicator, kept: Kept, papers: Sequence[Papers]) -> Line:
    ways = words.ways_on(actor(), one.name)
    if not one.source:
        return Line(one, not any(paper.shown for paper in papers), papers=papers, ways=ways)
    source, found, least = SOURCES[one.source], kept.amounts.get(one.source, NOTHING), kept.thresholds.get(one.source)
    return Line(
        one,
        not found.part,
        said=words.say(source.measure, found),
        period=words.say_period(source.period, kept.on, kept.budget) if kept.on else "",
        least=words.say_least(source.measure, least) if least is not None else "",
        state=words.state_of(source, found, least),
        ways=ways,
    )


def _area(name: str, lines: Sequence[Line]) -> tuple[str, Sequence[Line], str, bool]:
    """Name, lines, what is wrong in words, and whether a figure is below its threshold."""
    below, missing = sum(line.state == "bad" for line in lines), sum(line.is_missing for line in lines)
    said = [
        ngettext("%(num)s below your threshold", "%(num)s below your threshold", below) if below else "",
        ngettext("%(num)s missing", "%(num)s missing", missing) if missing else "",
    ]
    return name, lines, ", ".join(filter(None, said)) or _("complete"), below > 0


def _action(action: Action | None, kept: Kept) -> dict[str, Any]:
    """A line of the balance: what is spent on it, decided and done."""
    key = action.value if action else OTHER
    found = {
        name: kept.amounts.get(name, NOTHING) for name in (f"{kind}-{key}" for kind in ("money", "decisions", "tasks"))
    }
    return {
        "action": action,
        "name": NAMES[action] if action else _("Not assigned"),
        "meaning": MEANINGS[action] if action else "",
        "cells": [(name, words.say(BALANCE[name].measure, each)) for name, each in found.items()],
        "money": found[f"money-{key}"],
        "busy": any(each.part for each in found.values()),
    }
