"""The time at which a meeting was opened."""

import sqlalchemy as sa
from alembic import op

revision = "0112"
down_revision = "0111"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("meeting", sa.Column("opened_at", sa.DateTime(timezone=True), nullable=True))
    op.add_column("meeting", sa.Column("times_corrected_on", sa.Date(), nullable=True))


def downgrade() -> None:
    # Not in a batch: SQLite would copy the table, and lose the triggers that guard it.
    op.drop_column("meeting", "times_corrected_on")
    op.drop_column("meeting", "opened_at")
