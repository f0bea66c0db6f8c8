"""How the cluster stands: the figures, the lists behind them, the proof folder, and who takes part less."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any, NamedTuple

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.insights import actions, rules
from govern.insights.forms import ActionForm, ThresholdForm
from govern.insights.models import Engagement
from govern.insights.queries import (
    BALANCE,
    OTHER,
    SOURCES,
    Kept,
    Source,
    chosen_actions,
    find_own,
    find_source,
    find_thresholds,
    get_falling,
    get_line,
    list_earlier,
    list_falling,
    list_open,
    newest,
    year_of,
)
from govern.insights.routes import bp, labels
from govern.insights.routes.labels import TAKING_PART
from govern.insights.rules import (
    AREAS,
    INDICATORS,
    MEANINGS,
    NOTHING,
    TESTS,
    Indicator,
    Item,
    Measure,
    add_up,
    answer,
    least_of,
)
from govern.kernel.currency import major_text
from govern.kernel.errors import NotFoundError
from govern.overview.rules.costs import NAMES, Action
from govern.people.members.queries.composition import list_asked
from govern.services.attachments.queries import PaperVersions as Papers
from govern.services.attachments.queries import list_papers
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.actions import ExportFile, zipped
from govern.services.files.queries import content_of, get_file
from govern.services.files.routes import send
from govern.services.files.rules import ZIP
from govern.web.access import actor, allow
from govern.web.amounts import minor_typed
from govern.web.forms import flash_message, submitted, text_value
from govern.web.pages import page
from govern.web.sheets import Cell, xlsx_file

# --- The page that answers how the cluster stands; for the people of a member how far it takes part.

PROOF = "indicator"
"""Papers that prove an indicator hang on this kind of place."""


class IndicatorRow(NamedTuple):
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
        return page("insights/own.html", own=own, year=year_of(own) if own else None, words=labels.TAKING_PART)
    kept = newest()
    lines = list_indicators(kept)
    return page(
        "insights/index.html",
        kept=kept,
        answer=answer(kept.amounts),
        words=labels,
        tests=TESTS,
        action_names=NAMES,
        meanings=MEANINGS,
        balance=[_action(each, kept) for each in (*Action, None)],
        services=[(each, kept.amounts.get(f"service-{each.id}")) for each in list_asked()],
        areas=[_area(name, [line for line in lines if line.indicator in found]) for name, found in AREAS],
        may_manage=rules.may_manage(actor()),
        keeping=[
            (name, find_source(name), kept.amounts.get(name, NOTHING)) for name in ("standards-shown", "breaches")
        ],
    )


@bp.post("/count")
@allow(rules.may_manage)
def count() -> Response:
    """Count everything now; the worker does so each night."""
    actions.count_figures()
    flash_message(_("The figures are up to date."))
    return redirect(url_for(".index"), code=303)


def list_indicators(kept: Kept) -> list[IndicatorRow]:
    """The 31 of the label, each with its figure or its files."""
    papers = list_papers(PROOF, [key for key, one in INDICATORS.items() if not one.source])
    return [_line(one, kept, papers.get(key, ())) for key, one in INDICATORS.items()]


def _line(one: Indicator, kept: Kept, papers: Sequence[Papers]) -> IndicatorRow:
    if not one.source:
        return IndicatorRow(one, not any(paper.shown for paper in papers), papers=papers)
    source, found, least = SOURCES[one.source], kept.amounts.get(one.source, NOTHING), kept.thresholds.get(one.source)
    state = labels.state_of(source, found, least)
    return IndicatorRow(
        one,
        not found.part,
        said=labels.say(source.measure, found),
        period=labels.say_period(source.period, kept.on, kept.budget) if kept.on else "",
        least=labels.say_least(source.measure, least) if least is not None else "",
        state=state,
        ways=labels.ways_on(actor(), one.name) if state == "bad" else (),
    )


def _area(name: str, lines: Sequence[IndicatorRow]) -> tuple[str, Sequence[IndicatorRow], str, bool]:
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
        "cells": [(name, labels.say(BALANCE[name].measure, each)) for name, each in found.items()],
        "money": found[f"money-{key}"],
        "busy": any(each.part for each in found.values()),
    }


# --- The list behind a figure, and what the cluster asks of it.


class Named(NamedTuple):
    """A list with its name."""

    name: str
    source: Source


def get_named(name: str) -> Named:
    """The list that an address names, or NotFoundError."""
    return Named(name, find_source(name))


def get_asked(name: str) -> Named:
    """The same where the cluster can ask something of its figure."""
    if name not in SOURCES:
        raise NotFoundError
    return get_named(name)


@bp.get("/figures/<string:figure_id>")
@allow(rules.reads_all, figure=get_named)
def figure(figure: Named) -> Response:
    """What was counted, line by line."""
    return _page(figure, ThresholdForm(formdata=None))


@bp.post("/figures/<string:figure_id>")
@allow(rules.may_manage, figure=get_asked)
def ask(figure: Named) -> Response:
    """Set the threshold; an empty one takes it away."""
    form = ThresholdForm()

    def act() -> None:
        actions.set_threshold(actor(), figure.name, _least(figure.source.measure, text_value(form.least)))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".figure", figure_id=figure.name), code=303)
    return _page(figure, form)


@bp.post("/lines/<path:line_id>")
@allow(rules.may_manage, line=get_line)
def assign(line: str) -> Response:
    """Say which action the budget lines of this code serve."""
    form = ActionForm().offer()
    if form.validate_on_submit():
        actions.choose_action(actor(), line, Action(form.action.data) if form.action.data else None)
        actions.count_figures()
        flash_message(_("The line is assigned, in every year."))
    return redirect(url_for(".figure", figure_id=f"money-{OTHER}"), code=303)


def _least(measure: Measure, text: str) -> int | None:
    if not text:
        return None
    return minor_typed(text, get_cluster().currency) if measure is Measure.MONEY else least_of(measure, text)


def _page(figure: Named, form: ThresholdForm) -> Response:
    today, (name, source) = today_here(), figure
    items, asks = source.items(today), name in SOURCES
    least = find_thresholds().get(name) if asks else None
    found = add_up(source.measure, items)
    choosing = _choices(items) if name == f"money-{OTHER}" and rules.may_manage(actor()) else {}
    return page(
        "insights/figure.html",
        form=form,
        name=name,
        source=source,
        lines=[(item, labels.href_of(item), choosing.get(item.key)) for item in _readable(items)],
        said=labels.say(source.measure, found),
        period=labels.say_period(source.period, today, _year_of(items) or today.year),
        least=labels.say_least(source.measure, least) if least is not None else "",
        state=labels.state_of(source, found, least),
        earlier=[(on, labels.say(source.measure, each)) for on, each in list_earlier(name)],
        ways=labels.ways_on(actor(), str(source.title)),
        choosing=bool(choosing),
        asks=asks and rules.may_manage(actor()),
        currency=get_cluster().currency,
    )


def _year_of(items: Sequence[Item]) -> int:
    """The year of the budget that the lines belong to, 0 for other lists."""
    return int(str(items[0].key).partition("/")[0]) if items and items[0].kind == "line" else 0


def _choices(items: Sequence[Item]) -> Mapping[int | str | None, ActionForm]:
    """For each line without an action, and for those that were given one, the list to choose from."""
    chosen = chosen_actions()
    codes = {item.key: str(item.key).partition("/")[2] for item in items}
    return {
        item.key: ActionForm(formdata=None, action=chosen.get(codes[item.key])).offer()
        for item in items
        if item.part or codes[item.key] in chosen
    }


def _readable(items: Sequence[Item]) -> Sequence[Item]:
    """Tasks are named to whoever may open them, and meetings lead there; others see that there is one."""
    kinds = {item.kind for item in items} & {"task", "meeting"}
    keys = {kind: list_open(actor(), kind) for kind in kinds}
    return [item if item.kind not in kinds or item.key in keys[item.kind] else _closed(item) for item in items]


def _closed(item: Item) -> Item:
    return replace(item, title=_("A task") if item.kind == "task" else item.title, kind="")


# --- The proof folder of the label: every list and every file, with what is missing named first.


@bp.get("/proofs.zip")
@allow(rules.may_manage)
def proofs() -> Response:
    """One file for the assessors of the label, as the record stands."""
    lines = list_indicators(newest())
    folder = [(line, list(_proofs(line))) for line in lines]
    return send(
        f"proofs-{today_here()}.zip", ZIP, zipped([_contents(folder), *(part for _line, own in folder for part in own)])
    )


def _contents(folder: list[tuple[IndicatorRow, list[ExportFile]]]) -> ExportFile:
    head = (_("State"), _("Number"), _("Indicator"), _("Figure"), _("Period"), _("Threshold"), _("Files"))
    rows = [
        (_state(line), one.number, one.name, line.said, line.period, line.least, ", ".join(part.name for part in own))
        for line, own in sorted(folder, key=lambda pair: not pair[0].is_missing)
        for one in [line.indicator]
    ]
    return ExportFile(f"0 {_('Contents')}.xlsx", xlsx_file(_("Contents"), head, rows))


def _state(line: IndicatorRow) -> str:
    if line.is_missing:
        return str(_("Missing"))
    return str(_("Below your threshold") if line.state == "bad" else _("Ready"))


def _proofs(line: IndicatorRow) -> Iterable[ExportFile]:
    """The list as a table, or the newest version of each file."""
    one = line.indicator
    if one.source:
        source, currency = SOURCES[one.source], get_cluster().currency

        def cell(number: int) -> Cell:
            return Decimal(major_text(number, currency)) if source.measure.is_money else number

        rows = [(item.title, cell(item.part), cell(item.whole)) for item in source.items(today_here())]
        yield ExportFile(
            f"{one.number} {one.name}.xlsx", xlsx_file(one.number, (source.title, _("Counts"), _("of")), rows)
        )
        return
    for place, shown in enumerate((paper.paper for paper in line.papers if paper.shown), 1):
        if shown.file_id is not None:
            yield ExportFile(f"{one.number} {place} {shown.name}", content_of(get_file(shown.file_id)))


# --- Members that take part less and less, for the secretariat.


@bp.get("/members")
@allow(rules.may_manage)
def members() -> Response:
    """Whom somebody should speak with, and how little each took part."""
    rows = [(row, name, year_of(row)) for row, name in list_falling(today_here())]
    return page("insights/members.html", rows=rows, words=TAKING_PART)


@bp.post("/members/<int:member_id>")
@allow(rules.may_manage, member=get_falling)
def talked(member: Engagement) -> Response:
    """Somebody spoke with it."""
    actions.note_talk(member)
    flash_message(_("Saved. If this member still takes part little in half a year, you see it here again."))
    return redirect(url_for(".members"), code=303)
