"""When the statutes were confirmed, and whether a meeting is the second call of one on an earlier day."""

import sqlalchemy as sa
from alembic import op

revision = "0175"
down_revision = "0174"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("cluster", sa.Column("statutes_confirmed_on", sa.Date()))
    op.add_column("meeting", sa.Column("reconvened", sa.Boolean(), nullable=False, server_default=sa.false()))


def downgrade() -> None:
    op.drop_column("meeting", "reconvened")
    op.drop_column("cluster", "statutes_confirmed_on")
