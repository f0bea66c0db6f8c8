"""A dated correction beside the title of a meeting, an agenda item, a motion and a decision."""

import sqlalchemy as sa
from alembic import op

revision = "0111"
down_revision = "0110"
branch_labels = None
depends_on = None

TABLES = ("meeting", "agenda_item", "motion", "decision")


def upgrade() -> None:
    for table in TABLES:
        op.add_column(table, sa.Column("corrected_title", sa.String(), nullable=True))
        op.add_column(table, sa.Column("title_corrected_on", sa.Date(), nullable=True))


def downgrade() -> None:
    # Not in a batch: SQLite would copy the tables, and lose the triggers that guard them.
    for table in TABLES:
        op.drop_column(table, "title_corrected_on")
        op.drop_column(table, "corrected_title")
