"""The text that a standard's draft had before its last correction."""

import sqlalchemy as sa
from alembic import op

revision = "0150"
down_revision = "0149"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "standard_undo",
        sa.Column("edition_id", sa.Integer(), nullable=False),
        sa.Column("text_before", sa.String(), nullable=False),
        sa.Column("hash_after", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(
            ["edition_id"], ["standard_edition.id"], name="fk_standard_undo_edition_id_standard_edition"
        ),
        sa.PrimaryKeyConstraint("edition_id", name="pk_standard_undo"),
    )


def downgrade() -> None:
    op.drop_table("standard_undo")
