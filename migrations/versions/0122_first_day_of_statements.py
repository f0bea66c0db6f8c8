"""The first day that a statement covers, where its file says so."""

import sqlalchemy as sa
from alembic import op

revision = "0122"
down_revision = "0121"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("bank_statement", sa.Column("first_day", sa.Date(), nullable=True))


def downgrade() -> None:
    op.drop_column("bank_statement", "first_day")
