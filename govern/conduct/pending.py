"""To-do items about complaints. They name a case by its number alone, because its parties are confidential."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Select, exists, select

from govern.conduct.models import Case, Sitter
from govern.conduct.queries.cases import waits_for_handler
from govern.conduct.queries.notices import has_untold_member
from govern.conduct.queries.people import side_of, sitting
from govern.conduct.queries.requests import describe_missing_answerer, list_answerers
from govern.conduct.rules.terms import Side
from govern.database.statements import build_once, fetch_rows
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems

CASE = PendingKind(
    name="case",
    menu_entry="cases",
    icon="scale",
    action=_("Open the case"),
    headline_for_many=lambda num: ngettext(
        "%(num)s case needs your attention", "%(num)s cases need your attention", num
    ),
    personal=True,
    confidential=True,
)
CASE_WITHOUT_HANDLER = PendingKind(name="case_unkept", menu_entry="cases", icon="scale", action=_("See why"))


def _list_cases(actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield a to-do item for each case that waits for the actor.

    It names only the number, as cases are confidential.
    """
    for own_case in fetch_rows(_select_own_turn(actor, today)):
        yield PendingItem(
            CASE,
            headline=_("Case %(title)s needs your attention", title=own_case.number),
            link=link_to("conduct.show", case_id=own_case.id),
            due_on=None if own_case.is_untold else own_case.due_on,
        )
    # Whoever has a conflict of interest must not handle the case, and learns only that somebody else has to.
    if actor.is_staff and fetch_rows(_select_without_handler(actor, today)):
        yield PendingItem(CASE_WITHOUT_HANDLER, _("Somebody else needs to handle a case"), link_to("conduct.index"))


WAITING_CASES = RareItems(lambda _actor: True, exists().where(Case.waits_for > ""), _list_cases)


def _list_unanswerable(actor: Actor, _today: date) -> Iterator[PendingItem]:
    statement = select(Case).where(Case.asked_step.is_not(None), side_of(actor) == Side.OFFICE.value)
    for case in db.session.scalars(statement.order_by(Case.id)).unique().all():
        if not list_answerers(case):
            yield describe_missing_answerer(case).to_item(case.number, link_to("conduct.show", case_id=case.id))


UNANSWERABLE_REQUESTS = RareItems(
    lambda actor: actor.is_staff, exists().where(Case.asked_step.is_not(None)), _list_unanswerable
)


@build_once
def _select_own_turn(actor: Actor, _today: date) -> Select[*tuple[Any, ...]]:
    """Select the cases that wait for the actor's side, but not those on which this panellist has answered."""
    has_answered = exists().where(*sitting(actor), Sitter.agrees.is_not(None))
    return (
        select(Case.id, Case.number, Case.due_on, has_untold_member(Case.id).label("is_untold"))
        .where(Case.waits_for > "", Case.waits_for.contains(side_of(actor)), ~has_answered)
        .order_by(Case.id)
    )


@build_once
def _select_without_handler(actor: Actor, _today: date) -> Select[int]:
    return select(Case.id).where(*waits_for_handler(actor)).limit(1)
