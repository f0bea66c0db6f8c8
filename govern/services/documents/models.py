"""Documents as they were issued."""

from datetime import datetime

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant
from govern.extensions import Model
from govern.services.audit.models import certified


@certified()
class IssuedDocument(Model):
    """The wording of the document of this ``kind`` about the invoice, decision or meeting ``subject_id``."""

    __tablename__ = "issued_document"
    __table_args__ = (UniqueConstraint("kind", "subject_id"),)

    id: Mapped[int] = mapped_column(primary_key=True)
    kind: Mapped[str]
    subject_id: Mapped[int]
    wording_sha256: Mapped[str] = mapped_column(ForeignKey("file_content.sha256"))
    logo_id: Mapped[int | None] = mapped_column(ForeignKey("stored_file.id"))
    fixed_at: Mapped[datetime] = mapped_column(Instant)
