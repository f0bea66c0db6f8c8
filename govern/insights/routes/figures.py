"""The page of one figure: the list behind it, its threshold, and the actions of budget lines."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.insights import actions
from govern.insights.forms import ActionForm, ThresholdForm
from govern.insights.queries.figures import find_thresholds, list_earlier
from govern.insights.queries.money import chosen_actions, get_line
from govern.insights.queries.sources import OTHER, SOURCES, Source, find_source, list_open
from govern.insights.routes import wording
from govern.insights.routes.blueprint import bp
from govern.insights.rules.access import may_manage_figures, may_read_figures
from govern.insights.rules.figures import Item, Measure, add_up, read_threshold
from govern.kernel.errors import NotFoundError
from govern.overview.rules.costs import Action
from govern.services.cluster.queries import get_cluster, today_here
from govern.web.access import actor, allow
from govern.web.amounts import minor_typed
from govern.web.forms import flash_message, submitted, text_value
from govern.web.pages import page


class NamedSource(NamedTuple):
    """A list with its name."""

    name: str
    source: Source


def get_named_source(name: str) -> NamedSource:
    """Return the list that an address names, or raise NotFoundError."""
    return NamedSource(name, find_source(name))


def get_source_with_threshold(name: str) -> NamedSource:
    """Return the list that an address names if its figure takes a threshold, or raise NotFoundError."""
    if name not in SOURCES:
        raise NotFoundError
    return get_named_source(name)


@bp.get("/figures/<string:figure_id>")
@allow(may_read_figures, figure=get_named_source)
def figure(figure: NamedSource) -> Response:
    """Show what was counted, line by line."""
    return _figure_page(figure, ThresholdForm(formdata=None))


@bp.post("/figures/<string:figure_id>")
@allow(may_manage_figures, figure=get_source_with_threshold)
def ask(figure: NamedSource) -> Response:
    """Set the threshold; an empty one takes it away."""
    form = ThresholdForm()

    def act() -> None:
        actions.set_threshold(actor(), figure.name, _least(figure.source.measure, text_value(form.least)))

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".figure", figure_id=figure.name), code=303)
    return _figure_page(figure, form)


@bp.post("/lines/<path:line_id>")
@allow(may_manage_figures, line=get_line)
def assign(line: str) -> Response:
    """Say which action the budget lines of this code serve."""
    form = ActionForm().offer()
    if form.validate_on_submit():
        action = Action(form.action.data) if form.action.data else None
        actions.choose_action(actor(), line, action)
        actions.count_figures()
        flash_message(_("The budget line's action area has been saved for all years."))
    return redirect(url_for(".figure", figure_id=f"money-{OTHER}"), code=303)


def _least(measure: Measure, text: str) -> int | None:
    """Return a typed threshold as it is stored, or None for an empty one."""
    if not text:
        return None
    if measure is Measure.MONEY:
        return minor_typed(text, get_cluster().currency)
    return read_threshold(measure, text)


def _figure_page(figure: NamedSource, form: ThresholdForm) -> Response:
    """Show a list as it is today, and not as it was counted last night."""
    today = today_here()
    name, source = figure
    items = source.items(today)
    amount = add_up(source.measure, items)
    manages = may_manage_figures(actor())
    # Only the general figures take a threshold: of breaches, or of the money for one action, more is not better.
    takes_threshold = name in SOURCES
    least = find_thresholds().get(name) if takes_threshold else None
    choices: Mapping[int | str | None, ActionForm] = {}
    if name == f"money-{OTHER}" and manages:
        choices = _choices(items)
    return page(
        "insights/figure.html",
        form=form,
        name=name,
        source=source,
        lines=[(item, wording.href_of(item), choices.get(item.key)) for item in _readable(items)],
        value=wording.write_figure(source.measure, amount),
        period=wording.write_period(source.period, today, _year_of(items) or today.year),
        least=wording.write_threshold(source.measure, least),
        state=wording.state_of(source, amount, least),
        earlier=[(on, wording.write_figure(source.measure, earlier)) for on, earlier in list_earlier(name)],
        ways=wording.list_remedies(actor(), str(source.title)),
        choosing=bool(choices),
        asks=takes_threshold and manages,
        currency=get_cluster().currency,
    )


def _year_of(items: Sequence[Item]) -> int:
    """Return the year of the budget that the lines of a list belong to, or 0 for any other list."""
    if not items or items[0].kind != "line":
        return 0
    return int(items[0].line_year)


def _choices(items: Sequence[Item]) -> Mapping[int | str | None, ActionForm]:
    """Return a form for each budget line that has no action, or has one by somebody's choice, which can be changed."""
    chosen = chosen_actions()
    forms = {}
    for item in items:
        if item.part or item.line_code in chosen:
            forms[item.key] = ActionForm(formdata=None, action=chosen.get(item.line_code)).offer()
    return forms


def _readable(items: Sequence[Item]) -> Sequence[Item]:
    """Return the items with those tasks and meetings hidden that the reader may not open. They still count."""
    restricted_kinds = {item.kind for item in items} & {"task", "meeting"}
    open_keys = {kind: list_open(actor(), kind) for kind in restricted_kinds}
    readable = []
    for item in items:
        if item.kind in open_keys and item.key not in open_keys[item.kind]:
            readable.append(_hidden(item))
        else:
            readable.append(item)
    return readable


def _hidden(item: Item) -> Item:
    """Return an item without its link, and a task also without its title."""
    if item.kind == "task":
        return replace(item, title=_("Task"), kind="")
    return replace(item, kind="")
