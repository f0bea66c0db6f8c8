"""Why a mail waits, where that is no fault of its recipient."""

import sqlalchemy as sa
from alembic import op

revision = "0064"
down_revision = "0063"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """No mail is paused at first."""
    op.add_column("mail", sa.Column("paused_by", sa.String(32)))


def downgrade() -> None:
    """Without the cause."""
    op.drop_column("mail", "paused_by")
