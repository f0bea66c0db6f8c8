"""The witnesses, and how far each has signed."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Row, Select, func, select

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.pending import select_item
from govern.people.witnesses.models import Witness
from govern.people.witnesses.rules import TOLD, Fault
from govern.services.audit.models import Cosignature


def get_witness(witness_id: int) -> Witness:
    return fetch(Witness, witness_id)


def list_witnesses() -> Sequence[Row[Witness, Cosignature]]:
    """Each with its newest signature; it gave the first when it was named."""
    newest = select(func.max(Cosignature.size)).where(Cosignature.key == Witness.key).correlate(Witness)
    signed = (Cosignature.key == Witness.key) & (Cosignature.size == newest.scalar_subquery())
    return db.session.execute(select(Witness, Cosignature).outerjoin(Cosignature, signed).order_by(Witness.id)).all()


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "witness" for each that refuses."""
    statement = select_item("witness", Witness.id, Witness.name)
    return statement.where(Witness.fault != Fault.AWAY) if actor.has(*TOLD) else None
