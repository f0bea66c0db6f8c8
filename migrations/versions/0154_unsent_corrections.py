"""Corrections to minutes wait until the secretariat sends them. The stored ones were sent as they were made."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0154"
down_revision = "0153"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("meeting", sa.Column("has_unsent_changes", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("correction", sa.Column("sent_at", Instant(), nullable=True))


def downgrade() -> None:
    op.drop_column("correction", "sent_at")
    op.drop_column("meeting", "has_unsent_changes")
