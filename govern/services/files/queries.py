"""Reads of files and of what is being made, and what ``govern check`` verifies of them."""

import json
from collections.abc import Collection, Mapping
from datetime import timedelta
from typing import Any

from sqlalchemy import and_, or_, select

from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.findings import Finding, RowFault
from govern.kernel.messages import gettext as _
from govern.services.files.models import ExportJob, FileContent, StoredFile

LONGEST = timedelta(days=1)
"""What has not ended by then never will: a worker tries a job for some hours."""


def get_file(file_id: int) -> StoredFile:
    """Return the file without its bytes, or raise NotFoundError."""
    return fetch(StoredFile, file_id)


def content_of(file: StoredFile) -> bytes:
    """Return the bytes of a file; RuleBrokenError where they are no longer those that were stored."""
    return read_contents([file.sha256])[file.sha256]


def read_contents(digests: Collection[str]) -> dict[str, bytes]:
    """Return the bytes that are kept under these hashes; RuleBrokenError where any were altered."""
    statement = select(FileContent.sha256, FileContent.content).where(FileContent.sha256.in_(digests))
    contents = {}
    for digest, content in db.session.execute(statement):
        if sha256_hex(content) != digest:
            raise RuleBrokenError(
                _(
                    "This file was altered after it was saved, so it cannot be shown. Ask the secretariat to "
                    "restore it from a backup."
                )
            )
        contents[digest] = content
    return contents


def get_export(export_id: int) -> ExportJob:
    return fetch(ExportJob, export_id)


def find_export(kind: str, arguments: Mapping[str, Any]) -> ExportJob | None:
    """Return the newest export of this kind with exactly these arguments that is running, has a file, or has failed."""
    is_running = and_(ExportJob.ended_at.is_(None), ExportJob.asked_at > clock.now() - LONGEST)
    statement = (
        select(ExportJob)
        .where(
            ExportJob.kind == kind,
            ExportJob.arguments == json.dumps(dict(arguments)),
            ExportJob.cancelled.is_(False),
            or_(is_running, ExportJob.file_id.is_not(None), ExportJob.fault != ""),
        )
        .order_by(ExportJob.id.desc())
        .limit(1)
    )
    return db.session.scalar(statement)


def check_contents() -> Finding:
    """Check that the bytes of every file still give the hash under which they are stored."""
    keys = db.session.scalars(select(FileContent.sha256).order_by(FileContent.sha256)).all()
    faults = []
    for key in keys:  # one at a time: all of them may be more than there is memory
        content = db.session.scalars(select(FileContent.content).where(FileContent.sha256 == key)).one()
        if sha256_hex(content) != key:
            names = ", ".join(db.session.scalars(select(StoredFile.name).where(StoredFile.sha256 == key).distinct()))
            found = sha256_hex(content)
            text = f"The content of file {key} was altered: its SHA-256 is {found}. Name: {names}"
            faults.append(RowFault(text, found))
    return Finding("files: contents as their hashes say", len(keys), tuple(faults))
