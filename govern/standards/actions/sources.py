"""The laws that duties come from, and what changes in them."""

from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.standards.models import Instrument, SourceChange
from govern.standards.queries import CHANGED, in_force
from govern.standards.rules import Reach, comes_from
from govern.tasks.actions.life import assign_task


def add_instrument(actor: Actor, *, code: str, title: str, level: Reach, link: str = "") -> Instrument:
    """A law that clauses can name by its code; InputError where the code is taken."""
    code = code.strip().upper()
    if db.session.scalar(db.select(Instrument.id).where(Instrument.code == code)) is not None:
        raise InputError(_("%(code)s is already used. Choose another code.", code=code))
    instrument = Instrument(code=code, title=" ".join(title.split()), level=level, link=link.strip())
    db.session.add(instrument)
    db.session.flush()
    after = {"code": code, "title": instrument.title, "level": level, "link": instrument.link}
    record(actor, "instrument.added", "instrument", instrument.id, after=after)
    return instrument


def record_change(actor: Actor, instrument: Instrument, *, article: str, from_on: date, note: str) -> SourceChange:
    """An article says something else from ``from_on``: who drafts the standards that rest on it has a task until then.

    InputError where no clause in force comes from it.
    """
    today, name = today_here(), f"{instrument.code} {' '.join(article.split())}"
    touched = {each: [one for one in each.clauses if comes_from(one, name)] for each in in_force(today)}
    clauses = [clause for found in touched.values() for clause in found]
    if not clauses:
        raise InputError(_("No clause in force is based on %(name)s. Write it as in the clauses.", name=name))
    bound = (
        [] if any(not clause.binds for clause in clauses) else sorted({one for each in clauses for one in each.binds})
    )
    change = SourceChange(
        instrument_id=instrument.id,
        article=name.partition(" ")[2],
        from_on=from_on,
        note=note.strip(),
        binds=f",{','.join(bound)}," if bound else "",
        recorded_at=clock.now(),
        recorded_by=actor.signature,
    )
    db.session.add(change)
    db.session.flush()
    after = {"source": name, "from_on": from_on, "note": change.note}
    record(actor, "law.changed", "source_change", change.id, after=after)
    for held, found in touched.items():
        if found:
            assign_task(
                actor,
                title=_("Decide on %(clauses)s: %(law)s changes", clauses=[each.code for each in found], law=name),
                detail=change.note,
                due_on=max(from_on, today),
                body_id=held.standard.body_id,
                source_kind=CHANGED,
                source_id=change.id,
                source_label=name,
            )
    return change
