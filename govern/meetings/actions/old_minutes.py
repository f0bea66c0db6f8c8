"""File, correct and remove minutes from before Govern. Nobody is told."""

from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.models import OldMinutes
from govern.meetings.rules.old_minutes import OLD_MINUTES, Readers
from govern.services.attachments.actions import Upload, add_papers, forget_place, take_away
from govern.services.attachments.queries import find_place, get_paper, list_versions
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language


def file_old_minutes(actor: Actor, file: Upload, *, body_id: int, held_on: date, readers: Readers) -> OldMinutes:
    minutes = OldMinutes(body_id=body_id, held_on=held_on, readers=readers)
    db.session.add(minutes)
    db.session.flush()
    record(actor, "old_minutes.filed", OLD_MINUTES, minutes.id, after=_audit_values(minutes))
    add_papers(actor, find_place(OLD_MINUTES, minutes.id), [file])
    return minutes


def change_old_minutes(actor: Actor, minutes: OldMinutes, *, body_id: int, held_on: date, readers: Readers) -> None:
    before = _audit_values(minutes)
    minutes.body_id = body_id
    minutes.held_on = held_on
    minutes.readers = readers
    db.session.flush()
    record(actor, "old_minutes.changed", OLD_MINUTES, minutes.id, before=before, after=_audit_values(minutes))


def remove_old_minutes(actor: Actor, minutes: OldMinutes) -> None:
    """Delete them with their file; RuleBrokenError where a file was added since, which would be lost."""
    *later, first = list_versions(OLD_MINUTES, minutes.id)
    if later:
        raise RuleBrokenError(
            _(
                "You cannot undo this import, because the following records have since been used: %(what)s.",
                what=first.title,
            )
        )
    if first.file_id is not None:
        take_away(actor, get_paper(first.id), reason=in_cluster_language(_("The import has been undone.")))
    forget_place(OLD_MINUTES, minutes.id)
    record(actor, "old_minutes.removed", OLD_MINUTES, minutes.id, before=_audit_values(minutes))
    db.session.delete(minutes)
    db.session.flush()


def _audit_values(minutes: OldMinutes) -> dict[str, object]:
    return {"body": minutes.body_id, "on": minutes.held_on, "readers": minutes.readers}
