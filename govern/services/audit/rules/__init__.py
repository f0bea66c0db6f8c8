"""Who may read the log, and what an entry says, byte for byte. Pure."""

import hmac
import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from govern.kernel.actor import Actor, Role
from govern.kernel.canonical import canonical_bytes
from govern.kernel.messages import gettext as _
from govern.services.audit.rules.names import LABELS

# --- Who may read the log. Pure; the tree lies in ``merkle``, signed heads in ``heads``.

READERS = (Role.SEAT, Role.CHAIR, Role.SECRETARIAT, Role.ADMIN, Role.AUDITOR)
HASH_READERS = (Role.LIAISON, Role.OBSERVER)


def may_read_log(actor: Actor, *_objects: object) -> bool:
    """Holders of seats, the secretariat and auditors may read who did what to the things that they may open."""
    return actor.has(*READERS)


def reads_values(actor: Actor) -> bool:
    """All entries, with the values that changed: those who keep the record and who check it."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def may_see_hashes(actor: Actor) -> bool:
    """Holders of seats, the secretariat, auditors, liaisons and observers may check that nothing in the log was
    changed."""
    return may_read_log(actor) or actor.has(*HASH_READERS)


# --- What an entry says, byte for byte, and how to tell that nobody else wrote it. Pure.
#
# The payload is canonical JSON, so its keys stand in alphabetical order: first everything that the table repeats in
# columns (action, at, hat, name, object, user), then ``with``. Verification leans on that order: one comparison of the
# beginning of the payload covers all repeated columns.

COLUMNS = ("action", "at", "hat", "actor_name", "object_kind", "object_id", "user_id")


@dataclass(frozen=True, slots=True)
class Fault:
    """Something the log's proof does not allow. ``entry_id`` names the row where there is one."""

    text: str
    entry_id: int | None = None


def payload_of(  # noqa: PLR0913 - the fields of an entry
    at: datetime,
    actor: Actor,
    action: str,
    object_kind: str,
    object_id: int | str,
    *,
    before: Mapping[str, Any] | None,
    after: Mapping[str, Any] | None,
    salt: str,
) -> bytes:
    """The bytes that are hashed and sealed.

    ``salt`` is random: two entries are never equal, and who sees a hash cannot find the entry by guessing.
    """
    return canonical_bytes(
        {
            "action": action,
            "at": at,
            "hat": actor.capacity_key,
            "name": actor.name,
            "object": [object_kind, str(object_id)],
            "user": actor.user_id,
            "with": {"label": actor.label, "before": before, "after": after, "salt": salt},
        }
    )


def code_of(key: bytes, payload: bytes) -> bytes:
    """The keyed code (HMAC-SHA-256) an entry carries until it is sealed, and afterwards."""
    return hmac.digest(key, payload, "sha256")


def differing_columns(payload: bytes, columns: Mapping[str, object]) -> list[str]:
    """Names of the columns (``COLUMNS``, ``at`` as canonical text) that do not say what the payload says."""
    said = columns_of(payload)
    return [name for name in COLUMNS if said.get(name) != columns[name]]


def details_of(payload: bytes) -> dict[str, Any]:
    """``label`` (as whom), ``before`` and ``after`` (name -> value, maybe empty) of an entry; empty for no payload."""
    try:
        said = json.loads(payload)["with"]
        label = LABELS.get(said["label"], said["label"])
        return {"label": label, "before": said["before"] or {}, "after": said["after"] or {}}
    except (ValueError, KeyError, TypeError):
        return {"label": "", "before": {}, "after": {}}


def columns_of(payload: bytes) -> dict[str, Any]:
    """What the payload says for each repeated column; empty when it is not the payload of an entry."""
    try:
        said = json.loads(payload)
        kind, key = said["object"]
        return {
            "action": said["action"],
            "at": said["at"],
            "hat": said["hat"],
            "actor_name": said["name"],
            "object_kind": kind,
            "object_id": key,
            "user_id": said["user"],
        }
    except (ValueError, KeyError, TypeError):
        return {}


# --- The values of an entry by name.


def field_name(key: str) -> str:
    """``closes_at`` as "Closes at", in the reader's language where it has a word for that."""
    return str(_(key.replace("_", " ").capitalize()))


FIELDS = (
    _("Act"),
    _("Agreed"),
    _("Amount minor"),
    _("Asked at"),
    _("Asked by"),
    _("Called at"),
    _("Cash"),
    _("Choice"),
    _("Clause"),
    _("Client"),
    _("Closes at"),
    _("Content"),
    _("Disposition"),
    _("Distance"),
    _("Effective on"),
    _("Elector"),
    _("Email"),
    _("Ends on"),
    _("Finding"),
    _("Ground"),
    _("Hat"),
    _("Holders"),
    _("Instalment id"),
    _("Items"),
    _("Label"),
    _("Least"),
    _("Legs"),
    _("Mapping"),
    _("Measure"),
    _("Member id"),
    _("Minor"),
    _("Minute"),
    _("Minutes hash"),
    _("Most seats"),
    _("Motion"),
    _("Opens at"),
    _("Paper"),
    _("Parts"),
    _("Position"),
    _("Presence"),
    _("Provider"),
    _("Public key"),
    _("Request"),
    _("Result hash"),
    _("Saved as"),
    _("Scope"),
    _("Shares"),
    _("Size"),
    _("Stays"),
    _("Step"),
    _("Subjects"),
    _("Term months"),
    _("Text hash"),
    _("Total minor"),
    _("User"),
    _("With"),
)
"""Names that no page has for something else: here for the translators."""
