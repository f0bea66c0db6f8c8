"""The month, quarter or half-year that an instalment is for, and what each of them costs."""

import sqlalchemy as sa
from alembic import op

revision = "0170"
down_revision = "0169"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instalment", sa.Column("period_start", sa.Date()))
    op.add_column("instalment", sa.Column("period_end", sa.Date()))
    op.add_column("assessment", sa.Column("prices", sa.String()))


def downgrade() -> None:
    op.drop_column("assessment", "prices")
    op.drop_column("instalment", "period_end")
    op.drop_column("instalment", "period_start")
