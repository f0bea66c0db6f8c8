"""Keep what a member was billed by before a day, so that a change leaves the earlier periods as they are.

Each function runs before the new figure, category or class is stored.
"""

from collections.abc import Collection, Sequence
from datetime import date, timedelta

from sqlalchemy import delete, select

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import FORMER_CLASS, FormerFigure
from govern.finance.dues.queries.payers import find_payer
from govern.finance.dues.queries.tariffs import is_by_periods
from govern.finance.invoices.queries.invoices import list_billed
from govern.people.members.models import Category
from govern.people.members.queries.register import get_member
from govern.people.members.rules.import_counts import is_same_count
from govern.people.members.signals import ListedFigure

DAY = timedelta(days=1)


def keep_former_figure(member_id: int, names: Collection[str], value: str, on: date) -> None:
    """Let the figure with these ``names`` be ``value`` from a day to the end of that year, and as it was before.

    If it is the value of the last change, only the day of that change is corrected.
    """
    if on == date(on.year, 1, 1):
        is_replaced = FormerFigure.member_id == member_id, FormerFigure.unit.in_(names), FormerFigure.is_of(on.year)
        db.session.execute(delete(FormerFigure).where(*is_replaced))
        return
    payer = find_payer(member_id, on.year)
    for name in sorted(names):
        history = _list_history(member_id, name, on.year)
        before = payer.as_on(on - DAY).facts.get(name, "")
        if history and payer.facts.get(name) == value:
            last = history.pop()
            db.session.delete(last)
            if last.until_on < on:
                before = last.value
        while history and history[-1].until_on >= on:
            db.session.delete(history.pop())
        db.session.flush()
        # The first figure of a year holds for all of it.
        if before not in ("", value):
            db.session.add(FormerFigure(member_id=member_id, unit=name, until_on=on, value=before))
    db.session.flush()


def _list_history(member_id: int, name: str, year: int) -> list[FormerFigure]:
    statement = select(FormerFigure).filter_by(member_id=member_id, unit=name).where(FormerFigure.is_of(year))
    return list(db.session.scalars(statement.order_by(FormerFigure.until_on)))


def keep_former_count(member_id: int, category_id: int, on: date) -> None:
    """Keep the count of a member's category if the next one counts something else: the register holds only one."""
    counted = get_member(member_id).category.unit
    is_during_year = on > date(on.year, 1, 1)
    if is_during_year and counted and not is_same_count(counted, db.session.get_one(Category, category_id).unit):
        keep_former_figure(member_id, engine.names_of_label(counted), "", on)


def keep_former_class(member_id: int, on: date) -> None:
    """Keep a member's class for the periods before it gets another."""
    if on == date(on.year, 1, 1):
        return
    before = find_payer(member_id, on.year).as_on(on - DAY).kind
    # A first class that is given before the year is invoiced, as when the register is set up, holds for all of it.
    if before or member_id in list_billed_by_periods(on):
        db.session.merge(FormerFigure(member_id=member_id, unit=FORMER_CLASS, until_on=on, value=before))
        db.session.flush()


def list_billed_by_periods(day: date) -> set[int]:
    """Return the members whose months, quarters or half-years of this day's year are invoiced."""
    return list_billed(day.year) if is_by_periods(day.year) else set()


def keep_before_import(figures: Sequence[ListedFigure], today: date) -> None:
    """Let the figures of a member list hold from today. A list does not say since when, and must not charge back."""
    billed = list_billed_by_periods(today)
    for figure in figures:
        if figure.year == today.year and figure.member_id in billed:
            names = {*figure.names, engine.key_of_label(figure.label)}
            keep_former_figure(figure.member_id, names, str(figure.value), today)
