"""The id of a deleted row is never given again."""

import sqlalchemy as sa
from alembic import op

revision = "0110"
down_revision = "0109"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "deleted_key",
        sa.Column("table_name", sa.String(), nullable=False),
        sa.Column("highest", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("table_name", name=op.f("pk_deleted_key")),
    )


def downgrade() -> None:
    op.drop_table("deleted_key")
