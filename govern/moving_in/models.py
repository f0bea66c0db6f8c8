"""The files that were uploaded, and what each of them brought in."""

import json
from datetime import datetime
from typing import Any

from sqlalchemy import LargeBinary
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant
from govern.extensions import Model
from govern.services.audit.models import certified


@certified(without=("content", "mapping", "answers"))
class TableImport(Model):
    """One uploaded file. Its ``content`` is kept only until it is imported or cancelled.

    ``mapping``: JSON of what a person has said about its columns or, for minutes, of the files in it.
    ``answers``: JSON, by row, of the cells that were chosen on the preview in place of the file's.
    ``made``: JSON of the ids that it stored, by name.
    """

    __tablename__ = "table_import"

    id: Mapped[int] = mapped_column(primary_key=True)
    kind: Mapped[str]
    file_name: Mapped[str]
    file_hash: Mapped[str]
    uploaded_at: Mapped[datetime] = mapped_column(Instant)
    mapping: Mapped[str] = mapped_column(default="{}")
    answers: Mapped[str] = mapped_column(default="{}", server_default="{}")
    content: Mapped[bytes | None] = mapped_column(LargeBinary, deferred=True)
    row_count: Mapped[int] = mapped_column(default=0)
    made: Mapped[str] = mapped_column(default="{}")
    imported_at: Mapped[datetime | None] = mapped_column(Instant)
    undone_at: Mapped[datetime | None] = mapped_column(Instant)

    @property
    def given(self) -> dict[str, Any]:
        return dict(json.loads(self.mapping))

    def ids_of(self, name: str) -> list[int]:
        """Return the ids that the kind's ``store`` gave under this name."""
        return list(json.loads(self.made).get(name, ()))
