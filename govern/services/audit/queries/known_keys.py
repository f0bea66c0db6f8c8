"""Are the keys of this machine those that the database was written with?"""

import os

from sqlalchemy import inspect, select

from govern.config import SettingsError
from govern.extensions import db
from govern.kernel.errors import WrongKeyError
from govern.services.audit import keys
from govern.services.audit.models import AuditEntry, AuditKey, AuditSeal
from govern.services.audit.queries import find_latest_head_row
from govern.services.audit.rules.entries import code_of
from govern.services.audit.rules.heads import fingerprint, public_bytes

ENTRIES_ASKED = 5
"""More than one, so that an altered entry is not taken for another key."""


def check_keys() -> None:
    """WrongKeyError that says which file to copy, unless both keys are the right ones."""
    if wrong := find_wrong_keys():
        raise WrongKeyError(list(wrong.values()))


def find_wrong_keys() -> dict[str, str]:
    """Name of each key that is missing or another one -> what to do; makes no key.

    A database that has not noted its keys yet, of any version, is asked through its log.
    """
    has_table = inspect(db.session.connection()).has_table(AuditKey.__tablename__)
    known = {key.name: key.digest for key in db.session.scalars(select(AuditKey))} if has_table else {}
    wrong = {}
    for name in keys.VARIABLES:
        try:
            if not (keys.has_key(name) and keys.key_digest(name) == known[name] if name in known else _fits_log(name)):
                wrong[name] = _advice(name)
        except SettingsError as error:
            wrong[name] = str(error)
    return wrong


def _fits_log(name: str) -> bool:
    """Whether this key signed the newest head, or wrote what was sealed last; any key fits an empty log."""
    if name == keys.SIGNING:
        head = find_latest_head_row()
        return head is None or (keys.has_key(name) and head.key_id == fingerprint(public_bytes(keys.signing_key())))
    entries = select(AuditEntry.payload, AuditEntry.mac).limit(ENTRIES_ASKED)
    sealed = entries.join(AuditSeal, AuditSeal.entry_id == AuditEntry.id).order_by(AuditSeal.position.desc())
    rows = db.session.execute(sealed).all() or db.session.execute(entries.order_by(AuditEntry.id)).all()
    return not rows or (keys.has_key(name) and any(code == code_of(keys.mac_key(), said) for said, code in rows))


def _advice(name: str) -> str:
    file, variable = keys.key_file(name), keys.VARIABLES[name]
    if os.environ.get(variable):
        told = f"{variable} is not the key of this database. Set it to the value that the first server has."
    else:
        state = "is not the key of this database" if file.exists() else "is missing"
        told = f"{file} {state}. Copy {file.name} there from the first server or from a backup, then try again."
    return f"{told} Only if it is lost for good, run: govern replace-key {name}"
