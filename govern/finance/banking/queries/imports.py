"""Imports of bank files."""

from collections.abc import Sequence

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.finance.banking.models import BankImport

SHOWN = 20


def get_import(import_id: int) -> BankImport:
    """The import, or NotFoundError."""
    return fetch(BankImport, import_id)


def list_imports() -> Sequence[BankImport]:
    """The last imports, newest first."""
    return db.session.scalars(select(BankImport).order_by(BankImport.id.desc()).limit(SHOWN)).all()
