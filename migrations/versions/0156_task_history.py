"""The history of a task says who wrote each line, and at which meeting the task was ended."""

import sqlalchemy as sa
from alembic import op

from govern.database import Instant

revision = "0156"
down_revision = "0155"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("task_event", sa.Column("meeting_at", Instant()))
    op.add_column("task_event", sa.Column("by_id", sa.Integer()))


def downgrade() -> None:
    op.drop_column("task_event", "by_id")
    op.drop_column("task_event", "meeting_at")
