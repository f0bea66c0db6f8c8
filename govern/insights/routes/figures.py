"""The list behind a figure, and what the cluster asks of it."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.insights import actions, rules
from govern.insights.forms import ActionForm, ThresholdForm
from govern.insights.queries import (
    OTHER,
    SOURCES,
    Source,
    chosen_actions,
    find_source,
    find_thresholds,
    get_line,
    list_earlier,
    list_open,
)
from govern.insights.routes import bp, words
from govern.insights.rules import Action, Item, Measure, add_up, least_of
from govern.kernel.errors import NotFoundError
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.amounts import minor_typed
from govern.web.forms import accepted, flash_message, text_value
from govern.web.pages import page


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
def ask(figure: Named) -> Response | Redirect:
    """Set the threshold; an empty one takes it away."""
    form = ThresholdForm()
    if form.validate_on_submit() and accepted(
        form, lambda: actions.set_threshold(actor(), figure.name, _least(figure.source.measure, text_value(form.least)))
    ):
        flash_message(_("The threshold is saved."))
        return redirect(url_for(".figure", figure_id=figure.name), code=303)
    return _page(figure, form)


@bp.post("/lines/<path:line_id>")
@allow(rules.may_manage, line=get_line)
def assign(line: str) -> Redirect:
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
        lines=[(item, words.href_of(item), choosing.get(item.key)) for item in _readable(items)],
        said=words.say(source.measure, found),
        period=words.say_period(source.period, today, _year_of(items) or today.year),
        least=words.say_least(source.measure, least) if least is not None else "",
        state=words.state_of(source, found, least),
        earlier=[(on, words.say(source.measure, each)) for on, each in list_earlier(name)],
        ways=words.ways_on(actor(), str(source.title)),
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
