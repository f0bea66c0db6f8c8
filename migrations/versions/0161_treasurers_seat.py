"""A seat can carry the role of treasurer. None does yet: Home asks about each treasurer, and no label is read."""

import sqlalchemy as sa
from alembic import op

revision = "0161"
down_revision = "0160"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("seat", sa.Column("carries_treasurer", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("appointment", sa.Column("seatless", sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade() -> None:
    op.drop_column("appointment", "seatless")
    op.drop_column("seat", "carries_treasurer")
