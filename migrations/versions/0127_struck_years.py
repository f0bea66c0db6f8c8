"""Notes that strike out a year of patient figures, and the result by which a goal was judged."""

import sqlalchemy as sa
from alembic import op

revision = "0127"
down_revision = "0126"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("patient_note", sa.Column("strikes", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("patient_note", sa.Column("undone_on", sa.Date(), nullable=True))
    op.add_column("goal", sa.Column("measurement", sa.String(), nullable=False, server_default=""))


def downgrade() -> None:
    op.drop_column("goal", "measurement")
    op.drop_column("patient_note", "undone_on")
    op.drop_column("patient_note", "strikes")
