"""The wording of invoices, certificates and approved minutes, as they were issued."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0081"
down_revision = "0080"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "issued_document",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.String(), nullable=False),
        sa.Column("subject_id", sa.Integer(), nullable=False),
        sa.Column("wording_sha256", sa.String(), nullable=False),
        sa.Column("logo_id", sa.Integer(), nullable=True),
        sa.Column("fixed_at", Instant(), nullable=False),
        sa.ForeignKeyConstraint(["logo_id"], ["stored_file.id"], name=op.f("fk_issued_document_logo_id_stored_file")),
        sa.ForeignKeyConstraint(
            ["wording_sha256"], ["file_content.sha256"], name=op.f("fk_issued_document_wording_sha256_file_content")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_issued_document")),
        sa.UniqueConstraint("kind", "subject_id", name=op.f("uq_issued_document_kind_subject_id")),
    )


def downgrade() -> None:
    op.drop_table("issued_document")
