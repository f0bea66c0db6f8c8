"""The paragraph from which a decision or a task was taken."""

import sqlalchemy as sa
from alembic import op

revision = "0118"
down_revision = "0117"
branch_labels = None
depends_on = None

TABLES = ("item_decision", "action_item")


def upgrade() -> None:
    for table in TABLES:
        op.add_column(table, sa.Column("source", sa.String(), nullable=True))


def downgrade() -> None:
    for table in TABLES:
        op.drop_column(table, "source")
