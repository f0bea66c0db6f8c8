"""Corrections of a count, who was online at a paper ballot, and moves that leave a meeting on its day."""

import sqlalchemy as sa
from alembic import op

revision = "0115"
down_revision = "0114"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decision", sa.Column("corrected_counts", sa.String(), nullable=True))
    op.add_column("in_room", sa.Column("without_paper", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("meeting", sa.Column("same_day_moves", sa.Integer(), nullable=False, server_default="0"))


def downgrade() -> None:
    # Not in a batch: SQLite would copy the tables, and lose the triggers that guard them.
    op.drop_column("meeting", "same_day_moves")
    op.drop_column("in_room", "without_paper")
    op.drop_column("decision", "corrected_counts")
