"""PDF files with a seal or signatures, and why a seal could not be made."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0086"
down_revision = "0085"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "signed_file",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("document_id", sa.Integer(), nullable=False),
        sa.Column("selection", sa.String(), nullable=False),
        sa.Column("corrections", sa.Integer(), nullable=False),
        sa.Column("file_id", sa.Integer(), nullable=False),
        sa.Column("is_seal", sa.Boolean(), nullable=False),
        sa.Column("signatures", sa.String(), nullable=False),
        sa.Column("added_at", Instant(), nullable=False),
        sa.Column("added_by", sa.String(), nullable=False),
        sa.Column("withdrawn_at", Instant(), nullable=True),
        sa.ForeignKeyConstraint(
            ["document_id"], ["issued_document.id"], name=op.f("fk_signed_file_document_id_issued_document")
        ),
        sa.ForeignKeyConstraint(["file_id"], ["stored_file.id"], name=op.f("fk_signed_file_file_id_stored_file")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_signed_file")),
    )
    op.create_index(op.f("ix_signed_file_document_id"), "signed_file", ["document_id"])
    op.create_table(
        "seal_failure",
        sa.Column("document_id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("at", Instant(), nullable=False),
        sa.Column("reason", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(
            ["document_id"], ["issued_document.id"], name=op.f("fk_seal_failure_document_id_issued_document")
        ),
        sa.PrimaryKeyConstraint("document_id", name=op.f("pk_seal_failure")),
    )


def downgrade() -> None:
    op.drop_table("seal_failure")
    op.drop_table("signed_file")
