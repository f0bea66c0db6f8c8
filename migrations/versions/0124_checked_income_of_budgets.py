"""Whether a budget is known to count no grant twice."""

import sqlalchemy as sa
from alembic import op

revision = "0124"
down_revision = "0123"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("budget", sa.Column("income_checked", sa.Boolean(), nullable=True))


def downgrade() -> None:
    op.drop_column("budget", "income_checked")
