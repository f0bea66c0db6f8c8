"""The revised text of a standard that waits beside its motion."""

import sqlalchemy as sa
from alembic import op

revision = "0146"
down_revision = "0145"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "standard_revision",
        sa.Column("edition_id", sa.Integer(), sa.ForeignKey("standard_edition.id"), primary_key=True),
        sa.Column("text", sa.String(), nullable=False),
    )


def downgrade() -> None:
    op.drop_table("standard_revision")
