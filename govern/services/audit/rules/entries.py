"""What an entry says, byte for byte, and how to tell that nobody else wrote it.

The payload is canonical JSON, so its keys are in alphabetical order: first everything that the table repeats in columns
(action, at, hat, name, object, user), then ``with``. The verification relies on that order: one comparison of the
beginning of the payload covers all repeated columns.
"""

import hmac
import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_bytes
from govern.services.audit.rules.names import LABELS

COLUMNS = ("action", "at", "hat", "actor_name", "object_kind", "object_id", "user_id")


@dataclass(frozen=True, slots=True)
class Fault:
    """Something that the verification of the log found wrong. ``entry_id`` names the row where there is one."""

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
    """Return the bytes of an entry that are hashed and sealed.

    ``salt`` is random, so that no two entries are equal, and nobody who sees a hash can find the entry by guessing.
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
    """Return the keyed code (HMAC-SHA-256) which proves that Govern wrote an entry, before and after its seal."""
    return hmac.digest(key, payload, "sha256")


def differing_columns(payload: bytes, columns: Mapping[str, object]) -> list[str]:
    """Return the names of the ``COLUMNS`` that do not say what the payload says; ``at`` is canonical text."""
    content = columns_of(payload)
    return [name for name in COLUMNS if content.get(name) != columns[name]]


def details_of(payload: bytes) -> dict[str, Any]:
    """Return an entry's ``label`` (the role acted in) and its values ``before`` and ``after``.

    All are empty for a damaged payload, so that the page of the log still opens.
    """
    try:
        content = json.loads(payload)["with"]
        label = LABELS.get(content["label"], content["label"])
        return {"label": label, "before": content["before"] or {}, "after": content["after"] or {}}
    except ValueError, KeyError, TypeError:
        return {"label": "", "before": {}, "after": {}}


def columns_of(payload: bytes) -> dict[str, Any]:
    """Return what the payload says for each repeated column; nothing when it is not the payload of an entry."""
    try:
        content = json.loads(payload)
        kind, key = content["object"]
        return {
            "action": content["action"],
            "at": content["at"],
            "hat": content["hat"],
            "actor_name": content["name"],
            "object_kind": kind,
            "object_id": key,
            "user_id": content["user"],
        }
    except ValueError, KeyError, TypeError:
        return {}
