"""Documents as they were issued, and their PDF files once they are sealed or signed."""

from datetime import datetime

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from govern.database import Instant
from govern.extensions import Model
from govern.services.audit.models import certified
from govern.services.documents.rules.signatures import Signature, unpack_signatures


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


@certified()
class SignedFile(Model):
    """The PDF of a document after a seal or an upload. It holds the signatures of the files before it too.

    ``selection`` and ``corrections``: those of the copy that was signed. ``signatures``: JSON of those that this file
    added. ``added_by`` is empty for the seal. A file that is withdrawn is no longer handed out.
    """

    __tablename__ = "signed_file"

    id: Mapped[int] = mapped_column(primary_key=True)
    document_id: Mapped[int] = mapped_column(ForeignKey("issued_document.id"), index=True)
    selection: Mapped[str]
    corrections: Mapped[int]
    file_id: Mapped[int] = mapped_column(ForeignKey("stored_file.id"))
    is_seal: Mapped[bool]
    signatures: Mapped[str]
    added_at: Mapped[datetime] = mapped_column(Instant)
    added_by: Mapped[str]
    withdrawn_at: Mapped[datetime | None] = mapped_column(Instant)

    def list_signatures(self) -> list[Signature]:
        return unpack_signatures(self.signatures)


class SealFailure(Model):
    """Why a document could not be sealed when that was last tried."""

    __tablename__ = "seal_failure"

    document_id: Mapped[int] = mapped_column(ForeignKey("issued_document.id"), primary_key=True, autoincrement=False)
    at: Mapped[datetime] = mapped_column(Instant)
    reason: Mapped[str]
