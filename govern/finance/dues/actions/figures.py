"""Record many figures at once: those typed into the grid, and those that a member list brings."""

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import delete, insert, select

from govern.extensions import db
from govern.finance.dues.actions.declarations import declare_units, follow_figures, store_approval, years_touched
from govern.finance.dues.models import UnitDeclaration
from govern.finance.dues.queries.grid import Cell, asks_from_when
from govern.finance.dues.rules.declarations import DeclarationState
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import get_member
from govern.people.members.signals import ListedFigure
from govern.services.cluster.queries import in_cluster_language
from govern.tariffs import key_of_label

APPROVED = DeclarationState.APPROVED


def record_cells(  # noqa: PLR0913 - the fields of the grid
    actor: Actor,
    typed: Sequence[tuple[Cell, str]],
    *,
    year: int,
    evidence: str,
    on: date,
    valid_from: date | None = None,
) -> int:
    """Record the figures that the secretariat typed for ``year``, and return how many they are.

    Raise one InputError that names each member whose figure is impossible.
    """
    if valid_from is None and any(cell.present or cell.earlier for cell, _value in typed):
        check_whole_year(year, on)
    faults = []
    touched = set()
    for cell, value in typed:
        noted = evidence.strip() or _usual_evidence(cell, value)
        member = get_member(cell.payer.member_id)
        try:
            declaration = _find_waiting(cell, year, value, valid_from) or declare_units(
                actor,
                member,
                year=year,
                unit=cell.key,
                value=value,
                evidence=noted,
                on=on,
                document=cell.document,
                valid_from=valid_from,
            )
            store_approval(actor, declaration, on=on)
        except (InputError, RuleBrokenError) as refused:
            faults.append(f"{cell.payer.who}: {refused}")
        else:
            touched |= years_touched(declaration)
    if faults:
        raise InputError(faults)
    follow_figures(actor, touched)
    return len(typed)


def _find_waiting(cell: Cell, year: int, value: str, valid_from: date | None) -> UnitDeclaration | None:
    """Return the member's own declaration of this very figure. Saving the grid approves it."""
    if (cell.last, cell.last_year) != (value, year):
        return None
    waiting = select(UnitDeclaration).filter_by(
        member_id=cell.payer.member_id, year=year, unit=cell.key, value=value, state=DeclarationState.DECLARED
    )
    declaration = db.session.scalars(waiting).first()
    if declaration is not None and valid_from is not None and valid_from.year == year:
        declaration.valid_from = valid_from
    return declaration


def check_whole_year(year: int, today: date) -> None:
    """Refuse to change a figure without a day where that would reprice periods that have begun."""
    if asks_from_when(year, today):
        raise InputError(_("Enter the date from which the new figure applies."))


def _usual_evidence(cell: Cell, value: str) -> str:
    if value == cell.last:
        return in_cluster_language(_("Same as in %(year)s", year=cell.last_year))
    return in_cluster_language(_("Entered by the secretariat"))


def record_listed(
    actor: Actor, figures: Sequence[ListedFigure], evidence: str, on: date
) -> tuple[Sequence[int], Sequence[int]]:
    """Let dues rest on the figures of a member list. Return the ids of the declarations made, and of those replaced."""
    approved = _list_approved({figure.year for figure in figures})
    by_name = {(declaration.member_id, declaration.year, declaration.unit): declaration for declaration in approved}
    replaced_ids = []
    to_declare = []
    for figure in figures:
        keys = {key_of_label(figure.label)}
        for name in figure.names:
            if earlier := by_name.get((figure.member_id, figure.year, name)):
                earlier.state = DeclarationState.REPLACED
                replaced_ids.append(earlier.id)
                # A tariff may go on reading the count under this name.
                keys.add(name)
        if not figure.is_in_register:
            to_declare += [(figure, key) for key in sorted(keys)]
    db.session.flush()

    given = {"evidence": evidence, "declared_on": on, "declared_by_id": actor.user_id or 0, "declared_by": actor.name}
    approval = {"state": APPROVED, "decided_on": on, "decided_by_id": actor.user_id, "decided_by": actor.name}
    rows = []
    for figure, key in to_declare:
        what = {"unit": key, "label": figure.label, "value": str(figure.value)}
        rows.append({"member_id": figure.member_id, "year": figure.year, **what, **given, **approval})
    made_ids: Sequence[int] = []
    if rows:
        made_ids = db.session.scalars(insert(UnitDeclaration).returning(UnitDeclaration.id), rows).all()
    follow_figures(actor, {(figure.member_id, figure.year) for figure in figures})
    return made_ids, replaced_ids


def take_back_listed(made_ids: Collection[int], replaced_ids: Collection[int]) -> set[tuple[int, int]]:
    """Undo ``record_listed``, and return (member id, year) of what changed. Refuse if a figure was corrected since."""
    made = db.session.scalars(select(UnitDeclaration).where(UnitDeclaration.id.in_(made_ids))).all()
    replaced = db.session.scalars(select(UnitDeclaration).where(UnitDeclaration.id.in_(replaced_ids))).all()
    touched = {(declaration.member_id, declaration.year) for declaration in (*made, *replaced)}
    corrected = [declaration for declaration in made if declaration.state is not APPROVED]
    db.session.execute(delete(UnitDeclaration).where(UnitDeclaration.id.in_(made_ids)))
    returning = {(declaration.member_id, declaration.year, declaration.unit) for declaration in replaced}
    for declaration in _list_approved({declaration.year for declaration in replaced}):
        if (declaration.member_id, declaration.year, declaration.unit) in returning:
            corrected.append(declaration)
    if corrected:
        what = get_member(corrected[0].member_id).name
        raise RuleBrokenError(
            _(
                "The following records have changed since the import: %(what)s. Correct them manually instead.",
                what=what,
            )
        )
    for declaration in replaced:
        declaration.state = APPROVED
    db.session.flush()
    return touched


def _list_approved(years: Collection[int]) -> Sequence[UnitDeclaration]:
    statement = select(UnitDeclaration).where(UnitDeclaration.state == APPROVED, UnitDeclaration.year.in_(years))
    return db.session.scalars(statement).all()
