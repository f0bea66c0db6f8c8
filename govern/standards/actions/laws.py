"""Adding the laws that duties come from, and recording changes in them."""

import re
from collections.abc import Sequence
from datetime import date

from sqlalchemy import exists, or_

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.people.members.actions.editing import change_and_record
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion
from govern.standards.models import Edition, Instrument, SourceChange
from govern.standards.queries.editions import in_force
from govern.standards.queries.laws import CHANGED
from govern.standards.rules.clauses import Clause, comes_from
from govern.standards.rules.laws import Reach
from govern.tasks.actions.tasks import assign_task
from govern.voting.votes.models import Motion


def add_instrument(actor: Actor, *, code: str, title: str, level: Reach, link: str = "") -> Instrument:
    """Add a law that clauses can name by its code, or raise InputError if the code is taken."""
    code = code.strip().upper()
    if db.session.scalar(db.select(Instrument.id).where(Instrument.code == code)) is not None:
        raise InputError(_("The code %(code)s is already in use. Choose another one.", code=code))
    instrument = Instrument(code=code, title=" ".join(title.split()), level=level, link=link.strip())
    db.session.add(instrument)
    db.session.flush()
    after = {"code": code, "title": instrument.title, "level": level, "link": instrument.link}
    record(actor, "instrument.added", "instrument", instrument.id, after=after)
    return instrument


def record_change(actor: Actor, instrument: Instrument, *, article: str, from_on: date, note: str) -> SourceChange:
    """Record that an article of a law changes on ``from_on``. Refuse one that no clause in force is based on.

    The committee of each standard with such clauses gets the task of deciding on them by that day.
    """
    today = today_here()
    name = f"{instrument.code} {' '.join(article.split())}"
    affected = {}
    all_clauses = []
    for adopted in in_force(today):
        clauses = [clause for clause in adopted.clauses if comes_from(clause, name)]
        if clauses:
            affected[adopted.standard] = clauses
            all_clauses += clauses
    if not affected:
        raise InputError(
            _(
                "No clause in force is based on %(name)s. Enter the name of the law as it appears in the clauses.",
                name=name,
            )
        )
    _code, _space, article = name.partition(" ")
    change = SourceChange(
        instrument_id=instrument.id,
        article=article,
        from_on=from_on,
        note=note.strip(),
        binds=_join_categories(all_clauses),
        recorded_at=clock.now(),
        recorded_by=actor.signature,
    )
    db.session.add(change)
    db.session.flush()
    after = {"source": name, "from_on": from_on, "note": change.note}
    record(actor, "law.changed", "source_change", change.id, after=after)
    for standard, clauses in affected.items():
        codes = [clause.code for clause in clauses]
        assign_task(
            actor,
            title=_("Decide what to do about %(clauses)s: %(law)s is changing", clauses=codes, law=name),
            detail=change.note,
            due_on=max(from_on, today),
            body_id=standard.body_id,
            source_kind=CHANGED,
            source_id=change.id,
            source_label=name,
        )
    return change


def _join_categories(clauses: Sequence[Clause]) -> str:
    """Return the categories that these clauses bind, as in ",CLI,HOS,", or "" if one of them binds everybody."""
    codes: set[str] = set()
    for clause in clauses:
        if not clause.binds:
            return ""
        codes.update(clause.binds)
    # The commas at both ends let a query find a code without matching a part of another.
    return f",{','.join(sorted(codes))},"


def change_instrument(actor: Actor, instrument: Instrument, *, title: str, link: str) -> None:
    change_and_record(actor, "instrument.edited", instrument, {"title": " ".join(title.split()), "link": link})


def deletion_of_instrument(instrument: Instrument) -> Deletion:
    # Clauses cite a law by its code, in the text of their edition or of the motion that carries it.
    as_word = rf"(^|\W){re.escape(instrument.code)}(\W|$)"
    in_draft = exists().where(Edition.text.regexp_match(as_word))
    in_motion = exists().where(Edition.motion_id == Motion.id, Motion.text.regexp_match(as_word))
    return Deletion(instrument, instrument.title, uses=[(_("Standards"), or_(in_draft, in_motion))])


def delete_instrument(actor: Actor, instrument: Instrument) -> None:
    delete_unused(deletion_of_instrument(instrument))
    record(
        actor,
        "instrument.deleted",
        "instrument",
        instrument.id,
        before={"code": instrument.code, "title": instrument.title},
    )
